// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/emulate/real-proxies.h"

#include "analysis/real/emulate/haproxy.h"
#include "model/base/errors.h"
#include "model/base/file.h"

#include <algorithm>
#include <chrono>
#include <thread>

namespace etcdlab
{

namespace
{

using namespace std::chrono_literals;

std::size_t
Occurrences(const std::string& text, const std::string& what)
{
    std::size_t count = 0;
    for (auto at = text.find(what); at != std::string::npos; at = text.find(what, at + 1))
    {
        ++count;
    }
    return count;
}

} // namespace

RealProxies::RealProxies(const Scenario& scenario,
                         const std::map<std::string, std::unique_ptr<Host>>& hosts,
                         std::filesystem::path directory)
    : m_scenario(scenario),
      m_hosts(hosts),
      m_directory(std::move(directory))
{
}

std::filesystem::path
RealProxies::LogOf(const std::string& node) const
{
    return m_directory / (node + ".haproxy.log");
}

void
RealProxies::Start()
{
    for (const auto& node : m_scenario.ProxyNodes())
    {
        StartOn(node);
    }
    for (const auto& node : m_scenario.ProxyNodes())
    {
        WaitForLeader(node);
    }
}

void
RealProxies::StartOn(const std::string& node)
{
    const auto& host = *m_hosts.at(node);
    const auto path = m_directory / (node + ".haproxy.cfg");
    WriteFileAtomically(path, HaproxyConfig(m_scenario, host.Address(), [this](const auto& member) {
                            return m_hosts.at(member)->Address();
                        }));
    m_processes[node] = host.Start({"haproxy", "-db", "-f", path.string()}, LogOf(node));
}

/// HAProxy takes all servers for good ones until their first checks.
void
RealProxies::WaitForLeader(const std::string& node)
{
    if (m_scenario.proxy->targetPolicy.name != "leader")
    {
        return;
    }
    const auto& targets = m_scenario.proxy->targets;
    const auto others = (targets.empty() ? m_scenario.topology.members : targets).size() - 1;
    const auto deadline = std::chrono::steady_clock::now() + 60s;
    for (auto log = ReadFile(LogOf(node)); Occurrences(log, "is DOWN") < others;
         log = ReadFile(LogOf(node)))
    {
        if (!On(node).Runs())
        {
            throw RunError("HAProxy has ended: " +
                           log.substr(std::min(log.find("[ALERT]"), log.size())));
        }
        if (std::chrono::steady_clock::now() > deadline)
        {
            throw RunError(
                "after 60 s HAProxy has not found the leader: its checks must connect within "
                "proxy.discovery_interval");
        }
        std::this_thread::sleep_for(10ms);
    }
}

} // namespace etcdlab
