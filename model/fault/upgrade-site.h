// SPDX-License-Identifier: GPL-2.0-only
// How a simulated member gets another version of etcd.
#pragma once

#include <string>

namespace etcdlab
{

/// A FaultSite may be one, too: a simulated cluster is, a real one is not.
class UpgradeSite
{
  public:
    virtual ~UpgradeSite() = default;

    /// The member runs this version from its next start on.
    virtual void InstallVersion(const std::string& member, const std::string& version) = 0;
};

} // namespace etcdlab
