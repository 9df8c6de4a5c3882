// SPDX-License-Identifier: GPL-2.0-only
// etcdlab ladder: shows one request of a run, message by message.
#include "analysis/app/cli/commands.h"
#include "analysis/app/cli/print-first.h"
#include "analysis/output/ladder/netanim.h"
#include "analysis/output/ladder/trace.h"
#include "analysis/output/output-kinds.h"
#include "analysis/results/summary.h"
#include "analysis/study/simulator/run-logged.h"
#include "helper/scenario/read-scenario.h"
#include "model/base/json-text.h"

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
    study::Shorthand shorthand;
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
    const auto scenario = ReadWithOptions(options.file, options.settings, options.shorthand);
    PrintWarnings({scenario});
    OutputFile svg{options.svg, output::LADDER_SVG};
    OutputFile trace{options.trace, output::PERFETTO_TRACE};
    OutputFile film{options.netanim, output::NETANIM_FILM};
    CheckOutputs({svg, trace, film});
    const auto run = study::RunLogged(scenario);
    const auto ladder =
        output::MakeLadder(study::ChooseRequest(run.result.requests, options.request),
                           run.result.requests,
                           scenario.Nodes(),
                           run.messages,
                           run.syncs,
                           options.all,
                           scenario.Quorum());
    svg.text = [&] { return output::LadderSvg(ladder); };
    trace.text = [&] {
        return EncodeJson(output::TraceJson(
                   scenario.Nodes(), run.result.requests, run.messages, run.syncs, run.work)) +
               "\n";
    };
    film.text = [&] {
        return output::NetAnimXml(scenario, run.result.facts, run.messages, options.all);
    };
    const auto print = [&] {
        if (options.json)
        {
            PrintJson(output::LadderJson(ladder));
            return;
        }
        PrintSums(output::LadderText(ladder));
    };
    PrintThenWrite(print, [&] { WriteOutputs({svg, trace, film}); });
}

} // namespace

void
AddLadderCommand(CLI::App& app)
{
    auto options = std::make_shared<LadderOptions>();
    auto* command =
        AddCommand(app,
                   {"ladder",
                    "Show one request as a sequence diagram of messages and fsyncs",
                    {{"The slowest request, also as a picture",
                      "etcdlab ladder baseline --request slowest --svg ladder.svg"},
                     {"The whole run, for Perfetto", "etcdlab ladder lan --trace trace.json"}},
                    "The scenario is simulated first.",
                    SCENARIO_FORMAT});
    AddScenarioArgument(*command, options->file);
    AddShorthandOptions(*command, options->shorthand);
    AddSetOption(*command, options->settings);
    command
        ->add_option("-r,--request",
                     options->request,
                     "The first or slowest measured request, or a number from requests.csv [first]")
        ->type_name("first|slowest|N")
        ->check(study::CheckRequest);
    command->add_flag("-a,--all",
                      options->all,
                      "Also show the messages of other requests, heartbeats, PINGs and probes");
    AddOutputOption(
        *command, "--svg", options->svg, "Also draw the diagram into this file", "FILE");
    AddOutputOption(*command,
                    "--trace",
                    options->trace,
                    "Write the whole run for Perfetto or chrome://tracing",
                    "FILE");
    AddOutputOption(*command,
                    "--netanim",
                    options->netanim,
                    "Write the whole run as an animation for ns-3's NetAnim",
                    "FILE");
    AddForceOption(*command);
    AddJsonOption(*command, options->json);
    command->callback([options] { DrawLadder(*options); });
}

} // namespace etcdlab::app
