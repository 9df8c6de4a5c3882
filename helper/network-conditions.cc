// SPDX-License-Identifier: GPL-2.0-only
#include "helper/network-conditions.h"

#include "model/simulator/clock.h"

#include <algorithm>
#include <cmath>
#include <memory>
#include <utility>

namespace etcdlab
{

namespace
{

constexpr std::uint32_t UDP_PACKET = 1500; //!< Bytes at IP level: Ethernet's MTU.

Duration
TimeToSend(std::uint64_t bytes, DataRate rate)
{
    return Duration(
        std::llround(8e9 * static_cast<double>(bytes) / static_cast<double>(rate.bitsPerSecond)));
}

/// Both ends of a bulk flow's connections. The events that keep it going own it.
class BulkTransfer : public std::enable_shared_from_this<BulkTransfer>
{
  public:
    explicit BulkTransfer(const FlowConfig& flow)
        : m_flow(flow),
          m_connections(flow.connections.value_or(1))
    {
    }

    void Start(Network& network, const Wan& wan, std::uint16_t port)
    {
        const auto receiver = wan.GetNode(m_flow.to);
        const auto self = shared_from_this();
        network.Listen(
            receiver, port, {}, [self](const ByteStreamPtr& stream) { self->Keep(stream); });
        const auto size = m_flow.size ? m_flow.size->bytes : UINT64_MAX;
        for (std::uint64_t i = 0; i < m_connections; ++i)
        {
            const auto share = size / m_connections + (i < size % m_connections ? 1 : 0);
            const auto connected = [self, share](const ByteStreamPtr& stream) {
                if (stream)
                {
                    self->Keep(stream);
                    self->Write(stream, share);
                }
            };
            network.Connect(wan.GetNode(m_flow.from), receiver, port, {}, connected);
        }
    }

    void Stop()
    {
        m_stopped = true;
        for (const auto& stream : std::exchange(m_streams, {}))
        {
            stream->Abort();
        }
    }

  private:
    /// A program with a rate limit writes this often. Without one, it keeps the socket's buffer full.
    static constexpr Duration WRITE_INTERVAL = std::chrono::milliseconds(10);
    static constexpr std::uint64_t UNLIMITED_WRITE = 1 << 30;

    void Keep(const ByteStreamPtr& stream)
    {
        m_stopped ? stream->Abort() : m_streams.push_back(stream);
    }

    void Write(const ByteStreamPtr& stream, std::uint64_t left)
    {
        if (m_stopped || left == 0)
        {
            return;
        }
        auto bytes = UNLIMITED_WRITE;
        auto pause = WRITE_INTERVAL;
        if (m_flow.rate)
        {
            const auto perInterval = WRITE_INTERVAL / TimeToSend(1000, *m_flow.rate);
            bytes = 1000 * std::max<std::uint64_t>(
                               1, static_cast<std::uint64_t>(perInterval) / m_connections);
            pause = TimeToSend(bytes * m_connections, *m_flow.rate);
        }
        bytes = stream->Queued() > 0 ? 0 : std::min(bytes, left);
        if (bytes > 0)
        {
            stream->Send({static_cast<std::uint32_t>(bytes), nullptr});
        }
        RunAt(Now() + pause, [self = shared_from_this(), stream, rest = left - bytes] {
            self->Write(stream, rest);
        });
    }

    FlowConfig m_flow;
    std::uint64_t m_connections;
    std::vector<ByteStreamPtr> m_streams;
    bool m_stopped = false;
};

/// Sends the packets of a UDP flow, for as long as its owner keeps it.
struct UdpSource : std::enable_shared_from_this<UdpSource>
{
    /// @param active the time for which the flow has been on
    void Send(Duration active)
    {
        send();
        active += gap;
        const auto pauses = flow.on && flow.off ? active / *flow.on * *flow.off : Duration{0};
        RunAt(begin + active + pauses, [weak = weak_from_this(), active] {
            if (const auto self = weak.lock())
            {
                self->Send(active);
            }
        });
    }

