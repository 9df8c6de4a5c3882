// SPDX-License-Identifier: GPL-2.0-only
// Makes ns-3's attribute defaults count where settings come as structs.
#pragma once

#include "model/base/errors.h"
#include "model/etcd/member-config.h"
#include "model/transport/tcp-config.h"

#include <ns3/object-base.h>

#include <string>

namespace etcdlab
{

/// ObjectBase::SetAttribute. @throws InputError for a text that the attribute cannot read
void SetCheckedAttribute(ns3::ObjectBase& object,
                         const std::string& name,
                         const ns3::AttributeValue& value);

/// Call for a new object. ns-3 has skipped the defaults that it cannot read. @throws InputError then
void CheckChangedDefaults(ns3::ObjectBase& object);

/// Call after SetConfig. Fields that it left at their defaults take those that a program has chosen
/// with Config::SetDefault or on its command line.
void ApplyChangedDefaults(ns3::ObjectBase& object);

/**
 * If attributes have named another disk or CPU profile since `before`, take that profile's values,
 * except for those that were changed as well.
 *
 * @throws InputError for an unknown profile
 */
MemberConfig WithProfiles(MemberConfig config, const MemberConfig& before);

/// Linux's settings, except for the defaults of ns-3's TCP sockets that a program has changed.
TcpConfig TcpConfigOfDefaults();

} // namespace etcdlab
