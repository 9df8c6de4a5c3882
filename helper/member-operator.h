// SPDX-License-Identifier: GPL-2.0-only
// Changes a cluster's members during a run, as an operator does with etcdctl or kubeadm.
#pragma once

#include "model/etcd/member-request.h"
#include "model/etcd/member/etcd-member.h"

#include <functional>
#include <memory>
#include <string>

namespace etcdlab
{

/**
 * Asks the leader to change members, from a shell on the leader's node: this takes no time on the
 * network. A member that has been added is started after its delay, and also if no answer came,
 * because it may have been added.
 *
 * A change that fails is retried as in kubeadm (cmd/kubeadm/app/util/etcd/etcd.go): every 500 ms,
 * and only if the list of members shows that it has not happened.
 *
 * This object must live as long as the simulation.
 */
class MemberOperator
{
  public:
    using FindLeader = std::function<EtcdMember*()>;
    using Start = std::function<bool(const std::string&)>;
    using Answer = std::function<void(const std::string&)>;

    /// @param findLeader returns nullptr if there is no leader
    /// @param start starts a member's process, if it does not run yet; false: not possible now
    MemberOperator(FindLeader findLeader, Start start);

    MemberOperator(const MemberOperator&) = delete;
    MemberOperator& operator=(const MemberOperator&) = delete;

    /**
     * Change the members.
     *
     * @param patience how long to retry; zero: ask once
     * @param done called once, with "ok" or the last error
     */
    void Change(const MemberRequest& request, Duration patience, Answer done);

  private:
    struct Task;
    using TaskPtr = std::shared_ptr<Task>;

    void Ask(const TaskPtr& task);
    void Deliver(const TaskPtr& task, int attempt, EtcdMember& leader);
    void OnAnswer(const TaskPtr& task, int attempt, const ServerResult& result);
    void Fail(const TaskPtr& task, const std::string& error);
    void StartProcess(const std::string& name);

    FindLeader m_findLeader;
    Start m_start;
};

} // namespace etcdlab
