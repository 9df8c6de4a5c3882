// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/review/scorecard.h"

#include <algorithm>

namespace etcdlab::study
{

namespace
{

constexpr std::size_t MAX_REPETITIONS = 1000; //!< Of one kind of failure.

/// If the worst trial of a kind is a failover, the one like it whose outage is the 90th percentile.
std::size_t
TypicalOfWorst(const ReviewedLayout& layout, std::size_t kind, std::size_t worst)
{
    auto alike = layout.FailoversOf(kind);
    if (std::ranges::count(alike, worst) == 0)
    {
        return worst;
    }
    const auto& effect = layout.trials[worst].effect;
    std::erase_if(alike, [&](auto i) {
        const auto& other = layout.trials[i].effect;
        return other.outcome != effect.outcome || other.cutOff.size() != effect.cutOff.size();
    });
    std::vector<Reading> outages;
    std::ranges::transform(alike, std::back_inserter(outages), [&layout](auto i) {
        return Reading{layout.trials[i].effect.outageMs};
    });
    return alike[PercentileOf(outages, {}).index];
}

MatrixCell
CellOfKind(const ReviewedLayout& layout, std::size_t kind)
{
    const auto& cases = layout.cases[kind];
    MatrixCell cell{{cases.size()}};
    std::set<std::size_t> runs;
    for (const auto& each : cases)
    {
        cell.count.survived += layout.Survives(each) ? 1 : 0;
        cell.withoutQuorum += each.keepsQuorum ? 0 : 1;
        for (const auto i : each.trials)
        {
            runs.insert(i);
            const auto& readings = layout.trials[i].effect.readings;
            if (const auto evicted = readings.find(MetricNamed("pods_evicted").path);
                evicted != readings.end())
            {
                cell.podsEvicted = std::max(cell.podsEvicted, evicted->second.value);
            }
            if (!cell.worst ||
                layout.trials[i].effect.Severity() > layout.trials[*cell.worst].effect.Severity())
            {
                cell.worst = i;
            }
        }
    }
    cell.runs = runs.size();
    if (kind < FailureKind::SINGLES && !layout.repetitions.at(kind).empty())
    {
        cell.runs += layout.repetitions.at(kind).size();
        cell.worst = TypicalOfWorst(layout, kind, cell.worst.value());
    }
    return cell;
}

LayoutResults
ResultsOfLayout(const ReviewedLayout& layout, std::size_t replications)
{
    LayoutResults results;
    std::vector<SurvivalCount> counts;
    counts.reserve(layout.cases.size());
    for (std::size_t kind = 0; kind < layout.cases.size(); ++kind)
    {
        counts.push_back(results.cells.emplace_back(CellOfKind(layout, kind)).count);
    }
    if (!layout.scenario.failureRates.empty())
    {
        results.downtime = ExpectedDowntimeOf(Service::API, layout, replications);
        results.etcdDowntime = ExpectedDowntimeOf(Service::ETCD, layout, replications);
    }
    for (std::size_t r = 0; r < replications; ++r)
    {
        results.scores[r].byPath = SurvivalReadings(counts);
        if (results.downtime)
        {
            results.scores[r].byPath[DOWNTIME] = results.downtime->totals[r];
        }
        if (results.etcdDowntime)
        {
            results.scores[r].byPath[ETCD_DOWNTIME] = results.etcdDowntime->totals[r];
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
                                      {"recovery_ms", "Recovery from a cut of 1 min"},
                                      {"degraded_write_mean_ms", ""},
                                      {"degraded_read_mean_ms", ""},
                                      {DOUBLES_SURVIVED, ""},
                                      {ETCD_DOWNTIME, ""},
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

/// The readings of one metric in the trials of a layout.
class ScoreReader
{
  public:
    ScoreReader(const ReviewedLayout& layout, const Score& score)
        : m_layout(layout),
          m_metric(score.metric),
          m_objective(score.objective)
    {
    }

    /// @param scores gets what verdicts compare, unless the metric is one of the whole layout
    ScoreValue Read(Runs& scores) const
    {
        if (!m_metric.path.starts_with('/'))
        {
            return {.worst = WorstReading(ReadingsIn(scores, m_metric), m_metric)};
        }
        if (m_metric.source == MetricSource::RECOVERY)
        {
            return ReadRepairs(scores);
        }
        return IsOfHealthyCluster(m_metric) ? ReadHealthy(scores) : ReadFailures(scores);
    }

    /// The kind of failure whose failovers are worst, if they decide the metric.
    std::optional<WorstGroup> WorstFailovers() const
    {
        std::vector<std::vector<Reading>> kinds(FailureKind::SINGLES);
        for (std::size_t kind = 0; kind < kinds.size(); ++kind)
        {
            for (const auto i : RandomTrials(kind))
            {
                kinds[kind].push_back(*At(i));
            }
        }
        return WorstGroupOf(kinds, m_metric, m_objective);
    }

  private:
    const Reading* At(std::size_t trial) const
    {
        const auto& readings = m_layout.trials[trial].effect.readings;
        const auto found = readings.find(m_metric.path);
        return found == readings.end() ? nullptr : &found->second;
    }

    /// A latency needs no repetitions: another trial of the same failure has the successor as its leader.
    std::vector<std::size_t> RandomTrials(std::size_t kind) const
    {
        if (m_metric.source == MetricSource::LATENCY || IsOfHealthyCluster(m_metric))
        {
            return {};
        }
        auto trials = m_layout.FailoversOf(kind);
        std::erase_if(trials, [this](auto i) {
            return At(i) == nullptr || !At(i)->isRandom || !At(i)->IsBounded();
        });
        return trials;
    }

    ScoreValue ReadHealthy(Runs& scores) const
    {
        std::map<std::string, Runs> byLeader;
        std::map<std::size_t, Runs> bySeed;
        const auto& members = m_layout.scenario.topology.members;
        const auto& trials = m_layout.healthy.trials; // Each member has as many, in their order.
        for (std::size_t n = 0; n < trials.size(); ++n)
        {
            const auto& leader = members[n * members.size() / trials.size()];
            const auto& stated = m_layout.written.leader;
            if (const auto* reading = At(trials[n]))
            {
                byLeader[leader][n].byPath[m_metric.path] = *reading;
                if (stated.empty() || stated == leader)
                {
                    bySeed[m_layout.trials[trials[n]].replication][n] = byLeader[leader][n];
                }
            }
        }
        for (const auto& [replication, runs] : bySeed)
        {
            scores[replication].byPath[m_metric.path] = MeanIn(runs, m_metric).value();
        }
        std::vector<Reading> means;
        std::ranges::transform(byLeader, std::back_inserter(means), [this](const auto& each) {
            return MeanIn(each.second, m_metric).value();
        });
        if (means.empty())
        {
            return {};
        }
        const auto badness = [this](const Reading& each) { return Badness(each, m_metric); };
        return {.worst = WorstReading(means, m_metric),
                .best = std::ranges::min(means, {}, badness).value,
                .mean = MeanIn(scores, m_metric)};
    }

    /// The phase of TCP's back-off decides a recovery, so it is as random as a failover. An objective must hold
    /// for each cut and leader. Otherwise, all their runs count together.
    ScoreValue ReadRepairs(Runs& scores) const
    {
        std::map<std::pair<FailureSet, std::string>, std::vector<std::size_t>> groups;
        for (std::size_t i = 0; i < m_layout.trials.size(); ++i)
        {
            const auto& trial = m_layout.trials[i];
            if (trial.isRepaired && At(i) != nullptr)
            {
                (m_objective ? groups[{trial.failures, trial.leader}] : groups[{}]).push_back(i);
            }
        }
        ScoreValue value;
        for (const auto& [cut, trials] : groups)
        {
            std::vector<Reading> recoveries;
            std::ranges::transform(
                trials, std::back_inserter(recoveries), [this](auto i) { return *At(i); });
            const auto own = PercentileOf(recoveries, m_metric);
            if (!value.worst || own.reading.value > value.worst->value)
            {
                value = {.worst = own.reading, .failovers = own, .trial = trials[own.index]};
                scores[0].byPath[m_metric.path] = own.reading;
            }
        }
        return value;
    }

    /// The value is one over all seeds, so it counts as the first one's, with its own interval.
    ScoreValue ReadFailures(Runs& scores) const
    {
        ScoreValue value;
        const auto consider = [&](Reading reading, std::size_t trial) {
            reading.isRandom = false;
            if (!value.worst || Badness(reading, m_metric) >= Badness(*value.worst, m_metric))
            {
                value.worst = reading;
                value.trial = trial;
            }
        };

        for (std::size_t kind = 0; kind < FailureKind::SINGLES; ++kind)
        {
            const auto random = RandomTrials(kind);
            for (const auto& each : m_layout.cases[kind])
            {
                const bool counts =
                    m_layout.Survives(each) || m_metric.source == MetricSource::QUORUM;
                value.ifSurvived |= !counts;
                for (const auto i : each.trials)
                {
                    if (counts && At(i) != nullptr && std::ranges::count(random, i) == 0)
                    {
                        consider(*At(i), i);
                    }
                }
            }
        }
        if (const auto worst = WorstFailovers())
        {
            value.failovers = worst->percentile;
            consider(worst->percentile.reading,
                     RandomTrials(worst->group)[worst->percentile.index]);
        }
        value.ifSurvived &= value.worst.has_value();
        if (value.worst)
        {
            scores[0].byPath[m_metric.path] = *value.worst;
        }
        return value;
    }

    const ReviewedLayout& m_layout;
    const MetricInfo& m_metric;
    const std::optional<Objective>& m_objective;
};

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
    const auto& failovers = values[layout].failovers;
    return objective &&
           !(worst && objective->IsMetBy(*worst) && (!failovers || failovers->Meets(*objective)));
}

Scorecard::Scorecard(const Review& review)
    : scores(EmptyScores(review))
{
    for (const auto& layout : review.layouts)
    {
        auto& results = layouts.emplace_back(ResultsOfLayout(layout, review.replications));
        for (auto& score : scores)
        {
            score.values.push_back(ScoreReader(layout, score).Read(results.scores));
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

bool
AddRepetitions(Review& review)
{
    bool added = false;
    for (auto& layout : review.layouts)
    {
        std::map<std::size_t, std::size_t> missing; // by kind
        for (const auto& score : EmptyScores(review))
        {
            if (const auto worst = ScoreReader(layout, score).WorstFailovers();
                worst && worst->missingRuns > 0)
            {
                missing[worst->group] = std::max(missing[worst->group], worst->missingRuns);
            }
        }
        for (const auto& [kind, runs] : missing)
        {
            // Some runs may lack a score's random part, so there is a limit.
            if (layout.repetitions.at(kind).size() < MAX_REPETITIONS)
            {
                layout.RepeatFailovers(kind, runs);
                added = true;
            }
        }
    }
    return added;
}

} // namespace etcdlab::study
