// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/import/identify-members.h"

#include "analysis/input/node-names.h"
#include "analysis/output/text.h"
#include "analysis/real/import/member-pages.h"
#include "analysis/real/import/peer-links.h"
#include "model/base/contains.h"
#include "model/base/errors.h"

#include <algorithm>
#include <ranges>
#include <set>

namespace etcdlab::real
{

namespace
{

constexpr std::size_t USUAL_MEMBERS = 3;
constexpr std::size_t MOST_IMPORTED_MEMBERS = 9; // More IDs are those of several clusters.

std::string
HexId(std::uint64_t id)
{
    return fmt::format("{:x}", id);
}

std::vector<std::string>
PeersIn(const ScrapedPage& page)
{
    return page.Labelled("etcd_network_peer_round_trip_time_seconds_bucket", "To");
}

/// The IDs of members that are known to be in one cluster.
using MemberGroup = std::set<std::string>;

/// Inputs are of one cluster if their members overlap, or if they show the same cluster ID. etcd logs that ID
/// only at start-up. Without it, excerpts can each show two members of the same cluster, so only groups with
/// a whole cluster's worth of members count as different.
void
CheckOneCluster(const ClusterEvidence& evidence)
{
    std::vector<MemberGroup> groups;
    const auto add = [&groups](MemberGroup added) {
        added.erase(HexId(0));
        added.erase("");
        const auto isApart = [&added](const MemberGroup& group) {
            return std::ranges::none_of(group,
                                        [&added](const auto& id) { return added.contains(id); });
        };
        const auto joined = std::ranges::stable_partition(groups, isApart);
        for (const auto& group : joined)
        {
            added.insert(group.begin(), group.end());
        }
        groups.erase(joined.begin(), joined.end());
        groups.push_back(std::move(added));
    };
    for (const auto& log : evidence.logs)
    {
        MemberGroup group = {HexId(log.id)};
        for (const auto& event : log.events)
        {
            group.insert({HexId(event.other), HexId(event.former)});
        }
        add(std::move(group));
    }
    for (const auto& member : evidence.members)
    {
        const auto peers = PeersIn(member.now);
        MemberGroup group(peers.begin(), peers.end());
        group.insert(member.id);
        add(std::move(group));
    }
    MemberGroup listed;
    for (const auto& member : evidence.listed)
    {
        listed.insert(member.id);
    }
    add(std::move(listed));
    std::map<std::uint64_t, MemberGroup> byClusterId;
    MemberGroup identified;
    for (const auto& [member, cluster] : evidence.clusterOf)
    {
        byClusterId[cluster].insert(HexId(member));
        identified.insert(HexId(member));
    }
    std::ranges::for_each(byClusterId | std::views::values, add);
    std::erase_if(groups, [&](const auto& group) {
        const bool hasOwnId =
            byClusterId.size() > 1 && std::ranges::find_first_of(group, identified) != group.end();
        return !hasOwnId && group.size() < USUAL_MEMBERS;
    });
    if (groups.size() > 1)
    {
        throw SeveralClusters(
            "import",
            Mismatch("the evidence of one cluster",
                     fmt::format("{} clusters: one has the members {}, and another {}",
                                 groups.size(),
                                 output::Join(groups[0], ", "),
                                 output::Join(groups[1], ", "))));
    }
}

class MemberIdentifier
{
  public:
    explicit MemberIdentifier(ClusterEvidence& evidence)
        : m_evidence(evidence),
          m_listed(evidence.listed)
    {
    }

    void Identify()
    {
        // Without --cluster, `endpoint status` shows one member. Only `member list` has names.
        const bool showsSize =
            m_listed.size() >= USUAL_MEMBERS || !m_evidence.settings.voters.empty() ||
            (m_listed.size() == 1 && m_listed[0].isLeader) ||
            std::ranges::any_of(m_listed,
                                [](const auto& member) { return !member.name.empty(); }) ||
            std::ranges::any_of(m_evidence.members, [](const auto& member) {
                return member.now.Has("etcd_server_has_leader") && !member.id.empty();
            });
        if (m_listed.size() < USUAL_MEMBERS)
        {
            ListMembersInLogs();
        }
        for (auto& member : m_listed)
        {
            member.id = member.id.empty() ? NewId() : member.id;
        }
        for (auto& member : m_evidence.members)
        {
            member.id = member.id.empty() ? IdOfExcerpt(member) : member.id;
            member.origin = member.id.empty() ? member.origin : "";
        }
        PlaceExcerpts();
        NameAll();
        if (!showsSize)
        {
            FillUp();
        }
        if (Size() > MOST_IMPORTED_MEMBERS)
        {
            throw InputError(
                "import",
                Mismatch(fmt::format("one cluster of at most {} members", MOST_IMPORTED_MEMBERS),
                         std::to_string(Size())));
        }
    }

