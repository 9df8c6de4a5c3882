// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/verdict-words.h"

#include "analysis/output/text.h"
#include "analysis/report/metric-words.h"

#include <algorithm>
#include <cmath>
#include <set>
#include <utility>

namespace etcdlab::report
{

namespace
{

using study::Contender;
using study::Contrast;

/// Those with a partner among the others, on which a verdict rests.
study::Runs
PairedRuns(study::Runs runs, const study::Runs& others)
{
    std::erase_if(runs, [&others](const auto& run) { return !others.contains(run.first); });
    return runs;
}

bool
MayBeWorse(const Contrast& contrast)
{
    return contrast.outcome == Contrast::UNRESOLVED && contrast.tendency == Contrast::WORSE;
}

/// Describes one variant against another.
class PairWords
{
  public:
    PairWords(const std::vector<Contender>& all,
              std::size_t baseline,
              std::size_t variant,
              const study::DecidingMetric& by)
        : m_all(all),
          m_baseline(all[baseline]),
          m_variant(all[variant]),
          m_verdict(study::VerdictOf(m_baseline.runs, m_variant.runs, by)),
          m_primary(by ? study::VerdictOf(m_baseline.runs, m_variant.runs) : m_verdict),
          m_with(m_variant.mark +
                 (all.size() > 2 ? " rather than " + (m_baseline.keys.empty() ? m_baseline.name
                                                                              : m_baseline.values)
                                 : ""))
    {
    }

    ComparisonAnswer Answer()
    {
        switch (m_verdict.kind)
        {
        case study::Verdict::BETTER:
        case study::Verdict::WORSE:
            SayWinner();
            break;
        case study::Verdict::TRADE_OFF:
            SayTradeOff();
            break;
        case study::Verdict::NO_DIFFERENCE:
            SayTie();
            break;
        case study::Verdict::DIFFERENT_LOADS:
            m_answer.brief = "the loads differ, so there is no verdict";
            m_answer.headline = {Capitalized(m_answer.brief) + "."};
            Add(Capitalized(m_with) + ", {}.",
                FirstThat([](const Contrast& each) { return each.tendency != Contrast::SAME; }));
            break;
        }
        AddFurtherDifferences();
        m_answer.kind = m_verdict.kind;
        if (m_verdict.kind == study::Verdict::BETTER)
        {
            AddDoubt();
        }
        AddSharedFailure();
        return m_answer;
    }

  private:
    /// Among the primary metrics that have not been named.
    template <class Holds>
    const Contrast* FirstThat(Holds holds) const
    {
        const auto found = std::ranges::find_if(m_primary.contrasts, [&](const Contrast& each) {
            return !m_named.contains(each.metric->path) && holds(each);
        });
        return found == m_primary.contrasts.end() ? nullptr : &*found;
    }

    /// "mean write latency is 210 ms instead of 450 ms"
    std::string Clause(const Contrast& contrast)
    {
        const auto& metric = *contrast.metric;
        m_named.insert(metric.path);
        m_answer.metric = m_answer.metric.value_or(metric);
        m_answer.needsSeeds |= contrast.outcome == Contrast::UNRESOLVED;
        return fmt::format("{} {} instead of {}",
                           AsShownWith(metric, m_all).clause,
                           MetricValue(metric, PairedRuns(m_variant.runs, m_baseline.runs)),
                           MetricValue(metric, PairedRuns(m_baseline.runs, m_variant.runs)));
    }

    /// @param sentence its last {} is the clause. Names before it may contain braces too
    void Add(std::string sentence, const Contrast* contrast)
    {
        if (contrast != nullptr)
        {
            m_answer.headline.Add(sentence.replace(sentence.rfind("{}"), 2, Clause(*contrast)));
        }
    }

    void SayWinner()
    {
        const auto& first = *std::ranges::find_if(m_verdict.contrasts, &Contrast::IsClear);
        m_answer.brief = m_variant.mark + ", " + first.metric->advantage;
        m_answer.headline = {fmt::format(
            "{}, {}: {}.", Capitalized(m_with), first.metric->advantage, Clause(first))};
        Add("However, {}.",
            FirstThat([](const Contrast& each) { return each.outcome == Contrast::WORSE; }));
    }

