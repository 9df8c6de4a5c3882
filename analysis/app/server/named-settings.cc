// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/app/server/named-settings.h"

#include "analysis/input/setting-step.h"
#include "analysis/output/text.h"
#include "analysis/study/sweep/plan-value.h"
#include "helper/scenario/document.h"
#include "helper/scenario/leaf-reader.h"
#include "helper/scenario/read-scenario.h"
#include "model/base/contains.h"
#include "model/base/json-text.h"

#include <algorithm>
#include <map>

namespace etcdlab::app
{

namespace
{

using OrderedJson = nlohmann::ordered_json;
using SettingKeyList = std::vector<std::string>;

struct CommonSetting
{
    const char* name;
    const char* choices = nullptr; //!< Their kind, for AllowedNames.
};

const std::map<std::string, CommonSetting>&
CommonSettings()
{
    static const std::map<std::string, CommonSetting> settings = {
        {"accounting", {"Model of a forwarded write"}},
        {"client.balancer", {"Balancer"}},
        {"client.tls", {"TLS"}},
        {"default_link.loss", {"Packet loss on all links"}},
        {"default_link.rate", {"Rate of all links"}},
        {"delay_factor", {"Factor for all RTTs"}},
        {"faults", {"Faults"}},
        {"kubernetes", {"Kubernetes"}},
        {"leader", {"Initial leader"}},
        {"member.cpu", {"CPU", "cpu"}},
        {"member.disk", {"Disk", "disk"}},
        {"member.election_timeout", {"Election timeout"}},
        {"member.heartbeat_interval", {"Heartbeat interval"}},
        {"member.version", {"etcd version", "version of etcd"}},
        {"proxy", {"Proxy"}},
        {"seed", {"Seed"}},
        {"topology.api_servers", {"API servers"}},
        {"topology.members", {"Members"}},
        {"topology.type", {"Topology"}},
        {"transport", {"Transport"}},
        {"workload.concurrency", {"Concurrent requests per API server"}},
        {"workload.count", {"Request count"}},
        {"workload.rate", {"Request rate per API server"}},
        {"workload.value_size", {"Value size"}}};
    return settings;
}

/// As `--set` takes it. Only a JSON pointer can have a key with a dot.
std::string
SettingPathOf(const SettingKeyList& keys)
{
    if (std::ranges::none_of(keys,
                             [](const auto& key) { return key.find('.') != std::string::npos; }))
    {
        return output::Join(keys, ".");
    }
    std::string pointer;
    for (const auto& key : keys)
    {
        pointer = Below(pointer, key);
    }
    return pointer;
}

/// A list of faults shows their types, targets and times.
std::string
ValueText(const OrderedJson& value)
{
    if (!value.is_array())
    {
        return value.is_string() ? value.get<std::string>()
               : value.is_null() ? ""
                                 : EncodeJson(value);
    }
    return output::Join(value, ", ", [](const OrderedJson& each) {
        if (!each.is_object())
        {
            return ValueText(each);
        }
        const auto part = [&](const char* key, const char* before) {
            const auto text = ValueText(each.value(key, OrderedJson()));
            return text.empty() ? text : before + text;
        };
        return each.value("type", "…") + part("target", " ") + part("at", " at ");
    });
}

class SettingList
{
  public:
    explicit SettingList(const Scenario& scenario)
        : m_scenario(scenario)
    {
        for (const auto& [ends, link] : scenario.links)
        {
            AddRtt({"links", ends.first + "-" + ends.second, "rtt"}, RttName(ends), link);
            m_list.back()["ends"] = {ends.first, ends.second};
        }
        if (scenario.defaultLink)
        {
            AddRtt({"default_link", "rtt"},
                   scenario.links.empty() ? "RTT of all links" : "RTT of all other links",
                   *scenario.defaultLink);
        }
        const auto all = DecodeOrderedJson(EffectiveScenario(scenario));
        for (const auto& [key, value] : all.items())
        {
            if (!Contains({"$schema", "name", "description", "defaults", "automatic"}, key) &&
                !(key == "workload" && scenario.kubernetes))
            {
                Add({key}, value);
            }
        }
    }

    const OrderedJson& Json() const
    {
        return m_list;
    }

  private:
    std::string RttName(const NodePair& ends) const
    {
        const auto& [one, other] = ends;
        const auto servers = m_scenario.ClientNodes();
        const auto isServer = [&](const std::string& node) {
            return servers == std::vector{node} && !Contains(m_scenario.AllMembers(), node);
        };
        return isServer(one) || isServer(other)
                   ? "RTT from the API server to " + (isServer(one) ? other : one)
               : one == other ? "RTT within " + one
                              : "RTT between " + one + " and " + other;
    }

    /// An effective scenario has one-way delays, but people think in RTTs.
    void AddRtt(const SettingKeyList& keys, const std::string& name, const LinkConfig& link)
    {
        const auto rtt = Milliseconds(link.delay + link.returnDelay.value_or(link.delay));
        m_list.push_back({{"path", SettingPathOf(keys)},
                          {"name", name},
                          {"value", TrimmedNumber(rtt, 6) + "ms"},
                          {"common", true},
                          {"quantity", "real"}});
    }

    void Add(const SettingKeyList& keys, const OrderedJson& value)
    {
        const auto path = SettingPathOf(keys);
        const bool isLink = keys.front() == "links" || keys.front() == "default_link";
        if (isLink && !value.is_object() && keys.back() == "delay")
        {
            return;
        }
        if (!value.is_object() || path == "kubernetes.profile")
        {
            AddOne(path,
                   path == "topology.api_servers" ? OrderedJson(m_scenario.ClientNodes()) : value);
            return;
        }
        if (Contains({"proxy", "kubernetes", "prometheus", "random_faults", "until"}, path))
        {
            AddOne(path, "yes");
        }
        else if (Contains({"disk", "wal_disk", "cpu"}, keys.back()))
        {
            AddOne(path, value.value("profile", ""));
        }
        for (const auto& [key, below] : value.items())
        {
            auto longer = keys;
            longer.push_back(key);
            Add(longer, below);
        }
    }

    void AddOne(const std::string& path, const OrderedJson& value)
    {
        OrderedJson setting = {{"path", path}, {"name", path}, {"value", ValueText(value)}};
        if (value.is_structured())
        {
            setting["json"] = EncodeJson(value);
        }
        if (const auto common = CommonSettings().find(path); common != CommonSettings().end())
        {
            const auto& [name, choices] = common->second;
            setting["name"] = name;
            setting["common"] = true;
            if (choices != nullptr || path == "leader")
            {
                setting["choices"] = choices != nullptr ? AllowedNames({.kind = choices})
                                                        : m_scenario.topology.members;
            }
        }
        if (!value.is_structured() && !value.is_null() && !setting.contains("choices") &&
            path != "seed" && !path.ends_with("version") && !path.ends_with("port"))
        {
            using Kind = study::PlanValue::Kind;
            const auto read = value.is_number() ? study::ValueOfSetting(ValueText(value))
                                                : study::ValueOfText(ValueText(value));
            if (read.IsQuantity())
            {
                const bool counts = (read.kind == Kind::NUMBER && SettingStep(path) > 0) ||
                                    read.kind == Kind::BYTE_SIZE || read.kind == Kind::PACKETS;
                setting["quantity"] = counts ? "whole" : "real";
            }
        }
        m_list.push_back(setting);
    }

    const Scenario& m_scenario;
    OrderedJson m_list = OrderedJson::array();
};

} // namespace

OrderedJson
NamedSettings(const Scenario& scenario)
{
    return SettingList(scenario).Json();
}

} // namespace etcdlab::app
