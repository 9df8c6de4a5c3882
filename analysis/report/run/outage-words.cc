// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/run/outage-words.h"

#include "analysis/output/text.h"
#include "analysis/report/run/fault-words.h"
#include "analysis/results/outages.h"
#include "model/base/contains.h"
#include "model/fault/fault-config.h"

#include <algorithm>
#include <map>
#include <set>

namespace etcdlab::report
{
namespace
{

/// Outages that differ by a smaller factor are about as long.
constexpr double ALIKE = 1.25;

bool
IsClearlyLonger(Duration one, Duration other)
{
    return ToSeconds(one) > ALIKE * ToSeconds(other);
}

/// To a tenth of a second, which tells an outage from the timeout that caused it.
std::string
OutageTime(Duration time)
{
    using namespace std::chrono_literals;
    return time >= 10s && time < 100s ? output::SecondsText(time, 1) : SpokenTime(time);
}

/// "at least 1.6 s"
std::string
OutageLength(const Outage& outage)
{
    return (outage.lowerBound ? "at least " : "") + OutageTime(outage.time.Length());
}

/// Those that never ended come first.
std::optional<Outage>
LongestOutageOf(const Outcomes& outcomes)
{
    std::optional<Outage> longest;
    for (const auto& [name, server] : outcomes.apiServers)
    {
        if (server.longestOutage && (!longest || server.longestOutage->IsWorseThan(*longest)))
        {
            longest = server.longestOutage;
        }
    }
    return longest;
}

/// Whether an API server's outage is clearly longer than any that all of them had.
bool
OutlastsCluster(const Outcomes& outcomes, const Outage& outage)
{
    return ExceedsClusterOutage(outage.time.Length(), ClusterOutages(outcomes).Longest());
}

std::string
OtherServersSentence(const Outcomes& outcomes, const WorstOutage& worst)
{
    std::size_t others = 0;
    Outage longest;
    for (const auto& [name, server] : outcomes.apiServers)
    {
        if (const auto& own = server.longestOutage; own && !Contains(worst.servers, name))
        {
            ++others;
            longest.time = own->IsWorseThan(longest) ? own->time : longest.time;
            longest.lowerBound = longest.lowerBound || own->lowerBound;
        }
    }
    return others == 0   ? ""
           : others == 1 ? "Another API server was unavailable for " + OutageLength(longest) + "."
                         : fmt::format("{} other API servers were unavailable for {}{}.",
                                       others,
                                       "up to " + OutageTime(longest.time.Length()),
                                       longest.lowerBound ? " or longer" : "");
}

/// One success can split an outage, so the longest one may be only a part of it.
/// @param isClusterTotalShown whether the headline gives the total of the cluster's outages
std::string
TotalsSentence(const Outcomes& outcomes, bool isClusterTotalShown)
{
    auto recovered = outcomes.apiServers;
    std::erase_if(recovered, [](const auto& server) {
        return !server.second.longestOutage || server.second.longestOutage->StaysDown();
    });
    Duration longest{0};
    Duration most{0};
    for (const auto& [name, server] : recovered)
    {
        longest = std::max(longest, server.longestOutage->time.Length());
        most = std::max(most, server.totalOutage);
    }
    if (!IsClearlyLonger(most, longest) ||
        (isClusterTotalShown && !ExceedsClusterOutage(most, ClusterOutages(outcomes).Total())))
    {
        return "";
    }
    std::vector<std::string> servers;
    for (const auto& [name, server] : recovered)
    {
        if (!IsClearlyLonger(most, server.totalOutage))
        {
            servers.push_back(name);
        }
    }
    const bool several = servers.size() > 1;
    return fmt::format("The API server{} {} had several outages{}{} in total{}.",
                       several ? "s" : "",
                       SpokenList(servers),
                       several ? " each, up to " : ", ",
                       OutageTime(most),
                       HasLowerBound(outcomes.apiServers) ? " or longer" : "");
}

/// "after link-down n1-n3 ended", if the end of a fault set the failover off.
std::string
AfterWhichFault(const Summary& run, const Window& failover)
{
    std::string cause;
    Duration latest{0};
    for (const auto& fault : InjectedFaults(run))
    {
        const auto& record = fault.record;
        const bool ended =
            record.end && *record.end <= failover.start && *record.end > record.start;
        if (const auto time = ended ? *record.end : record.start;
            time <= failover.end && time >= latest)
        {
            latest = time;
            cause = ended ? fmt::format(
                                ", after the {} fault on {} had ended", record.type, record.target)
                          : "";
        }
    }
    return cause;
}

/// Whether too many members were down for a quorum. False if that is unknown, because the membership
/// changed or another fault may have restarted a member.
bool
LacksQuorum(const RunFacts& facts, Duration time)
{
    std::set<std::string> down;
    for (const auto& fault : facts.faults)
    {
        const auto& record = fault.record;
        if (record.start > time)
        {
            break;
        }
        if (record.type == "restart")
        {
            return false;
        }
        if ((TurnsNodesOff(record.type) ||
             Contains({"crash", "pause", "graceful-stop", "full-disk"}, record.type)) &&
            record.end.value_or(time) >= time)
        {
            down.insert(fault.members.begin(), fault.members.end());
        }
    }
    const auto isDown = [&down](const MemberResult& member) { return down.contains(member.name); };
    const auto& changes = facts.outcomes->memberChanges;
    return !down.empty() && (changes.empty() || changes.front().start > time) &&
           2 * std::ranges::count_if(facts.members, isDown) >= std::ssize(facts.members);
}

std::string
ReasonSentence(const Outage& outage, const RunFacts& facts)
{
    // A gap ends with a successful request, and round robin may first send a few to a lost member.
    constexpr double INTERVALS = 3;
    constexpr double COARSE = 0.2; // seconds
    const double interval =
        facts.offeredPerSecond
            ? static_cast<double>(facts.outcomes->apiServers.size()) / *facts.offeredPerSecond
            : 0;
    if (outage.recovered && outage.leaderless > Duration{0} && interval > COARSE &&
        ToSeconds(outage.time.Length() - outage.leaderless) < INTERVALS * interval)
    {
        return "An API server sent a request only every " + SpokenMs(1000 * interval) +
               ", so the outage may be shorter at a higher request rate.";
    }
    static const std::map<std::string, std::string> reasons = {
        {Outage::CLIENT_TIMEOUT,
         "a request that was in flight waited for the client's timeout or keepalive"},
        {Outage::ETCD_TIMEOUT, "a request that was in flight waited for etcd's request timeout"},
        {Outage::DEAD_ENDPOINT, "the API server's etcd endpoint was down or stalled"},
        {Outage::PARTITION,
         "a partition separated the leader from the API server, from that server's member or from "
         "a quorum"}};
    const auto reason = reasons.find(outage.reason);
    return reason == reasons.end() ? ""
           : outage.leaderless > Duration{0}
               ? "The longest outage exceeded the failover time because " + reason->second + "."
               : "During the longest outage the cluster had a leader, but " + reason->second + ".";
}

/// An API server that is down has no outage of its own.
std::string
DownSentence(const RunFacts& facts)
{
    const auto& outcomes = facts.outcomes.value();
    const auto endsLast = [&facts](const std::vector<Window>& down) {
        return down.size() == 1 && down.front().end >= facts.simulatedTime;
    };
    const std::string rest = "the rest of the run";
    if (const auto all = outcomes.WithoutApiServer(); !all.empty())
    {
        return "No API server was running for " +
               (endsLast(all) ? rest : SpokenTime(TotalLength(all))) + ".";
    }
    std::vector<std::string> servers;
    bool returns = false;
    for (const auto& [name, server] : outcomes.apiServers)
    {
        if (!server.down.empty())
        {
            servers.push_back(name);
            returns = returns || !endsLast(server.down);
        }
    }
    const bool several = servers.size() > 1;
    return servers.empty()
               ? ""
               : fmt::format("The API server{} {} {} down for {}.",
                             several ? "s" : "",
                             SpokenList(servers),
                             several ? "were" : "was",
                             returns
                                 ? (several ? "up to " : "") + SpokenTime(LongestDownTime(outcomes))
                                 : rest);
}

} // namespace

std::optional<WorstOutage>
WorstOutageOf(const Summary& run)
{
    const auto& outcomes = run.facts.outcomes;
    const auto longest =
        outcomes && outcomes->apiServers.size() > 1 ? LongestOutageOf(*outcomes) : std::nullopt;
    if (!longest || ClusterOutages(*outcomes).StaysDown() ||
        !(longest->StaysDown() || OutlastsCluster(*outcomes, *longest)))
    {
        return std::nullopt;
    }
    WorstOutage worst{{}, *longest};
    for (const auto& [name, server] : outcomes->apiServers)
    {
        const auto& own = server.longestOutage;
        if (own && own->StaysDown() == longest->StaysDown() &&
            (own->StaysDown() || !IsClearlyLonger(longest->time.Length(), own->time.Length())))
        {
            worst.servers.push_back(name);
            worst.times.push_back(own->time);
            worst.wereDown = worst.wereDown && !server.down.empty() &&
                             server.down.front().end <= own->time.start;
            worst.outage.lowerBound = worst.outage.lowerBound || own->lowerBound;
        }
    }
    std::ranges::sort(worst.times, {}, &Window::start);
    return worst;
}

std::string
WorstOutageClause(const WorstOutage& worst, const std::string& noun)
{
    const bool several = worst.servers.size() > 1;
    const auto overlap = [](const Window& one, const Window& next) { return next.start < one.end; };
    const bool inTurn =
        several && std::ranges::adjacent_find(worst.times, overlap) == worst.times.end();
    return fmt::format("the API server{} {} completed no {} for {}{}{}",
                       several ? "s" : "",
                       SpokenList(worst.servers),
                       noun,
                       worst.outage.StaysDown() ? "the rest of the run"
                       : several ? "up to " + OutageTime(worst.outage.time.Length()) +
                                       (worst.outage.lowerBound ? " or longer" : "")
                                 : OutageLength(worst.outage),
                       !worst.wereDown ? ""
                       : several       ? " after they were back"
                                       : " after it was back",
                       inTurn ? ", at different times" : "");
}

std::string
FailoverSentence(const Summary& run)
{
    const auto& failover = run.facts.outcomes->failover;
    if (!failover)
    {
        return "";
    }
    // These two moments are half of the time apart. An election takes up the end.
    const auto tenth = failover->Length() / 10;
    const std::string why =
        LacksQuorum(run.facts, failover->start + tenth) &&
                LacksQuorum(run.facts, failover->start + 6 * tenth)
            ? ", and for most of that time too many members were down for a quorum"
            : "";
    return failover->end >= run.facts.simulatedTime
               ? fmt::format("The cluster had no leader for the last {} of the run{}.",
                             SpokenTime(failover->Length()),
                             why)
               : fmt::format("The cluster had no leader for {}{}{}.",
                             run.facts.outcomes->leaderless > failover->Length() ? "up to " : "",
                             SpokenTime(failover->Length()),
                             why.empty() ? AfterWhichFault(run, *failover) : why);
}

std::string
OutageExplanation(const Summary& run, bool withFailover)
{
    if (!run.facts.outcomes)
    {
        return "";
    }
    const auto worst = WorstOutageOf(run);
    const auto& outcomes = *run.facts.outcomes;
    const auto longest = LongestOutageOf(outcomes);
    // An API server that failed earlier does not explain why the whole cluster stays down.
    const bool needsReason =
        longest && longest->time.Length() > outcomes.failover.value_or(Window{}).Length() &&
        !(ClusterOutages(outcomes).StaysDown() && OutlastsCluster(outcomes, *longest));
    return output::Join(std::vector{withFailover ? FailoverSentence(run) : "",
                                    needsReason ? ReasonSentence(*longest, run.facts) : "",
                                    worst ? OtherServersSentence(outcomes, *worst) : "",
                                    TotalsSentence(outcomes, !worst),
                                    run.kubernetes ? "" : DownSentence(run.facts)},
                        " ");
}

std::string
LaterFailuresSentence(const Summary& run, const std::vector<RequestRecord>& requests)
{
    constexpr std::ptrdiff_t RECOVERED = 100; // successes in a row: less than 1 % fail
    constexpr int FEWEST = 6;                 // failures, as for an outage
    const auto outages =
        run.facts.outcomes ? ClusterOutages(*run.facts.outcomes) : Unavailability{};
    if (outages.windows.empty() || requests.empty() || run.kubernetes || WorstOutageOf(run))
    {
        return "";
    }
    const auto begin = outages.windows.back().end;
    const auto faults = InjectedFaults(run);
    const auto next =
        std::ranges::find_if(faults, [=](const auto& each) { return each.record.start > begin; });
    const auto limit =
        next == faults.end() ? requests.back().start : next->record.start - outages.threshold;
    const auto end = std::ranges::upper_bound(requests, limit, {}, &RequestRecord::start);
    const auto first = std::ranges::lower_bound(requests, begin, {}, &RequestRecord::start);
    auto last = first; // that failed
    int failed = 0;
    for (auto each = first; each < end && each - last <= RECOVERED; ++each)
    {
        if (each->outcome != "ok")
        {
            last = each;
            ++failed;
        }
    }
    if (failed < FEWEST || last->start - begin <= std::max(outages.threshold, outages.Longest()))
    {
        return "";
    }
    const bool goesOn = end - last <= RECOVERED && last->end + outages.threshold >= limit;
    return fmt::format("After the {}outage, {:.0f} % of the requests failed {}.",
                       outages.windows.size() > 1 ? "last " : "",
                       100.0 * failed / static_cast<double>(last - first + 1),
                       !goesOn                ? "for another " + SpokenTime(last->start - begin)
                       : next == faults.end() ? "until the load ended"
                                              : "at least until the next fault");
}

Part
ApiServerTable(const Summary& run)
{
    const auto& outcomes = run.facts.outcomes;
    if (!outcomes || outcomes->apiServers.size() < 2 || !LongestOutageOf(*outcomes))
    {
        return {};
    }
    Rows rows = {{"API server", "succeeded", "failed", "longest outage", "from", "reason"}};
    for (const auto& [name, server] : outcomes->apiServers)
    {
        const auto& outage = server.longestOutage;
        rows.push_back({name,
                        std::to_string(server.ok),
                        std::to_string(server.failed),
                        !outage               ? "-"
                        : outage->StaysDown() ? "until the end"
                                              : OutageLength(*outage),
                        outage ? output::SecondsText(outage->time.start, 1) : "-",
                        outage ? outage->reason : "-"});
    }
    return ColumnsPart(rows);
}

} // namespace etcdlab::report
