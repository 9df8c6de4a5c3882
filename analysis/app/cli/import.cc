// SPDX-License-Identifier: GPL-2.0-only
// etcdlab import: explains a real cluster's elections, and makes a scenario of it.
#include "analysis/app/cli/commands.h"
#include "analysis/app/cli/print-first.h"
#include "analysis/input/node-names.h"
#include "analysis/output/output-kinds.h"
#include "analysis/output/text.h"
#include "analysis/real/import/imported-cluster.h"
#include "analysis/real/import/member-pages.h"
#include "analysis/real/import/read-evidence.h"
#include "analysis/report/import/import-report.h"
#include "analysis/study/advise/advise.h"
#include "analysis/study/simulator/ns3-simulator.h"
#include "analysis/yaml/scenario-file.h"
#include "helper/scenario/document.h"
#include "helper/scenario/read-scenario.h"
#include "model/base/file.h"
#include "model/base/json-text.h"

#include <cmath>
#include <fstream>
#include <iostream>
#include <memory>
#include <set>
#include <unistd.h>

namespace etcdlab::app
{

namespace
{

namespace fs = std::filesystem;

constexpr std::string_view EVIDENCE_FORMAT =
    R"(Each input is recognized by its content, and may mix any of these:

  metrics    /metrics or any excerpt of it, of one member or several
  logs       etcd's log output as JSON or text, also from journalctl or kubectl logs
  etcdctl    endpoint status, member list, check perf
  tools      fio with --fdatasync=1, ping, mtr
  flags      a command line, a static pod manifest, a kubeadm or k3s configuration
  clusters   the files of Talos, talhelper, kops, Cluster API or Bitnami's etcd chart
)";

struct ImportOptions
{
    std::vector<std::string> files;
    std::string prometheus;
    std::string match;
    double at = 0; //!< Unix time; 0: now
    double seconds = 0;
    std::string fio;
    std::vector<std::string> pings;
    std::string out = "cluster.json";
};

void
AskServer(const ImportOptions& options, real::EvidenceReader& reader)
{
    std::vector<real::ClusterEvidence::Member> members;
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
        members.push_back({NodeName(instance.substr(0, instance.rfind(':'))),
                           page,
                           page.Since(earlier->second),
                           seconds});
        members.back().isDifference = true;
    }
    // All on one host: ports tell them apart.
    std::set<std::string> names;
    for (const auto& member : members)
    {
        names.insert(member.name);
    }
    if (names.size() < members.size())
    {
        auto member = members.begin();
        for (const auto& [instance, page] : now)
        {
            (member++)->name = NodeName(instance);
        }
    }
    for (auto& member : members)
    {
        reader.Add(std::move(member));
    }
}

/// Calls `read(stream, name)`. Logs can be larger than the memory, so files are not read at once.
template <class Read>
void
WithInput(const std::string& file, Read read)
{
    if (file == "-")
    {
        read(std::cin, real::PASTE);
        return;
    }
    ProtectInput(file);
    std::ifstream stream(file, std::ios::binary);
    if (std::error_code ignored; !stream || fs::is_directory(file, ignored))
    {
        ReadInputFile(file); // It throws, and names the cause.
    }
    read(stream, file);
}

real::ClusterEvidence
GatherEvidence(const ImportOptions& options)
{
    if (options.files.empty() && options.prometheus.empty() && options.fio.empty() &&
        options.pings.empty())
    {
        throw InputError("import: expected files with evidence, - for a paste, or --prometheus");
    }
    real::EvidenceReader reader;
    if (!options.prometheus.empty())
    {
        AskServer(options, reader);
    }
    for (const auto& file : options.files)
    {
        if (file == "-" && isatty(STDIN_FILENO) != 0)
        {
            std::cerr << "Paste the evidence, and then press Ctrl-D.\n";
        }
        WithInput(file,
                  [&](auto& stream, const auto& name) { reader.Read(stream, name, file != "-"); });
    }
    if (!options.fio.empty())
    {
        WithInput(options.fio,
                  [&](auto& stream, const auto& name) { reader.ReadDisk(stream, name); });
    }
    for (const auto& ping : options.pings)
    {
        const auto equals = ping.find('=');
        if (equals == std::string::npos)
        {
            throw InputError("--ping " + ping, "expected LINK=FILE, as in api-e1=ping.txt");
        }
        WithInput(ping.substr(equals + 1), [&](auto& stream, const auto& name) {
            reader.ReadLink(stream, name, ping.substr(0, equals));
        });
    }
    return reader.Finish(options.seconds);
}

