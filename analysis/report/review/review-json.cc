// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/review/review-json.h"

#include "analysis/output/text.h"
#include "analysis/report/review/review-headline.h"
#include "analysis/report/review/review-words.h"
#include "analysis/report/run/run-text.h"
#include "analysis/report/run/timeline-picture.h"
#include "analysis/report/warning-words.h"
#include "analysis/stored/own-program.h"
#include "analysis/yaml/short-scenario.h"
#include "model/base/contains.h"

#include <algorithm>
#include <cmath>
#include <span>

namespace etcdlab::report
{

namespace
{

using ReviewData = nlohmann::ordered_json;

constexpr const char* REVIEW_METHOD =
    "Each single failure is simulated at every target and with every leader. A variant survives it "
    "if writes resume without a repair. The worst failovers are repeated, and p90 is their 90th "
    "percentile.";

std::string
Unmarked(std::string text)
{
    std::erase(text, LAYOUT_MARK);
    return text;
}

/// One clause for each assumption. Some may be empty.
std::vector<std::string>
AssumptionsOfLayout(const study::ReviewedLayout& layout, const study::ReviewedLayout& first)
{
    const auto& scenario = layout.scenario;
    std::set<std::string> transports;
    std::ranges::transform(layout.trials,
                           std::inserter(transports, transports.end()),
                           [](const auto& trial) { return trial.effect.transport; });
    auto machines = AssumptionsLine(scenario, output::Join(transports, " or "));
    machines.pop_back();
    const auto sites = study::OccupiedSites(scenario);
    const bool lacksRegions = std::ranges::any_of(sites, [&scenario](const auto& site) {
        return study::RegionOf(scenario, site.first).empty();
    });
    const bool sharesMachines =
        std::ranges::any_of(scenario.topology.members, [&scenario](const auto& member) {
            return !scenario.Member(member).machine.empty();
        });
    const bool ignoresQuota = std::ranges::any_of(scenario.topology.members, [&](const auto& name) {
        return layout.written.Member(name).quotaBackendBytes !=
               scenario.Member(name).quotaBackendBytes;
    });
    const bool cutsOffPartly = std::ranges::any_of(
        layout.trials, [](const auto& trial) { return trial.effect.anyPartlyCutOff; });
    auto unrated = study::FailureNames(study::FailureKind::SINGLES);
    std::erase_if(unrated, [&](const auto& name) { return scenario.failureRates.contains(name); });
    return {scenario.kubernetes ? "the leader-election leases on the node that fails" : "",
            machines,
            ignoresQuota ? "the database never reaches its quota" : "",
            "no member lags when a failure begins",
            scenario.kubernetes && !scenario.kubernetes->loadBalancer.IsVirtualIp()
                ? "a load balancer that never fails"
                : "",
            lacksRegions ? "a site in no region is its own region" : "",
            cutsOffPartly ? "degraded latency leaves out API servers that are partly cut off" : "",
            sharesMachines ? "members on one machine fail separately" : "",
            scenario.kubernetes ? "\"works again\" means the control plane, not workers and pods"
                                : "",
            layout.written.accounting == scenario.accounting
                ? ""
                : "etcd's protocol, because the thesis' model is unsafe in failures",
            layout.written.HasFaults() ? "none of the scenario's own faults" : "",
            scenario.failureRates.empty() ? "" : "independent failures",
            scenario.failureRates == first.scenario.failureRates
                ? ""
                : "other failure rates than in " + LayoutLetter(0),
            scenario.failureRates.empty() || unrated.empty()
                ? ""
                : "no downtime from " + SpokenList(unrated) + " (no rate given)"};
}

/// Each once, with the layouts that have it unless all do.
std::string
AssumptionsOfReview(const study::Review& review)
{
    std::map<std::pair<std::size_t, std::string>, std::vector<std::string>> owners;
    for (std::size_t layout = 0; layout < review.layouts.size(); ++layout)
    {
        std::size_t position = 0;
        for (const auto& clause : AssumptionsOfLayout(review.layouts[layout], review.layouts[0]))
        {
            owners[{position++, clause}].push_back(LayoutLetter(layout));
        }
    }
    return output::Join(owners,
                        "; ",
                        [&review](const auto& each) {
                            const auto& clause = each.first.second;
                            return clause.empty() || each.second.size() == review.layouts.size()
                                       ? clause
                                       : "in " + SpokenList(each.second) + ", " + clause;
                        }) +
           ".";
}

/// The largest first.
void
AddCauses(const std::optional<study::ExpectedDowntime>& downtime, const char* key, ReviewData& json)
{
    std::multimap<double, std::string, std::greater<>> terms;
    for (const auto& [cause, minutes] : downtime.value_or(study::ExpectedDowntime()).minutes)
    {
        terms.emplace(minutes, cause);
    }
    for (const auto& [minutes, cause] : terms)
    {
        json[key].push_back({{"cause", cause}, {"minutes", minutes}});
    }
}

void
AddSiteMap(const Scenario& scenario, ReviewData& json)
{
    const auto sites = study::OccupiedSites(scenario);
    const auto routes = scenario.AllRoutes();
    json["rtts"] = ReviewData::array();
    for (auto site = sites.begin(); site != sites.end(); ++site)
    {
        const auto here = [&site](std::vector<std::string> nodes) {
            std::erase_if(nodes,
                          [&site](const auto& node) { return !Contains(site->second, node); });
            return nodes;
        };
        json["sites"].push_back({{"name", site->first},
                                 {"region", study::RegionOf(scenario, site->first)},
                                 {"members", here(scenario.topology.members)},
                                 {"api_servers", here(scenario.ClientNodes())}});
        for (auto other = std::next(site); other != sites.end(); ++other)
        {
            if (const auto delay = routes.Delay(site->second.front(), other->second.front()))
            {
                json["rtts"].push_back(
                    {{"a", site->first}, {"b", other->first}, {"ms", 2 * Milliseconds(*delay)}});
            }
        }
    }
}

/// An objective must hold with every leader, so its row shows the range.
bool
ShowsMean(const study::Score& score, const study::ScoreValue& value)
{
    return value.mean && value.mean->IsBounded() && !score.objective;
}

bool
DependsOnLeader(const study::ScoreValue& value)
{
    return value.best && value.worst &&
           std::abs(value.worst->value - *value.best) > 2 * value.worst->below;
}

bool
ShowsPercentile(const study::ScoreValue& value)
{
    return value.failovers && value.worst == value.failovers->reading;
}

class ReviewWriter
{
  public:
    ReviewWriter(const study::Review& review,
                 const std::vector<std::vector<nlohmann::json>>& results)
        : m_review(review),
          m_results(results),
          m_card(review)
    {
    }

