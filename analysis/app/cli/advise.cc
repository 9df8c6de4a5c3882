// SPDX-License-Identifier: GPL-2.0-only
// etcdlab advise: which cluster to build.
#include "analysis/study/advise/advise.h"

#include "analysis/app/cli/commands.h"
#include "analysis/run/run-scenario.h"
#include "analysis/study/simulator/ns3-simulator.h"
#include "helper/scenario/document.h"
#include "helper/scenario/shipped.h"
#include "model/base/errors.h"

#include <memory>

namespace etcdlab::app
{

namespace
{

/// Timers are for a scenario, or for a table. Everything else is for a plan or a table.
std::filesystem::path
InputFile(const study::AdviseOptions& options)
{
    if (options.timers.asked)
    {
        try
        {
            return FileCalled(options.label, "plan");
        }
        catch (const InputError&)
        {
            return FileCalled(options.label, "scenario");
        }
    }
    return FileCalled(options.label, "plan");
}

} // namespace

void
AddAdviseCommand(CLI::App& app)
{
    auto options = std::make_shared<study::AdviseOptions>();
    auto* command = app.add_subcommand(
        "advise", "Which cluster to build: what it survives, and what a write costs there");
    command
        ->add_option("plan",
                     options->label,
                     "a table of round-trip times between sites, or a plan of choices (JSON); or a "
                     "shipped one's name")
        ->required();
    command->add_option("--members", options->placement.members, "of a table: members to place [3]")
        ->check(CLI::Range(1, 9));
    command
        ->add_option("--api-server",
                     options->apiServers,
                     "of a table: a site with an API server (repeatable), or all [one beside each "
                     "member]")
        ->type_name("SITE")
        ->take_all()
        ->expected(1);
    command
        ->add_option("--with", options->question.with, "of a table: a site that must have a member")
        ->type_name("SITE");
    command
        ->add_option("--topology",
                     options->placement.topology,
                     "of a table: stacked, where each API server uses the member beside it, or "
                     "external, where they use all members [stacked if most members stand at sites "
                     "with API servers]")
        ->check(CLI::IsMember({"stacked", "external"}));
    command
        ->add_option("--price-per-gb",
                     options->placement.pricePerGb,
                     "of a table: what traffic between sites costs, in US dollars")
        ->check(CLI::NonNegativeNumber);
    command
        ->add_option("--survive",
                     options->placement.survives,
                     "of a table: what may be lost while writes go on: site, or member [site]")
        ->transform(CLI::CheckedTransformer(std::map<std::string, study::Survives>{
            {"site", study::Survives::SITE}, {"member", study::Survives::MEMBER}}));
    command->add_option("--operation", options->question.operation, "whose latency counts [put]");
    command->add_flag("--all",
                      options->question.all,
                      "simulate every choice that is shown with its losses, and clients' troubles; "
                      "--keep and --json do so, too");
    auto* keep = command->add_option("-k,--keep", options->question.keep, "choices to show [10]")
                     ->check(CLI::Range(1, 10'000));
    command
        ->add_option("-n,--replications",
                     options->question.replications,
                     "runs of each, with consecutive seeds [3]")
        ->check(CLI::Range(1, 10'000));
    auto* timers = command->add_flag("--timers",
                                     options->timers.asked,
                                     "find heartbeat interval and election timeout instead, for a "
                                     "scenario or the best placement");
    command
        ->add_option("--false-elections",
                     options->timers.spuriousElections,
                     "of --timers: so many a month are allowed [1]")
        ->check(CLI::PositiveNumber)
        ->needs(timers);
    command
        ->add_option("--picture",
                     options->timers.picture,
                     "of --timers: draw the trade-off, as NAME.pdf and NAME.svg")
        ->type_name("NAME")
        ->needs(timers);
    AddProxyRestartOption(*command, options->proxyRestart);
    command->add_option("-o,--out", options->output, "a file for the best choice's scenario");
    AddJsonOption(*command, options->json);
    AddSetOption(*command, options->settings);
    command->add_option("-j,--jobs", options->jobs, "runs at a time [one for each core]")
        ->check(CLI::Range(1, 1024));
    command->footer(
        "Every choice is judged by quorum arithmetic and the closed form; the best three are "
        "simulated, "
        "each with every\n"
        "leader, and with the loss of each site. A plan has a scenario and axes, as a sweep's.\n\n"
        "  etcdlab advise regions\n"
        "  etcdlab advise regions --members 5 --api-server frankfurt --out best.json\n"
        "  etcdlab advise where-to-lead\n"
        "  etcdlab advise lan --timers --set default_link.loss=0.1%");
    command->callback([options, keep] {
        options->question.all = options->question.all || options->json || keep->count() > 0;
        options->label = InputFile(*options).string();
        options->content = ReadInputFile(options->label);
        PrepareRuns();
        options->timers.asked ? study::AdviseOnTimers(*options, study::Ns3Simulator())
                              : study::Advise(*options, study::Ns3Simulator());
    });
}

} // namespace etcdlab::app