    /// A failure that never ends matters most, even if only some seeds have it.
    void AddDoubt()
    {
        const auto* endless = FirstThat([this](const Contrast& each) {
            return MayBeWorse(each) &&
                   std::ranges::any_of(
                       study::ReadingsIn(m_variant.runs, *each.metric),
                       [](const Reading& reading) { return reading.unbounded != Unbounded::NO; });
        });
        if (const auto* doubt = endless != nullptr ? endless : FirstThat(MayBeWorse))
        {
            Add("Against that, {}, which is unresolved.", doubt);
            m_answer.brief += ", although " + doubt->metric->name + " may be worse";
        }
    }

    void SayTradeOff()
    {
        const auto& gain = *m_verdict.First(Contrast::BETTER);
        const auto& loss = *m_verdict.First(Contrast::WORSE);
        m_answer.brief = fmt::format("it is a trade-off: {}, {}, and {}, {}",
                                     m_variant.mark,
                                     gain.metric->advantage,
                                     m_baseline.mark,
                                     loss.metric->advantage);
        const auto first = Clause(*std::min(&gain, &loss));
        m_answer.headline = {fmt::format(
            "Trade-off: {}, {}, but {}.", m_with, first, Clause(*std::max(&gain, &loss)))};
    }

    void SayTie()
    {
        const auto& contrasts = m_verdict.contrasts;
        const auto names = m_baseline.name + " and " + m_variant.name;
        const auto open = std::ranges::find_if(
            contrasts, [](const Contrast& each) { return each.tendency != Contrast::SAME; });
        const auto seeds = m_variant.runs.size();
        m_answer.brief = "there is no clear difference between " + names;
        if (open != contrasts.end())
        {
            m_answer.brief =
                "a difference in " + open->metric->name + " is unresolved, and needs more seeds";
            m_answer.headline = {fmt::format("Unresolved with {2}: {0}, {1}.",
                                             m_with,
                                             Clause(*open),
                                             SpokenCount(seeds, "seed"))};
        }
        else if (std::ranges::count(contrasts, Contrast::NOT_COMPARABLE, &Contrast::outcome) ==
                 std::ssize(contrasts))
        {
            m_answer.brief = "the variants cannot be compared";
            m_answer.headline = {fmt::format("The results of {} cannot be compared by {}.",
                                             names,
                                             contrasts.size() == 1 ? contrasts[0].metric->name
                                                                   : "any primary metric")};
        }
        else
        {
            m_answer.headline = {
                fmt::format("There is no clear difference between {}{}.",
                            names,
                            contrasts.size() == 1 ? " in " + contrasts[0].metric->name : "")};
        }
    }

    /// The first metric of the table need not be the one that differs most, and may say nothing about speed.
    void AddFurtherDifferences()
    {
        const auto size = [](const Contrast& each) {
            const double factor =
                each.ratio.count > 0 ? std::abs(std::log(each.ratio.estimate)) : HUGE_VAL;
            return each.IsClear() ? factor : 0;
        };
        const bool lacksSpeed = m_verdict.kind == study::Verdict::BETTER &&
                                (m_answer.metric.value().group & metric_group::SPEED) == 0;
        double named = 0;
        for (const auto& each : m_primary.contrasts)
        {
            named = std::max(named, m_named.contains(each.metric->path) ? size(each) : 0);
        }
        Add(m_named.empty() ? Capitalized(m_with) + ", {}." : "Also, {}.",
            FirstThat([&](const Contrast& each) {
                return size(each) > named + std::log(2) ||
                       (lacksSpeed && each.IsClear() &&
                        (each.metric->group & metric_group::SPEED) != 0);
            }));
        const auto all = study::MetricNamed("request_mean_ms");
        if (const auto mixed = study::ContrastOf(m_baseline.runs, m_variant.runs, all);
            mixed.IsClear() && m_answer.metric && m_answer.metric->group == all.group &&
            !m_named.contains(all.path) && study::IsInScope(all, RunsOfAll(m_all)))
        {
            Add("Over reads and writes together, {}.", &mixed);
        }
    }

