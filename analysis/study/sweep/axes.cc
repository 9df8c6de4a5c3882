// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/axes.h"

#include "analysis/study/sweep/plan-value.h"
#include "analysis/study/sweep/topology-axes.h"
#include "model/base/contains.h"

#include <boost/random/mersenne_twister.hpp>
#include <boost/random/sobol.hpp>
#include <boost/random/uniform_01.hpp>
#include <boost/random/uniform_int_distribution.hpp>

#include <algorithm>
#include <cmath>
#include <numeric>

namespace etcdlab::study
{

namespace
{

using Row = AxisTable::Row;

std::vector<std::string>
KeysOf(const PlanReader& reader)
{
    std::vector<std::string> keys;
    for (const auto& [key, value] : reader.Here().items())
    {
        keys.push_back(key);
    }
    if (keys.empty())
    {
        reader.Fail("", Mismatch("at least one parameter", "an empty object"));
    }
    return keys;
}

/// All combinations. The last parameter changes fastest.
AxisTable
Grid(const PlanReader& reader)
{
    AxisTable table{KeysOf(reader), {Row{}}, 0};
    for (const auto& key : table.parameters)
    {
        auto values = ReadValues(reader, key);
        if (reader.Get(key).is_object()) // a range's values may be the same when they are rounded
        {
            values.erase(std::unique(values.begin(), values.end()), values.end());
        }
        if (table.rows.size() * values.size() > MOST_POINTS)
        {
            reader.Fail(key, "expected at most " + std::to_string(MOST_POINTS) + " points");
        }
        std::vector<Row> rows;
        for (const auto& row : table.rows)
        {
            for (const auto& value : values)
            {
                rows.push_back(row);
                rows.back().values.emplace_back(value);
            }
        }
        table.rows = std::move(rows);
    }
    return table;
}

AxisTable
Zip(const PlanReader& reader)
{
    AxisTable table{KeysOf(reader), {}, 0};
    for (const auto& key : table.parameters)
    {
        const auto values = ReadValues(reader, key);
        if (key == table.parameters.front())
        {
            table.rows.resize(values.size());
        }
        if (values.size() != table.rows.size())
        {
            reader.Fail(key,
                        Mismatch("as many values as " + Quoted(table.parameters.front()) +
                                     " has, " + std::to_string(table.rows.size()),
                                 std::to_string(values.size())));
        }
        for (std::size_t i = 0; i < values.size(); ++i)
        {
            table.rows[i].values.emplace_back(values[i]);
        }
    }
    return table;
}

AxisTable
List(const PlanReader& axis)
{
    const auto& items = axis.Get("list");
    if (!items.is_array() || items.empty())
    {
        axis.Fail("list", Mismatch("a list of at least one object", Found(items)));
    }
    std::vector<PathSettings> rows;
    AxisTable table;
    for (std::size_t i = 0; i < items.size(); ++i)
    {
        rows.emplace_back();
        for (const auto& [key, value] : axis.Element("list", i).Here().items())
        {
            rows.back().emplace_back(key, ValueOf(value));
            if (std::find(table.parameters.begin(), table.parameters.end(), key) ==
                table.parameters.end())
            {
                table.parameters.push_back(key);
            }
        }
    }
    std::sort(table.parameters.begin(), table.parameters.end());
    for (const auto& row : rows)
    {
        table.rows.emplace_back();
        table.rows.back().values.resize(table.parameters.size());
        for (const auto& [key, value] : row)
        {
            const auto at = std::lower_bound(table.parameters.begin(), table.parameters.end(), key);
            table.rows.back().values[static_cast<std::size_t>(at - table.parameters.begin())] =
                value;
        }
    }
    return table;
}

AxisTable
Variants(const PlanReader& reader)
{
    AxisTable table{KeysOf(reader), {}, 0};
    const auto& name = table.parameters.front();
    if (table.parameters.size() != 1 || !name.starts_with('$'))
    {
        reader.Fail(
            "",
            Mismatch("one variable, such as {\"$route\": {\"direct\": {...}, ...}}", Quoted(name)));
    }
    const auto variants = reader.Object(name);
    for (const auto& label : KeysOf(variants))
    {
        table.rows.push_back({.values = {PlanValue{PlanValue::Kind::TEXT, 0, label}},
                              .further = ReadSettings(variants.Object(label)),
                              .isVariant = true});
    }
    return table;
}

AxisTable
Sample(const PlanReader& axis, const std::string& kind)
{
    axis.Known(kind == "latin_hypercube" ? std::vector<std::string>{kind, "samples", "seed"}
                                         : std::vector<std::string>{kind, "samples"});
    const auto reader = axis.Object(kind);
    AxisTable table{KeysOf(reader), {}, 0};
    std::vector<PlanRange> ranges;
    for (const auto& key : table.parameters)
    {
        ranges.push_back(ReadRange(reader, key));
    }
    const auto samples =
        axis.Count("samples", 1, MOST_POINTS / (kind == "saltelli" ? ranges.size() + 2 : 1));
    table.saltelliSamples = kind == "saltelli" ? samples : 0;
    const auto seed = axis.Has("seed") ? axis.Count("seed", 0, UINT32_MAX) : 1;
    const auto points = kind == "sobol"      ? SobolSequence(samples, ranges.size())
                        : kind == "saltelli" ? SaltelliDesign(samples, ranges.size())
                                             : LatinHypercube(samples, ranges.size(), seed);
    for (const auto& point : points)
    {
        table.rows.emplace_back();
        for (std::size_t i = 0; i < ranges.size(); ++i)
        {
            table.rows.back().values.emplace_back(ranges[i].At(point[i]));
        }
    }
    return table;
}

AxisTable
SettingsAxis(const PlanReader& axis, const std::string& kind)
{
    if (kind == "latin_hypercube" || kind == "sobol" || kind == "saltelli")
    {
        return Sample(axis, kind);
    }
    axis.Known({kind});
    if (kind == "list")
    {
        return List(axis);
    }
    if (kind == "variants")
    {
        return Variants(axis.Object(kind));
    }
    return kind == "grid" ? Grid(axis.Object(kind)) : Zip(axis.Object(kind));
}

} // namespace

UnitPoints
LatinHypercube(std::size_t samples, std::size_t dimensions, std::uint64_t seed)
{
    // Boost's distributions: those of the standard library differ between implementations.
    boost::random::mt19937_64 random(seed);
    boost::random::uniform_01<double> within;
    UnitPoints points(samples, std::vector<double>(dimensions));
    for (std::size_t dimension = 0; dimension < dimensions; ++dimension)
    {
        std::vector<std::size_t> interval(samples);
        std::iota(interval.begin(), interval.end(), std::size_t{0});
        for (std::size_t i = samples; i-- > 1;)
        {
            boost::random::uniform_int_distribution<std::size_t> other(0, i);
            std::swap(interval[i], interval[other(random)]);
        }
        for (std::size_t i = 0; i < samples; ++i)
        {
            points[i][dimension] =
                (static_cast<double>(interval[i]) + within(random)) / static_cast<double>(samples);
        }
    }
    return points;
}

UnitPoints
SobolSequence(std::size_t samples, std::size_t dimensions)
{
    boost::random::sobol sequence(dimensions); // begins after the origin
    UnitPoints points(samples, std::vector<double>(dimensions));
    for (auto& point : points)
    {
        for (auto& coordinate : point)
        {
            // 53 bits fit in a double. More could be rounded up to 1.
            coordinate = std::ldexp(static_cast<double>(sequence() >> 11), -53);
        }
    }
    return points;
}

UnitPoints
SaltelliDesign(std::size_t samples, std::size_t dimensions)
{
    UnitPoints design;
    design.reserve(samples * (dimensions + 2));
    for (const auto& both : SobolSequence(samples, 2 * dimensions))
    {
        const auto middle = both.begin() + static_cast<std::ptrdiff_t>(dimensions);
        const std::vector<double> a(both.begin(), middle);
        const std::vector<double> b(middle, both.end());
        design.push_back(a);
        design.push_back(b);
        for (std::size_t i = 0; i < dimensions; ++i)
        {
            design.push_back(a);
            design.back()[i] = b[i];
        }
    }
    return design;
}

PathSettings
ReadSettings(const PlanReader& settings)
{
    PathSettings read;
    for (const auto& [key, value] : settings.Here().items())
    {
        if (key.empty() || key.starts_with('$'))
        {
            settings.Fail(
                key,
                Mismatch("the path of a scenario setting, such as \"member.disk\"", Quoted(key)));
        }
        read.emplace_back(key, ValueOf(value));
    }
    return read;
}

AxisTable
ReadAxis(const PlanReader& axis, SweepPlan& plan)
{
    auto kinds = TopologyAxes();
    kinds.insert(kinds.begin(),
                 {"grid", "zip", "list", "variants", "latin_hypercube", "sobol", "saltelli"});
    const auto kind =
        std::ranges::find_if(kinds, [&axis](const auto& each) { return axis.Has(each); });
    if (kind == kinds.end())
    {
        const auto& keys = axis.Here();
        axis.Fail("",
                  keys.empty() ? "expected an axis, found an empty object"
                               : Unknown("axis", keys.begin().key(), kinds));
    }
    if (Contains(TopologyAxes(), *kind))
    {
        return ReadTopologies(axis, *kind, plan);
    }
    auto table = SettingsAxis(axis, *kind);
    LoadScenarios(axis, table, plan);
    return table;
}

} // namespace etcdlab::study
