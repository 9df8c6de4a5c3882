// SPDX-License-Identifier: GPL-2.0-only
// etcdlab: a network simulation of an API server and its external etcd cluster.
#include "analysis/app/cli/commands.h"
#include "analysis/results/build-commit.h"
#include "analysis/results/summary.h"
#include "analysis/run/run-scenario.h"
#include "helper/scenario/read-scenario.h"

#include <iostream>
#include <iterator>
#include <memory>
#include <set>
#include <sstream>

namespace
{

/// Exit codes. 0: success. 1: a correct command failed. 2: the input is wrong. 3: a promise of the
/// protocol was broken, which is a bug in etcdlab or a discovery. 4: a lab's work lacks points.
constexpr int FAILED = 1;
constexpr int WRONG_INPUT = 2;
constexpr int VIOLATED = 3;
constexpr int POINTS_MISSING = 4;

/// CLI11 names the options that one excludes in the order of their addresses. Here: by name.
class OrderedHelp : public CLI::Formatter
{
  public:
    std::string make_option_opts(const CLI::Option* option) const override
    {
        constexpr std::string_view LABEL = "Excludes:";
        auto text = CLI::Formatter::make_option_opts(option);
        const auto label = text.find(LABEL);
        if (label == std::string::npos)
        {
            return text;
        }
        std::istringstream words(text.substr(label + LABEL.size()));
        const std::set<std::string> names{std::istream_iterator<std::string>(words), {}};
        text.resize(label + LABEL.size());
        for (const auto& name : names)
        {
            text += " " + name;
        }
        return text;
    }
};

int
Complain(const std::exception& error, int code)
{
    std::cerr << "etcdlab: " << error.what() << "\n";
    return code;
}

/// Run the command in the arguments. @return the exit code
int
Execute(int argc, char** argv)
{
    using namespace etcdlab;
    using namespace etcdlab::app;
    CLI::App app("etcdlab simulates an etcd cluster under a Kubernetes API server, packet by "
                 "packet on ns-3, "
                 "and\nshows what a request costs where.",
                 "etcdlab");
    app.formatter(std::make_shared<OrderedHelp>());
    app.require_subcommand(1);
    app.set_help_all_flag("--help-all", "Print the help of all commands");
    app.set_version_flag("--version",
                         std::string("etcdlab " ETCDLAB_VERSION " (commit ") + BuildCommit() + ")");
    app.footer(
        "Start here:\n"
        "  etcdlab reproduce                                  the thesis' comparison as a table\n"
        "  etcdlab explain baseline                           where its milliseconds come from\n"
        "  etcdlab run baseline --set links.api-e1.rtt=20ms   what if e1 were 20 ms away?\n"
        "  etcdlab list scenarios                             what else there is to run\n"
        "  etcdlab COMMAND --help                             more about one command");
    AddReproduceCommand(app);
    AddRunCommand(app);
    AddExploreCommand(app);
    AddEmulateCommand(app);
    AddCompareCommand(app);
    AddCapacityCommand(app);
    AddImportCommand(app);
    AddAdviseCommand(app);
    AddReportCommand(app);
    AddLadderCommand(app);
    AddExplainCommand(app);
    AddSwarmCommand(app);
    AddCheckCommand(app);
    AddChangeCommand(app);
    AddListCommand(app);
    AddSchemaCommand(app);
    AddTrustCommand(app);
    AddFitCommand(app);
    AddSweepCommand(app);
    AddSensitivityCommand(app);
    AddPlotCommand(app);
    AddExportCommand(app);
    AddMergeCommand(app);
    AddVerifyCommand(app);
    AddLabCommand(app);
    try
    {
        app.parse(argc, argv);
    }
    catch (const CLI::ParseError& error)
    {
        if (error.get_exit_code() == 0)
        {
            return app.exit(error); // --help, --version
        }
        std::cerr << "etcdlab: " << error.what() << " (see etcdlab --help)\n";
        return WRONG_INPUT;
    }
    catch (const InputError& error)
    {
        std::cerr << error.what() << "\n"; // contains the file's name
        return WRONG_INPUT;
    }
    catch (const PointsMissing&)
    {
        return POINTS_MISSING;
    }
    catch (const Violation& error)
    {
        return Complain(error, VIOLATED);
    }
    catch (const std::exception& error)
    {
        return Complain(error, FAILED);
    }
    return 0;
}

} // namespace

int
main(int argc, char** argv)
{
    const int code = Execute(argc, argv);
    if (!std::cout.flush() && code == 0)
    {
        return Complain(std::runtime_error("standard output cannot be written"), FAILED);
    }
    return code;
}
