// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/run/fault-words.h"

#include "analysis/output/text.h"
#include "model/base/contains.h"
#include "model/fault/fault-config.h"

#include <boost/algorithm/string/classification.hpp>
#include <boost/algorithm/string/split.hpp>

#include <algorithm>
#include <array>

namespace etcdlab::report
{

namespace
{

constexpr auto FAULT_WORDS = std::to_array<FaultWords>({
    {"add-member", "% joined", "added"},
    {"clock-drift", "the clock of % drifted", "clock drift", "ails", "drift ends"},
    {"compact", "the history was compacted", "compacted"},
    {"crash", "% crashed", "crashed", "away", "restarted"},
    {"defrag", "% was defragmented", "defragmenting", "ails", "done"},
    {"disarm-alarm", "the alarm was disarmed", "alarm disarmed"},
    {"force-new-cluster", "% was restarted as a new cluster", "new cluster"},
    {"full-disk", "% ran out of disk space", "disk full", "away", "space freed"},
    {"graceful-stop", "% was stopped", "stopped", "away", "restarted"},
    {"link-change", "the link % changed", "link changed", "ails", "link restored"},
    {"link-down", "the link % went down", "link down", "ails", "link up"},
    {"move-leader", "a leadership transfer to % was requested", "leadership transfer"},
    {"partition", "% was cut off by a partition", "partitioned", "ails", "reconnected"},
    {"pause", "% was paused", "paused", "away", "resumed"},
    {"power-off", "% lost power", "power lost", "away", "power restored"},
    {"promote-member", "% was promoted", "promoted"},
    {"reboot", "% was rebooted", "shut down", "away", "started"},
    {"remove-member", "% was removed", "removed"},
    {"restart", "% was restarted", "restarted"},
    {"restart-api-server", "% was restarted", "restarted"},
    {"restore-snapshot", "a snapshot was restored", "restored"},
    {"save-snapshot", "a snapshot was saved", "snapshot saved"},
    {"site-loss", "% lost power", "power lost", "away", "power restored"},
    {"slow-disk", "% had a slow disk", "slow disk", "ails", "disk recovered"},
    {"stuck-disk", "% had a stalled disk", "disk stalled", "ails", "disk recovered"},
    {"upgrade", "% was upgraded", "upgraded", "away", "restarted"},
});

void
ReplaceFirst(std::string& text, std::string_view part, const std::string& by)
{
    if (const auto at = text.find(part); at != std::string::npos)
    {
        text.replace(at, part.size(), by);
    }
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
           (fault.members == std::vector{leader} && !TurnsNodesOff(fault.record.type) &&
            fault.record.type != "restart-api-server");
}

std::vector<std::string>
AffectedNames(const Summary& run, const LoggedFault& fault)
{
    const auto& target = fault.record.target;
    if (fault.record.type == "partition" && fault.members.empty())
    {
        // The target lists the groups. The first one is named if it has no members.
        auto first = target.substr(0, std::min(target.find(" | "), target.find(" -> ")));
        const bool hasMember = std::ranges::any_of(run.facts.members, [&first](const auto& member) {
            return (", " + first + ",").find(" " + member.name + ",") != std::string::npos;
        });
        const auto count = static_cast<std::size_t>(std::ranges::count(first, ',')) + 1;
        return {hasMember    ? "a part of the cluster"
                : count == 1 ? first
                             : "a group of " + SpokenCount(count, "node")};
    }
    if (fault.record.type == "restart-api-server")
    {
        std::vector<std::string> servers;
        return boost::split(servers, target, boost::is_any_of(", "), boost::token_compress_on);
    }
    return fault.members.empty() || fault.record.type == "site-loss"
               ? std::vector{target.starts_with("proxy") ? "the " + target : target}
               : fault.members;
}

/// @param faults of one type
std::string
ClauseOfType(const Summary& run, const std::vector<LoggedFault>& faults)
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
    std::string clause(WordsOf(faults.front()).clause);
    if (clause.empty() || WasRefused(faults.front()))
    {
        clause = clause.empty() ? "% was affected by " + faults.front().record.type
                                : "etcd refused " + faults.front().record.type + " of %";
    }
    if (names.size() > 1)
    {
        ReplaceFirst(clause, "% was", "% were");
    }
    if (faults.front().record.type == "restart-api-server")
    {
        ReplaceFirst(clause, "%", names.size() > 1 ? "the API servers %" : "the API server %");
    }
    ReplaceFirst(clause, "%", leaders && names.size() == 1 ? "the leader" : SpokenList(names));
    return clause + (faults.size() == 1  ? ""
                     : names.size() == 1 ? " " + SpokenCount(faults.size(), "time")
                     : inTurn            ? " one after another"
                                         : "");
}

} // namespace

FaultWords
WordsOf(const LoggedFault& fault)
{
    const auto& type = fault.record.type;
    const auto* found = std::find_if(FAULT_WORDS.data(),
                                     FAULT_WORDS.data() + FAULT_WORDS.size(),
                                     [&type](const auto& words) { return words.type == type; });
    return found != FAULT_WORDS.data() + FAULT_WORDS.size()
               ? *found
               : FaultWords{type, "", type, "ails", "ended"};
}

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
FaultsAround(const Summary& run, Window time)
{
    std::vector<LoggedFault> lasting;
    std::vector<LoggedFault> last;
    for (const auto& fault : InjectedFaults(run))
    {
        const auto& record = fault.record;
        if (record.start <= time.end)
        {
            last = {fault};
            if (record.end.value_or(WordsOf(fault).state.empty() ? record.start
                                                                 : Duration::max()) >= time.start)
            {
                lasting.push_back(fault);
            }
        }
    }
    return lasting.empty() ? last : lasting;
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
        if (faults.size() > 1 && !WasRefused(fault) &&
            (type == "promote-member" || type == "save-snapshot"))
        {
            continue;
        }
        const auto same = std::find_if(types.begin(), types.end(), [&](const auto& each) {
            return each[0].record.type == type && WasRefused(each[0]) == WasRefused(fault);
        });
        (same == types.end() ? types.emplace_back() : *same).push_back(fault);
    }
    if (types.size() > MOST_TYPES)
    {
        return SpokenCount(faults.size(), "fault") + " were injected";
    }
    const auto clause =
        output::Join(types, separator, [&](const auto& type) { return ClauseOfType(run, type); });
    const bool startsWithName = !types.empty() && types[0][0].record.type != "partition" &&
                                WordsOf(types[0][0]).clause.starts_with('%');
    return clause.starts_with("the ") || (clause.starts_with("a ") && !startsWithName)
               ? Capitalized(clause)
               : clause;
}

} // namespace etcdlab::report
