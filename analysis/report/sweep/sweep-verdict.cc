// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/sweep/sweep-verdict.h"

#include "analysis/output/text.h"
#include "analysis/report/verdict-words.h"
#include "analysis/results/numbers/statistics.h"
#include "analysis/study/sweep/sweep-view.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace etcdlab::report
{

namespace
{

/// More break-even points of a variant are not listed.
constexpr std::size_t MAX_BREAK_EVEN_ROWS = 12;

/// Only a primary metric may speak for its whole group, as in "the cluster is more available".
std::string
AdvantageIn(const study::MetricInfo& metric)
{
    if (metric.use == study::MetricUse::PRIMARY || metric.source == study::MetricSource::LATENCY)
    {
        return metric.advantage;
    }
    return metric.name + (metric.moreIsBetter ? " is higher" : " is lower");
}

/// The words about one variant.
class VariantWords
{
  public:
    VariantWords(const study::SweepComparison& comparison, const study::VariantPairs& variant)
        : m_comparison(comparison),
          m_variant(variant),
          m_own(NameOfSide(*variant.pairs.front().variant)),
          m_baseline(NameOfSide(*variant.pairs.front().baseline)),
          m_sorted(variant.ByRatio())
    {
    }

    std::string Winners() const
    {
        const auto advantage = AdvantageIn(m_comparison.metric);
        if (m_comparison.free.size() == 1 && m_variant.breakEvens.size() == 1)
        {
            const auto& even = m_variant.breakEvens.front();
            return fmt::format("With {}, {} until {} reaches about {}, and with {} above that.",
                               even.isVariantBetterBefore ? m_own : m_baseline,
                               advantage,
                               ParameterName(m_comparison.sweep, m_comparison.free.front()),
                               BreakEvenText(m_comparison, even),
                               even.isVariantBetterBefore ? m_baseline : m_own);
        }
        std::pair more(m_variant.Count(study::Contrast::BETTER), m_own);
        std::pair fewer(m_variant.Count(study::Contrast::WORSE), m_baseline);
        if (more.first < fewer.first)
        {
            std::swap(more, fewer);
        }
        const auto all = m_variant.pairs.size();
        if (more.first == 0)
        {
            return fmt::format("{}: no clear difference between {} and {} at any of {}.",
                               m_comparison.metric.label,
                               m_own,
                               m_baseline,
                               SpokenCount(all, "point"));
        }
        const auto points = SpokenCount(all, "point");
        return fmt::format(
            "With {}, {} at {}{}.",
            more.second,
            advantage,
            more.first < all || all == 1 ? fmt::format("{} of {}", more.first, points)
            : all == 2                   ? "both points"
                                         : "all " + points,
            fewer.first > 0 ? fmt::format(", and with {} at {}", fewer.second, fewer.first) : "");
    }

    /// Empty if no pair has a ratio.
    std::string RatioSpan() const
    {
        return m_sorted.empty() ? ""
                                : output::SpanText(ThreeDigits(m_sorted.front()->ratio.estimate),
                                                   ThreeDigits(m_sorted.back()->ratio.estimate));
    }

    std::string Ratios() const
    {
        if (m_sorted.empty())
        {
            return "";
        }
        return fmt::format("{}: the ratio of {} to {} is {}{}, with a median of {}.",
                           m_comparison.metric.label,
                           m_own,
                           m_baseline,
                           RatioSpan(),
                           m_sorted.size() < m_variant.pairs.size()
                               ? " at the " + SpokenCount(m_sorted.size(), "point") +
                                     " with a ratio"
                               : "",
                           ThreeDigits(m_variant.MedianRatio()));
    }

    std::string Incomparable() const
    {
        const auto count = m_variant.Count(study::Contrast::NOT_COMPARABLE);
        return count == 0 ? ""
                          : fmt::format("At {}, this metric cannot be compared, as when requests "
                                        "fail or both sides are overloaded.",
                                        SpokenCount(count, "point"));
    }

    std::string TradeOffs() const
    {
        const auto& pairs = m_variant.pairs;
        const auto first = std::ranges::find_if(pairs, &study::PointPair::isTradeOff);
        if (first == pairs.end())
        {
            return "";
        }
        auto both = ContendersAt(m_comparison.sweep, {first->baseline, first->variant}, {});
        both[0].mark = "with " + m_baseline;
        both[1].mark = "with " + m_own;
        return fmt::format("The primary metrics disagree at {} of {}. At {}, {}.",
                           std::ranges::count_if(pairs, &study::PointPair::isTradeOff),
                           SpokenCount(pairs.size(), "point"),
                           Where(*first->variant, m_comparison.free),
                           AnswerComparison(both).brief);
    }

    Part Extremes() const
    {
        if (m_sorted.size() < 2)
        {
            return {};
        }
        const auto row = [this](const std::string& name, const study::PointPair& pair) {
            const auto& [count, ratio, low, high] = pair.ratio;
            const bool hasInterval = count > 1 && std::isfinite(high);
            return std::vector{
                name,
                ThreeDigits(ratio) +
                    (hasInterval
                         ? " (" + output::SpanText(ThreeDigits(low), ThreeDigits(high)) + ")"
                         : ""),
                fmt::format(
                    "{}, {}", pair.variant->number.value_or(0), pair.baseline->number.value_or(0)),
                Where(*pair.variant, m_comparison.free)};
        };
        return ColumnsPart({{m_own + " / " + m_baseline, "ratio", "points", "at"},
                            row("lowest", *m_sorted.front()),
                            row("highest", *m_sorted.back())},
                           4);
    }

    Part BreakEvens() const
    {
        const auto& all = m_variant.breakEvens;
        if (all.empty())
        {
            return {};
        }
        const auto along = m_comparison.along.value();
        auto rest = m_comparison.free;
        std::erase(rest, along);
        Rows rows = {{"break-even " + ParameterName(m_comparison.sweep, along),
                      "between",
                      "better below it",
                      rest.empty() ? "" : "at"}};
        for (std::size_t i = 0; i < std::min(all.size(), MAX_BREAK_EVEN_ROWS); ++i)
        {
            rows.push_back({BreakEvenText(m_comparison, all[i]),
                            ParameterValue(*all[i].before, along) + " and " +
                                ParameterValue(*all[i].after, along),
                            all[i].isVariantBetterBefore ? m_own : m_baseline,
                            Where(*all[i].before, rest)});
        }
        const auto more = all.size() + 1 - rows.size();
        return ColumnsPart(rows, 4, more > 0 ? fmt::format("... and {} more in --json", more) : "");
    }

  private:
    /// "route=proxy", or only the value if the parameter has no name.
    std::string NameOfSide(const study::ReportedPoint& point) const
    {
        const auto parameter = m_comparison.compared.parameter;
        return ParameterName(m_comparison.sweep, parameter).empty()
                   ? ParameterValue(point, parameter)
                   : Where(point, {parameter});
    }

    std::string Where(const study::ReportedPoint& point,
                      const std::vector<std::size_t>& parameters) const
    {
        return ChoiceText(m_comparison.sweep, point, parameters);
    }

    const study::SweepComparison& m_comparison;
    const study::VariantPairs& m_variant;
    std::string m_own;
    std::string m_baseline;
    std::vector<const study::PointPair*> m_sorted;
};

nlohmann::ordered_json
ConditionsJson(const study::SweepComparison& comparison, const study::ReportedPoint& point)
{
    auto json = nlohmann::ordered_json::object();
    for (const auto parameter : comparison.free)
    {
        json[comparison.sweep.parameters[parameter]] = point.values[parameter];
    }
    return json;
}

nlohmann::ordered_json
VariantJson(const study::SweepComparison& comparison, const study::VariantPairs& variant)
{
    nlohmann::ordered_json json = {
        {"value", variant.pairs.front().variant->values[comparison.compared.parameter]},
        {"points", variant.pairs.size()},
        {"better", variant.Count(study::Contrast::BETTER)},
        {"worse", variant.Count(study::Contrast::WORSE)},
        {"trade_offs", std::ranges::count_if(variant.pairs, &study::PointPair::isTradeOff)},
        {"ratio", nullptr},
        {"break_even", nlohmann::ordered_json::array()}};
    if (const auto sorted = variant.ByRatio(); !sorted.empty())
    {
        json["ratio"]["median"] = SixDecimals(variant.MedianRatio());
        for (const auto& [name, pair] :
             {std::pair("lowest", sorted.front()), std::pair("highest", sorted.back())})
        {
            json["ratio"][name] = {{"value", SixDecimals(pair->ratio.estimate)},
                                   {"point", pair->variant->number.value_or(0)},
                                   {"at", ConditionsJson(comparison, *pair->variant)}};
        }
    }
    for (const auto& even : variant.breakEvens)
    {
        auto at = ConditionsJson(comparison, *even.before);
        at[comparison.sweep.parameters[comparison.along.value()]] = SixDecimals(even.x);
        json["break_even"].push_back(
            {{"at", at}, {"better_below", even.isVariantBetterBefore ? "variant" : "baseline"}});
    }
    return json;
}

} // namespace

Headline
SweepVerdict(const study::SweepComparison& comparison)
{
    std::vector<std::string> lines;
    for (const auto& variant : comparison.variants)
    {
        const VariantWords words(comparison, variant);
        lines.insert(lines.end(),
                     {words.Winners(), words.Ratios(), words.Incomparable(), words.TradeOffs()});
    }
    const auto first = std::exchange(lines.front(), "");
    return {first, output::Join(lines, "\n")};
}

std::string
VerdictTitle(const study::SweepComparison& comparison)
{
    if (comparison.variants.size() != 1)
    {
        return "";
    }
    const auto& variant = comparison.variants.front();
    const VariantWords words(comparison, variant);
    if (words.RatioSpan().empty())
    {
        return words.Winners();
    }
    return fmt::format("{} The ratio is {}, with a median of {}.",
                       words.Winners(),
                       words.RatioSpan(),
                       ThreeDigits(variant.MedianRatio()));
}

std::vector<Part>
VerdictTables(const study::SweepComparison& comparison)
{
    std::vector<Part> parts;
    for (const auto& variant : comparison.variants)
    {
        const VariantWords words(comparison, variant);
        parts.insert(parts.end(), {words.Extremes(), words.BreakEvens()});
    }
    return parts;
}

std::string
BreakEvenText(const study::SweepComparison& comparison, const study::BreakEven& even)
{
    const auto along = comparison.along.value();
    const auto [unit, perCell] = UnitOfParameter(comparison.sweep, along);
    constexpr double STEPS_IN_SPAN = 2.5; // at least
    const double step = std::pow(10, std::floor(std::log10(even.span * perCell / STEPS_IN_SPAN)));
    return TrimmedNumber(std::round(even.x * perCell / step) * step, 9) +
           (unit.empty() || unit.starts_with('/') ? "" : " ") + unit;
}

nlohmann::ordered_json
VerdictJson(const study::SweepComparison& comparison)
{
    const auto parameter = comparison.compared.parameter;
    nlohmann::ordered_json json = {
        {"parameter", comparison.sweep.parameters[parameter]},
        {"baseline", comparison.variants.front().pairs.front().baseline->values[parameter]},
        {"metric", comparison.metric.name}};
    for (const auto& variant : comparison.variants)
    {
        json["variants"].push_back(VariantJson(comparison, variant));
    }
    return json;
}

} // namespace etcdlab::report
