// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/files/result-files.h"

#include "analysis/results/files/result-tables.h"
#include "analysis/results/files/targets.h"
#include "analysis/results/summary.h"
#include "model/base/output-file.h"

#include <boost/crc.hpp>

namespace etcdlab
{

namespace
{

constexpr const char* SCENARIO_FILE = "scenario.json";

/// People edit scenarios, so this file has the checksum of the one that the run wrote. It has no
/// digits if the run wrote none.
constexpr const char* SCENARIO_CHECKSUM_FILE = "scenario.json.crc32";

const OutputKind RUN_SUMMARY = BeginsWith(R"(\{\n  "scenario": ".*\n  "version": ")");

std::string
ScenarioChecksum(const std::string& text)
{
    boost::crc_32_type crc;
    crc.process_bytes(text.data(), text.size());
    return std::to_string(crc.checksum()) + "\n";
}

bool
IsScenarioOfRun(const std::filesystem::path& file)
{
    const auto checksum = file.parent_path() / SCENARIO_CHECKSUM_FILE;
    if (!std::filesystem::exists(checksum)) // Results up to 0.7.0 have none.
    {
        return RUN_SUMMARY(file.parent_path() / "summary.json");
    }
    return HasContent(checksum, ScenarioChecksum(ReadFile(file)));
}

/// All that a run may leave. summary.json is first: without it, a directory is no result.
std::vector<OutputFile>
FilesOfRun(const std::filesystem::path& directory)
{
    return {
        {directory / "summary.json", RUN_SUMMARY},
        {directory / SCENARIO_FILE, IsScenarioOfRun},
        {directory / "requests.csv", BeginsWith("number,client,member,operation,start_ms,")},
        {directory / "members.csv", BeginsWith("time_s,member,up,term,leader,")},
        {directory / "lines.csv", BeginsWith("time_s,interval_s,line,traffic,")},
        {directory / "targets.json", BeginsWith(R"(\[\n  \{\n    "endpoint": ".*\n    "state": )")},
        {directory / "metrics.om", BeginsWith(R"((#.*\n)+\w+\{instance=.* \d{1,8}\.\d+\n)")},
        {directory / "etcd-requests.csv", BeginsWith("t_s,rpc,operation,.*,member,outcome")},
        {directory / "api-requests.csv", BeginsWith("component,start_s,duration_s,status,verb,")},
        {directory / "pods.csv", BeginsWith("time_s,waiting,pending,container_creating,")},
        {directory / "violation.txt", BeginsWith(R"(scenario .*, seed \d+, etcdlab )")},
        {directory / SCENARIO_CHECKSUM_FILE, BeginsWith(R"(\d*\n$)")}};
}

/// A run may repeat the scenario.json in its own directory, which then needs no writing.
std::vector<OutputFile>
FilesToReplace(const std::filesystem::path& directory, const std::string& scenario)
{
    auto files = FilesOfRun(directory);
    std::erase_if(files, [&scenario](const OutputFile& file) {
        return file.path.filename() == SCENARIO_FILE && HasContent(file.path, scenario);
    });
    return files;
}

} // namespace

FileTexts
ResultFiles(const RunResult& result)
{
    FileTexts files = {{"requests.csv", [&result] { return RequestsCsv(result.requests); }},
                       {"summary.json", [&result] { return SummaryText(MakeSummary(result)); }}};
    if (!result.samples.empty())
    {
        files["members.csv"] = [&result] { return MembersCsv(result.samples); };
    }
    if (!result.lineSamples.empty())
    {
        files["lines.csv"] = [&result] { return LinesCsv(result.lineSamples); };
    }
    if (result.monitoring)
    {
        const auto& monitoring = *result.monitoring;
        files["targets.json"] = [&monitoring] { return TargetsJson(monitoring.targets); };
        files["metrics.om"] = [&monitoring] { return monitoring.openMetrics; };
    }
    if (result.kubernetes)
    {
        const auto& all = *result.kubernetes;
        files["etcd-requests.csv"] = [&all] { return kube::EtcdRequestsText(all.etcd, all.begin); };
        files["api-requests.csv"] = [&all] { return kube::ApiRequestsText(all.api, all.begin); };
        files["pods.csv"] = [&all] { return kube::PodsCsv(all.pods, all.begin); };
    }
    return files;
}

void
CheckResultDirectory(const std::filesystem::path& directory, const std::string& scenario)
{
    CheckOutputs(FilesToReplace(directory, scenario));
}

void
ReplaceResults(const std::filesystem::path& directory, const FileTexts& files)
{
    const auto scenario = files.contains(SCENARIO_FILE) ? files.at(SCENARIO_FILE)() : "";
    const auto saved = directory / SCENARIO_FILE;
    const bool staysTheUsers = HasContent(saved, scenario) && !IsScenarioOfRun(saved);
    auto texts = files;
    texts[SCENARIO_CHECKSUM_FILE] = [&] {
        return scenario.empty() || staysTheUsers ? "\n" : ScenarioChecksum(scenario);
    };
    auto outputs = FilesToReplace(directory, scenario);
    for (auto& output : outputs)
    {
        output.text = texts[output.path.filename().string()];
    }
    WriteOutputs(outputs);
}

void
RemoveResults(const std::filesystem::path& directory)
{
    WriteOutputs(FilesOfRun(directory));
}

void
ProtectResults(const std::filesystem::path& directory)
{
    for (const auto& file : FilesOfRun(directory))
    {
        ProtectInput(file.path);
    }
}

} // namespace etcdlab
