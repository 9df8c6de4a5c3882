// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/change/change.h"

#include "analysis/study/change/rules.h"
#include "analysis/study/change/scenario-text.h"
#include "model/base/contains.h"

namespace etcdlab
{

namespace
{

struct ChangeRule
{
    std::string name;
    void (*make)(ScenarioDraft&, const AskedChange&);
    std::vector<std::string> keys; //!< what it takes beside "do"
};

const ChangeRule&
ChangeRuleCalled(const std::string& name)
{
    static const std::vector<ChangeRule> rules = {
        {"crash", StrikeMember, {"member", "at", "for"}},
        {"pause", StrikeMember, {"member", "at", "for"}},
        {"cut-off", StrikeMember, {"member", "at", "for"}},
        {"slow-disk", StrikeMember, {"member", "at", "for"}},
        {"move-leader", StrikeMember, {"member", "at"}},
        {"site-loss", LoseSite, {"site", "at", "for"}},
        {"end-fault", EndFault, {"fault", "at"}},
        {"move-fault", MoveFault, {"fault", "at"}},
        {"drop-fault", DropFault, {"fault"}},
        {"round-trip", ChangeRoundTrip, {"ends", "rtt"}},
        {"add-member", AddMemberNode, {"round_trips"}},
        {"add-api-server", AddApiServerNode, {"round_trips"}},
        {"remove", RemoveNode, {"node"}},
        {"proxy", PlaceProxy, {"where", "round_trips"}},
        {"load", ChangeLoad, {"of"}},
        {"set", ChangeSetting, {"path", "value"}}};
    std::vector<std::string> names;
    for (const auto& rule : rules)
    {
        if (rule.name == name)
        {
            return rule;
        }
        names.push_back(rule.name);
    }
    throw InputError(Unknown("change", name, names));
}

} // namespace

std::string
ChangedScenario(const Document& layers,
                Scenario scenario,
                const nlohmann::json& changes,
                NamingFiles files)
{
    if (!changes.is_array())
    {
        throw InputError(Mismatch("a list of changes", Found(changes)));
    }
    ScenarioDraft draft(layers, std::move(scenario), files);
    for (const auto& fields : changes)
    {
        const AskedChange change(fields);
        const auto kind = change.Text("do");
        const auto& rule = ChangeRuleCalled(kind);
        for (const auto& [key, value] : fields.items())
        {
            if (key != "do" && !Contains(rule.keys, key))
            {
                throw InputError(rule.name, UnknownKey(key, rule.keys));
            }
        }
        rule.make(draft, change);
    }
    draft.Read();
    return ReadableScenario(draft.Written());
}

nlohmann::json
ChangesInWords(const std::vector<std::string>& words)
{
    auto changes = nlohmann::json::array();
    for (const auto& word : words)
    {
        const auto equals = word.find('=');
        if (equals == std::string::npos)
        {
            changes.push_back({{"do", word}});
            continue;
        }
        if (changes.empty())
        {
            throw InputError("expected the name of a change before " + Quoted(word) +
                             ", as in: crash member=e2 at=5s");
        }
        const auto key = word.substr(0, equals);
        const auto value = word.substr(equals + 1);
        const auto dot = key.find('.');
        const auto comma = value.find(',');
        auto& field = changes.back()[key.substr(0, dot)];
        if (dot != std::string::npos && (field.is_null() || field.is_object()))
        {
            field[key.substr(dot + 1)] = value;
        }
        else if (key == "ends" && comma != std::string::npos)
        {
            field = nlohmann::json::array({value.substr(0, comma), value.substr(comma + 1)});
        }
        else
        {
            field = value;
        }
    }
    return changes;
}

} // namespace etcdlab
