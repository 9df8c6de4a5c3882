// SPDX-License-Identifier: GPL-2.0-only
// Bulk flows between real hosts, over Linux's TCP.
#pragma once

#include "analysis/real/emulate/host.h"
#include "helper/network-conditions.h"

#include <map>
#include <memory>
#include <string>

namespace etcdlab::real
{

/// Each flow runs in a thread of its own, until it is ended or dropped.
/// @param hosts by name; they must outlive the flows
BulkStarter RealBulk(const std::map<std::string, std::unique_ptr<Host>>& hosts);

} // namespace etcdlab::real
