// SPDX-License-Identifier: GPL-2.0-only
#include "helper/scenario/checks.h"

#include "helper/scenario/check-leadership.h"
#include "model/base/contains.h"
#include "model/base/nearest.h"
#include "model/base/option-hint.h"
#include "model/etcd/store/retention.h"
#include "model/fault/fault-checks.h"
#include "model/storage/sync-times.h"
#include "model/workload/workload.h"

#include <algorithm>
#include <set>

namespace etcdlab
{

namespace
{

/// embed/config.go: maxElectionMs
constexpr Duration MAX_ELECTION_TIMEOUT = std::chrono::seconds(50);

class Checker
{
  public:
    Checker(const Scenario& scenario, const Document& document)
        : m_scenario(scenario),
          m_document(document)
    {
    }

    void Check() const
    {
        CheckName();
        CheckKubernetes(m_scenario, m_document);
        CheckSites();
        CheckRegions(m_scenario, m_document);
        CheckNetwork(m_scenario, m_document);
        CheckLeader();
        CheckQuorumSizes(m_scenario, m_document);
        CheckLeaderPolicy(m_scenario, m_document);
        CheckMember(m_scenario.member, "/member");
        for (const auto& [name, member] : m_scenario.memberOverrides)
        {
            CheckMember(member, Below("/member_overrides", name));
        }
        if (m_scenario.proxy)
        {
            CheckTargets(*m_scenario.proxy);
            CheckListen(*m_scenario.proxy);
        }
        CheckPrometheus();
        CheckReleases();
        CheckClient();
        CheckWorkload();
        CheckUntil();
        CheckFaults();
        CheckMetrics();
    }

  private:
    void CheckMetrics() const
    {
        if (PoliciesOf("metric").empty())
        {
            return; // a program without metrics accepts all names
        }
        std::vector<std::string> names;
        for (const auto& metric : m_scenario.metrics)
        {
            const auto at = Below("/metrics", std::to_string(names.size()));
            names.push_back(metric.name);
            try
            {
                CheckSettings("metric", metric); // a name alone gives none that are needed
            }
            catch (const SettingError& error)
            {
                Fail(at, error.what());
            }
        }
        CheckOnce("/metrics", names, "metric ");
    }

    void CheckName() const
    {
        const auto isBad = [](char c) { return static_cast<unsigned char>(c) < 0x20 || c == '/'; };
        const auto& name = m_scenario.name;
        if (name.empty() || name == "." || name == ".." ||
            std::any_of(name.begin(), name.end(), isBad))
        {
            Fail("/name",
                 Mismatch("a name without slashes and control characters, not \".\" or \"..\"",
                          Quoted(name))); // a directory of this name gets the results
        }
    }

    void CheckSites() const
    {
        const auto nodes = m_scenario.Nodes();
        std::map<std::string, std::string> siteOf;
        for (const auto& [site, standing] : m_scenario.topology.sites)
        {
            const auto at = Below("/topology/sites", site);
            if (!IsSiteName(site))
            {
                Fail(at,
                     Mismatch("a site name of up to 63 characters that begins and ends with a "
                              "letter or digit",
                              Quoted(site)));
            }
            if (Contains(nodes, site))
            {
                Fail(at, "a node has the same name as this site, so links would be ambiguous");
            }
            for (std::size_t i = 0; i < standing.size(); ++i)
            {
                const auto& node = standing[i];
                const auto below = Below(at, std::to_string(i));
                if (Contains(m_scenario.topology.routers, node))
                {
                    Fail(below,
                         "a router is in no site: connect it with the link " +
                             Quoted(site + "-" + node));
                }
                if (!Contains(nodes, node))
                {
                    Fail(below, Unknown("node", node, nodes));
                }
                if (const auto [other, added] = siteOf.emplace(node, site); !added)
                {
                    Fail(below,
                         "node " + node +
                             (other->second == site ? " is given twice"
                                                    : " is already in site " + other->second));
                }
            }
        }
    }

