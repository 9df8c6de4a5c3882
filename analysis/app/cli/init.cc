// SPDX-License-Identifier: GPL-2.0-only
// etcdlab init: writes a starter scenario.
#include "analysis/app/cli/commands.h"
#include "analysis/output/text.h"
#include "analysis/results/files/save-run.h"
#include "analysis/study/advise/starter.h"
#include "helper/scenario/read-scenario.h"
#include "model/base/output-file.h"

#include <iostream>
#include <memory>

namespace etcdlab::app
{
namespace
{

struct InitOptions : study::StarterOptions
{
    std::string out = "cluster.yaml";
};

void
Init(const InitOptions& options)
{
    const auto text = study::StarterText(options, options.out, PrintWarning);
    const auto scenario = ReadScenarioText(text, options.out);
    WriteOutput({options.out, EditedByPeople}, text);
    PrintWarnings({scenario});
    Print({.headline = {fmt::format("Wrote {}, with {} ({}) and {}.",
                                    options.out,
                                    SpokenCount(scenario.topology.members.size(), "etcd member"),
                                    output::Join(scenario.topology.members, ", "),
                                    SpokenCount(scenario.ClientNodes().size(), "API server"))}});
    PrintNext({"etcdlab run " + ShellWord(options.out)});
}

} // namespace

void
AddInitCommand(CLI::App& app)
{
    auto options = std::make_shared<InitOptions>();
    auto* command =
        AddCommand(app,
                   {"init",
                    "Write a short scenario file to start from",
                    {{"Three regions, as an example to edit", "etcdlab init"},
                     {"Your own regions, by their round-trip times",
                      "etcdlab init --rtt fra-lon=15ms --rtt fra-nyc=85ms --rtt lon-nyc=72ms"},
                     {"Three sites from a table of RTTs",
                      "etcdlab init rtt.csv --site fra --site lon --site nyc"},
                     {"A copy of a built-in scenario", "etcdlab init lan --out lan.yaml"}},
                    "Each site gets one node with an etcd member and an API server. If you have "
                    "not chosen the sites yet, `etcdlab advise` ranks the variants.",
                    RTT_TABLE_FORMAT});
    auto* source =
        command->add_option("source", options->source, "A built-in scenario, or a table of RTTs")
            ->type_name("SCENARIO");
    AddRepeatable(*command,
                  "--rtt",
                  options->rtts,
                  "The RTT between two sites. If their names contain hyphens, write A,B=TIME")
        ->type_name("A-B=TIME")
        ->excludes(source);
    AddRepeatable(
        *command, "--site", options->sites, "A site of the table that gets a member [all, up to 5]")
        ->type_name("SITE")
        ->needs(source);
    AddOutputOption(*command,
                    "-o,--out",
                    options->out,
                    "The file to write, as YAML or JSON [cluster.yaml]",
                    "FILE");
    AddForceOption(*command);
    command->callback([options] { Init(*options); });
}

} // namespace etcdlab::app
