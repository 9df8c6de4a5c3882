// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/time-charts.h"

#include "model/storage/wal.h"

#include <algorithm>
#include <array>
#include <functional>
#include <limits>

namespace etcdlab
{

namespace
{

constexpr const char* TIME = "s of simulated time";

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
    std::map<std::string, std::string> atTheEnd;
    for (const auto& figure : figures)
    {
        std::map<std::string, double> last;
        for (const auto& sample : run.samples)
        {
            auto& series = chart.Series(sample.member + figure.name);
            series.hue = sample.member;
            last[sample.member] = static_cast<double>(figure.bytes(sample)) / MB;
            series.points.emplace_back(ToSeconds(sample.time),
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
        chart.text += (chart.text.empty() ? "At the end " : "; ") + text;
    }
    chart.text += ".";
    return chart;
}

} // namespace

Chart
WalOverTime(const ReportedRun& run)
{
    const auto used = [](const auto& sample) { return sample.walBytes; };
    const auto allocated = [](const auto& sample) { return wal::AllocatedBytes(sample.walBytes); };
    return OverTime(run,
                    "Write-ahead logs, used and allocated",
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
                    "MB so far, as protobuf",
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
    const auto begin = run.Begin();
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
        chart.text += (chart.text.empty() ? "At the end " : ", ") +
                      std::to_string(run.pods.back().pods[phase]) + " " + series.name;
    }
    chart.text += ".";
    return chart;
}

} // namespace etcdlab
