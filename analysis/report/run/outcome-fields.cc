// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/run/outcome-fields.h"

#include "analysis/output/text.h"
#include "analysis/report/run/run-clock.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace etcdlab::report
{

namespace
{

/// Lists of what happened again and again show so many.
constexpr std::size_t MOST_LISTED = 3;

std::string
Seconds(Duration time)
{
    return TrimmedNumber(ToSeconds(time), 3) + " s";
}

/// Whether the cluster had the same leader from the first request to the last.
bool
IsSteady(const Outcomes& outcomes)
{
    return outcomes.leaderChanges == 0 && outcomes.leaderless == Duration{0};
}

std::string
ToleranceText(const RunFacts& facts)
{
    const auto tolerated = facts.timelines ? facts.timelines->toleratedFailures : std::nullopt;
    return !tolerated || facts.faults.empty() ? ""
           : *tolerated == 0                  ? "no further failure of a member"
                             : "the failure of " + SpokenCount(*tolerated, "more member");
}

std::vector<std::string>
StaleTexts(const Outcomes& outcomes)
{
    std::vector<std::string> texts;
    for (const auto& [member, reads] : outcomes.serializable)
    {
        if (reads.stale > 0 && member != ALL_MEMBERS)
        {
            texts.push_back(fmt::format("{} of {} serializable reads through {}, by up to {} or {}",
                                        reads.stale,
                                        reads.reads,
                                        member,
                                        Seconds(reads.oldest),
                                        SpokenCount(reads.revisions, "revision")));
        }
    }
    return texts;
}

/// "add-member e4: etcdserver: unhealthy cluster"
std::vector<std::string>
MemberChangeTexts(const Outcomes& outcomes)
{
    std::vector<std::string> texts;
    std::ranges::transform(
        outcomes.memberChanges, std::back_inserter(texts), [](const MemberChange& change) {
            return change.change + " " + change.member + ": " +
                   (change.result.empty() ? "not finished at the end of the run" : change.result) +
                   (change.end ? ", after " + Seconds(*change.end - change.start) : "");
        });
    return texts;
}

/// "e1 until 5 s, then e2 (1 change, 1 s without a leader)"
std::string
LeadersText(const Summary& run, const Outcomes& outcomes, Duration zero)
{
    const auto& reigns = outcomes.reigns;
    if (IsSteady(outcomes))
    {
        const bool goesOn =
            run.facts.timelines && run.facts.timelines->end > run.facts.simulatedTime;
        return reigns.empty() ? ""
                              : WithSite(reigns.back().leader, run) +
                                    (goesOn ? " during the load" : " for the whole run");
    }
    std::vector<std::string> leaders;
    const auto first =
        reigns.size() - std::min<std::size_t>(outcomes.leaderChanges + 1, reigns.size());
    for (std::size_t i = first; i < std::min(first + MOST_LISTED, reigns.size()); ++i)
    {
        const auto& [leader, time] = reigns[i];
        const bool stays = i > first && i + 1 == reigns.size() && leader == run.facts.leader;
        leaders.push_back(stays ? "then " + leader : leader + " until " + Seconds(time.end - zero));
    }
    return fmt::format("{}{} ({}, {} without a leader)",
                       leaders.empty() ? "none" : output::Join(leaders, ", "),
                       reigns.size() > first + MOST_LISTED ? " and so on" : "",
                       SpokenCount(outcomes.leaderChanges, "change"),
                       Seconds(outcomes.leaderless));
}

} // namespace

std::vector<Field>
UnderLabel(std::string label, const std::vector<std::string>& texts)
{
    std::vector<Field> fields;
    for (const auto& text : texts)
    {
        if (!text.empty())
        {
            fields.push_back({std::exchange(label, ""), text});
        }
    }
    return fields;
}

std::string
WithSite(const std::string& member, const Summary& run)
{
    const auto& members = run.facts.members;
    const auto found = std::find_if(
        members.begin(), members.end(), [&](const auto& each) { return each.name == member; });
    return found == members.end() || found->site.empty() ? member
                                                         : member + " (" + found->site + ")";
}

std::vector<Field>
OutcomeFields(const Summary& run, const std::vector<RequestRecord>& requests)
{
    const auto& outcomes = run.facts.outcomes.value();
    const auto zero = ClockZero(run.facts, requests);
    auto fields = UnderLabel("Leader", {LeadersText(run, outcomes, zero)});
    const auto tolerance = ToleranceText(run.facts);
    const bool isBehind = std::ranges::any_of(run.facts.members, [](const MemberResult& member) {
        return member.catchUp && !member.catchUp->finished;
    });
    fields.push_back(
        {"Tolerates",
         tolerance + (isBehind && !tolerance.empty() ? ", once all have caught up" : "")});
    std::ranges::move(UnderLabel("Membership", MemberChangeTexts(outcomes)),
                      std::back_inserter(fields));
    std::ranges::move(UnderLabel("Stale reads", StaleTexts(outcomes)), std::back_inserter(fields));
    fields.push_back(
        {"Durability",
         outcomes.acknowledged > 0 && outcomes.lost == 0 ? "No acknowledged write was lost." : ""});
    fields.push_back({"Consistency",
                      outcomes.undecided.empty()
                          ? ""
                          : "The linearizability check reached no verdict for " +
                                SpokenCount(outcomes.undecided.size(), "key") + "."});
    return fields;
}

} // namespace etcdlab::report