    /// A lost quorum or an endless failure that both sides share is no difference, but may matter more than any.
    void AddSharedFailure()
    {
        const auto isQuorum = [](const Contrast& each) {
            return each.metric->source == study::MetricSource::QUORUM;
        };
        const auto fails = [&](const study::Runs& runs, const Contrast& each) {
            const auto readings = study::ReadingsIn(runs, *each.metric);
            return !readings.empty() && std::ranges::all_of(readings, [&](const Reading& reading) {
                return reading.unbounded != Unbounded::NO || (isQuorum(each) && reading.value > 0);
            });
        };
        const auto* shared = FirstThat([&](const Contrast& each) {
            return each.tendency == Contrast::SAME && fails(m_baseline.runs, each) &&
                   fails(m_variant.runs, each);
        });
        if (shared == nullptr)
        {
            return;
        }
        const auto& metric = *shared->metric;
        const auto one = MetricValue(metric, m_baseline.runs);
        const auto other = MetricValue(metric, m_variant.runs);
        const auto sentence = one == other ? fmt::format("In both, {} {}.", metric.clause, one)
                                           : fmt::format("{} {} {}, and {} {}.",
                                                         Capitalized(metric.clause),
                                                         one,
                                                         m_baseline.mark,
                                                         other,
                                                         m_variant.mark);
        auto& headline = m_answer.headline;
        if (isQuorum(*shared) || m_verdict.kind == study::Verdict::NO_DIFFERENCE)
        {
            headline = {sentence, output::Join(std::vector{headline.sentence, headline.why}, " ")};
        }
        else
        {
            headline.Add(sentence);
        }
    }