    void CheckLeader() const
    {
        if (!m_scenario.leader.empty() && !Contains(Members(), m_scenario.leader))
        {
            Fail("/leader", Unknown("member", m_scenario.leader, Members()));
        }
    }

    void CheckMember(const MemberConfig& member, const std::string& at) const
    {
        const auto election = Below(at, "election_timeout");
        if (member.electionTimeout < 5 * member.heartbeatInterval)
        {
            const bool blameHeartbeat = !m_document.places.contains(election) &&
                                        m_document.places.contains(Below(at, "heartbeat_interval"));
            Fail(blameHeartbeat ? Below(at, "heartbeat_interval") : election,
                 "etcd refuses an election timeout (" + Format(member.electionTimeout) +
                     ") below 5 heartbeat intervals (" + Format(member.heartbeatInterval) + ")");
        }
        if (member.electionTimeout > MAX_ELECTION_TIMEOUT)
        {
            Fail(election,
                 "etcd refuses an election timeout above " + Format(MAX_ELECTION_TIMEOUT) +
                     ", found " + Format(member.electionTimeout));
        }
        // A distribution presets the probe for the versions that have it.
        if (member.readyzInterval > Duration{0} && !member.Version().readyz &&
            !m_scenario.distribution)
        {
            Fail(Below(at, "readyz_interval"),
                 "/readyz needs an etcd version newer than " + member.version);
        }
        if (member.quotaBackendBytes.bytes > 0 && member.databaseSize >= member.quotaBackendBytes)
        {
            Fail(Below(at, "database_size"),
                 "expected less than quota_backend_bytes (" + Format(member.quotaBackendBytes) +
                     "), found " + Format(member.databaseSize) +
                     ": raise the quota, or etcd refuses all writes");
        }
        if (member.clientPort == ETCD_PEER_PORT)
        {
            Fail(Below(at, "client_port"),
                 "members listen for peer traffic on port " + std::to_string(ETCD_PEER_PORT) +
                     ": expected another port");
        }
        if (member.metricsPort == ETCD_PEER_PORT || member.metricsPort == member.clientPort)
        {
            Fail(
                Below(at, "metrics_port"),
                "the member already listens for " +
                    std::string(member.metricsPort == ETCD_PEER_PORT ? "peer traffic" : "clients") +
                    " on port " + std::to_string(member.metricsPort) + ": expected another port");
        }
        CheckText(Below(at, "auto_compaction_retention"),
                  member.autoCompactionRetention,
                  [&member](const auto& text) { Retention(member.autoCompactionMode, text); });
        CheckDisk(member.disk, Below(at, "disk"));
        if (member.walDisk)
        {
            CheckDisk(*member.walDisk, Below(at, "wal_disk"));
        }
    }

    void CheckDisk(const DiskConfig& disk, const std::string& at) const
    {
        CheckText(Below(at, "sync_times"), disk.syncTimes, [](const auto& text) {
            text.empty() ? void() : void(SyncTimes(text));
        });
        if (disk.syncMin > disk.syncMax)
        {
            const bool given = m_document.places.contains(Below(at, "sync_min"));
            Fail(Below(at, given ? "sync_min" : "sync_max"),
                 "sync_min (" + Format(disk.syncMin) + ") is above sync_max (" +
                     Format(disk.syncMax) + ")");
        }
    }

    /// @param parse throws std::invalid_argument if the text is wrong
    template <class Parse>
    void CheckText(const std::string& at, const std::string& text, const Parse& parse) const
    {
        try
        {
            parse(text);
        }
        catch (const std::invalid_argument& error)
        {
            Fail(at, error.what());
        }
    }

