// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/map-plot.h"

#include "analysis/output/text.h"
#include "analysis/study/sweep/plot-axes.h"
#include "analysis/study/sweep/sweep-view.h"
#include "model/base/errors.h"

#include <algorithm>
#include <cmath>

namespace etcdlab::study
{

namespace
{

/// So many panels fit on a page.
constexpr std::size_t MAX_MAP_PANELS = 12;

using CellPlace = std::array<double, 2>; //!< A column and a row.
using PairsByCell = std::map<CellPlace, const PointPair*>;

/// One axis of a map.
class MapAxis
{
  public:
    MapAxis(const ReportedSweep& sweep, std::size_t parameter)
        : m_parameter(parameter),
          m_values(DistinctValues(sweep, parameter))
    {
        const auto perCell = UnitOfParameter(sweep, parameter).perCell;
        for (const auto& value : m_values)
        {
            m_labels.push_back(value.is_number()
                                   ? fmt::format("{:.4g}", value.get<double>() * perCell)
                                   : ValueText(value));
        }
    }

    std::size_t IndexOf(const ReportedPoint& point) const
    {
        return static_cast<std::size_t>(std::ranges::find(m_values, point.values[m_parameter]) -
                                        m_values.begin());
    }

    const std::vector<std::string>& Labels() const
    {
        return m_labels;
    }

