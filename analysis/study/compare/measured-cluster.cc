// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/compare/measured-cluster.h"

#include "analysis/output/text.h"

#include <algorithm>
#include <cmath>
#include <tuple>

namespace etcdlab::study
{

namespace
{

Observer
ObserverOfCluster(const MeasuredCluster& cluster)
{
    return [&cluster](const Observation& each) -> const nlohmann::json& {
        return cluster.observed.at(each);
    };
}

std::string
MeasuredSpan(const std::vector<double>& values, const std::string& unit)
{
    const auto [least, most] = std::ranges::minmax(values);
    return ThreeDigits(least) + (least == most ? "" : " to " + ThreeDigits(most)) +
           (unit.empty() || unit.starts_with('/') ? "" : " ") + unit;
}

std::string
MismatchSentence(const MeasuredPair& pair)
{
    const auto what = " your cluster's figure for " + pair.figure.shows + ".";
    if (pair.figure.measured.size() > 1 || !std::isfinite(pair.compared.error))
    {
        return "The model misses" + what;
    }
    return "The model is " + ThreeDigits(100 * pair.Miss()) +
           (pair.compared.simulated[0] > pair.figure.measured[0] ? " % above" : " % below") + what;
}

/// @param worst of so many predictions, which are all met
std::string
MatchSentence(const MeasuredPair& worst, std::size_t predictions)
{
    const auto what = " your cluster's " +
                      (predictions == 1 ? "figure for " + worst.figure.shows
                                        : SpokenCount(predictions, "figure")) +
                      ".";
    if (worst.figure.measured.size() > 1 || !std::isfinite(worst.Miss()))
    {
        return "The model agrees with" + what;
    }
    constexpr double ROUNDING = 1e-9; // 4 % may come out as 4.0000000000000036
    return fmt::format("The model is within {} % of{}",
                       ThreeDigits(std::max(1.0, std::ceil(100 * worst.Miss() - ROUNDING))),
                       what);
}

} // namespace

double
MeasuredPair::Miss() const
{
    if (figure.measured.size() > 1 || std::isnan(compared.error))
    {
        return compared.met ? 0 : 1;
    }
    return std::abs(compared.error);
}

std::string
MeasuredPair::Sentence() const
{
    return fmt::format("For {}, your cluster has {} and the model {}.",
                       figure.shows,
                       MeasuredSpan(figure.measured, figure.unit),
                       MeasuredSpan(compared.simulated, figure.unit));
}

std::vector<MeasuredPair>
MeasuredCluster::Pairs(const ReferenceGroup& group) const
{
    std::vector<MeasuredPair> pairs;
    for (const auto& figure : group.figures)
    {
        pairs.push_back({figure, CompareFigure(figure, ObserverOfCluster(*this))});
    }
    return pairs;
}

std::vector<MeasuredPair>
MeasuredCluster::Ranked() const
{
    std::vector<MeasuredPair> all;
    for (const auto& group : reference.groups)
    {
        std::ranges::copy(Pairs(group), std::back_inserter(all));
    }
    std::ranges::stable_sort(all, {}, [](const MeasuredPair& pair) {
        const bool met = pair.compared.met;
        return std::tuple(met, met && !pair.figure.fitted.empty(), -pair.Miss());
    });
    return all;
}

Headline
MeasuredHeadline(const MeasuredCluster& cluster)
{
    const auto pairs = cluster.Ranked();
    const auto& worst = pairs.at(0);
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
    Headline headline{"Your cluster's figures do not test the model."};
    if (tests > 0)
    {
        headline = {missed > 0 ? MismatchSentence(worst) : MatchSentence(worst, tests),
                    worst.Sentence()};
    }
    if (tests > 1)
    {
        headline.Add(missed == 0 ? "No prediction is further off."
                                 : fmt::format("It is further off than allowed in {} of {}.",
                                               missed,
                                               SpokenCount(tests, "figure")));
    }
    headline.Add(fitted.empty() ? ""
                                : "The model was fitted to " + SpokenList(fitted) +
                                      ", so agreement there proves nothing.");
    return headline;
}

std::string
MeasuredClusterText(const MeasuredCluster& cluster)
{
    auto text = MeasuredHeadline(cluster).Text() + "\n";
    for (const auto& group : cluster.reference.groups)
    {
        text += fmt::format(
            "{}\n\n{}\n", group.title, ReferenceTable(group, ObserverOfCluster(cluster)));
    }
    return text;
}

} // namespace etcdlab::study
