// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/output/ladder/request-path.h"

#include "analysis/results/outcomes.h"
#include "model/etcd/proposal.h"
#include "model/raft/quorum-rule.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <utility>

namespace etcdlab::output
{

namespace
{

const std::string CLIENT_LINK = "client link";
const std::string CLIENT_LINK_BACK = "client link back";

bool
IsOf(std::uint64_t id, const raft::Entry& entry)
{
    const auto* proposal = dynamic_cast<const Proposal*>(entry.payload.get());
    return proposal != nullptr && proposal->id == id;
}

/// Half of the members. With the leader they are a majority.
std::size_t
FollowersOfQuorum(const std::vector<LadderMessage>& messages, const QuorumRule& quorum)
{
    std::set<std::string> members;
    for (const auto& message : messages)
    {
        if (message.raft)
        {
            members.insert({message.from, message.to});
        }
    }
    return quorum.Others(members.size());
}

/// Goes through a run's messages and keeps those of one request.
class PathFinder
{
  public:
    PathFinder(std::uint64_t request, std::size_t quorum)
        : m_request(request),
          m_quorum(quorum)
    {
    }

    void See(const LadderMessage& message)
    {
        if (message.call.request == m_request)
        {
            SeeCall(message);
        }
        else if (message.raft)
        {
            std::optional<PathMessage> found;
            for (const auto& one : *message.raft)
            {
                auto& told = m_commits[message.to];
                if (auto serving =
                        m_try.linearizable ? OfRead(message, one) : OfWrite(message, one))
                {
                    found = std::move(serving); // of messages sent together, the last says most
                }
                told = std::max(told, one.commit);
            }
            if (found)
            {
                m_path.push_back(std::move(*found));
            }
        }
    }

    std::vector<PathMessage> Take()
    {
        return std::move(m_path);
    }

  private:
    /// What is known about the current attempt of a call since it arrived at a member.
    struct Try
    {
        std::uint64_t id = 0;
        bool linearizable = false;
        std::string member;
        std::string leader;
        raft::Context round = 0;
        raft::Index index = 0; //!< of the entry; for a read, the index that it must see
        bool told = false;     //!< whether the member knows that `index` is committed
        std::set<std::string> asked;
        std::set<std::string> agreed;
    };

    /// Add a call or an answer. With a proxy, each occurs twice.
    void SeeCall(const LadderMessage& message)
    {
        const bool answer = message.call.answer;
        const auto& direct = answer ? CLIENT_LINK_BACK : CLIENT_LINK;
        const auto before = std::find_if(m_path.rbegin(), m_path.rend(), [answer](const auto& one) {
            return one.message->call.request != 0 && one.message->call.answer == answer;
        });
        const bool relayed =
            before != m_path.rend() && before->hop == direct && before->message->to == message.from;
        if (relayed)
        {
            before->hop = answer ? "member to proxy" : "client to proxy";
        }
        m_path.push_back({&message,
                          !relayed ? direct
                          : answer ? "proxy to client"
                                   : "proxy to member"});
        if (message.call.id != 0)
        {
            m_try = {};
            m_try.id = message.call.id;
            m_try.linearizable = message.call.linearizable;
            m_try.member = message.to;
        }
    }

    std::optional<PathMessage> OfWrite(const LadderMessage& message, const raft::Message& one)
    {
        const auto entry = std::find_if(one.entries.begin(),
                                        one.entries.end(),
                                        [this](const auto& each) { return IsOf(m_try.id, each); });
        const bool has = m_try.id != 0 && entry != one.entries.end();
        if (has && one.type == raft::MessageType::PROP)
        {
            return PathMessage{&message, "forward"};
        }
        if (has)
        {
            m_try.index = entry->index;
            m_try.leader = message.from;
        }
        if (TellsOfCommit(message, one))
        {
            return PathMessage{&message, "commit notice"};
        }
        if (has)
        {
            return PathMessage{&message, "quorum", message.to};
        }
        const bool stored = one.type == raft::MessageType::APP_RESP && !one.reject &&
                            m_try.index != 0 && one.index >= m_try.index;
        return stored ? Agreed(message, "quorum") : std::nullopt;
    }

    std::optional<PathMessage> OfRead(const LadderMessage& message, const raft::Message& one)
    {
        constexpr int OF_MEMBER = 48; // wire-size.h: RequestIds
        if (m_try.round == 0 && one.context > m_try.id &&
            one.context >> OF_MEMBER == m_try.id >> OF_MEMBER)
        {
            m_try.round = one.context;
        }
        if (m_try.round != 0 && one.context == m_try.round)
        {
            switch (one.type)
            {
            case raft::MessageType::READ_INDEX:
                return PathMessage{&message, "read index request"};
            case raft::MessageType::HEARTBEAT:
                m_try.leader = message.from;
                return m_try.asked.insert(message.to).second
                           ? std::optional(PathMessage{&message, "leadership quorum", message.to})
                           : std::nullopt; // regular heartbeats repeat it
            case raft::MessageType::HEARTBEAT_RESP:
                return Agreed(message, "leadership quorum");
            case raft::MessageType::READ_INDEX_RESP:
                m_try.index = one.index;
                m_try.told = m_commits[m_try.member] >= one.index;
                return PathMessage{&message, "read index answer"};
            default:
                break;
            }
        }
        return TellsOfCommit(message, one) ? std::optional(PathMessage{&message, "commit notice"})
                                           : std::nullopt;
    }

