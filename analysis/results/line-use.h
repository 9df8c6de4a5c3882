// SPDX-License-Identifier: GPL-2.0-only
// How the measured load used lines and network interfaces, and whether one of them delayed it.
#pragma once

#include "model/transport/line-meter.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace etcdlab
{

/// Of one class of traffic, or of all.
struct LineLoad
{
    double utilization = 0;
    std::uint64_t bytes = 0;
    std::uint64_t packets = 0;
    std::uint64_t dropped = 0;
    Duration meanWait{0};
    Duration longestWait{0};
    bool operator==(const LineLoad&) const = default;
};

/// The worst values of a link trace during the measured load. 0 where the trace has no such column.
struct TraceExtremes
{
    Duration rtt{0};
    double loss = 0;
    std::uint64_t bitsPerSecond = 0;
    bool operator==(const TraceExtremes&) const = default;

    void Add(const TraceExtremes& other);
};

/// One direction of a line.
struct LineUse
{
    std::string from;                //!< Empty for what a network interface receives.
    std::string to;                  //!< Empty for what it sends.
    std::uint64_t bitsPerSecond = 0; //!< As the scenario specifies it.
    std::uint64_t queue = 0;
    std::string queueDiscipline = {};
    LineLoad all = {};
    std::map<std::string, LineLoad> traffic = {}; //!< By the names of the classes that occurred.
    /// The class that the line mostly carried when the cluster's packets waited longest.
    std::string waitedBehind = {};
    Duration saturated{0};
    /// Counted from the first measured request. Unset if it was there from the start, or to the end.
    std::optional<Duration> backgroundStart = {};
    std::optional<Duration> backgroundEnd = {};
    std::optional<TraceExtremes> trace = {};
    bool isDefaultInterface = false; //!< See LineConfig.
    bool operator==(const LineUse&) const = default;

    /// "fra->ams", "e1:out" or "e1:in"
    std::string Name() const;
    /// Of Raft and clients together, whose packets the requests wait for.
    LineLoad OfRequests() const;
    LineLoad OfBackground() const;
    /// The utilization without background traffic.
    double ClusterUtilization() const;
};

/// A row of lines.csv.
struct LineSample
{
    Duration time{0};
    Duration interval{0};
    std::string line = {};
    std::string traffic = {};
    Duration busy{0};
    std::uint64_t bytes = 0;
    std::uint64_t packets = 0;
    std::uint64_t dropped = 0;
    Duration meanWait{0};
    Duration longestWait{0};

    double Utilization() const
    {
        return interval > Duration{0} ? ToSeconds(busy) / ToSeconds(interval) : 0;
    }
};

struct RunResult;

/// Add one direction of a line to `facts.lines` and `lineSamples`, unless it carried nothing.
void AddLineUse(const LineConfig& line,
                std::size_t direction,
                const LineHistory& history,
                RunResult& result);

/// The name of the line whose queue or rate explains much of the latency, or of its peak. Empty if
/// there is none.
std::string CongestedLine(const RunResult& result);

/// "the line from fra to ams", "the outgoing network interface of e1" @param name see LineUse::Name
std::string LineText(const std::string& name);

/// "Raft traffic", "a snapshot" @param name one of TRAFFIC_CLASS_NAMES
std::string TrafficClassText(const std::string& name);

} // namespace etcdlab
