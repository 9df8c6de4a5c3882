// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/run/findings.h"

#include "analysis/report/run/fault-words.h"
#include "analysis/results/phases.h"
#include "model/base/contains.h"
#include "model/fault/fault-traits.h"

#include <algorithm>
#include <cmath>
#include <tuple>

namespace etcdlab::report
{

namespace
{

bool
IsNotRunning(const Period& period)
{
    return period.reason == OutageReason::NOT_RUNNING;
}

bool
HasGoneDown(const Period& period)
{
    return IsNotRunning(period) && !period.isAbsence;
}

/// The outages in which a leader could have committed. Reconnecting after a restart or an election is
/// part of that event, unless it takes longer than the deadline.
Timeline
CutOffOutages(const Timeline& timeline, Duration deadline)
{
    const auto local = WindowsOf(JoinedPeriods(
        timeline, [](const Period& period) { return period.share == 0 && period.IsLocal(); }));
    const auto whole =
        WindowsOf(JoinedPeriods(timeline, [](const Period& period) { return period.share == 0; }));
    auto outages = OwnOutages(timeline);
    std::erase_if(outages, [&](const Period& outage) {
        const bool isOnlyLocal = std::ranges::count(local, outage.time) > 0 &&
                                 std::ranges::count(whole, outage.time) > 0;
        return !isOnlyLocal && TotalLength(Intersection({outage.time}, local)) <= deadline &&
               !(outage.downAtEnd && timeline.back().IsLocal());
    });
    return outages;
}

/// The mean share of the connections that did not lead to the leader, while others did.
double
PartialLoss(const Timeline& timeline)
{
    double lost = 0;
    double all = 0;
    for (const auto& period : timeline)
    {
        const double seconds = period.share > 0 ? ToSeconds(period.time.Length()) : 0;
        lost += (1 - period.share) * seconds;
        all += seconds;
    }
    return all > 0 ? lost / all : 1;
}

class FindingList
{
  public:
    explicit FindingList(const Summary& run)
        : m_run(run),
          m_outcomes(run.facts.outcomes.value_or(Outcomes{})),
          m_faults(EffectiveFaults(run))
    {
    }

    std::vector<RunFinding> Make() &&
    {
        const auto timelines = m_run.facts.timelines.value_or(Timelines());
        AddCluster(timelines);
        AddClients(timelines.apiServers, false);
        AddClients(timelines.kubelets, true);
        if (m_run.kubernetes)
        {
            AddKubernetes(*m_run.kubernetes);
        }
        AddRefusals();
        AddTotals();
        std::ranges::stable_sort(m_findings, [this](const auto& one, const auto& other) {
            return IsOrderedByDuration(one.kind) && IsOrderedByDuration(other.kind)
                       ? Severity(one) > Severity(other)
                       : one.kind < other.kind;
        });
        // Requests that stay bad matter more than outages that end.
        const auto ending = std::ranges::find_if(m_findings, [](const RunFinding& each) {
            return IsOrderedByDuration(each.kind) && !each.downAtEnd;
        });
        const auto bad = std::ranges::find(
            ending, m_findings.end(), FindingKind::BAD_SECONDS, &RunFinding::kind);
        if (bad != m_findings.end() && HarmToClients(m_run.facts).lastingShare > 0)
        {
            std::rotate(ending, bad, bad + 1);
        }
        return std::move(m_findings);
    }

  private:
    /// What is down at the end is worse than any outage that ends. If the load can move to other
    /// API servers, the outage of some is only as bad as it was for the clients.
    std::pair<bool, double> Severity(const RunFinding& finding) const
    {
        const double seconds = finding.weight * ToSeconds(TotalLength(finding.times));
        const auto& clients = m_run.facts.clients;
        if (!m_run.facts.settling ||
            (finding.kind != FindingKind::CUT_OFF && finding.kind != FindingKind::PARTLY_CUT_OFF))
        {
            return {finding.downAtEnd, seconds};
        }
        return {finding.downAtEnd && clients.value().lastingShare > 0,
                std::min(seconds, ToSeconds(clients.value().badTime))};
    }

    void AddIf(bool happened, FindingKind kind)
    {
        if (happened)
        {
            m_findings.push_back({.kind = kind, .faults = m_faults});
        }
    }

