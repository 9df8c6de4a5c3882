// SPDX-License-Identifier: GPL-2.0-only
// The rules for each kind of change, which README.md describes. All throw InputError.
#pragma once

#include "analysis/study/change/asked-change.h"
#include "analysis/study/change/scenario-draft.h"

namespace etcdlab
{

// faults.cc
void StrikeMember(ScenarioDraft& draft, const AskedChange& change);
void LoseSite(ScenarioDraft& draft, const AskedChange& change);
void EndFault(ScenarioDraft& draft, const AskedChange& change);
void MoveFault(ScenarioDraft& draft, const AskedChange& change);
void DropFault(ScenarioDraft& draft, const AskedChange& change);

// links.cc
void ChangeRoundTrip(ScenarioDraft& draft, const AskedChange& change);

// add-node.cc
void AddMemberNode(ScenarioDraft& draft, const AskedChange& change);
void AddApiServerNode(ScenarioDraft& draft, const AskedChange& change);
/// Give a proxy's new node its site and links. @return the node's name
std::string AddProxyNode(nlohmann::json& written,
                         const Scenario& before,
                         const AskedChange& change);

// remove-node.cc
void RemoveNode(ScenarioDraft& draft, const AskedChange& change);

// proxy.cc
void PlaceProxy(ScenarioDraft& draft, const AskedChange& change);
/// Remove all proxies, their own nodes, and the faults that strike them.
void RemoveProxies(ScenarioDraft& draft);

// settings.cc
void ChangeLoad(ScenarioDraft& draft, const AskedChange& change);
void ChangeSetting(ScenarioDraft& draft, const AskedChange& change);

} // namespace etcdlab
