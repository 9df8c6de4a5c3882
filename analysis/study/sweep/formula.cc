// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/formula.h"

#include "analysis/input/setting-step.h"

namespace etcdlab::study
{

Formula
ReadFormula(const PlanReader& reader,
            const std::string& key,
            const std::string& text,
            const std::string& setting)
{
    try
    {
        return {reader, key, Expression(text), SettingStep(setting)};
    }
    catch (const std::invalid_argument& error)
    {
        reader.Fail(key, error.what());
    }
}

void
PlanValues::Set(const std::string& name, PlanValue value)
{
    m_formulas.erase(name);
    m_values[name] = std::move(value);
}

void
PlanValues::Set(const std::string& name, const Formula& formula)
{
    m_values.erase(name);
    m_formulas[name] = &formula;
}

const PlanValue&
PlanValues::Get(const std::string& name)
{
    if (const auto known = m_values.find(name); known != m_values.end())
    {
        return known->second;
    }
    const auto formula = m_formulas.find(name);
    if (formula == m_formulas.end())
    {
        throw std::invalid_argument("expected " + Quoted(name) +
                                    " to have a value at every point, but a list omits it");
    }
    if (!m_open.insert(name).second)
    {
        throw std::invalid_argument(Quoted(name) + " depends on itself");
    }
    auto value = Calculate(*formula->second);
    m_open.erase(name);
    return m_values[name] = std::move(value);
}

Expression::Lookup
PlanValues::Lookup()
{
    return [this](const std::string& name) -> const PlanValue& { return Get(name); };
}

PlanValue
PlanValues::Calculate(const Formula& formula)
{
    try
    {
        const auto result = formula.expression.Evaluate(Lookup());
        return result.IsQuantity() ? MakeQuantity(result.kind, result.number, formula.step)
                                   : result;
    }
    catch (const std::invalid_argument& error)
    {
        formula.reader.Fail(formula.key, error.what());
    }
}

bool
PlanValues::Holds(const Formula& condition)
{
    try
    {
        return condition.expression.Holds(Lookup());
    }
    catch (const std::invalid_argument& error)
    {
        condition.reader.Fail(condition.key, error.what());
    }
}

} // namespace etcdlab::study
