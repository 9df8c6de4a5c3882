// SPDX-License-Identifier: GPL-2.0-only
// What each type of fault does, and how reports name it.
//
// A fault declares its traits in its own file. Everything else asks for an effect, and never for the
// fault's name, so a new fault needs no change elsewhere. What a fault did to the cluster in a run is
// not declared: the timelines take that from the state of the simulation.
#pragma once

#include "model/fault/fault-record.h"

#include <initializer_list>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace etcdlab
{

enum class FaultEffect
{
    STOPS_MEMBER,  //!< Its process, or that of a proxy, is down while the fault lasts.
    SHUTS_DOWN,    //!< It stops gracefully, so a leader first transfers leadership.
    PAUSES_MEMBER, //!< Its process exists, but does nothing.
    SLOWS_DISK,
    STALLS_DISK,
    FILLS_DISK,      //!< The member stops only at its next write.
    DEFRAGMENTS,     //!< The member serves no clients, but takes part in Raft.
    RESTARTS_MEMBER, //!< It starts again, whatever kept it down.
    STOPS_NODE,      //!< Everything on a node is down, including its API server.
    CUTS_POWER,
    CUTS_LINKS, //!< Routers may find another route.
    CUTS_PATHS, //!< On every route.
    CHANGES_LINKS,
    RESTARTS_API_SERVER,
    MOVES_LEADER,
    ADDS_MEMBER,
    PROMOTES_MEMBER,
    REMOVES_MEMBER,
    CHANGES_VERSION,
    SAVES_SNAPSHOT,
    RESTORES_SNAPSHOT,
    BEGINS_CLUSTER, //!< An operator starts a new cluster with data of the old one.
};

/// Its name for the web app: "stops-member".
const char* NameOf(FaultEffect effect);

struct FaultTraits
{
    std::vector<FaultEffect> effects;
    std::string clause; //!< For sentences, with % for the target: "% crashed".
    std::string mark;   //!< For its start in a chart: "crashed".
    /// For its end in a chart: "restarted". Empty if it is a single action instead of a lasting state.
    std::string ending = {};
    /// What an animation says at its start and at its end, with % for the target: "% crashes." The web app
    /// adds what follows from the effects, such as a lost quorum or a member that starts again.
    std::vector<std::string> narration = {};
    bool isOnlySimulated = false; //!< Whether `emulate` cannot do it to real members.
};

/// By type. AddFault fills it.
std::map<std::string, FaultTraits, std::less<>>& DeclaredFaultTraits();

/// A type without a declaration, such as a user's own, lasts and is called by its name.
FaultTraits TraitsOf(std::string_view type);

/// Whether a type has any of these effects.
bool HasEffect(std::string_view type, std::initializer_list<FaultEffect> effects);

/// When a fault stopped being in effect; Duration::max() if it never did.
Duration EndOfEffect(const FaultRecord& fault);

} // namespace etcdlab
