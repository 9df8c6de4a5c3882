// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/run/run-headline.h"

#include "analysis/output/text.h"
#include "analysis/report/run/fault-words.h"
#include "analysis/report/run/kubernetes-words.h"
#include "analysis/report/run/line-parts.h"
#include "analysis/report/run/outage-words.h"
#include "analysis/results/outages.h"
#include "analysis/results/warnings.h"
#include "analysis/study/compare/figures.h"
#include "model/base/contains.h"

#include <algorithm>
#include <set>

namespace etcdlab::report
{

namespace
{

/// Each part of the headline is a method. It returns an empty text if its matter did not happen.
class HeadlineBuilder
{
  public:
    HeadlineBuilder(const Summary& run, const std::vector<RequestRecord>& requests)
        : m_run(run),
          m_requests(requests),
          m_outcomes(run.facts.outcomes.value_or(Outcomes{})),
          m_outages(OutagesOf(run)),
          m_worst(WorstOutageOf(run)),
          m_faults(InjectedFaults(run)),
          m_subject(study::MainSubject({run})),
          m_all(study::SubjectOf(requests))
    {
    }

    /// @param brief whether to leave out what a block of results shows
    Headline Tell(bool brief) const
    {
        if (m_run.facts.bottleneck)
        {
            return OverloadHeadline();
        }
        std::vector<std::string> effects = {Lost(),
                                            Unanswered(),
                                            DisruptionClause(m_run),
                                            LostLeaseClause(m_run, kube::KUBE_CONTROLLER_MANAGER),
                                            LostLeaseClause(m_run, kube::KUBE_SCHEDULER),
                                            Releases(),
                                            ApiOutageClause(m_run),
                                            NotReadyClause(m_run),
                                            EvictionsClause(m_run),
                                            ShowsEtcdOutages() ? Stopped() : "",
                                            CutShort(),
                                            ExpiredLeases(),
                                            ApiAvailableClause(m_run),
                                            Failed(),
                                            Slowed(),
                                            Elections()};
        std::erase(effects, "");
        const bool calm = effects.empty() && m_faults.empty();
        const auto first = !effects.empty() ? effects.front()
                           : calm           ? Speed()
                           : GoesOn()       ? m_all.Noun() + "s continued"
                                            : "no " + m_all.Noun() + " was sent afterwards";
        const auto causes = first == Stopped() ? CausesOfOutages() : m_faults;
        const bool isEarly = !causes.empty() && !m_requests.empty() &&
                             causes.back().record.start < m_requests.front().start;
        const auto cause = FaultsClause(m_run, causes) + (isEarly ? " before the load began" : "");
        Headline headline{(cause.empty() ? SentenceCase(first) : cause + ", and " + first) + "."};
        headline.Add(Rescue().empty() ? ""
                                      : FaultsClause(m_run, Rescue()) +
                                            ", which is a manual step by an operator.");
        headline.Add(effects.empty() ? MissingBaseline() : "");
        headline.Add(LaterFailuresSentence(m_run, m_requests));
        headline.Add(ShowsEtcdOutages() ? OutageExplanation(m_run, !brief) : "");
        headline.Add(OtherFaults(causes));
        headline.Add(LineSentences(m_run));
        // The outage may be the effect of one fault, and most failures that of another.
        const bool omitsFailures = brief && m_faults.size() < 2;
        for (std::size_t i = 1; i < effects.size(); ++i)
        {
            headline.Add(omitsFailures && effects[i] == Failed() ? ""
                                                                 : SentenceCase(effects[i]) + ".");
        }
        headline.Add(WriteErrorSentence(m_run));
        headline.Add(MarkedDownSentence(m_run));
        headline.Add(QueueingSentence(m_run));
        if (!brief)
        {
            AddResults(headline, calm);
        }
        return headline;
    }

  private:
    /// What the probe of a Kubernetes API saw says more, unless it missed an outage of writes.
    bool ShowsEtcdOutages() const
    {
        return ApiOutageClause(m_run).empty()
                   ? ApiAvailableClause(m_run).empty() || m_outages.Longest() > m_outages.threshold
                   : ProbeMissedWriteOutage(m_run);
    }

    /// The names of Kubernetes' components keep their spelling.
    std::string SentenceCase(const std::string& effect) const
    {
        const auto& cluster = m_run.kubernetes;
        const bool named =
            cluster && std::ranges::any_of(cluster->lostLocks, [&](const auto& lost) {
                return effect.starts_with(lost.component);
            });
        return named ? effect : Capitalized(effect);
    }

