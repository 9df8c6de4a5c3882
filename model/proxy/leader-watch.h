// SPDX-License-Identifier: GPL-2.0-only
// How a proxy learns who leads: it asks the members.
#pragma once

#include "model/base/units.h"
#include "model/proxy/leader-belief.h"
#include "model/proxy/leader-source.h"
#include "model/transport/grpc/grpc-channel.h"

#include <ns3/event-id.h>

#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace etcdlab
{

/**
 * Asks every target for its status (Maintenance.Status) at an interval, and believes the answer of
 * the highest term that names a leader. Questions and answers travel over the network, so the news
 * is as old as the way is long.
 *
 * The leader is lost when the connection to it breaks, when it leaves a question unanswered for too
 * long, or when Doubt names it. Then all members are asked at once.
 */
class LeaderWatch : public LeaderSource
{
  public:
    /// @param timeout of a question; 0: none
    /// @param options of its connections
    /// @param changed called with the new leader's name; empty when the leader is lost
    LeaderWatch(Network& network,
                ns3::Ptr<ns3::Node> node,
                const std::vector<Endpoint>& targets,
                Duration interval,
                Duration timeout,
                StreamOptions options,
                std::function<void(const std::string&)> changed);
    ~LeaderWatch() override;

    LeaderWatch(const LeaderWatch&) = delete;
    LeaderWatch& operator=(const LeaderWatch&) = delete;

    void Start() override;
    void Stop() override;

    /// Empty until the first answer, and while the leader is lost.
    const std::string& Leader() const override
    {
        return m_belief.Leader();
    }

    void Doubt(const std::string& member) override;

    std::int64_t AssignStreams(std::int64_t stream) override;

  private:
    void AskAll();
    void Ask(std::size_t target);
    void GiveUp(std::size_t target);
    void Hear(const RpcResult& result);

    struct Target
    {
        std::unique_ptr<GrpcChannel> channel;
        std::string name;
        bool asked = false; //!< a question is under way
        GrpcChannel::CallId question = 0;
        ns3::EventId deadline;
    };

    std::vector<Target> m_targets;
    Duration m_interval;
    Duration m_timeout;
    std::function<void(const std::string&)> m_changed;
    LeaderBelief m_belief;
    ns3::EventId m_timer;
};

} // namespace etcdlab
