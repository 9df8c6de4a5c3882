// SPDX-License-Identifier: GPL-2.0-only
// etcdlab ladder: shows one request of a run, message by message.
#include "analysis/app/cli/commands.h"
#include "analysis/output/ladder/netanim.h"
#include "analysis/output/ladder/trace.h"
#include "analysis/results/print-first.h"
#include "analysis/results/summary.h"
#include "analysis/study/simulator/run-logged.h"
#include "helper/scenario/read-scenario.h"

#include <iostream>
#include <memory>

namespace etcdlab::app
{

namespace
{

struct LadderOptions
{
    std::string file;
    std::vector<std::string> settings;
    std::string request = "first";
    bool all = false;
    std::string svg;
    std::string trace;
    std::string netanim;
    bool json = false;
};

void
DrawLadder(const LadderOptions& options)
{
    const auto scenario = ReadScenarioFile(options.file, options.settings);
    PrintWarnings({scenario});
    for (const auto& file : {options.svg, options.trace, options.netanim})
    {
        TryPlace(file);
    }
    const auto run = study::RunLogged(scenario);
    const auto ladder = output::MakeLadder(study::ChooseRequest(run.result.requests, options.request),
                                   run.result.requests,
                                   scenario.Nodes(),
                                   run.messages,
                                   run.syncs,
                                   options.all);
    const auto write = [&] {
        if (!options.svg.empty())
        {
            WriteFileAtomically(options.svg, output::LadderSvg(ladder));
        }
        if (!options.trace.empty())
        {
            WriteFileAtomically(
                options.trace,
                output::TraceJson(scenario.Nodes(), run.result.requests, run.messages, run.syncs, run.work)
                        .dump() +
                    "\n");
        }
        if (!options.netanim.empty())
        {
            WriteFileAtomically(options.netanim,
                                output::NetAnimXml(scenario, run.result.facts, run.messages, options.all));
        }
    };
    const auto print = [&] {
        if (options.json)
        {
            PrintJson(output::LadderJson(ladder));
            return;
        }
        std::cout << output::LadderText(ladder);
    };
    PrintThenWrite(print, write);
}

} // namespace

void
AddLadderCommand(CLI::App& app)
{
    auto options = std::make_shared<LadderOptions>();
    auto* command =
        app.add_subcommand("ladder", "One request of a run, message by message and sync by sync");
    command
        ->add_option(
            "scenario", options->file, "scenario file (JSON), or a shipped one's name; it is run")
        ->required();
    AddSetOption(*command, options->settings);
    command
        ->add_option(
            "-r,--request",
            options->request,
            "which one: first or slowest of those measured, or its number in requests.csv [first]")
        ->check(study::CheckRequest);
    command->add_flag("-a,--all",
                      options->all,
                      "also what other requests send meanwhile, and heartbeats, PINGs, probes");
    command->add_option("--svg", options->svg, "draw it into this file, too");
    command->add_option("--trace",
                        options->trace,
                        "write the whole run into this file, for Perfetto or chrome://tracing");
    command->add_option("--netanim",
                        options->netanim,
                        "write the whole run into this file, for ns-3's NetAnim to play");
    AddJsonOption(*command, options->json);
    command->footer("  etcdlab ladder baseline --request slowest --svg ladder.svg\n"
                    "  etcdlab ladder lan --trace trace.json");
    command->callback([options] { DrawLadder(*options); });
}

} // namespace etcdlab::app
