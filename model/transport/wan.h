// SPDX-License-Identifier: GPL-2.0-only
// Named nodes and the links that join them.
#pragma once

#include "model/base/routes.h"
#include "model/transport/line-meter.h"

#include <ns3/node.h>
#include <ns3/ptr.h>

#include <array>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace etcdlab
{

/// What was sent over a link in one direction, at IP level, lost packets included. Background
/// traffic does not count.
struct LinkCount
{
    std::uint64_t packets = 0;
    std::uint64_t bytes = 0; //!< of IP packets, headers included
};

/// A link. It can be changed while the simulation runs, with effect on what is sent later.
/// Direction 0 is from ends.first to ends.second.
class Link
{
  public:
    virtual ~Link() = default;

    virtual void SetDelay(std::size_t direction, Duration delay) = 0;
    /// Extra delay of each packet, uniform in [0, jitter].
    virtual void SetJitter(std::size_t direction, Duration jitter) = 0;
    /// Chance of each packet to be lost.
    virtual void SetLoss(std::size_t direction, double share) = 0;
    virtual void SetRate(std::size_t direction, DataRate rate) = 0;
    /// While a direction is down, all that is sent is lost. What is under way still arrives.
    virtual void SetDown(std::size_t direction, bool down) = 0;

    virtual LinkCount GetCount(std::size_t direction) const = 0;
    /// Packets lost because their direction was down, or their ends blocked.
    virtual std::uint64_t Lost() const = 0;
    /// At most three streams: jitter, and loss at either end.
    virtual void AssignStreams(std::int64_t stream) = 0;

    NodePair ends;
    LinkConfig config;

  protected:
    Link(NodePair names, const LinkConfig& settings)
        : ends(std::move(names)),
          config(settings)
    {
    }
};

/// See LineConfig. Direction 0 is from ends.first to ends.second, or out of an interface's node.
class Line
{
  public:
    virtual ~Line() = default;

    virtual void SetRate(std::size_t direction, DataRate rate) = 0;

    const LineConfig config;
    std::array<LineMeter, 2> meters; //!< By direction.

  protected:
    explicit Line(LineConfig settings)
        : config(std::move(settings))
    {
    }
};

/// The lines that the packets of one direction of a link pass, in this order. Any may be missing.
struct LinesOfLink
{
    struct Way
    {
        Line* line = nullptr;
        std::size_t direction = 0;
    };

    Way out;    //!< The sender's interface.
    Way shared; //!< The line that carries the link. The link's delay follows it.
    Way in;     //!< The receiver's interface.
};

/**
 * A network of named nodes. Call AddNode or AddRouter for each node, AddLink for each link, AddLine
 * for each line, and then Install once.
 *
 * WanBuilder (wan-link.h) has ns-3's devices and TCP/IP. MessageWan (message-wan.h) has no packets.
 */
class Wan
{
  public:
    virtual ~Wan() = default;
    Wan() = default;
    Wan(const Wan&) = delete;
    Wan& operator=(const Wan&) = delete;

    /// Create a node. @throws std::invalid_argument if the name is taken
    ns3::Ptr<ns3::Node> AddNode(const std::string& name);

    /// Create a node that only forwards. Once there is one, other nodes do not forward.
    void AddRouter(const std::string& name);

    /// Join two nodes. config.delay is the delay from `a` to `b`.
    /// @throws std::invalid_argument if a name is unknown, both are the same, or they are joined
    /// already
    void AddLink(const std::string& a, const std::string& b, LinkConfig config);

    /// The links that it carries should have an unlimited rate.
    /// @throws std::invalid_argument if the transport cannot model it
    void AddLine(const LineConfig& config);

    /// Reroute traffic this long after a link has gone down or come back. Without a call, routes
    /// never change. @see Routes::Avoiding
    void SetConvergence(Duration time);

    /// Compute the routes and set up the nodes. Call once, after everything was added.
    virtual void Install() = 0;

    /**
     * Give the links fixed random streams. Call after Install. Each pair of nodes has three streams
     * (jitter, loss at either end), joined or not: a link keeps its own when others come or go.
     * @return the number of streams reserved
     */
    std::int64_t AssignStreams(std::int64_t stream);

    ns3::Ptr<ns3::Node> GetNode(const std::string& name) const;

    /// The link between two nodes, in either order. @throws std::invalid_argument if there is none
    Link& GetLink(const std::string& a, const std::string& b) const;

    /// What changes a link while the simulation runs. A later cause overrides an earlier one.
    enum class Cause
    {
        TRACE,
        FAULT
    };

    /// Change one direction of a link or a line. This replaces the last change of the same cause.
    void Change(const std::string& from,
                const std::string& to,
                Cause cause,
                const LinkChange& change);

    /// Switch one direction of a link off or on.
    void SetDown(const std::string& from, const std::string& to, bool down);

    /// A function that sends one UDP packet. @param bytes of the IP packet
    /// @throws std::invalid_argument if the transport has no UDP
    virtual std::function<void()> UdpSender(const std::string& from,
                                            const std::string& to,
                                            std::uint16_t port,
                                            std::uint32_t bytes);

    /// Lose what one node sends to another from now on, on any route. Call after Install.
    virtual void Block(const std::string& from, const std::string& to) = 0;
    /// Take back one call of Block.
    virtual void Unblock(const std::string& from, const std::string& to) = 0;

    /**
     * Write what passes each link from now on into a file of the directory, such as "api.e1.pcap",
     * as the link's first node sees it. Packets have PPP, IP and TCP headers; TCP's data are zeros.
     * Call after Install.
     *
     * @throws std::invalid_argument if the transport has no packets
     * @throws std::filesystem::filesystem_error if a file cannot be written
     */
    virtual void Capture(const std::filesystem::path& directory) = 0;

    /// Close the files of Capture, after the simulation.
    /// @throws std::filesystem::filesystem_error if one is incomplete, as on a full disk
    virtual void EndCapture() {}

    const std::vector<std::string>& Nodes() const; //!< in the order they were added
    const std::map<NodePair, std::unique_ptr<Link>>& Links() const;
    const std::map<NodePair, std::unique_ptr<Line>>& Lines() const;
    bool IsRouter(const std::string& name) const;

    /// The routes, from the mean delays that the links were declared with.
    Routes ComputeRoutes() const;

    /// The routes that packets take now. Call after Install.
    const Routes& CurrentRoutes() const;

    /// Whether one direction of a link loses every packet, because it is down or its loss is 100 %.
    bool LosesAll(const std::string& from, const std::string& to) const;

    /// Add what is called when the result of LosesAll or CurrentRoutes may have changed.
    void OnPathsChanged(std::function<void()> handler);

  protected:
    /// Give a name to a node that exists. @throws std::invalid_argument if the name is taken
    void NameNode(const std::string& name, const ns3::Ptr<ns3::Node>& node);

    virtual std::unique_ptr<Link> MakeLink(const NodePair& ends, const LinkConfig& config) = 0;
    /// @throws std::invalid_argument unless it is overridden
    virtual std::unique_ptr<Line> MakeLine(const LineConfig& config);
    /// Make packets take CurrentRoutes.
    virtual void FollowRoutes() {}

    LinesOfLink LinesBetween(const std::string& from, const std::string& to) const;

  private:
    using Direction = std::pair<std::string, std::string>; //!< From, to.

    std::vector<std::string> m_names;
    std::map<std::string, ns3::Ptr<ns3::Node>> m_nodes;
    std::set<std::string> m_routers;
    std::map<NodePair, std::unique_ptr<Link>> m_links;
    std::map<NodePair, std::unique_ptr<Line>> m_lines;
    std::map<Direction, LinesOfLink::Way> m_carriers;
    std::map<Direction, std::map<Cause, LinkChange>> m_changes;
    std::set<Direction> m_down;
    std::map<Direction, bool> m_totalLoss; //!< Of the directions whose settings have changed.
    std::optional<Duration> m_convergence;
    mutable std::optional<Routes> m_routes;
    /// The links that are down, by the time at which the routes will avoid them.
    std::map<Duration, std::set<NodePair>> m_converging;
    std::vector<std::function<void()>> m_pathsChanged;
};

} // namespace etcdlab
