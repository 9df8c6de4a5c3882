// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/emulate/real-control-plane.h"

#include "analysis/output/text.h"
#include "analysis/real/emulate/real-api-client.h"
#include "analysis/real/emulate/real-clients.h"
#include "analysis/real/import/http-get.h"
#include "model/base/errors.h"
#include "model/base/file.h"

#include <thread>
#include <utility>

namespace etcdlab::real
{

namespace
{

const std::string API_TOKEN = "etcdlab";
const std::string API_PORT = "6443";

std::string
LastLineOf(std::string text)
{
    text.erase(text.find_last_not_of('\n') + 1);
    return text.substr(text.rfind('\n') + 1);
}

} // namespace

RealControlPlane::RealControlPlane(const Scenario& scenario,
                                   const std::map<std::string, std::unique_ptr<Host>>& hosts,
                                   const RealPrograms& programs,
                                   std::filesystem::path directory)
    : m_scenario(scenario),
      m_hosts(hosts),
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
    WriteFileAtomically(FileCalled("tokens.csv"), API_TOKEN + ",admin,admin,system:masters\n");
    WriteFileAtomically(FileCalled("kubeconfig.yaml"),
                        "clusters: [{name: c, cluster: {server: 'https://127.0.0.1:" + API_PORT +
                            "', insecure-skip-tls-verify: true}}]\n"
                            "users: [{name: u, user: {token: " +
                            API_TOKEN +
                            "}}]\n"
                            "contexts: [{name: c, context: {cluster: c, user: u}}]\n"
                            "current-context: c\n");
    WriteFileAtomically(
        FileCalled("gateway.cfg"),
        fmt::format("listen api\n"
                    "    mode http\n"
                    "    timeout connect 10s\n"
                    "    timeout client 1h\n"
                    "    timeout server 1h\n"
                    "    http-reuse always\n"
                    "    option http-no-delay\n" // else it holds a watch's event back for 200 ms
                    "    bind 127.0.0.1:{}\n"
                    "    http-request set-header Authorization 'Bearer {}'\n"
                    "    server api 127.0.0.1:{} ssl verify none\n",
                    API_GATEWAY_PORT,
                    API_TOKEN,
                    API_PORT));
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
    const auto ns = [](Duration time) { return std::to_string(time.count()) + "ns"; };
    return {m_programs.apiServer,
            "--etcd-servers=" + servers,
            "--etcd-cafile=" + certificate,
            "--etcd-compaction-interval=" + ns(config.compactionInterval),
            "--request-timeout=" + ns(config.readTimeout),
            "--event-ttl=" + ns(config.eventTtl),
            "--bind-address=127.0.0.1",
            "--secure-port=" + API_PORT,
            "--advertise-address=" + m_hosts.at(node)->Address(),
            "--cert-dir=" + FileCalled(node + ".certificates"),
            "--token-auth-file=" + FileCalled("tokens.csv"),
            "--service-account-key-file=" + FileCalled("accounts.pem"),
            "--service-account-signing-key-file=" + FileCalled("accounts.pem"),
            "--service-account-issuer=https://kubernetes.default.svc",
            "--service-cluster-ip-range=10.96.0.0/12"};
}

void
RealControlPlane::Launch(const std::string& node, const std::vector<std::string>& command)
{
    const auto name = std::filesystem::path(command.front()).filename().string() + " on " + node;
    m_processes[name] = m_hosts.at(node)->Start(command, FileCalled(name + ".log"));
}

bool
RealControlPlane::IsReady(const std::string& node) const
{
    try
    {
        const Host::Visit there(*m_hosts.at(node));
        return HttpGet("127.0.0.1",
                       std::to_string(API_GATEWAY_PORT),
                       "/readyz",
                       std::chrono::seconds(10))
            .IsOk();
    }
    catch (const HttpError&)
    {
        return false; // it does not listen yet
    }
}

void
RealControlPlane::CheckThatAllRun()
{
    for (auto& [name, process] : m_processes)
    {
        if (!process.Runs())
        {
            throw RunError(name + " exited: " + LastLineOf(ReadFile(FileCalled(name + ".log"))));
        }
    }
}

void
RealControlPlane::Start(const std::string& certificate)
{
    WriteFiles();
    const auto nodes = m_scenario.ClientNodes();
    for (const auto& node : nodes)
    {
        Launch(node, ApiServerCommand(node, certificate));
        Launch(node, {"haproxy", "-db", "-f", FileCalled("gateway.cfg")});
    }
    const auto deadline = std::chrono::steady_clock::now() + std::chrono::minutes(5);
    for (const auto& node : nodes)
    {
        while (!IsReady(node))
        {
            CheckThatAllRun();
            if (std::chrono::steady_clock::now() > deadline)
            {
                throw RunError("the API server on " + node + " was not ready within 5 min");
            }
            std::this_thread::sleep_for(std::chrono::milliseconds(250));
        }
    }
    const auto lock = m_scenario.kubernetes->resourceLock;
    for (const auto& program : m_programs.components)
    {
        if (m_scenario.kubernetes->components)
        {
            Launch(nodes.front(),
                   {program,
                    "--kubeconfig=" + FileCalled("kubeconfig.yaml"),
                    "--secure-port=0",
                    lock == "none" ? "--leader-elect=false" : "--leader-elect=true"});
        }
    }
}

} // namespace etcdlab::real
