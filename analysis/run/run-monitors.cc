// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/run/run-monitors.h"

#include "analysis/results/length/loss-limit.h"
#include "analysis/results/length/overload.h"
#include "analysis/results/numbers/statistics.h"
#include "helper/scenario/round-trips.h"
#include "model/base/contains.h"
#include "model/simulator/clock.h"

#include <algorithm>
#include <cmath>
#include <span>

namespace etcdlab
{
namespace
{

constexpr Duration STALL_POLL = std::chrono::seconds(10);
/// Requests that never complete are recorded as waiting for at least this long. That is more than
/// the 7 s after which etcd gives a request up (MemberConfig::RequestTimeout).
constexpr Duration SHOWN_WAIT = std::chrono::seconds(10);
/// After the client's own timeouts, TCP may be silent for this long (Linux: TCP_RTO_MAX), and gRPC
/// between two attempts to connect (its maximum backoff). Twice that is safe.
constexpr Duration LONGEST_BACKOFF = std::chrono::seconds(240);
/// Without faults, only a slow link keeps a request so long. PlainWorld gives up a little later.
constexpr Duration PATIENCE_WITHOUT_FAULTS = std::chrono::seconds(3500);

Utilization
Busy(const char* resource, const std::string& at, double seconds, Duration of)
{
    return {
        resource, at, of > Duration{0} ? SixDecimals(std::min(1.0, seconds / ToSeconds(of))) : 0};
}

std::optional<Utilization>
LossBoundOf(World& world, const RunResult& result)
{
    const auto measured = world.GetEnd() - world.GetLoadBegin().value_or(world.GetEnd());
    Utilization worst{"", "", NEAR_LOSS_LIMIT};
    for (const auto& [ends, link] : world.GetScenario().AllLinks())
    {
        const auto load = std::ranges::find(result.load, ends, &LinkLoad::ends);
        if (link.loss.value == 0 || load == result.load.end())
        {
            continue;
        }
        const auto [forth, back] = load->bytes;
        const auto use = Busy(Utilization::LOSS,
                              forth >= back ? ends.first + " to " + ends.second
                                            : ends.second + " to " + ends.first,
                              static_cast<double>(std::max(forth, back)) / LossLimitInBytes(link),
                              measured);
        worst = std::ranges::max(worst, use, {}, &Utilization::share);
    }
    return worst.at.empty() ? std::nullopt : std::optional(worst);
}

/// The lagging followers that had no clients in the second half of the run. No request waited for them,
/// so their resources are no bottleneck. A leader lags if its overload has cost it the leadership.
std::vector<std::string>
BypassedMembers(const RunResult& result)
{
    const auto late = std::span(result.requests).subspan(result.requests.size() / 2);
    auto members = LaggingMembers(result);
    std::erase_if(members, [&](const std::string& member) {
        return member == result.facts.firstLeader ||
               std::ranges::count(late, Symbol(member), &RequestRecord::member) > 0;
    });
    return members;
}

} // namespace

UtilizationMonitor::UtilizationMonitor(World& world)
    : m_world(world)
{
    world.OnCpuWork([this](const std::string& node) {
        return [this, &use = m_cpu[node], &loop = m_applyLoops[node]](const CpuWork& work) {
            const bool hasBegun = m_world.GetBegin().has_value();
            const auto what = work.what;
            use.hasWorked = true;
            use.all += hasBegun ? work.end - work.begin - work.wakeup : Duration{0};
            auto& busiest = what == "connection" || what == "watch" ? use.connection : use.serial;
            busiest = std::max(busiest, work.serial);
            loop.busy += hasBegun && what == "apply" ? work.end - work.asked : Duration{0};
        };
    });
    world.OnSync([this](const std::string& member, Duration takes, const auto&) {
        m_fsyncs[member] += m_world.GetBegin() ? takes : Duration{0};
    });
    world.OnCommit([this](const std::string& member, Duration took) {
        if (const auto begin = m_world.GetBegin())
        {
            auto& loop = m_applyLoops[member];
            loop.busy += took;
            loop.use = Busy(APPLY_LOOP, member, ToSeconds(loop.busy), Now() - *begin);
        }
    });
}

/// See RunResult::fsyncBound.
std::optional<Utilization>
UtilizationMonitor::FsyncBound(const RunResult& result,
                               const std::vector<std::string>& bypassed,
                               Duration time) const
{
    constexpr double NEARLY_ALWAYS = 0.9;
    const auto rtt = RoundTrips(m_world.GetScenario()).Largest().rtt;
    std::vector<Utilization> all;
    for (const auto& member : result.facts.members)
    {
        const auto& name = member.name;
        const auto fsyncs = m_fsyncs.contains(name) ? m_fsyncs.at(name) : Duration{0};
        if (const auto wal = Busy(Utilization::DISK, name, ToSeconds(fsyncs), time);
            wal.share > NEARLY_ALWAYS && fsyncs > rtt * static_cast<std::int64_t>(member.walFsyncs))
        {
            all.push_back(wal);
        }
        if (m_applyLoops.contains(name) && m_applyLoops.at(name).use.share >= SATURATED)
        {
            all.push_back(m_applyLoops.at(name).use);
        }
    }
    std::erase_if(all,
                  [&bypassed](const Utilization& each) { return Contains(bypassed, each.at); });
    return all.empty() ? std::nullopt
                       : std::optional(std::ranges::max(all, {}, &Utilization::share));
}

Duration
UtilizationMonitor::WorkOnMachineOf(const std::string& member) const
{
    const auto& scenario = m_world.GetScenario();
    const auto& machine = scenario.Member(member).machine;
    Duration work{0};
    for (const auto& other : scenario.AllMembers())
    {
        const bool shares =
            other == member || (!machine.empty() && scenario.Member(other).machine == machine);
        work += shares && m_cpu.contains(other) ? m_cpu.at(other).all : Duration{0};
    }
    return work;
}

void
UtilizationMonitor::Finish(RunResult& result) const
{
    const auto& scenario = m_world.GetScenario();
    const auto end = m_world.GetEnd();
    const auto time = end - m_world.GetBegin().value_or(end);
    const auto members = scenario.AllMembers();
    const auto bypassed = BypassedMembers(result);
    auto& all = result.utilization;
    for (const auto& [node, use] : m_cpu)
    {
        if (!use.hasWorked)
        {
            continue;
        }
        const bool isMember = std::ranges::count(members, node) > 0;
        const auto cores = isMember ? scenario.Member(node).cpu.cores
                                    : scenario.proxy.value_or(ProxyConfig()).cores;
        const auto spent = isMember ? WorkOnMachineOf(node) : use.all;
        all.push_back(
            Busy(Utilization::CPU,
                 node,
                 std::max(ToSeconds(spent) / static_cast<double>(cores), ToSeconds(use.serial)),
                 time));
        all.push_back(Busy(ONE_CONNECTION, node, ToSeconds(use.connection), time));
    }
    for (const auto& [name, line] : result.facts.lines)
    {
        if (!Contains(bypassed, line.from) && !Contains(bypassed, line.to))
        {
            all.push_back({Utilization::LINE, name, line.ClusterUtilization()});
        }
    }
    for (const auto& link : result.load)
    {
        const auto& [first, second] = link.ends;
        const auto rate =
            static_cast<double>(m_world.GetWan().GetLink(first, second).config.rate.bitsPerSecond);
        if (rate == 0 || Contains(bypassed, first) || Contains(bypassed, second))
        {
            continue; // a link without a rate is part of a line
        }
        const auto measured = end - m_world.GetLoadBegin().value_or(end);
        all.push_back(Busy(Utilization::LINK,
                           first + " to " + second,
                           8 * static_cast<double>(link.bytes[0]) / rate,
                           measured));
        all.push_back(Busy(Utilization::LINK,
                           second + " to " + first,
                           8 * static_cast<double>(link.bytes[1]) / rate,
                           measured));
    }
    result.lossBound = scenario.HasOwnNetwork() ? std::nullopt : LossBoundOf(m_world, result);
    result.fsyncBound = FsyncBound(result, bypassed, time);
    for (const auto& member : m_world.GetMembers())
    {
        if (!member->HasStarted())
        {
            continue;
        }
        all.push_back(
            Busy(Utilization::DISK, member->GetName(), member->GetDiskTransferSeconds(), time));
    }
    std::erase_if(all,
                  [&bypassed](const Utilization& each) { return Contains(bypassed, each.at); });
}

StallMonitor::StallMonitor(World& world,
                           const TimelineObserver& timelines,
                           std::function<bool()> hasSettled)
    : m_world(world),
      m_timelines(timelines),
      m_hasSettled(std::move(hasSettled))
{
    world.OnRequestBegun([this](const auto& record) {
        if (!record.isFurther)
        {
            ++m_waiting[record.client];
            m_lastStart = Now();
        }
    });
    world.OnRequestEnded([this](auto, const auto& record, const auto&, const auto*) {
        if (!record.isFurther)
        {
            --m_waiting[record.client];
            m_lastEnd = Now();
        }
    });
    RunAt(STALL_POLL, [this] { Check(); });
}

void
StallMonitor::Check()
{
    const auto& scenario = m_world.GetScenario();
    const auto& client = scenario.client;
    std::uint64_t waiting = 0;
    bool mayGetThrough = m_timelines.MayRecover();
    for (const auto& [apiServer, requests] : m_waiting)
    {
        waiting += requests;
        mayGetThrough |= requests > 0 && m_timelines.ShareAt(apiServer, Now()) > 0;
    }
    const auto patience = m_world.GetFaultLog().empty()
                              ? PATIENCE_WITHOUT_FAULTS
                              : client.timeout + client.DeadConnectionTimeout() +
                                    (mayGetThrough ? LONGEST_BACKOFF : SHOWN_WAIT);
    const auto lastFault = m_world.GetLoadBegin().value_or(m_world.GetBegin().value_or(Now())) +
                           scenario.LastScheduledEvent();
    const bool arriving = scenario.workload.rate > 0 &&
                          std::ranges::any_of(m_world.GetClients(), [waiting](const auto& each) {
                              return each->GetCompleted() + waiting < each->GetTotal();
                          });
    if (waiting > 0 && !arriving && m_hasSettled() &&
        Now() > std::max({m_lastStart, m_lastEnd, lastFault}) + patience)
    {
        m_world.Abandon(std::max({m_lastEnd, std::max(m_lastStart, lastFault) + SHOWN_WAIT}));
        return;
    }
    RunAt(Now() + STALL_POLL, [this] { Check(); });
}

} // namespace etcdlab
