// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/run/installs.h"

#include "analysis/report/compare/thesis-measurements.h"

#include <algorithm>
#include <array>
#include <map>
#include <string_view>
#include <utility>

namespace etcdlab::report
{

namespace
{

/// The steps of `helm install`, by how the names of their phases begin in
/// scenarios/profiles/kube-prometheus-stack.json.
constexpr std::array<std::pair<std::string_view, std::string_view>, 10> HELM_STEPS = {
    {{"load", "CRDs"},
     {"available-name", "CRDs"},
     {"definitions-", "CRDs"},
     {"render", "check for existing resources"},
     {"existing-check", "check for existing resources"},
     {"release-create", "pre-install hooks"},
     {"hook-pre-install-", "pre-install hooks"},
     {"create", "create resources"},
     {"hook-post-install-", "post-install hooks"},
     {"release-final", "post-install hooks"}}};

/// Empty for a phase that is not Helm's.
std::string
HelmStepOf(const kube::PhaseResult& phase)
{
    const auto* step = std::ranges::find_if(
        HELM_STEPS, [&phase](const auto& each) { return phase.name.starts_with(each.first); });
    return step == HELM_STEPS.end() ? "" : std::string(step->second);
}

bool
IsHelm(const kube::ReleaseResult& release)
{
    return std::ranges::none_of(release.phases,
                                [](const auto& phase) { return HelmStepOf(phase).empty(); });
}

nlohmann::ordered_json
ReleaseJson(const kube::ReleaseResult& release)
{
    auto phases = nlohmann::ordered_json::array();
    for (const auto& [name, time] : StepsOf(release))
    {
        phases.push_back(
            {{"name", name}, {"from", Milliseconds(time.start)}, {"to", Milliseconds(time.end)}});
    }
    return {{"name", release.release},
            {"end", Milliseconds(release.end)},
            {"error", release.error},
            {"phases", phases}};
}

} // namespace

nlohmann::ordered_json
GrowthJson(const ReportedRun& run, Duration end)
{
    constexpr std::size_t MOST_ROWS = 300;
    const auto members = static_cast<double>(run.summary.facts.members.size());
    std::map<Duration, std::array<double, 3>> totals;
    for (const auto& sample : run.samples)
    {
        auto& [wal, sent, received] = totals[sample.time - run.Begin()];
        wal += static_cast<double>(sample.walBytes) / members;
        sent += static_cast<double>(sample.clientSentBytes);
        received += static_cast<double>(sample.clientReceivedBytes);
    }
    auto rows = nlohmann::ordered_json::array();
    auto row = totals.upper_bound(Duration{0});
    const auto zero = row == totals.begin() ? std::array<double, 3>{} : std::prev(row)->second;
    const auto stride = totals.size() / MOST_ROWS + 1;
    for (std::size_t i = 0; row != totals.end(); ++row, ++i)
    {
        const auto& [time, values] = *row;
        const bool isLast = time >= end || std::next(row) == totals.end();
        if (i % stride == 0 || isLast)
        {
            rows.push_back({Milliseconds(std::min(time, end)),
                            values[0] - zero[0],
                            values[1] - zero[1],
                            values[2] - zero[2]});
        }
        if (isLast)
        {
            break;
        }
    }
    return rows;
}

std::vector<std::pair<std::string, Window>>
StepsOf(const kube::ReleaseResult& release)
{
    const bool isHelm = IsHelm(release);
    std::vector<std::pair<std::string, Window>> steps;
    for (const auto& phase : release.phases)
    {
        const auto name = isHelm ? HelmStepOf(phase) : phase.name;
        if (steps.empty() || steps.back().first != name)
        {
            steps.emplace_back(name,
                               Window{steps.empty() ? release.start : steps.back().second.end});
        }
        steps.back().second.end = std::max(phase.start, phase.end);
    }
    return steps;
}

nlohmann::ordered_json
InstallJson(const ReportedRun& run, const std::string& name)
{
    const auto& cluster = run.summary.kubernetes.value();
    nlohmann::ordered_json install = {{"name", name},
                                      {"helm", std::ranges::all_of(cluster.releases, IsHelm)}};
    Duration end{0};
    for (const auto& release : cluster.releases)
    {
        install["releases"].push_back(ReleaseJson(release));
        end = std::max(end, release.end);
    }
    install["growth"] = GrowthJson(run, end);
    if (cluster.wall)
    {
        install["wall"] = Milliseconds(*cluster.wall);
    }
    if (const auto measured = run.scenario ? MeasuredMs(*run.scenario) : std::nullopt)
    {
        install["measured"] = *measured;
    }
    return install;
}

Part
InstallsPart(const NamedRuns& runs)
{
    nlohmann::ordered_json part = {{"kind", "installs"}};
    for (const auto& [name, run] : runs)
    {
        part["runs"].push_back(InstallJson(*run, name));
    }
    return {output::Picture{std::move(part)}};
}

} // namespace etcdlab::report
