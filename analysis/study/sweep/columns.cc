// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/columns.h"

#include "analysis/output/text.h"
#include "model/base/contains.h"
#include "model/base/unit-words.h"

#include <algorithm>
#include <numeric>

namespace etcdlab::study
{

namespace
{

/// A bare 0 is of any kind of quantity. @return the kind
PlanValue::Kind
GiveOneKind(const std::vector<PlanValue*>& values)
{
    using Kind = PlanValue::Kind;
    const auto isZero = [](const PlanValue* value) {
        return value->kind == Kind::NUMBER && value->number == 0;
    };
    const auto first = std::ranges::find_if_not(values, isZero);
    const auto kind = first != values.end() ? (*first)->kind
                      : values.empty()      ? Kind::TEXT
                                            : Kind::NUMBER;
    const bool alike = std::ranges::all_of(values, [&](const PlanValue* value) {
        return value->kind == kind || (isZero(value) && kind <= Kind::SHARE);
    });
    for (auto* value : values)
    {
        value->kind = alike ? kind : Kind::TEXT;
    }
    return alike ? kind : Kind::TEXT;
}

/// Write all quantities in the unit of the middle one: "500us", "1ms", "2ms" begin with "0.5ms".
void
GiveOneUnit(std::vector<PlanValue*> values)
{
    if (values.empty() || !values.front()->IsQuantity() ||
        values.front()->kind == PlanValue::Kind::NUMBER)
    {
        return;
    }
    const auto unitOf = [](const PlanValue* value) {
        return value->text.substr(value->text.find_last_of("0123456789") + 1);
    };
    const auto middle = values.begin() + static_cast<std::ptrdiff_t>(values.size() / 2);
    std::ranges::nth_element(values, middle, {}, &PlanValue::number);
    const auto unit = unitOf(*middle);
    const auto one = ValueOfText("1" + unit).number;
    for (auto* value : values)
    {
        if (one > 0 && unitOf(value) != unit)
        {
            value->text = TrimmedNumber(value->number / one, 9) + unit;
        }
    }
}

} // namespace

std::vector<std::string>
RunColumns()
{
    auto columns = FIRST_COLUMNS;
    columns.insert(columns.end(), LAST_COLUMNS.begin(), LAST_COLUMNS.end());
    return columns;
}

std::string
TakeColumn(const std::string& name, std::vector<std::string>& taken)
{
    auto column = name;
    const auto same = [&](const std::string& other) {
        return AsciiLower(other) == AsciiLower(column);
    };
    for (int i = 2; std::any_of(taken.begin(), taken.end(), same); ++i)
    {
        column = fmt::format("{}_{}", name, i);
    }
    return taken.emplace_back(column);
}

void
OrderParameters(SweepPlan& plan,
                std::string SweepParameter::*name,
                const std::vector<std::string>& order)
{
    std::vector<std::size_t> places(plan.parameters.size());
    std::iota(places.begin(), places.end(), 0);
    std::ranges::stable_sort(places, {}, [&](std::size_t i) {
        return std::ranges::find(order, plan.parameters[i].*name) - order.begin();
    });
    const auto reorder = [&places](auto& list) {
        auto before = list;
        std::ranges::transform(
            places, list.begin(), [&](std::size_t i) { return std::move(before[i]); });
    };
    reorder(plan.parameters);
    for (auto& point : plan.points)
    {
        reorder(point.values);
    }
}

void
NameColumns(const PlanReader& root, SweepPlan& plan)
{
    auto taken = RunColumns();
    for (const auto& metric : plan.metrics)
    {
        taken.push_back(metric.name);
    }
    for (std::size_t i = 0; i < plan.parameters.size(); ++i)
    {
        std::vector<PlanValue*> values;
        for (auto& point : plan.points)
        {
            if (auto& value = point.values[i])
            {
                values.push_back(&*value);
            }
        }
        auto& parameter = plan.parameters[i];
        auto column = ColumnName(parameter.name, GiveOneKind(values));
        if (column == "scenario") // every table has that column, for a hash
        {
            column += "_name";
        }
        GiveOneUnit(values);
        if (Contains(taken, column))
        {
            root.Fail("",
                      fmt::format("{} would become the column {}, which already exists",
                                  Quoted(parameter.name),
                                  Quoted(column)));
        }
        parameter.column = TakeColumn(column, taken);
    }
}

} // namespace etcdlab::study
