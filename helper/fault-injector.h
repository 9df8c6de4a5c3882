// SPDX-License-Identifier: GPL-2.0-only
// Lets faults strike a simulated world.
#pragma once

#include "helper/fault-hooks.h"
#include "model/fault/fault-record.h"
#include "model/fault/fault-type.h"
#include "model/simulator/random-stream.h"

#include <functional>
#include <map>
#include <memory>
#include <set>
#include <stdexcept>
#include <string>
#include <vector>

namespace etcdlab
{

/**
 * Strikes and heals faults by schedule. It needs no scenario, so an ns-3 program can use it:
 *
 *     FaultInjector faults(wan, members);
 *     faults.Add({10s, {"crash", {{"target", "leader"}, {"for", Duration(3s)}}}});
 *     ns3::Simulator::Schedule(ns3::Seconds(5), [&] { faults.Start(); });
 *
 * It must live as long as the simulation.
 */
class FaultInjector
{
  public:
    /// @param sites the nodes in each, for faults that strike sites
    /// @param apiServers for faults that restart them
    FaultInjector(Wan& wan,
                  std::vector<ns3::Ptr<EtcdMember>> members,
                  std::vector<ns3::Ptr<TcpProxy>> proxies = {},
                  Newcomers newcomers = {},
                  std::map<std::string, std::vector<std::string>> sites = {},
                  RestartableApiServers apiServers = {});

    /// For another kind of world. @param scope what is there from the start
    FaultInjector(std::unique_ptr<FaultSite> site, FaultScope scope);

    FaultInjector(const FaultInjector&) = delete;
    FaultInjector& operator=(const FaultInjector&) = delete;

    /// Add a fault. Call before Start. Add faults that change members in the order of their times.
    /// @throws std::invalid_argument with the reason, if the fault cannot apply
    void Add(const FaultConfig& fault);

    /// Add faults drawn at random. Call before Start.
    /// @throws std::invalid_argument with the reason, if none can be drawn
    void AddRandom(const RandomFaultsConfig& config);

    /// Call before AddRandom.
    void SetQuorumRule(const QuorumRule& quorum)
    {
        m_scope.quorum = quorum;
    }

    /// @return the number of streams used (1)
    std::int64_t AssignStreams(std::int64_t stream);

    /// Start the schedule: the times of faults count from now.
    /// @param since only the faults with this `since`, "warmup" or "load"; empty: all
    void Start(const std::string& since = "");

    /// Whether a fault with SINCE_PREVIOUS has yet to begin or to end.
    bool HasOpenSteps() const;

    /// For what happens to a process without a fault, but must agree with the faults that hold it.
    FaultSite& GetSite()
    {
        return *m_site;
    }

    /// The faults that have struck so far.
    const FaultLog& GetLog() const
    {
        return m_log;
    }

    /// For each fault of the log, its place in the schedule.
    const std::vector<std::size_t>& GetPlaces() const
    {
        return m_places;
    }

    /// What the faults hold now; nullptr in another kind of world.
    const FaultHooks* GetHooks() const
    {
        return dynamic_cast<const FaultHooks*>(m_site.get());
    }

    /// Set what is called when a fault strikes, and again when it heals.
    void OnFault(std::function<void(const FaultRecord&)> handler);

  private:
    void Strike(std::size_t place);
    void NoteEnd(std::size_t place);
    void AwaitSettling(std::size_t place, Duration deadline, Duration healthySince);
    void Tell(const FaultRecord& record) const;

    FaultInjector(std::unique_ptr<FaultHooks> hooks);

    std::unique_ptr<FaultSite> m_site;
    FaultScope m_scope;
    std::vector<FaultConfig> m_schedule;
    FaultLog m_log;
    std::vector<std::size_t> m_places;
    std::set<std::size_t> m_ended; //!< The places of the faults for which a step need not wait.
    ns3::Ptr<RandomStream> m_random;
    std::function<void(const FaultRecord&)> m_handler;
};

} // namespace etcdlab
