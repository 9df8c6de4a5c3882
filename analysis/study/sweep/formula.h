// SPDX-License-Identifier: GPL-2.0-only
// Calculates the values at a sweep's point from each other.
#pragma once

#include "analysis/input/plan-reader.h"
#include "analysis/study/sweep/expression.h"

#include <functional>
#include <map>
#include <set>
#include <string>

namespace etcdlab::study
{

/// An expression in a plan.
struct Formula
{
    PlanReader reader; //!< with `key`, its place for messages
    std::string key;
    Expression expression;
    double step = 0; //!< of the setting that it is for, see SettingStep
};

/// @param setting the scenario's path that the result is for; empty: none
/// @throws InputError with the place
Formula ReadFormula(const PlanReader& reader,
                    const std::string& key,
                    const std::string& text,
                    const std::string& setting);

/**
 * The values at a point. Some are calculated from others. That happens when they are asked for, so
 * their order does not matter.
 */
class PlanValues
{
  public:
    /// A later value of the same name replaces the earlier one.
    void Set(const std::string& name, PlanValue value);
    /// @param formula must outlive the values
    void Set(const std::string& name, const Formula& formula);

    /// @throws std::invalid_argument if there is no such value at this point
    const PlanValue& Get(const std::string& name);

    /// @throws InputError with the formula's place
    PlanValue Calculate(const Formula& formula);

    /// Whether a condition holds. @throws InputError with its place
    bool Holds(const Formula& condition);

  private:
    Expression::Lookup Lookup();

    std::map<std::string, PlanValue> m_values;
    std::map<std::string, const Formula*> m_formulas;
    std::set<std::string> m_open; //!< being calculated
};

} // namespace etcdlab::study
