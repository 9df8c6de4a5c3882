// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/line-use.h"

#include "analysis/results/numbers/statistics.h"
#include "analysis/results/run-result.h"

#include <algorithm>
#include <cmath>

namespace etcdlab
{

namespace
{

// Our own conventions.

/// A line explains the latency if it accounts for this share of the mean, or of the peak above it.
constexpr double EXPLAINED_SHARE = 0.2;
/// A shorter wait is not worth a sentence, even on a LAN.
constexpr double NOTICEABLE_WAIT_MS = 1;
/// In a short interval, a line is only saturated if it has hardly any gap.
constexpr double SATURATED_INTERVAL = 0.95;
/// Every node has a default interface, so results list only those that are at least so busy.
constexpr double NOTICEABLE_UTILIZATION = 0.25;

bool
RequestsWaitFor(std::size_t traffic)
{
    return traffic == static_cast<std::size_t>(TrafficClass::RAFT) ||
           traffic == static_cast<std::size_t>(TrafficClass::CLIENTS);
}

Duration
MeanWait(double waitedMs, std::uint64_t packets)
{
    return Duration(packets == 0 ? 0 : std::llround(1e6 * waitedMs / static_cast<double>(packets)));
}

LineLoad
LoadOf(const LineCount& count, Duration time)
{
    return {time > Duration{0} ? SixDecimals(ToSeconds(count.busy) / ToSeconds(time)) : 0,
            static_cast<std::uint64_t>(std::llround(count.bytes)),
            count.packets,
            count.dropped,
            MeanWait(count.waitedMs, count.packets),
            count.longestWait};
}

std::string
WaitedBehind(const LineHistory& history)
{
    const auto longestWait = [](const LineHistory::Counts& counts) {
        Duration longest{0};
        for (std::size_t i = 0; i < counts.size(); ++i)
        {
            longest = std::max(longest, RequestsWaitFor(i) ? counts[i].longestWait : Duration{0});
        }
        return longest;
    };
    const auto worst = std::ranges::max_element(history.counts, {}, longestWait);
    // The packet that waited longest left in that interval.
    const auto earlier = std::min<std::ptrdiff_t>(longestWait(*worst) / history.interval + 1,
                                                  worst - history.counts.begin());
    std::array<Duration, TRAFFIC_CLASS_NAMES.size()> busy{};
    for (auto counts = worst - earlier; counts <= worst; ++counts)
    {
        for (std::size_t i = 0; i < busy.size(); ++i)
        {
            busy[i] += (*counts)[i].busy;
        }
    }
    return TRAFFIC_CLASS_NAMES.at(
        static_cast<std::size_t>(std::ranges::max_element(busy) - busy.begin()));
}

void
AddTimes(const LineHistory& history, LineUse& use)
{
    const auto length = history.end - history.begin;
    std::optional<Window> background;
    Duration start{0};
    for (const auto& counts : history.counts)
    {
        const Window interval{start, std::min(start + history.interval, length)};
        LineCount all;
        std::ranges::for_each(counts, [&all](const LineCount& count) { all.Add(count); });
        if (all.busy > SATURATED_INTERVAL * interval.Length())
        {
            use.saturated += interval.Length();
        }
        if (counts.back().bytes > 0)
        {
            background = {background.value_or(interval).start, interval.end};
        }
        start = interval.end;
    }
    if (background && background->start > Duration{0})
    {
        use.backgroundStart = background->start;
    }
    if (background && background->end + history.interval < length)
    {
        use.backgroundEnd = background->end;
    }
}

bool
IsNoticeable(const LineHistory& history)
{
    LineCount all;
    for (const auto& counts : history.counts)
    {
        std::ranges::for_each(counts, [&all](const LineCount& count) { all.Add(count); });
    }
    return all.dropped > 0 || all.busy > NOTICEABLE_UTILIZATION * (history.end - history.begin);
}

std::optional<TraceExtremes>
ExtremesOf(const LinkTrace& trace, Duration length)
{
    if (trace.empty() || trace.front().at >= length)
    {
        return std::nullopt;
    }
    TraceExtremes worst;
    for (const auto& [at, change] : trace)
    {
        if (at < length)
        {
            worst.Add({2 * change.delay.value_or(Duration{0}),
                       change.loss ? SixDecimals(change.loss->value) : 0,
                       change.rate ? change.rate->bitsPerSecond : 0});
        }
    }
    return worst;
}

} // namespace

void
TraceExtremes::Add(const TraceExtremes& other)
{
    rtt = std::max(rtt, other.rtt);
    loss = std::max(loss, other.loss);
    if (other.bitsPerSecond > 0 && (bitsPerSecond == 0 || other.bitsPerSecond < bitsPerSecond))
    {
        bitsPerSecond = other.bitsPerSecond;
    }
}

std::string
LineUse::Name() const
{
    return to.empty() ? from + ":out" : from.empty() ? to + ":in" : from + "->" + to;
}

LineLoad
LineUse::OfRequests() const
{
    LineLoad sum;
    double waitedMs = 0;
    for (std::size_t i = 0; i < TRAFFIC_CLASS_NAMES.size(); ++i)
    {
        if (const auto found = traffic.find(TRAFFIC_CLASS_NAMES[i]);
            RequestsWaitFor(i) && found != traffic.end())
        {
            const auto& load = found->second;
            sum.utilization += load.utilization;
            sum.bytes += load.bytes;
            sum.packets += load.packets;
            sum.dropped += load.dropped;
            sum.longestWait = std::max(sum.longestWait, load.longestWait);
            waitedMs += Milliseconds(load.meanWait) * static_cast<double>(load.packets);
        }
    }
    sum.meanWait = MeanWait(waitedMs, sum.packets);
    return sum;
}

LineLoad
LineUse::OfBackground() const
{
    const auto background = traffic.find(TRAFFIC_CLASS_NAMES.back());
    return background == traffic.end() ? LineLoad{} : background->second;
}

double
LineUse::ClusterUtilization() const
{
    return SixDecimals(all.utilization - OfBackground().utilization);
}

void
AddLineUse(const LineConfig& line,
           std::size_t direction,
           const LineHistory& history,
           RunResult& result)
{
    if (line.isDefaultInterface && !IsNoticeable(history))
    {
        return;
    }
    const auto& [first, second] = line.ends;
    LineUse use{direction == 0 ? first : second,
                direction == 0 ? second : first,
                line.link.rate.bitsPerSecond,
                line.link.QueueLength(),
                line.link.queueDiscipline};
    use.isDefaultInterface = line.isDefaultInterface;
    LineCount all;
    for (std::size_t traffic = 0; traffic < TRAFFIC_CLASS_NAMES.size(); ++traffic)
    {
        LineCount total;
        for (const auto& counts : history.counts)
        {
            total.Add(counts[traffic]);
        }
        if (total.bytes == 0 && total.dropped == 0)
        {
            continue;
        }
        all.Add(total);
        use.traffic[TRAFFIC_CLASS_NAMES[traffic]] = LoadOf(total, history.end - history.begin);
        auto time = history.begin;
        for (const auto& counts : history.counts)
        {
            const auto interval = std::min(history.interval, history.end - time);
            const auto load = LoadOf(counts[traffic], interval);
            result.lineSamples.push_back({time,
                                          interval,
                                          use.Name(),
                                          TRAFFIC_CLASS_NAMES[traffic],
                                          counts[traffic].busy,
                                          load.bytes,
                                          load.packets,
                                          load.dropped,
                                          load.meanWait,
                                          load.longestWait});
            time += interval;
        }
    }
    if (!use.traffic.empty())
    {
        use.all = LoadOf(all, history.end - history.begin);
        use.waitedBehind = WaitedBehind(history);
        use.trace = ExtremesOf(line.link.trace, history.end - history.begin);
        AddTimes(history, use);
        result.facts.lines[use.Name()] = use;
    }
}

std::string
CongestedLine(const RunResult& result)
{
    if (result.facts.lines.empty())
    {
        return "";
    }
    double sum = 0;
    double count = 0;
    double peak = 0;
    for (const auto& request : result.requests)
    {
        const double latency = request.warmup ? 0 : Milliseconds(request.end - request.start);
        sum += latency;
        count += request.warmup ? 0 : 1;
        peak = std::max(peak, latency);
    }
    count = std::max(count, 1.0);
    const double mean = sum / count;
    std::string congested;
    double most = EXPLAINED_SHARE;
    for (const auto& [name, line] : result.facts.lines)
    {
        const auto load = line.OfRequests();
        const auto shareOf = [](Duration wait, double latency) {
            return Milliseconds(wait) < NOTICEABLE_WAIT_MS || latency <= 0
                       ? 0
                       : Milliseconds(wait) / latency;
        };
        // A request that had waited there would have taken longer than it did.
        if (Milliseconds(load.meanWait) > mean)
        {
            continue;
        }
        const bool hasPeak = peak > 2 * mean;
        const bool loses = 100 * load.dropped > load.packets || (load.dropped > 0 && hasPeak);
        const Duration sendingPerRequest(std::llround(8e9 * static_cast<double>(load.bytes) /
                                                      static_cast<double>(line.bitsPerSecond) /
                                                      count));
        // A saturated line holds requests back in the senders, whatever its queue does.
        const double share = std::max({shareOf(load.meanWait, mean),
                                       shareOf(sendingPerRequest, 2 * mean),
                                       hasPeak ? shareOf(load.longestWait, 2 * (peak - mean)) : 0,
                                       load.utilization > SATURATED || loses
                                           ? std::max(line.all.utilization, 2 * EXPLAINED_SHARE)
                                           : 0});
        if (share > most)
        {
            most = share;
            congested = name;
        }
    }
    return congested;
}

std::string
LineText(const std::string& name)
{
    if (const auto arrow = name.find("->"); arrow != std::string::npos)
    {
        return "the link from " + name.substr(0, arrow) + " to " + name.substr(arrow + 2);
    }
    return std::string(name.ends_with(":out") ? "the outgoing" : "the incoming") +
           " network interface of " + name.substr(0, name.rfind(':'));
}

std::string
TrafficClassText(const std::string& name)
{
    return name == "raft"        ? "Raft traffic"
           : name == "snapshots" ? "a snapshot"
           : name == "clients"   ? "client traffic"
                                 : "background traffic";
}

} // namespace etcdlab
