// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/emulate/process-faults.h"

#include "model/base/regular-expression.h"
#include "model/simulator/clock.h"

#include <ns3/simulator.h>

#include <stdexcept>
#include <thread>
#include <utility>

namespace etcdlab::real
{

namespace
{

using namespace std::chrono_literals;

/// kubeadm's pause between two attempts (cmd/kubeadm/app/util/etcd/etcd.go).
constexpr auto ASK_AGAIN = 500ms;

/// "ok" if etcdctl succeeded, otherwise its error without what surrounds it.
std::string
ResultOf(const ProgramResult& etcdctl)
{
    if (etcdctl.status == 0)
    {
        return "ok";
    }
    const std::string label = "Error: ";
    const auto error = etcdctl.output.rfind(label);
    if (error == std::string::npos)
    {
        return "etcdctl failed with exit code " + std::to_string(etcdctl.status);
    }
    const auto text = etcdctl.output.substr(error + label.size());
    return text.substr(0, text.find('\n'));
}

[[noreturn]] void
Refuse()
{
    throw std::logic_error("this fault is not emulated"); // the scenario was checked
}

} // namespace

ProcessFaults::ProcessFaults(Wan& wan,
                             RealCluster& cluster,
                             std::map<std::string, FaultyProcess> processes,
                             NodeStopper stopNode)
    : m_links(wan),
      m_cluster(cluster),
      m_processes(std::move(processes)),
      m_stopNode(std::move(stopNode))
{
}

ProcessFaults::~ProcessFaults() = default;

void
ProcessFaults::InBackground(std::function<std::string()> work, Answer done)
{
    m_background.push_back(std::async(std::launch::async, [work = std::move(work), done] {
        const auto result = work();
        ns3::Simulator::ScheduleWithContext(
            ns3::Simulator::NO_CONTEXT, ns3::Time(), [done, result] { done(result); });
    }));
}

FaultSite::Answer
ProcessFaults::NotingFailure(const std::string& command, const Answer& done)
{
    return [this, command, done](const std::string& result) {
        if (result != "ok")
        {
            m_failures.push_back("etcdctl " + command + " failed: " + result);
        }
        if (done)
        {
            done(result);
        }
    };
}

FaultSite::Answer
ProcessFaults::KeepingError(const std::string& type, const Answer& done)
{
    const auto number = m_errors[type].size();
    m_errors[type].emplace_back();
    return [this, type, number, done](const std::string& result) {
        m_errors[type][number] = result == "ok" ? "" : result;
        done(result);
    };
}

void
ProcessFaults::AskInBackground(const std::string& member, const std::vector<std::string>& command)
{
    InBackground([this, member, command] { return ResultOf(m_cluster.Ask(member, command)); },
                 NotingFailure(command.front() + " on " + member));
}

std::vector<std::string>
ProcessFaults::Finish()
{
    for (auto& work : std::exchange(m_background, {}))
    {
        work.get();
    }
    return m_failures;
}

void
ProcessFaults::AddErrorsTo(std::vector<LoggedFault>& faults) const
{
    for (const auto& [type, errors] : m_errors)
    {
        std::size_t number = 0;
        for (auto& fault : faults)
        {
            if (fault.record.type == type)
            {
                fault.record.result = errors.at(number++);
            }
        }
    }
}

std::string
ProcessFaults::Leader() const
{
    return m_cluster.Leader();
}

bool
ProcessFaults::Exists(const std::string& process) const
{
    return IsProxyTarget(process) ? m_processes.contains(process) : m_cluster.Has(process);
}

std::string
ProcessFaults::Change(const MemberRequest& request, Duration patience)
{
    const auto deadline = std::chrono::steady_clock::now() + patience;
    while (true)
    {
        std::string result = "etcdserver: no leader";
        if (const auto leader = m_cluster.Leader(); !leader.empty())
        {
            std::vector<std::string> command = {"member"};
            switch (request.operation)
            {
            case MemberOperation::ADD:
            case MemberOperation::ADD_LEARNER:
                command.insert(
                    command.end(),
                    {"add", request.name, "--peer-urls=" + m_cluster.PeerUrl(request.name)});
                if (request.operation == MemberOperation::ADD_LEARNER)
                {
                    command.emplace_back("--learner");
                }
                break;
            case MemberOperation::PROMOTE:
                command.insert(command.end(), {"promote", m_cluster.IdOf(request.name)});
                break;
            case MemberOperation::REMOVE:
                command.insert(command.end(), {"remove", m_cluster.IdOf(request.name)});
                break;
            }
            const auto etcdctl = m_cluster.Ask(leader, command);
            result = ResultOf(etcdctl);
            static const RegularExpression cluster("ETCD_INITIAL_CLUSTER=\"(.*)\"");
            if (const auto found = cluster.Search(etcdctl.output))
            {
                ns3::Simulator::ScheduleWithContext(
                    ns3::Simulator::NO_CONTEXT,
                    ToTime(request.startAfter),
                    [this, name = request.name, existing = found->at(1)] {
                        m_cluster.StartMember(name, existing);
                    });
            }
        }
        if (result == "ok" || std::chrono::steady_clock::now() + ASK_AGAIN > deadline)
        {
            return result;
        }
        std::this_thread::sleep_for(ASK_AGAIN);
    }
}

void
ProcessFaults::ChangeMembers(const MemberRequest& request, Duration patience, Answer done)
{
    InBackground([this, request, patience] { return Change(request, patience); }, std::move(done));
}

Undo
ProcessFaults::HoldDown(const std::string& process)
{
    const int holder = ++m_next;
    m_down[process].insert(holder);
    return [this, process, holder] {
        if (m_down[process].erase(holder) > 0 && m_down[process].empty())
        {
            m_processes.at(process).signal(SIGKILL); // a graceful stop that has not come to its end
            m_processes.at(process).start();
        }
    };
}

Undo
ProcessFaults::StopNode(const std::string& node, bool withoutPower)
{
    return m_stopNode(node, withoutPower);
}

Undo
ProcessFaults::Crash(const std::string& process)
{
    m_processes.at(process).signal(SIGKILL);
    m_paused[process].clear();
    return HoldDown(process);
}

Undo
ProcessFaults::StopGracefully(const std::string& member)
{
    m_processes.at(member).signal(SIGTERM);
    return HoldDown(member);
}

void
ProcessFaults::Restart(const std::string& process)
{
    m_down[process].clear();
    m_paused[process].clear();
    m_processes.at(process).signal(SIGKILL);
    m_processes.at(process).start();
}

Undo
ProcessFaults::Pause(const std::string& member)
{
    if (!m_processes.at(member).runs())
    {
        return {};
    }
    const int holder = ++m_next;
    m_paused[member].insert(holder);
    m_processes.at(member).signal(SIGSTOP);
    return [this, member, holder] {
        if (m_paused[member].erase(holder) > 0 && m_paused[member].empty())
        {
            m_processes.at(member).signal(SIGCONT);
        }
    };
}

bool
ProcessFaults::MoveLeader(const std::string& to)
{
    const auto leader = m_cluster.Leader();
    if (leader.empty() || leader == to)
    {
        return false;
    }
    AskInBackground(leader, {"move-leader", m_cluster.IdOf(to)});
    return true;
}

void
ProcessFaults::Defragment(const std::string& member, std::optional<Duration> /*takes*/)
{
    AskInBackground(member, {"defrag"});
}

void
ProcessFaults::Compact(Answer done)
{
    InBackground(
        [this] {
            const auto leader = m_cluster.Leader();
            if (leader.empty())
            {
                return std::string("etcdserver: no leader");
            }
            const auto status =
                m_cluster.Ask(leader, {"get", "/", "--limit=1", "--write-out=fields"});
            static const RegularExpression revision("\"Revision\" : (\\d+)");
            const auto found = revision.Search(status.output);
            return found ? ResultOf(m_cluster.Ask(leader, {"compact", found->at(1)}))
                         : ResultOf(status);
        },
        NotingFailure("compact", KeepingError("compact", done)));
}

void
ProcessFaults::DisarmAlarms(Answer done)
{
    InBackground(
        [this] {
            const auto leader = m_cluster.Leader();
            return leader.empty() ? std::string("etcdserver: no leader")
                                  : ResultOf(m_cluster.Ask(leader, {"alarm", "disarm"}));
        },
        NotingFailure("alarm disarm", KeepingError("disarm-alarm", done)));
}

Undo
ProcessFaults::Block(const std::string& from, const std::string& to)
{
    return m_links.Block(from, to);
}

Undo
ProcessFaults::CutLink(const std::string& from, const std::string& to)
{
    return m_links.CutLink(from, to);
}

Undo
ProcessFaults::ChangeLink(const std::string& from, const std::string& to, const LinkChange& change)
{
    return m_links.ChangeLink(from, to, change);
}

Undo
ProcessFaults::SetClockRate(const std::string&, double)
{
    Refuse();
}

Undo
ProcessFaults::SlowDisk(const std::string&, DiskChoice, double, Duration)
{
    Refuse();
}

Undo
ProcessFaults::StickDisk(const std::string&, DiskChoice)
{
    Refuse();
}

Undo
ProcessFaults::FillDisk(const std::string&)
{
    Refuse();
}

std::vector<std::string>
ProcessFaults::ApiServers() const
{
    Refuse();
}

void
ProcessFaults::RestartApiServer(const std::string&,
                                const std::vector<std::string>&,
                                Duration,
                                Answer)
{
    Refuse();
}

void
ProcessFaults::InstallVersion(const std::string&, const std::string&)
{
    Refuse();
}

bool
ProcessFaults::SaveSnapshot(const std::string&)
{
    Refuse();
}

void
ProcessFaults::RestoreSnapshot(const std::vector<std::string>&, std::uint64_t, Answer)
{
    Refuse();
}

void
ProcessFaults::ForceNewCluster(const std::string&, bool, Answer)
{
    Refuse();
}

} // namespace etcdlab::real
