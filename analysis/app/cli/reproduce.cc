// SPDX-License-Identifier: GPL-2.0-only
// etcdlab reproduce: repeats the thesis' comparison, beside simulated and measured latencies.
#include "analysis/app/cli/commands.h"
#include "analysis/run/reproduce.h"

#include <memory>

namespace etcdlab::app
{

namespace
{

struct ReproduceOptions
{
    std::string directory = "results";
};

} // namespace

void
AddReproduceCommand(CLI::App& app)
{
    auto options = std::make_shared<ReproduceOptions>();
    auto* command =
        app.add_subcommand("reproduce", "Run the thesis' comparison and print its table");
    command->add_option("--source")->group(""); // of 0.1.0: accepted, ignored and hidden
    command->add_option("-o,--out", options->directory, "directory for the results [results]");
    command->footer("Simulates the scenarios baseline and optimised in both accountings and "
                    "puts them beside\n"
                    "the thesis' arithmetic and what real etcd 3.4.23 took on the same links.");
    command->callback([options] { Reproduce(options->directory); });
}

} // namespace etcdlab::app
