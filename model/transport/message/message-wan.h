// SPDX-License-Identifier: GPL-2.0-only
// Links without packets. The delays and losses of what is sent are computed at once.
#pragma once

#include "model/distribution/distribution.h"
#include "model/simulator/random-stream.h"
#include "model/transport/packet-loss.h"
#include "model/transport/wan.h"

#include <array>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

namespace etcdlab
{

/**
 * Behaves as WanLink does. A device at either end sends packets one after the other at its rate,
 * and queues the others. Packets meet delay, jitter and loss on the way. Those of one direction
 * never overtake each other.
 *
 * Packets that are sent together are one run. It arrives when its last packet does. A run of n
 * packets is delayed by the longest of n jitters, which is drawn as one number.
 */
class MessageLink : public Link
{
  public:
    MessageLink(NodePair names, const LinkConfig& settings);

    void SetDelay(std::size_t direction, Duration delay) override;
    void SetJitter(std::size_t direction, Duration jitter) override;
    void SetLoss(std::size_t direction, double share) override;
    void SetRate(std::size_t direction, DataRate rate) override;
    void SetDown(std::size_t direction, bool down) override;
    LinkCount GetCount(std::size_t direction) const override;
    std::uint64_t Lost() const override;
    /// Packets that were lost by chance (SetLoss).
    std::uint64_t LostByChance(std::size_t direction) const;
    /// Whether a queue has been too short for what was sent.
    bool HasOverflowed() const;
    void AssignStreams(std::int64_t stream) override;

    /// Packets that are sent together.
    struct Packets
    {
        std::uint32_t count = 1;
        std::uint32_t bytes = 0; //!< at IP level, of all
        TrafficClass traffic = TrafficClass::CLIENTS;
    };

    /// What becomes of them.
    struct Passage
    {
        Duration arrival{0};             //!< of the last packet
        std::vector<std::uint32_t> lost; //!< positions in the run, ascending
    };

    /// Send packets now. @param blocked all of them are lost
    Passage Pass(std::size_t direction, const Packets& packets, Duration now, bool blocked);

    /**
     * Send pure acknowledgements at a time that may be before or after now. If it is not now, the
     * device is taken to be free.
     * @return when the last arrives; nothing if it is lost
     */
    std::optional<Duration> PassAcknowledgements(
        std::size_t direction, std::uint32_t count, Duration at, Duration now, bool blocked);

    /// The same for a link that is a line. They wait for what it has queued by now.
    Duration QueueAcknowledgements(std::size_t direction,
                                   std::uint32_t count,
                                   Duration at,
                                   Duration now,
                                   TrafficClass traffic);

    /// Make it the link of a line, which has no delay. The meters must outlive it.
    void MakeLine(const LineConfig& line, std::array<LineMeter, 2>& meters);

    bool IsLine() const
    {
        return m_meters != nullptr;
    }

    bool IsDefaultInterface() const
    {
        return m_isDefaultInterface;
    }

    /// Whether what is sent now may be lost.
    bool MayLose(std::size_t direction) const;
    Duration Delay(std::size_t direction) const;
    /// Bits per second; 0: unlimited.
    std::uint64_t Rate(std::size_t direction) const;

  private:
    struct Direction
    {
        Duration delay{0};
        Duration jitter{0};
        double loss = 0;
        PacketLoss losses;
        std::uint64_t rate = 0;
        std::uint64_t queueLength = 0; //!< Packets.
        Duration free{0};              //!< when the device has sent all that it has
        Duration lastArrival{0};       //!< of the last packet sent
        Duration longestRun{0};        //!< Of a default interface: its longest transmission so far.
        Duration changed{0};           //!< when `down` last changed
        bool down = false;
        LinkCount count;
        std::uint64_t lostByChance = 0;
        ns3::Ptr<RandomStream> random; //!< for loss
    };

    Duration Transmission(const Direction& direction, std::uint64_t bytes) const;
    Duration Jitter(const Direction& direction, std::uint32_t packets) const;
    /// How many of these packets fit into the device's queue.
    std::uint32_t Room(const Direction& direction, const Packets& packets, Duration now) const;
    /// When a default interface hands on the run that it sends from `start`.
    Duration HandOn(std::size_t index, Duration start, Duration now);
    static void DrawLost(Direction& direction, std::uint32_t packets, Passage& passage);

    std::array<Direction, 2> m_directions;
    ns3::Ptr<RandomStream> m_random; //!< for jitter
    std::unique_ptr<Distribution> m_jitters;
    std::uint64_t m_lost = 0;
    std::array<LineMeter, 2>* m_meters = nullptr;
    bool m_isDefaultInterface = false;
    bool m_hasOverflowed = false;
};

/// A line with a drop-tail queue. It is a hop of its own in a path.
class MessageLine : public Line
{
  public:
    /// @throws std::invalid_argument for another queue discipline
    explicit MessageLine(const LineConfig& settings);

    void SetRate(std::size_t direction, DataRate rate) override;

    MessageLink link;
};

/// The way from one node to another.
struct MessagePath
{
    struct Hop
    {
        MessageLink* link;
        std::size_t direction;
    };

    std::pair<std::size_t, std::size_t> ends; //!< the nodes' numbers
    std::uint32_t target = 0;                 //!< the last node's ns-3 id
    std::vector<Hop> hops;                    //!< empty from a node to itself
    const MessagePath* back = nullptr;        //!< the way back; nullptr if there is none
};

/// A network of such links. Its nodes are ns-3 nodes without devices and protocols.
class MessageWan : public Wan
{
  public:
    /// Computes the routes.
    void Install() override;
    void Block(const std::string& from, const std::string& to) override;
    void Unblock(const std::string& from, const std::string& to) override;
    /// @throws std::invalid_argument always: there are no packets
    void Capture(const std::filesystem::path& directory) override;
    std::function<void()> UdpSender(const std::string& from,
                                    const std::string& to,
                                    std::uint16_t port,
                                    std::uint32_t bytes) override;

    /// @return nullptr if there is no route, or a node is not in this network
    const MessagePath* FindPath(const ns3::Ptr<ns3::Node>& from,
                                const ns3::Ptr<ns3::Node>& to) const;

    /// Whether what is sent this way is lost.
    bool IsBlocked(const MessagePath& path) const
    {
        return !m_blocked.empty() && m_blocked.contains(path.ends);
    }

  protected:
    std::unique_ptr<Link> MakeLink(const NodePair& ends, const LinkConfig& config) override;
    std::unique_ptr<Line> MakeLine(const LineConfig& config) override;
    void FollowRoutes() override;

  private:
    /// @param nodes those of a route
    std::vector<MessagePath::Hop> HopsThrough(const std::vector<std::string>& nodes) const;
    std::pair<std::size_t, std::size_t> Numbers(const std::string& from,
                                                const std::string& to) const;

    std::map<std::uint32_t, std::size_t> m_numbers; //!< by the node's ns-3 id
    std::map<std::pair<std::size_t, std::size_t>, MessagePath> m_paths;
    std::map<std::pair<std::size_t, std::size_t>, int> m_blocked; //!< calls of Block in force
};

} // namespace etcdlab