    void AddResults(Headline& headline, bool calm) const
    {
        if (m_run.ok > 0)
        {
            headline.Add(m_run.failed > 0 ? ""
                         : m_run.ok == 1  ? "The only " + m_all.Noun() + " succeeded."
                                          : "All " + CountOfAll(m_run.ok) + " succeeded.");
            headline.Add(calm ? Ways() : Capitalized(Speed()) + ".");
            headline.Add(Stale());
            headline.Add(m_outcomes.acknowledged > 0 && m_outcomes.lost == 0
                             ? "No acknowledged write was lost."
                             : "");
        }
        if (m_run.failed > 0 && (m_run.ok == 0 || m_faults.empty()))
        {
            headline.Add("Errors: " + FailuresText(m_run) + ".");
        }
    }

    /// "1,500 writes"
    std::string CountOfAll(std::uint64_t count) const
    {
        return output::Grouped(SpokenCount(count, m_all.Noun()));
    }

    Headline OverloadHeadline() const
    {
        const auto& facts = m_run.facts;
        Headline headline{fmt::format(
            "Overloaded: the cluster completed {} of {} {}s per second, and the bottleneck is {}.",
            output::Grouped(ThreeDigits(m_run.throughputPerSecond)),
            output::Grouped(ThreeDigits(facts.offeredPerSecond.value_or(0))),
            m_all.Noun(),
            BottleneckText(*facts.bottleneck, facts.leader))};
        headline.Add(m_outcomes.lost > 0 ? Capitalized(Lost()) + "." : "");
        headline.Add(Failed().empty() ? "" : Capitalized(Failed()) + ".");
        headline.Add(LineSentences(m_run));
        headline.Add(m_faults.empty()
                         ? ""
                         : "The overload began before the first fault, so this run does not "
                           "show the effect of the faults.");
        headline.Add("Latency grows with the length of the run, so the values below hold only for "
                     "this run [overloaded].");
        return headline;
    }

    /// Whether a request began after the last fault. If all API servers have lost power, none does.
    bool GoesOn() const
    {
        return m_requests.empty() || m_requests.back().start >= m_faults.back().record.start;
    }

    /// Of the measured requests that fit.
    template <class Fits>
    LatencyStatistics Latencies(Fits fits) const
    {
        std::vector<Duration> latencies;
        for (const auto& request : m_requests)
        {
            if (!request.warmup && fits(request))
            {
                latencies.push_back(request.end - request.start);
            }
        }
        return MakeStatistics(std::move(latencies));
    }

    /// Of the measured requests that fit.
    template <class Fits>
    std::set<std::string> ClientsOf(Fits fits) const
    {
        std::set<std::string> clients;
        for (const auto& request : m_requests)
        {
            if (!request.warmup && fits(request))
            {
                clients.insert(request.client);
            }
        }
        return clients;
    }

    /// A request may have begun to wait a little before the fault that holds it up.
    std::vector<LoggedFault> CausesOfOutages() const
    {
        std::vector<LoggedFault> causes;
        for (const auto& outage : m_worst ? m_worst->times : m_outages.windows)
        {
            auto around = FaultsAround(m_run, {outage.start, outage.start + m_outages.threshold});
            // What only slows the cluster down did not stop it, if another fault came later.
            const auto latest = around.empty() ? Duration{0} : around.back().record.start;
            std::erase_if(around, [latest](const LoggedFault& fault) {
                return fault.record.start < latest &&
                       Contains({"slow-disk", "link-change", "clock-drift"}, fault.record.type);
            });
            // A program can disturb its network in ways that are not among the faults.
            std::erase_if(around, [&](const LoggedFault& fault) {
                return m_run.facts.transport == Scenario::OWN_NETWORK &&
                       fault.record.end.value_or(outage.start) < outage.start;
            });
            std::copy_if(around.begin(),
                         around.end(),
                         std::back_inserter(causes),
                         [&causes](const auto& fault) {
                             return std::count(causes.begin(), causes.end(), fault) == 0;
                         });
        }
        return causes;
    }

