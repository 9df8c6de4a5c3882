// SPDX-License-Identifier: GPL-2.0-only
// An etcd cluster and its clients on the nodes of a user's ns-3 program.
#pragma once

#include "helper/world.h"
#include "model/kubernetes/api-server/api-server-application.h"

#include <ns3/application-container.h>

#include <map>
#include <string>
#include <vector>

namespace etcdlab
{

/// A base class, so that the scenario exists before the World that refers to it.
struct ScenarioOfProgram
{
    Scenario described;
};

/**
 * A World whose network, applications and schedule come from a program instead of a scenario. Its
 * scenario describes the applications, and has no links. The program runs the simulator.
 *
 * The helpers add applications. Prepare connects them when the simulation starts, so that attributes
 * can be set until then.
 */
class ProgramWorld : private ScenarioOfProgram, public World
{
  public:
    ProgramWorld(Wan& nodes, Network& network, Accounting accounting);

    /// The helper that InstallMembers uses.
    EtcdClusterHelper& GetHelper();
    const std::vector<ns3::Ptr<EtcdMember>>& InstallMembers(const std::vector<std::string>& names);

    /// Whether it is one of this cluster's members or proxies.
    bool HasServer(const ns3::Ptr<ns3::Application>& application) const;

    /// Put a proxy, a client or an API server on a node. @param name of the node
    /// @throws InputError if it does not go together with those that are there
    void Add(const ns3::Ptr<ns3::Application>& application,
             const ns3::Ptr<ns3::Node>& node,
             const std::string& name,
             const ns3::ApplicationContainer& servers);

    /// @param fault its time is absolute
    void AddFault(FaultConfig fault);

    /// Call when the simulation starts. @throws InputError for invalid attributes or faults
    void Prepare();

    /// The scenario is complete, and observers can be added.
    void OnPrepared(Observers<>::Observer observer);

    /// Whether OnPrepared has been called.
    bool HasObservers() const
    {
        return m_prepared.AreThere();
    }

    /// The last client has finished, or the Kubernetes cluster's run has ended.
    void OnLoadEnded(Observers<>::Observer observer);

    /// End the load now, unless it has ended.
    void EndLoad();

    /// After the load: whether all clients have the same settings, and ran at about the same time.
    bool ClientsAreAlike() const;

    /// After the load: whether a member or a proxy started during it.
    bool HasLateServer() const;

    /// Of all KvClients, including the requests that have not ended.
    std::int64_t GetRequestsBegun() const
    {
        return m_requestsBegun;
    }

  private:
    /// A proxy, a client or an API server.
    struct Installed
    {
        ns3::Ptr<ns3::Application> application;
        std::string name;
        ns3::ApplicationContainer servers;
    };

    std::vector<Endpoint> EndpointsOf(const std::string& client) const override;
    std::vector<Endpoint> Endpoints(const ns3::ApplicationContainer& servers) const;
    void DescribeMembers();
    void DescribeClients();
    void DescribeApiServers();
    void AddStopsAsFaults();
    void SetUpProxies();
    void SetUpClients();
    void SetUpApiServers();
    void BeginKubernetesWhenReady();
    void Finish();

    std::vector<MemberConfig> m_configsAtInstall; //!< In the order of the members.
    std::vector<Installed> m_installedProxies;
    std::vector<Installed> m_installedClients; //!< KvClients or API servers.
    std::vector<ns3::Ptr<ApiServerApplication>> m_apiServers;
    Observers<> m_prepared;
    Observers<> m_loadEnded;
    std::size_t m_ownFaults = 0; //!< Those of AddFault. Stop times follow them.
    std::size_t m_clientsFinished = 0;
    std::int64_t m_requestsBegun = 0;
    bool m_hasEnded = false;
};

} // namespace etcdlab
