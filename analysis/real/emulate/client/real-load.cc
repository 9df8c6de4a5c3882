// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/emulate/client/real-load.h"

#include <algorithm>
#include <random>

namespace etcdlab::real
{

namespace
{

/// clientv3's longest pause before a watch is opened again (watch.go:maxBackoff).
constexpr Duration WATCH_AGAIN = std::chrono::milliseconds(100);

/// What a program takes from an answer to its next call is not waited for once more.
constexpr Duration OWN_PAUSE = std::chrono::milliseconds(1);

std::function<double()>
MakeRandom(std::uint64_t seed, std::uint64_t client)
{
    std::seed_seq sequence{seed, client};
    return [engine = std::mt19937_64(sequence)]() mutable {
        return std::uniform_real_distribution<double>()(engine);
    };
}

} // namespace

RealLoad::RealLoad(boost::asio::io_context& io,
                   const Scenario& scenario,
                   std::uint64_t client,
                   const std::vector<RealEndpoint>& endpoints)
    : m_endpoints(m_connections.emplace_back(
          io, scenario.client, endpoints, MakeRandom(scenario.seed, 2 * client))),
      m_config(scenario.workload),
      m_workload(WorkloadRegistry::Make(
          m_config.type,
          WorkloadContext{m_config, client, MakeRandom(scenario.seed, 2 * client + 1)})),
      m_arrivals(m_config, MakeRandom(~scenario.seed, client))
{
    while (m_connections.size() < m_config.connections)
    {
        m_connections.emplace_back(io,
                                   scenario.client,
                                   endpoints,
                                   MakeRandom(scenario.seed + m_connections.size(), 2 * client));
    }
}

bool
RealLoad::IsReady()
{
    if (!std::ranges::all_of(m_connections, &GrpcEndpoints::AllReady))
    {
        return false;
    }
    while (m_watches.size() < m_config.watchers)
    {
        Watch(0);
    }
    return std::all_of(
        m_watches.begin(), m_watches.end(), [](const auto& watch) { return watch.IsCreated(); });
}

/// Open a watch. When its connection ends, another one goes on.
void
RealLoad::Watch(Revision start)
{
    const auto channel = m_endpoints.PickChannel();
    if (!channel)
    {
        m_endpoints.Schedule(WATCH_AGAIN, [this, start] { Watch(start); });
        return;
    }
    m_watches.emplace_back(channel, start, [this](Revision next) {
        m_endpoints.Schedule(WATCH_AGAIN, [this, next] { Watch(next); });
    });
}

void
RealLoad::Begin(std::function<void()> load, std::function<void()> done)
{
    m_load = std::move(load);
    m_done = std::move(done);
    m_begin = SteadyClock::now();
    if (m_config.rate > 0)
    {
        IssueAtRate();
        return;
    }
    const auto total = m_config.warmup + m_config.count;
    for (std::uint64_t i = 0; i < std::min(m_config.concurrency, total); ++i)
    {
        Issue();
    }
}

void
RealLoad::IssueAtRate()
{
    Issue();
    if (m_issued < m_config.warmup + m_config.count)
    {
        const auto due = m_begin + m_arrivals.Next();
        m_endpoints.Schedule(due - SteadyClock::now(), [this] { IssueAtRate(); });
    }
}

void
RealLoad::Issue()
{
    RealRequest record;
    record.warmup = m_issued++ < m_config.warmup;
    if (!record.warmup && m_load)
    {
        std::exchange(m_load, nullptr)();
    }
    auto operation = m_workload->Next();
    record.operation = std::move(operation.name);
    record.write = !IsReadOnly(operation.request);
    record.serializable = IsSerializable(operation.request);
    record.start = SteadyClock::now();
    m_connections[m_issued % m_connections.size()].Call(
        operation.request, [this, record, request = operation.request](RealAnswer answer) mutable {
            record.answer = std::move(answer);
            Ended(std::move(record), request);
        });
}

void
RealLoad::Ended(RealRequest record, const Request& request)
{
    if (record.answer.response)
    {
        m_workload->OnResponse(request, *record.answer.response);
    }
    m_requests.push_back(std::move(record));
    const auto total = m_config.warmup + m_config.count;
    if (m_config.rate == 0 && m_issued < total)
    {
        if (m_config.thinkTime < OWN_PAUSE)
        {
            Issue();
            return;
        }
        // It is made when the pause is over; until then, others must not take its place.
        m_endpoints.Schedule(m_config.thinkTime, [this] { Issue(); });
    }
    else if (m_requests.size() == total)
    {
        m_done();
    }
}

} // namespace etcdlab::real
