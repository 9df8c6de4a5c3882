// SPDX-License-Identifier: GPL-2.0-only
// The interface through which faults act on a simulated world. It does not need ns-3.
#pragma once

#include "model/base/units.h"
#include "model/etcd/member-request.h"
#include "model/storage/disk-config.h"
#include "model/transport/link-config.h"

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace etcdlab
{

/// Undoes a change. To be called at most once.
using Undo = std::function<void()>;

/// One of a member's two disks. If it is unset, it means all of them.
using DiskChoice = std::optional<DiskRole>;

/**
 * The hooks through which faults reach members, proxies, disks and links.
 *
 * Faults may overlap. A process that two crashes keep down starts when both have healed. If two
 * faults change one property, the later one holds; when it heals, the earlier one holds again.
 *
 * Processes are named as in FaultScope.
 */
class FaultSite
{
  public:
    virtual ~FaultSite() = default;

    /// The running member that leads in the highest term; empty if none does.
    virtual std::string Leader() const = 0;

    /// Whether there is such a process, running or not. A joining member exists once it is added.
    virtual bool Exists(const std::string& process) const = 0;

    /// Whether everything works that no fault keeps down. It is asked once a second while a step waits.
    virtual bool IsHealthy()
    {
        return !Leader().empty();
    }

    /// Called with the result of a request: "ok", or the error.
    using Answer = std::function<void(const std::string&)>;

    /**
     * etcdctl member add, promote, remove. A member that was added is started.
     * @param patience how long the leader is asked again, every 500 ms, while it fails; 0: ask once
     * @param done called once
     */
    virtual void ChangeMembers(const MemberRequest& request, Duration patience, Answer done) = 0;

    /// kill -9; undone by a start.
    virtual Undo Crash(const std::string& process) = 0;
    /// SIGTERM; undone by a start.
    virtual Undo StopGracefully(const std::string& member) = 0;
    /// Kill -9 if it runs, then start. Ends all faults that kept the process down.
    virtual void Restart(const std::string& process) = 0;
    /// SIGSTOP; undone by SIGCONT.
    virtual Undo Pause(const std::string& member) = 0;
    /// etcdctl move-leader. @return false if there was no leader to ask, or `to` leads already
    virtual bool MoveLeader(const std::string& to) = 0;
    /// etcdctl defrag. @param takes how long; unset: as long as such a store takes
    virtual void Defragment(const std::string& member, std::optional<Duration> takes) = 0;
    /// Calls `done` once the member is no longer defragmenting, if the site can tell.
    virtual void AfterDefragmenting(const std::string& /*member*/, std::function<void()> /*done*/)
    {
    }
    /// etcdctl compact, up to the present revision. @param done called once
    virtual void Compact(Answer done) = 0;
    /// etcdctl alarm disarm. @param done called once
    virtual void DisarmAlarms(Answer done) = 0;
    virtual Undo SetClockRate(const std::string& member, double rate) = 0;

    /// Packets from one node to another are lost on every route.
    virtual Undo Block(const std::string& from, const std::string& to) = 0;
    /// One direction of a link loses every packet, including packets that it only forwards.
    virtual Undo CutLink(const std::string& from, const std::string& to) = 0;
    /// With the ends of a shared line, it changes that line's rate.
    virtual Undo ChangeLink(const std::string& from,
                            const std::string& to,
                            const LinkChange& change) = 0;

    virtual Undo SlowDisk(const std::string& member,
                          DiskChoice disk,
                          double factor,
                          Duration latency) = 0;
    virtual Undo StickDisk(const std::string& member, DiskChoice disk) = 0;
    /// Undone by freeing room on the disk, and starting the member if it has died.
    virtual Undo FillDisk(const std::string& member) = 0;

    /// Stop the node's API server, scheduler, controller manager or kubelets, if it has any.
    /// @param withoutPower whether the node then drops connections silently instead of refusing them
    virtual Undo StopNode(const std::string& node, bool withoutPower) = 0;

    /// The API servers' nodes.
    virtual std::vector<std::string> ApiServers() const = 0;

    /**
     * Stop an API server, and start it again. Of several restarts at once, the last one ends them.
     *
     * @param endpoints the members that it uses from then on; empty: as before
     * @param takes how long it is down
     * @param done called when it has started
     */
    virtual void RestartApiServer(const std::string& node,
                                  const std::vector<std::string>& endpoints,
                                  Duration takes,
                                  Answer done) = 0;

    /// The member runs this version from its next start on.
    virtual void InstallVersion(const std::string& member, const std::string& version) = 0;

    /// etcdctl snapshot save. @return false if the member does not run
    virtual bool SaveSnapshot(const std::string& member) = 0;

    /// Restore the snapshot that was saved last on these nodes (etcdutl snapshot restore), and start
    /// them as a new cluster. @param raise what to add to the store's revision (--bump-revision)
    /// @param done called when all of them serve clients
    virtual void RestoreSnapshot(const std::vector<std::string>& members,
                                 std::uint64_t raise,
                                 Answer done) = 0;

    /// Start a member with --force-new-cluster. @param keepsFlag at later starts, too
    /// @param done called when it serves clients
    virtual void ForceNewCluster(const std::string& member, bool keepsFlag, Answer done) = 0;
};

} // namespace etcdlab
