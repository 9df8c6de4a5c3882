// SPDX-License-Identifier: GPL-2.0-only
// Adds faults, changes their times, and makes the run long enough to show them.
#include "analysis/closed-form/explain.h"
#include "analysis/output/text.h"
#include "analysis/study/change/rules.h"
#include "helper/scenario/dependent-defaults.h"
#include "model/base/contains.h"

#include <algorithm>
#include <cmath>
#include <functional>

namespace etcdlab::study
{

namespace
{

/// The requests of one API server in a second. For a closed loop it is an estimate by formula.
double
ExpectedRequestRate(const Scenario& scenario)
{
    const auto& workload = scenario.workload;
    if (workload.rate > 0)
    {
        return workload.rate;
    }
    const auto& members = scenario.topology.members;
    const auto operations = OperationsMade(scenario);
    double seconds = ToSeconds(workload.thinkTime);
    for (const auto& operation : operations)
    {
        try
        {
            const auto form = MakeScenarioForm(
                scenario,
                {.leader = scenario.leader.empty() ? members.front() : scenario.leader,
                 .operation = operation,
                 .condition = ClusterCondition{members}});
            seconds += form.MeanMilliseconds(operation) / 1e3 / operations.size();
        }
        catch (const std::invalid_argument&)
        {
            return 0; // the formulas do not know this balancer
        }
    }
    return workload.concurrency / std::max(seconds, 1e-6);
}

/// When a fault strikes, counted from the first measured request.
struct FaultStart
{
    Duration at{0};
    bool exact =
        true; //!< not if it is a step, or counts from a warm-up whose length depends on the answers
};

FaultStart
StartOfFault(const Scenario& scenario, const FaultConfig& fault)
{
    if (fault.since != "warmup" || scenario.kubernetes)
    {
        return {fault.at, fault.since != SINCE_PREVIOUS};
    }
    const auto& workload = scenario.workload;
    const double rate = workload.type.name == "replay" ? 0 : ExpectedRequestRate(scenario);
    if (rate == 0)
    {
        return {fault.at, false};
    }
    const Duration warmup(std::llround(std::min(workload.warmup / rate * 1e9, LONGEST_FAULT)));
    return {fault.at - warmup, workload.rate > 0 || workload.warmup == 0};
}

/// A count without a rate would turn the default load into a closed loop.
void
KeepLoad(nlohmann::json& written, const Scenario& scenario)
{
    const auto& workload = scenario.workload;
    if (workload.rate == 0 || !HasDefaultLoad(written))
    {
        return;
    }
    written["workload"]["rate"] = FormatNumber(workload.rate, "/s");
}

/// Make a run of a stated length long enough to show what follows a moment. It never becomes shorter,
/// and what happens before its former end stays.
void
ExtendRunPast(ScenarioDraft& draft, Duration moment)
{
    const auto scenario = draft.Read();
    if (scenario.AutomaticLengths().count)
    {
        return;
    }
    auto& written = draft.Edit();
    KeepLoad(written, scenario);
    constexpr std::chrono::seconds AFTERWARDS{10};
    // These are numbers of requests, of all API servers together.
    constexpr double MOST_AFTERWARDS = 2'000;
    constexpr double MOST_IN_ALL = 100'000;
    if (scenario.kubernetes)
    {
        const Duration end = std::chrono::ceil<std::chrono::seconds>(moment + AFTERWARDS);
        if (end > scenario.kubernetes->duration)
        {
            written["kubernetes"]["duration"] = Format(end);
        }
        return;
    }
    if (scenario.workload.type.name == "replay")
    {
        return; // its log says how long it takes
    }
    if (const auto duration = scenario.workload.duration; duration > Duration{0})
    {
        written["workload"]["duration"] = Format(std::max<Duration>(duration, moment + AFTERWARDS));
        return;
    }
    const auto clients = static_cast<double>(scenario.ClientNodes().size());
    const double rate = ExpectedRequestRate(scenario);
    // A closed loop waits for an election by itself. An open one must go on during it.
    const double inElection =
        scenario.workload.rate * 3 * ToSeconds(scenario.member.electionTimeout);
    const double afterwards =
        std::max(inElection, std::min(rate * ToSeconds(AFTERWARDS), MOST_AFTERWARDS / clients));
    const double count =
        std::ceil(std::min(rate * ToSeconds(moment) + afterwards, MOST_IN_ALL / clients));
    if (count > static_cast<double>(scenario.workload.count))
    {
        written["workload"]["count"] = static_cast<std::uint64_t>(count);
    }
}

/// The fault for a strike, without its times.
nlohmann::json
FaultOfChange(const Scenario& scenario, const std::string& strike, const std::string& member)
{
    if (strike == "slow-disk")
    {
        return {{"type", strike}, {"target", member}, {"latency", "200ms"}};
    }
    if (strike != "cut-off")
    {
        return {{"type", strike}, {"target", member}};
    }
    auto others = scenario.AllMembers();
    std::erase(others, member);
    if (others.empty())
    {
        throw InputError(member +
                         " is the only member, so it cannot be partitioned from other members");
    }
    return {{"type", "partition"}, {"groups", NodeGroups{{member}, others}}};
}

/// Whether a fault strikes this member alone, and no other fault builds on it.
bool
AffectsOnly(const FaultConfig& fault, const std::string& member)
{
    if (const auto groups = fault.Find<NodeGroups>("groups"))
    {
        return groups->size() <= 2 && groups->front() == std::vector{member};
    }
    using enum FaultEffect;
    const auto& type = fault.type.name;
    const bool lasts = !TraitsOf(type).ending.empty();
    return fault.Target() == member && !HasEffect(type, {RESTARTS_API_SERVER}) &&
           (lasts || HasEffect(type, {RESTARTS_MEMBER, MOVES_LEADER}));
}

std::size_t
AskedFault(const Scenario& scenario, const ChangeRequest& change)
{
    const auto asked = change.Text("fault");
    const auto count = scenario.faults.size();
    for (std::size_t i = 0; i < count; ++i)
    {
        if (asked == std::to_string(i))
        {
            return i;
        }
    }
    throw InputError(
        fmt::format("there is no fault {}: the scenario has {}",
                    Quoted(asked),
                    count == 0 ? "none" : std::to_string(count) + ", numbered from 0"));
}

/// Append a fault at the times that a change asks for. It replaces rivals that begin while it lasts.
void
AppendFault(ScenarioDraft& draft,
            const ChangeRequest& change,
            nlohmann::json fault,
            const std::function<bool(const FaultConfig&)>& isRival)
{
    const auto scenario = draft.Read();
    const auto at = change.Time("at");
    const auto type = fault["type"].get<std::string>();
    fault["at"] = Format(at);
    auto end = TraitsOf(type).ending.empty() ? at : Duration::max();
    if (change.Has("for"))
    {
        fault["for"] = Format(change.Time("for"));
        end = at + change.Time("for");
    }
    auto& faults = draft.Edit()["faults"];
    for (auto i = scenario.faults.size(); i-- > 0;)
    {
        const auto& other = scenario.faults[i];
        const auto start = StartOfFault(scenario, other).at;
        const bool collides = start == at ? other.type.name == type : start > at && start < end;
        if (collides && isRival(other))
        {
            faults.erase(i);
        }
    }
    faults.push_back(fault);
    ExtendRunPast(draft, end == Duration::max() ? at : end);
}

} // namespace

void
InjectMemberFault(ScenarioDraft& draft, const ChangeRequest& change)
{
    const auto scenario = draft.Read();
    const auto member = change.OneOf("member", "member", scenario.AllMembers());
    AppendFault(draft,
                change,
                FaultOfChange(scenario, change.Text("do"), member),
                [&](const FaultConfig& other) { return AffectsOnly(other, member); });
}

void
LoseSite(ScenarioDraft& draft, const ChangeRequest& change)
{
    const auto scenario = draft.Read();
    std::vector<std::string> sites;
    for (const auto& [name, nodes] : scenario.topology.sites)
    {
        sites.push_back(name);
    }
    if (sites.empty())
    {
        throw InputError("this scenario has no sites: define them in topology.sites");
    }
    const auto site = change.OneOf("site", "site", sites);
    AppendFault(
        draft, change, {{"type", "site-loss"}, {"target", site}}, [&](const FaultConfig& other) {
            return other.type.name == "site-loss" && other.Target() == site;
        });
}

void
EndFault(ScenarioDraft& draft, const ChangeRequest& change)
{
    const auto scenario = draft.Read();
    const auto index = AskedFault(scenario, change);
    const auto& fault = scenario.faults[index];
    if (!EntryOf("fault", fault.type.name).Find("for"))
    {
        throw InputError(fault.type.name + " is instantaneous, so it has no end");
    }
    auto& faults = draft.Edit()["faults"];
    if (!change.Has("at"))
    {
        faults[index].erase("for");
        return;
    }
    const auto end = change.Time("at");
    const auto start = StartOfFault(scenario, fault);
    if (!start.exact)
    {
        throw InputError("the time of this fault is relative to a warm-up of unknown length: move "
                         "the fault first");
    }
    if (end < start.at)
    {
        throw InputError("a fault cannot end before it starts at " + Format(start.at));
    }
    if (end == start.at)
    {
        faults.erase(index);
        return;
    }
    faults[index]["for"] = Format(end - start.at);
    ExtendRunPast(draft, end);
}

void
MoveFault(ScenarioDraft& draft, const ChangeRequest& change)
{
    const auto scenario = draft.Read();
    const auto index = AskedFault(scenario, change);
    const auto& fault = scenario.faults[index];
    const auto at = change.Time("at");
    auto& written = draft.Edit()["faults"][index];
    written["at"] = Format(at);
    written.erase("since");
    auto end = at;
    if (const auto lasts = fault.Lasts())
    {
        const auto start = StartOfFault(scenario, fault);
        end = (start.exact && start.at + *lasts > at ? start.at : at) + *lasts;
        written["for"] = Format(end - at);
    }
    ExtendRunPast(draft, end);
}

void
DropFault(ScenarioDraft& draft, const ChangeRequest& change)
{
    const auto index = AskedFault(draft.Read(), change);
    draft.Edit()["faults"].erase(index);
}

} // namespace etcdlab::study
