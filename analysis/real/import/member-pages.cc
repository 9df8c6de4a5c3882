// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/import/member-pages.h"

#include "analysis/input/line-scan.h"
#include "analysis/input/node-names.h"
#include "helper/scenario/document.h"
#include "model/base/option-hint.h"
#include "model/etcd/versions.h"
#include "model/etcd/wire/wire-size.h"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <set>

namespace etcdlab::real
{

namespace
{

namespace fs = std::filesystem;

const std::string STARTED = "process_start_time_seconds";
const std::string COLLECTED = "go_memstats_last_gc_time_seconds";

constexpr double UNSURE = 130; //!< Seconds. Go's runtime/proc.go: forcegcperiod is two minutes.
constexpr double FEWEST_SECONDS = 10; //!< Fewer seconds give no rate.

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

/// The scrapes of one member, the oldest first.
using MemberScrapes = std::vector<Scrape>;

std::string
Id(const ScrapedPage& page)
{
    return page.Label("etcd_server_id", "server_id");
}

/// By what only grows. Some pages lack some of it.
bool
IsOlder(const Scrape& a, const Scrape& b)
{
    for (const char* growing : {"process_start_time_seconds",
                                "etcd_server_proposals_applied_total",
                                "grpc_server_started_total",
                                "go_memstats_last_gc_time_seconds",
                                "etcd_disk_wal_fsync_duration_seconds_count"})
    {
        if (a.page.Sum(growing) != b.page.Sum(growing))
        {
            return a.page.Sum(growing) < b.page.Sum(growing);
        }
    }
    return false;
}

bool
AreOfOneMember(const Scrape& a, const Scrape& b)
{
    return Id(a.page).empty() || Id(b.page).empty()
               ? !a.instance.empty() && a.instance == b.instance
               : Id(a.page) == Id(b.page);
}

/// By member, in the order in which they are given.
std::vector<MemberScrapes>
GroupByMember(std::vector<Scrape> scrapes)
{
    std::vector<MemberScrapes> members;
    for (auto& scrape : scrapes)
    {
        const auto same = std::ranges::find_if(
            members, [&scrape](const auto& own) { return AreOfOneMember(own.front(), scrape); });
        if (same == members.end() || !same->back().page.Absorb(scrape.page))
        {
            (same == members.end() ? members.emplace_back() : *same).push_back(std::move(scrape));
        }
    }
    for (auto& own : members)
    {
        std::stable_sort(own.begin(), own.end(), IsOlder);
    }
    return members;
}

/// The first way to name members by which they all have different names. Empty names if there is none.
std::vector<std::string>
NamesOf(const std::vector<MemberScrapes>& members)
{
    const auto named = [&members](auto name) {
        std::vector<std::string> names(members.size());
        std::transform(members.begin(), members.end(), names.begin(), [&name](const auto& own) {
            return NodeName(name(own.front()));
        });
        return names;
    };
    const auto file = [](const Scrape& scrape) {
        return scrape.instance.empty() ? fs::path(scrape.origin).stem().string()
                                       : scan::HostOf(scrape.instance);
    };
    const auto folder = [](const Scrape& scrape) {
        return fs::absolute(scrape.origin).lexically_normal().parent_path().filename().string();
    };
    for (const auto& names :
         {named(file),
          named(folder),
          named([&](const auto& own) { return folder(own) + "-" + file(own); }),
          named([](const auto& own) { return std::string(scan::Until(own.instance, " ")); }),
          named([](const auto& own) { return Id(own.page); })})
    {
        if (std::set<std::string>(names.begin(), names.end()).size() == members.size())
        {
            return names;
        }
    }
    return std::vector<std::string>(members.size());
}

/// @throws InputError see MembersOfScrapes
ClusterEvidence::Member
MemberOf(const MemberScrapes& scrapes, double seconds)
{
    const auto* const earlier = scrapes.size() > 1 ? &scrapes.front().page : nullptr;
    const auto& [origin, instance, now, isOnDisk, line] = scrapes.back();
    ClusterEvidence::Member member{"", now, earlier != nullptr ? now.Since(*earlier) : now};
    member.isDifference = earlier != nullptr;
    member.host = scan::HostOf(instance);
    if (member.id.empty() && instance.empty())
    {
        member.origin = line == 0 ? origin : origin + ":" + std::to_string(line);
    }
    const auto covered =
        seconds > 0 ? std::optional(seconds) : CoveredSeconds(now, member.during, earlier);
    const auto byFile =
        covered || earlier != nullptr || !isOnDisk ? std::nullopt : SecondsUntilSaved(now, origin);
    const double atLeast =
        earlier == nullptr && now.Sum(STARTED) > 0 ? now.Sum(COLLECTED) - now.Sum(STARTED) : 0;
    member.isByFileDate = byFile.has_value();
    member.isAtLeast = !covered && !byFile && atLeast >= FEWEST_SECONDS;
    member.seconds = covered.value_or(byFile.value_or(member.isAtLeast ? atLeast : 0));
    if (member.seconds == 0 && now.Has("etcd_server_has_leader") &&
        now.Has("grpc_server_handled_total"))
    {
        const auto where = OptionHint("with --seconds", "in the field for the time");
        throw InputError(origin,
                         earlier != nullptr
                             ? "the metrics dumps do not show how much time passed between them: "
                               "specify it " +
                                   where
                             : fmt::format("the metrics dump does not show the member's uptime: "
                                           "specify it {0}, or add a second dump of each member "
                                           "and specify the time between them {0}",
                                           where));
    }
    return member;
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
    const double byStreams = SecondsOfStreams(now, during);
    if (byStreams >= FEWEST_SECONDS && std::abs(byStreams - (collected - from)) <= UNSURE)
    {
        return byStreams;
    }
    constexpr double ALLOWED = 0.1;
    return collected - from >= UNSURE / ALLOWED ? std::optional(collected - from) : std::nullopt;
}

std::optional<double>
SecondsUntilSaved(const ScrapedPage& page, const std::filesystem::path& file)
{
    if (std::error_code ignored; !fs::is_regular_file(file, ignored))
    {
        return std::nullopt;
    }
    const auto date = std::chrono::file_clock::to_sys(std::filesystem::last_write_time(file));
    const double saved = std::chrono::duration<double>(date.time_since_epoch()).count();
    const double started = page.Sum(STARTED);
    const double collected = page.Sum(COLLECTED);
    const bool isCopy = collected > 0 && (saved > collected + UNSURE || saved < collected - 1);
    return started > 0 && saved > started && !isCopy ? std::optional(saved - started)
                                                     : std::nullopt;
}

std::vector<ClusterEvidence::Member>
MembersOfScrapes(std::vector<Scrape> scrapes, double seconds)
{
    const auto grouped = GroupByMember(std::move(scrapes));
    const auto names = NamesOf(grouped);
    std::vector<ClusterEvidence::Member> members;
    for (std::size_t i = 0; i < grouped.size(); ++i)
    {
        members.push_back(MemberOf(grouped[i], seconds));
        members.back().name = names[i];
    }
    return members;
}

} // namespace etcdlab::real
