// SPDX-License-Identifier: GPL-2.0-only
#include "model/kubernetes/cluster/elected-component.h"

namespace etcdlab::kube
{

ElectedComponent::ElectedComponent(Setup setup, std::vector<LeaseTerm>& terms)
    : m_setup(std::move(setup)),
      m_terms(terms),
      m_stopped(m_setup.stopped)
{
    if (!m_setup.election)
    {
        m_setup.nodes.resize(1);
    }
    Start(m_setup.nodes.front());
}

void
ElectedComponent::SetRunning(const std::string& node, bool running)
{
    if (running)
    {
        m_stopped.erase(node);
    }
    else if (m_stopped.insert(node).second && m_instances.contains(node))
    {
        EndTerm(m_instances.at(node), Now(), false);
        m_instances.erase(node);
    }
    StartMissing();
}

bool
ElectedComponent::IsWorking() const
{
    return std::ranges::any_of(m_instances, [this](const auto& each) {
        const auto& term = each.second.term;
        return term && m_terms[*term].working;
    });
}

/// A real holder ends before its API server and etcd do. Here all stop at once, so another node takes the request.
void
ElectedComponent::Release(const std::string& node)
{
    const auto other =
        std::ranges::find_if(m_instances, [&node](const auto& each) { return each.first != node; });
    if (m_setup.releases && m_instances.contains(node) && m_instances.at(node).term &&
        other != m_instances.end())
    {
        m_releases.Start(ClearHolder(node + "_", other->first));
    }
}

/// @param holder how the identity begins
Task<>
ElectedComponent::ClearHolder(std::string holder, std::string via) const
{
    co_await Sleep(
        std::chrono::milliseconds(500)); // etcd drops writes while it transfers leadership
    const auto client = m_setup.makeClient(via);
    const auto clear = [holder](const Object& lease) {
        auto next = lease;
        auto& own = std::get<LeaseBody>(next.body).holder;
        own = own.starts_with(holder) ? "" : own;
        return std::optional(next);
    };
    auto patched =
        Patch(*client, client->Types().Get("leases"), {"kube-system", m_setup.name}, clear);
    co_await patched;
    co_await Yield(); // the client must not end in its own callback
}

void
ElectedComponent::StartMissing()
{
    for (const auto& node : m_setup.nodes)
    {
        if (!m_instances.contains(node) && !m_stopped.contains(node))
        {
            Start(node);
        }
    }
}

void
ElectedComponent::Start(const std::string& node)
{
    auto& instance = m_instances[node];
    if (!m_setup.election)
    {
        Lead(node);
        return;
    }
    auto election = *m_setup.election;
    election.name = m_setup.name;
    // Each process has an identity of its own, so it waits for the lease of the one before it.
    election.identity = node + "_" + std::to_string(m_starts);
    // Otherwise every takeover would begin at the same phase of the first holder's renewals.
    if (m_starts++ == 0 && m_setup.nodes.size() > 1)
    {
        election.headStart = std::chrono::round<Duration>(election.retryPeriod * m_setup.random());
    }
    const auto lost = [this, node, &instance] {
        EndTerm(instance, instance.elector->RenewalStart(), true);
        instance.tasks.Start(Exit(node));
        if (m_setup.onLostLease)
        {
            m_setup.onLostLease(node);
        }
    };
    instance.elector.reset();
    instance.client = m_setup.makeClient(node);
    instance.elector = std::make_unique<LeaderElector>(
        *instance.client,
        election,
        m_setup.random,
        LeaderElector::Callbacks{[this, node] { Lead(node); }, lost});
    instance.elector->Start();
}

void
ElectedComponent::Lead(const std::string& node)
{
    auto& instance = m_instances.at(node);
    const auto term = m_terms.size();
    instance.term = term;
    m_terms.push_back({m_setup.name, node, Now()});
    instance.process = m_setup.makeProcess(node, [this, term] { m_terms[term].working = Now(); });
    StartMissing(); // The standbys wait for the first holder.
}

void
ElectedComponent::EndTerm(Instance& instance, Duration time, bool renewalFailed)
{
    if (const auto term = std::exchange(instance.term, std::nullopt))
    {
        m_terms[*term].end = time;
        m_terms[*term].renewalFailed = renewalFailed;
    }
}

Task<>
ElectedComponent::Exit(std::string node)
{
    co_await Yield();
    m_instances.at(node).process.reset();
    co_await Sleep(m_setup.restartDelay);
    Start(node);
}

} // namespace etcdlab::kube