    /// Subjects with the same kind of trouble share a finding. One that lasts names its start, to 0.1 s.
    void AddTimed(RunFinding finding)
    {
        if (finding.times.empty())
        {
            return;
        }
        const auto key = [](const RunFinding& each) {
            const auto since =
                each.downAtEnd ? std::lround(10 * ToSeconds(each.times.back().start)) : -1;
            return std::tuple(each.kind, each.isOfKubelets, since, each.operation);
        };
        auto shared = std::ranges::find(m_findings, key(finding), key);
        if (shared == m_findings.end())
        {
            shared = m_findings.insert(shared, finding);
        }
        else
        {
            if (!Contains(shared->subjects, finding.subjects.front()))
            {
                shared->subjects.push_back(finding.subjects.front());
            }
            if (TotalLength(finding.times) > TotalLength(shared->times))
            {
                shared->times = finding.times;
                shared->weight = finding.weight;
            }
        }
        // An inferred outage begins with a request, which may precede the fault that holds it up.
        const auto& timelines = m_run.facts.timelines;
        const auto lead =
            timelines && timelines->isInferred ? m_outcomes.writes.threshold : Duration{0};
        std::vector<LoggedFault> faults;
        std::ranges::copy_if(m_faults, std::back_inserter(faults), [&](const LoggedFault& fault) {
            return std::ranges::count(shared->faults, fault) > 0 ||
                   std::ranges::any_of(finding.times, [&](const Window& time) {
                       return IsInEffect(m_run, fault, {time.start, time.start + lead});
                   });
        });
        shared->faults = std::move(faults);
    }

    void AddPeriods(RunFinding finding, const Timeline& periods)
    {
        finding.times = WindowsOf(periods);
        finding.downAtEnd = IsDownAtEnd(periods);
        AddTimed(std::move(finding));
    }

    void AddCluster(const Timelines& timelines)
    {
        AddTimed({.kind = FindingKind::TWO_CLUSTERS,
                  .times = timelines.twoClusters,
                  .downAtEnd = !timelines.twoClusters.empty() &&
                               timelines.twoClusters.back().end >= timelines.end});
        AddPeriods({FindingKind::NO_QUORUM}, timelines.quorum);
        if (const auto commit = JoinedPeriods(timelines.commit);
            WindowsOf(commit) != WindowsOf(timelines.quorum))
        {
            AddPeriods({FindingKind::NO_COMMIT}, commit);
        }
        AddPeriods({FindingKind::NO_SPACE}, CommonPeriods(timelines, [](const Period& period) {
                       return period.reason == OutageReason::NO_SPACE;
                   }));
        const auto withoutAny = CommonPeriods(timelines, IsNotRunning);
        AddPeriods({FindingKind::NO_API_SERVER}, withoutAny);
        for (const auto& [name, timeline] : timelines.apiServers)
        {
            if (const auto down = JoinedPeriods(timeline, HasGoneDown);
                WindowsOf(down) != WindowsOf(withoutAny))
            {
                AddPeriods({FindingKind::API_SERVER_DOWN, {name}}, down);
            }
        }
        AddIf(!m_faults.empty() && timelines.toleratedFailures == 0U, FindingKind::NO_TOLERANCE);
    }

    void AddClients(const std::map<std::string, Timeline>& timelines, bool areKubelets)
    {
        const auto deadline = m_outcomes.writes.threshold;
        for (const auto& [name, timeline] : timelines)
        {
            AddPeriods({FindingKind::CUT_OFF, {name}, areKubelets},
                       CutOffOutages(timeline, deadline));

            const auto partly = JoinedPeriods(timeline, [](const Period& period) {
                return period.share > 0 && period.reason != OutageReason::NO_SPACE;
            });
            if (IsDownAtEnd(partly) || TotalLength(WindowsOf(partly)) > deadline)
            {
                AddPeriods({.kind = FindingKind::PARTLY_CUT_OFF,
                            .subjects = {name},
                            .isOfKubelets = areKubelets,
                            .weight = PartialLoss(timeline)},
                           partly);
            }
        }
    }

