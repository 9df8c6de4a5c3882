// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/compare/measured-report.h"

#include "analysis/output/text.h"
#include "analysis/report/parts.h"
#include "analysis/study/sweep/run-row.h"

#include <algorithm>
#include <cmath>

namespace etcdlab::report
{

namespace
{

/// Figures have different units, so each is drawn as a share of what was measured.
Part
MeasuredBars(const std::vector<study::MeasuredPair>& pairs)
{
    constexpr std::size_t MOST_PAIRS = 8; // seven members and the rate
    Bars bars{"%", "What your cluster measured is 100 %. What the model misses most comes first."};
    for (const auto& [figure, compared] : pairs)
    {
        const double whole = std::ranges::max(figure.measured);
        if (whole <= 0 || !std::isfinite(compared.error) || bars.groups.size() == MOST_PAIRS)
        {
            continue;
        }
        const auto unit = figure.unit.empty() ? "" : " " + figure.unit;
        const auto bar = [&](const std::string& name, const std::vector<double>& values) {
            const double most = std::ranges::max(values);
            return Bar{name + (values.size() > 1 ? ": up to " : ": ") + ThreeDigits(most) + unit,
                       100 * most / whole};
        };
        bars.groups.push_back(
            {figure.shows,
             !compared.met           ? "further off than allowed"
             : figure.fitted.empty() ? "a prediction"
                                     : "fitted",
             {bar("measured", figure.measured), bar("simulated", compared.simulated)}});
    }
    return BarsPart(bars);
}

std::string
ObservationCommand(const std::string& verb, const Observation& run)
{
    auto command = fmt::format("etcdlab {} {}", verb, ShellWord(run.scenario));
    for (const auto& setting : run.settings)
    {
        command += " --set " + ShellWord(setting);
    }
    return command;
}

std::vector<NextQuestion>
MeasuredQuestions(const study::MeasuredCluster& cluster,
                  const std::vector<study::MeasuredPair>& pairs)
{
    const auto& run = pairs.front().figure.run;
    std::vector<NextQuestion> next;
    const auto latency = std::ranges::find_if(
        pairs, [](const auto& pair) { return pair.figure.metric.starts_with("latency"); });
    next.push_back({"Are the model's latencies right?",
                    latency != pairs.end() ? latency->Sentence()
                                           : "These figures do not tell: none is a latency. "
                                             "Compare a run with what your clients see.",
                    ObservationCommand("run", latency != pairs.end() ? latency->figure.run : run)});
    const auto writes = cluster.observed.at(run).value(
        nlohmann::json::json_pointer("/latency_ms/put/all"), nlohmann::json::object());
    if (writes.contains("mean") && writes.contains("p99"))
    {
        next.push_back({"How long does a write take in the model?",
                        fmt::format("{} on average; 99 of 100 take at most {}.",
                                    SpokenMs(writes["mean"].get<double>()),
                                    SpokenMs(writes["p99"].get<double>())),
                        ObservationCommand("ladder", run)});
    }
    if (pairs.size() > 1 && !pairs[1].compared.met)
    {
        next.insert(next.begin(), {"What else is off?", pairs[1].Sentence()});
    }
    return next;
}

Section
MeasuredGroupDetail(const study::MeasuredCluster& cluster, const ReferenceGroup& group)
{
    auto rows = nlohmann::ordered_json::array();
    rows.push_back({"figure",
                    "unit",
                    "measured",
                    "simulated",
                    "error, %",
                    "allowed, %",
                    "the simulated figure is"});
    std::size_t met = 0;
    for (const auto& [figure, compared] : cluster.Pairs(group))
    {
        met += compared.met ? 1 : 0;
        const auto kind = figure.fitted.empty() ? "a prediction" : "fitted: " + figure.fitted;
        const auto [least, most] = std::ranges::minmax(figure.measured);
        if (figure.measured.size() == 1)
        {
            rows.push_back({figure.shows,
                            figure.unit,
                            most,
                            compared.simulated[0],
                            100 * compared.error,
                            100 * (figure.tolerance + figure.resolution / 2 / most),
                            kind});
            continue;
        }
        rows.push_back(
            {figure.shows + ", least", figure.unit, least, compared.simulated[0], {}, {}, kind});
        rows.push_back(
            {figure.shows + ", most", figure.unit, most, compared.simulated[1], {}, {}, kind});
    }
    return {group.title,
            fmt::format("{} of {} within what is allowed",
                        met,
                        SpokenCount(group.figures.size(), "figure")),
            {TextPart(group.text), TablePart(rows)}};
}

} // namespace

Document
MeasuredReport(const study::MeasuredCluster& cluster)
{
    const auto pairs = cluster.Ranked();
    Document report;
    report.about =
        std::filesystem::path(cluster.reference.name).stem().string() + ", measured and simulated";
    report.headline = study::MeasuredHeadline(cluster);
    report.parts = {MeasuredBars(pairs)};
    report.next = MeasuredQuestions(cluster, pairs);
    for (const auto& group : cluster.reference.groups)
    {
        report.sections.push_back(MeasuredGroupDetail(cluster, group));
    }
    report.foot = cluster.reference.description;
    return report;
}

} // namespace etcdlab::report
