// SPDX-License-Identifier: GPL-2.0-only
// etcdlab trust: compares all measured figures with simulated ones.
#include "analysis/app/cli/commands.h"
#include "analysis/output/output-kinds.h"
#include "analysis/output/renderers.h"
#include "analysis/real/emulate/measure-again.h"
#include "analysis/report/emulation-report.h"
#include "analysis/report/trust-page.h"
#include "analysis/study/simulator/ns3-simulator.h"
#include "model/base/file.h"

#include <iostream>
#include <memory>

namespace etcdlab::app
{

namespace
{

struct TrustOptions
{
    std::string output;
    std::uint64_t trials = 1000;
    std::string measure; //!< names of reference files, with commas; "all"; empty: simulate only
};

} // namespace

void
AddTrustCommand(CLI::App& app)
{
    auto options = std::make_shared<TrustOptions>();
    auto* command = AddCommand(
        app,
        {"trust",
         "Compare the model with all measurements of real clusters",
         {{"", "etcdlab trust --output validation.md"}},
         "It prints the manual's page of validation data as Markdown, which takes a few minutes."});
    AddOutputOption(*command,
                    "--output",
                    options->output,
                    "Write the results to this Markdown file [standard output]",
                    "FILE");
    AddForceOption(*command);
    command->add_option("--trials", options->trials, "Number of simulated leader crashes [1000]")
        ->check(CLI::Range(std::uint64_t{1}, std::uint64_t{1'000'000}));
    command
        ->add_option(
            "--measure",
            options->measure,
            "Repeat the measurements of this reference file, or `all`, with the installed etcd")
        ->type_name("NAME");
    command->callback([options] {
        const OutputFile file{options->output, output::VALIDATION_PAGE};
        CheckOutputs({file});
        const auto page = output::MarkdownText(
            options->measure.empty()
                ? report::ObservedTrustPage({options->trials, study::Ns3Simulator()})
                : report::RemeasuredDocument(
                      real::MeasureShippedAgain(options->measure, PrintWarning)));
        if (options->output.empty())
        {
            std::cout << page;
            return;
        }
        try
        {
            WriteOutput(file, page);
        }
        catch (const FileError&)
        {
            std::cout << page; // it took minutes
            throw;
        }
    });
}

} // namespace etcdlab::app
