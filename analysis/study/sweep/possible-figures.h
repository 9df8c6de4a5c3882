// SPDX-License-Identifier: GPL-2.0-only
// Tells which figures the runs of a sweep can have, before any of them is made.
#pragma once

#include "analysis/study/sweep/sweep.h"

#include <map>
#include <string>
#include <vector>

namespace etcdlab::study
{

/**
 * The figures that a sweep's runs can have: all that stand in the results of some run, with the
 * names that this sweep's scenarios give.
 *
 * A run lacks some of them for a good reason, such as the latency of reads where the point has none.
 * A metric that is not among them is a mistake in the plan.
 */
class PossibleMetrics
{
  public:
    /// @param sweep must outlive this
    explicit PossibleMetrics(const Sweep& sweep);

    /// The same for any scenarios, by number. Without one, nodes, sites and metrics have any name.
    PossibleMetrics(std::size_t count,
                    std::function<Scenario(std::size_t)> scenario,
                    const std::vector<std::string>& quantiles = {});

    /// Why no run can have the figure, with the most similar name; empty: one may have it.
    /// @param several whether it may be an object with several figures
    std::string Objection(const FigurePath& path, bool several = false);

  private:
    std::string InSummary(const FigurePath& path, bool several);
    std::string InTable(const FigurePath& path);
    bool Has(const std::string& kind, const std::string& name);
    std::vector<std::string> NamesOf(const nlohmann::json& object) const;

    std::size_t m_count;
    std::function<Scenario(std::size_t)> m_scenario;
    nlohmann::json m_summary; //!< has every figure; a kind of names stands for each of them
    std::map<std::string, std::vector<std::string>> m_names; //!< by kind, of the points looked at
    std::size_t m_looked = 0;                                //!< so many points
};

} // namespace etcdlab::study
