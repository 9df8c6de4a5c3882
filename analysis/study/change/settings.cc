// SPDX-License-Identifier: GPL-2.0-only
// Changes single settings, and those that would contradict them.
#include "analysis/closed-form/explain.h"
#include "analysis/closed-form/message-sizes.h"
#include "analysis/input/setting-step.h"
#include "analysis/output/text.h"
#include "analysis/study/change/rules.h"
#include "helper/scenario/layers.h"
#include "model/base/contains.h"
#include "model/base/json-text.h"
#include "model/base/table-numbers.h"

#include <algorithm>
#include <optional>

namespace etcdlab::study
{

namespace
{

/// A setting's value as --set takes it. An empty one means the default.
std::string
WithObviousUnit(const ChangeRequest& change,
                const std::vector<std::string>& keys,
                const std::string& value)
{
    static const std::map<std::string, std::string> units = {{"heartbeat_interval", "ms"},
                                                             {"election_timeout", "ms"},
                                                             {"rtt", "ms"},
                                                             {"delay", "ms"},
                                                             {"return_delay", "ms"},
                                                             {"jitter", "ms"},
                                                             {"sync_min", "ms"},
                                                             {"sync_max", "ms"},
                                                             {"loss", "%"},
                                                             {"queue", "p"},
                                                             {"key_size", "B"},
                                                             {"value_size", "B"}};
    if (value.find_first_not_of(' ') == std::string::npos)
    {
        return "null";
    }
    if (keys.front() == "workload" && keys.back() == "rate")
    {
        return change.Quantity(value, "/s");
    }
    const auto unit = units.find(keys.back());
    return unit == units.end() || keys.front() == "kubernetes"
               ? value
               : change.Quantity(value, unit->second);
}

void
WriteOneSetting(ScenarioDraft& draft, const std::string& path, const std::string& value)
{
    Document document;
    document.value = draft.Written();
    try
    {
        ApplySetting(document, path, value);
    }
    catch (const InputError& error)
    {
        throw InputError(fmt::format(
            "{} cannot be set to {}: {}", Quoted(path), Quoted(value), error.Problem().reason));
    }
    draft.Edit() = std::move(document.value);
}

/// Why the draft is invalid, if it is.
std::optional<InputError>
ErrorOfDraft(ScenarioDraft& draft)
{
    try
    {
        draft.Read();
        return std::nullopt;
    }
    catch (const InputError& error)
    {
        return error;
    }
}

/// Remove the settings that belong to other policies than the chosen one.
void
EraseOtherPolicies(nlohmann::json& written,
                   const std::string& pointer,
                   const std::string& kind,
                   const std::string& chosen)
{
    const auto& policies = PoliciesOf(kind);
    const auto own = policies.find(chosen);
    for (const auto& [name, entry] : policies)
    {
        for (const auto& setting : entry.settings)
        {
            if (own == policies.end() || !own->second.Find(setting.name))
            {
                EraseKey(written, pointer, std::string(setting.name));
            }
        }
    }
}

/// A balancer needs several endpoints to choose from.
void
LetBalancerChoose(ScenarioDraft& draft, const std::string& balancer)
{
    const auto before = draft.Read();
    if (before.proxy && before.Endpoints() == "proxy" && before.proxy->listenAddress.size() == 1)
    {
        RemoveProxies(draft);
    }
    if (draft.Read().Endpoints() == "local")
    {
        draft.Edit()["client"]["endpoints"] = "all";
    }
    EraseOtherPolicies(draft.Edit(), "/client", "balancer", balancer);
}

/// An effective scenario spells out the defaults of its version. They must not outlast it.
void
EraseVersionDefaults(ScenarioDraft& draft)
{
    const auto before = draft.Read();
    const auto unwrite =
        [&draft](const std::string& pointer, const MemberConfig& member, MemberConfig inherited) {
            inherited.version = member.version;
            if (member.PreVote() == inherited.PreVote())
            {
                EraseKey(draft.Edit(), pointer, "pre_vote");
            }
            else
            {
                inherited.preVote = member.preVote;
            }
            if (member.SnapshotCount() == inherited.SnapshotCount())
            {
                EraseKey(draft.Edit(), pointer, "snapshot_count");
            }
            else
            {
                inherited.snapshotCount = member.snapshotCount;
            }
            return inherited;
        };
    const auto common = unwrite("/member", before.member, {});
    for (const auto& [name, member] : before.memberOverrides)
    {
        unwrite(Below("/member_overrides", name), member, common);
    }
}

/// An effective scenario repeats common settings in each override. They must follow the common ones.
void
EraseRepeatedSettings(ScenarioDraft& draft)
{
    if (WrittenAt(draft.Written(), "/member_overrides").empty() || ErrorOfDraft(draft))
    {
        return;
    }
    const auto effective = DecodeJson(EffectiveScenario(draft.Read()));
    for (const auto& [name, own] : effective.at("member_overrides").items())
    {
        const bool sameVersion = own.at("version") == effective.at("member").at("version");
        for (const auto& [key, value] : own.items())
        {
            if (value == effective.at("member").at(key) &&
                (sameVersion || !Contains({"pre_vote", "snapshot_count"}, key)))
            {
                EraseKey(draft.Edit(), Below("/member_overrides", name), key);
            }
        }
    }
}

/// Remove what would contradict a setting, or keep it from taking effect.
void
RemoveConflicts(ScenarioDraft& draft,
                const std::vector<std::string>& keys,
                const std::string& value)
{
    const auto path = keys.size() == 2 ? keys[0] + "." + keys[1] : "";
    if (keys.front() == "member")
    {
        EraseRepeatedSettings(draft);
    }
    if (keys.front().starts_with("member") && keys.back() == "version")
    {
        EraseVersionDefaults(draft);
    }
    else if (path == "workload.concurrency" && value != "1" && value != "null")
    {
        EraseKey(draft.Edit(), "/workload", "rate");
    }
    else if (path == "client.balancer")
    {
        LetBalancerChoose(draft, value);
    }
    else if (path == "client.pinned_endpoint" && value != "null")
    {
        LetBalancerChoose(draft, "pinned");
        draft.Edit()["client"]["balancer"] = "pinned";
    }
    else if (path == "proxy.target_policy")
    {
        EraseOtherPolicies(draft.Edit(), "/proxy", "target policy", value);
    }
    else if (path == "workload.type")
    {
        EraseOtherPolicies(draft.Edit(), "/workload", "workload", value);
    }
}

} // namespace

void
ChangeSetting(ScenarioDraft& draft, const ChangeRequest& change)
{
    const auto path = change.Text("path");
    const auto keys = SettingKeys(path);
    if (keys.empty() || Contains(keys, ""))
    {
        throw InputError(Mismatch("the path of a setting, such as member.disk", Quoted(path)));
    }
    const auto value = WithObviousUnit(change, keys, change.Text("value"));
    // The draft keeps a number but not its spelling, so the reader would see 5 for "5.000".
    if (MaySeparateThousands(value) && value.find_first_not_of("0123456789.") == value.npos &&
        SettingStep(path) == 1)
    {
        throw InputError(path, "expected a whole number, " + FoundForNumber(value));
    }
    RemoveConflicts(draft, keys, value);
    WriteOneSetting(draft, path, value);
    // Only the reader knows that the version 3.5 is a text, and which keys there are. Other problems
    // may be gone after the next change.
    if (const auto error = ErrorOfDraft(draft))
    {
        const auto kind = error->Problem().kind;
        if (kind == InputProblem::Kind::UNKNOWN_KEY)
        {
            throw InputError(*error);
        }
        if (kind == InputProblem::Kind::NOT_A_STRING && error->Where().ends_with(keys.back()) &&
            value.find_first_of("[{") == std::string::npos)
        {
            WriteOneSetting(draft, path, Quoted(value));
        }
    }
    EraseNulls(draft.Edit());
}

void
ChangeLoad(ScenarioDraft& draft, const ChangeRequest& change)
{
    const auto of = change.OneOf("of", "load", {"writes", "reads", "both"});
    const auto before = draft.Read();
    if (before.kubernetes || before.workload.type.name != "mix")
    {
        throw InputError("the mix of reads and writes cannot be changed, because it comes from "
                         "Kubernetes or a request trace");
    }
    auto& workload = draft.Edit()["workload"];
    workload = workload.is_null() ? nlohmann::json::object() : workload;
    bool writes = false;
    bool reads = false;
    for (const auto& operation : OperationsMade(before))
    {
        (IsWrite(operation) ? writes : reads) = true;
        if (of == (IsWrite(operation) ? "reads" : "writes"))
        {
            workload.erase(operation);
        }
    }
    if (of == "reads")
    {
        workload["put"] = 0;
    }
    else if (!writes)
    {
        workload.erase("put"); // its weight is 1 by default
    }
    if (of != "writes" && !reads)
    {
        workload["linearizable_range"] = 1;
    }
}

} // namespace etcdlab::study
