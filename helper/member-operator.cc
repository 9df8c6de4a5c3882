// SPDX-License-Identifier: GPL-2.0-only
#include "helper/member-operator.h"

#include "model/etcd/store/member-id.h"
#include "model/simulator/clock.h"

#include <ns3/simulator.h>

#include <utility>

namespace etcdlab
{

namespace
{

using namespace std::chrono_literals;

// cmd/kubeadm/app/constants/constants.go: EtcdAPICallRetryInterval
constexpr Duration RETRY_INTERVAL = 500ms;
/// Longer than a member's own limit for requests. So only a dead or paused member does not answer.
constexpr Duration ANSWER_LIMIT = 10s;
/// How often to see whether a paused leader goes on.
constexpr Duration PAUSE_STEP = 10ms;
constexpr const char* NO_ANSWER = "context deadline exceeded";
constexpr const char* NO_LEADER = "etcdserver: no leader";
constexpr const char* UNHEALTHY = "etcdserver: unhealthy cluster";

bool
Adds(MemberOperation operation)
{
    return operation == MemberOperation::ADD || operation == MemberOperation::ADD_LEARNER;
}

bool
IsMade(const MemberRequest& request, const Membership& members)
{
    const auto* member = members.Find(MemberId(request.name));
    switch (request.operation)
    {
    case MemberOperation::PROMOTE:
        return member != nullptr && !member->learner;
    case MemberOperation::REMOVE:
        return member == nullptr;
    default:
        return member != nullptr;
    }
}

/// Whether etcd has stopped waiting for the change. The change may still be made.
bool
IsAmbiguous(const ServerResult& result)
{
    return result.code == GrpcCode::UNAVAILABLE && result.error != UNHEALTHY;
}

} // namespace

/// One change, until it is made or given up.
struct MemberOperator::Task
{
    MemberRequest request;
    Duration deadline{0};
    Answer done;
    int attempts = 0;
    bool waiting = false; //!< for the answer to the last attempt
};

MemberOperator::MemberOperator(FindLeader findLeader, Start start)
    : m_findLeader(std::move(findLeader)),
      m_start(std::move(start))
{
}

void
MemberOperator::Change(const MemberRequest& request, Duration patience, Answer done)
{
    Ask(std::make_shared<Task>(Task{request, Now() + patience, std::move(done)}));
}

void
MemberOperator::Ask(const TaskPtr& task)
{
    auto* leader = m_findLeader();
    if (leader == nullptr)
    {
        Fail(task, NO_LEADER);
        return;
    }
    const auto attempt = ++task->attempts;
    task->waiting = true;
    ns3::Simulator::Schedule(ToTime(ANSWER_LIMIT), [this, task, attempt] {
        OnAnswer(task, attempt, {GrpcCode::UNAVAILABLE, NO_ANSWER, {}});
    });
    Deliver(task, attempt, *leader);
}

/// The kernel of a paused process keeps the request until the process goes on.
void
MemberOperator::Deliver(const TaskPtr& task, int attempt, EtcdMember& leader)
{
    if (attempt != task->attempts || !task->waiting || !leader.IsRunning())
    {
        return;
    }
    if (leader.IsPaused())
    {
        ns3::Simulator::Schedule(
            ToTime(PAUSE_STEP), [this, task, attempt, &leader] { Deliver(task, attempt, leader); });
        return;
    }
    if (attempt > 1 && IsMade(task->request, leader.GetMembers()))
    {
        OnAnswer(task, attempt, {});
        return;
    }
    leader.ChangeMembers(task->request, [this, task, attempt](const ServerResult& result) {
        // Not here: the member is still at work.
        ns3::Simulator::ScheduleNow(
            [this, task, attempt, result] { OnAnswer(task, attempt, result); });
    });
}

void
MemberOperator::OnAnswer(const TaskPtr& task, int attempt, const ServerResult& result)
{
    if (attempt != task->attempts || !std::exchange(task->waiting, false))
    {
        return;
    }
    const bool ok = result.code == GrpcCode::OK;
    if (Adds(task->request.operation) && (ok || IsAmbiguous(result)))
    {
        RunAt(Now() + task->request.startAfter,
              [this, name = task->request.name] { StartProcess(name); });
    }
    if (ok)
    {
        task->done("ok");
    }
    else
    {
        Fail(task, result.error);
    }
}

void
MemberOperator::Fail(const TaskPtr& task, const std::string& error)
{
    if (Now() + RETRY_INTERVAL > task->deadline)
    {
        task->done(error);
        return;
    }
    ns3::Simulator::Schedule(ToTime(RETRY_INTERVAL), [this, task] { Ask(task); });
}

void
MemberOperator::StartProcess(const std::string& name)
{
    if (!m_start(name))
    {
        ns3::Simulator::Schedule(ToTime(RETRY_INTERVAL), [this, name] { StartProcess(name); });
    }
}

} // namespace etcdlab