    ReviewData Write()
    {
        const auto [answer, why] = ReviewHeadline(m_review, m_card);
        ReviewData json = {{"answer", Unmarked(answer)},
                           {"why", Unmarked(why)},
                           {"marked", std::vector{answer, why}},
                           {"version", ETCDLAB_VERSION},
                           {"replications", m_review.replications},
                           {"method", REVIEW_METHOD},
                           {"assumed", AssumptionsOfReview(m_review)},
                           {"warnings", Warnings()}};
        json["layouts"] = OfEachLayout([this](auto i) { return Layout(i); });
        for (std::size_t row = 0; row < m_card.scores.size(); ++row)
        {
            const auto& [metric, objective, values] = m_card.scores[row];
            json["scores"].push_back(
                {{"name", metric.name},
                 {"label", metric.label},
                 {"unit", metric.unit},
                 {"more_is_better", metric.moreIsBetter},
                 {"objective", objective ? ObjectiveText(*objective) : ""},
                 {"values", OfEachLayout([&](auto i) { return Value(i, row); })}});
            const bool isInSeconds =
                metric.unit == "ms" && (metric.group & metric_group::LATENCY) == 0;
            json["scores"].back()["bound_unit"] = isInSeconds ? "s" : metric.unit;
            if (objective)
            {
                json["scores"].back()["bound"] = objective->bound / (isInSeconds ? 1000 : 1);
            }
        }
        for (std::size_t row = 0; row < study::FailureKinds().size(); ++row)
        {
            const auto& kind = study::FailureKinds()[row];
            json["failures"].push_back(
                {{"name", kind.name},
                 {"label", kind.label},
                 {"double", kind.parts.size() > 1},
                 {"cells", OfEachLayout([&](auto i) { return Cell(i, row); })}});
        }
        const auto last = m_review.layouts.size() - 1;
        json["selected"] =
            Run(last, m_card.layouts[last].cells[study::FailureKind::SITE_LOSS].worst.value());
        json["runs"] = m_runs;
        return json;
    }