    void CheckTargets(const ProxyConfig& proxy) const
    {
        std::set<std::string> seen;
        for (std::size_t i = 0; i < proxy.targets.size(); ++i)
        {
            const auto at = Below("/proxy/targets", std::to_string(i));
            if (!Contains(Members(), proxy.targets[i]))
            {
                Fail(at, Unknown("member", proxy.targets[i], Members()));
            }
            if (!seen.insert(proxy.targets[i]).second)
            {
                Fail(at, "target " + proxy.targets[i] + " is given twice");
            }
        }
        const auto& targets = proxy.targets.empty() ? Members() : proxy.targets;
        for (const auto& target : targets)
        {
            const auto port = m_scenario.Member(target).clientPort;
            if (port != proxy.targetPort)
            {
                Fail("/proxy/target_port",
                     "member " + target + " listens for clients on port " + std::to_string(port) +
                         " (its client_port), found " + std::to_string(proxy.targetPort));
            }
        }
        CheckNames("/proxy", "target policy", proxy.targetPolicy, "target", targets);
    }

    /// Check the names of members or targets in a policy's own settings.
    /// @return the first such setting that is given
    std::string CheckNames(const std::string& at,
                           std::string_view kind,
                           const PolicyConfig& policy,
                           const std::string& what,
                           const std::vector<std::string>& names) const
    {
        std::string first;
        for (const auto& setting : EntryOf(kind, policy.name).settings)
        {
            const auto name = policy.settings.Find<std::string>(setting.name).value_or("");
            if (setting.knob.kind != what || name.empty())
            {
                continue;
            }
            if (!Contains(names, name))
            {
                Fail(Below(at, setting.name), Unknown(what, name, names));
            }
            first = first.empty() ? setting.name : first;
        }
        return first;
    }

    void CheckListen(const ProxyConfig& proxy) const
    {
        constexpr const char* AT = "/proxy/listen_address";
        if (proxy.listenAddress.empty())
        {
            Fail(AT, Mismatch("at least one node", "none"));
        }
        CheckOnce(AT, proxy.listenAddress, "node ");
        for (const auto& node : m_scenario.ProxyNodes())
        {
            if (!proxy.OnApiServers())
            {
                CheckOwnNode(node, AT);
            }
            if (Contains(Members(), node) &&
                (proxy.listenPort == m_scenario.Member(node).clientPort ||
                 proxy.listenPort == m_scenario.Member(node).metricsPort ||
                 proxy.listenPort == ETCD_PEER_PORT))
            {
                Fail("/proxy/listen_port",
                     "member " + node + " already listens on port " +
                         std::to_string(proxy.listenPort) +
                         " of the same node: expected another port");
            }
        }
    }

    /// Check the name of a node that exists because a proxy or Prometheus runs there.
    void CheckOwnNode(const std::string& node, const std::string& at) const
    {
        if (!IsNodeName(node) || node == "localhost" || node == "all")
        {
            Fail(at, EXPECTED_NODE_NAME + Quoted(node));
        }
        if (Nearest(node, {"localhost"}))
        {
            Fail(at, Unknown("node", node, {"localhost"}));
        }
    }

    void CheckPrometheus() const
    {
        const auto& prometheus = m_scenario.prometheus;
        if (!prometheus)
        {
            return;
        }
        const auto& node = prometheus->node;
        CheckOwnNode(node, "/prometheus/node");
        if (prometheus->scrapeTimeout > prometheus->scrapeInterval)
        {
            // Prometheus refuses it, too (config/config.go: Load).
            Fail("/prometheus/scrape_timeout",
                 "must not exceed the scrape interval (" + Format(prometheus->scrapeInterval) +
                     "), found " + Format(prometheus->scrapeTimeout));
        }
        CheckOnce("/prometheus/drop", prometheus->drop, "");
        const bool member = Contains(Members(), node);
        const auto taken = member ? m_scenario.Member(node).metricsPort : 0;
        if (taken == PROMETHEUS_PORT ||
            (member && m_scenario.Member(node).clientPort == PROMETHEUS_PORT))
        {
            Fail("/prometheus/node",
                 "Prometheus and member " + node + " both listen on port " +
                     std::to_string(PROMETHEUS_PORT) + " of this node: expected another node");
        }
    }

