// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/emulate/real-clients.h"

#include "analysis/output/text.h"
#include "model/base/contains.h"
#include "model/base/errors.h"
#include "model/base/file.h"

#include <cstdlib>
#include <unistd.h>

namespace etcdlab::real
{

std::vector<std::pair<std::string, std::uint64_t>>
EndpointsOf(const Scenario& scenario, const std::string& client)
{
    std::vector<std::pair<std::string, std::uint64_t>> endpoints;
    const auto choice = scenario.Endpoints();
    if (choice == "proxy")
    {
        const auto proxies = scenario.ProxyNodes();
        for (const auto& proxy : Contains(proxies, client) ? std::vector{client} : proxies)
        {
            endpoints.emplace_back(proxy, scenario.proxy->listenPort);
        }
        return endpoints;
    }
    for (const auto& member : choice == "local" ? std::vector{client} : scenario.topology.members)
    {
        endpoints.emplace_back(member, scenario.Member(member).clientPort);
    }
    return endpoints;
}

RealClients::RealClients(const Scenario& scenario,
                         const std::map<std::string, std::unique_ptr<Host>>& hosts,
                         const std::string& program,
                         const std::string& certificate,
                         const std::filesystem::path& directory,
                         ProgressLine& progress)
    : m_total(scenario.workload.warmup + scenario.workload.count),
      m_log(directory / "client.log"),
      m_progress(progress)
{
    for (const auto& node : scenario.ClientNodes())
    {
        std::vector<std::string> command = {
            program, (directory / "scenario.json").string(), std::to_string(m_clients.size())};
        for (const auto& [name, port] : EndpointsOf(scenario, node))
        {
            command.push_back(
                fmt::format("{}={}:{}={}", name, hosts.at(name)->Address(), port, certificate));
        }
        auto process = hosts.at(node)->Start(command, m_log);
        FILE* output = fdopen(dup(process.Output()), "r");
        m_clients.push_back({std::move(process), output});
    }
}

RealClients::~RealClients()
{
    for (const auto& client : m_clients)
    {
        std::fclose(client.output);
    }
    std::free(m_line);
}

/// @return false at the end
bool
RealClients::ReadLine(const Client& client, std::string& line)
{
    const std::string ended = "ended ";
    for (ssize_t size = 0; (size = getline(&m_line, &m_size, client.output)) > 0;)
    {
        line.assign(m_line, static_cast<std::size_t>(size - 1));
        if (!line.starts_with(ended))
        {
            return true;
        }
        m_progress.Show(std::stoull(line.substr(ended.size())), m_total);
    }
    return false;
}

void
RealClients::Complain() const
{
    const auto why = ReadFile(m_log);
    throw RunError("a client exited unexpectedly" +
                   (why.empty() ? "" : ": " + why.substr(0, why.find('\n'))));
}

void
RealClients::Expect(const std::string& wanted)
{
    for (const auto& client : m_clients)
    {
        std::string line;
        if (!ReadLine(client, line) || line != wanted)
        {
            Complain();
        }
    }
}

void
RealClients::WaitForConnections()
{
    Expect("connected");
}

void
RealClients::Begin()
{
    for (const auto& client : m_clients)
    {
        if (write(client.process.Input(), "begin\n", 6) != 6)
        {
            Complain();
        }
    }
    Expect("load");
}

std::vector<std::vector<RequestReport>>
RealClients::Requests()
{
    std::vector<std::vector<RequestReport>> all;
    for (const auto& client : m_clients)
    {
        auto& requests = all.emplace_back();
        for (std::string line; ReadLine(client, line);)
        {
            requests.push_back(ParseRequestLine(line));
        }
        if (requests.size() < m_total)
        {
            Complain();
        }
    }
    return all;
}

} // namespace etcdlab::real
