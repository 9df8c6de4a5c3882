// SPDX-License-Identifier: GPL-2.0-only
// Remembers results, so that a study simulates no scenario twice.
#pragma once

#include "helper/scenario/read-scenario.h"

#include <map>
#include <string>

namespace etcdlab::study
{

/// Results by effective scenario, which determines them.
template <class Result>
class RunCache
{
  public:
    /// @param simulate called with the scenario, unless its result is known
    /// @return valid as long as this cache
    template <class Simulate>
    const Result& Get(const Scenario& scenario, const Simulate& simulate)
    {
        auto key = EffectiveScenario(scenario);
        auto found = m_results.find(key);
        if (found == m_results.end())
        {
            found = m_results.emplace(std::move(key), simulate(scenario)).first;
        }
        return found->second;
    }

  private:
    std::map<std::string, Result> m_results;
};

} // namespace etcdlab::study
