// SPDX-License-Identifier: GPL-2.0-only
// etcdlab explore: a page on which a cluster can be changed, watched and broken.
#include "analysis/app/cli/commands.h"
#include "analysis/app/server/built-page.h"
#include "analysis/app/server/explorer.h"
#include "analysis/app/server/page-scenario.h"
#include "analysis/app/server/page-server.h"
#include "analysis/output/output-kinds.h"
#include "analysis/process/subprocess.h"
#include "analysis/study/advise/alternatives.h"
#include "helper/scenario/document.h"
#include "helper/scenario/read-scenario.h"
#include "helper/scenario/shipped.h"
#include "model/base/regular-expression.h"

#include <cstdlib>
#include <filesystem>
#include <iostream>
#include <memory>
#include <optional>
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
    study::Shorthand shorthand;
    std::string listen = "127.0.0.1";
    std::uint16_t port = 0;
    bool quiet = false;
    std::string save; //!< The file for the page, if it is not to be served.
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
    const auto alternatives = study::AlternativesOfTable(ReadRttMatrix(table, options.file), input);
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
        return {FirstScenario(
            study::WithShorthand(FirstScenario, options.settings, options.shorthand))};
    }
    const auto file = FileToExplore(options.file);
    const auto content = ReadInputFile(file);
    if (!IsRttTable(content, file.string()))
    {
        const auto read = [&](const std::vector<std::string>& settings) {
            return ReadScenarioText(content, file.string(), settings);
        };
        return {read(study::WithShorthand(read, options.settings, options.shorthand))};
    }
    if (options.shorthand != study::Shorthand())
    {
        throw InputError(
            options.file,
            "a table has no load or faults to change: make a scenario of it with `etcdlab init`");
    }
    return StartOfTable(options, content);
}

/// Write the page with its own engine.
void
SavePage(const ExploreOptions& options)
{
    const auto& file = options.save;
    if (!RegularExpression("\\.html?$", RegularExpression::Case::IGNORED).Search(file))
    {
        throw InputError("--save " + Quoted(file), "expected an HTML file, such as cluster.html");
    }
    const auto start = StartOf(options);
    WriteOutput({file, output::HTML_PAGE}, BuiltPage(start.scenario, start.sites));
    std::cout << file
              << " is the web app with your cluster. It opens in any browser, and works offline.\n";
}

void
Explore(const ExploreOptions& options)
{
    const auto start = StartOf(options);
    const Explorer explorer(start.scenario, true, HasBuiltPage(), start.sites);
    PageServer server(options.listen, options.port);
    const auto address = server.Address();
    std::cout << "The web app is running at " << address << "\nPress Ctrl-C to stop it.\n"
              << std::flush;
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
    auto* command = AddCommand(
        app,
        {"explore",
         "Open the web app, in which you can watch, change and break a cluster",
         {{"", "etcdlab explore cluster.yaml"},
          {"Serve it to other machines", "etcdlab explore three-regions --listen 192.168.1.5"},
          {"Save it as one file that works offline",
           "etcdlab explore three-regions --save regions.html"}},
         "",
         SCENARIO_FORMAT});
    command
        ->add_option("scenario",
                     options->file,
                     "A scenario, a results directory or a table of RTTs [the thesis' topology]")
        ->type_name("SCENARIO");
    AddShorthandOptions(*command, options->shorthand);
    AddSetOption(*command, options->settings);
    auto* listen = command
                       ->add_option("--listen",
                                    options->listen,
                                    "The address of this machine to listen on [127.0.0.1]")
                       ->type_name("ADDRESS");
    auto* port = command->add_option("--port", options->port, "The port to listen on [a free one]");
    command->add_flag("--no-browser", options->quiet, "Only print the address");
    AddOutputOption(*command,
                    "--save",
                    options->save,
                    "Write the web app to this file instead of serving it",
                    "FILE")
        ->excludes(listen, port);
    AddForceOption(*command);
    command->callback([options, command] {
        command->count("--save") > 0 ? SavePage(*options) : Explore(*options);
    });
}

} // namespace etcdlab::app
