// SPDX-License-Identifier: GPL-2.0-only
// The base class of faults that change the cluster's members, as an operator would.
#pragma once

#include "model/base/contains.h"
#include "model/fault/fault-type.h"

namespace etcdlab
{

/// Asks the leader to change one member (etcdctl member add, promote, remove).
class MemberChangeFault : public FaultType
{
  public:
    Struck Strike(const FaultConfig& config,
                  const FaultScope& scope,
                  FaultSite& site) const override;
    std::optional<FaultConfig> Draw(const FaultScope& scope,
                                    const UniformSource& random) const override;
    bool CanDraw(const FaultScope& scope) const override;

    bool ChangesMembers() const override
    {
        return true;
    }

  protected:
    virtual MemberOperation Operation(const FaultConfig& config) const = 0;
    /// The members that a random change may choose.
    virtual std::vector<std::string> Candidates(const FaultScope& scope) const = 0;
};

/// How long after its addition a member starts. @param scope at the start of the run
Duration StartDelay(const FaultConfig& config, const FaultScope& scope);

/// Check that a target is one of these names. @param none the message if there are no names
std::optional<FaultProblem> CheckAmong(const std::string& target,
                                       const std::vector<std::string>& names,
                                       const std::string& none);

/// Check a list of members: that each is one, and named once. @param key the setting that has them
std::optional<FaultProblem> CheckMembers(const std::string& key,
                                         const std::vector<std::string>& members,
                                         const FaultScope& scope);

} // namespace etcdlab
