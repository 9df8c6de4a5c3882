// SPDX-License-Identifier: GPL-2.0-only
// etcdlab change: makes changes to a scenario, by the same rules as the page.
#include "analysis/study/change/change.h"

#include "analysis/app/cli/commands.h"
#include "analysis/yaml/scenario-file.h"
#include "helper/scenario/document-format.h"
#include "helper/scenario/layers.h"
#include "model/base/json-text.h"
#include "model/base/output-file.h"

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

constexpr std::string_view CHANGE_FORMAT = R"(Changes:
  crash, pause, cut-off, slow-disk   member=NAME at=TIME [for=TIME]
  move-leader                        member=NAME at=TIME
  site-loss                          site=NAME at=TIME [for=TIME]
  end-fault                          fault=INDEX [at=TIME]
  move-fault                         fault=INDEX at=TIME
  drop-fault                         fault=INDEX
  round-trip                         ends=NODE,NODE rtt=TIME, or with ends=SITE,SITE
  links-by-site
  add-member, add-api-server         [site=SITE] or [round_trips.NODE=TIME ...]
  remove                             node=NAME
  proxy                              where=nowhere|beside|apart [round_trips.NODE=TIME ...]
  load                               of=writes|reads|both
  set                                path=PATH value=VALUE
)";

void
ChangeScenarioFile(const ChangeOptions& options)
{
    auto scenario = ReadScenarioFile(options.file);
    const OutputFile file{options.out, EditedByPeople};
    CheckOutputs({file});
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
    WriteOutput(file,
                HasYamlExtension(options.out) ? DocumentText(DecodeOrderedJson(text), options.out)
                                              : text);
}

} // namespace

void
AddChangeCommand(CLI::App& app)
{
    auto options = std::make_shared<ChangeOptions>();
    auto* command = AddCommand(
        app,
        {"change",
         "Edit a scenario: add or remove a node, a proxy or a fault",
         {{"Add a leader proxy, and crash e2 for 6 s",
           "etcdlab change baseline proxy where=beside crash member=e2 at=5s for=6s --out "
           "new.yaml"}},
         "The new scenario includes everything that the old one extends, and has no comments.",
         CHANGE_FORMAT});
    AddScenarioArgument(*command, options->file);
    command
        ->add_option(
            "changes", options->words, "The name of each change, followed by its KEY=VALUE pairs")
        ->required();
    AddOutputOption(*command,
                    "-o,--out",
                    options->out,
                    "Write the scenario to this file [standard output]",
                    "FILE");
    AddForceOption(*command);
    command->callback([options] { ChangeScenarioFile(*options); });
}

} // namespace etcdlab::app