    /// An outage that an operator ended says nothing about how fast etcd recovers.
    std::vector<LoggedFault> Rescue() const
    {
        for (const auto& fault : m_faults)
        {
            const auto& record = fault.record;
            const auto during = [&record](const Window& outage) {
                return outage.start < record.start && record.start < outage.end;
            };
            if ((record.type == "force-new-cluster" || record.type == "restore-snapshot") &&
                std::any_of(m_outages.windows.begin(), m_outages.windows.end(), during))
            {
                return {fault};
            }
        }
        return {};
    }

    /// The faults that the first sentence leaves out may explain the rest of the results.
    std::string OtherFaults(const std::vector<LoggedFault>& causes) const
    {
        auto others = m_faults;
        std::erase_if(others, [&causes](const LoggedFault& fault) {
            return std::ranges::count(causes, fault) > 0;
        });
        // A recovery consists of many steps, which are not news.
        return others.empty() || !Rescue().empty()
                   ? ""
                   : FaultsClause(m_run, others, " and ") + " as well.";
    }

    std::string Lost() const
    {
        const auto lost = m_outcomes.lost;
        return lost == 0 ? ""
                         : output::Grouped(SpokenCount(lost, "acknowledged write")) +
                               (lost == 1 ? " was lost" : " were lost");
    }

    std::string Unanswered() const
    {
        return m_run.ok > 0        ? ""
               : m_run.failed == 0 ? "no request was sent"
               : m_run.failed == 1 ? "the only " + m_all.Noun() + " failed"
                                   : "all " + CountOfAll(m_run.failed) + " failed";
    }

    /// In a Kubernetes cluster these are the addresses of API servers, which its timeline shows.
    std::string ExpiredLeases() const
    {
        const auto& leases = m_run.facts.expiredLeases;
        std::uint64_t keys = 0;
        for (const auto& lease : leases)
        {
            keys += lease.keys;
        }
        return leases.empty() || m_run.kubernetes
                   ? ""
                   : fmt::format("{} expired, which deleted {}",
                                 SpokenCount(leases.size(), "etcd lease"),
                                 SpokenCount(keys, "key"));
    }

    std::string Releases() const
    {
        if (!m_run.kubernetes || m_run.kubernetes->releases.empty())
        {
            return "";
        }
        const auto& cluster = *m_run.kubernetes;
        std::vector<std::string> failed;
        for (const auto& release : cluster.releases)
        {
            if (!release.error.empty())
            {
                failed.push_back(release.release);
            }
        }
        const auto count = cluster.releases.size();
        const auto running = cluster.pods.find("running");
        const auto of = count > 1 ? " of " + SpokenCount(count, "release")
                        : running != cluster.pods.end()
                            ? " with " + SpokenCount(running->second, "pod")
                            : "";
        return study::ReleasesNoun(cluster) +
               (!failed.empty() ? " of " + SpokenList(failed) + " failed"
                : cluster.wall  ? of + " took " + SpokenTime(*cluster.wall)
                                : " did not finish");
    }

    std::string Stopped() const
    {
        if (m_worst && m_run.ok > 0)
        {
            return WorstOutageClause(*m_worst, m_subject.Noun());
        }
        const auto& windows = m_outages.windows;
        if (windows.empty() || m_run.ok == 0)
        {
            return "";
        }
        const auto stopped =
            m_outcomes.writes.windows.empty() ? m_all : study::Subject{study::Subject::WRITES};
        const bool resumed =
            m_requests.empty() ||
            std::any_of(m_requests.begin(), m_requests.end(), [&](const auto& request) {
                return request.end >= windows.back().end && request.outcome == "ok" &&
                       stopped.Has(request.operation);
            });
        const auto total = m_outages.Total();
        const auto clause = stopped.Noun() + "s were unavailable ";
        const std::string least = m_outages.lowerBound ? "at least " : "";
        if (!resumed && !m_outages.lowerBound && 2 * windows.back().Length() > total)
        {
            return clause + "for the rest of the run";
        }
        return windows.size() == 1
                   ? clause + "for " + least + SpokenTime(total)
                   : fmt::format(
                         "{}{}, for {} in total (longest outage {}){}",
                         clause,
                         windows.size() == 2 ? "twice" : SpokenCount(windows.size(), "time"),
                         least + SpokenTime(total),
                         SpokenTime(m_outages.Longest()),
                         resumed || m_outages.lowerBound ? ""
                                                         : ", the last time until the run ended");
    }

