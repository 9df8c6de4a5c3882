// SPDX-License-Identifier: GPL-2.0-only
#include "model/proxy/tcp-proxy.h"

#include "model/proxy/health-checks.h"
#include "model/proxy/leader-watch.h"
#include "model/proxy/probe-channel.h"
#include "model/simulator/clock.h"
#include "model/simulator/config-attributes.h"

#include <algorithm>
#include <deque>
#include <utility>

namespace etcdlab
{

NS_OBJECT_ENSURE_REGISTERED(TcpProxy);
ns3::LogComponent TcpProxy::g_log("TcpProxy", __FILE__);

/// The streams that a proxy reserves while it does not know its targets.
constexpr std::int64_t MOST_TARGETS = 100;

/// One direction of a connection.
struct TcpProxy::Direction
{
    ByteStreamPtr to;
    std::string server;       //!< its name; empty: it leads to the client
    std::deque<Chunk> pieces; //!< received and not passed on; the first is being worked on
    bool working = false;
    std::optional<StreamEnd> end; //!< passed on after the pieces
};

/// A client's connection and the one opened for it.
struct TcpProxy::Pair
{
    ByteStreamPtr client;
    ByteStreamPtr target;            //!< nullptr until it is open
    std::optional<std::size_t> goal; //!< which target, once chosen
    std::vector<bool> failed;        //!< targets that could not be reached; empty: none
    std::uint64_t failures = 0;      //!< attempts that failed
    std::uint64_t attempt = 0;       //!< the current one's number; older ones' streams are dropped
    ns3::EventId timer;              //!< the attempt's time limit
    Chunk waiting;                   //!< from the client, for a target that is not open yet
    std::optional<StreamEnd> ended;  //!< the client ended before the target was open
    Direction toTarget;
    Direction toClient;
};

ns3::TypeId
TcpProxy::GetTypeId()
{
    static ns3::TypeId tid = [] {
        auto type = ns3::TypeId("etcdlab::TcpProxy")
                        .SetParent<ns3::Application>()
                        .SetGroupName("etcdlab")
                        .AddConstructor<TcpProxy>()
                        .AddTraceSource("Leader",
                                        "The proxy has discovered a leader change. Argument: the "
                                        "leader's name, or empty if it is unknown.",
                                        ns3::MakeTraceSourceAccessor(&TcpProxy::m_leaderTrace),
                                        "etcdlab::TcpProxy::LeaderTracedCallback")
                        .AddTraceSource(
                            "CpuWork",
                            "CPU work was scheduled. Argument: the work, with its completion time.",
                            ns3::MakeTraceSourceAccessor(&TcpProxy::m_cpuWorkTrace),
                            "etcdlab::CpuWork::TracedCallback")
                        .AddTraceSource("Relayed",
                                        "A chunk was forwarded. Argument: its size in bytes.",
                                        ns3::MakeTraceSourceAccessor(&TcpProxy::m_relayedTrace),
                                        "etcdlab::TcpProxy::RelayedTracedCallback");
        AttributeDeclarer(type, &TcpProxy::m_config);
        return type;
    }();
    return tid;
}

TcpProxy::TcpProxy() = default;
TcpProxy::~TcpProxy() = default;

void
TcpProxy::SetConfig(const ProxyConfig& config)
{
    m_config = config;
}

void
TcpProxy::SetUp(ProxySetup setup)
{
    m_setup = std::move(setup);
    m_policy = TargetPolicyRegistry::Make(m_config.targetPolicy);
    for (const auto& target : m_setup.targets)
    {
        m_view.targets.push_back(target.name);
    }
    MakeWatch();
    if (m_stream)
    {
        m_watch->AssignStreams(*m_stream);
    }
}

void
TcpProxy::MakeWatch()
{
    const auto changed = [this](const std::string& leader) { OnLeader(leader); };
    if (m_config.discovery == "health-check")
    {
        m_watch = std::make_unique<HealthChecks>(
            *m_setup.network, GetNode(), m_setup.targets, m_config, m_setup.tls, changed);
        return;
    }
    m_watch = std::make_unique<LeaderWatch>(*m_setup.network,
                                            GetNode(),
                                            m_setup.targets,
                                            m_config.discoveryInterval,
                                            m_config.discoveryTimeout,
                                            StreamOptions{.userTimeout = m_config.targetTimeout},
                                            changed);
}

bool
TcpProxy::IsReady() const
{
    return m_running && !m_watch->Leader().empty();
}

const std::string&
TcpProxy::GetLeader() const
{
    return m_watch->Leader();
}

std::int64_t
TcpProxy::AssignStreams(std::int64_t stream)
{
    m_stream = stream;
    return m_watch ? m_watch->AssignStreams(stream) : MOST_TARGETS;
}

void
TcpProxy::Crash()
{
    StopApplication();
}

void
TcpProxy::Restart()
{
    if (!m_running)
    {
        m_view.leader.clear();
        MakeWatch();
        m_watch->AssignStreams(m_stream.value_or(0));
        StartApplication();
    }
}

bool
TcpProxy::IsRunning() const
{
    return m_running;
}

std::map<std::uint64_t, GrpcChannel::Choice>
TcpProxy::GetRelays() const
{
    std::map<std::uint64_t, GrpcChannel::Choice> relays;
    for (const auto& pair : m_pairs)
    {
        if (const auto client = pair->client->GetProgress(); client.isOpen && pair->goal)
        {
            relays[client.end] = {&m_setup.targets[*pair->goal], pair->target.get()};
        }
    }
    return relays;
}

void
TcpProxy::DoDispose()
{
    StopApplication();
    m_watch.reset();
    m_probes.reset();
    ns3::Application::DoDispose();
}

void
TcpProxy::StartApplication()
{
    m_running = true;
    m_cpu = std::make_unique<ProcessCpu>(std::make_shared<Cpu>(m_config.cores));
    m_cpu->OnWork([this](const CpuWork& work) { m_cpuWorkTrace(work); });
    m_setup.network->Listen(GetNode(),
                            static_cast<std::uint16_t>(m_config.listenPort),
                            {m_config.nagle},
                            [this](ByteStreamPtr client) { Accept(std::move(client)); });
    m_watch->Start();
    m_probes = std::make_unique<ProbeChannel>(*m_setup.network,
                                              GetNode(),
                                              m_setup.targets,
                                              m_setup.tls,
                                              m_stream.value_or(0) + MOST_TARGETS / 2,
                                              [this] { Reconsider(); });
    m_policy->Start(*m_probes, m_view);
}

void
TcpProxy::StopApplication()
{
    if (!std::exchange(m_running, false))
    {
        return;
    }
    m_setup.network->StopListening(GetNode(), static_cast<std::uint16_t>(m_config.listenPort));
    m_watch->Stop();
    m_probes->Stop();
    for (const auto& pair : std::exchange(m_pairs, {}))
    {
        ++pair->attempt;
        pair->timer.Cancel();
        pair->toTarget.pieces.clear();
        pair->toClient.pieces.clear();
        pair->client->Abort();
        if (pair->target)
        {
            pair->target->Abort();
        }
    }
}

void
TcpProxy::Accept(ByteStreamPtr client)
{
    auto pair = std::make_shared<Pair>();
    pair->client = std::move(client);
    m_pairs.push_back(pair);
    Follow(pair, true);
    TryOpen(pair);
}

/// Relay what comes from the client or from the target.
void
TcpProxy::Follow(const PairPtr& pair, bool fromClient)
{
    const auto& from = fromClient ? pair->client : pair->target;
    const std::weak_ptr<Pair> weak = pair;
    from->OnReceive([this, weak, fromClient](Chunk chunk) {
        Delay([this, weak, fromClient, chunk = std::move(chunk)]() mutable {
            if (const auto strong = weak.lock())
            {
                Relay(strong, fromClient, std::move(chunk));
            }
        });
    });
    from->OnEnd([this, weak, fromClient](StreamEnd how) {
        Delay([this, weak, fromClient, how] {
            if (const auto strong = weak.lock())
            {
                End(strong, fromClient, how);
            }
        });
    });
}

void
TcpProxy::Delay(auto what)
{
    if (m_config.delay == Duration::zero())
    {
        what();
        return;
    }
    ns3::Simulator::Schedule(ToTime(m_config.delay), std::move(what));
}

void
TcpProxy::TryOpen(const PairPtr& pair)
{
    const auto attempt = ++pair->attempt;
    pair->timer.Cancel();
    auto view = m_view;
    view.failed = pair->failed;
    pair->goal = m_policy->Pick(view);
    if (!pair->goal)
    {
        if (m_config.discovery == "health-check")
        {
            GiveUp(pair);
        }
        return; // until Reconsider
    }
    if (view.HasFailed(*pair->goal))
    {
        GiveUp(pair); // there is no other
        return;
    }
    const std::weak_ptr<Pair> weak = pair;
    if (m_config.connectTimeout > Duration::zero())
    {
        pair->timer = ns3::Simulator::Schedule(ToTime(m_config.connectTimeout), [this, weak] {
            if (auto strong = weak.lock())
            {
                Failed(strong);
            }
        });
    }
    const auto& goal = m_setup.targets[*pair->goal];
    m_setup.network->Connect(GetNode(),
                             goal.node,
                             static_cast<std::uint16_t>(m_config.targetPort),
                             {m_config.nagle, m_config.targetTimeout},
                             [this, weak, attempt](ByteStreamPtr target) {
                                 auto strong = weak.lock();
                                 if (strong && strong->attempt == attempt)
                                 {
                                     Opened(strong, std::move(target));
                                 }
                                 else if (target)
                                 {
                                     target->Abort();
                                 }
                             });
}

void
TcpProxy::Opened(const PairPtr& pair, ByteStreamPtr target)
{
    if (!target)
    {
        Failed(pair);
        return;
    }
    NS_LOG_INFO("forwarding a connection to " << m_view.targets[*pair->goal]);
    pair->timer.Cancel();
    pair->target = std::move(target);
    pair->toTarget.server = m_view.targets[*pair->goal];
    Follow(pair, false);
    if (pair->waiting.bytes > 0)
    {
        Relay(pair, true, std::exchange(pair->waiting, {}));
    }
    if (pair->ended)
    {
        End(pair, true, *pair->ended);
    }
}

void
TcpProxy::Failed(const PairPtr& pair)
{
    const auto target = *pair->goal;
    NS_LOG_INFO("cannot reach " << m_view.targets[target]);
    pair->failed.resize(m_view.targets.size());
    pair->failed[target] = true;
    if (pair->failures++ < m_config.retries)
    {
        TryOpen(pair);
    }
    else
    {
        GiveUp(pair);
    }
    m_watch->Doubt(m_view.targets[target]);
}

void
TcpProxy::GiveUp(const PairPtr& pair)
{
    pair->client->Abort();
    Drop(pair);
}

void
TcpProxy::Relay(const PairPtr& pair, bool toTarget, Chunk chunk)
{
    if (toTarget && !pair->target)
    {
        pair->waiting.Append(std::move(chunk));
        return;
    }
    auto& direction = toTarget ? pair->toTarget : pair->toClient;
    direction.to = toTarget ? pair->target : pair->client;
    while (chunk.bytes > 0)
    {
        const auto most = std::min<std::uint64_t>(chunk.bytes, m_config.chunk.bytes);
        direction.pieces.push_back(chunk.TakeFront(static_cast<std::uint32_t>(most)));
    }
    if (!direction.working)
    {
        Work(pair, toTarget);
    }
}

/// One piece after the other: each asks for a core when the one before has been passed on.
void
TcpProxy::Work(const PairPtr& pair, bool toTarget)
{
    auto& direction = toTarget ? pair->toTarget : pair->toClient;
    direction.working = true;
    while (!direction.pieces.empty())
    {
        const auto bytes = direction.pieces.front().bytes;
        const auto done =
            m_cpu->Run(Now(), m_config.cpuPerChunk + bytes * m_config.cpuPerByte, "relay");
        if (done > Now())
        {
            ns3::Simulator::Schedule(ToTime(done - Now()), [this, pair, toTarget] {
                auto& way = toTarget ? pair->toTarget : pair->toClient;
                if (!way.pieces.empty()) // the proxy was stopped
                {
                    PassOn(way);
                    Work(pair, toTarget);
                }
            });
            return;
        }
        PassOn(direction);
    }
    direction.working = false;
    Finish(direction);
}

void
TcpProxy::PassOn(Direction& direction)
{
    auto piece = std::move(direction.pieces.front());
    direction.pieces.pop_front();
    m_relayedTrace(piece.bytes);
    for (const auto& mark : piece.marks)
    {
        if (!direction.server.empty() && mark.message)
        {
            mark.message->NoteServer(direction.server);
        }
    }
    direction.to->Send(std::move(piece));
}

/// Pass on the stream's end after the last piece.
void
TcpProxy::Finish(Direction& direction)
{
    if (!direction.end || direction.working)
    {
        return;
    }
    const auto how = *std::exchange(direction.end, std::nullopt);
    how == StreamEnd::CLOSED ? direction.to->Close() : direction.to->Abort();
}

void
TcpProxy::End(const PairPtr& pair, bool fromClient, StreamEnd how)
{
    if (fromClient && !pair->target && how == StreamEnd::CLOSED)
    {
        pair->ended = how; // what it sent is still to be delivered
        return;
    }
    const auto other = fromClient ? pair->target : pair->client;
    Drop(pair);
    if (!other)
    {
        return;
    }
    auto& direction = fromClient ? pair->toTarget : pair->toClient;
    direction.to = other;
    direction.end = how;
    Finish(direction);
}

void
TcpProxy::Drop(const PairPtr& pair)
{
    const PairPtr keep = pair; // the list may hold the last reference
    ++keep->attempt;
    keep->timer.Cancel();
    m_pairs.remove(keep);
}

void
TcpProxy::OnLeader(const std::string& leader)
{
    NS_LOG_INFO("the leader is " << (leader.empty() ? "unknown" : leader));
    m_view.leader = leader;
    m_leaderTrace(leader);
    Reconsider();
}

void
TcpProxy::Reconsider()
{
    const auto pairs = m_pairs;
    for (const auto& pair : pairs)
    {
        const bool failed = m_config.discovery == "health-check" && m_view.leader.empty();
        const bool elsewhere = pair->goal && (failed || m_policy->Abandons(m_view, *pair->goal));
        if (!pair->goal || (elsewhere && !pair->target))
        {
            pair->failed.clear(); // the members say that the new leader is alive
            TryOpen(pair);
        }
        else if (elsewhere && m_config.onLeaderChange == "close")
        {
            NS_LOG_INFO("closing a connection to " << m_view.targets[*pair->goal]);
            pair->client->Close();
            if (pair->target)
            {
                pair->target->Close();
            }
            Drop(pair);
        }
    }
}

} // namespace etcdlab