  private:
    std::size_t m_parameter;
    std::vector<nlohmann::json> m_values;
    std::vector<std::string> m_labels;
};

/// Add the pieces of the line in the square that has this cell as its lower left corner.
void
AddContour(const PairsByCell& pairs, const CellPlace& cell, output::HeatMap& map)
{
    const auto [x, y] = cell;
    const std::array<CellPlace, 4> corners = {{{x, y}, {x + 1, y}, {x + 1, y + 1}, {x, y + 1}}};
    const auto hasDifference = [&pairs](const CellPlace& at) {
        return pairs.contains(at) && pairs.at(at)->difference.count > 0;
    };
    const auto isClear = [&pairs](const CellPlace& at) { return pairs.at(at)->Sign() != 0; };
    if (!std::ranges::all_of(corners, hasDifference) || std::ranges::none_of(corners, isClear))
    {
        return;
    }
    std::vector<CellPlace> crossings;
    for (std::size_t i = 0; i < corners.size(); ++i)
    {
        const auto& from = corners.at(i);
        const auto& to = corners.at((i + 1) % corners.size());
        const double here = pairs.at(from)->difference.estimate;
        const double there = pairs.at(to)->difference.estimate;
        if ((here > 0) != (there > 0))
        {
            const double share = here / (here - there);
            crossings.push_back(
                {std::lerp(from[0], to[0], share), std::lerp(from[1], to[1], share)});
        }
    }
    for (std::size_t i = 0; i < crossings.size(); i += 2)
    {
        map.breakEven.push_back(
            {crossings[i][0], crossings[i][1], crossings[i + 1][0], crossings[i + 1][1]});
    }
}

/// Name a side in the middle of the cells in which it is better, if there are any.
void
LabelRegion(const PairsByCell& pairs,
            Contrast::Outcome outcome,
            const std::string& text,
            output::HeatMap& map)
{
    std::vector<CellPlace> cells;
    CellPlace sum = {};
    for (const auto& [cell, pair] : pairs)
    {
        if (pair->outcome == outcome)
        {
            cells.push_back(cell);
            sum = {sum[0] + cell[0], sum[1] + cell[1]};
        }
    }
    if (cells.empty())
    {
        return;
    }
    const auto count = static_cast<double>(cells.size());
    const auto [x, y] = std::ranges::min(cells, {}, [&](const CellPlace& cell) {
        return std::hypot(cell[0] - sum[0] / count, cell[1] - sum[1] / count);
    });
    map.labels.push_back({x, y, text});
}

void
AddBreakEven(const SweepComparison& comparison, const PairsByCell& pairs, output::HeatMap& map)
{
    const auto& [sweep, compared, column, metric, free, along, variants] = comparison;
    const auto* better = metric.source == MetricSource::LATENCY ? " faster" : " better";
    const auto& any = *pairs.begin()->second;
    LabelRegion(pairs,
                Contrast::BETTER,
                ChoiceWords(sweep, *any.variant, compared.parameter) + better,
                map);
    LabelRegion(pairs,
                Contrast::WORSE,
                ChoiceWords(sweep, *any.baseline, compared.parameter) + better,
                map);
    std::set<int> signs;
    for (const auto& [cell, pair] : pairs)
    {
        signs.insert(pair->Sign());
    }
    if (!signs.contains(1) || !signs.contains(-1))
    {
        return;
    }
    for (const auto& [cell, pair] : pairs)
    {
        AddContour(pairs, cell, map);
    }
    if (!map.breakEven.empty())
    {
        // Regions have their names in their middles, so this one goes beside the line's end.
        const auto& [x1, y1, x2, y2] = map.breakEven[map.breakEven.size() * 5 / 6];
        const auto width = static_cast<double>(map.columns.size());
        const double x = (x1 + x2) / 2;
        const double aside = (x > width / 2 ? -1 : 1) * width / 6; // about the width of the word
        map.labels.push_back({x + aside, (y1 + y2) / 2, "break-even"});
    }
}

/// x is by default the numeric parameter with the most values. All others make panels.
PlotAxes
AxesOfMap(const ReportedSweep& sweep, const SweepComparison* comparison, output::PlotChoice& choice)
{
    const auto y = FindParameter(sweep, choice.heatMap);
    auto others = comparison != nullptr ? comparison->free : IndependentParameters(sweep);
    std::erase(others, y);
    if (others.empty() || !sweep.sampled.empty())
    {
        throw InputError(
            "--heat-map",
            Mismatch("a sweep with a grid over two parameters besides any compared one",
                     sweep.sampled.empty() ? "only one" : "a sample"));
    }
    const auto x = !choice.x.empty() ? FindParameter(sweep, choice.x)
                                     : std::ranges::max(others, {}, [&sweep](std::size_t each) {
                                           return std::pair(IsNumericParameter(sweep, each),
                                                            DistinctValues(sweep, each).size());
                                       });
    const bool isCompared = comparison != nullptr && (comparison->compared.parameter == x ||
                                                      comparison->compared.parameter == y);
    if (x == y || isCompared || sweep.derived.contains(x) || sweep.derived.contains(y))
    {
        throw InputError("--heat-map",
                         "expected two different parameters on the axes, which are neither derived "
                         "nor compared. Without --heat-map, --x can be a derived one");
    }
    std::erase(others, x);
    if (comparison != nullptr && comparison->variants.size() > 1)
    {
        others.insert(others.begin(), comparison->compared.parameter);
    }
    choice.x = sweep.parameters[x];
    choice.heatMap = sweep.parameters[y];
    return {.free = FreeParameters(sweep), .x = x, .panels = others};
}

} // namespace

void
AddHeatMaps(const ReportedSweep& sweep,
            const SweepComparison* comparison,
            output::SweepPlot& figure)
{
    auto& choice = figure.choice;
    const auto axes = AxesOfMap(sweep, comparison, choice);
    const auto y = FindParameter(sweep, choice.heatMap);
    const auto metric = FindMetric(sweep, choice.metrics.front());
    const MapAxis across(sweep, axes.x.value());
    const MapAxis up(sweep, y);
    std::map<std::string, PairsByCell> pairs; // by panel
    const auto add = [&](const ReportedPoint& point, const PointPair* pair, PairedInterval value) {
        auto row = RowOfPoint(sweep, point, axes);
        auto& map = figure.maps.try_emplace(row.panel, across.Labels(), up.Labels()).first->second;
        const output::HeatMap::Cell cell{across.IndexOf(point), up.IndexOf(point), value.estimate};
        pairs[row.panel][{static_cast<double>(cell.column), static_cast<double>(cell.row)}] = pair;
        if (value.count > 0)
        {
            map.cells.push_back(cell);
            row.SetValue(value.estimate, value.low, value.high, value.count);
            row.y = ValueText(point.values[y]);
            row.metric = choice.metrics.front();
            row.order = cell.column;
            row.level = cell.row;
            figure.rows.push_back(row);
        }
    };
    if (comparison == nullptr)
    {
        for (const auto& point : sweep.points)
        {
            add(point, nullptr, PlainMean(point, metric));
        }
    }
    else
    {
        for (const auto& variant : comparison->variants)
        {
            for (const auto& pair : variant.pairs)
            {
                add(*pair.variant,
                    &pair,
                    choice.baseline.value().isRatio ? pair.ratio : pair.difference);
            }
        }
        for (auto& [panel, map] : figure.maps)
        {
            AddBreakEven(*comparison, pairs.at(panel), map);
        }
    }
    if (figure.maps.size() > MAX_MAP_PANELS)
    {
        throw InputError("--heat-map",
                         fmt::format("expected at most {} combinations of the other parameters, "
                                     "found {}: use --only to reduce them",
                                     MAX_MAP_PANELS,
                                     figure.maps.size()));
    }
    LabelParameter(sweep, y, figure);
}

} // namespace etcdlab::study
