// SPDX-License-Identifier: GPL-2.0-only
// Carries out a scenario's faults on real processes, and on the links between them.
#pragma once

#include "analysis/real/emulate/real-cluster.h"
#include "analysis/results/run-course.h"
#include "helper/link-faults.h"
#include "model/fault/fault-type.h"

#include <functional>
#include <future>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace etcdlab::real
{

/// A real process that faults can end, and start again.
struct FaultyProcess
{
    std::function<void()> start;
    std::function<void(int signal)> signal;
    std::function<bool()> runs;
};

/**
 * The faults that reality allows: signals, etcdctl, and changes of links. Disks and clocks cannot be
 * made slow: see WhyNotEmulated. Everything is called by ns-3's thread; etcdctl runs beside it.
 */
class ProcessFaults : public FaultSite
{
  public:
    using NodeStopper = std::function<Undo(const std::string& node, bool withoutPower)>;

    /// @param processes by their names in FaultScope  @param stopNode implements StopNode
    ProcessFaults(Wan& wan,
                  RealCluster& cluster,
                  std::map<std::string, FaultyProcess> processes,
                  NodeStopper stopNode);
    ~ProcessFaults() override;

    /// Wait for the calls of etcdctl that are still running. Call this after the simulation.
    /// @return a sentence for each failed call that the fault log has no result for
    /// @throws RunError if etcdctl could not be started
    std::vector<std::string> Finish();

    /// Give each failed `compact` and `disarm-alarm` its error as the result. These fault types do
    /// not log one themselves. @param faults all that were injected, in order
    void AddErrorsTo(std::vector<LoggedFault>& faults) const;

    std::string Leader() const override;
    bool Exists(const std::string& process) const override;
    void ChangeMembers(const MemberRequest& request, Duration patience, Answer done) override;
    Undo StopNode(const std::string& node, bool withoutPower) override;
    Undo Crash(const std::string& process) override;
    Undo StopGracefully(const std::string& member) override;
    void Restart(const std::string& process) override;
    Undo Pause(const std::string& member) override;
    bool MoveLeader(const std::string& to) override;
    void Defragment(const std::string& member, std::optional<Duration> takes) override;
    void Compact(Answer done) override;
    void DisarmAlarms(Answer done) override;
    Undo Block(const std::string& from, const std::string& to) override;
    Undo CutLink(const std::string& from, const std::string& to) override;
    Undo ChangeLink(const std::string& from,
                    const std::string& to,
                    const LinkChange& change) override;

    // Not emulated.
    Undo SetClockRate(const std::string& member, double rate) override;
    Undo SlowDisk(const std::string& member,
                  DiskChoice disk,
                  double factor,
                  Duration latency) override;
    Undo StickDisk(const std::string& member, DiskChoice disk) override;
    Undo FillDisk(const std::string& member) override;
    std::vector<std::string> ApiServers() const override;
    void RestartApiServer(const std::string& node,
                          const std::vector<std::string>& endpoints,
                          Duration takes,
                          Answer done) override;
    void InstallVersion(const std::string& member, const std::string& version) override;
    bool SaveSnapshot(const std::string& member) override;
    void RestoreSnapshot(const std::vector<std::string>& members,
                         std::uint64_t raise,
                         Answer done) override;
    void ForceNewCluster(const std::string& member, bool keepsFlag, Answer done) override;

  private:
    Undo HoldDown(const std::string& process);
    /// Run something that takes time in a thread of its own. @param done called by ns-3's thread
    void InBackground(std::function<std::string()> work, Answer done);
    /// Records a failure for Finish, and then calls `done` if there is one.
    Answer NotingFailure(const std::string& command, const Answer& done = {});
    /// Records the error of a fault of this type for AddErrorsTo, and then calls `done`.
    Answer KeepingError(const std::string& type, const Answer& done);
    void AskInBackground(const std::string& member, const std::vector<std::string>& command);
    std::string Change(const MemberRequest& request, Duration patience);

    LinkFaults m_links;
    RealCluster& m_cluster;
    std::map<std::string, FaultyProcess> m_processes;
    NodeStopper m_stopNode;
    std::map<std::string, std::set<int>> m_down;   //!< the faults that keep each process down
    std::map<std::string, std::set<int>> m_paused; //!< the same of those that pause it
    int m_next = 0;
    std::vector<std::string> m_failures;
    /// By fault type, one for each fault in order. Empty: it has not failed.
    std::map<std::string, std::vector<std::string>> m_errors;
    std::vector<std::future<void>> m_background;
};

} // namespace etcdlab::real
