// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/emulate/measure-again.h"

#include "analysis/real/emulate/isolated-process.h"
#include "analysis/real/emulate/real-programs.h"
#include "analysis/results/summary.h"
#include "analysis/results/text.h"
#include "analysis/run/run-scenario.h"
#include "analysis/study/batch/run-cache.h"
#include "helper/scenario/emulatable.h"
#include "helper/scenario/shipped.h"
#include "model/base/contains.h"
#include "model/base/errors.h"
#include "model/base/nearest.h"

#include <iostream>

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
        return what.kind == "run" ? WhyNotEmulated(Read(what))
                                  : "observation \"" + what.kind + "\" is only simulated";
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
        if (const auto reason = measurements.WhyNot(figure.run); !reason.empty())
        {
            return reason;
        }
    }
    return "";
}

} // namespace

std::string
MeasureAgain(const Reference& reference, const EmulationOptions& options, const MachineCosts& costs)
{
    Measurements measurements(options, costs);
    std::string text = "## " + reference.name + "\n";
    for (const auto& group : reference.groups)
    {
        text += "### " + group.title + "\n";
        if (const auto reason = WhyNot(group, measurements); !reason.empty())
        {
            text += "Not measured: " + reason + ".\n\n";
            continue;
        }
        std::vector<std::vector<std::string>> rows = {
            {"figure", "recorded", "real etcd here", "simulated", "", "error"}};
        for (auto figure : group.figures)
        {
            const auto recorded = figure.measured.front();
            figure.measured.resize(1);
            const auto value = [&](const Observer& observe) {
                return CompareFigure(figure, observe).simulated.front();
            };
            const double real = value(
                [&](const auto& what) -> const nlohmann::json& { return measurements.Real(what); });
            const double simulated = value([&](const auto& what) -> const nlohmann::json& {
                return measurements.Simulated(what);
            });
            rows.push_back({figure.shows,
                            FixedNumber(recorded, 2),
                            FixedNumber(real, 2),
                            FixedNumber(simulated, 2),
                            figure.unit,
                            FixedNumber(100 * (simulated / real - 1), 1) + " %"});
        }
        text += MarkdownTable(rows) + "\n";
    }
    return text;
}

std::string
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
    std::string page = CostsText(costs) + "\n";
    for (const auto& reference : references)
    {
        if (which == "all" || which == reference.name)
        {
            page += MeasureAgain(reference, {programs, warn, place / "run"}, costs);
        }
    }
    return page;
}

std::string
MeasureShippedAgain(const std::string& which)
{
    return MeasureShippedAgain(
        which, [](const auto& warning) { std::cerr << "etcdlab: warning: " << warning << "\n"; });
}

} // namespace etcdlab::real
