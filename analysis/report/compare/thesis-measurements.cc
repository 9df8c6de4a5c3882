// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/compare/thesis-measurements.h"

#include "analysis/stored/reference.h"
#include "helper/scenario/read-scenario.h"
#include "helper/scenario/shipped.h"

#include <array>

namespace etcdlab::report
{

namespace
{

struct MeasuredSetup
{
    const char* scenario;
    const char* reference; //!< A file in scenarios/reference.
    const char* shows;
};

/// The write latencies are those of `etcdlab reproduce`, which come from one experiment.
constexpr std::array<MeasuredSetup, 4> MEASURED_SETUPS = {
    {{"baseline.json", "etcd-3.4.23-seed-links.json", "create, round robin, mean"},
     {"optimised.json", "etcd-3.4.23-seed-links.json", "create, relay to the leader, mean"},
     {"helm-baseline.json", "thesis-2023.json", "both installs, round robin"},
     {"helm-optimised.json", "thesis-2023.json", "both installs, through the leader proxy"}}};

std::string
SetupOf(Scenario scenario)
{
    const Scenario plain;
    scenario.name = scenario.description = scenario.defaults = "";
    scenario.seed = plain.seed;
    scenario.transport = plain.transport;
    scenario.accounting = plain.accounting;
    scenario.automatic.reset();
    scenario.workload.count = plain.workload.count;
    scenario.workload.warmup = plain.workload.warmup;
    if (scenario.proxy && scenario.proxy->targets == scenario.topology.members)
    {
        scenario.proxy->targets.clear(); // which means all members
    }
    return EffectiveScenario(scenario);
}

} // namespace

std::optional<double>
MeasuredMs(const Scenario& scenario)
{
    const auto setup = SetupOf(scenario);
    for (const auto& [file, reference, shows] : MEASURED_SETUPS)
    {
        if (SetupOf(ReadScenarioFile(ShippedDirectory() / file)) == setup)
        {
            const auto figure =
                FigureThatShows(ReadReference(ShippedDirectory() / "reference" / reference), shows);
            return figure.measured.front() * (figure.unit == "s" ? 1000 : 1);
        }
    }
    return std::nullopt;
}

} // namespace etcdlab::report
