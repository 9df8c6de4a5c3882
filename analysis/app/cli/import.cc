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
#include "analysis/yaml/scenario-file.h"
#include "helper/scenario/document.h"
#include "helper/scenario/read-scenario.h"
#include "model/base/file.h"

#include <cmath>
#include <iostream>
#include <memory>
#include <set>
#include <unistd.h>

namespace etcdlab::app
{

namespace
{

namespace fs = std::filesystem;

constexpr std::string_view DUMP_FORMAT = R"(A metrics dump is what a member serves at /metrics:

  etcd_server_has_leader 1
  etcd_disk_wal_fsync_duration_seconds_bucket{le="0.002"} 9120
  etcd_network_peer_round_trip_time_seconds_sum{To="8e9e05c52164694d"} 0.84
)";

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
                fmt::format(
                    "has no metrics of {} from {} s earlier: choose another --at or --seconds",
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
        std::cout << (&line == &lines.front() ? "\n" + title + "\n" : "")
                  << output::Wrapped("  " + line, StyleOf(STDOUT_FILENO).width, 4) << "\n";
    }
}

/// Write the scenario and the cluster's figures together. Figures of an earlier import go.
void
SaveImported(const real::ImportedCluster& imported,
             const fs::path& scenario,
             const fs::path& measured)
{
    FileTexts files;
    files[scenario.filename()] = [&] { return DocumentText(imported.scenario, scenario); };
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
        throw InputError(
            "import: expected metrics dumps of the members, --prometheus, --fio or --ping");
    }
    auto imported = real::ImportCluster(evidence, fs::path(options.out).filename().string());
    imported.scenario["defaults"] = CURRENT_DEFAULTS;
    const auto text = DocumentText(imported.scenario, options.out);
    const auto scenario = ReadScenarioText(text, options.out); // it must run
    const auto measured = fs::path(options.out).replace_extension(".measured.json").string();
    const auto print = [&] {
        Print({.headline = {options.out + ": " + imported.answer + "."}});
        PrintList("Measured:", imported.taken);
        PrintList("Assumed:", imported.assumed);
    };
    PrintThenWrite(print, [&] { SaveImported(imported, options.out, measured); });
    if (const auto warning = study::MessageOrderWarning(scenario, study::Ns3Simulator());
        !warning.empty())
    {
        std::cout << "\nWarning: " << warning << "\n";
    }
    std::vector<std::string> next = {"etcdlab run " + ShellWord(options.out)};
    if (!imported.measured.is_null())
    {
        next.push_back("etcdlab compare " + ShellWord(measured));
    }
    PrintNext(next);
}

} // namespace

void
AddImportCommand(CLI::App& app)
{
    auto options = std::make_shared<ImportOptions>();
    auto* command = AddCommand(
        app,
        {"import",
         "Make a scenario from a live cluster's metrics, or from fio and ping",
         {{"Save each member's metrics, and again into later/ after a minute",
           "curl -s http://10.0.0.1:2381/metrics > e1.txt"},
          {"", "etcdlab import e1.txt e2.txt e3.txt later/*.txt --out cluster.yaml"},
          {"The last hour, from Prometheus",
           "etcdlab import --prometheus http://prometheus:9090 --seconds 3600"},
          {"Machines that run no etcd yet", "etcdlab import --fio fio.txt --ping e1-e2=ping.txt"}},
         "The output lists what was measured and what had to be assumed.",
         DUMP_FORMAT});
    command
        ->add_option("dumps",
                     options->pages,
                     "One or two metrics dumps of each member. With two, their difference is used")
        ->type_name("FILE");
    command
        ->add_option("--prometheus",
                     options->prometheus,
                     "A Prometheus server that scrapes the members, as http://HOST:PORT")
        ->type_name("URL");
    command
        ->add_option(
            "--match", options->match, "The labels that select the members, such as 'job=\"etcd\"'")
        ->type_name("LABELS");
    command->add_option("--at", options->at, "The end of the period, as Unix time [now]");
    command
        ->add_option("--seconds",
                     options->seconds,
                     "The length of the period [300; for dumps, the time that they cover]")
        ->check(CLI::PositiveNumber);
    command->add_option("--fio", options->fio, "The output of fio, for the fsync latency")
        ->type_name("FILE");
    AddRepeatable(*command, "--ping", options->pings, "The output of ping for a link")
        ->type_name("LINK=FILE");
    command
        ->add_option(
            "-o,--out", options->out, "The scenario to write, as YAML or JSON [cluster.json]")
        ->type_name("FILE");
    command->callback([options] { Import(*options); });
}

} // namespace etcdlab::app
