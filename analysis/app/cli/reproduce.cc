// SPDX-License-Identifier: GPL-2.0-only
// etcdlab reproduce: repeats the thesis' comparison, beside simulated and measured latencies.
#include "analysis/run/reproduce.h"

#include "analysis/app/cli/commands.h"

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
    auto* command = AddCommand(
        app,
        {"reproduce",
         "Compare round robin with a leader proxy: a thesis' arithmetic, simulated and measured",
         {{"", "etcdlab reproduce"}},
         "It simulates the scenarios baseline and optimised, both with etcd's protocol and with "
         "the thesis' simpler model of a forwarded write. The table also shows what real etcd "
         "3.4.23 took on the same links."});
    command->add_option("--source")->group(""); // of 0.1.0: accepted, ignored and hidden
    AddOutputOption(
        *command, "-o,--out", options->directory, "Directory for the results [results]", "DIR");
    AddForceOption(*command);
    command->callback([options] { Reproduce(options->directory); });
}

} // namespace etcdlab::app
