// SPDX-License-Identifier: GPL-2.0-only
// etcdlab schema: prints the JSON Schema of scenarios.
#include "analysis/app/cli/commands.h"
#include "analysis/results/result-key.h"
#include "helper/scenario/read-profile.h"
#include "helper/schema/scenario-reference.h"

#include <iostream>
#include <memory>

namespace etcdlab::app
{

void
AddSchemaCommand(CLI::App& app)
{
    auto* command = app.add_subcommand("schema", "Print the JSON Schema of scenario files");
    command->footer("Editors that know the schema complete keys and show their meaning:\n\n"
                    "  etcdlab schema > etcdlab.schema.json\n"
                    "  etcdlab schema --reference > reference.md\n"
                    "  etcdlab schema --profiles > profile.schema.json");
    auto profiles = std::make_shared<bool>(false);
    auto reference = std::make_shared<bool>(false);
    auto* ofProfiles =
        command->add_flag("--profiles", *profiles, "that of workload profiles instead");
    command->add_flag("--reference", *reference, "the keys as a page of Markdown instead")
        ->excludes(ofProfiles);
    auto results = std::make_shared<bool>(false);
    command->add_flag("--results", *results, "the figures and columns of results instead");
    command->callback([profiles, reference, results] {
        if (*results)
        {
            if (*profiles || *reference) // not excludes(): the help would list several in any order
            {
                throw CLI::ExcludesError("--results", *profiles ? "--profiles" : "--reference");
            }
            std::cout << FiguresPage();
            return;
        }
        const auto schema = *profiles ? ProfileSchema() : ScenarioSchema();
        std::cout << (*reference ? ScenarioReference(schema) : schema);
    });
}

} // namespace etcdlab::app
