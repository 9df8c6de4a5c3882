// SPDX-License-Identifier: GPL-2.0-only
// The rules for each kind of change, which README.md describes. All throw InputError.
#pragma once

#include "analysis/study/change/asked-change.h"
#include "analysis/study/change/scenario-draft.h"

namespace etcdlab::study
{

// faults.cc
void InjectMemberFault(ScenarioDraft& draft, const ChangeRequest& change);
void LoseSite(ScenarioDraft& draft, const ChangeRequest& change);
void EndFault(ScenarioDraft& draft, const ChangeRequest& change);
void MoveFault(ScenarioDraft& draft, const ChangeRequest& change);
void DropFault(ScenarioDraft& draft, const ChangeRequest& change);

// links.cc
void ChangeRtt(ScenarioDraft& draft, const ChangeRequest& change);
/// Where all nodes of two sites have equal links of their own, write one link between the sites instead.
void WriteLinksBySite(ScenarioDraft& draft, const ChangeRequest& change);

// add-node.cc
void AddMemberNode(ScenarioDraft& draft, const ChangeRequest& change);
void AddApiServerNode(ScenarioDraft& draft, const ChangeRequest& change);
/// Give a proxy's new node its site and links. @return the node's name
std::string AddProxyNode(nlohmann::json& written,
                         const Scenario& before,
                         const ChangeRequest& change);

// remove-node.cc
void RemoveNode(ScenarioDraft& draft, const ChangeRequest& change);

// proxy.cc
void PlaceProxy(ScenarioDraft& draft, const ChangeRequest& change);
/// Remove all proxies, their own nodes, and the faults that strike them.
void RemoveProxies(ScenarioDraft& draft);

// settings.cc
void ChangeLoad(ScenarioDraft& draft, const ChangeRequest& change);
void ChangeSetting(ScenarioDraft& draft, const ChangeRequest& change);

} // namespace etcdlab::study
