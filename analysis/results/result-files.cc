// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/result-tables.h"
#include "analysis/results/summary.h"
#include "analysis/results/targets.h"

#include <system_error>

namespace etcdlab
{

namespace
{

/// All that a run may leave. summary.json is first: without it, a directory is no result.
std::vector<std::string>
NamesOfRunFiles()
{
    return {"summary.json",
            "requests.csv",
            "members.csv",
            "lines.csv",
            "scenario.json",
            "targets.json",
            "metrics.om",
            "etcd-requests.csv",
            "api-requests.csv",
            "pods.csv",
            "violation.txt"};
}

} // namespace

std::map<std::string, std::function<std::string()>>
ResultFiles(const RunResult& result)
{
    std::map<std::string, std::function<std::string()>> files = {
        {"requests.csv", [&result] { return RequestsCsv(result.requests); }},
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
RemoveResults(const std::filesystem::path& directory)
{
    for (const auto& name : NamesOfRunFiles())
    {
        std::error_code ignored;
        std::filesystem::remove(directory / name, ignored);
    }
}

void
TryResultsPlace(const std::filesystem::path& directory)
{
    TryPlace(directory / "summary.json", MissingDirectories::MADE);
}

void
ReplaceResults(const std::filesystem::path& directory, const FileTexts& files)
{
    std::error_code error;
    std::filesystem::create_directories(directory, error);
    if (error)
    {
        throw FileError(directory, "cannot be created: " + error.message());
    }
    ReplaceFiles(directory, NamesOfRunFiles(), files);
}

void
WriteResults(const std::filesystem::path& directory, const RunResult& result)
{
    ReplaceResults(directory, ResultFiles(result));
}

} // namespace etcdlab
