// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/outages.h"

#include "analysis/results/load-coverage.h"
#include "model/base/contains.h"
#include "model/fault/fault-config.h"

#include <algorithm>
#include <map>

namespace etcdlab
{
namespace
{

/// Whether a member serves nothing while a fault lasts.
bool
TakesAway(const LoggedFault& fault)
{
    return Contains({"crash",
                     "pause",
                     "graceful-stop",
                     "upgrade",
                     "restart",
                     "site-loss",
                     "power-off",
                     "reboot",
                     "full-disk",
                     "stuck-disk",
                     "defrag",
                     "remove-member"},
                    fault.record.type);
}

/// Why a client that kept trying had no success. @param member that its requests went to; empty: none
const char*
ReasonByFaults(const RunFacts& facts, Duration time, const std::string& member)
{
    const char* reason =
        member.empty() ? Outage::DEAD_ENDPOINT : Outage::OTHER; // it had no connection
    for (const auto& fault : facts.faults)
    {
        const auto& record = fault.record;
        if (record.start > time ||
            (record.type != "remove-member" && record.end.value_or(time) < time))
        {
            continue;
        }
        if (TakesAway(fault) &&
            (Contains(fault.members, member) || record.target.starts_with("proxy@")))
        {
            return Outage::DEAD_ENDPOINT;
        }
        reason =
            record.type == "partition" || record.type == "link-down" ? Outage::PARTITION : reason;
    }
    return reason;
}

/// Whether the next response after an outage took no longer than usual.
bool
EndsWithAQuickRequest(const Window& outage, const RequestList& requests, Duration threshold)
{
    const RequestRecord* next = nullptr;
    for (const auto* request : requests)
    {
        const bool isEarlier = next == nullptr || request->end < next->end;
        next = Succeeded(request) && request->end >= outage.end && isEarlier ? request : next;
    }
    return next != nullptr && next->end - next->start <= threshold;
}

/// @param requests of the client, by start
const char*
ReasonOf(const Outage& outage,
         const RequestList& requests,
         Duration threshold,
         const RunFacts& facts)
{
    const auto& time = outage.time;
    if (outage.leaderless * 4 >= time.Length() * 3)
    {
        return Outage::NO_LEADER;
    }
    // The middle of the part that the failover does not explain, if that came first.
    const auto middle = time.end - (time.Length() - outage.leaderless) / 2;
    const RequestRecord* last = nullptr;   // that began before
    const RequestRecord* failed = nullptr; // the last one to fail in the outage after a long wait
    for (const auto* request : requests)
    {
        last = request->start <= middle && request->end > time.start ? request : last;
        if (!Succeeded(request) && request->end - request->start > threshold &&
            request->end > (failed != nullptr ? failed->end : time.start) &&
            request->end <= time.end)
        {
            failed = request;
        }
    }
    if (last == nullptr)
    {
        return Outage::OTHER;
    }
    // The client sent nothing more until a failure let it go on, and then etcd was available.
    const auto early = time.start + time.Length() / 4;
    if (failed != nullptr && std::max(failed->start, last->start) < early && failed->end > middle &&
        EndsWithAQuickRequest(time, requests, threshold))
    {
        // A paused member reports its timeout only when it resumes.
        const auto* reason = ReasonByFaults(facts, middle, failed->member);
        return !failed->outcome.starts_with("etcdserver:")         ? Outage::CLIENT_TIMEOUT
               : reason == std::string_view(Outage::DEAD_ENDPOINT) ? reason
                                                                   : Outage::ETCD_TIMEOUT;
    }
    // gRPC's backoff can outlast the fault that broke the connection. Requests that waited for a new
    // connection name their new member, and only those that failed name the old one.
    const std::vector<std::string> reasons = {
        ReasonByFaults(facts, middle, last->member),
        ReasonByFaults(facts, early, last->member),
        ReasonByFaults(facts, early, (failed != nullptr ? failed : last)->member)};
    return Contains(reasons, Outage::DEAD_ENDPOINT) ? Outage::DEAD_ENDPOINT
           : Contains(reasons, Outage::PARTITION)   ? Outage::PARTITION
           : outage.leaderless * 2 >= time.Length() ? Outage::NO_LEADER
                                                    : Outage::OTHER;
}

/// The times between some windows, which must be in order.
std::vector<Window>
Complement(const std::vector<Window>& windows)
{
    std::vector<Window> rest = {{Duration{0}, Duration::max()}};
    for (const auto& window : windows)
    {
        rest.back().end = window.start;
        rest.push_back({window.end, Duration::max()});
    }
    return rest;
}

/// An API server's outage ends when it goes down. Its first request afterwards need not be part of one.
void
OmitDownTimes(Unavailability& outages, const std::vector<Window>& down)
{
    outages.windows = Intersection(outages.windows, Complement(down));
    std::erase_if(outages.windows, [&](const Window& part) {
        return std::ranges::count(down, part.start, &Window::end) > 0 &&
               part.Length() <= outages.threshold;
    });
}

/// When an API server had no power or was restarting.
std::vector<Window>
DownTimes(const Scenario& scenario, const RunFacts& facts, const std::string& server)
{
    std::vector<Window> down;
    for (const auto& [record, index, members] : facts.faults)
    {
        const bool isTarget =
            (", " + record.target + ",").find(" " + server + ",") != std::string::npos ||
            (record.type == "site-loss" && record.target == scenario.topology.SiteOf(server));
        if (isTarget && (TurnsNodesOff(record.type) || record.type == "restart-api-server"))
        {
            down.push_back({record.start, record.end.value_or(facts.simulatedTime)});
        }
    }
    return JoinedWindows(std::move(down));
}

class OutageFinder
{
  public:
    OutageFinder(const Scenario& scenario, RunResult& result)
        : m_scenario(scenario),
          m_requests(result.requests),
          m_facts(result.facts),
          m_outcomes(result.facts.outcomes.value()),
          m_leaderless(LeaderlessWindows(m_outcomes.reigns,
                                         {m_requests.front().start, m_facts.simulatedTime})),
          m_hasReads(!std::ranges::all_of(m_requests, IsWrite))
    {
        for (const auto& fault : m_facts.faults)
        {
            if (!fault.record.target.empty())
            {
                m_faults.push_back(
                    {fault.record.start, fault.record.end.value_or(Duration::max())});
            }
        }
        for (const auto& request : m_requests)
        {
            m_clients[request.client].push_back(&request);
        }
    }