    std::string CutShort() const
    {
        return m_outages.lowerBound && m_outages.windows.empty()
                   ? "the run ended too early to show the outage"
                   : "";
    }

    std::string Failed() const
    {
        if (m_run.failed == 0 || m_run.ok == 0)
        {
            return "";
        }
        const auto waits = Latencies([](const auto& request) { return request.outcome != "ok"; });
        const bool alike =
            waits.count > 1 && waits.min > 0 && SpokenMs(waits.min) == SpokenMs(waits.max);
        return fmt::format("{} of {} failed{}",
                           output::Grouped(std::to_string(m_run.failed)),
                           CountOfAll(m_run.ok + m_run.failed),
                           alike ? ", each after " + SpokenMs(waits.max) : "");
    }

    /// For results of 0.5.0 and before: whether each third of the run was much slower than the one
    /// before. Only the last request's client counts: clients that are nearer to their members finish earlier.
    std::string Overloaded() const
    {
        const auto third = [this](std::size_t which) {
            return Latencies([&](const auto& request) {
                const auto place = static_cast<std::size_t>(&request - m_requests.data());
                return request.client == m_requests.back().client &&
                       3 * place / m_requests.size() == which;
            });
        };
        constexpr std::uint64_t ENOUGH = 20;
        const auto first = third(0);
        const auto second = third(1);
        const auto last = third(2);
        return first.count >= ENOUGH && second.p50 > 1.5 * first.p50 &&
                       last.p50 > 1.3 * second.p50 && last.min > first.p50
                   ? fmt::format("the cluster was overloaded: {} latency kept growing, up to {}",
                                 m_all.Noun(),
                                 SpokenMs(last.max))
                   : "";
    }

    /// Sets the time from the first fault to the end of the last against the time before.
    std::string Slowed() const
    {
        if (m_faults.empty())
        {
            return m_run.kubernetes || m_run.facts.intervals ? "" : Overloaded();
        }
        Window time{m_faults.front().record.start, Duration{0}};
        for (const auto& fault : m_faults)
        {
            time.end =
                std::max(time.end,
                         WordsOf(fault).state.empty() ? Duration::max()
                                                      : fault.record.end.value_or(Duration::max()));
        }
        const auto counts = [this](const auto& request) {
            return request.outcome == "ok" && m_subject.Has(request.operation);
        };
        const auto isBefore = [&](const auto& request) {
            return counts(request) && request.end < time.start;
        };
        const auto isDuring = [&](const auto& request) {
            return counts(request) && request.end >= time.start && request.start < time.end;
        };
        const auto differ = [](const LatencyStatistics& one, const LatencyStatistics& other) {
            return std::min(one.count, other.count) >= FEWEST_TO_COMPARE &&
                   std::max(one.mean, other.mean) > 1.2 * std::min(one.mean, other.mean);
        };
        // The mean also changes when a fast or a slow API server stops sending, or ends its warm-up.
        // That is no effect.
        std::set<std::string> sending;
        std::ranges::set_intersection(
            ClientsOf(isBefore), ClientsOf(isDuring), std::inserter(sending, sending.end()));
        const bool affectsServer = std::ranges::any_of(sending, [&](const std::string& server) {
            return differ(Latencies([&](const auto& each) {
                              return each.client == server && isBefore(each);
                          }),
                          Latencies([&](const auto& each) {
                              return each.client == server && isDuring(each);
                          }));
        });
        const auto before = Latencies(
            [&](const auto& each) { return isBefore(each) && sending.contains(each.client); });
        const auto then = Latencies(
            [&](const auto& each) { return isDuring(each) && sending.contains(each.client); });
        const bool peaks = then.max > 3 * std::max(before.max, then.p50) &&
                           then.max > 1.5 * Milliseconds(m_worst ? m_worst->outage.time.Length()
                                                                 : m_outages.Longest());
        const bool shifts = m_outages.windows.empty() && affectsServer && differ(before, then);
        return sending.empty() ? ""
               : peaks
                   ? m_subject.Noun() + " latency peaked at " + SpokenMs(Latencies(isDuring).max)
               : shifts
                   ? fmt::format("{}{} {} from {} to {}",
                                 m_run.failed > 0
                                     ? "the mean latency of successful " + m_subject.Noun() + "s"
                                     : "mean " + m_subject.Noun() + " latency",
                                 sending.size() < m_outcomes.apiServers.size()
                                     ? " at " + SpokenList({sending.begin(), sending.end()})
                                     : "",
                                 then.mean > before.mean ? "rose" : "fell",
                                 SpokenMs(before.mean),
                                 SpokenMs(then.mean))
                   : "";
    }

