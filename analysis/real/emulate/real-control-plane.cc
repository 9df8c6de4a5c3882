// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/emulate/real-control-plane.h"

#include "analysis/output/text.h"
#include "analysis/real/emulate/api-proxies.h"
#include "analysis/real/emulate/real-clients.h"
#include "analysis/real/import/http-get.h"
#include "model/base/contains.h"
#include "model/base/errors.h"
#include "model/base/file.h"
#include "model/kubernetes/cluster/cluster.h"
#include "model/simulator/clock.h"

#include <algorithm>
#include <thread>
#include <utility>

namespace etcdlab::real
{

namespace
{

std::string
DurationFlag(const std::string& name, Duration time)
{
    return fmt::format("--{}={}ns", name, time.count());
}

std::string
NameOfProgram(const std::string& path)
{
    return std::filesystem::path(path).filename().string();
}

std::string
LastLineOf(std::string text)
{
    text.erase(text.find_last_not_of('\n') + 1);
    return text.substr(text.rfind('\n') + 1);
}

} // namespace

RealControlPlane::RealControlPlane(const Scenario& scenario,
                                   const std::map<std::string, std::unique_ptr<Host>>& hosts,
                                   const Host& outside,
                                   const RealPrograms& programs,
                                   std::filesystem::path directory)
    : m_scenario(scenario),
      m_hosts(hosts),
      m_outside(outside),
      m_programs(programs),
      m_directory(std::move(directory))
{
}

std::string
RealControlPlane::FileCalled(const std::string& name) const
{
    return (m_directory / name).string();
}

void
RealControlPlane::WriteFiles() const
{
    const auto key = RunProgram({"openssl", "genrsa", "-out", FileCalled("accounts.pem"), "2048"});
    if (key.status != 0)
    {
        throw RunError("openssl could not create a key: " + key.output);
    }
    auto tokens =
        fmt::format("{0},{0},{0},system:masters\n{1},{1},{1}\n", EXEMPT_TOKEN, ORDINARY_TOKEN);
    // API Priority and Fairness knows the components by their user names.
    for (const std::string component : {kube::KUBE_CONTROLLER_MANAGER, kube::KUBE_SCHEDULER})
    {
        tokens += fmt::format("{0},system:{0},{0}\n", component);
        WriteFileAtomically(
            FileCalled(component + ".yaml"),
            fmt::format("clusters: [{{name: c, cluster: {{server: "
                        "'https://127.0.0.1:{}', insecure-skip-tls-verify: true}}}}]\n"
                        "users: [{{name: u, user: {{token: {}}}}}]\n"
                        "contexts: [{{name: c, context: {{cluster: c, user: u}}}}]\n"
                        "current-context: c\n",
                        API_SERVER_PORT,
                        component));
    }
    WriteFileAtomically(FileCalled("tokens.csv"), tokens);
    std::vector<std::string> servers;
    for (const auto& node : m_scenario.ClientNodes())
    {
        servers.push_back(m_hosts.at(node)->Address());
    }
    const auto& config = *m_scenario.kubernetes;
    WriteFileAtomically(FileCalled("gateway.cfg"), GatewayConfig(config, servers));
    WriteFileAtomically(FileCalled("load-balancer.cfg"),
                        LoadBalancerConfigText(config.loadBalancer, servers));
}

std::vector<std::string>
RealControlPlane::ApiServerCommand(const std::string& node, const std::string& certificate) const
{
    const auto servers =
        output::Join(EndpointsOf(m_scenario, node), ",", [&](const auto& endpoint) {
            const auto& [name, port] = endpoint;
            return fmt::format("{}://{}:{}",
                               certificate.empty() ? "http" : "https",
                               m_hosts.at(name)->Address(),
                               port);
        });
    const auto& config = m_scenario.kubernetes->apiServer;
    const auto mutating = config.seats / 3; // As by default. Only the sum has an effect.
    return {m_programs.apiServer,
            "--etcd-servers=" + servers,
            "--etcd-cafile=" + certificate,
            DurationFlag("etcd-compaction-interval", config.compactionInterval),
            DurationFlag("request-timeout", config.readTimeout),
            DurationFlag("event-ttl", config.eventTtl),
            "--max-requests-inflight=" + std::to_string(config.seats - mutating),
            "--max-mutating-requests-inflight=" + std::to_string(mutating),
            "--secure-port=" + std::to_string(API_SERVER_PORT),
            "--advertise-address=" + m_hosts.at(node)->Address(),
            "--cert-dir=" + FileCalled(node + ".certificates"),
            "--token-auth-file=" + FileCalled("tokens.csv"),
            "--service-account-key-file=" + FileCalled("accounts.pem"),
            "--service-account-signing-key-file=" + FileCalled("accounts.pem"),
            "--service-account-issuer=https://kubernetes.default.svc",
            "--service-cluster-ip-range=10.96.0.0/12"};
}

std::vector<std::string>
RealControlPlane::ComponentCommand(const std::string& program) const
{
    const auto& config = *m_scenario.kubernetes;
    const auto timers =
        config.leaderElection.Timers(NameOfProgram(program) == kube::KUBE_SCHEDULER);
    return {program,
            "--kubeconfig=" + FileCalled(NameOfProgram(program) + ".yaml"),
            "--secure-port=0",
            "--logging-format=json",
            config.resourceLock == "none" ? "--leader-elect=false" : "--leader-elect=true",
            DurationFlag("leader-elect-lease-duration", timers.leaseDuration),
            DurationFlag("leader-elect-renew-deadline", timers.renewDeadline),
            DurationFlag("leader-elect-retry-period", timers.retryPeriod)};
}

void
RealControlPlane::Launch(const Host& host, const std::vector<std::string>& command)
{
    const auto name = NameOfProgram(command.front());
    const auto log = FileCalled(fmt::format("{}-{}-{}.log", m_instances.size(), host.Name(), name));
    m_instances.push_back({{name, host.Name()}, &host, command, log, host.Start(command, log)});
}

void
RealControlPlane::Replace(Instance& instance)
{
    instance.process.Signal(SIGKILL); // A graceful shutdown may not have finished.
    instance.replaced = true;
    Launch(*instance.host, instance.command);
}

bool
RealControlPlane::IsReady(std::uint16_t port) const
{
    try
    {
        const Host::Visit there(m_outside);
        return HttpGet("127.0.0.1", std::to_string(port), "/readyz", std::chrono::seconds(10))
            .IsOk();
    }
    catch (const HttpError&)
    {
        return false; // It does not listen yet.
    }
}

void
RealControlPlane::CheckThatAllRun()
{
    for (auto& instance : m_instances)
    {
        if (!instance.process.Runs())
        {
            throw RunError(instance.component + " on " + instance.node +
                           " exited: " + LastLineOf(ReadFile(instance.log)));
        }
    }
}

void
RealControlPlane::WaitUntil(const std::function<bool()>& condition, const std::string& failure)
{
    const auto deadline = std::chrono::steady_clock::now() + std::chrono::minutes(5);
    while (!condition())
    {
        CheckThatAllRun();
        if (std::chrono::steady_clock::now() > deadline)
        {
            throw RunError(failure + " within 5 min");
        }
        std::this_thread::sleep_for(std::chrono::milliseconds(250));
    }
}

void
RealControlPlane::Start(const std::string& certificate, const std::vector<std::string>& nodes)
{
    WriteFiles();
    const auto servers = m_scenario.ClientNodes();
    Launch(m_outside, {"haproxy", "-db", "-f", FileCalled("gateway.cfg")});
    // One at a time, as with kubeadm. If they race to allocate the first service IP, one may exit.
    for (std::size_t i = 0; i < servers.size(); ++i)
    {
        Launch(*m_hosts.at(servers[i]), ApiServerCommand(servers[i], certificate));
        WaitUntil([this, i] { return IsReady(DirectPort(i)); },
                  "the API server on " + servers[i] + " was not ready");
    }
    if (servers.size() > 1)
    {
        Launch(m_outside, {"haproxy", "-db", "-f", FileCalled("load-balancer.cfg")});
        WaitUntil([this] { return IsReady(PROBE_PORT); }, "the load balancer was not ready");
    }
    if (m_scenario.kubernetes->components)
    {
        StartComponents(nodes);
    }
}

void
RealControlPlane::StartComponents(const std::vector<std::string>& nodes)
{
    for (const auto& node : nodes)
    {
        for (const auto& program : m_programs.components)
        {
            Launch(*m_hosts.at(node), ComponentCommand(program));
        }
        if (m_scenario.kubernetes->resourceLock == "none")
        {
            return; // Without leader election, there are no standbys.
        }
        WaitUntil([this] { return LeaseTerms(Duration{0}).size() >= m_programs.components.size(); },
                  "the components on " + node + " did not acquire their leases");
    }
}

Undo
RealControlPlane::Stop(const std::string& node, int signal)
{
    // A node of the scenario may have the name of the outside host.
    const auto isOnNode = [this, node](const Instance& instance) {
        return instance.node == node && instance.host != &m_outside && !instance.replaced;
    };
    ++m_stops[node];
    for (auto& instance : m_instances)
    {
        if (isOnNode(instance))
        {
            instance.stopped = instance.stopped.value_or(Now());
            instance.process.Signal(signal);
        }
    }
    return [this, node, isOnNode] {
        if (--m_stops[node] > 0)
        {
            return;
        }
        for (auto& instance : m_instances)
        {
            if (isOnNode(instance) && instance.stopped) // Otherwise it is a replacement.
            {
                Replace(instance);
            }
        }
    };
}

void
RealControlPlane::RestartExited()
{
    static const auto delay = kube::ClusterConfig().restartDelay;
    for (auto& instance : m_instances)
    {
        if (instance.replaced || m_stops[instance.node] > 0 || instance.process.Runs())
        {
            continue;
        }
        instance.stopped = instance.stopped.value_or(Now());
        if (Now() >= *instance.stopped + delay)
        {
            Replace(instance);
        }
    }
}

std::vector<kube::LeaseTerm>
RealControlPlane::LeaseTerms(Duration epoch) const
{
    std::vector<kube::LeaseTerm> terms;
    for (const auto& instance : m_instances)
    {
        if (Contains({kube::KUBE_CONTROLLER_MANAGER, kube::KUBE_SCHEDULER}, instance.component))
        {
            const bool isScheduler = instance.component == kube::KUBE_SCHEDULER;
            const auto deadline =
                m_scenario.kubernetes->leaderElection.Timers(isScheduler).renewDeadline;
            if (auto term = TermInLog(instance, ReadFile(instance.log), epoch, deadline))
            {
                terms.push_back(std::move(*term));
            }
        }
    }
    std::ranges::stable_sort(terms, {}, &kube::LeaseTerm::acquired);
    return terms;
}

} // namespace etcdlab::real
