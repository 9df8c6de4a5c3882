// SPDX-License-Identifier: GPL-2.0-only
// etcdlab trust: compares all measured figures with simulated ones.
#include "analysis/command/commands.h"
#include "analysis/emulate/isolated-process.h"
#include "analysis/emulate/measure-again.h"
#include "analysis/results/summary.h"
#include "analysis/trust/observe.h"
#include "analysis/trust/trust-page.h"
#include "helper/scenario/shipped.h"
#include "model/base/contains.h"
#include "model/base/errors.h"
#include "model/base/nearest.h"

#include <iostream>
#include <memory>

namespace etcdlab
{

namespace
{

struct TrustOptions
{
    std::string output;
    std::uint64_t trials = 1000;
    std::string measure; //!< names of reference files, with commas; "all"; empty: simulate only
};

/// Measure with real etcd what was measured before.
std::string
MeasurePage(const TrustOptions& options)
{
    const auto references = ReadReferences(ShippedDirectory() / "reference");
    std::vector<std::string> names;
    for (const auto& reference : references)
    {
        names.push_back(reference.name);
    }
    if (options.measure != "all" && !Contains(names, options.measure))
    {
        throw InputError("--measure: " + UnknownName(options.measure, names));
    }
    const auto programs = FindPrograms("");
    const auto place = GoOnIsolated("/var/tmp");
    const auto costs =
        MeasureMachine(ReadForEtcd("baseline", {}, programs), {programs, place / "idle"});
    std::string page = CostsText(costs) + "\n";
    for (const auto& reference : references)
    {
        if (options.measure == "all" || options.measure == reference.name)
        {
            page += MeasureAgain(reference, {programs, place / "run"}, costs);
        }
    }
    return page;
}

std::string
MakePage(const TrustOptions& options)
{
    Observatory observatory(options.trials);
    const auto observe = [&](const Observation& what) -> const nlohmann::json& {
        return observatory.Observe(what);
    };
    const auto references = ReadReferences(ShippedDirectory() / "reference");
    return TrustPage(
        references,
        {.reference = [&](const auto& group) { return ReferenceTable(group, observe); },
         .leaderLoss =
             [&](const auto& version) {
                 return LeaderLossTable(observatory.LeaderLosses(version));
             },
         .leadership =
             [&](const auto& version) {
                 std::vector<std::pair<Duration, std::vector<Leadership>>> byRtt;
                 for (const auto rtt : TrustRoundTrips())
                 {
                     byRtt.emplace_back(rtt, observatory.Leaderships(version, rtt));
                 }
                 return LeadershipTable(byRtt);
             }});
}

} // namespace

void
AddTrustCommand(CLI::App& app)
{
    auto options = std::make_shared<TrustOptions>();
    auto* command =
        app.add_subcommand("trust", "Compare every measured figure with what is simulated");
    command->add_option("--source")->group(""); // of 0.1.0: accepted, ignored and hidden
    command->add_option("--output", options->output, "write the page into a file");
    command->add_option("--trials", options->trials, "how often a leader is killed [1000]")
        ->check(CLI::Range(std::uint64_t{1}, std::uint64_t{1'000'000}));
    command
        ->add_option("--measure",
                     options->measure,
                     "measure a reference file's figures again with this machine's etcd; \"all\": "
                     "those of every file")
        ->type_name("NAME");
    command->footer("Prints a page (Markdown): every figure that was measured on real systems "
                    "beside the simulated one,\n"
                    "what the death of a leader costs, and at which round-trip time default timers "
                    "fail. Takes some\n"
                    "minutes. In a clone, to renew the page that is there:\n\n"
                    "  etcdlab trust --output analysis/trust/how-far-to-trust-it.md");
    command->callback([options] {
        TryPlace(options->output);
        const auto page = options->measure.empty() ? MakePage(*options) : MeasurePage(*options);
        if (options->output.empty())
        {
            std::cout << page;
            return;
        }
        try
        {
            WriteFileAtomically(options->output, page);
        }
        catch (const FileError&)
        {
            std::cout << page; // it took minutes
            throw;
        }
    });
}

} // namespace etcdlab
