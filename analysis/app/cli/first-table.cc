// SPDX-License-Identifier: GPL-2.0-only
// Prints the table of `etcdlab reproduce`, and saves nothing. It is built of few files (first-table.cmake), so
// scenarios/quickstart.sh builds it first.
#include "analysis/closed-form/thesis-table.h"
#include "helper/plain-world.h"

#include <exception>
#include <iostream>

namespace
{

double
MeanPut(const etcdlab::Scenario& scenario)
{
    etcdlab::PlainWorld world(scenario);
    world.Run();
    etcdlab::Duration sum{0};
    for (const auto& request : world.GetClients().front()->Records())
    {
        if (request.outcome != "ok")
        {
            throw etcdlab::RunError(scenario.name + ": a put failed: " + request.outcome.Text());
        }
        sum += request.warmup ? etcdlab::Duration(0) : request.end - request.start;
    }
    return etcdlab::Milliseconds(sum) / static_cast<double>(scenario.workload.count);
}

} // namespace

int
main()
{
    try
    {
        std::cout << etcdlab::QuickstartTable(etcdlab::QuickstartScenarios(), MeanPut);
        return 0;
    }
    catch (const std::exception& error)
    {
        std::cerr << error.what() << "\n";
        return 1;
    }
}
