// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/run/short-summary.h"

#include "analysis/output/text.h"
#include "analysis/report/run/finding-words.h"
#include "analysis/report/run/kubernetes-words.h"
#include "analysis/report/run/run-clock.h"
#include "analysis/results/downtime.h"
#include "analysis/results/phases.h"
#include "analysis/study/metrics/readings.h"

#include <algorithm>

namespace etcdlab::report
{

namespace
{

using Clauses = std::vector<std::string>;

class ShortSummary
{
  public:
    ShortSummary(const Summary& run, const std::vector<RequestRecord>& requests)
        : m_run(run),
          m_requests(requests),
          m_readings(study::ReadingsOfRun(run).byPath),
          m_findings(FindingsOf(run))
    {
    }

    std::vector<Field> Fields() const
    {
        const auto row = [](const char* label, const Clauses& clauses) {
            return Field{label, output::Join(clauses, "; ")};
        };
        return {row("Without faults", WithoutFaults()),
                row("etcd", Etcd()),
                row("API", Api()),
                row("Controllers", Controllers()),
                row("Workers", Workers()),
                {"Write latency", Latencies(PHASE_WRITES)},
                {"Read latency", Latencies(PHASE_READS)}};
    }

  private:
    /// "no commits for 1.6 s", "no commits for 2 s and from 30 s on", "no commits 12 % of the time from 10 s on".
    /// It is empty if the metric has no value, or is 0.
    std::string HarmClause(const std::string& what, const std::string& name) const
    {
        const auto metric = study::MetricNamed(name);
        const auto found = m_readings.find(metric.path);
        if (found == m_readings.end() || found->second.value + found->second.severity == 0)
        {
            return "";
        }
        const auto& harm = found->second;
        const double passing = (harm.value - harm.lasting) * (metric.unit == "s" ? 1000 : 1);
        const auto since = fmt::format("from {} s on", TrimmedNumber(harm.since, 1));
        return harm.IsBounded() ? fmt::format("{} for {}", what, SpokenMs(passing))
               : harm.severity < 1
                   ? fmt::format(
                         "{} {} % of the time {}", what, ThreeDigits(100 * harm.severity), since)
               : passing >= 1 ? fmt::format("{} for {} and {}", what, SpokenMs(passing), since)
                              : what + " " + since;
    }

    /// Those of the findings that have no shorter form.
    std::string FindingClauses(const std::vector<FindingKind>& kinds) const
    {
        return output::Join(m_findings, "; ", [&](const RunFinding& finding) {
            return std::ranges::count(kinds, finding.kind) > 0
                       ? FindingClause(finding, m_run, m_requests)
                       : "";
        });
    }

    Clauses WithoutFaults() const
    {
        const auto [bad, noCommit] = m_run.facts.withoutFaults.value_or(HealthyHarm());
        return {noCommit > 0 ? "no commits " + ThreeDigits(100 * noCommit) + " % of the time" : "",
                bad > 0 ? ThreeDigits(100 * bad) + " % of the load is bad" : ""};
    }

    Clauses Etcd() const
    {
        using enum FindingKind;
        const auto& facts = m_run.facts;
        const auto outcomes = facts.outcomes.value_or(Outcomes());
        const auto timelines = facts.timelines.value_or(Timelines());
        const auto noQuorum = HarmClause("no quorum", "no_quorum_ms");
        const auto noCommits =
            WindowsOf(JoinedPeriods(timelines.commit)) == WindowsOf(timelines.quorum)
                ? ""
                : HarmClause("no commits", "no_commit_ms");
        const auto tolerated = timelines.toleratedFailures;
        return {timelines.commit.empty() && !IsUnsettled(facts) ? "commits throughout" : "",
                noQuorum,
                noCommits,
                timelines.recovery > Duration{0}
                    ? "recovers " + SpokenMs(Milliseconds(*timelines.recovery)) +
                          " after the repair"
                    : "",
                FindingClauses({LOST_WRITES, TWO_CLUSTERS, NO_SPACE, REFUSED, EXPIRED_LEASES}),
                !tolerated        ? ""
                : *tolerated == 0 ? "tolerates no further failure"
                                  : "tolerates " + SpokenCount(*tolerated, "further failure"),
                outcomes.acknowledged > 0 && outcomes.lost == 0 ? "no acknowledged write was lost"
                                                                : ""};
    }

