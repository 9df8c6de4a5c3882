// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/batch/shorthand.h"

#include "analysis/output/text.h"
#include "helper/scenario/control-plane.h"
#include "helper/scenario/dependent-defaults.h"
#include "helper/scenario/document.h"
#include "helper/scenario/read-scenario.h"
#include "helper/scenario/shipped.h"
#include "model/base/contains.h"
#include "model/base/json-text.h"
#include "model/base/regular-expression.h"
#include "model/fault/fault-type.h"

#include <algorithm>
#include <set>

namespace etcdlab::study
{
namespace
{

using SettingList = std::vector<std::string>;

/// Larger sweeps need a plan, which is checked without simulating and can be sharded.
constexpr std::size_t MOST_VARIANTS = 1000;

constexpr const char* NO_FAULT = "none";

constexpr const char* PLACEMENT_HINT = "Describe the other cluster with `etcdlab init --rtt "
                                       "A-B=TIME ... -o other.yaml`, and compare the two files";

bool
SetsAny(const SettingList& settings, const std::vector<std::string>& keys)
{
    return std::ranges::any_of(settings, [&keys](const std::string& setting) {
        return Contains(keys, setting.substr(0, setting.find('=')));
    });
}

/// Empty if the scenario's `workload` decides its load.
std::string
WhyLoadIsFixed(const Scenario& scenario)
{
    return scenario.kubernetes
               ? "the load of this scenario is that of a Kubernetes cluster: change "
                 "its `kubernetes` section, or remove it with --set kubernetes=null"
           : scenario.workload.type.name == "replay"
               ? "this scenario replays a request trace, which determines its load"
               : "";
}

/// An element of `faults`. What the target means depends on the keys that the type has.
nlohmann::ordered_json
FaultJson(const std::string& text)
{
    static const RegularExpression syntax(
        R"(([^:@]+)(?::(.+))?@([0-9.][^+,]*)(?:\+([^,]+))?(?:,(.+))?)");
    const auto place = "--fault " + text;
    const auto match = syntax.Match(text);
    if (!match)
    {
        throw InputError(
            place,
            "expected TYPE:TARGET@TIME or TYPE:TARGET@TIME+DURATION, as in crash:leader@10s+20s");
    }
    const auto& parts = *match;
    const auto type = FaultRegistry::All().find(parts[1]);
    if (type == FaultRegistry::All().end())
    {
        throw InputError(place, Unknown("fault", parts[1], FaultRegistry::Names()));
    }
    const auto has = [&type](std::string_view key) {
        return std::ranges::count(type->second.settings, key, &Setting::name) > 0;
    };
    nlohmann::ordered_json fault = {{"type", parts[1]}, {"at", parts[3]}};
    if (!parts[4].empty())
    {
        fault["for"] = parts[4];
    }
    if (!parts[2].empty() && has("groups"))
    {
        fault["groups"].push_back(CommaSeparated(parts[2]));
    }
    else if (!parts[2].empty() && has("members"))
    {
        fault["members"] = CommaSeparated(parts[2]);
    }
    else if (!parts[2].empty())
    {
        fault[has("link") ? "link" : "target"] = parts[2];
    }
    for (const auto& item : parts[5].empty() ? SettingList() : CommaSeparated(parts[5]))
    {
        const auto equals = item.find('=');
        if (equals == std::string::npos)
        {
            throw InputError(place,
                             Mismatch("KEY=VALUE after the time, or a list as the target, as in "
                                      "partition:e1,e2@5s",
                                      Quoted(item)));
        }
        const auto key = item.substr(0, equals);
        const auto value = item.substr(equals + 1);
        const auto declared = std::ranges::find(type->second.settings, key, &Setting::name);
        const bool isText = declared != type->second.settings.end() &&
                            std::holds_alternative<std::string>(declared->initial);
        fault[key] = isText ? nlohmann::ordered_json(value) : SettingJson(value);
        if (key == "members" && fault[key].is_string())
        {
            fault[key] = {value}; // several go before the time, as the target
        }
    }
    return fault;
}

class ShorthandExpander
{
  public:
    ShorthandExpander(const ScenarioReader& read, SettingList settings)
        : m_read(read),
          m_settings(std::move(settings)),
          m_scenario(read(m_settings))
    {
    }

