// SPDX-License-Identifier: GPL-2.0-only
// etcdlab schema: prints the JSON Schema of scenarios.
#include "analysis/app/cli/commands.h"
#include "analysis/results/result-key.h"
#include "analysis/results/warnings/warnings.h"
#include "helper/attribute-reference.h"
#include "helper/scenario/read-profile.h"
#include "helper/schema/scenario-reference.h"

#include <iostream>
#include <memory>

namespace etcdlab::app
{

void
AddSchemaCommand(CLI::App& app)
{
    auto* command = AddCommand(
        app,
        {"schema",
         "Print the JSON Schema of scenarios, or a reference of their keys",
         {{"For an editor, which can then complete keys", "etcdlab schema > etcdlab.schema.json"},
          {"Look a key up", "etcdlab schema --reference | grep election_timeout"}}});
    auto profiles = std::make_shared<bool>(false);
    auto reference = std::make_shared<bool>(false);
    auto* ofProfiles = command->add_flag(
        "--profiles", *profiles, "Describe workload profiles instead of scenarios");
    command->add_flag("--reference", *reference, "Print the keys as Markdown")
        ->excludes(ofProfiles);
    auto results = std::make_shared<bool>(false);
    command->add_flag("--results", *results, "Print the keys and columns of results as Markdown");
    auto attributes = std::make_shared<bool>(false);
    command->add_flag(
        "--attributes", *attributes, "Print the ns-3 attributes and trace sources as Markdown");
    command->callback([profiles, reference, results, attributes] {
        if (*attributes)
        {
            if (*profiles || *reference || *results)
            {
                throw CLI::ExcludesError("--attributes",
                                         *profiles    ? "--profiles"
                                         : *reference ? "--reference"
                                                      : "--results");
            }
            std::cout << AttributeReference();
            return;
        }
        if (*results)
        {
            if (*profiles || *reference) // not excludes(): the help would list several in any order
            {
                throw CLI::ExcludesError("--results", *profiles ? "--profiles" : "--reference");
            }
            std::cout << FiguresPage() << WarningsSection();
            return;
        }
        const auto schema = *profiles ? ProfileSchema() : ScenarioSchema();
        std::cout << (*reference ? ScenarioReference(schema) : schema);
    });
}

} // namespace etcdlab::app
