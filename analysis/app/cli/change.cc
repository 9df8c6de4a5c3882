// SPDX-License-Identifier: GPL-2.0-only
// etcdlab change: makes changes to a scenario, by the same rules as the page.
#include "analysis/study/change/change.h"

#include "analysis/app/cli/commands.h"
#include "helper/scenario/layers.h"
#include "model/base/file.h"

#include <iostream>
#include <memory>

namespace etcdlab::app
{

namespace
{

struct ChangeOptions
{
    std::string file;
    std::vector<std::string> words;
    std::string out;
};

constexpr const char* CHANGE_FOOTER = R"(Changes:
    crash, pause, cut-off, slow-disk   member=NAME at=TIME [for=TIME]
    move-leader                        member=NAME at=TIME
    site-loss                          site=NAME at=TIME [for=TIME]
    end-fault                          fault=INDEX [at=TIME]
    move-fault                         fault=INDEX at=TIME
    drop-fault                         fault=INDEX
    round-trip                         ends=NODE,NODE rtt=TIME
    add-member, add-api-server         [round_trips.NODE=TIME ...]
    remove                             node=NAME
    proxy                              where=nowhere|beside|apart [round_trips.NODE=TIME ...]
    load                               of=writes|reads|both
    set                                path=PATH value=VALUE

The new scenario extends nothing, and has no comments.

  etcdlab change baseline proxy where=beside crash member=e2 at=5s for=6s)";

void
ChangeScenarioFile(const ChangeOptions& options)
{
    auto scenario = ReadScenarioFile(options.file);
    TryPlace(options.out);
    std::vector<std::string> assumed;
    const auto text = study::ChangedScenario(LoadLayers(options.file),
                                             std::move(scenario),
                                             study::ChangesInWords(options.words),
                                             study::NamingFiles::ALLOWED,
                                             &assumed);
    assumed.erase(std::unique(assumed.begin(), assumed.end()), assumed.end());
    std::ranges::for_each(assumed, PrintWarning);
    if (options.out.empty())
    {
        std::cout << text;
        return;
    }
    WriteFileAtomically(options.out, text);
}

} // namespace

void
AddChangeCommand(CLI::App& app)
{
    auto options = std::make_shared<ChangeOptions>();
    auto* command = app.add_subcommand(
        "change", "Make a new scenario: remove a member, add a proxy, let a member die");
    command->add_option("scenario", options->file, "scenario file (JSON), or a shipped one's name")
        ->required();
    command->add_option("changes", options->words, "each change's name, then its KEY=VALUE")
        ->required();
    command->add_option(
        "-o,--out", options->out, "write the new scenario to this file, and print nothing");
    command->footer(CHANGE_FOOTER);
    command->callback([options] { ChangeScenarioFile(*options); });
}

} // namespace etcdlab::app
