// SPDX-License-Identifier: GPL-2.0-only
// The leader proxy as a configuration of HAProxy.
#pragma once

#include "helper/scenario/scenario.h"

#include <functional>
#include <string>

namespace etcdlab
{

/**
 * A configuration for HAProxy 2.2 or newer that does what the scenario's proxy does. Policy "leader"
 * becomes a health check that only the leader passes. It asks for the member's status, 0.3 kB in two round
 * trips. /metrics, which also says who leads, has 146 kB.
 *
 * @param bind the address it listens on
 * @param address of a member, as the proxy reaches it
 */
std::string HaproxyConfig(const Scenario& scenario,
                          const std::string& bind,
                          const std::function<std::string(const std::string&)>& address);

} // namespace etcdlab