    Clauses Api() const
    {
        const auto& facts = m_run.facts;
        if (!facts.clients || IsUnsettled(facts))
        {
            return {};
        }
        const auto& bad = m_readings.at(study::MetricNamed("bad_s").path);
        return {facts.clients->bad == 0 ? "no bad seconds"
                : facts.withoutFaults && bad.IsBounded()
                    ? ThreeDigits(bad.value) + " bad seconds more than without faults"
                    : BadSecondsText(facts),
                bad.IsBounded() || bad.value - bad.lasting < 1
                    ? ""
                    : ThreeDigits(bad.value - bad.lasting) + " further bad seconds",
                HarmClause("unavailable", "api_outage_s"),
                facts.settling && facts.settling->isOverloaded ? "overloaded" : ""};
    }

    Clauses Controllers() const
    {
        if (!m_run.kubernetes || !m_run.kubernetes->availability || IsUnsettled(m_run.facts))
        {
            return {};
        }
        const auto& seen = *m_run.kubernetes->availability;
        const auto idle = IdleTimes(*m_run.kubernetes, kube::KUBE_SCHEDULER);
        const auto none = HarmClause("none", "controllers_idle_s");
        return {none.empty() ? "run throughout" : none,
                idle.empty() ? ""
                : idle.back().end >= seen.end
                    ? "no scheduler from " + output::SecondsText(idle.back().start, 1) + " on"
                    : "no scheduler for " + SpokenTime(seen.schedulerIdle)};
    }

    Clauses Workers() const
    {
        const auto seen = m_run.kubernetes ? m_run.kubernetes->availability : std::nullopt;
        if (!seen || seen->history.workers == 0 || IsUnsettled(m_run.facts))
        {
            return {};
        }
        const auto& history = seen->history;
        if (history.notReady.empty())
        {
            return {"none NotReady"};
        }
        return {fmt::format("{} of {} NotReady at {}",
                            seen->NodesNotReady(),
                            history.workers,
                            output::SecondsText(history.notReady.back().start, 0)),
                LongestPodDowntime(m_run)
                    ? SpokenCount(history.evictions.size(), "pod") + " evicted"
                    : "no pods to evict (kubernetes.pods)",
                HarmClause("a pod is down", "pod_downtime_s")};
    }

    /// "healthy 16 ms (p99 26 ms)   degraded 16 ms (p99 23 ms)"
    std::string Latencies(const char* kind) const
    {
        // If no API server recovers fully, the outage is what follows the fault.
        const bool recovers =
            m_run.phases.contains(DEGRADED_PHASE) || m_run.phases.contains(CHANGED_PHASE);
        return output::Join(
            std::vector{HEALTHY_PHASE, recovers ? DEGRADED_PHASE : OUTAGE_PHASE, CHANGED_PHASE},
            "   ",
            [&](const char* phase) {
                const auto* latency = PhaseLatency(m_run, phase, kind);
                return latency == nullptr
                           ? ""
                           : fmt::format("{} {} (p99 {})",
                                         phase,
                                         SpokenMs(latency->mean),
                                         latency->p99 == FAILED_LATENCY ? FAILED_LATENCY_TEXT
                                                                        : SpokenMs(latency->p99));
            });
    }

    const Summary& m_run;
    const std::vector<RequestRecord>& m_requests;
    std::map<std::string, Reading> m_readings;
    std::vector<RunFinding> m_findings;
};

} // namespace

std::vector<Field>
ShortSummaryFields(const Summary& run, const std::vector<RequestRecord>& requests)
{
    return ShortSummary(run, requests).Fields();
}

} // namespace etcdlab::report
