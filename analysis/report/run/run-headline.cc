// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/run/run-headline.h"

#include "analysis/output/text.h"
#include "analysis/report/run/fault-words.h"
#include "analysis/report/run/finding-words.h"
#include "analysis/report/run/kubernetes-words.h"
#include "analysis/report/run/line-parts.h"
#include "analysis/results/outages.h"
#include "analysis/results/warnings.h"
#include "analysis/study/compare/figures.h"
#include "model/fault/fault-traits.h"

#include <algorithm>

namespace etcdlab::report
{

namespace
{

/// A brief headline has this many findings, and those that its block of results does not show.
constexpr std::size_t BRIEF_FINDINGS = 2;

class HeadlineBuilder
{
  public:
    HeadlineBuilder(const Summary& run, const std::vector<RequestRecord>& requests)
        : m_run(run),
          m_requests(requests),
          m_outcomes(run.facts.outcomes.value_or(Outcomes{})),
          m_faults(EffectiveFaults(run)),
          m_findings(FindingsOf(run)),
          m_subject(study::MainSubject({run})),
          m_all(study::SubjectOf(requests))
    {
    }

    /// @param brief whether to leave out what a block of results shows
    Headline Tell(bool brief) const
    {
        Headline headline = m_findings.empty() ? Headline{Capitalized(Speed()) + "."} : Opening();
        headline.Add(m_findings.empty() && !m_faults.empty()
                         ? FaultsClause(m_run, m_faults, " and ") + "."
                         : "");
        for (std::size_t i = 1; i < m_findings.size(); ++i)
        {
            if (!brief || i < BRIEF_FINDINGS || !IsLeftToResultsBlock(m_findings[i].kind))
            {
                headline.Add(FindingSentence(m_findings[i], m_run, m_requests));
            }
        }
        headline.Add(LineSentences(m_run));
        headline.Add(MarkedDownSentence(m_run));
        headline.Add(QueueingSentence(m_run));
        headline.Add(
            !m_run.facts.timelines && (Has(FindingKind::GAP) || Has(FindingKind::API_SERVER_GAP) ||
                                       Has(FindingKind::NO_OUTAGE))
                ? "This run has no timelines, so outages are gaps between successful requests."
                : "");
        if (Has(FindingKind::OVERLOAD))
        {
            headline.Add(m_faults.empty() ? "Latency depends on the length of the run, so the "
                                            "values below hold only for this run [overloaded]."
                                          : "The values below mix the effects of the overload and "
                                            "of the faults [overloaded].");
        }
        else if (!brief)
        {
            AddResults(headline);
        }
        return headline;
    }

  private:
    bool IsLeftToResultsBlock(FindingKind kind) const
    {
        if (kind == FindingKind::BAD_SECONDS) // unless they are all that shows a lasting problem
        {
            return std::ranges::any_of(m_findings, &RunFinding::downAtEnd) || !StaysBad(m_run);
        }
        return kind == FindingKind::FAILED || kind == FindingKind::DEGRADED_LATENCY ||
               kind == FindingKind::NO_TOLERANCE;
    }

    bool Has(FindingKind kind) const
    {
        return std::ranges::count(m_findings, kind, &RunFinding::kind) > 0;
    }

    /// The first finding after its faults, and then the other faults, which may explain the other findings.
    Headline Opening() const
    {
        const auto& first = m_findings.front();
        const auto causes =
            first.kind == FindingKind::OVERLOAD ? std::vector<LoggedFault>() : first.faults;
        const bool isEarly = !causes.empty() && !m_requests.empty() &&
                             causes.back().record.start < m_requests.front().start;
        Headline headline{causes.empty() ? FindingSentence(first, m_run, m_requests)
                                         : fmt::format("{}{}, and {}.",
                                                       FaultsClause(m_run, causes),
                                                       isEarly ? " before the load began" : "",
                                                       FindingClause(first, m_run, m_requests))};
        auto others = m_faults;
        std::erase_if(others, [&causes](const LoggedFault& fault) {
            return std::ranges::count(causes, fault) > 0;
        });
        if (const auto rescue =
                std::ranges::find_if(m_faults, [this](const auto& each) { return IsRescue(each); });
            rescue != m_faults.end())
        {
            // A recovery consists of many steps, which are not news.
            headline.Add(FaultsClause(m_run, {*rescue}) +
                         ", which is a manual step by an operator.");
        }
        else if (!others.empty())
        {
            headline.Add(FaultsClause(m_run, others, " and ") +
                         (causes.empty() ? "." : " as well."));
        }
        return headline;
    }

    /// An outage that an operator ended says nothing about how fast etcd recovers.
    bool IsRescue(const LoggedFault& fault) const
    {
        const auto& record = fault.record;
        return HasEffect(record.type, {FaultEffect::BEGINS_CLUSTER}) &&
               std::ranges::any_of(
                   ClusterOutages(m_outcomes).windows, [&record](const Window& outage) {
                       return outage.start < record.start && record.start <= outage.end;
                   });
    }

    void AddResults(Headline& headline) const
    {
        if (m_run.ok > 0)
        {
            headline.Add(m_run.failed > 0 ? ""
                         : m_run.ok == 1
                             ? "The only " + m_all.Noun() + " succeeded."
                             : "All " + output::Grouped(SpokenCount(m_run.ok, m_all.Noun())) +
                                   " succeeded.");
            headline.Add(m_findings.empty()                   ? Ways()
                         : Has(FindingKind::DEGRADED_LATENCY) ? ""
                                                              : Capitalized(Speed()) + ".");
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

    const Summary& m_run;
    const std::vector<RequestRecord>& m_requests;
    Outcomes m_outcomes;
    std::vector<LoggedFault> m_faults;
    std::vector<RunFinding> m_findings;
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
