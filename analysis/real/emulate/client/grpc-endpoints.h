// SPDX-License-Identifier: GPL-2.0-only
// A real gRPC client of real etcd members.
#pragma once

#include "analysis/real/emulate/client/etcd-calls.h"
#include "model/client/client-config.h"
#include "model/transport/balancer/balancer.h"

#include <boost/asio/io_context.hpp>

#include <chrono>
#include <functional>
#include <grpcpp/grpcpp.h>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <thread>
#include <vector>

namespace etcdlab::real
{

using SteadyClock = std::chrono::steady_clock;

struct RealEndpoint
{
    std::string name;
    std::string address;     //!< "10.0.0.2:2379"
    std::string certificate; //!< the file of its own certificate, which is trusted; empty: no TLS
};

/// How a call to a real member has ended.
struct RealAnswer
{
    SteadyClock::time_point end;
    std::string outcome = "ok";      //!< or etcd's error, or gRPC's name of the code
    std::uint64_t member = 0;        //!< the id of who answered
    std::uint32_t requestBytes = 0;  //!< protobuf message
    std::uint32_t responseBytes = 0; //!< likewise
    std::optional<Response> response = {};
};

/**
 * A connection of libgrpc to each endpoint, and the scenario's balancer, which chooses one for each
 * call. Everything here, and every callback, belongs to the thread that runs the io_context.
 */
class GrpcEndpoints : public BalancerChannel
{
  public:
    /// @throws std::runtime_error if a certificate cannot be read
    GrpcEndpoints(boost::asio::io_context& io,
                  const ClientConfig& config,
                  const std::vector<RealEndpoint>& endpoints,
                  std::function<double()> random);
    ~GrpcEndpoints() override;

    /// True when all endpoints are connected.
    bool AllReady() const;

    /// Make a call. It waits until the balancer finds an endpoint, or its time is over.
    void Call(const Request& request, std::function<void(RealAnswer)> done);

    /// The endpoint that a stream begun now uses; nothing if none is connected.
    std::shared_ptr<grpc::Channel> PickChannel();

    void Ask(std::size_t endpoint,
             Duration timeout,
             std::function<void(const EndpointStatus&)> done) override;
    void Schedule(Duration delay, std::function<void()> what) override;
    double Random() override;

  private:
    struct Endpoint
    {
        std::string name;
        std::shared_ptr<grpc::Channel> channel;
        std::unique_ptr<pb::KV::Stub> kv;
        std::unique_ptr<pb::Maintenance::Stub> maintenance;
    };

    void Follow(std::size_t endpoint);
    void Try(const Request& request,
             std::optional<SteadyClock::time_point> deadline,
             const std::function<void(RealAnswer)>& done);
    template <class Message, class Answer>
    void Send(std::size_t endpoint,
              Message message,
              Answer answer,
              const Request& request,
              std::optional<SteadyClock::time_point> deadline,
              const std::function<void(RealAnswer)>& done);

    boost::asio::io_context& m_io;
    Duration m_timeout;
    std::vector<Endpoint> m_endpoints;
    std::function<double()> m_random;
    std::unique_ptr<Balancer> m_balancer;
    SubConnStates m_states;
    grpc::CompletionQueue
        m_changes; //!< of the connections' states; the tags are endpoints' numbers
    std::thread m_changesReader;
    std::map<std::uint64_t, std::string> m_names; //!< of members, by id, as far as they were asked
};

} // namespace etcdlab::real
