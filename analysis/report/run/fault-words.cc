// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/run/fault-words.h"

#include "analysis/output/text.h"
#include "model/base/contains.h"

#include <algorithm>
#include <array>

namespace etcdlab::report
{

namespace
{

constexpr auto FAULT_WORDS = std::to_array<FaultWords>({
    {"add-member", "% joined", "added"},
    {"clock-drift", "the clock of % drifted", "clock drifts", "ails", "clock right"},
    {"compact", "the history was compacted", "compacted"},
    {"crash", "% died", "killed", "away", "starts again"},
    {"defrag", "% was defragmented", "defragmented", "ails", "done"},
    {"disarm-alarm", "the alarm was disarmed", "alarm disarmed"},
    {"force-new-cluster", "% began a new cluster", "begins anew"},
    {"full-disk", "% ran out of disk", "disk full", "away", "has room"},
    {"graceful-stop", "% was stopped", "stopped", "away", "starts again"},
    {"link-change", "the link % changed", "link changes", "ails", "as before"},
    {"link-down", "the link % broke", "link down", "ails", "link up"},
    {"move-leader", "% was asked to lead", "asked to lead"},
    {"partition", "% was cut off", "cut off", "ails", "joined again"},
    {"pause", "% hung", "paused", "away", "goes on"},
    {"promote-member", "% got a vote", "promoted"},
    {"remove-member", "% was removed", "removed"},
    {"restart", "% was restarted", "restarted"},
    {"restart-api-server", "% was restarted", "restarted"},
    {"restore-snapshot", "a snapshot was restored", "restored"},
    {"save-snapshot", "a snapshot was saved", "snapshot saved"},
    {"site-loss", "% lost its power", "power cut", "away", "power back"},
    {"slow-disk", "% had a slow disk", "slow disk", "ails", "disk well"},
    {"stuck-disk", "% had a stuck disk", "disk stuck", "ails", "disk well"},
    {"upgrade", "% was upgraded", "upgraded", "away", "starts again"},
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
           (fault.members == std::vector{leader} && fault.record.type != "site-loss");
}

std::vector<std::string>
AffectedNames(const LoggedFault& fault)
{
    const auto& target = fault.record.target;
    if (fault.record.type == "partition" && fault.members.empty())
    {
        return {"a part of the network"};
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
        const auto own = AffectedNames(faults[i]);
        std::copy_if(own.begin(), own.end(), std::back_inserter(names), [&names](const auto& name) {
            return !Contains(names, name);
        });
        leaders = leaders && AffectedTheLeader(run, faults[i]);
        inTurn = inTurn && (i == 0 || faults[i - 1].record.end.value_or(Duration::max()) <=
                                          faults[i].record.start);
    }
    std::string clause(WordsOf(faults.front()).clause);
    if (clause.empty() || WasRefused(faults.front()))
    {
        clause = clause.empty() ? "% was struck by " + faults.front().record.type
                                : "etcd refused " + faults.front().record.type + " of %";
    }
    if (names.size() > 1)
    {
        ReplaceFirst(clause, "% was", "% were");
        ReplaceFirst(clause, " its ", " their ");
    }
    ReplaceFirst(clause, "%", leaders && names.size() == 1 ? "the leader" : SpokenList(names));
    return clause + (faults.size() == 1  ? ""
                     : names.size() == 1 ? " " + SpokenCount(faults.size(), "time")
                     : inTurn            ? " in turn"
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
               : FaultWords{type, "", type, "ails", "over"};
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
FaultsClause(const Summary& run, const std::vector<LoggedFault>& faults)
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
        return SpokenCount(faults.size(), "fault") + " struck";
    }
    const auto clause =
        output::Join(types, ", ", [&](const auto& type) { return ClauseOfType(run, type); });
    return clause.starts_with("the ") || clause.starts_with("a ") ? Capitalized(clause) : clause;
}

} // namespace etcdlab::report
