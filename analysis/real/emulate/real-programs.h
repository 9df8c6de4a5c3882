// SPDX-License-Identifier: GPL-2.0-only
// Finds the real programs of an emulation, and fits flags and scenarios to their versions.
#pragma once

#include "helper/scenario/scenario.h"

#include <functional>
#include <string>
#include <vector>

namespace etcdlab::real
{

/// The programs that emulation runs.
struct RealPrograms
{
    std::string etcd = "etcd";
    std::string etcdctl = "etcdctl"; //!< beside `etcd` if that has a path
    std::string version;             //!< etcd's own, as "3.4.23"
    std::string client;              //!< etcdlab-client, with its path
    std::string apiServer = {};      //!< kube-apiserver; empty: none is wanted
    std::string kubernetes = {};     //!< its version, as "1.34.3"
    /// kube-controller-manager and kube-scheduler, if both are beside it.
    std::vector<std::string> components = {};
};

/// Find them, and ask for their versions. @param etcd a path or a name; empty: "etcd"
/// @param apiServer a path or a name; empty: none
/// @throws RunError if this etcdlab was built without the client
/// @throws InputError if one of them is missing, or etcd is older or newer than 3.4 to 3.7
RealPrograms FindPrograms(const std::string& etcd, const std::string& apiServer = "");

struct MemberFlags
{
    std::vector<std::string> flags;
    std::vector<std::string> without; //!< changed settings for which its version has no flag
};

/// As the member's version spells them. Names, addresses and directories are not among them.
MemberFlags FlagsOf(const MemberConfig& config);

/// Receives a warning for the user, without a prefix or a line break.
using Warn = std::function<void(const std::string&)>;

/**
 * Members get the version of the real etcd. With a real API server the scenario gets its version,
 * too, and the load of the profile every-verb if it has no `kubernetes` block. Warns of what the
 * programs do otherwise than the scenario says.
 */
Scenario ReadForPrograms(const std::string& file,
                         std::vector<std::string> settings,
                         const RealPrograms& programs,
                         const Warn& warn);

} // namespace etcdlab::real
