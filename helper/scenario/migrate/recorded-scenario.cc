// SPDX-License-Identifier: GPL-2.0-only
#include "helper/scenario/migrate/recorded-scenario.h"

#include "helper/scenario/migrate/older-defaults.h"
#include "model/base/versions.h"

#include <algorithm>
#include <array>

namespace etcdlab
{

namespace
{

/// No scenario has this key. It only carries a lab's release to MigrateAssignedScenario.
constexpr const char* ASSIGNED_BY = "assigned_by";

bool
States(const nlohmann::json& block, const char* key)
{
    return block.contains(key) && !block.at(key).is_null();
}

void
GiveDefaultsBefore080(nlohmann::json& scenario, bool hasTls)
{
    const nlohmann::json values = {{"/transport", "tcp"},
                                   {"/leader", "elected"},
                                   {"/default_interfaces", false},
                                   {"/client/tls", hasTls},
                                   {"/member/peer_read_deadline", true},
                                   {"/member/readyz_interval", "0s"},
                                   {"/member/watch_progress_notify_interval", "10m"},
                                   {"/member/drain_clients", false},
                                   {"/workload/arrivals", "even"},
                                   {"/workload/staggered", false},
                                   {"/workload/connections", 1}};
    if (const auto leader = scenario.value("leader", nlohmann::json());
        leader.is_string() && leader.get<std::string>().empty())
    {
        scenario.erase("leader");
    }
    for (const auto& [setting, value] : values.items())
    {
        GiveOlderValue(scenario, "", setting.c_str(), value);
    }
    const nlohmann::json ofKubernetes = {{"/api_server/cores", 2},
                                         {"/api_server/etcd_retries", 0},
                                         {"/api_server/local_endpoint", false},
                                         {"/controller_manager/api_rate", "20/s"},
                                         {"/controller_manager/api_burst", 30},
                                         {"/load_balancer/checks_etcd", true},
                                         {"/load_balancer/for_components", false},
                                         {"/node_controller/zones", true},
                                         {"/single_process", false}};
    for (const auto& [setting, value] : ofKubernetes.items())
    {
        GiveOlderValue(scenario, "/kubernetes", setting.c_str(), value);
    }
}

/// Before 0.6.0, sites shared no lines. An effective scenario of that time spells out every rate.
void
KeepPrivateLinks(nlohmann::json& links)
{
    for (auto& link : links)
    {
        const auto states = [&link](const char* key) { return States(link, key); };
        if (std::ranges::all_of(std::array{"delay", "rate", "queue", "loss", "jitter"}, states) &&
            !states("shared"))
        {
            link["shared"] = false;
        }
    }
}

/// For a scenario that states none. It was a closed loop, except that 0.7.0 had an open one under faults.
void
GiveLoadOfRelease(nlohmann::json& scenario, Release release)
{
    const auto workload = scenario.value("workload", nlohmann::json());
    if (std::ranges::any_of(std::array{"rate", "concurrency", "think_time", "count"},
                            [&workload](const char* key) { return States(workload, key); }))
    {
        return;
    }
    const bool hasFaults =
        States(scenario, "random_faults") || !scenario.value("faults", nlohmann::json()).empty();
    if (release == Release{0, 7, 0} && hasFaults && !States(scenario, "kubernetes"))
    {
        GiveOlderValue(scenario, "", "/workload/rate", "10/s");
        GiveOlderValue(scenario, "", "/workload/staggered", true);
    }
    GiveOlderValue(scenario, "", "/workload/rate", "0/s");
}

} // namespace

void
MigrateEffectiveScenario(nlohmann::json& scenario)
{
    constexpr std::array SPELLED_OUT = {"accounting", "default_link", "member_overrides", "links"};
    const auto has = [&scenario](const char* key) { return scenario.contains(key); };
    if (!std::ranges::all_of(SPELLED_OUT, has) || has("default_interfaces"))
    {
        return;
    }
    KeepPrivateLinks(scenario["links"]);
    if (has("random_faults") && has("kubernetes"))
    {
        GiveDefaultsBefore080(scenario, false);
    }
}

std::vector<std::string>
SettingsOfAssignment(const std::string& release)
{
    auto settings = SettingsOfRelease(release);
    if (ReleaseIn(release) < ReleaseIn(CURRENT_DEFAULTS))
    {
        settings.push_back(std::string(ASSIGNED_BY) + "=" + release);
    }
    return settings;
}

void
MigrateAssignedScenario(nlohmann::json& scenario)
{
    const auto named = scenario.value(ASSIGNED_BY, nlohmann::json());
    const auto release = ReleaseIn(named.is_string() ? named.get<std::string>() : "");
    if (!release)
    {
        return;
    }
    scenario.erase(ASSIGNED_BY);
    GiveLoadOfRelease(scenario, *release);
    if (*release <= Release{0, 5, 0}) // Its lengths were fixed.
    {
        scenario.emplace("automatic", nullptr);
    }
    GiveDefaultsBefore080(scenario, States(scenario, "kubernetes") && *release >= Release{0, 4, 0});
    constexpr const char* QUEUE = "10240p";
    GiveOlderValue(scenario, "/default_link", "/queue", QUEUE);
    GiveOlderValue(scenario, "/interfaces/*", "/queue", QUEUE);
    const bool linksInherit = States(scenario, "default_link") && *release >= Release{0, 2, 0};
    if (!linksInherit)
    {
        GiveOlderValue(scenario, "/links/*", "/queue", QUEUE);
    }
}

} // namespace etcdlab