    FlowConfig flow;
    std::function<void()> send;
    Duration gap{0};
    Duration begin = Now();
};

} // namespace

BulkStarter
SimulatedBulk(Network& network, const Wan& wan)
{
    return [&network, &wan](const FlowConfig& flow, std::uint16_t port) {
        const auto transfer = std::make_shared<BulkTransfer>(flow);
        transfer->Start(network, wan, port);
        return [transfer] { transfer->Stop(); };
    };
}

NetworkConditions::NetworkConditions(Wan& wan,
                                     const std::map<std::string, FlowConfig>& flows,
                                     BulkStarter startBulk)
    : m_wan(wan),
      m_startBulk(std::move(startBulk))
{
    for (const auto& [name, flow] : flows)
    {
        m_flows.emplace(FIRST_BACKGROUND_PORT + m_flows.size(), flow);
    }
    for (const auto& [ends, line] : wan.Lines())
    {
        const auto& trace = line->config.link.trace;
        if (!trace.empty())
        {
            m_traces[ends] = &trace;
            for (const auto& [a, b] : line->config.carries)
            {
                m_traces[MakeNodePair(a, b)] = &trace;
            }
        }
    }
    for (const auto& [ends, trace] : m_traces)
    {
        if (trace->front().at == Duration{0})
        {
            Apply(ends, trace->front().change);
        }
    }
}

void
NetworkConditions::BeginWarmUp()
{
    for (const auto& [port, flow] : m_flows)
    {
        if (!flow.at)
        {
            Start(flow, port);
        }
    }
}

void
NetworkConditions::BeginLoad()
{
    m_loadBegin = Now();
    for (const auto& [ends, line] : m_wan.Lines())
    {
        for (auto& meter : line->meters)
        {
            meter.Restart(m_loadBegin);
        }
    }
    for (const auto& flow : m_flows)
    {
        if (flow.second.at)
        {
            RunAt(m_loadBegin + *flow.second.at, [this, &flow] { Start(flow.second, flow.first); });
        }
    }
    for (const auto& [ends, trace] : m_traces)
    {
        Play(ends, *trace, 0);
    }
}

void
NetworkConditions::End()
{
    m_ended = true;
    while (!m_running.empty())
    {
        Stop(m_running.begin()->first);
    }
    for (const auto& [ends, trace] : m_traces)
    {
        Apply(ends, {});
    }
}

void
NetworkConditions::Start(const FlowConfig& flow, std::uint16_t port)
{
    if (m_ended)
    {
        return;
    }
    m_running[port] = flow.type == FlowConfig::UDP ? StartUdp(flow, port) : m_startBulk(flow, port);
    if (flow.lasts)
    {
        RunAt(Now() + *flow.lasts, [this, port] { Stop(port); });
    }
}

void
NetworkConditions::Stop(std::uint16_t port)
{
    if (const auto running = m_running.extract(port))
    {
        running.mapped()();
    }
}

Undo
NetworkConditions::StartUdp(const FlowConfig& flow, std::uint16_t port)
{
    auto source = std::make_shared<UdpSource>();
    source->flow = flow;
    source->send = m_wan.UdpSender(flow.from, flow.to, port, UDP_PACKET);
    source->gap = TimeToSend(UDP_PACKET, flow.rate.value_or(LinkConfig().rate));
    source->Send(Duration{0});
    return [source]() mutable { source.reset(); };
}

void
NetworkConditions::Play(const NodePair& ends, const LinkTrace& trace, std::size_t step)
{
    if (step < trace.size())
    {
        RunAt(m_loadBegin + trace[step].at, [this, &ends, &trace, step] {
            if (!m_ended)
            {
                Apply(ends, trace[step].change);
                Play(ends, trace, step + 1);
            }
        });
    }
}

void
NetworkConditions::Apply(const NodePair& ends, const LinkChange& change)
{
    auto applied = change;
    if (!m_wan.Lines().contains(ends))
    {
        applied.rate.reset(); // it is that of the line which the link shares
    }
    m_wan.Change(ends.first, ends.second, Wan::Cause::TRACE, applied);
    m_wan.Change(ends.second, ends.first, Wan::Cause::TRACE, applied);
}

} // namespace etcdlab
