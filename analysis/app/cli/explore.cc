// SPDX-License-Identifier: GPL-2.0-only
// etcdlab explore: a page on which a cluster can be changed, watched and broken.
#include "analysis/app/cli/commands.h"
#include "analysis/app/server/built-page.h"
#include "analysis/app/server/explorer.h"
#include "analysis/app/server/page-scenario.h"
#include "analysis/app/server/page-server.h"
#include "analysis/process/subprocess.h"
#include "analysis/study/advise/alternatives.h"
#include "helper/scenario/document.h"
#include "helper/scenario/read-scenario.h"
#include "helper/scenario/shipped.h"
#include "model/base/file.h"

#include <cstdlib>
#include <filesystem>
#include <iostream>
#include <memory>
#include <optional>
#include <regex>
#include <tuple>
#include <unistd.h>

namespace etcdlab::app
{

namespace
{

struct ExploreOptions
{
    std::string file;
    std::vector<std::string> settings;
    std::string listen = "127.0.0.1";
    std::uint16_t port = 0;
    bool quiet = false;
    std::optional<std::string> save; //!< file for the page; none: serve it
};

/// What the page begins with.
struct PageStart
{
    Scenario scenario;
    StartSites sites = {};
};

/// A table of round trips, and members at those of its sites where a write is quickest by formula.
PageStart
StartOfTable(const ExploreOptions& options, const std::string& table)
{
    study::AdviceInput input{.label = options.file, .content = table, .settings = options.settings};
    const auto alternatives =
        study::AlternativesOfTable(study::ReadRttMatrix(table, options.file), input);
    return {study::BestByFormula(alternatives, "put").scenario, {table, options.settings}};
}

/// The file of a scenario, of results or of a table.
std::filesystem::path
FileToExplore(const std::string& name)
{
    if (std::filesystem::is_directory(name))
    {
        return std::filesystem::path(name) / "scenario.json";
    }
    const auto plans = ShippedFiles("plan");
    const auto plan = plans.find(name);
    const bool shippedTable = plan != plans.end() && plan->second.extension() == ".csv" &&
                              !ShippedFiles("scenario").contains(name);
    return FileCalled(name, shippedTable ? "plan" : "scenario");
}

PageStart
StartOf(const ExploreOptions& options)
{
    if (options.file.empty())
    {
        return {FirstScenario(options.settings)};
    }
    const auto file = FileToExplore(options.file);
    const auto content = ReadInputFile(file);
    return study::IsRttTable(content)
               ? StartOfTable(options, content)
               : PageStart{ReadScenarioText(content, file.string(), options.settings)};
}

/// Write the page with its own engine.
void
SavePage(const ExploreOptions& options)
{
    const auto& file = *options.save;
    if (!std::regex_search(file, std::regex("\\.html?$", std::regex::icase)))
    {
        throw InputError("--save " + Quoted(file),
                         "expected a file for the page, as cluster.html, which browsers open");
    }
    const auto start = StartOf(options);
    TryPlace(file);
    WriteFileAtomically(file, BuiltPage(start.scenario, start.sites));
    std::cout << file
              << " has the cluster to play with: any browser opens it, without a network.\n";
}

void
Explore(const ExploreOptions& options)
{
    if (options.save)
    {
        SavePage(options);
        return;
    }
    const auto start = StartOf(options);
    const Explorer explorer(start.scenario, true, HasBuiltPage(), start.sites);
    PageServer server(options.listen, options.port);
    const auto address = server.Address();
    std::cout << "A cluster to play with: " << address << "\nCtrl-C ends it." << std::endl;
    if (!options.quiet &&
        (std::getenv("DISPLAY") != nullptr || std::getenv("WAYLAND_DISPLAY") != nullptr))
    {
        // In the background, because xdg-open may last as long as the browser. If it fails, the
        // address has been printed.
        std::ignore = RunProgram({"/bin/sh", "-c", "xdg-open \"$0\" >/dev/null 2>&1 &", address});
    }
    const auto answer = [&explorer](const PageRequest& request, const SendPartial& tell) {
        return request.path.starts_with("engine.") ? EnginePart(request.path)
                                                   : explorer.Answer(request, tell);
    };
    server.Serve(answer, [](const std::string& message) {
        std::cerr << "etcdlab: cannot answer a request: " << message << "\n";
    });
}

} // namespace

void
AddExploreCommand(CLI::App& app)
{
    auto options = std::make_shared<ExploreOptions>();
    auto* command =
        app.add_subcommand("explore", "A page on which you change, watch and break a cluster");
    command->add_option(
        "scenario",
        options->file,
        "scenario file (JSON), a shipped one's name, results, or a table of round-trip "
        "times between sites [the thesis' topology]");
    AddSetOption(*command, options->settings);
    auto* listen =
        command->add_option("--listen",
                            options->listen,
                            "this machine's address to serve at, for others' browsers [127.0.0.1]");
    auto* port = command->add_option("--port", options->port, "port to serve at [a free one]");
    command->add_flag("--no-browser", options->quiet, "only print the page's address");
    command
        ->add_option(
            "--save",
            options->save,
            "write the page into this file, which needs no program and no network, and end")
        ->type_name("FILE")
        ->excludes(listen, port);
    command->footer("  etcdlab explore\n"
                    "  etcdlab explore three-regions --listen 192.168.1.5\n"
                    "  etcdlab explore three-regions --save regions.html");
    command->callback([options] { Explore(*options); });
}

} // namespace etcdlab::app
