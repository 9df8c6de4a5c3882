// SPDX-License-Identifier: GPL-2.0-only
// Puts a scenario's load on real members.
#pragma once

#include "analysis/real/emulate/client/grpc-endpoints.h"
#include "analysis/real/emulate/client/real-watch.h"
#include "helper/scenario/scenario.h"
#include "model/workload/arrivals.h"
#include "model/workload/workload.h"

#include <boost/asio/io_context.hpp>

#include <deque>
#include <list>

namespace etcdlab::real
{

/// A request that has ended.
struct RealRequest
{
    SteadyClock::time_point start;
    std::string operation;
    bool warmup = false;
    bool write = false;
    bool serializable = false;
    RealAnswer answer;
};

/**
 * Makes the requests that KvClient (model/client/kv-client.h) would make: `concurrency` at a time, or
 * `rate` a second. The think time is waited for only if it is longer than a program takes anyway.
 */
class RealLoad
{
  public:
    /// @param client its number among the scenario's, from 0
    RealLoad(boost::asio::io_context& io,
             const Scenario& scenario,
             std::uint64_t client,
             const std::vector<RealEndpoint>& endpoints);

    /// True when all endpoints are connected and all watches created.
    bool IsReady();

    /// @param load called when the first request that counts is made  @param done after the last one
    void Begin(std::function<void()> load, std::function<void()> done);

    /// In the order of their ends.
    const std::vector<RealRequest>& Requests() const
    {
        return m_requests;
    }

  private:
    void Watch(Revision start);
    void Issue();
    void IssueAtRate();
    void Ended(RealRequest record, const Request& request);

    std::deque<GrpcEndpoints> m_connections; //!< Requests use them in turn.
    GrpcEndpoints& m_endpoints;              //!< The first of them, which also has the watches.
    const WorkloadConfig& m_config;
    std::unique_ptr<Workload> m_workload;
    Arrivals m_arrivals;
    std::list<RealWatch> m_watches;
    std::vector<RealRequest> m_requests;
    std::uint64_t m_issued = 0;
    SteadyClock::time_point m_begin;
    std::function<void()> m_load;
    std::function<void()> m_done;
};

} // namespace etcdlab::real