    void CheckReleases() const
    {
        if (m_scenario.kubernetes)
        {
            CheckOnce("/kubernetes/releases", m_scenario.kubernetes->releases, "release ");
        }
    }

    /// @param kind of the list's items, followed by a blank; or empty
    void CheckOnce(const std::string& at,
                   const std::vector<std::string>& list,
                   const std::string& kind) const
    {
        std::set<std::string> seen;
        for (std::size_t i = 0; i < list.size(); ++i)
        {
            if (!seen.insert(list[i]).second)
            {
                Fail(Below(at, std::to_string(i)), kind + Quoted(list[i]) + " is given twice");
            }
        }
    }

    void CheckClient() const
    {
        const auto& client = m_scenario.client;
        const auto& topology = m_scenario.topology;
        if (client.endpoints == "local" &&
            !TopologyRegistry::Make(topology.type)->MembersAreLocal())
        {
            Fail(
                "/client/endpoints",
                "\"local\" needs a member on each client's node, as in topology \"stacked\", but " +
                    topology.apiServers.front() + " has none");
        }
        if (client.endpoints == "proxy" && !m_scenario.proxy)
        {
            Fail("/client/endpoints", "\"proxy\" needs a proxy: the scenario has none");
        }
        const auto chosen = CheckNames("/client", "balancer", client.balancer, "member", Members());
        if (!chosen.empty() && m_scenario.Endpoints() != "all")
        {
            Fail(Below("/client", chosen),
                 "this setting cannot apply: the only endpoint is " +
                     std::string(m_scenario.Endpoints() == "proxy" ? "the proxy"
                                                                   : "the local member"));
        }
    }

    void CheckWorkload() const
    {
        const auto& workload = m_scenario.workload;
        try
        {
            const auto made =
                WorkloadRegistry::Make(workload.type, {workload, 0, [] { return 0.0; }});
            if (made->GetScript() && workload.duration > Duration{0})
            {
                throw SettingError(
                    "duration",
                    "cannot be set for a replay: the request trace determines the duration");
            }
            if (!made->GetScript() && workload.rate > 0 && workload.concurrency != 1)
            {
                throw SettingError(
                    "concurrency",
                    "cannot be combined with a rate, because an open-loop workload "
                    "does not wait for responses: remove one of them" +
                        OptionHint(" (--set workload.concurrency=1 resets this one)"));
            }
            if (workload.rate == 0 && workload.burst > 1)
            {
                throw SettingError("burst",
                                   "has no effect without a rate: add one, such as \"rate\": "
                                   "\"100/s\", or remove workload.burst");
            }
        }
        catch (const SettingError& error)
        {
            Report(FaultProblem{error.Key(), error.what()}, "/workload");
        }
    }

    /// The first requests must tell of the later ones.
    void CheckUntil() const
    {
        const auto& s = m_scenario;
        const std::string found = s.kubernetes                          ? "a Kubernetes cluster"
                                  : !s.faults.empty() || s.randomFaults ? "faults"
                                  : s.workload.type.name == "replay"    ? "a replayed request trace"
                                  : s.NetworkChanges()
                                      ? "a link trace, or a background flow that starts or ends"
                                      : "";
        if (s.until && !found.empty())
        {
            Fail("/until",
                 Mismatch("a workload with a steady state",
                          found + OptionHint(" (--set until=null removes this setting)")));
        }
    }

