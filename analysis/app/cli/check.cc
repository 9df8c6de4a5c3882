// SPDX-License-Identifier: GPL-2.0-only
// etcdlab check: checks scenarios without running them.
#include "analysis/app/cli/commands.h"
#include "analysis/results/numbers/text.h"
#include "analysis/study/advise/advise.h"
#include "analysis/study/simulator/ns3-simulator.h"
#include "helper/scenario/checks.h"
#include "helper/scenario/read-scenario.h"
#include "model/base/json-text.h"

#include <nlohmann/json.hpp>

#include <iostream>
#include <memory>

namespace etcdlab::app
{

namespace
{

struct CheckOptions
{
    std::vector<std::string> files;
    std::vector<std::string> settings;
    study::Shorthand shorthand;
    bool effective = false;
    bool json = false;
};

Scenario
ReadRunnable(const std::string& file, const CheckOptions& options)
{
    auto scenario = ReadWithOptions(file, options.settings, options.shorthand);
    try
    {
        CheckRunSize(scenario);
    }
    catch (const InputError& error)
    {
        throw InputError(file, error.Problem());
    }
    return scenario;
}

std::vector<std::string>
WarningsOf(const Scenario& scenario)
{
    auto warnings = ScenarioWarnings(scenario);
    if (const auto order = study::MessageOrderWarning(scenario, study::Ns3Simulator());
        !order.empty())
    {
        warnings.push_back(order);
    }
    return warnings;
}

nlohmann::ordered_json
CheckedJson(const std::string& file, const Scenario& scenario, bool effective)
{
    nlohmann::ordered_json json = {{"file", file},
                                   {"scenario", scenario.name},
                                   {"members", scenario.topology.members},
                                   {"api_servers", scenario.ClientNodes()},
                                   {"links", scenario.AllLinks().size()},
                                   {"leader", scenario.leader},
                                   {"warnings", WarningsOf(scenario)}};
    if (effective)
    {
        json["effective"] = DecodeOrderedJson(EffectiveScenario(scenario));
    }
    return json;
}

void
Check(const CheckOptions& options)
{
    if (options.json)
    {
        auto json = nlohmann::ordered_json::array();
        for (const auto& file : options.files)
        {
            json.push_back(CheckedJson(file, ReadRunnable(file, options), options.effective));
        }
        PrintJson(json);
        return;
    }
    for (const auto& file : options.files)
    {
        const auto scenario = ReadRunnable(file, options);
        for (const auto& warning : WarningsOf(scenario))
        {
            std::cerr << file << ": warning: " << warning << "\n";
        }
        if (options.effective)
        {
            std::cout << EffectiveScenario(scenario);
            continue;
        }
        std::cout << file << ": ok: " << SpokenCount(scenario.topology.members.size(), "member")
                  << ", " << SpokenCount(scenario.ClientNodes().size(), "API server") << ", "
                  << SpokenCount(scenario.AllLinks().size(), "link") << ", "
                  << (scenario.leader.empty() ? "no stated leader" : "leader " + scenario.leader)
                  << "\n";
    }
}

} // namespace

void
AddCheckCommand(CLI::App& app)
{
    auto options = std::make_shared<CheckOptions>();
    auto* command =
        AddCommand(app,
                   {"check",
                    "Check scenarios without running them",
                    {{"", "etcdlab check cluster.yaml"},
                     {"See all defaults", "etcdlab check lan --effective"}},
                    "An invalid scenario gives exit code 2, and a message with the file and line.",
                    SCENARIO_FORMAT});
    command
        ->add_option("scenarios", options->files, "Scenario files, or names of built-in scenarios")
        ->type_name("SCENARIO")
        ->required();
    AddShorthandOptions(*command, options->shorthand);
    AddSetOption(*command, options->settings);
    command->add_flag(
        "--effective", options->effective, "Print the scenario with all its defaults");
    AddJsonOption(*command, options->json);
    command->callback([options] { Check(*options); });
}

} // namespace etcdlab::app
