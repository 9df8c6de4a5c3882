// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/compare/measured-report.h"

#include "analysis/output/text.h"
#include "analysis/report/parts.h"
#include "analysis/study/sweep/run-row.h"
#include "model/base/precondition.h"

#include <algorithm>
#include <cmath>

namespace etcdlab::report
{

namespace
{

std::string
MeasuredSpan(const std::vector<double>& values, const std::string& unit)
{
    const auto [least, most] = std::ranges::minmax(values);
    return ThreeDigits(least) + (least == most ? "" : " to " + ThreeDigits(most)) +
           (unit.empty() || unit.starts_with('/') ? "" : " ") + unit;
}

/// "For fsyncs per entry, your cluster measured 1.2 and the model gives 1.25."
std::string
PairSentence(const study::MeasuredPair& pair)
{
    const auto& [figure, compared] = pair;
    return fmt::format("For {}, your cluster measured {} and the model gives {}.",
                       figure.shows,
                       MeasuredSpan(figure.measured, figure.unit),
                       MeasuredSpan(compared.simulated, figure.unit));
}

std::string
MismatchSentence(const study::MeasuredPair& pair)
{
    const auto what = " your cluster's value for " + pair.figure.shows + ".";
    if (pair.figure.IsRange() || !std::isfinite(pair.compared.error))
    {
        return "The model does not match" + what;
    }
    return "The model is " + ThreeDigits(100 * pair.Miss()) +
           (pair.compared.simulated[0] > pair.figure.measured[0] ? " % above" : " % below") + what;
}

/// @param worst of so many predictions, which are all met
std::string
MatchSentence(const study::MeasuredPair& worst, std::size_t predictions)
{
    const auto what = " your cluster's " +
                      (predictions == 1 ? "value for " + worst.figure.shows
                                        : SpokenCount(predictions, "measurement")) +
                      ".";
    if (worst.figure.IsRange() || !std::isfinite(worst.Miss()))
    {
        return "The model agrees with" + what;
    }
    constexpr double ROUNDING = 1e-9; // 4 % may come out as 4.0000000000000036
    return fmt::format("The model is within {} % of{}",
                       ThreeDigits(std::max(1.0, std::ceil(100 * worst.Miss() - ROUNDING))),
                       what);
}

/// Figures have different units, so each is drawn as a share of what was measured.
Part
MeasuredBars(const std::vector<study::MeasuredPair>& pairs)
{
    constexpr std::size_t MOST_PAIRS = 8; // seven members and the rate
    Bars bars{"%", "Each measured value is 100 %. The largest error comes first."};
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
             !compared.met           ? "outside the tolerance"
             : figure.fitted.empty() ? "predicted"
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
    next.push_back({"Does the model predict latency correctly?",
                    latency != pairs.end()
                        ? PairSentence(*latency)
                        : "None of these measurements is a latency. "
                          "Compare a run with the latency that your clients observe.",
                    ObservationCommand("run", latency != pairs.end() ? latency->figure.run : run)});
    const auto writes = cluster.observed.at(run).value(
        nlohmann::json::json_pointer("/latency_ms/put/all"), nlohmann::json::object());
    if (writes.contains("mean") && writes.contains("p99"))
    {
        next.push_back({"What is the write latency in the model?",
                        fmt::format("The mean is {}, and p99 is {}.",
                                    SpokenMs(writes["mean"].get<double>()),
                                    SpokenMs(writes["p99"].get<double>())),
                        ObservationCommand("ladder", run)});
    }
    if (pairs.size() > 1 && !pairs[1].compared.met)
    {
        next.insert(next.begin(), {"Which other value does not match?", PairSentence(pairs[1])});
    }
    return next;
}

Section
MeasuredGroupDetail(const study::MeasuredCluster& cluster, const ReferenceGroup& group)
{
    auto rows = nlohmann::ordered_json::array();
    rows.push_back({"metric",
                    "unit",
                    "measured",
                    "simulated",
                    "error, %",
                    "tolerance, %",
                    "predicted or fitted"});
    std::size_t met = 0;
    for (const auto& [figure, compared] : cluster.Pairs(group))
    {
        met += compared.met ? 1 : 0;
        const auto kind = figure.fitted.empty() ? "predicted" : "fitted: " + figure.fitted;
        const auto [least, most] = std::ranges::minmax(figure.measured);
        if (!figure.IsRange())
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
            {figure.shows + ", min", figure.unit, least, compared.simulated[0], {}, {}, kind});
        rows.push_back(
            {figure.shows + ", max", figure.unit, most, compared.simulated[1], {}, {}, kind});
    }
    return {
        group.title,
        fmt::format("{} of {} within tolerance", met, SpokenCount(group.figures.size(), "value")),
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
    report.headline = MeasuredHeadline(cluster);
    report.parts = {MeasuredBars(pairs)};
    report.next = MeasuredQuestions(cluster, pairs);
    for (const auto& group : cluster.reference.groups)
    {
        report.sections.push_back(MeasuredGroupDetail(cluster, group));
    }
    report.foot = cluster.reference.description;
    return report;
}

Headline
MeasuredHeadline(const study::MeasuredCluster& cluster)
{
    const auto pairs = cluster.Ranked();
    Precondition(!pairs.empty(), "there is a measured figure");
    const auto& worst = pairs.front();
    std::size_t missed = 0;
    std::vector<std::string> fitted;
    for (const auto& pair : pairs)
    {
        missed += pair.compared.met ? 0 : 1;
        if (pair.compared.met && !pair.figure.fitted.empty())
        {
            fitted.push_back(pair.figure.shows);
        }
    }
    const auto tests = pairs.size() - fitted.size();
    Headline headline{"Your cluster's measurements do not test the model."};
    if (tests > 0)
    {
        headline = {missed > 0 ? MismatchSentence(worst) : MatchSentence(worst, tests),
                    PairSentence(worst)};
    }
    if (tests > 1)
    {
        headline.Add(missed == 0 ? "No prediction has a larger error."
                                 : fmt::format("The error exceeds the tolerance for {} of {}.",
                                               missed,
                                               SpokenCount(tests, "value")));
    }
    headline.Add(fitted.empty() ? ""
                                : "The model was fitted to " + SpokenList(fitted) +
                                      ", so agreement there proves nothing.");
    return headline;
}

Document
MeasuredTables(const study::MeasuredCluster& cluster)
{
    Document document{.headline = MeasuredHeadline(cluster)};
    for (const auto& group : cluster.reference.groups)
    {
        document.sections.push_back(
            {group.title,
             "",
             {output::PreformattedPart(ReferenceTable(group, cluster.Observed()))}});
    }
    return document;
}

} // namespace etcdlab::report
