// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/run/run-judge.h"

#include "analysis/check/record.h"
#include "analysis/results/outages/fault-table.h"
#include "analysis/run/run-outcomes.h"
#include "model/etcd/member/restored-snapshot.h"
#include "model/simulator/clock.h"

#include <algorithm>
#include <functional>
#include <limits>
#include <tuple>

namespace etcdlab
{

namespace
{

using namespace std::chrono_literals;

constexpr Duration STEP = 1s;
constexpr Duration LIMIT = 120s;
/// Requests that clients have given up may still arrive: they wait in a forwarding member's buffer,
/// or TCP resends them at long intervals.
constexpr Duration AT_LEAST = 10s;

/// Add the deletions of keys whose lease ran out: no client asked for them. They may also have been
/// deleted by a request.
void
AddExpirations(check::History& history, const KvStore& store)
{
    std::string key;
    bool leased = false;
    store.VisitVersions([&](const KeyValue& kv) {
        if (kv.version == 0 && leased && kv.key == key)
        {
            auto expiration = *check::MakeOperation(DeleteRangeRequest{key, ""});
            expiration.client = std::numeric_limits<std::uint64_t>::max();
            expiration.outcome = check::Outcome::AMBIGUOUS;
            history.operations.push_back(std::move(expiration));
        }
        key = kv.key;
        leased = kv.lease != 0;
    });
}

/// The furthest store that any member has ever had, whose entries this one has in its log but has not
/// applied. A member that is down, stalled or without a leader never learns that they are committed.
/// @return nullptr if there is none
const KvStore*
LoggedStoreOf(const EtcdMember& member, const World& world)
{
    const KvStore* furthest = nullptr;
    auto reached = member.GetAppliedIndex();
    const auto consider = [&](raft::Index index, raft::Term term, const KvStore& store) {
        if (index > reached && member.GetRaft().GetLog().Matches(index, term))
        {
            reached = index;
            furthest = &store;
        }
    };
    for (const auto& other : world.GetMembers())
    {
        if (other->HasStarted() && other->GetCluster() == member.GetCluster())
        {
            const auto index = other->GetAppliedIndex();
            consider(index, other->GetRaft().GetLog().TermAt(index), other->GetStore());
            if (const auto& earlier = other->GetStateBeforeRestart())
            {
                consider(earlier->index, earlier->term, StoreIn(*earlier));
            }
        }
    }
    return furthest;
}

} // namespace

RunJudge::RunJudge(World& world)
    : m_world(world)
{
    world.OnRequestEnded(std::bind_front(&RunJudge::Record, this));
    world.OnKubernetesWrite([this](auto server,
                                   const kube::EtcdRequest& write,
                                   const auto& request,
                                   const KvReply* answer) {
        RequestRecord record;
        record.start = write.start;
        record.end = write.end;
        record.member = write.member;
        record.outcome = write.outcome;
        Record(server, record, request, answer);
    });
    world.OnWatch([this](auto client, const WatchNews& news) {
        Follow(m_watches[{client, news.watcher}],
               "watch " + std::to_string(news.watcher) + " of client " + std::to_string(client),
               news);
    });
}

void
RunJudge::Record(std::uint64_t client,
                 const RequestRecord& record,
                 const Request& request,
                 const KvReply* answer)
{
    check::Record(m_history,
                  client,
                  record,
                  request,
                  answer != nullptr ? &answer->response : nullptr,
                  answer != nullptr ? answer->incarnation : 0);
}

std::size_t
RunJudge::ClusterOf(const std::string& member) const
{
    const auto& members = m_world.GetMembers();
    const auto found = std::find_if(
        members.begin(), members.end(), [&](const auto& one) { return one->GetName() == member; });
    return found == members.end() ? 0 : (*found)->GetCluster();
}

void
RunJudge::Follow(Watch& watch, const std::string& name, const WatchNews& news) const
{
    if (news.type == WatchNews::Type::RESUMED)
    {
        watch.resumes = news.revision; // the next answer tells in which cluster
        return;
    }
    watch.cluster = news.member.empty() ? watch.cluster : ClusterOf(news.member);
    auto& log = watch.logs[watch.cluster];
    if (log.watcher.empty())
    {
        log.watcher = name;
        log.key = "/"; // all keys with previous values, as KvClient watches them
        log.rangeEnd = "0";
        log.previousValues = true;
        log.start = watch.resumes.value_or(log.start);
    }
    else if (watch.resumes)
    {
        check::RecordWatch(log, {WatchNews::Type::RESUMED, news.watcher, *watch.resumes, {}, ""});
    }
    watch.resumes.reset();
    check::RecordWatch(log, news);
}

/// The member of the newest cluster that has applied most. Its list of the cluster's members is the newest.
const EtcdMember&
RunJudge::Furthest() const
{
    const auto reached = [](const EtcdMember& member) {
        return std::tuple(member.HasStarted(), member.GetCluster(), member.GetAppliedIndex());
    };
    const auto& members = m_world.GetMembers();
    return **std::max_element(members.begin(), members.end(), [&](const auto& a, const auto& b) {
        return reached(*a) < reached(*b);
    });
}

bool
RunJudge::IsSettled() const
{
    const auto& members = m_world.GetMembers();
    const auto& furthest = Furthest();
    return std::all_of(members.begin(), members.end(), [&](const auto& member) {
        return !member->IsRunning() || member->GetCluster() != furthest.GetCluster() ||
               furthest.GetMembers().Find(member->GetMemberId()) == nullptr ||
               (!member->GetLeader().empty() &&
                member->GetAppliedIndex() == furthest.GetAppliedIndex());
    });
}

bool
RunJudge::Settle()
{
    m_world.GetConditions().End();
    const auto start = Now();
    while (Now() < start + AT_LEAST || (!IsSettled() && Now() < start + LIMIT))
    {
        m_world.RunOn(STEP);
    }
    const bool isSettled = IsSettled();
    for (const auto& client : m_world.GetClients())
    {
        client->Abandon(Now()); // Further requests that still wait may have had an effect.
    }
    return isSettled;
}

void
RunJudge::Complete(Outcomes& outcomes, const check::Judgement& judgement) const
{
    outcomes.verdict = judgement.undecided.empty() ? "ok" : "undecided";
    outcomes.undecided = judgement.undecided;
    outcomes.followed = true;
    outcomes.surfaced = judgement.durability.surfaced;
    outcomes.acknowledged = judgement.durability.acknowledged;
    outcomes.lost = judgement.durability.lost;
    outcomes.duplicated = judgement.durability.duplicated;
    outcomes.memberChanges = MemberChangesOf(m_world.GetFaultLog());
    const auto restored = std::find_if(
        outcomes.memberChanges.rbegin(), outcomes.memberChanges.rend(), [](const auto& change) {
            return HasEffect(change.change, {FaultEffect::RESTORES_SNAPSHOT});
        });
    if (judgement.unseen > 0 && restored != outcomes.memberChanges.rend())
    {
        restored->result += "; watches missed " + std::to_string(judgement.unseen) +
                            " changes, because the revision went backwards";
    }
}

/// The members' stores, each with the cluster that it is of.
void
RunJudge::AddStores(std::vector<check::ClusterLog>& clusters) const
{
    for (const auto& member : m_world.GetMembers())
    {
        if (!member->HasStarted())
        {
            continue;
        }
        const auto* belongs = Furthest().GetMembers().Find(member->GetMemberId());
        auto& stores = clusters[member->GetCluster()].stores;
        stores.push_back(check::StoreOf(member->GetName(), member->GetStore()));
        stores.back().votes = belongs != nullptr && !belongs->learner;
        // Its log votes in place of its store, which is still compared with the others.
        if (const auto* logged = stores.back().votes ? LoggedStoreOf(*member, m_world) : nullptr)
        {
            stores.back().votes = false;
            stores.push_back(check::StoreOf(member->GetName(), *logged));
        }
    }
}

/// Who answered tells the cluster. Without an answer, a request may have reached any that there was.
void
RunJudge::AddOperations(std::vector<check::ClusterLog>& clusters) const
{
    std::map<std::string, const EtcdMember*> members;
    for (const auto& member : m_world.GetMembers())
    {
        members[member->GetName()] = ns3::PeekPointer(member);
    }
    for (const auto& operation : m_history.operations)
    {
        const auto member = members.find(operation.member);
        if (operation.outcome == check::Outcome::OK && member != members.end())
        {
            const auto number = member->second->GetCluster(operation.incarnation);
            if (operation.at == 0 || operation.at > clusters[number].revision)
            {
                clusters[number].history.operations.push_back(operation);
            }
            continue;
        }
        for (std::size_t i = 0; i < clusters.size(); ++i)
        {
            if (m_world.GetClusters()[i]->begin <= operation.end)
            {
                clusters[i].history.operations.push_back(operation);
            }
        }
    }
}

std::vector<check::ClusterLog>
RunJudge::Clusters() const
{
    std::vector<check::ClusterLog> clusters;
    for (const auto& record : m_world.GetClusters())
    {
        auto& cluster = clusters.emplace_back();
        cluster.quorum = m_world.GetScenario().Quorum();
        for (const auto& [member, store] : record->left)
        {
            cluster.stores.push_back(check::StoreOf(member, store));
            cluster.stores.back().votes = false;
        }
        if (record->number == 0)
        {
            continue;
        }
        cluster.parent = record->parent;
        cluster.data = check::StoreOf("the next cluster", record->data);
        cluster.kept = record->data.CurrentRevision();
        cluster.revision = record->revision;
        cluster.history.initial = check::KeysIn(record->data);
    }
    AddStores(clusters);
    AddOperations(clusters);
    return clusters;
}

check::Judgement
RunJudge::Judge() const
{
    auto clusters = Clusters();
    for (auto [id, watch] : m_watches)
    {
        if (watch.resumes)
        {
            check::RecordWatch(watch.logs[watch.cluster],
                               {WatchNews::Type::RESUMED, id.second, *watch.resumes, {}, ""});
        }
        for (const auto& [cluster, log] : watch.logs)
        {
            clusters[cluster].watches.push_back(log);
        }
    }
    AddExpirations(clusters.back().history, Furthest().GetStore());
    return check::JudgeClusters(clusters, !m_world.GetScenario().kubernetes);
}

} // namespace etcdlab