    void CheckFaults() const
    {
        const auto scope = m_scenario.Faultable();
        for (std::size_t i = 0; i < m_scenario.faults.size(); ++i)
        {
            const auto at = Below("/faults", std::to_string(i));
            Report(CheckFault(m_scenario.faults[i], scope), at);
            CheckRestart(m_scenario.faults[i], at);
            CheckChosenDisk(m_scenario.faults[i], at);
        }
        if (const auto late = CheckOrder(m_scenario.faults, scope))
        {
            Report(late->second, Below("/faults", std::to_string(late->first)));
        }
        CheckSnapshots();
        if (m_scenario.randomFaults)
        {
            Report(
                CheckRandomFaults(*m_scenario.randomFaults, ScopeAfter(m_scenario.faults, scope)),
                "/random_faults");
        }
    }

    void CheckChosenDisk(const FaultConfig& fault, const std::string& at) const
    {
        for (const auto& member : m_scenario.AllMembers())
        {
            const bool isTarget = fault.Target() == member || fault.Target() == LEADER_TARGET;
            if (isTarget && fault.Find<std::string>("disk") && !m_scenario.Member(member).walDisk)
            {
                Fail(Below(at, "disk"),
                     member + " has only one disk: set member.wal_disk, or remove this key");
            }
        }
    }

    /// An API server is restarted where there is one. A balancer that prefers a member needs it among
    /// the endpoints that it is given.
    void CheckRestart(const FaultConfig& fault, const std::string& at) const
    {
        if (!HasEffect(fault.type.name, {FaultEffect::RESTARTS_API_SERVER}))
        {
            return;
        }
        const auto servers = m_scenario.ClientNodes();
        if (!fault.Target().empty() && !Contains(servers, fault.Target()))
        {
            Fail(Below(at, "target"), Unknown("API server", fault.Target(), servers));
        }
        const auto endpoints = fault.Find<std::vector<std::string>>("endpoints");
        const auto& balancer = m_scenario.client.balancer;
        for (const auto& setting : EntryOf("balancer", balancer.name).settings)
        {
            const auto name = balancer.settings.Find<std::string>(setting.name).value_or("");
            if (endpoints && setting.knob.kind == "member" && !name.empty() &&
                !Contains(*endpoints, name))
            {
                Fail(Below(at, "endpoints"),
                     "client." + std::string(setting.name) + " is " + name +
                         ": expected it among the endpoints");
            }
        }
    }

    /// A snapshot must be saved before it can be restored.
    void CheckSnapshots() const
    {
        const auto& faults = m_scenario.faults;
        const auto starts = NominalStarts(faults);
        auto firstSaved = std::optional<NominalStart>();
        for (const auto i : InOrder(faults))
        {
            if (!firstSaved && HasEffect(faults[i].type.name, {FaultEffect::SAVES_SNAPSHOT}))
            {
                firstSaved = starts[i];
            }
        }
        for (std::size_t i = 0; i < faults.size(); ++i)
        {
            if (HasEffect(faults[i].type.name, {FaultEffect::RESTORES_SNAPSHOT}) &&
                (!firstSaved || starts[i] < *firstSaved))
            {
                Fail(Below("/faults", std::to_string(i)),
                     "there is no snapshot to restore at this time: expected an earlier fault of "
                     "type \"save-snapshot\"");
            }
        }
    }

    void Report(const std::optional<FaultProblem>& problem, const std::string& at) const
    {
        if (problem)
        {
            Fail(problem->key.empty() ? at : at + "/" + problem->key, problem->message);
        }
    }

    const std::vector<std::string>& Members() const
    {
        return m_scenario.topology.members;
    }

    [[noreturn]] void Fail(std::string_view pointer, const InputProblem& problem) const
    {
        m_document.Fail(pointer, problem);
    }

    const Scenario& m_scenario;
    const Document& m_document;
};

} // namespace

void
CheckScenario(const Scenario& scenario, const Document& document)
{
    Checker(scenario, document).Check();
    for (const auto check : FurtherScenarioChecks())
    {
        check(scenario, document);
    }
}

std::vector<void (*)(const Scenario&, const Document&)>&
FurtherScenarioChecks()
{
    static std::vector<void (*)(const Scenario&, const Document&)> checks;
    return checks;
}

} // namespace etcdlab
