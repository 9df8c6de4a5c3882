// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/emulate/measure-again.h"

#include "analysis/real/emulatable.h"
#include "analysis/real/emulate/isolated-process.h"
#include "analysis/real/emulate/real-programs.h"
#include "analysis/results/summary.h"
#include "analysis/run/run-scenario.h"
#include "analysis/study/batch/run-cache.h"
#include "helper/scenario/shipped.h"
#include "model/base/contains.h"
#include "model/base/errors.h"
#include "model/base/nearest.h"

namespace etcdlab::real
{

namespace
{

/// Real and simulated summaries of observations. Each is made once, when it is first needed.
class Measurements
{
  public:
    Measurements(const EmulationOptions& options, const MachineCosts& costs)
        : m_options(options),
          m_costs(costs)
    {
    }

    /// Why an observation cannot be made here; empty: it can.
    std::string WhyNot(const Observation& what) const
    {
        return what.kind != "leader-loss"
                   ? WhyNotEmulated(Read(what))
                   : "observation \"" + what.kind + "\" can only be simulated";
    }

    const nlohmann::json& Real(const Observation& what)
    {
        return m_real.Get(Read(what), [this](const Scenario& scenario) {
            return SummaryOf(Emulate(scenario, m_options));
        });
    }

    const nlohmann::json& Simulated(const Observation& what)
    {
        return m_simulated.Get(OnThisMachine(Read(what), m_costs), [](const Scenario& scenario) {
            return SummaryOf(RunScenario(scenario));
        });
    }

  private:
    Scenario Read(const Observation& what) const
    {
        return ReadForPrograms(what.scenario, what.settings, m_options.programs, m_options.warn);
    }

    static nlohmann::json SummaryOf(const RunResult& result)
    {
        return SummaryJson(MakeSummary(result));
    }

    const EmulationOptions& m_options;
    const MachineCosts& m_costs;
    study::RunCache<nlohmann::json> m_real;
    study::RunCache<nlohmann::json> m_simulated;
};

std::string
WhyNot(const ReferenceGroup& group, const Measurements& measurements)
{
    for (const auto& figure : group.figures)
    {
        if (auto reason = measurements.WhyNot(figure.run); !reason.empty())
        {
            return reason;
        }
    }
    return "";
}

RemeasuredGroup
MeasureAgain(const ReferenceGroup& group, Measurements& measurements)
{
    RemeasuredGroup again{group.title, WhyNot(group, measurements)};
    if (!again.whyNot.empty())
    {
        return again;
    }
    for (auto figure : group.figures)
    {
        figure.measured.resize(1);
        figure.run.kind = "run"; // One of each is compared.
        const auto value = [&](const Observer& observe) {
            return CompareFigure(figure, observe).simulated.front();
        };
        again.figures.push_back({figure,
                                 value([&](const auto& what) -> const nlohmann::json& {
                                     return measurements.Real(what);
                                 }),
                                 value([&](const auto& what) -> const nlohmann::json& {
                                     return measurements.Simulated(what);
                                 })});
    }
    return again;
}

} // namespace

Remeasured
MeasureShippedAgain(const std::string& which, const Warn& warn)
{
    const auto references = ReadReferences(ShippedDirectory() / "reference");
    std::vector<std::string> names;
    for (const auto& reference : references)
    {
        names.push_back(reference.name);
    }
    if (which != "all" && !Contains(names, which))
    {
        throw InputError("--measure", UnknownName(which, names));
    }
    const auto programs = FindPrograms("");
    const auto place = GoOnIsolated("/var/tmp");
    const auto costs = MeasureMachine(ReadForPrograms("baseline", {}, programs, warn),
                                      {programs, warn, place / "idle"});
    const EmulationOptions options{programs, warn, place / "run"};
    Remeasured all{costs};
    for (const auto& reference : references)
    {
        if (which == "all" || which == reference.name)
        {
            Measurements measurements(options, costs);
            all.files.push_back({reference.name, {}});
            for (const auto& group : reference.groups)
            {
                all.files.back().second.push_back(MeasureAgain(group, measurements));
            }
        }
    }
    return all;
}

} // namespace etcdlab::real