    void AddKubernetes(const KubernetesSummary& cluster)
    {
        const auto seen = cluster.availability.value_or(Availability());
        const auto add =
            [&](FindingKind kind, std::vector<Window> times, std::vector<std::string> subjects) {
                if (times.empty())
                {
                    return;
                }
                const bool downAtEnd = times.back().end >= seen.end;
                for (auto& time : times)
                {
                    time = {seen.begin + time.start, seen.begin + time.end};
                }
                // Such a time begins with a request, which may precede the fault that holds it up.
                auto faults = m_faults;
                std::erase_if(faults, [&](const LoggedFault& fault) {
                    return std::ranges::none_of(
                        times, [&](const Window& time) { return IsInEffect(m_run, fault, time); });
                });
                m_findings.push_back({.kind = kind,
                                      .subjects = std::move(subjects),
                                      .times = std::move(times),
                                      .downAtEnd = downAtEnd,
                                      .faults = std::move(faults)});
            };
        if (!m_faults.empty() && seen.controllersIdle + seen.schedulerIdle > Duration{0})
        {
            add(FindingKind::DISRUPTION, seen.disruptions, {});
        }
        for (const auto* component : {kube::KUBE_CONTROLLER_MANAGER, kube::KUBE_SCHEDULER})
        {
            add(FindingKind::LOST_LEASE, IdleTimes(cluster, component), {component});
        }
        add(FindingKind::API_OUTAGE, seen.api.value_or(ApiOutages()).degraded, {});
        AddIf(!cluster.releases.empty(), FindingKind::RELEASES);
        AddIf(!seen.history.notReady.empty(), FindingKind::NOT_READY);
        AddIf(!seen.history.notReady.empty() || !seen.history.evictions.empty(),
              FindingKind::EVICTIONS);
    }

    void AddRefusals()
    {
        for (const auto& fault : InjectedFaults(m_run))
        {
            if (const auto& record = fault.record; WasRefused(fault))
            {
                AddTimed({.kind = FindingKind::REFUSED,
                          .subjects = {record.target},
                          .times = {{record.start, EndOfEffect(record)}},
                          .operation = record.type});
            }
        }
    }

    void AddTotals()
    {
        const auto& facts = m_run.facts;
        const auto clients = facts.clients.value_or(ClientView());
        const bool isOverloaded = facts.bottleneck.has_value();
        const bool gotWorse = clients.bad > clients.badWhileHealthy;
        const bool mayHaveOutage =
            IsUnsettled(facts) || std::ranges::any_of(m_findings, [](const RunFinding& each) {
                return each.kind == FindingKind::NO_QUORUM || IsOrderedByDuration(each.kind);
            });
        AddIf(m_outcomes.lost > 0, FindingKind::LOST_WRITES);
        AddIf(isOverloaded, FindingKind::OVERLOAD);
        AddIf(m_run.ok == 0, FindingKind::NOTHING_SUCCEEDED);
        const double badAnyway = facts.withoutFaults.value_or(HealthyHarm()).bad;
        const bool isAsBadAnyway =
            clients.lastingShare > 0 && !ExceedsHealthyShare(clients.lastingShare, badAnyway);
        AddIf((gotWorse && !isAsBadAnyway) || (isOverloaded && clients.bad > 0),
              FindingKind::BAD_SECONDS);
        if (badAnyway > 0 || (gotWorse && !isOverloaded && clients.badWhileHealthy > 0))
        {
            m_findings.push_back({FindingKind::TIGHT_DEADLINE});
        }
        // In a Kubernetes cluster these are the addresses of API servers, which its table shows.
        AddIf(!facts.expiredLeases.empty() && !m_run.kubernetes, FindingKind::EXPIRED_LEASES);
        AddIf(m_run.failed > 0 && m_run.ok > 0, FindingKind::FAILED);
        AddIf(m_faults.empty() && m_outcomes.leaderChanges > 0, FindingKind::ELECTIONS);
        AddIf(!m_faults.empty() && !mayHaveOutage && m_run.ok > 0 && !isOverloaded,
              FindingKind::NO_OUTAGE);
    }

    const Summary& m_run;
    Outcomes m_outcomes;
    std::vector<LoggedFault> m_faults;
    std::vector<RunFinding> m_findings;
};

} // namespace

bool
IsOrderedByDuration(FindingKind kind)
{
    return kind >= FindingKind::NO_COMMIT && kind <= FindingKind::LOST_LEASE;
}

std::vector<RunFinding>
FindingsOf(const Summary& run)
{
    return FindingList(run).Make();
}

} // namespace etcdlab::report
