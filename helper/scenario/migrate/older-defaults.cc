// SPDX-License-Identifier: GPL-2.0-only
#include "helper/scenario/migrate/older-defaults.h"

#include "model/base/versions.h"

#include <boost/algorithm/string/classification.hpp>
#include <boost/algorithm/string/split.hpp>

#include <algorithm>
#include <utility>

namespace etcdlab
{

namespace
{

struct OlderDefault
{
    Release changedIn;
    const char* block;   //!< it counts only if the scenario has this block; `*` stands for each
    const char* setting; //!< in that block
    nlohmann::json before;
    const char* inheritedFrom = nullptr; //!< It does not count if the scenario has this setting.
    const char* type = nullptr;          //!< It counts only in blocks with this `type`.
};

/// Every default that a release has changed (CHANGES.md), oldest first.
const std::vector<OlderDefault>&
OlderDefaults()
{
    static const std::vector<OlderDefault> defaults = {
        {{0, 2, 0}, "/faults/*", "/since", "warmup"},
        {{0, 2, 0}, "/random_faults", "/since", "warmup"},
        // A link took nothing from default_link.
        {{0, 2, 0}, "/links/*", "/rate", "1Gbps"},
        {{0, 2, 0}, "/links/*", "/loss", "0%"},
        {{0, 2, 0}, "/links/*", "/jitter", "0s"},
        {{0, 3, 0}, "", "/member/version", "3.4"},
        {{0, 3, 0}, "/kubernetes", "/version", "1.20"},
        {{0, 4, 0}, "", "/member/disk/profile", "ideal"},
        {{0, 4, 0}, "", "/member/cpu/profile", "ideal"},
        {{0, 5, 0}, "/kubernetes", "/kubelet/api_rate", "5/s"},
        {{0, 5, 0}, "/kubernetes", "/kubelet/api_burst", 10},
        {{0, 5, 0}, "/kubernetes", "/kubelet/event_rate", "5/s"},
        {{0, 5, 0}, "/kubernetes", "/kubelet/event_burst", 10},
        {{0, 6, 0}, "/links/*", "/shared", false, "/default_link/shared"},
        {{0, 6, 0}, "/faults/*", "/start_after", "0s", nullptr, "add-member"},
    };
    return defaults;
}

std::optional<Release>
NamedRelease(const nlohmann::json& scenario)
{
    const auto named = scenario.value("defaults", nlohmann::json());
    return ReleaseIn(named.is_string() ? named.get<std::string>() : "");
}

/// The keys of a path in OlderDefaults.
std::vector<std::string>
KeysOfPath(const std::string& path)
{
    std::vector<std::string> keys;
    boost::split(keys, path, boost::is_any_of("/"));
    keys.erase(keys.begin());
    return keys;
}

/// The objects that a scenario has at a place.
std::vector<nlohmann::json*>
BlocksAt(nlohmann::json& scenario, const char* pointer)
{
    std::vector<nlohmann::json*> blocks = {&scenario};
    for (const auto& key : KeysOfPath(pointer))
    {
        for (auto* block : std::exchange(blocks, {}))
        {
            for (const auto& item : block->items())
            {
                if ((key == "*" || key == item.key()) && item.value().is_structured())
                {
                    blocks.push_back(&item.value());
                }
            }
        }
    }
    return blocks;
}

bool
IsInherited(const nlohmann::json& scenario, const OlderDefault& older)
{
    using Pointer = nlohmann::json::json_pointer;
    return older.inheritedFrom != nullptr && scenario.contains(Pointer(older.inheritedFrom)) &&
           !scenario.at(Pointer(older.inheritedFrom)).is_null();
}

/// Give a setting unless it is given, or something above it is no object: a profile's name, say.
void
GiveUnlessGiven(nlohmann::json& block, const char* setting, const nlohmann::json& before)
{
    auto* value = &block;
    for (const auto& key : KeysOfPath(setting))
    {
        if (!value->is_object() && !value->is_null())
        {
            return;
        }
        value = &(*value)[key];
    }
    if (value->is_null())
    {
        *value = before;
    }
}

} // namespace

void
AddOlderDefaults(nlohmann::json& scenario)
{
    const auto release = NamedRelease(scenario);
    for (const auto& older : OlderDefaults())
    {
        if (release && *release < older.changedIn && !IsInherited(scenario, older))
        {
            for (auto* block : BlocksAt(scenario, older.block))
            {
                if (older.type == nullptr ||
                    (block->contains("type") && block->at("type") == older.type))
                {
                    GiveUnlessGiven(*block, older.setting, older.before);
                }
            }
        }
    }
}

void
GiveOlderValue(nlohmann::json& scenario,
               const char* blocks,
               const char* setting,
               const nlohmann::json& value)
{
    for (auto* block : BlocksAt(scenario, blocks))
    {
        GiveUnlessGiven(*block, setting, value);
    }
}

void
UpdateOlderProfile(CpuConfig& cpu)
{
    using namespace std::chrono_literals;
    const CpuConfig server;
    // Those of 0.4.0 to 0.6.0. One of them alone is a user's choice, such as a point of a sweep.
    std::vector<std::pair<Duration CpuConfig::*, Duration>> stated = {
        {&CpuConfig::request, 140us}, {&CpuConfig::message, 80us}, {&CpuConfig::apply, 18us}};
    std::erase_if(stated, [&cpu](const auto& each) { return cpu.*each.first != each.second; });
    if (cpu.profile == server.profile && stated.size() > 1)
    {
        for (const auto& [field, older] : stated)
        {
            cpu.*field = server.*field;
        }
    }
}

bool
HasEtcdOfKubernetes(const nlohmann::json& scenario, const std::string& version)
{
    const auto release = NamedRelease(scenario);
    return !release || *release > Release{0, 6, 0} || version == "1.37";
}

bool
HasOlderDefaults(const std::string& release)
{
    const auto named = ReleaseIn(release);
    return named && *named <= Release{0, 6, 0};
}

std::vector<std::string>
SettingsOfRelease(const std::string& version)
{
    const auto release = ReleaseIn(version);
    if (!release || *release >= OlderDefaults().back().changedIn)
    {
        return {};
    }
    return {"defaults=" + Format(*release)};
}

} // namespace etcdlab
