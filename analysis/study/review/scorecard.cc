// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/review/scorecard.h"

#include <algorithm>

namespace etcdlab::study
{

namespace
{

MatrixCell
CellOfCases(const ReviewedLayout& layout, const std::vector<FailureCase>& cases)
{
    MatrixCell cell{{cases.size()}};
    std::set<std::size_t> runs;
    for (const auto& each : cases)
    {
        cell.count.survived += layout.Survives(each) ? 1 : 0;
        cell.withoutQuorum += each.keepsQuorum ? 0 : 1;
        for (const auto i : each.trials)
        {
            runs.insert(i);
            if (!cell.worst ||
                layout.trials[i].effect.Severity() > layout.trials[*cell.worst].effect.Severity())
            {
                cell.worst = i;
            }
        }
    }
    cell.runs = runs.size();
    return cell;
}

LayoutResults
ResultsOfLayout(const ReviewedLayout& layout, std::size_t replications)
{
    LayoutResults results;
    std::vector<SurvivalCount> counts;
    counts.reserve(layout.cases.size());
    for (const auto& cases : layout.cases)
    {
        counts.push_back(results.cells.emplace_back(CellOfCases(layout, cases)).count);
    }
    if (!layout.scenario.failureRates.empty())
    {
        results.downtime = ExpectedDowntimeOf(layout, replications);
    }
    for (std::size_t r = 0; r < replications; ++r)
    {
        results.scores[r].byPath = SurvivalReadings(counts);
        if (results.downtime)
        {
            results.scores[r].byPath[DOWNTIME] = results.downtime->totals[r];
        }
    }
    return results;
}

std::vector<Score>
EmptyScores(const Review& review)
{
    std::vector<Score> scores;
    for (const auto& [name, label] : {std::pair{"write_mean_ms", ""},
                                      {"read_mean_ms", ""},
                                      {SINGLES_SURVIVED, ""},
                                      {"outage_ms", "Longest write outage"},
                                      {"disrupted_s", "Kubernetes works again after"},
                                      {"degraded_write_mean_ms", ""},
                                      {"degraded_read_mean_ms", ""},
                                      {DOUBLES_SURVIVED, ""},
                                      {DOWNTIME, ""}})
    {
        auto& metric = scores.emplace_back(Score{ReviewMetric(name)}).metric;
        metric.label = *label == '\0' ? metric.label : label;
    }
    for (const auto& objective : review.objectives)
    {
        const auto same = std::ranges::find(
            scores, objective.metric.path, [](const auto& each) { return each.metric.path; });
        (same == scores.end() ? scores.emplace_back(Score{objective.metric}) : *same).objective =
            objective;
    }
    for (auto& [metric, objective, values] : scores)
    {
        metric.label +=
            metric.path.starts_with('/') && IsOfHealthyCluster(metric) ? ", healthy" : "";
    }
    return scores;
}

/// @param scores gets the worst reading of each seed, unless the metric is one of the whole layout
ScoreValue
ValueOfScore(const ReviewedLayout& layout, const MetricInfo& metric, Runs& scores)
{
    ScoreValue value;
    const bool isHealthy = IsOfHealthyCluster(metric);
    auto trials = isHealthy ? layout.healthy.trials : std::vector<std::size_t>();
    for (std::size_t kind = 0; kind < FailureKind::SINGLES && !isHealthy; ++kind)
    {
        for (const auto& each : layout.cases[kind])
        {
            const bool counts = layout.Survives(each) || metric.source == MetricSource::QUORUM;
            trials.insert(trials.end(),
                          each.trials.begin(),
                          counts ? each.trials.end() : each.trials.begin());
            value.ifSurvived |= !counts;
        }
    }
    std::erase_if(trials,
                  [&](auto i) { return !layout.trials[i].effect.readings.contains(metric.path); });
    const auto readingOf = [&](auto i) { return layout.trials[i].effect.readings.at(metric.path); };
    const auto badness = [&metric](const Reading& each) { return Badness(each, metric); };
    std::ranges::sort(trials, {}, [&](auto i) { return std::pair(badness(readingOf(i)), i); });
    for (const auto i : trials)
    {
        auto& byPath = scores[layout.trials[i].replication].byPath;
        auto& worst = byPath.try_emplace(metric.path, readingOf(i)).first->second;
        worst = WorstReading({readingOf(i), worst}, metric).value();
        value.trial = i;
    }
    const auto bySeed = ReadingsIn(scores, metric);
    value.worst = WorstReading(bySeed, metric);
    value.ifSurvived &= value.worst.has_value();
    if (value.worst)
    {
        value.best = (isHealthy && value.trial ? readingOf(trials.front())
                                               : std::ranges::min(bySeed, {}, badness))
                         .value;
    }
    return value;
}

/// A score that leaves out failures is at best as good as that of a layout which survives more kinds.
Runs
ScoresAgainst(const Scorecard& card, std::size_t layout, std::size_t other)
{
    auto runs = card.layouts[layout].scores;
    for (auto& [seed, run] : runs)
    {
        auto& own = run.byPath;
        const auto& others = card.layouts[other].scores.at(seed).byPath;
        const bool survivesFewer =
            own.at(SINGLES_SURVIVED).value < others.at(SINGLES_SURVIVED).value;
        for (const auto& [metric, objective, values] : card.scores)
        {
            const auto& path = metric.path;
            if (survivesFewer && values[layout].ifSurvived && values[layout].trial &&
                own.contains(path) && others.contains(path) &&
                Badness(own.at(path), metric) < Badness(others.at(path), metric))
            {
                own.at(path) = others.at(path);
            }
        }
    }
    return runs;
}

} // namespace

bool
Score::IsMissedBy(std::size_t layout) const
{
    const auto& worst = values[layout].worst;
    return objective && !(worst && objective->IsMetBy(*worst));
}

Scorecard::Scorecard(const Review& review)
    : scores(EmptyScores(review))
{
    for (const auto& layout : review.layouts)
    {
        auto& results = layouts.emplace_back(ResultsOfLayout(layout, review.replications));
        for (auto& score : scores)
        {
            score.values.push_back(ValueOfScore(layout, score.metric, results.scores));
        }
    }
    std::erase_if(scores, [](const Score& score) {
        return !score.objective && std::ranges::none_of(score.values, [](const auto& each) {
            return each.worst.has_value();
        });
    });
}

bool
Scorecard::MeetsObjectives(std::size_t layout) const
{
    return std::ranges::none_of(scores,
                                [layout](const Score& score) { return score.IsMissedBy(layout); });
}

Verdict
Scorecard::Compare(std::size_t baseline, std::size_t variant) const
{
    std::vector<const MetricInfo*> metrics;
    std::ranges::transform(
        scores, std::back_inserter(metrics), [](const Score& score) { return &score.metric; });
    return VerdictIn(
        ScoresAgainst(*this, baseline, variant), ScoresAgainst(*this, variant, baseline), metrics);
}

bool
Scorecard::IsBest(std::size_t layout, std::size_t score) const
{
    std::set<Contrast::Outcome> outcomes;
    for (std::size_t other = 0; other < layouts.size(); ++other)
    {
        outcomes.insert(Compare(other, layout).contrasts[score].outcome);
    }
    return outcomes.contains(Contrast::BETTER) && !outcomes.contains(Contrast::WORSE);
}

} // namespace etcdlab::study