    SettingList Expand(const Shorthand& shorthand)
    {
        if (!shorthand.rate.empty())
        {
            SetRate(shorthand.rate);
        }
        if (!shorthand.concurrency.empty())
        {
            const auto option = "--concurrency " + shorthand.concurrency;
            CheckLoad(option, {"workload.rate", "workload.concurrency"});
            Apply(option, {"workload.rate=0/s", "workload.concurrency=" + shorthand.concurrency});
        }
        if (!shorthand.duration.empty())
        {
            const auto option = "--duration " + shorthand.duration;
            CheckConflicts(option, {"workload.count", DurationKey()});
            Apply(option, {DurationKey() + "=" + shorthand.duration});
            if (!m_scenario.kubernetes && m_scenario.workload.duration == Duration{0})
            {
                throw InputError(option, "expected a duration above 0, as in 60s");
            }
        }
        if (!shorthand.faults.empty())
        {
            AddFaults(shorthand.faults);
        }
        return m_settings;
    }

  private:
    std::string DurationKey() const
    {
        return m_scenario.kubernetes ? "kubernetes.duration" : "workload.duration";
    }

    void Apply(const std::string& option, const SettingList& more)
    {
        m_settings.insert(m_settings.end(), more.begin(), more.end());
        try
        {
            m_scenario = m_read(m_settings);
        }
        catch (const InputError& error)
        {
            throw InputError(option, error.Problem());
        }
    }

    void CheckConflicts(const std::string& option, const std::vector<std::string>& keys) const
    {
        for (const auto& key : keys)
        {
            if (SetsAny(m_settings, {key}))
            {
                throw InputError(option, key + " is also given: use only one of the two");
            }
        }
    }

    void CheckLoad(const std::string& option, const std::vector<std::string>& keys) const
    {
        if (const auto why = WhyLoadIsFixed(m_scenario); !why.empty())
        {
            throw InputError(option, why);
        }
        CheckConflicts(option, keys);
    }

    void SetRate(const std::string& text)
    {
        const auto option = "--rate " + text;
        CheckLoad(option, {"workload.rate", "workload.concurrency"});
        const bool bare = text.find_first_not_of("0123456789.") == std::string::npos;
        double total = 0;
        try
        {
            total = ParseNumber(bare ? text + "/s" : text, "/s");
        }
        catch (const std::invalid_argument& error)
        {
            throw InputError(option, error.what());
        }
        if (total <= 0)
        {
            throw InputError(option, "expected a rate above 0, as in 500/s");
        }
        const auto each = total / static_cast<double>(m_scenario.ClientNodes().size());
        Apply(option, {"workload.concurrency=1", "workload.rate=" + FormatNumber(each, "/s")});
    }

    void AddFaults(const std::vector<std::string>& texts)
    {
        auto faults = DecodeOrderedJson(EffectiveScenario(m_scenario)).at("faults");
        const auto first = faults.size();
        for (const auto& text : texts)
        {
            faults.push_back(FaultJson(text));
        }
        m_settings.push_back("faults=" + EncodeJson(faults));
        try
        {
            m_scenario = m_read(m_settings);
        }
        catch (const InputError& error)
        {
            for (std::size_t i = 0; i < texts.size(); ++i)
            {
                if ((error.Pointer() + "/").starts_with(fmt::format("/faults/{}/", first + i)))
                {
                    throw InputError("--fault " + texts[i], error.Problem());
                }
            }
            throw InputError("--fault", error.Pointer(), error.Problem());
        }
    }