    /// Whether a message is the first to tell the answering member of the commit.
    bool TellsOfCommit(const LadderMessage& message, const raft::Message& one)
    {
        const bool tells = m_try.index != 0 && !m_try.told && message.to == m_try.member &&
                           one.commit >= m_try.index;
        m_try.told = m_try.told || tells;
        return tells;
    }

    /// Add a follower's answer. The leader counts each follower once, up to the number it needs.
    std::optional<PathMessage> Agreed(const LadderMessage& message, const char* hop)
    {
        if (message.to != m_try.leader || !m_try.agreed.insert(message.from).second)
        {
            return std::nullopt;
        }
        return PathMessage{&message, m_try.agreed.size() <= m_quorum ? hop : "", message.from};
    }

    std::uint64_t m_request;
    std::size_t m_quorum;
    Try m_try;
    std::map<std::string, raft::Index> m_commits; //!< the commit index that each member knows
    std::vector<PathMessage> m_path;
};

/// Collects hops from the last to the first. Hops with the same name and node are added up.
class BackwardHops
{
  public:
    void Add(const std::string& name, const std::string& node, Duration duration)
    {
        if (duration <= Duration{0})
        {
            return;
        }
        const auto same = std::find_if(m_hops.begin(), m_hops.end(), [&](const Hop& hop) {
            return hop.name == name && hop.node == node;
        });
        if (same != m_hops.end())
        {
            duration += same->duration;
            m_hops.erase(same);
        }
        m_hops.push_back({name, duration, node});
    }

    std::vector<Hop> Take()
    {
        std::reverse(m_hops.begin(), m_hops.end());
        return std::move(m_hops);
    }

  private:
    std::vector<Hop> m_hops;
};

Window
Overlap(const Window& a, const Window& b)
{
    const auto start = std::max(a.start, b.start);
    return {start, std::max(start, std::min(a.end, b.end))};
}

/// How long a node synced for a request within a span, and how long it committed besides. A commit
/// that goes on after the span kept nobody waiting.
std::pair<Duration, Duration>
DiskTimeOf(const std::vector<PathMessage>& path,
           const std::vector<LoggedSync>& syncs,
           const std::string& node,
           const Window& span)
{
    std::vector<Window> own;
    std::vector<Window> commits;
    for (const auto& sync : syncs)
    {
        const auto within = Overlap({sync.begin, sync.end}, span);
        if (sync.node != node || within.Length() == Duration{0})
        {
            continue;
        }
        if (sync.isCommit && sync.end <= span.end)
        {
            commits.push_back(within);
        }
        else if (IsSyncFor(path, sync))
        {
            own.push_back(within);
        }
    }
    Duration syncing{0};
    Duration committing{0};
    for (const auto& sync : own)
    {
        syncing += sync.Length();
    }
    for (const auto& commit : commits)
    {
        committing += commit.Length();
        for (const auto& sync : own)
        {
            committing -= Overlap(commit, sync).Length();
        }
    }
    return {syncing, committing};
}

} // namespace

std::vector<PathMessage>
MessagesFor(const RequestRecord& request,
            const std::vector<LadderMessage>& messages,
            const QuorumRule& quorum)
{
    PathFinder finder(request.number, FollowersOfQuorum(messages, quorum));
    for (const auto& message : messages)
    {
        finder.See(message);
    }
    return finder.Take();
}

bool
IsSyncFor(const std::vector<PathMessage>& path, const LoggedSync& sync)
{
    return std::any_of(path.begin(), path.end(), [&sync](const PathMessage& one) {
        const auto id = one.message->call.id;
        return id != 0 && std::any_of(sync.entries.begin(),
                                      sync.entries.end(),
                                      [id](const auto& entry) { return IsOf(id, entry); });
    });
}

std::vector<Hop>
TimeOf(const RequestRecord& request,
       const std::vector<PathMessage>& path,
       const std::vector<LoggedSync>& syncs)
{
    BackwardHops hops;
    auto node = request.client.Text();
    auto time = request.end;
    const auto wait = [&](Duration since) {
        const auto [syncing, committing] = DiskTimeOf(path, syncs, node, {since, time});
        hops.Add("disk sync", node, syncing);
        hops.Add(BACKEND_COMMIT, node, committing);
        hops.Add("waits and CPU", node, time - since - syncing - committing);
    };
    bool answered = false;
    for (auto one = path.rbegin(); one != path.rend(); ++one)
    {
        const auto& message = *one->message;
        answered = answered || message.call.answer;
        // A proxy forwards the first segment of a call before the last one has arrived.
        const auto received = message.call.request != 0
                                  ? std::min(message.received, std::max(message.sent, time))
                                  : message.received;
        if (!answered || one->hop.empty() || message.to != node || received > time)
        {
            continue;
        }
        wait(received);
        hops.Add(one->hop, one->node, received - message.sent);
        node = message.from;
        time = message.sent;
    }
    if (!answered)
    {
        return {};
    }
    wait(request.start);
    return hops.Take();
}

} // namespace etcdlab::output