  private:
    std::string NewId()
    {
        return "?" + std::to_string(++m_unknown);
    }

    std::size_t Size() const
    {
        return FindMembers(m_evidence).names.size();
    }

    ListedMember* Listed(const std::string& id)
    {
        const auto found = std::ranges::find(m_listed, id, &ListedMember::id);
        return found == m_listed.end() ? nullptr : &*found;
    }

    /// A long log also names members that were replaced, so the latest ones count.
    void ListMembersInLogs()
    {
        const auto& voters = m_evidence.settings.voters;
        std::set<std::uint64_t> removed = {0};
        for (const auto& log : m_evidence.logs)
        {
            for (const auto& event : log.events)
            {
                removed.insert(event.kind == LogEvent::Kind::REMOVED ? event.other : 0);
            }
        }
        const auto list = [&](std::uint64_t id, std::size_t most) {
            if (!removed.contains(id) && (voters.empty() || voters.contains(id)) &&
                Listed(HexId(id)) == nullptr && m_listed.size() < most)
            {
                m_listed.push_back({HexId(id)});
            }
        };
        for (const auto& log : m_evidence.logs)
        {
            list(log.id, MOST_IMPORTED_MEMBERS);
        }
        for (const auto id : voters)
        {
            list(id, MOST_IMPORTED_MEMBERS);
        }
        constexpr std::size_t LARGEST_USUAL = 5;
        for (const auto& log : m_evidence.logs)
        {
            std::for_each(log.events.rbegin(), log.events.rend(), [&list](const LogEvent& event) {
                list(event.other, LARGEST_USUAL);
                list(event.former, LARGEST_USUAL);
            });
        }
    }

    /// By its host, by the log with the same file name, or as the only member that is not its peer.
    std::string IdOfExcerpt(const ClusterEvidence::Member& member) const
    {
        std::set<std::string> ids;
        for (const auto& other : m_listed)
        {
            if (!member.host.empty() && (other.host == member.host || other.name == member.host))
            {
                ids.insert(other.id);
            }
        }
        for (const auto& log : m_evidence.logs)
        {
            if (log.id != 0 && NodeName(log.input) == member.name)
            {
                ids.insert(HexId(log.id));
            }
        }
        if (const auto peers = PeersIn(member.now); ids.empty() && !peers.empty())
        {
            std::ranges::transform(m_listed, std::inserter(ids, ids.end()), &ListedMember::id);
            for (const auto& other : m_evidence.members)
            {
                std::ranges::copy(PeersIn(other.now), std::inserter(ids, ids.end()));
            }
            std::erase_if(ids, [&peers](const auto& id) { return Contains(peers, id); });
        }
        const auto local = member.now.Label("etcd_network_active_peers", "Local");
        const auto id = !local.empty() ? local : ids.size() == 1 ? *ids.begin() : "";
        return HasMetrics(id) ? "" : id;
    }

    bool HasMetrics(const std::string& id) const
    {
        return std::ranges::count(m_evidence.members, id, &ClusterEvidence::Member::id) > 0;
    }

    /// Metrics of an unknown member go to a listed one that has none.
    void PlaceExcerpts()
    {
        const auto unknown =
            std::ranges::count(m_evidence.members, "", &ClusterEvidence::Member::id);
        for (auto& member : m_evidence.members)
        {
            if (!member.id.empty())
            {
                continue;
            }
            const auto free = std::ranges::find_if(m_listed, [&](const auto& other) {
                return !HasMetrics(other.id) && !Contains(PeersIn(member.now), other.id);
            });
            member.id = free == m_listed.end() ? NewId() : free->id;
            if (free != m_listed.end() || (unknown == 1 && member.host.empty()))
            {
                member.origin = member.origin.empty() ? member.host : member.origin;
                member.name.clear();
            }
            member.origin = member.name.empty() ? member.origin : "";
        }
    }

    /// The first of these that no other member has; otherwise e1, e2, …
    std::string FreeName(const std::vector<std::string>& wishes)
    {
        for (const auto& wish : wishes)
        {
            if (!wish.empty() && !wish.starts_with('?') && m_names.insert(NodeName(wish)).second)
            {
                return NodeName(wish);
            }
        }
        return FreeName({"e" + std::to_string(++m_numbered)});
    }