    const ScenarioReader& m_read;
    SettingList m_settings;
    Scenario m_scenario; //!< With the settings so far.
};

/// Refuse a variant whose results would look like an answer, but are none.
void
CheckVariant(const Scenario& base,
             const Scenario& varied,
             const std::string& key,
             const std::string& option)
{
    if (const auto why = WhyLoadIsFixed(varied); varied.kubernetes && key.starts_with("workload."))
    {
        throw InputError(option, why);
    }
    const auto nodes = varied.Nodes();
    const auto added = std::ranges::find_if(nodes, [&](const std::string& node) {
        return !Contains(base.Nodes(), node) && varied.topology.SiteOf(node).empty();
    });
    if (key.starts_with("topology.") && added != nodes.end() && !varied.links.empty())
    {
        throw InputError(option,
                         fmt::format("the scenario has sites or links for its own nodes, and does "
                                     "not say where {} is. {}",
                                     *added,
                                     PLACEMENT_HINT));
    }
}

/// Joins the items of a list again that belong to one fault: its targets before the time, and its keys after it.
SettingList
WholeFaults(const SettingList& items)
{
    const auto has = [](const std::string& text, char c) {
        return text.find(c) != std::string::npos;
    };
    SettingList faults;
    for (const auto& item : items)
    {
        if (!faults.empty() && faults.back() != NO_FAULT &&
            (!has(faults.back(), '@') || (has(item, '=') && !has(item, '@'))))
        {
            faults.back() += "," + item;
        }
        else
        {
            faults.push_back(item);
        }
    }
    return faults;
}

SettingList
WithVariedFault(const ScenarioReader& read,
                const Variant& variant,
                const Shorthand& shorthand,
                const std::set<std::string>& faults)
{
    const auto with = [&](const std::string& fault) {
        auto own = shorthand;
        own.faults.insert(own.faults.end(), fault == NO_FAULT ? 0 : 1, fault);
        return WithShorthand(read, variant.settings, own);
    };
    auto settings = with(
        variant.fault != NO_FAULT
            ? variant.fault
            : *std::ranges::find_if(faults, [](const auto& fault) { return fault != NO_FAULT; }));
    if (const auto scenario = read(settings);
        scenario.kubernetes && faults.size() - faults.count(NO_FAULT) == 1)
    {
        // The leases are on the node that the fault affects, also in the run that it is compared with.
        if (const auto holder = StatedLeaseHolder(scenario, ""); !holder.empty())
        {
            settings.push_back("kubernetes.leader_election.holder=" + holder);
        }
    }
    std::erase_if(settings,
                  [](const std::string& setting) { return setting.starts_with("faults="); });
    const auto own = EffectiveScenario(read(with(variant.fault)));
    settings.push_back("faults=" + EncodeJson(DecodeOrderedJson(own).at("faults")));
    return settings;
}

/// The variants with each value of one more key.
std::vector<Variant>
Multiplied(const std::vector<Variant>& variants, const std::string& vary)
{
    const auto option = "--vary " + vary;
    const auto equals = vary.find('=');
    const auto key = vary.substr(0, equals);
    const auto items =
        equals == std::string::npos ? SettingList() : CommaSeparated(vary.substr(equals + 1));
    const auto values = key == VARIED_FAULT ? WholeFaults(items) : items;
    if (key.empty() || values.size() < 2 || Contains(values, ""))
    {
        throw InputError(
            option,
            key == VARIED_FAULT
                ? "expected at least two faults, as in "
                  "fault=crash:leader@10s,pause:leader@10s+5s,none"
                : "expected a key and at least two values, as in topology.members=3,5");
    }
    if (variants.size() * values.size() > MOST_VARIANTS)
    {
        throw InputError(
            option,
            fmt::format(
                "expected at most {} combinations, found {}: write a plan for `etcdlab sweep`",
                MOST_VARIANTS,
                variants.size() * values.size()));
    }
    if (std::ranges::count(
            variants.front().values, key, &std::pair<std::string, std::string>::first) > 0)
    {
        throw InputError(option, key + " is varied twice");
    }
    std::vector<Variant> all;
    for (const auto& variant : variants)
    {
        for (const auto& value : values)
        {
            all.push_back(variant);
            all.back().values.emplace_back(key, value);
            if (key == VARIED_FAULT)
            {
                all.back().fault = value;
            }
            else
            {
                all.back().settings.push_back(fmt::format("{}={}", key, value));
            }
        }
    }
    return all;
}

} // namespace

std::vector<std::string>
CommaSeparated(const std::string& text)
{
    std::vector<std::string> items(1);
    int depth = 0;
    bool quoted = false;
    for (const char c : text)
    {
        quoted = quoted != (c == '"');
        depth += quoted ? 0 : int{c == '[' || c == '{'} - int{c == ']' || c == '}'};
        if (c == ',' && depth == 0 && !quoted)
        {
            items.emplace_back();
        }
        else if (c != ' ' || !items.back().empty())
        {
            items.back() += c;
        }
    }
    return items;
}

ScenarioReader
ReaderOf(const std::string& file)
{
    if (std::error_code ignored; std::filesystem::is_fifo(file, ignored))
    {
        return [file, text = ReadInputFile(file)](const SettingList& settings) {
            return ReadScenarioText(text, file, settings);
        };
    }
    return [file](const SettingList& settings) { return ReadScenarioFile(file, settings); };
}

SettingList
WithShorthand(const ScenarioReader& read, SettingList settings, const Shorthand& shorthand)
{
    return shorthand == Shorthand()
               ? settings
               : ShorthandExpander(read, std::move(settings)).Expand(shorthand);
}

SettingList
OpenLoopSettings(const Scenario& scenario)
{
    if (scenario.workload.rate > 0 || !WhyLoadIsFixed(scenario).empty())
    {
        return {};
    }
    return {"workload.concurrency=1", "workload.rate=" + FormatNumber(DefaultRate(scenario), "/s")};
}

std::string
FaultsSetting(const std::vector<std::string>& faults)
{
    auto list = nlohmann::ordered_json::array();
    std::ranges::transform(faults, std::back_inserter(list), FaultJson);
    return "faults=" + EncodeJson(list);
}

std::string
Variant::Name() const
{
    return output::Join(
        values, " ", [](const auto& value) { return value.first + "=" + value.second; });
}

std::vector<Variant>
VariantsOf(const ScenarioReader& read,
           const SettingList& settings,
           Shorthand shorthand,
           const std::vector<std::string>& vary)
{
    std::vector<Variant> variants = {{{}, settings}};
    if (std::ranges::any_of(vary, [](const auto& each) { return each.starts_with("faults."); }))
    {
        // The faults must exist before their parameters can change.
        variants[0].settings =
            WithShorthand(read, settings, {.faults = std::exchange(shorthand.faults, {})});
    }
    for (const auto& each : vary)
    {
        variants = Multiplied(variants, each);
    }
    const auto base = vary.empty() ? Scenario() : read(settings);
    std::map<std::string, std::string> seen; // the variants, by their effective scenarios
    std::set<std::string> faults;
    std::ranges::transform(variants, std::inserter(faults, faults.end()), &Variant::fault);
    for (auto& variant : variants)
    {
        const auto name = variant.Name();
        if (!vary.empty())
        {
            Scenario varied;
            try
            {
                varied = read(variant.settings);
            }
            catch (const InputError& error)
            {
                if (error.Pointer().starts_with("/links/") &&
                    SetsAny(variant.settings, {"topology.members"}))
                {
                    throw InputError("--vary " + name,
                                     fmt::format("the scenario's links name its members, so it "
                                                 "does not say where other members are. {}",
                                                 PLACEMENT_HINT));
                }
                throw InputError("--vary " + name, error.Pointer(), error.Problem());
            }
            for (const auto& [key, value] : variant.values)
            {
                CheckVariant(base, varied, key, "--vary " + name);
            }
            if (const auto [other, added] =
                    seen.emplace(EffectiveScenario(varied) + variant.fault, name);
                !added)
            {
                throw InputError("--vary " + name, "gives the same scenario as " + other->second);
            }
        }
        variant.settings = variant.fault.empty()
                               ? WithShorthand(read, variant.settings, shorthand)
                               : WithVariedFault(read, variant, shorthand, faults);
    }
    return variants;
}

nlohmann::ordered_json
SettingJson(const std::string& value)
{
    const auto json = TryDecodeOrderedJson(value);
    return json.is_discarded() || (json.is_number() && EncodeJson(json) != value)
               ? nlohmann::ordered_json(value)
               : json;
}

} // namespace etcdlab::study
