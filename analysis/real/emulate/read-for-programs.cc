// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/emulate/read-for-programs.h"

#include "analysis/real/emulate/member-flags.h"
#include "helper/scenario/read-scenario.h"

#include <iostream>
#include <set>

namespace etcdlab
{

namespace
{

std::ostream&
Warning()
{
    return std::cerr << "etcdlab: warning: ";
}

void
AddKubernetes(const std::string& file,
              std::vector<std::string>& settings,
              const RealPrograms& programs)
{
    if (!ReadScenarioFile(file).kubernetes)
    {
        settings.insert(
            settings.begin(),
            R"(kubernetes={"nodes": 0, "settle": "20s", "duration": "0s", "profile": "every-verb"})");
    }
    const auto version =
        NearestVersion(programs.kubernetes, VersionNames(kube::KUBERNETES_VERSIONS)).value_or("");
    if (!programs.kubernetes.starts_with(version + "."))
    {
        Warning() << "Kubernetes " << programs.kubernetes << " is simulated as " << version << "\n";
    }
    if (programs.components.empty())
    {
        settings.emplace_back("kubernetes.components=false");
    }
    // No kubelet probes the API server, and all components have one token.
    settings.insert(settings.end(),
                    {"kubernetes.version=" + version,
                     "kubernetes.api_server.readyz_interval=0s",
                     "kubernetes.api_server.livez_interval=0s",
                     "kubernetes.service_account_credentials=false"});
}

} // namespace

Scenario
ReadForPrograms(const std::string& file,
                std::vector<std::string> settings,
                const RealPrograms& programs)
{
    if (!programs.apiServer.empty())
    {
        AddKubernetes(file, settings, programs);
    }
    const auto asked = ReadScenarioFile(file, settings).member.version;
    const auto version = NearestEtcdVersion(programs.version).value_or(asked);
    if (asked != version && asked != FindEtcdVersion(version).name)
    {
        Warning() << "the scenario has etcd " << asked << ", and this machine " << programs.version
                  << ": --etcd names another\n";
    }
    settings.push_back("member.version=" + version);
    auto scenario = ReadScenarioFile(file, settings);
    std::set<std::string> without;
    for (auto& [name, member] : scenario.memberOverrides)
    {
        member.version = version;
    }
    for (const auto& name : scenario.AllMembers())
    {
        const auto own = FlagsOf(scenario.Member(name)).without;
        without.insert(own.begin(), own.end());
    }
    for (const auto& setting : without)
    {
        Warning() << "etcd " << programs.version << " has no flag for member." << setting
                  << ": the real members keep their default\n";
    }
    return scenario;
}

} // namespace etcdlab
