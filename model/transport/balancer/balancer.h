// SPDX-License-Identifier: GPL-2.0-only
// Which of its connections a gRPC channel uses for a call.
//
// A new policy is one file: a class, and a BalancerRegistry::Add beside it.
#pragma once

#include "model/base/registry.h"
#include "model/base/units.h"

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace etcdlab
{

/// The state of the connection to one endpoint, as balancers see it (grpc-go connectivity.State).
enum class SubConnState
{
    CONNECTING, //!< the first attempt is under way, at the start or after READY
    READY,
    FAILED, //!< an attempt failed, and none has succeeded since
};

/// One state for each endpoint, in the channel's order.
using SubConnStates = std::vector<SubConnState>;

/// What a policy gets when it is made.
struct BalancerContext
{
    std::vector<std::string> endpoints; //!< names, in the channel's order
    /// A uniform number in [0, n), for policies that shuffle. If it is empty, they keep the
    /// endpoints' order.
    std::function<std::size_t(std::size_t n)> random;
};

/// An endpoint's answer to a balancer's question.
struct EndpointStatus
{
    std::string member; //!< who answered; empty if nobody did
    std::string leader; //!< who leads, as far as that member knows; empty: nobody
    Duration took{0};   //!< from the question to the answer
};

/// What a balancer may do on its channel.
class BalancerChannel
{
  public:
    virtual ~BalancerChannel() = default;

    /// Ask an endpoint for its status (etcd's Maintenance.Status): a real call, which waits for the
    /// endpoint's connection.
    /// @param done called once, with an empty status after an error or the timeout
    virtual void Ask(std::size_t endpoint,
                     Duration timeout,
                     std::function<void(const EndpointStatus&)> done) = 0;

    /// Call `what` after a delay, unless the channel has ended.
    virtual void Schedule(Duration delay, std::function<void()> what) = 0;

    /// A uniform number in [0, 1), from the channel's random stream.
    virtual double Random() = 0;
};

/// How a unary call has ended.
struct CallEnd
{
    std::size_t endpoint = 0;
    bool write = false;  //!< it was to change something
    bool failed = false; //!< with Unavailable or DeadlineExceeded
    /// Whether the member that answered leads. Unset if the answer's header does not name a leader,
    /// and for calls that are no writes.
    std::optional<bool> byLeader = {};
};

/// A policy. It learns of every change of state, and picks an endpoint for every call.
class Balancer
{
  public:
    static constexpr const char* KIND = "balancer";

    virtual ~Balancer() = default;

    /// The channel, which outlives the balancer, starts to connect.
    virtual void Start(BalancerChannel& /*channel*/) {}

    /// Whether it has learnt for the first time what its policy needs. The load waits for that.
    virtual bool HasActed() const
    {
        return true;
    }

    /// Takes the new states when a connection has become ready or broken, or an attempt has failed.
    virtual void OnChange(const SubConnStates& states) = 0;

    /// @return a READY endpoint for the next call; nothing if the call has to wait for a change
    virtual std::optional<std::size_t> Pick() = 0;

    /// The same for a call that writes.
    virtual std::optional<std::size_t> PickForWrite()
    {
        return Pick();
    }

    /// Takes the end of every unary call that was sent to an endpoint.
    virtual void OnEnd(const CallEnd& /*end*/) {}

    /// The endpoints over which it would spread writes now, in equal shares. Unlike PickForWrite, it
    /// changes nothing.
    virtual std::vector<std::size_t> Choices(const SubConnStates& states) const
    {
        std::vector<std::size_t> ready;
        ready.reserve(states.size());
        for (std::size_t i = 0; i < states.size(); ++i)
        {
            if (states[i] == SubConnState::READY)
            {
                ready.push_back(i);
            }
        }
        return ready;
    }
};

using BalancerRegistry = Registry<Balancer, const BalancerContext&>;

} // namespace etcdlab