/// cluster.yaml and cluster.json share this file's name, so it matters which of them it belongs to.
OutputFile
MeasuredFileOf(const fs::path& scenario)
{
    const auto reference =
        "\"scenario\": " + EncodeJson(nlohmann::json(scenario.filename().string()));
    return {fs::path(scenario).replace_extension(".measured.json"),
            [reference](const fs::path& file) {
                return output::MEASURED_JSON(file) &&
                       ReadFile(file).find(reference) != std::string::npos;
            }};
}

void
Import(const ImportOptions& options)
{
    const auto evidence = GatherEvidence(options);
    const auto imported = real::ImportCluster(evidence, fs::path(options.out).filename().string());
    auto text = DocumentText(imported.scenario, options.out);
    const auto scenario = ReadScenarioText(text, options.out); // it must run
    const OutputFile file{options.out, EditedByPeople, [&text] { return text; }};
    auto measured = MeasuredFileOf(options.out);
    if (!imported.measured.is_null()) // Otherwise the values of an earlier import are removed.
    {
        measured.text = [&] { return EncodeJson(imported.measured, {.indent = 2}) + "\n"; };
    }
    CheckOutputs({file, measured});
    const auto diagnosis = real::Diagnose(evidence, scenario, study::Ns3Simulator());
    const auto print = [&] {
        Print(report::ImportDocument(evidence, imported, diagnosis, options.out));
    };
    PrintThenWrite(print, [&] { WriteOutputs({file, measured}); });
    if (const auto warning = study::MessageOrderWarning(scenario, study::Ns3Simulator());
        !warning.empty())
    {
        std::cout << "\nWarning: " << warning << "\n";
    }
    std::vector<std::string> next = {"etcdlab run " + ShellWord(options.out)};
    if (const auto& stalls = diagnosis.logged.slowFsyncs;
        !stalls.empty() && !evidence.isTopologyAssumed) // The longest, on the leader.
    {
        next[0] += fmt::format(" --rate 50/s --fault stuck-disk:leader@5s+{:.1f}s",
                               std::ranges::max(stalls).first);
    }
    if (scenario.kubernetes && !evidence.isTopologyAssumed)
    {
        next[0] += " --fault power-off:leader@10s";
    }
    if (!imported.measured.is_null())
    {
        next.push_back("etcdlab compare " + ShellWord(measured.path));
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
         "Explain a real cluster's elections, check its disks, and make a scenario of it",
         {{"Why does the leader keep changing?", "etcdlab import etcd-1.log etcd-2.log etcd-3.log"},
          {"Is the disk fast enough?",
           "curl -s http://10.0.0.1:2381/metrics | grep wal_fsync | etcdlab import -"},
          {"A scenario from each member's metrics, saved twice, a minute apart",
           "etcdlab import e1.txt e2.txt e3.txt later/*.txt --out cluster.yaml"},
          {"The last hour, from Prometheus",
           "etcdlab import --prometheus http://prometheus:9090 --seconds 3600"},
          {"Machines that run no etcd yet", "etcdlab import fio.txt --ping e1-e2=ping.txt"}},
         "The output lists what was read, what was skipped and what had to be assumed.",
         EVIDENCE_FORMAT});
    command
        ->add_option("dumps",
                     options->files,
                     "Files with evidence, or - for standard input. Of two scrapes of one member, "
                     "the difference is used")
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
    AddRepeatable(*command, "--ping", options->pings, "The output of ping or mtr for a link")
        ->type_name("LINK=FILE");
    AddOutputOption(*command,
                    "-o,--out",
                    options->out,
                    "The scenario to write, as YAML or JSON [cluster.json]",
                    "FILE");
    AddForceOption(*command);
    command->callback([options] { Import(*options); });
}

} // namespace etcdlab::app
