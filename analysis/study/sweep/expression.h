// SPDX-License-Identifier: GPL-2.0-only
// Evaluates expressions over a sweep's parameters, for `where` and `derived`.
#pragma once

#include "analysis/study/sweep/plan-value.h"

#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace etcdlab::study
{

/**
 * An expression, such as `links.api-e1.rtt <= 2 * links.api-e2.rtt and leader != "e3"`.
 *
 *     or        := and { "or" and }
 *     and       := not { "and" not }
 *     not       := "not" not | sum [ ("<" | "<=" | "==" | "!=" | ">=" | ">") sum ]
 *     sum       := product { ("+" | "-") product }
 *     product   := factor { ("*" | "/") factor }
 *     factor    := "-" factor | "(" or ")" | number [unit] | "text" | 'text' | "true" | "false" | parameter
 *
 * A parameter is a scenario's path ("links.api-e1.rtt") or a variable of the plan ("$asymmetry").
 * Names may contain "-", so a minus needs blanks around it. Quantities of the same kind can be
 * added, compared and divided; a quotient is a number. Any quantity can be multiplied by a number, a
 * share or a condition, which counts as 1 or 0: `(leader == "e1") * 20ms`. Other products and
 * quotients follow from the units: `10MB / 1Gbps` is a duration. Texts can only be tested for
 * equality.
 */
class Expression
{
  public:
    /// Returns a parameter's value. Names have been checked, so there always is one.
    using Lookup = std::function<const PlanValue&(const std::string&)>;
    using Node = std::function<PlanValue(const Lookup&)>;

    /// @throws std::invalid_argument with what was expected, what was found, and where (from 1)
    explicit Expression(std::string_view text);

    /// @throws std::invalid_argument if kinds do not fit together
    PlanValue Evaluate(const Lookup& lookup) const
    {
        return m_root(lookup);
    }

    /// @throws std::invalid_argument, also if the result is neither true nor false
    bool Holds(const Lookup& lookup) const;

    /// The names of the parameters in it, in the order in which they appear.
    const std::vector<std::string>& Names() const
    {
        return m_names;
    }

  private:
    std::vector<std::string> m_names; //!< filled while m_root is made
    Node m_root;
};

} // namespace etcdlab::study
