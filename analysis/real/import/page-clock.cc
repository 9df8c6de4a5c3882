// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/import/page-clock.h"

#include "model/etcd/versions.h"
#include "model/etcd/wire/wire-size.h"

#include <algorithm>
#include <chrono>
#include <cmath>

namespace etcdlab
{

namespace
{

const std::string STARTED = "process_start_time_seconds";
const std::string COLLECTED = "go_memstats_last_gc_time_seconds";

/// By the signs of life on streams from other members, of which each has two (rafthttp/stream.go:
/// linkHeartbeatMessage, in which no sender is set).
double
SecondsOfStreams(const ScrapedPage& now, const ScrapedPage& during)
{
    constexpr double BETWEEN = 5.0 / 3;
    constexpr double STREAMS = 2;
    const auto version =
        NearestEtcdVersion(now.Label("etcd_server_version", "server_version")).value_or("3.4");
    const auto bytes = static_cast<double>(LinkHeartbeatBytes(FindEtcdVersion(version).raftCoding));
    const double peers = now.Sum("etcd_network_active_peers");
    const double signs =
        during.Sum("etcd_network_peer_received_bytes_total", {{"From", "0"}}) / bytes;
    return peers > 0 ? signs / (STREAMS * peers) * BETWEEN : 0;
}

} // namespace

std::optional<double>
CoveredSeconds(const ScrapedPage& now, const ScrapedPage& during, const ScrapedPage* earlier)
{
    const double started = now.Sum(STARTED);
    const double collected = now.Sum(COLLECTED);
    // Who was restarted has counted since then.
    const bool sameProcess = earlier != nullptr && std::abs(earlier->Sum(STARTED) - started) < 1;
    const double from = sameProcess ? earlier->Sum(COLLECTED) : started;
    if (started <= 0 || from <= 0 || collected < from)
    {
        return std::nullopt;
    }
    constexpr double UNSURE = 130; // runtime/proc.go: forcegcperiod is two minutes
    constexpr double SHORTEST = 10;
    const double byStreams = SecondsOfStreams(now, during);
    if (byStreams >= SHORTEST && std::abs(byStreams - (collected - from)) <= UNSURE)
    {
        return byStreams;
    }
    constexpr double ALLOWED = 0.1;
    return collected - from >= UNSURE / ALLOWED ? std::optional(collected - from) : std::nullopt;
}

std::optional<double>
SecondsUntilSaved(const ScrapedPage& page, const std::filesystem::path& file)
{
    const auto date = std::chrono::file_clock::to_sys(std::filesystem::last_write_time(file));
    const double saved = std::chrono::duration<double>(date.time_since_epoch()).count();
    const double started = page.Sum(STARTED);
    return started > 0 && saved > started ? std::optional(saved - started) : std::nullopt;
}

} // namespace etcdlab
