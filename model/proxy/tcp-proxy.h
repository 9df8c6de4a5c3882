// SPDX-License-Identifier: GPL-2.0-only
// The TCP proxy of the thesis, as an ns-3 application.
#pragma once

#include "model/base/application.h"
#include "model/base/cpu.h"
#include "model/proxy/leader-source.h"
#include "model/proxy/proxy-config.h"
#include "model/proxy/target-policy/target-policy.h"
#include "model/transport/byte-stream.h"
#include "model/transport/grpc/grpc-channel.h"

#include <ns3/log.h>
#include <ns3/traced-callback.h>

#include <list>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace etcdlab
{

class ProbeChannel;

/// What a proxy needs besides its settings.
struct ProxySetup
{
    Network* network = nullptr;
    std::vector<Endpoint> targets;
    bool tls = false; //!< whether they speak it
};

/**
 * Accepts connections, opens one to a target for each, and relays bytes both ways without looking
 * at them. Each chunk costs work on one of the proxy's cores. There is one core by default, as the
 * Python original is single-threaded. If all are busy, chunks wait in the order in which they came.
 * Chunks of one direction of a connection are worked on one after the other.
 *
 * A connection waits, with what is sent on it, until the policy can choose a target. If the target
 * refuses, or does not answer within connect_timeout, the proxy tries again up to `retries` times,
 * at another target that the policy allows. Policy leader waits until it hears of a leader. When
 * one side ends, the other is ended alike, after what is still to be relayed.
 *
 * When the leader changes, on_leader_change decides about connections that the policy would now
 * open elsewhere. "close" closes them: calls in flight fail, and the clients connect anew. "keep"
 * keeps them: later calls pay the follower's detour for as long as the connection lives.
 *
 * With discovery "health-check" it does what HAProxy does. While no target passes its check, it closes
 * new connections at once, and by on_leader_change "close" also those to a target that has failed.
 *
 * Attributes: the knobs of ProxyConfig (TargetPolicy, Nagle, CpuPerChunk …). Trace sources: Leader,
 * Relayed, CpuWork.
 */
class TcpProxy : public Application
{
  public:
    static ns3::TypeId GetTypeId();

    /// What listens to Leader. @param leader its name, empty for none
    using LeaderTracedCallback = void (*)(std::string leader);
    /// What listens to Relayed. @param bytes of the chunk
    using RelayedTracedCallback = void (*)(std::uint32_t bytes);

    TcpProxy();
    ~TcpProxy() override;

    /// Set all settings at once, instead of attributes. Call before SetUp.
    void SetConfig(const ProxyConfig& config);

    const ProxyConfig& GetConfig() const
    {
        return m_config;
    }

    /// Call once, before the application starts.
    /// @throws std::invalid_argument for an unknown policy
    void SetUp(ProxySetup setup);

    /// True when it runs and knows a leader.
    bool IsReady() const;
    /// The member it takes for the leader; empty if it knows none.
    const std::string& GetLeader() const;

    /// kill -9: all its connections are reset. Nothing happens if it is not running.
    void Crash();

    /// Start again, knowing no leader. Nothing happens if it is running.
    void Restart();

    bool IsRunning() const;

    /// Where it forwards each client's connection, by the StreamProgress::end at which it accepted it.
    std::map<std::uint64_t, GrpcChannel::Choice> GetRelays() const;

    /// @return the number of streams used (one per target)
    std::int64_t AssignStreams(std::int64_t stream) override;

  protected:
    void DoDispose() override;

  private:
    struct Direction;
    struct Pair;
    using PairPtr = std::shared_ptr<Pair>;

    void StartApplication() override;
    void StopApplication() override;

    void MakeWatch();
    void Accept(ByteStreamPtr client);
    void Follow(const PairPtr& pair, bool fromClient);
    void Delay(auto what);
    void TryOpen(const PairPtr& pair);
    void Opened(const PairPtr& pair, ByteStreamPtr target);
    void Failed(const PairPtr& pair);
    void GiveUp(const PairPtr& pair);
    void Relay(const PairPtr& pair, bool toTarget, Chunk chunk);
    void Work(const PairPtr& pair, bool toTarget);
    void PassOn(Direction& direction);
    static void Finish(Direction& direction);
    void End(const PairPtr& pair, bool fromClient, StreamEnd how);
    void Drop(const PairPtr& pair);
    void OnLeader(const std::string& leader);
    void Reconsider();

    ProxySetup m_setup;
    ProxyConfig m_config;
    ProxyView m_view;
    std::unique_ptr<TargetPolicy> m_policy;
    std::unique_ptr<LeaderSource> m_watch;
    std::unique_ptr<ProbeChannel> m_probes; //!< Of the policy.
    std::list<PairPtr> m_pairs;
    std::unique_ptr<ProcessCpu> m_cpu; //!< a new one at each start
    bool m_running = false;
    std::optional<std::int64_t> m_stream; //!< the first of its random streams

    ns3::TracedCallback<std::string> m_leaderTrace;
    ns3::TracedCallback<std::uint32_t> m_relayedTrace;
    ns3::TracedCallback<const CpuWork&> m_cpuWorkTrace;
    static ns3::LogComponent g_log; //!< NS_LOG=TcpProxy
};

} // namespace etcdlab
