// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/closed-form/scenario-form.h"

#include "analysis/closed-form/message-sizes.h"
#include "model/base/contains.h"
#include "model/base/nearest.h"
#include "model/base/routes.h"
#include "model/raft/quorum-rule.h"
#include "model/workload/request-record.h"

#include <algorithm>
#include <memory>
#include <stdexcept>

namespace etcdlab
{

namespace
{

[[noreturn]] void
Refuse(const Scenario& scenario, const std::string& reason)
{
    throw std::invalid_argument("scenario \"" + scenario.name + "\": " + reason);
}

/// Throw because the closed form does not know the value of a setting.
[[noreturn]] void
RefuseName(const Scenario& scenario,
           const std::string& setting,
           const std::string& name,
           const std::vector<std::string>& known)
{
    Refuse(scenario,
           PoliciesOf(setting).contains(name)
               ? "there is no formula for the " + setting + " \"" + name + "\""
               : "the closed form, " + setting + ": " + UnknownName(name, known));
}

std::string
Leader(const Scenario& scenario, const ScenarioFormOptions& options)
{
    const std::string& leader = options.leader.empty() ? scenario.leader : options.leader;
    if (leader.empty())
    {
        Refuse(scenario, "the closed form needs a fixed leader: set \"leader\" to a member");
    }
    if (options.condition && !options.condition->CanLeadUnder(scenario.Quorum(), leader))
    {
        Refuse(scenario, leader + " cannot be the leader without a quorum");
    }
    if (!options.condition && !Contains(scenario.topology.members, leader))
    {
        RefuseName(scenario, "leader", leader, scenario.topology.members);
    }
    return leader;
}

/// The delays along routes, as described at MakeScenarioForm.
DelayFunction
Delays(const Scenario& scenario, bool transmission)
{
    const auto links = std::make_shared<std::map<NodePair, LinkConfig>>(scenario.AllLinks());
    const auto routes = std::make_shared<Routes>(scenario.AllRoutes());
    const std::string name = scenario.name;
    return [links, routes, name, transmission](
               const std::string& from, const std::string& to, std::uint64_t bytes) {
        const std::vector<std::string> path = routes->Path(from, to);
        if (path.empty())
        {
            throw std::invalid_argument("scenario \"" + name + "\": no route from " + from +
                                        " to " + to);
        }
        Duration total{0};
        for (std::size_t i = 1; i < path.size(); ++i)
        {
            const auto pair = MakeNodePair(path[i - 1], path[i]);
            const LinkConfig& link = links->at(pair);
            total += link.DelayFrom(path[i - 1] == pair.first) + link.jitter / 2;
            total += transmission ? SendingTime(LinkBytes(bytes), link.rate) : Duration{0};
        }
        return total;
    };
}

bool
ThroughProxy(const Scenario& scenario)
{
    const bool proxied = scenario.Endpoints() == "proxy";
    if (proxied && !scenario.proxy)
    {
        Refuse(scenario, "the client's endpoint is the proxy, but there is no proxy");
    }
    return proxied;
}

/// A client's endpoints without a proxy.
std::vector<std::string>
Endpoints(const Scenario& scenario, const std::string& client)
{
    const std::string endpoints = scenario.Endpoints();
    if (endpoints == "all")
    {
        return scenario.topology.members;
    }
    if (endpoints != "local")
    {
        RefuseName(scenario, "client endpoints", endpoints, {"all", "auto", "local", "proxy"});
    }
    if (!Contains(scenario.topology.members, client))
    {
        Refuse(scenario,
               "client endpoints are \"local\", but there is no member on node " + client);
    }
    return {client};
}

ScenarioForm::Weights
Evenly(const std::vector<std::string>& members)
{
    ScenarioForm::Weights weights;
    for (const std::string& member : members)
    {
        weights[member] = 1;
    }
    return weights;
}

/// Give all calls to one candidate: the named one, or the first if there is no name.
ScenarioForm::Weights
AllTo(const Scenario& scenario,
      const std::string& setting,
      const std::string& name,
      const std::vector<std::string>& candidates)
{
    if (!name.empty() && !Contains(candidates, name))
    {
        RefuseName(scenario, setting, name, candidates);
    }
    return {{name.empty() ? candidates.at(0) : name, 1.0}};
}

/// The candidates that vote and are not away.
std::vector<std::string>
StillPresent(const ClosedFormInput& input, std::vector<std::string> candidates)
{
    std::erase_if(candidates, [&input](const auto& member) {
        return !Contains(input.members, member) || Contains(input.away, member);
    });
    return candidates;
}

/// @param earlier how many clients have connected to the client's proxy before it
ScenarioForm::Weights
ProxyWeights(const Scenario& scenario, const ClosedFormInput& input, std::size_t earlier)
{
    const ProxyConfig& proxy = *scenario.proxy;
    const auto& targets = proxy.targets.empty() ? scenario.topology.members : proxy.targets;
    const auto& policy = proxy.targetPolicy.name;
    const auto present = StillPresent(input, targets);
    if (present.empty())
    {
        return {};
    }
    if (policy == "leader")
    {
        return AllTo(
            scenario, "leader", Contains(present, input.leader) ? input.leader : "", present);
    }
    if (policy == "pinned")
    {
        const auto pinned = proxy.targetPolicy.settings.Find<std::string>("pinned_target");
        return AllTo(scenario, "pinned target", pinned.value_or(""), targets);
    }
    if (policy == "round-robin")
    {
        const auto connections = scenario.workload.connections;
        ScenarioForm::Weights weights;
        for (std::uint64_t i = 0; i < connections; ++i)
        {
            ++weights[present.at((earlier * connections + i) % present.size())];
        }
        return weights;
    }
    RefuseName(scenario, "target policy", policy, {"leader", "pinned", "round-robin"});
}

/// The endpoint that answers a client's status request first; the first of them if several do.
std::string
Nearest(const ClosedFormInput& input,
        const std::string& client,
        const std::vector<std::string>& endpoints)
{
    const auto time = [&](const std::string& member) {
        return MakeClosedForm(input, client, member, "serializable_range").Total();
    };
    return *std::min_element(
        endpoints.begin(), endpoints.end(), [&time](const auto& one, const auto& other) {
            return time(one) < time(other);
        });
}

bool
IsLeaderAware(const Scenario& scenario)
{
    return Contains({"leader-aware", "leader-aware-responses"}, scenario.client.balancer.name);
}

ScenarioForm::Weights
ClientWeights(const Scenario& scenario, const ClosedFormInput& input, const std::string& client)
{
    const std::vector<std::string> endpoints = Endpoints(scenario, client);
    const auto& [balancer, settings] = scenario.client.balancer;
    const auto present = StillPresent(input, endpoints);
    if (present.empty())
    {
        return {};
    }
    if (balancer == "round-robin" || IsLeaderAware(scenario))
    {
        return Evenly(present);
    }
    if (balancer == "nearest")
    {
        return {{Nearest(input, client, present), 1.0}};
    }
    if (balancer == "pick-first")
    {
        return AllTo(scenario, "endpoint", "", present);
    }
    if (balancer == "pinned")
    {
        const auto pinned = settings.Find<std::string>("pinned_endpoint");
        return AllTo(scenario, "pinned endpoint", pinned.value_or(""), endpoints);
    }
    RefuseName(scenario,
               "balancer",
               balancer,
               {"leader-aware",
                "leader-aware-responses",
                "nearest",
                "pick-first",
                "pinned",
                "round-robin"});
}

/// The proxy that a client uses; nothing if it talks to members itself.
std::optional<ProxyHop>
ProxyHopOf(const Scenario& scenario, const ScenarioFormOptions& options, const std::string& client)
{
    if (!ThroughProxy(scenario))
    {
        return std::nullopt;
    }
    const ProxyConfig& proxy = *scenario.proxy;
    if (proxy.listenAddress.size() > 1 && !options.condition)
    {
        Refuse(scenario,
               "the closed form does not cover clients that spread their requests over several "
               "proxies");
    }
    const bool own = proxy.OnApiServers() || Contains(proxy.listenAddress, client);
    return ProxyHop{
        own ? client : proxy.listenAddress.front(), proxy.cpuPerChunk, proxy.chunk, proxy.delay};
}

/// Add the weights and the forms of the next client.
void
AddClientsForms(ScenarioForm& form,
                const Scenario& scenario,
                const ScenarioFormOptions& options,
                const ClosedFormInput& input,
                const std::string& client)
{
    const auto hop = ProxyHopOf(scenario, options, client);
    const auto earlier = hop && !scenario.proxy->OnApiServers() ? form.weights.size() : 0;
    auto& weights = form.weights[client];
    weights = hop ? ProxyWeights(scenario, input, earlier) : ClientWeights(scenario, input, client);
    // Calls that are pinned to a member wait while it is away.
    std::erase_if(weights,
                  [&form](const auto& each) { return !Contains(form.members, each.first); });
    if (!hop && IsLeaderAware(scenario) && weights.contains(form.leader))
    {
        form.writeWeights[client] = {{form.leader, 1.0}};
    }
    const bool all = options.operation.empty();
    for (const std::string& operation : all ? OperationNames() : std::vector{options.operation})
    {
        for (const std::string& member : form.members)
        {
            if (all || options.condition || form.WeightsOf(client, operation).contains(member))
            {
                form.forms.push_back(
                    MakeClosedForm(input, client, member, operation, hop ? &*hop : nullptr));
            }
        }
    }
}

} // namespace

std::vector<std::string>
ClusterCondition::Present() const
{
    auto present = voters;
    std::erase_if(present, [this](const auto& voter) { return Contains(away, voter); });
    return present;
}

bool
ClusterCondition::CanLead(const std::string& member) const
{
    return CanLeadUnder({}, member);
}

bool
ClusterCondition::CanLeadUnder(const QuorumRule& quorum, const std::string& member) const
{
    const auto present = Present();
    return Contains(present, member) && quorum.CanCommit(present.size(), voters.size());
}

ScenarioForm
MakeScenarioForm(const Scenario& scenario, const ScenarioFormOptions& options)
{
    const auto condition = options.condition.value_or(ClusterCondition{scenario.topology.members});
    ScenarioForm form;
    form.scenario = scenario.name;
    form.accounting = options.accounting.value_or(scenario.accounting);
    form.leader = Leader(scenario, options);
    form.clients = scenario.ClientNodes();
    form.members = condition.Present();

    const ClosedFormInput input{
        .members = condition.voters,
        .leader = form.leader,
        .accounting = form.accounting,
        .member = [&scenario](const std::string& name) -> const MemberConfig& {
            return scenario.Member(name);
        },
        .keySize = scenario.workload.keySize,
        .valueSize = scenario.workload.valueSize,
        .delay = Delays(scenario, options.transmission),
        .away = condition.away,
        .slow = condition.slow,
        .tls = scenario.client.tls.value_or(false),
        .quorum = scenario.Quorum()};
    for (const std::string& client : form.clients)
    {
        AddClientsForms(form, scenario, options, input, client);
    }
    return form;
}

const ClosedForm&
ScenarioForm::Form(const std::string& client,
                   const std::string& member,
                   const std::string& operation) const
{
    for (const ClosedForm& form : forms)
    {
        if (form.client == client && form.member == member && form.operation == operation)
        {
            return form;
        }
    }
    throw std::invalid_argument("scenario \"" + scenario + "\" has no closed form of " + operation +
                                " from " + client + " through " + member);
}

const ScenarioForm::Weights&
ScenarioForm::WeightsOf(const std::string& client, const std::string& operation) const
{
    const auto writes = writeWeights.find(client);
    return IsWrite(operation) && writes != writeWeights.end() ? writes->second : weights.at(client);
}

double
ScenarioForm::Share(const std::string& client,
                    const std::string& member,
                    const std::string& operation) const
{
    const auto& ofClient = WeightsOf(client, operation);
    const auto own = ofClient.find(member);
    double calls = 0;
    for (const auto& [name, weight] : ofClient)
    {
        calls += weight;
    }
    return own == ofClient.end() ? 0 : own->second / calls;
}

double
ScenarioForm::MeanMilliseconds(const std::string& client, const std::string& operation) const
{
    double sum = 0;
    double calls = 0;
    for (const auto& [member, weight] : WeightsOf(client, operation))
    {
        sum += weight * Milliseconds(Form(client, member, operation).Total());
        calls += weight;
    }
    return calls > 0 ? sum / calls : 0;
}

double
ScenarioForm::MeanMilliseconds(const std::string& operation) const
{
    double sum = 0;
    for (const std::string& client : clients)
    {
        sum += MeanMilliseconds(client, operation);
    }
    return clients.empty() ? 0 : sum / static_cast<double>(clients.size());
}

double
Gain(const ScenarioForm& before, const ScenarioForm& after, const std::string& operation)
{
    const double divisor = after.MeanMilliseconds(operation);
    return divisor > 0 ? before.MeanMilliseconds(operation) / divisor : 0;
}

} // namespace etcdlab