    void Complete()
    {
        for (const auto& request : m_requests)
        {
            auto& server = m_outcomes.apiServers[request.client];
            (Succeeded(&request) ? server.ok : server.failed) += request.warmup ? 0 : 1;
        }
        for (const auto& name : m_scenario.ClientNodes())
        {
            if (!DownTimes(m_scenario, m_facts, name).empty()) // It may have sent no request.
            {
                m_outcomes.apiServers.try_emplace(name);
            }
        }
        for (auto& [name, server] : m_outcomes.apiServers)
        {
            server.down = DownTimes(m_scenario, m_facts, name);
        }
        if (!m_leaderless.empty())
        {
            m_outcomes.failover = std::ranges::max(m_leaderless, {}, &Window::Length);
        }
        m_outcomes.writes = OfCluster(true);
        m_outcomes.all = m_hasReads ? OfCluster(false) : m_outcomes.writes;
    }

  private:
    /// The gaps between responses that are outages. @param server empty: all
    Unavailability Find(bool onlyWrites, const std::string& server = {}) const
    {
        const auto counts = [&](const RequestRecord& request) {
            return (server.empty() || request.client == server) &&
                   (!onlyWrites || IsWrite(request));
        };
        const auto thinkTime = ThinkTime(m_scenario);
        auto outages = FindOutages(m_requests, counts, m_leaderless, m_faults, thinkTime);
        auto& windows = outages.windows;
        // In a closed loop, a read that waits also holds up the writes.
        if (onlyWrites && m_hasReads && thinkTime && std::ranges::any_of(m_requests, counts))
        {
            std::ranges::copy(Find(false, server).windows, std::back_inserter(windows));
            windows = JoinedWindows(std::move(windows), TOUCHING);
        }
        // With a leader, a gap in the warm-up is TCP's slow start.
        std::erase_if(windows, [&, begin = ArrivalWindow(m_requests).start](const Window& gap) {
            return gap.end <= begin && LeaderlessTime(m_outcomes.reigns, gap) == Duration{0};
        });
        return outages;
    }

    /// An outage of the cluster is one of all API servers, so it needs the coverage of each. This
    /// also records their own outages and gaps, so writes must come before all requests.
    Unavailability OfCluster(bool onlyWrites)
    {
        auto cluster = Find(onlyWrites);
        Coverage common{{{Duration{0}, m_facts.simulatedTime}}};
        RequestList all;
        for (const auto& [name, own] : m_clients)
        {
            auto counted = own;
            std::erase_if(counted, [=](const auto* each) { return onlyWrites && !IsWrite(*each); });
            if (counted.empty())
            {
                continue;
            }
            auto& server = m_outcomes.apiServers.at(name);
            auto outages = m_clients.size() == 1 ? cluster : Find(onlyWrites, name);
            // With a leader, an API server that merely sent nothing in a gap would have been served.
            std::erase_if(cluster.windows, [&](const Window& gap) {
                return LeaderlessTime(m_outcomes.reigns, gap) == Duration{0} &&
                       Intersection({gap}, outages.windows).empty() &&
                       Intersection({gap}, server.down).empty();
            });
            const auto coverage = CoverageOf(m_scenario, m_facts, own, counted, outages);
            ClipOutages(outages, counted, coverage);
            OmitDownTimes(outages, server.down);
            KeepWorstOutage(name, outages, counted);
            server.totalOutage = std::max(server.totalOutage, outages.Total());
            auto& gaps = m_outcomes.silences[name];
            gaps.all = LongestCoveredGap(counted, coverage, outages.threshold);
            gaps.writes = onlyWrites ? gaps.all : gaps.writes;
            common = {Intersection(common.times, coverage.times),
                      common.staysDown && coverage.staysDown};
            all.insert(all.end(), counted.begin(), counted.end());
        }
        for (const auto& down : all.empty() ? std::vector<Window>() : m_outcomes.WithoutApiServer())
        {
            cluster.windows.push_back(Blackout(down, all));
            cluster.windows = JoinedWindows(std::move(cluster.windows), TOUCHING);
        }
        ClipOutages(cluster, all, common);
        if (cluster.StaysDown()) // Kubernetes' API servers may have stopped trying
        {
            cluster.windows.back().end = m_facts.simulatedTime;
        }
        return cluster;
    }

