// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/run/run-details.h"

#include "analysis/output/ladder/topology-drawing.h"
#include "analysis/output/text.h"
#include "analysis/report/run/kubernetes-timeline.h"
#include "analysis/report/run/latency-parts.h"
#include "analysis/report/run/line-parts.h"
#include "model/base/json-text.h"
#include "model/storage/wal.h"

#include <algorithm>
#include <array>
#include <functional>
#include <limits>
#include <stdexcept>

namespace etcdlab::report
{

namespace
{

constexpr const char* TIME = "time, s";

/// A figure that a chart shows of each member.
struct MemberFigure
{
    std::string name; //!< stands after the member's
    std::function<std::uint64_t(const MemberSample&)> bytes;
};

/// A chart of two figures of each member. A line has a gap where its member was down.
Chart
OverTime(const ReportedRun& run,
         const std::string& title,
         const std::string& y,
         const std::array<MemberFigure, 2>& figures)
{
    constexpr double MB = 1e6;
    constexpr double GAP = std::numeric_limits<double>::quiet_NaN();
    Chart chart;
    chart.title = title;
    chart.x = TIME;
    chart.y = y;
    const auto zero = run.Zero();
    std::map<std::string, std::string> atTheEnd;
    for (const auto& figure : figures)
    {
        std::map<std::string, double> last;
        for (const auto& sample : run.samples)
        {
            auto& series = chart.Series(sample.member + figure.name);
            series.hue = sample.member;
            last[sample.member] = static_cast<double>(figure.bytes(sample)) / MB;
            series.points.emplace_back(ToSeconds(sample.time - zero),
                                       sample.up ? last[sample.member] : GAP);
        }
        for (const auto& [member, bytes] : last)
        {
            auto& text = atTheEnd[member];
            text += (text.empty() ? member + " " : ", ") + ThreeDigits(bytes) + " MB" + figure.name;
        }
    }
    for (const auto& [member, text] : atTheEnd)
    {
        chart.text += (chart.text.empty() ? "At the end of the run: " : "; ") + text;
    }
    chart.text += ".";
    return chart;
}

double
InMegabytes(std::uint64_t bytes)
{
    return static_cast<double>(bytes) / 1e6;
}

Section
ReleasesDetail(const ReportedRun& run)
{
    if (!run.summary.kubernetes)
    {
        return {};
    }
    const auto& cluster = *run.summary.kubernetes;
    auto releases =
        nlohmann::ordered_json::array({{"release", "duration, s", "requests", "outcome"}});
    auto phases =
        nlohmann::ordered_json::array({{"release", "phase", "from, s", "duration, s", "requests"}});
    for (const auto& release : cluster.releases)
    {
        releases.push_back({release.release,
                            ToSeconds(release.end - release.start),
                            release.Requests(),
                            release.error.empty() ? "ok" : release.error});
        for (const auto& phase : release.phases)
        {
            phases.push_back({release.release,
                              phase.name,
                              ToSeconds(run.Begin() + phase.start - run.Zero()),
                              ToSeconds(phase.end - phase.start),
                              phase.requests});
        }
    }
    auto origins =
        nlohmann::ordered_json::array({{"source of etcd requests", "reads", "writes", "others"}});
    for (const auto& [origin, traffic] : cluster.origins)
    {
        origins.push_back({origin, traffic.reads, traffic.writes, traffic.others});
    }
    return {"Kubernetes activity",
            cluster.wall               ? "all releases finished after " + SpokenTime(*cluster.wall)
            : cluster.releases.empty() ? "etcd requests by source"
                                       : "not every release finished",
            {TablePart(releases),
             TablePart(origins),
             ScreenOnly(ChartPart(PodsOverTime(run))),
             ScreenOnly(TablePart(phases))}};
}

/// Each API server's requests and longest outage. Empty with only one, or without an outage.
Section
ApiServersDetail(const ReportedRun& run)
{
    const auto& facts = run.summary.facts;
    const auto servers = facts.outcomes.value_or(Outcomes{}).apiServers;
    const auto hadOutage = [](const auto& server) {
        return server.second.longestOutage.has_value();
    };
    if (servers.size() < 2 || std::ranges::none_of(servers, hadOutage))
    {
        return {};
    }
    Rows rows = {{"API server", "succeeded", "failed", "longest outage", "from", "reason"}};
    for (const auto& [name, server] : servers)
    {
        auto& row = rows.emplace_back(
            std::vector{name, std::to_string(server.ok), std::to_string(server.failed)});
        if (const auto& outage = server.longestOutage)
        {
            row.push_back(outage->StaysDown() ? "until the end"
                                              : SpokenTime(outage->time.Length()));
            row.push_back(output::SecondsText(outage->time.start - run.Zero(), 1));
            row.push_back(outage->reason);
        }
        row.resize(rows.front().size(), "-");
    }
    return {"Outages by API server", "", {ColumnsPart(rows)}};
}

Section
LeadersDetail(const ReportedRun& run)
{
    const auto& facts = run.summary.facts;
    const auto seconds = [zero = run.Zero()](Duration time) { return ToSeconds(time - zero); };
    const auto outcomes = facts.outcomes.value_or(Outcomes{});
    auto leaders = nlohmann::ordered_json::array({{"leader", "from, s", "to, s"}});
    for (const auto& [leader, time] : outcomes.reigns)
    {
        leaders.push_back({leader, seconds(time.start), seconds(time.end)});
    }
    auto faults = nlohmann::ordered_json::array({{"fault", "from, s", "to, s"}});
    for (const auto& fault : facts.faults)
    {
        const auto& record = fault.record;
        auto name = record.type + " " + (record.target.empty() ? "(no target)" : record.target);
        name += record.result.empty() ? "" : ": " + record.result;
        faults.push_back(
            {name,
             seconds(record.start),
             record.end ? nlohmann::ordered_json(seconds(*record.end)) : nlohmann::ordered_json()});
    }
    return {facts.faults.empty() ? "Leaders" : "Leaders and faults",
            outcomes.leaderless > Duration{0} ? "no leader for " + SpokenTime(outcomes.leaderless)
            : outcomes.leaderChanges == 0 && !outcomes.reigns.empty()
                ? outcomes.reigns.back().leader + " was the leader during the whole load"
                : "",
            {TablePart(leaders), TablePart(faults)}};
}

Section
MembersDetail(const ReportedRun& run)
{
    auto members = nlohmann::ordered_json::array(
        {{"member", "WAL, MB", "fsyncs", "from clients, MB", "to clients, MB"}});
    for (const auto& member : run.summary.facts.members)
    {
        members.push_back({member.name + (member.site.empty() ? "" : ", " + member.site),
                           InMegabytes(member.walBytes),
                           member.walFsyncs,
                           InMegabytes(member.clientReceivedBytes),
                           InMegabytes(member.clientSentBytes)});
    }
    auto links = nlohmann::ordered_json::array({{"from", "to", "packets", "MB, with IP headers"}});
    for (const auto& link : run.summary.facts.links)
    {
        links.push_back({link.from, link.to, link.packets, InMegabytes(link.ipBytes)});
    }
    return {"Members",
            "WAL size, fsyncs and traffic",
            {TablePart(members),
             ScreenOnly(ChartPart(TrafficOverTime(run))),
             ScreenOnly(ChartPart(WalOverTime(run))),
             ScreenOnly(TablePart(links))}};
}

Section
SitesDetail(const Traffic& traffic)
{
    if (traffic.sites.empty())
    {
        return {}; // there are no sites, or the results are older than this figure
    }
    auto rows = nlohmann::ordered_json::array(
        {{"site A", "site B", "A to B, MB", "B to A, MB", "cost, $"}});
    for (const auto& [ends, pair] : traffic.sites)
    {
        rows.push_back(
            {ends.first,
             ends.second,
             InMegabytes(pair.bytesThere),
             InMegabytes(pair.bytesBack),
             pair.price ? nlohmann::ordered_json(*pair.price) : nlohmann::ordered_json()});
    }
    return {
        "Traffic between sites",
        ThreeDigits(1000 * InMegabytes(traffic.bytesBetweenSitesPerRequest)) + " kB per request" +
            (traffic.price
                 ? ", $" + ThreeDigits(traffic.pricePerMillionRequests) + " per million requests"
                 : ""),
        {TablePart(rows)}};
}

Section
MetricsDetail(const Summary& run)
{
    auto rows = nlohmann::ordered_json::array({{"metric", "label", "value"}});
    std::vector<std::string> names;
    for (const auto& [metric, values] : run.metrics)
    {
        names.push_back(metric);
        for (const auto& [of, value] : values)
        {
            rows.push_back({metric, of, value});
        }
    }
    return {"Metrics", SpokenList(names), {TablePart(rows)}};
}

Section
RealSystemsDetail(const ReportedRun& run)
{
    const auto observed = DecodeJson(SummaryText(run.summary));
    const Observer observe = [&observed](const Observation&) -> const nlohmann::json& {
        return observed;
    };
    Section detail{"Measured on real systems", "", {}};
    double worst = 0;
    for (const auto& group : run.references)
    {
        auto rows =
            nlohmann::ordered_json::array({{"metric", "measured", "simulated", "error, %"}});
        for (const auto& figure : group.figures)
        {
            rows.push_back({figure.shows + (figure.unit.empty() ? "" : ", " + figure.unit) +
                                (figure.fitted.empty() ? "" : " (fitted)"),
                            figure.measured.front(),
                            nullptr,
                            nullptr});
            try
            {
                const auto compared = CompareFigure(figure, observe);
                rows.back()[2] = compared.simulated.front();
                rows.back()[3] = 100 * compared.error;
                worst = std::max(worst, std::abs(100 * compared.error));
                detail.gist = "the model's largest error is " + ThreeDigits(worst) + " %";
            }
            catch (const std::out_of_range&)
            {
                continue; // a release that failed has no time
            }
        }
        detail.parts.push_back(TablePart(rows, group.title));
    }
    return detail;
}

Section
AgainDetail(const ReportedRun& run)
{
    if (!run.scenario)
    {
        return {};
    }
    const auto& facts = run.summary.facts;
    return {"Reproduce this run",
            run.WhyNotRepeatable().empty() ? "the results will be identical"
                                           : "the results may differ",
            {TextPart(run.scenario->description),
             CommandPart((facts.emulation ? "etcdlab emulate " : "etcdlab run ") + run.source),
             ScreenOnly(DrawingPart(
                 output::TopologyDrawing(*run.scenario, facts.firstLeader.value_or(facts.leader)))),
             ScreenOnly(TextPart("The numbers on the links are round-trip times (RTT) in ms."))}};
}

} // namespace

Chart
WalOverTime(const ReportedRun& run)
{
    const auto used = [](const auto& sample) { return sample.walBytes; };
    const auto allocated = [](const auto& sample) { return wal::AllocatedBytes(sample.walBytes); };
    return OverTime(run,
                    "Write-ahead log (WAL) size, used and allocated",
                    "MB",
                    {MemberFigure{" used", used}, {" allocated", allocated}});
}

Chart
TrafficOverTime(const ReportedRun& run)
{
    const auto received = [](const auto& sample) { return sample.clientReceivedBytes; };
    const auto sent = [](const auto& sample) { return sample.clientSentBytes; };
    return OverTime(run,
                    "Traffic between members and their clients",
                    "cumulative MB of protobuf",
                    {MemberFigure{" received", received}, {" sent", sent}});
}

Chart
PodsOverTime(const ReportedRun& run)
{
    Chart chart;
    chart.title = "Pods by phase";
    chart.kind = Chart::Kind::AREAS;
    chart.x = TIME;
    chart.y = "pods";
    const auto begin = run.Begin() - run.Zero();
    for (std::size_t phase = 0; phase < kube::DISPLAY_PHASES.size(); ++phase)
    {
        if (std::none_of(run.pods.begin(), run.pods.end(), [phase](const auto& row) {
                return row.pods[phase] != 0;
            }))
        {
            continue;
        }
        auto& series = chart.Series(std::string(kube::DISPLAY_PHASES[phase]));
        for (const auto& row : run.pods)
        {
            series.points.emplace_back(ToSeconds(begin + row.time), row.pods[phase]);
        }
        chart.text += fmt::format("{}{} {}",
                                  chart.text.empty() ? "At the end of the run: " : ", ",
                                  run.pods.back().pods[phase],
                                  series.name);
    }
    chart.text += ".";
    return chart;
}

std::vector<Section>
RunDetails(const ReportedRun& run)
{
    const auto& summary = run.summary;
    return {AvailabilityDetail(summary, run.Zero()),
            ReleasesDetail(run),
            LatencyDetail(run),
            ApiServersDetail(run),
            LeadersDetail(run),
            LinesDetail(run),
            MembersDetail(run),
            SitesDetail(summary.traffic),
            MetricsDetail(summary),
            {"Prometheus targets", "at the end of the run", {run.targets}},
            RealSystemsDetail(run),
            AgainDetail(run)};
}

} // namespace etcdlab::report
