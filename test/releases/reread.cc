// SPDX-License-Identifier: GPL-2.0-only
// Prints what the readers make of a saved result, as a JSON object with the text of each file: reread DIRECTORY
#include "analysis/report/run/reported-run.h"
#include "analysis/results/files/result-tables.h"
#include "helper/scenario/read-scenario.h"
#include "model/base/json-text.h"

#include <iostream>

int
main(int /*argc*/, char** argv)
{
    using namespace etcdlab;
    const auto run = report::ReadReportedRun(argv[1]);
    nlohmann::json files = {{"summary.json", SummaryText(run.summary)},
                            {"scenario.json", EffectiveScenario(run.scenario.value())},
                            {"requests.csv", RequestsCsv(run.requests)},
                            {"members.csv", MembersCsv(run.samples)},
                            {"lines.csv", LinesCsv(run.lines)},
                            {"pods.csv", kube::PodsCsv(run.pods, Duration{0})}};
    for (const auto& other : run.replications)
    {
        files["seed-" + std::to_string(other.facts.seed) + "/summary.json"] = SummaryText(other);
    }
    std::cout << EncodeJson(files) << "\n";
}
