// SPDX-License-Identifier: GPL-2.0-only
// The commands that build and repair an advised cluster. test/integration/typed-lines.py runs them.
#pragma once

#include "analysis/study/advise/advice.h"
#include "model/base/units.h"

#include <string>

namespace etcdlab::report
{

/// The same timers as three programs take them, a line each.
struct TimerFlags
{
    std::string etcd;    //!< flags
    std::string kubeadm; //!< in a ClusterConfiguration
    std::string k3s;     //!< in config.yaml, also that of rke2
};

TimerFlags TimerFlagsOf(Duration heartbeat, Duration election);

/**
 * How to set timers of etcd, kubeadm and k3s, and how to move the leader. Every line that is to be
 * typed is indented.
 *
 * @param leader where it should be: "fra"; empty: anywhere else
 */
std::string ShellCommandsText(Duration heartbeat,
                              Duration election,
                              const std::string& leader = "");

/// Blocks of lines for a shell. Each begins with a comment that says where to type it. The names of
/// sites stand in comments only.
class ShellBlocks
{
  public:
    using Blocks = std::vector<std::string>;

    /// A member's machine.
    struct Machine
    {
        std::string number; //!< "3": it is called e3, and $E3 is its address
        std::string site;
        bool master = false; //!< whether it has an API server, so that kubeadm starts its etcd
    };

    /// @param choice with a member at one of its sites
    explicit ShellBlocks(const study::Choice& choice);

    bool IsStacked() const;
    /// The masters; before them etcd, if it is external.
    Blocks Build() const;
    /// Add the members without an API server to a stacked cluster, as learners first. Nothing if
    /// there are none.
    Blocks AddWitnesses() const;
    /// @param site empty: any
    Blocks MoveLeader(const std::string& site) const;
    /// Start a new cluster from the most recent member outside a lost site. Nothing if there is none.
    Blocks RestoreSurvivor(const std::string& lost) const;

  private:
    std::string Addresses() const;
    /// Make a folder of certificates for each member that is no master.
    std::string Certificates() const;
    std::string Start(const Machine& machine) const;
    std::string Init(const std::string& etcd) const;
    Blocks BuildExternal() const;

    std::vector<Machine> m_masters;
    std::vector<Machine> m_others;
    std::vector<std::string> m_apiSites; //!< one for each API server
    std::string m_atFirstMaster;         //!< a comment
    study::TimerFacts m_timers;
};

/// What to type for a choice, and why.
struct CommandRecipe
{
    std::string topic; //!< "build", "witness", "timers", "leader" or "way-out"
    std::string title;
    std::string says;
    std::vector<std::string> lines; //!< each is a block to copy
};

/// In the order in which they are needed. A plan's choice has only its timers: the other commands
/// are for clusters as MakePlacements builds them.
std::vector<CommandRecipe> CommandRecipes(const study::Choice& choice,
                                          const study::AdviceQuestion& question);

} // namespace etcdlab::report
