// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/run/run-headline.h"

#include "analysis/output/text.h"
#include "analysis/report/leader-words.h"
#include "analysis/report/run/fault-words.h"
#include "analysis/report/run/finding-words.h"
#include "analysis/report/run/kubernetes-words.h"
#include "analysis/report/run/line-parts.h"
#include "analysis/results/outages/outages.h"
#include "analysis/results/warnings/warnings.h"
#include "analysis/study/compare/figures.h"
#include "model/fault/fault-traits.h"

#include <algorithm>

namespace etcdlab::report
{

namespace
{

/// A headline has at most so many sentences.
constexpr std::size_t HEADLINE_SENTENCES = 2;

class HeadlineBuilder
{
  public:
    HeadlineBuilder(const Summary& run, const std::vector<RequestRecord>& requests)
        : m_run(run),
          m_requests(requests),
          m_outcomes(run.facts.outcomes.value_or(Outcomes{})),
          m_faults(EffectiveFaults(run)),
          m_findings(FindingsOf(run)),
          m_subject(study::MainSubject({run}))
    {
    }

    /// The most important first.
    std::vector<std::string> Sentences() const
    {
        auto all = m_findings.empty() ? std::vector{SpeedSentence()} : Opening();
        if (Has(FindingKind::OVERLOAD))
        {
            all.insert(all.begin() + 1,
                       m_faults.empty() ? "Latency and throughput depend on the length of the run, "
                                          "so these values hold only for this run [overloaded]."
                                        : "The values below mix the effects of the overload and "
                                          "of the faults [overloaded].");
        }
        // The timelines show the further outages, so other findings come before them.
        std::vector rest(m_findings.begin() + (m_findings.empty() ? 0 : 1), m_findings.end());
        std::stable_partition(rest.begin(), rest.end(), [](const RunFinding& each) {
            return each.kind != FindingKind::API_SERVER_DOWN && !IsOrderedByDuration(each.kind);
        });
        for (const auto& finding : rest)
        {
            if (!IsLeftToResultsBlock(finding.kind))
            {
                all.push_back(FindingSentence(finding, m_run, m_requests));
            }
        }
        std::ranges::copy(LineSentences(m_run), std::back_inserter(all));
        all.insert(all.end(), {MarkedDownSentence(m_run), QueueingSentence(m_run)});
        std::erase(all, "");
        return all;
    }

  private:
    bool IsLeftToResultsBlock(FindingKind kind) const
    {
        if (kind == FindingKind::BAD_SECONDS) // unless they are all that shows a lasting problem
        {
            return std::ranges::any_of(m_findings, &RunFinding::downAtEnd) ||
                   HarmToClients(m_run.facts).lastingShare == 0;
        }
        return kind == FindingKind::FAILED || kind == FindingKind::NO_TOLERANCE;
    }

    bool Has(FindingKind kind) const
    {
        return std::ranges::count(m_findings, kind, &RunFinding::kind) > 0;
    }

    /// The first finding after its faults, and then the other faults, which may explain the other findings.
    std::vector<std::string> Opening() const
    {
        const auto& first = m_findings.front();
        const auto causes =
            first.kind == FindingKind::OVERLOAD ? std::vector<LoggedFault>() : first.faults;
        const bool isEarly = !causes.empty() && !m_requests.empty() &&
                             causes.back().record.start < m_requests.front().start;
        std::vector sentences{causes.empty()
                                  ? FindingSentence(first, m_run, m_requests)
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
            sentences.push_back(FaultsClause(m_run, {*rescue}) +
                                ", which is a manual step by an operator.");
        }
        else if (!others.empty())
        {
            sentences.push_back(FaultsClause(m_run, others, " and ") +
                                (causes.empty() ? "." : " as well."));
        }
        return sentences;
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

    std::string SpeedSentence() const
    {
        const auto byLeader = LeadersSentence(m_run);
        return byLeader.empty() ? Capitalized(Speed()) + "." : byLeader;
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

    const Summary& m_run;
    const std::vector<RequestRecord>& m_requests;
    Outcomes m_outcomes;
    std::vector<LoggedFault> m_faults;
    std::vector<RunFinding> m_findings;
    study::Subject m_subject; //!< whose speed is told
};

} // namespace

Headline
RunHeadline(const Summary& run, const std::vector<RequestRecord>& requests)
{
    auto sentences = HeadlineBuilder(run, requests).Sentences();
    sentences.resize(HEADLINE_SENTENCES);
    return {sentences[0], sentences[1]};
}

std::string
FurtherFindings(const Summary& run, const std::vector<RequestRecord>& requests)
{
    const auto sentences = HeadlineBuilder(run, requests).Sentences();
    return output::Join(
        std::span(sentences).subspan(std::min(HEADLINE_SENTENCES, sentences.size())), " ");
}

Unavailability
OutagesOf(const Summary& run)
{
    return run.facts.outcomes ? ClusterOutages(*run.facts.outcomes) : Unavailability{};
}

} // namespace etcdlab::report