    std::string NameInLogs(const std::string& id) const
    {
        const auto& logs = m_evidence.logs;
        const auto own = std::ranges::find(logs, id, [](const auto& log) { return HexId(log.id); });
        const auto isNamesake = [&own](const auto& log) {
            return log.id != 0 && log.name == own->name;
        };
        return own != logs.end() && own->name != PASTE &&
                       std::ranges::count_if(logs, isNamesake) == 1
                   ? own->name
                   : "";
    }

    void NameAll()
    {
        const auto wishesOf = [this](const ListedMember& member) -> std::vector<std::string> {
            const bool isOwnHost =
                std::ranges::count(m_listed, member.host, &ListedMember::host) == 1;
            return {member.name, NameInLogs(member.id), isOwnHost ? member.host : "", member.id};
        };
        for (auto& member : m_evidence.members)
        {
            auto* listed = Listed(member.id);
            auto wishes = wishesOf(listed != nullptr ? *listed : ListedMember{member.id});
            // The file names a member, unless it is a paste or has several.
            const bool isFirst = member.name != member.id && member.name != PASTE;
            wishes.insert(isFirst ? wishes.begin() : wishes.end(), member.name);
            member.name = FreeName(wishes);
            if (listed != nullptr)
            {
                listed->name = member.name;
            }
            if (!member.origin.empty() && (listed != nullptr || m_evidence.members.size() > 1))
            {
                m_evidence.assumed.push_back(
                    fmt::format("a scrape in {} is of {}, because it does not show its member",
                                member.origin,
                                member.name));
            }
        }
        for (auto& member : m_listed)
        {
            member.name = HasMetrics(member.id) ? member.name : FreeName(wishesOf(member));
        }
    }

    /// A configuration may be outdated, so it only names members that nothing else shows.
    void FillUp()
    {
        const auto& settings = m_evidence.settings;
        const bool isDeclared = !settings.declaredMembers.empty();
        const auto& initial = isDeclared ? settings.declaredMembers : settings.initialCluster;
        const auto wanted = std::min(initial.size(), MOST_IMPORTED_MEMBERS + 1);
        for (const auto& member : initial)
        {
            if (Size() < wanted && !m_names.contains(NodeName(member.name)))
            {
                m_listed.push_back({NewId(), FreeName({member.name}), member.host});
            }
        }
        const auto shown = Size();
        if (shown > 0 && shown == wanted && (isDeclared || settings.isExternal))
        {
            return;
        }
        if (shown > 0 && shown == wanted)
        {
            m_evidence.assumed.push_back(
                fmt::format("{}, as in --initial-cluster, which omits later changes "
                            "(add the output of `etcdctl member list`)",
                            SpokenCount(shown, "member")));
            return;
        }
        const bool exists = shown > 0 || !m_evidence.logs.empty() || m_evidence.perf ||
                            (settings.HasControlPlane() && m_evidence.links.empty());
        while (exists && (Size() < USUAL_MEMBERS || Size() % 2 == 0))
        {
            m_listed.push_back({NewId(), FreeName({})});
        }
        m_evidence.isTopologyAssumed = shown == 0 || Size() > shown;
        if (Size() > shown)
        {
            m_evidence.assumed.push_back(
                fmt::format("{} members, because the inputs do not list them all", Size()));
        }
    }

    ClusterEvidence& m_evidence;
    std::vector<ListedMember>& m_listed;
    std::set<std::string> m_names;
    int m_unknown = 0;
    int m_numbered = 0;
};

} // namespace

void
IdentifyMembers(ClusterEvidence& evidence)
{
    if (evidence.members.size() > MOST_IMPORTED_MEMBERS)
    {
        throw InputError(
            "import",
            Mismatch(fmt::format("the metrics of at most {} members", MOST_IMPORTED_MEMBERS),
                     fmt::format("{} scrapes that may all be of different ones",
                                 evidence.members.size())));
    }
    CheckOneCluster(evidence);
    MemberIdentifier(evidence).Identify();
    for (auto& log : evidence.logs)
    {
        log.name = log.id == 0 ? NodeName(log.name) : NameOfMember(evidence, log.id);
    }
}

std::string
NameOfMember(const ClusterEvidence& evidence, std::uint64_t id)
{
    const auto names = FindMembers(evidence).names;
    const auto found = names.find(HexId(id));
    return found == names.end() ? HexId(id) : found->second;
}

std::string
LabelOf(const ClusterEvidence::Member& member)
{
    return member.origin.empty() ? member.name : "the member in " + member.origin;
}

} // namespace etcdlab::real