    std::string MissingBaseline() const
    {
        if (m_faults.empty() || m_requests.empty())
        {
            return "";
        }
        const auto start = m_faults.front().record.start;
        const auto isComparable = [&](const auto& server) {
            return Latencies([&](const auto& each) {
                       return each.client == server.first && each.end < start &&
                              m_subject.Has(each.operation);
                   }).count >= FEWEST_TO_COMPARE;
        };
        return m_outcomes.apiServers.empty() ||
                       std::ranges::any_of(m_outcomes.apiServers, isComparable)
                   ? ""
                   : "Too few " + m_subject.Noun() +
                         "s came before the first fault to show whether latency changed.";
    }

    std::string Elections() const
    {
        return m_outcomes.leaderChanges == 0 || !m_faults.empty()
                   ? ""
                   : "the cluster had " + SpokenCount(m_outcomes.leaderChanges, "leader change");
    }

    std::string Speed() const
    {
        const auto subject =
            m_subject.Mean(m_run) ? m_subject : study::Subject{study::Subject::REQUESTS};
        const auto reads = subject.kind == study::Subject::WRITES
                               ? study::Subject{study::Subject::READS}.Mean(m_run)
                               : std::nullopt;
        const auto mean = SpokenMs(subject.Mean(m_run).value_or(0));
        const auto* which = m_run.failed > 0 ? "successful " : "";
        return reads ? fmt::format("mean latency was {} for {}writes and {} for {}reads",
                                   mean,
                                   which,
                                   SpokenMs(*reads),
                                   which)
               : m_run.failed > 0
                   ? fmt::format("the mean latency of successful {}s was {}", subject.Noun(), mean)
                   : fmt::format("mean {} latency was {}", subject.Noun(), mean);
    }

    /// The fastest and the slowest member if they differ, otherwise the throughput.
    std::string Ways() const
    {
        std::vector<std::pair<double, std::string>> means;
        for (const auto& member : m_run.facts.members)
        {
            if (const auto mean = m_subject.Mean(m_run, member.name))
            {
                means.emplace_back(*mean,
                                   member.name +
                                       (member.name == m_run.facts.leader ? " (the leader)" : ""));
            }
        }
        std::sort(means.begin(), means.end());
        return means.empty() || means.back().first < 1.2 * means.front().first
                   ? "Throughput was " + output::Grouped(ThreeDigits(m_run.throughputPerSecond)) +
                         "/s."
                   : fmt::format("Mean {} latency ranged from {} through {} to {} through {}.",
                                 m_subject.Noun(),
                                 SpokenMs(means.front().first),
                                 means.front().second,
                                 SpokenMs(means.back().first),
                                 means.back().second);
    }

    std::string Stale() const
    {
        const auto reads = m_outcomes.serializable.find(ALL_MEMBERS);
        return reads == m_outcomes.serializable.end() || reads->second.stale == 0
                   ? ""
                   : fmt::format("{} returned stale data, up to {} old.",
                                 SpokenCount(reads->second.stale, "serializable read"),
                                 SpokenTime(reads->second.oldest));
    }

    /// Fewer requests may differ in latency just because they went to other members.
    static constexpr std::uint64_t FEWEST_TO_COMPARE = 10;

    const Summary& m_run;
    const std::vector<RequestRecord>& m_requests;
    Outcomes m_outcomes;
    Unavailability m_outages;
    std::optional<WorstOutage> m_worst;
    std::vector<LoggedFault> m_faults;
    study::Subject m_subject; //!< whose speed is told
    study::Subject m_all;     //!< Of all requests.
};

} // namespace

Headline
RunHeadline(const Summary& run, const std::vector<RequestRecord>& requests)
{
    return HeadlineBuilder(run, requests).Tell(false);
}

Headline
BriefRunHeadline(const Summary& run, const std::vector<RequestRecord>& requests)
{
    return HeadlineBuilder(run, requests).Tell(true);
}

Unavailability
OutagesOf(const Summary& run)
{
    return run.facts.outcomes ? ClusterOutages(*run.facts.outcomes) : Unavailability{};
}

} // namespace etcdlab::report