  private:
    ReviewData OfEachLayout(const std::function<ReviewData(std::size_t)>& write) const
    {
        ReviewData all;
        while (all.size() < m_review.layouts.size())
        {
            all.push_back(write(all.size()));
        }
        return all;
    }

    /// Each kind once.
    std::vector<std::string> Warnings() const
    {
        std::vector<std::string> warnings;
        std::set<std::string> seen;
        for (std::size_t i = 0; i < m_review.layouts.size(); ++i)
        {
            const auto prefix = "In " + LayoutLetter(i) + ", ";
            const auto& layout = m_review.layouts[i];
            for (const auto& trial : layout.trials)
            {
                for (const auto& [code, message] : trial.effect.warnings)
                {
                    if (trial.effect.HasLeader() && IsShown(code, metric_group::TIMELINES) &&
                        seen.insert(code).second)
                    {
                        warnings.push_back(prefix + message);
                    }
                }
            }
            if (!layout.scenario.failureRates.empty() && !m_card.layouts[i].downtime)
            {
                warnings.push_back(
                    prefix +
                    "the failure rates leave too much down at once to compute the downtime");
            }
        }
        return warnings;
    }

    ReviewData Layout(std::size_t index) const
    {
        const auto& layout = m_review.layouts[index];
        const auto name = LayoutNames(m_review)[index];
        ReviewData json = {{"letter", LayoutLetter(index)},
                           {"name", output::Join(name, " ")},
                           {"name_parts", name},
                           {"file", layout.input.file},
                           {"scenario", ShortScenario(layout.written)},
                           {"runs", layout.trials.size()},
                           {"failure_rates", ReviewData::object()}};
        AddSiteMap(layout.scenario, json);
        if (!m_review.objectives.empty())
        {
            json["meets"] = m_card.MeetsObjectives(index);
        }
        for (const auto& [kind, rate] : layout.scenario.failureRates)
        {
            json["failure_rates"][kind] = {{"per_year", rate.perYear.value()},
                                           {"repair_s", ToSeconds(rate.repair.value())}};
        }
        AddCauses(m_card.layouts[index].downtime, "downtime", json);
        AddCauses(m_card.layouts[index].etcdDowntime, "etcd_downtime", json);
        return json;
    }

    std::string Note(std::size_t layout, const study::Score& score) const
    {
        const auto& value = score.values[layout];
        if (score.metric.name == study::DOUBLES_SURVIVED)
        {
            study::SurvivalCount pairs;
            for (const auto& cell :
                 std::span(m_card.layouts[layout].cells).subspan(study::FailureKind::SINGLES))
            {
                pairs = {pairs.total + cell.count.total, pairs.survived + cell.count.survived};
            }
            return fmt::format("{} of {} pairs", pairs.survived, pairs.total);
        }
        if (score.metric.name == study::SINGLES_SURVIVED)
        {
            return "kinds";
        }
        if (DependsOnLeader(value))
        {
            return ShowsMean(score, value) ? ScoreText(score.metric, value) + " by leader"
                                           : "by leader";
        }
        return output::Join(std::vector<std::string>{ShowsPercentile(value) ? "p90" : "",
                                                     value.ifSurvived ? "if survived" : ""},
                            ", ");
    }

