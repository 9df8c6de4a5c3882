// SPDX-License-Identifier: GPL-2.0-only
// The commands that build and repair a cluster. test/integration/typed-lines.py runs them.
#pragma once

#include "analysis/study/advise/advice.h"

namespace etcdlab
{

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
    explicit ShellBlocks(const Choice& choice);

    bool IsStacked() const;
    /// The masters; before them etcd, if it is external.
    Blocks Build() const;
    /// Add the members without an API server to a stacked cluster. Nothing if there are none.
    Blocks AddWitnesses() const;
    /// @param site empty: any
    Blocks MoveLeader(const std::string& site) const;
    /// Go on with one member outside a lost site. Nothing if there is none.
    Blocks ForceNewCluster(const std::string& lost) const;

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
    TimerFacts m_timers;
};

} // namespace etcdlab
