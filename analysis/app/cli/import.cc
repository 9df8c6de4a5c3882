// SPDX-License-Identifier: GPL-2.0-only
// etcdlab import: makes a scenario of a real cluster.
#include "analysis/app/cli/commands.h"
#include "analysis/output/text.h"
#include "analysis/real/import/imported-cluster.h"
#include "analysis/real/import/member-pages.h"
#include "analysis/real/import/tool-output.h"
#include "analysis/results/print-first.h"
#include "analysis/study/advise/advise.h"
#include "analysis/study/simulator/ns3-simulator.h"
#include "helper/scenario/document.h"
#include "helper/scenario/read-scenario.h"
#include "model/base/file.h"

#include <cmath>
#include <iostream>
#include <memory>
#include <set>

namespace etcdlab::app
{

namespace
{

namespace fs = std::filesystem;

struct ImportOptions
{
    std::vector<std::string> pages;
    std::string prometheus;
    std::string match;
    double at = 0; //!< Unix time; 0: now
    double seconds = 0;
    std::string fio;
    std::vector<std::string> pings;
    std::string out = "cluster.json";
};

void
AskServer(const ImportOptions& options, real::ClusterEvidence& evidence)
{
    const double at = options.at > 0 ? options.at : static_cast<double>(std::time(nullptr));
    const double seconds = options.seconds > 0 ? options.seconds : 300;
    const auto now = real::AskPrometheus(options.prometheus, options.match, at);
    const auto before = real::AskPrometheus(options.prometheus, options.match, at - seconds);
    for (const auto& [instance, page] : now)
    {
        const auto earlier = before.find(instance);
        if (earlier == before.end())
        {
            throw InputError(
                options.prometheus,
                fmt::format("knows nothing of {} {} s earlier: expected other --at or --seconds",
                            instance,
                            TrimmedNumber(seconds, 0)));
        }
        evidence.members.push_back({real::NodeName(instance.substr(0, instance.rfind(':'))),
                                    page,
                                    page.Since(earlier->second),
                                    seconds});
    }
    // All on one host: ports tell them apart.
    std::set<std::string> names;
    for (const auto& member : evidence.members)
    {
        names.insert(member.name);
    }
    if (names.size() < evidence.members.size())
    {
        auto member = evidence.members.begin();
        for (const auto& [instance, page] : now)
        {
            (member++)->name = real::NodeName(instance);
        }
    }
}

void
PrintList(const std::string& title, const std::vector<std::string>& lines)
{
    for (const auto& line : lines)
    {
        std::cout << (&line == &lines.front() ? "\n" + title + "\n" : "") << "  " << line << "\n";
    }
}

/// Write the scenario and the cluster's figures together. Figures of an earlier import go.
void
SaveImported(const real::ImportedCluster& imported,
             const fs::path& scenario,
             const fs::path& measured)
{
    FileTexts files;
    files[scenario.filename()] = [&] { return imported.scenario.dump(2) + "\n"; };
    if (!imported.measured.is_null())
    {
        files[measured.filename()] = [&] { return imported.measured.dump(2) + "\n"; };
    }
    ReplaceFiles(scenario.parent_path(),
                 {measured.filename().string(), scenario.filename().string()},
                 files);
}

void
Import(const ImportOptions& options)
{
    TryPlace(options.out);
    real::ClusterEvidence evidence;
    if (!options.prometheus.empty())
    {
        AskServer(options, evidence);
    }
    const auto pages = real::ReadMetricsDumps(options.pages, options.seconds);
    evidence.members.insert(evidence.members.end(), pages.begin(), pages.end());
    if (!options.fio.empty())
    {
        evidence.syncTimes = real::SyncTimesOfFio(ReadInputFile(options.fio), options.fio);
    }
    for (const auto& ping : options.pings)
    {
        const auto equals = ping.find('=');
        if (equals == std::string::npos)
        {
            throw InputError("--ping " + ping, "expected LINK=FILE, as in api-e1=ping.txt");
        }
        const auto file = ping.substr(equals + 1);
        evidence.links[ping.substr(0, equals)] = real::ReadPing(ReadInputFile(file), file);
    }
    if (evidence.members.empty() && evidence.syncTimes.empty() && evidence.links.empty())
    {
        throw InputError("import: expected pages of members, --prometheus, --fio or --ping");
    }
    const auto imported = real::ImportCluster(evidence, fs::path(options.out).filename().string());
    const auto text = imported.scenario.dump(2) + "\n";
    const auto scenario = ReadScenarioText(text, options.out); // it must run
    const auto measured = fs::path(options.out).replace_extension(".measured.json").string();
    const auto print = [&] {
        std::cout << options.out << ": " << imported.answer << ".\n";
        PrintList("Taken from them:", imported.taken);
        PrintList("Assumed:", imported.assumed);
    };
    PrintThenWrite(print, [&] { SaveImported(imported, options.out, measured); });
    if (const auto warning = study::MessageOrderWarning(scenario, study::Ns3Simulator());
        !warning.empty())
    {
        std::cout << "\nWarning: " << warning << "\n";
    }
    std::cout << "\nNext: etcdlab run " << ShellWord(options.out) << "\n";
    if (!imported.measured.is_null())
    {
        std::cout << "      etcdlab compare " << ShellWord(measured)
                  << "    the cluster's figures beside the model's\n";
    }
}

} // namespace

void
AddImportCommand(CLI::App& app)
{
    auto options = std::make_shared<ImportOptions>();
    auto* command =
        app.add_subcommand("import", "Make a scenario of a real cluster, or of a planned one");
    command->add_option(
        "pages",
        options->pages,
        "members' /metrics as files, one or two of each; of two the difference counts");
    command->add_option(
        "--prometheus", options->prometheus, "server that scrapes them: http://HOST:PORT");
    command->add_option(
        "--match", options->match, "labels of the members there, as 'job=\"etcd\"'");
    command->add_option("--at", options->at, "up to when, as Unix time [now]");
    command
        ->add_option("--seconds",
                     options->seconds,
                     "how much time counts [300; of files: what the pages tell]")
        ->check(CLI::PositiveNumber);
    command->add_option("--fio", options->fio, "fio's output: how long the disks' syncs take");
    command->add_option("--ping", options->pings, "ping's output for a link: LINK=FILE")
        ->type_name("LINK=FILE")
        ->take_all()
        ->expected(1);
    command->add_option("-o,--out", options->out, "the scenario [cluster.json]");
    command->footer("  curl -s http://10.0.0.1:2381/metrics >e1.txt    likewise of e2 and e3; "
                    "again after a minute\n"
                    "  etcdlab import e1.txt e2.txt e3.txt later/*.txt\n"
                    "  etcdlab import --prometheus http://prometheus:9090 --seconds 3600\n"
                    "  etcdlab import --fio fio.txt --ping e1-e2=ping.txt");
    command->callback([options] { Import(*options); });
}

} // namespace etcdlab::app