    ReviewData Value(std::size_t layout, std::size_t row)
    {
        const auto& score = m_card.scores[row];
        const auto& value = score.values[layout];
        ReviewData json = {{"value",
                            value.worst && value.worst->unbounded == Unbounded::NO
                                ? ReviewData(value.worst->value)
                                : ReviewData()},
                           {"text",
                            ShowsMean(score, value) ? ScoreText(score.metric, *value.mean)
                                                    : ScoreText(score.metric, value)},
                           {"note", Note(layout, score)},
                           {"if_survived", value.ifSurvived},
                           {"best", m_card.IsBest(layout, row)}};

        if (value.mean && value.mean->IsBounded())
        {
            json["mean"] = value.mean->value;
        }
        if (ShowsMean(score, value) && DependsOnLeader(value))
        {
            json["by_leader"] = ScoreText(score.metric, value);
        }
        if (value.failovers && ShowsPercentile(value))
        {
            json["percentile_of"] = value.failovers->runs;
        }
        if (score.objective)
        {
            json["met"] = !score.IsMissedBy(layout);
        }
        if (value.trial && !study::IsOfHealthyCluster(score.metric))
        {
            json["run"] = Run(layout, *value.trial);
        }
        return json;
    }

    ReviewData Cell(std::size_t index, std::size_t row)
    {
        const auto& layout = m_review.layouts[index];
        const auto& cell = m_card.layouts[index].cells[row];
        const auto words = WordsOfCell(layout, cell);
        ReviewData json = {{"outcome", words.outcome},
                           {"text", words.text},
                           {"brief", words.brief},
                           {"note", words.note},
                           {"pods_evicted", std::llround(cell.podsEvicted)},
                           {"total", cell.count.total},
                           {"lost", cell.count.total - cell.count.survived},
                           {"runs", cell.runs},
                           {"not_survived", ReviewData::array()}};
        for (const auto& each : layout.cases[row])
        {
            if (!layout.Survives(each))
            {
                std::vector<std::string> faults;
                std::ranges::transform(
                    each.failures, std::back_inserter(faults), [&layout](auto i) {
                        return layout.failures.All()[i].fault;
                    });
                json["not_survived"].push_back(
                    {{"faults", faults}, {"has_quorum", each.keepsQuorum}});
            }
        }
        if (cell.worst)
        {
            json["run"] = Run(index, *cell.worst);
        }
        return json;
    }

    /// @return its key in `runs`
    std::string Run(std::size_t index, std::size_t number)
    {
        const auto& layout = m_review.layouts[index];
        const auto& trial = layout.trials[number];
        const auto& result = m_results[index][number];
        auto settings = trial.settings;
        settings.push_back(result.at("length"));
        auto key = LayoutLetter(index) + std::to_string(number);
        m_runs[key] = {
            {"layout", index},
            {"title",
             Capitalized(FailuresClause(layout, trial.failures)) +
                 (trial.isRepaired ? fmt::format(" for {} s", study::CUT_BEFORE_REPAIR.count())
                                   : "") +
                 LeaderClause(layout, trial.leader)},
            {"text", EffectSentences(trial)},
            {"command",
             fmt::format("{} run {}{} --duration {}s",
                         ThisProgram().name,
                         ShellWord(layout.input.file),
                         trial.options,
                         trial.effect.seconds)},
            {"settings", settings},
            {"timeline", result.at("timeline")}};
        return key;
    }

    const study::Review& m_review;
    const std::vector<std::vector<nlohmann::json>>& m_results;
    study::Scorecard m_card;
    ReviewData m_runs;
};

} // namespace

nlohmann::ordered_json
TrialJson(const study::FailureRun& run)
{
    return {{"effect", nlohmann::json(study::EffectOf(run))},
            {"length",
             (run.summary.kubernetes ? "kubernetes.duration=" : "workload.duration=") +
                 Format(run.length)},
            {"timeline", TimelineJson(run.summary)}};
}

bool
TakeResults(study::Review& review, const std::vector<std::vector<nlohmann::json>>& results)
{
    for (std::size_t layout = 0; layout < results.size(); ++layout)
    {
        for (std::size_t trial = 0; trial < results[layout].size(); ++trial)
        {
            results[layout][trial].at("effect").get_to(review.layouts[layout].trials[trial].effect);
        }
    }
    return study::AddRepetitions(review);
}

nlohmann::ordered_json
ReviewJson(const study::Review& review, const std::vector<std::vector<nlohmann::json>>& results)
{
    return ReviewWriter(review, results).Write();
}

} // namespace etcdlab::report