    const std::vector<Contender>& m_all;
    const Contender& m_baseline;
    const Contender& m_variant;
    study::Verdict m_verdict;
    study::Verdict m_primary; //!< The same, unless the user named a metric.
    std::string m_with;
    std::set<std::string> m_named; //!< The paths of the metrics that the headline has so far.
    ComparisonAnswer m_answer;
};

ComparisonAnswer
AnswerOfPair(const std::vector<Contender>& all,
             std::size_t first,
             std::size_t second,
             const study::DecidingMetric& by)
{
    if (study::VerdictOf(all[first].runs, all[second].runs, by).kind == study::Verdict::WORSE)
    {
        std::swap(first, second);
    }
    return PairWords(all, first, second, by).Answer();
}

ComparisonAnswer
AnswerOfOne(const std::vector<Contender>& all, const study::DecidingMetric& by)
{
    const auto& runs = all.front().runs;
    for (const auto& metric : by ? std::vector{*by} : study::MetricTable())
    {
        if (by || (metric.use == study::MetricUse::PRIMARY && !metric.moreIsBetter &&
                   study::IsInScope(metric, {&runs}) &&
                   std::ranges::any_of(study::ReadingsIn(runs, metric), [](const auto& each) {
                       return each.value + each.severity > 0;
                   })))
        {
            return {.headline = {fmt::format("On average over {}, {} {}.",
                                             SpokenCount(runs.size(), "seed"),
                                             AsShownWith(metric, all).clause,
                                             MetricValue(metric, runs))},
                    .metric = metric};
        }
    }
    return {{"These results have no primary metric."}};
}

/// The names of the variants that lose only as long as a difference in their favour is unresolved.
std::vector<std::string>
BeatenInDoubt(const std::vector<Contender>& all,
              const std::vector<std::size_t>& unbeaten,
              const study::DecidingMetric& by)
{
    std::vector<std::string> names;
    for (std::size_t i = 0; i < all.size(); ++i)
    {
        const auto beatsBeyondDoubt = [&](const Contender& other) {
            const auto verdict = study::VerdictOf(all[i].runs, other.runs, by);
            return verdict.kind == study::Verdict::BETTER &&
                   std::ranges::none_of(verdict.contrasts, MayBeWorse);
        };
        if (std::ranges::count(unbeaten, i) == 0 && std::ranges::none_of(all, beatsBeyondDoubt))
        {
            names.push_back(all[i].name);
        }
    }
    return names;
}

/// It names the unbeaten variants, and then describes the first pair that explains why.
ComparisonAnswer
AnswerOfMany(const std::vector<Contender>& all,
             const std::vector<std::size_t>& unbeaten,
             const study::DecidingMetric& by)
{
    const auto best = unbeaten.front();
    std::map<study::Verdict::Kind, std::vector<std::size_t>> others;
    for (std::size_t i = 0; i < all.size(); ++i)
    {
        others[study::VerdictOf(all[i].runs, all[best].runs, by).kind].push_back(i);
    }
    if (others.contains(study::Verdict::DIFFERENT_LOADS))
    {
        return AnswerOfPair(all, best, others[study::Verdict::DIFFERENT_LOADS].back(), by);
    }
    const auto& beaten = others[study::Verdict::BETTER];
    const auto& rivals = others[study::Verdict::TRADE_OFF];
    const auto rival = std::ranges::find_first_of(rivals, unbeaten);
    const auto last = best + 1 < all.size() ? all.size() - 1 : 0;
    auto other = beaten.empty() ? last : beaten.front(); // the runner-up, or a win that is in doubt
    for (const auto i : beaten)
    {
        other = study::VerdictOf(all[other].runs, all[i].runs, by).kind == study::Verdict::BETTER
                    ? i
                    : other;
    }
    const auto doubtful = std::ranges::find_if(
        beaten, [&](std::size_t i) { return AnswerOfPair(all, best, i, by).needsSeeds; });
    other = doubtful == beaten.end() ? other : *doubtful;
    auto answer = AnswerOfPair(all, best, rival == rivals.end() ? other : *rival, by);
    const auto in = by ? " in " + by->name : "";
    std::vector<std::string> names;
    std::ranges::transform(
        unbeaten, std::back_inserter(names), [&all](auto i) { return all[i].name; });
    auto ranking =
        names.size() == all.size()
            ? "no variant clearly beats another" + in
            : fmt::format(
                  "only {} {} unbeaten{}", SpokenList(names), names.size() == 1 ? "is" : "are", in);
    if (const auto open = BeatenInDoubt(all, unbeaten, by); !open.empty())
    {
        ranking += ", but more seeds may add " + SpokenList(open);
        answer.needsSeeds = true;
    }
    answer.brief = ranking + " (" + answer.brief + ")";
    const auto pair = std::exchange(answer.headline, {Capitalized(ranking) + "."});
    answer.headline.Add(pair.sentence);
    answer.headline.Add(rival == rivals.end() || beaten.empty()
                            ? pair.why
                            : AnswerOfPair(all, best, other, by).headline.sentence);
    return answer;
}

/// "e1 with a, e2 with b", or only "e1" and false if all have the same.
template <class TextOf>
std::pair<std::string, bool>
OfEachVariant(const std::vector<Contender>& all, TextOf textOf)
{
    std::set<std::string> seen;
    const auto list = output::Join(all, "; ", [&](const Contender& each) {
        const std::string text = textOf(each.runs.begin()->second);
        return seen.insert(text).second ? text + " " + each.mark : "";
    });
    return {seen.size() > 1 ? list : *seen.begin(), seen.size() > 1};
}

/// What else differs between the variants, and may explain their results.
void
AddConfounders(const std::vector<Contender>& all, ComparisonAnswer& answer)
{
    if (const auto [versions, differ] =
            OfEachVariant(all, [](const auto& run) { return run.facts.version; });
        differ)
    {
        answer.headline.Add("The results are from different releases of etcdlab (" + versions +
                            "), whose models and definitions differ.");
    }
    const auto [servers, serversDiffer] = OfEachVariant(all, [](const study::RunReadings& run) {
        return run.facts.offeredPerSecond
                   ? ThreeDigits(*run.facts.offeredPerSecond) + "/s"
                   : SpokenCount(run.facts.outcomes.value_or(Outcomes()).silences.size(),
                                 "API server");
    });
    if (serversDiffer && study::HaveSameLoad(all.front().runs, all.back().runs) &&
        all.front().runs.begin()->second.facts.conditions)
    {
        answer.headline.Add("Each API server has the same load, so the totals differ (" + servers +
                            ").");
    }
}

} // namespace

ComparisonAnswer
AnswerComparison(const std::vector<Contender>& all, const study::DecidingMetric& by)
{
    const auto unbeaten = study::Unbeaten(all, by);
    auto answer = all.size() == 1   ? AnswerOfOne(all, by)
                  : all.size() == 2 ? AnswerOfPair(all, 0, 1, by)
                                    : AnswerOfMany(all, unbeaten, by);
    answer.unbeaten = unbeaten;
    AddConfounders(all, answer);
    return answer;
}

} // namespace etcdlab::report