    /// @param counted the API server's requests in which `outages` were found
    void KeepWorstOutage(const std::string& server,
                         const Unavailability& outages,
                         const RequestList& counted)
    {
        auto& worst = m_outcomes.apiServers.at(server).longestOutage;
        const auto& down = m_outcomes.apiServers.at(server).down;
        // In a closed loop, the reads may be what holds up the writes.
        const auto& waiting = ThinkTime(m_scenario) ? m_clients.at(server) : counted;
        for (const auto& window : outages.windows)
        {
            if (worst && window.Length() <= worst->time.Length() &&
                &window != &outages.windows.back())
            {
                continue;
            }
            Outage outage{window};
            outage.recovered = std::ranges::count(down, window.end, &Window::start) > 0 ||
                               std::ranges::any_of(counted, [&](const RequestRecord* request) {
                                   return Succeeded(request) && request->end >= window.end;
                               });
            outage.leaderless = LeaderlessTime(m_outcomes.reigns, window);
            outage.reason = ReasonOf(outage, waiting, outages.threshold, m_facts);
            outage.lowerBound = outages.lowerBound;
            worst = !worst || outage.IsWorseThan(*worst) ? outage : worst;
        }
    }

    /// The outage around a time in which no API server ran. It includes a time without a leader that
    /// came first, because the requests that an API server had in flight are lost with its power.
    Window Blackout(const Window& down, const RequestList& counted) const
    {
        Window outage{down.start, m_facts.simulatedTime};
        for (const auto& time : m_leaderless)
        {
            outage.start =
                time.start < down.start && down.start <= time.end ? time.start : outage.start;
        }
        for (const auto* request : counted)
        {
            if (Succeeded(request) && request->end <= down.start)
            {
                outage.start = std::max(outage.start, request->end);
            }
            else if (Succeeded(request))
            {
                outage.end = std::min(outage.end, request->end);
            }
        }
        return outage;
    }

    /// As the gap of JoinedWindows, it keeps outages apart that have one response between them.
    static constexpr Duration TOUCHING{-1};

    const Scenario& m_scenario;
    const std::vector<RequestRecord>& m_requests;
    const RunFacts& m_facts;
    Outcomes& m_outcomes;
    std::vector<Window> m_leaderless;
    std::vector<Window> m_faults;
    std::map<std::string, RequestList> m_clients;
    bool m_hasReads;
};

} // namespace

void
AddOutages(const Scenario& scenario, RunResult& result)
{
    if (result.requests.empty())
    {
        return;
    }
    OutageFinder(scenario, result).Complete();
    const auto& outcomes = *result.facts.outcomes;
    // In a Kubernetes cluster, the probe shows what the outage of one API server means to its users.
    if (outcomes.writes.lowerBound || outcomes.all.lowerBound ||
        (!result.kubernetes && HasLowerBound(outcomes.apiServers)))
    {
        result.facts.warnings.push_back({"load-ended",
                                         "the load of an API server ended during an outage, so the "
                                         "outage's length is only a lower bound; raise "
                                         "the load's duration or count"});
    }
}

bool
HasLowerBound(const std::map<std::string, ApiServerOutcome>& servers)
{
    return std::ranges::any_of(servers, [](const auto& server) {
        return server.second.longestOutage.value_or(Outage{}).lowerBound;
    });
}

Duration
LongestDownTime(const Outcomes& outcomes)
{
    Duration longest{0};
    for (const auto& [name, server] : outcomes.apiServers)
    {
        longest = std::max(longest, TotalLength(server.down));
    }
    return longest;
}

bool
ExceedsClusterOutage(Duration own, Duration cluster)
{
    return own > cluster * 11 / 10 + std::chrono::milliseconds(100);
}

const Unavailability&
ClusterOutages(const Outcomes& outcomes)
{
    return outcomes.writes.windows.empty() ? outcomes.all : outcomes.writes;
}

} // namespace etcdlab
