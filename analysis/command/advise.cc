// SPDX-License-Identifier: GPL-2.0-only
// etcdlab advise: which cluster to build.
#include "analysis/advise/advice-plan.h"
#include "analysis/advise/advice-remarks.h"
#include "analysis/advise/advice.h"
#include "analysis/advise/advise-timers.h"
#include "analysis/advise/alternatives.h"
#include "analysis/advise/message-order.h"
#include "analysis/advise/simulate-choices.h"
#include "analysis/command/commands.h"
#include "analysis/compare/simulate-clients.h"
#include "analysis/explore/advice-answer.h"
#include "analysis/results/print-first.h"
#include "helper/scenario/plan-reader.h"
#include "helper/scenario/read-scenario.h"
#include "helper/scenario/shipped.h"
#include "model/base/contains.h"
#include "model/base/file.h"
#include "model/base/nearest.h"
#include "model/workload/request-record.h"

#include <algorithm>
#include <functional>
#include <iostream>
#include <memory>
#include <thread>

namespace etcdlab
{

namespace
{

struct AdviseOptions : AdviceInput
{
    Duration proxyRestart = PROXY_RESTART;
    std::string output; //!< a file for the best choice's scenario; empty: none
    TimersOptions timers;
    bool json = false;
    std::size_t jobs = std::max(1U, std::thread::hardware_concurrency());
};

/// Timers are for a scenario, or for a table. Everything else is for a plan or a table.
std::filesystem::path
InputFile(const AdviseOptions& options)
{
    if (options.timers.asked)
    {
        try
        {
            return FileCalled(options.label, "plan");
        }
        catch (const InputError&)
        {
            return FileCalled(options.label, "scenario");
        }
    }
    return FileCalled(options.label, "plan");
}

Alternatives
AlternativesOfPlan(const AdviseOptions& options)
{
    const auto plan = ReadAdvicePlan(options.content, options.label);
    return {plan.points.size(), [plan, own = options.settings](std::size_t i) -> Alternative {
                auto settings = plan.points[i].settings;
                settings.insert(settings.end(), own.begin(), own.end());
                try
                {
                    return {plan.DescribePoint(i), ReadScenarioFile(plan.scenario, settings)};
                }
                catch (const InputError& error)
                {
                    throw InputError("choice " + std::to_string(i) + " (" + plan.DescribePoint(i) +
                                     "): " + error.what());
                }
            }};
}

/// The input's table, if it is one. Prints its doubts.
std::optional<RttMatrix>
TableToAdviseOn(const AdviseOptions& options)
{
    if (!IsRttTable(options.content))
    {
        if (!options.question.with.empty())
        {
            throw InputError("--with: expected a table of round-trip times, found JSON");
        }
        return std::nullopt;
    }
    auto matrix = ReadRttMatrix(options.content, options.label);
    for (const auto& doubt : matrix.doubts)
    {
        std::cerr << options.label << ": warning: " << doubt << "\n";
    }
    return matrix;
}

/// The cluster whose timers are asked for: a scenario, or what the closed form likes best of a table.
Alternative
ClusterForTimers(AdviseOptions& options)
{
    if (const auto matrix = TableToAdviseOn(options))
    {
        return BestByFormula(AlternativesOfTable(*matrix, options), options.question.operation);
    }
    auto scenario = ReadScenarioText(options.content, options.label, options.settings);
    return {scenario.name, std::move(scenario)};
}

void
AdviseOnTimers(AdviseOptions& options)
{
    if (!options.timers.picture.empty())
    {
        TryPlace(options.timers.picture + ".pdf", MissingDirectories::MADE);
    }
    const auto cluster = ClusterForTimers(options);
    AdviseTimers(cluster.name, cluster.scenario, options.timers, options.json, options.jobs);
    if (const auto warning = MessageOrderWarning(cluster.scenario); !warning.empty())
    {
        std::cerr << options.label << ": warning: " << warning << "\n";
    }
}

/// What is found out about the best choice only, with its best leader.
struct MoreOfTheBest
{
    std::vector<ClientFigures> clients = {};
    std::string warning = {};
};

/// Compare the best choice's clients.
MoreOfTheBest
GoOnWithTheBest(const Choice& best, Scenario scenario, const AdviseOptions& options)
{
    if (!best.failure.empty())
    {
        return {};
    }
    scenario.leader = best.FastestLeader().member;
    return {SimulateClients(scenario, options.proxyRestart, options.jobs),
            MessageOrderWarning(scenario)};
}

void
SaveTheBest(const Choice& best, Scenario scenario, const std::filesystem::path& file)
{
    if (best.failure.empty() && !file.empty())
    {
        scenario.name = file.stem().string();
        WriteFileAtomically(file, EffectiveScenario(scenario));
    }
}

void
ThrowFailuresOfChoices(const std::vector<Choice>& choices)
{
    if (std::any_of(
            choices.begin(), choices.end(), [](const Choice& choice) { return choice.violated; }))
    {
        throw Violation("a choice broke a promise");
    }
    if (std::any_of(choices.begin(), choices.end(), [](const Choice& choice) {
            return !choice.failure.empty();
        }))
    {
        throw RunError("not every choice could be judged");
    }
}

void
Advise(AdviseOptions& options)
{
    if (const auto names = OperationNames(); !Contains(names, options.question.operation))
    {
        throw InputError("--operation: " + UnknownName(options.question.operation, names));
    }
    const auto matrix = TableToAdviseOn(options);
    const auto alternatives =
        matrix ? AlternativesOfTable(*matrix, options) : AlternativesOfPlan(options);
    TryPlace(options.output);
    const auto [clusters, indices] = FinalistsOf(alternatives, options);
    auto choices = SimulateChoices(clusters, options.question, options.jobs);
    Rank(choices);
    const auto& best = choices.front();
    const auto scenario = alternatives.read(indices[best.alternative]).scenario;
    const auto more = GoOnWithTheBest(best, scenario, options);
    const auto print = [&, &finalists = clusters] {
        const auto& [clients, warning] = more;
        if (options.json)
        {
            auto json = WholeAdviceJson(choices, finalists, options, matrix);
            json["clients"] = ClientWaysJson(clients);
            if (!warning.empty())
            {
                json["warnings"] = std::vector<std::string>{warning};
            }
            PrintJson(json);
        }
        else
        {
            const auto all =
                matrix ? CountPlacements(*matrix, options.placement) : alternatives.count;
            const auto typed = AdviceToType(best);
            std::cout << AdviceText(choices, options.question, all)
                      << (clients.empty() ? "" : "\n" + ClientWaysText(best.name, clients))
                      << (typed.empty() ? "" : "\n" + typed)
                      << (warning.empty() ? "" : "\nWarning: " + warning + "\n");
        }
    };
    PrintThenWrite(print, [&] { SaveTheBest(best, scenario, options.output); });
    ThrowFailuresOfChoices(choices);
}

} // namespace

void
AddAdviseCommand(CLI::App& app)
{
    auto options = std::make_shared<AdviseOptions>();
    auto* command = app.add_subcommand(
        "advise", "Which cluster to build: what it survives, and what a write costs there");
    command
        ->add_option("plan",
                     options->label,
                     "a table of round-trip times between sites, or a plan of choices (JSON); or a "
                     "shipped one's name")
        ->required();
    command->add_option("--members", options->placement.members, "of a table: members to place [3]")
        ->check(CLI::Range(1, 9));
    command
        ->add_option("--api-server",
                     options->apiServers,
                     "of a table: a site with an API server (repeatable), or all [one beside each "
                     "member]")
        ->type_name("SITE")
        ->take_all()
        ->expected(1);
    command
        ->add_option("--with", options->question.with, "of a table: a site that must have a member")
        ->type_name("SITE");
    command
        ->add_option("--topology",
                     options->placement.topology,
                     "of a table: stacked, where each API server uses the member beside it, or "
                     "external, where they use all members [stacked if most members stand at sites "
                     "with API servers]")
        ->check(CLI::IsMember({"stacked", "external"}));
    command
        ->add_option("--price-per-gb",
                     options->placement.pricePerGb,
                     "of a table: what traffic between sites costs, in US dollars")
        ->check(CLI::NonNegativeNumber);
    command
        ->add_option("--survive",
                     options->placement.survives,
                     "of a table: what may be lost while writes go on: site, or member [site]")
        ->transform(CLI::CheckedTransformer(std::map<std::string, Survives>{
            {"site", Survives::SITE}, {"member", Survives::MEMBER}}));
    command->add_option("--operation", options->question.operation, "whose latency counts [put]");
    command->add_option("-k,--keep", options->question.keep, "choices to simulate [10]")
        ->check(CLI::Range(1, 10'000));
    command
        ->add_option("-n,--replications",
                     options->question.replications,
                     "runs of each, with consecutive seeds [3]")
        ->check(CLI::Range(1, 10'000));
    auto* timers = command->add_flag("--timers",
                                     options->timers.asked,
                                     "find heartbeat interval and election timeout instead, for a "
                                     "scenario or the best placement");
    command
        ->add_option("--false-elections",
                     options->timers.falseElections,
                     "of --timers: so many a month are allowed [1]")
        ->check(CLI::PositiveNumber)
        ->needs(timers);
    command
        ->add_option("--picture",
                     options->timers.picture,
                     "of --timers: draw the trade-off, as NAME.pdf and NAME.svg")
        ->type_name("NAME")
        ->needs(timers);
    AddProxyRestartOption(*command, options->proxyRestart);
    command->add_option("-o,--out", options->output, "a file for the best choice's scenario");
    AddJsonOption(*command, options->json);
    AddSetOption(*command, options->settings);
    command->add_option("-j,--jobs", options->jobs, "runs at a time [one for each core]")
        ->check(CLI::Range(1, 1024));
    command->footer(
        "Every choice is judged by quorum arithmetic and the closed form; the best are simulated, "
        "each with every\n"
        "leader, and with the loss of each site. A plan has a scenario and axes, as a sweep's.\n\n"
        "  etcdlab advise regions\n"
        "  etcdlab advise regions --members 5 --api-server frankfurt --out best.json\n"
        "  etcdlab advise where-to-lead\n"
        "  etcdlab advise lan --timers --set default_link.loss=0.1%");
    command->callback([options] {
        options->label = InputFile(*options).string();
        options->content = ReadInputFile(options->label);
        options->timers.asked ? AdviseOnTimers(*options) : Advise(*options);
    });
}

} // namespace etcdlab
