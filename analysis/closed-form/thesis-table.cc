// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/closed-form/thesis-table.h"

#include "analysis/closed-form/scenario-form.h"
#include "analysis/results/numbers/text.h"
#include "analysis/stored/reference.h"
#include "helper/ideal-member.h"
#include "helper/scenario/read-scenario.h"
#include "helper/scenario/shipped.h"

namespace etcdlab
{

namespace
{

std::string
Gain(const QuickstartColumn& column, int decimals)
{
    return column.leaderProxy > 0 ? FixedNumber(column.roundRobin / column.leaderProxy, decimals)
                                  : "-";
}

std::string
OneDecimal(double milliseconds)
{
    return FixedNumber(milliseconds, 1) + " ms";
}

} // namespace

QuickstartColumn
ThesisArithmetic(const Scenario& baseline, const Scenario& optimised)
{
    const auto plainMean = [](Scenario scenario) {
        scenario.member = IdealMember();
        scenario.memberOverrides.clear();
        if (scenario.proxy)
        {
            scenario.proxy->cpuPerChunk = Duration{0};
        }
        return MakeScenarioForm(scenario, {.accounting = Accounting::THESIS})
            .MeanMilliseconds("put");
    };
    return {"thesis' arithmetic", plainMean(baseline), plainMean(optimised)};
}

QuickstartColumn
MeasuredColumn(const std::filesystem::path& reference)
{
    const auto figures = ReadReference(reference);
    return {"real etcd 3.4.23",
            FigureThatShows(figures, "create, round robin, mean").measured[0],
            FigureThatShows(figures, "create, relay to the leader, mean").measured[0]};
}

std::string
QuickstartTable(const QuickstartColumn& thesisArithmetic,
                const QuickstartColumn& simulatedThesis,
                const QuickstartColumn& simulatedEtcd,
                const QuickstartColumn& measured)
{
    return MarkdownTable(
        {{"", thesisArithmetic.title, simulatedThesis.title, simulatedEtcd.title, measured.title},
         {"round robin over three members",
          OneDecimal(thesisArithmetic.roundRobin),
          OneDecimal(simulatedThesis.roundRobin),
          OneDecimal(simulatedEtcd.roundRobin),
          OneDecimal(measured.roundRobin)},
         {"leader proxy",
          TrimmedNumber(thesisArithmetic.leaderProxy, 1) + " ms + proxy",
          OneDecimal(simulatedThesis.leaderProxy),
          OneDecimal(simulatedEtcd.leaderProxy),
          OneDecimal(measured.leaderProxy)},
         {"gain",
          Gain(thesisArithmetic, 2),
          Gain(simulatedThesis, 2),
          Gain(simulatedEtcd, 2),
          Gain(measured, 1)}});
}

std::vector<Scenario>
QuickstartScenarios()
{
    std::vector<Scenario> scenarios;
    for (const std::string name : {"baseline", "optimised", "baseline-thesis", "optimised-thesis"})
    {
        scenarios.push_back(ReadScenarioFile(ShippedDirectory() / (name + ".json"), {}));
    }
    return scenarios;
}

std::string
QuickstartTable(const std::vector<Scenario>& scenarios,
                const std::function<double(const Scenario&)>& meanPut)
{
    const auto arithmetic = ThesisArithmetic(scenarios[2], scenarios[3]);
    const auto measured =
        MeasuredColumn(ShippedDirectory() / "reference/etcd-3.4.23-seed-links.json");
    const QuickstartColumn thesis{
        "simulated, thesis' model", meanPut(scenarios[2]), meanPut(scenarios[3])};
    const QuickstartColumn etcd{
        "simulated, etcd's protocol", meanPut(scenarios[0]), meanPut(scenarios[1])};
    return QuickstartTable(arithmetic, thesis, etcd, measured);
}

} // namespace etcdlab
