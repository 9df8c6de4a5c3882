// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/run/fault-words.h"

#include "analysis/output/text.h"
#include "analysis/results/phases.h"
#include "model/base/contains.h"
#include "model/fault/fault-traits.h"

#include <boost/algorithm/string/classification.hpp>
#include <boost/algorithm/string/split.hpp>

#include <algorithm>

namespace etcdlab::report
{

namespace
{

void
ReplaceFirst(std::string& text, std::string_view part, const std::string& by)
{
    if (const auto at = text.find(part); at != std::string::npos)
    {
        text.replace(at, part.size(), by);
    }
}

/// Whether its target names nodes, sites or API servers instead of members.
bool
ActsOnNodes(const LoggedFault& fault)
{
    return HasEffect(fault.record.type,
                     {FaultEffect::STOPS_NODE, FaultEffect::RESTARTS_API_SERVER});
}

/// The reign of a leader that falls silent ends with its last heartbeat, so the last reign that began counts.
bool
AffectedTheLeader(const Summary& run, const LoggedFault& fault)
{
    constexpr std::chrono::seconds LAST_HEARD(1);
    std::string leader;
    for (const auto& reign : run.facts.outcomes ? run.facts.outcomes->reigns : std::vector<Reign>{})
    {
        if (reign.time.start < fault.record.start &&
            fault.record.start <= reign.time.end + LAST_HEARD)
        {
            leader = reign.leader;
        }
    }
    return fault.record.target == "leader" ||
           (fault.members == std::vector{leader} && !ActsOnNodes(fault));
}

std::vector<std::string>
AffectedNames(const Summary& run, const LoggedFault& fault)
{
    const auto& target = fault.record.target;
    if (HasEffect(fault.record.type, {FaultEffect::CUTS_PATHS}) && fault.members.empty())
    {
        const auto& nodes = fault.record.targets; // Older results have none.
        std::vector<std::string> members;
        for (const auto& member : run.facts.members)
        {
            if (Contains(nodes, member.name))
            {
                members.push_back(member.name);
            }
        }
        return !members.empty()    ? members
               : nodes.size() == 1 ? nodes
               : nodes.empty()     ? std::vector<std::string>{"a part of the cluster"}
                                   : std::vector{"a group of " + SpokenCount(nodes.size(), "node")};
    }
    if (ActsOnNodes(fault))
    {
        std::vector<std::string> names;
        for (auto& name : boost::split(names, target, boost::is_any_of(",")))
        {
            name.erase(0, name.find_first_not_of(' '));
        }
        return names;
    }
    return fault.members.empty()
               ? std::vector{target.starts_with("proxy") ? "the " + target : target}
               : fault.members;
}

/// @param faults of one type
/// @param beginsSentence if so, it gets a capital letter, unless it begins with a name
std::string
ClauseOfType(const Summary& run, const std::vector<LoggedFault>& faults, bool beginsSentence)
{
    std::vector<std::string> names;
    bool leaders = true;
    bool inTurn = true;
    for (std::size_t i = 0; i < faults.size(); ++i)
    {
        const auto own = AffectedNames(run, faults[i]);
        std::copy_if(own.begin(), own.end(), std::back_inserter(names), [&names](const auto& name) {
            return !Contains(names, name);
        });
        leaders = leaders && AffectedTheLeader(run, faults[i]);
        inTurn = inTurn && (i == 0 || faults[i - 1].record.end.value_or(Duration::max()) <=
                                          faults[i].record.start);
    }
    // "The leader" is ambiguous if another sentence is about a fault of another leader.
    leaders = leaders && std::ranges::none_of(InjectedFaults(run), [&](const LoggedFault& other) {
                  return AffectedTheLeader(run, other) &&
                         other.record.type == faults.front().record.type &&
                         AffectedNames(run, other) != names;
              });
    auto clause = TraitsOf(faults.front().record.type).clause;
    if (names.size() > 1)
    {
        ReplaceFirst(clause, "% was", "% were");
        ReplaceFirst(clause, "link %", "links %");
    }
    if (HasEffect(faults.front().record.type, {FaultEffect::RESTARTS_API_SERVER}))
    {
        ReplaceFirst(clause, "%", names.size() > 1 ? "the API servers %" : "the API server %");
    }
    if (leaders && names.size() == 1)
    {
        names = {"the leader"};
    }
    const bool beginsWithName =
        clause.starts_with('%') && names.front().find(' ') == std::string::npos;
    ReplaceFirst(clause, "%", SpokenList(names));
    return (beginsSentence && !beginsWithName ? Capitalized(clause) : clause) +
           (faults.size() == 1  ? ""
            : names.size() == 1 ? " " + SpokenCount(faults.size(), "time")
            : inTurn            ? " one after another"
                                : "");
}

} // namespace

bool
WasRefused(const LoggedFault& fault)
{
    return !fault.record.result.empty() && fault.record.result != "ok";
}

std::vector<LoggedFault>
InjectedFaults(const Summary& run)
{
    auto faults = run.facts.faults;
    std::erase_if(faults, [](const auto& fault) { return fault.record.target.empty(); });
    return faults;
}

std::vector<LoggedFault>
EffectiveFaults(const Summary& run)
{
    auto faults = InjectedFaults(run);
    std::erase_if(faults, WasRefused);
    return faults;
}

bool
IsInEffect(const Summary& run, const LoggedFault& fault, Window time)
{
    return fault.record.start <= time.end && time.start <= TimeInEffect(fault, run.facts).end;
}

bool
TakesMembersAway(const LoggedFault& fault)
{
    return HasEffect(fault.record.type, {FaultEffect::STOPS_MEMBER, FaultEffect::PAUSES_MEMBER});
}

std::string
FaultsClause(const Summary& run, const std::vector<LoggedFault>& faults, const char* separator)
{
    constexpr std::size_t MOST_TYPES = 2;
    std::vector<std::vector<LoggedFault>> types;
    for (const auto& fault : faults)
    {
        const auto& type = fault.record.type;
        // These two are steps of something greater.
        if (faults.size() > 1 &&
            HasEffect(type, {FaultEffect::PROMOTES_MEMBER, FaultEffect::SAVES_SNAPSHOT}))
        {
            continue;
        }
        const auto same = std::find_if(types.begin(), types.end(), [&](const auto& each) {
            return each[0].record.type == type;
        });
        (same == types.end() ? types.emplace_back() : *same).push_back(fault);
    }
    if (types.size() > MOST_TYPES)
    {
        return SpokenCount(faults.size(), "fault") + " were injected";
    }
    return output::Join(types, separator, [&](const auto& type) {
        return ClauseOfType(run, type, &type == &types.front());
    });
}

} // namespace etcdlab::report
