// SPDX-License-Identifier: GPL-2.0-only
// The parts of ApiServer that end with its process. Its source files share them.
#pragma once

#include "model/kubernetes/api-server/api-listener.h"
#include "model/kubernetes/api-server/api-server-loops.h"
#include "model/kubernetes/api-server/api-server.h"
#include "model/kubernetes/api-server/bootstrap.h"
#include "model/kubernetes/api-server/definition-controllers.h"
#include "model/kubernetes/api-server/priority-levels.h"

#include <map>
#include <memory>
#include <vector>

namespace etcdlab::kube
{

struct ApiServer::Process
{
    Process(const EtcdAccess& access, ClusterData& data)
        : serviceIps(
              access, data.objects, "serviceips", [&data] { return data.serviceIps.Bytes(); }),
          // No service here has a node port, so this value does not grow.
          nodePorts(access, data.objects, "servicenodeports", [] { return 80U; })
    {
    }

    RangeAllocator serviceIps;
    RangeAllocator nodePorts;
    std::map<const ResourceType*, Resource> resources; //!< its order must not matter
    std::vector<const ResourceType*> built;            //!< the same types, in the order of building
    std::unique_ptr<Admission> admission;
    std::unique_ptr<LeaseManager> eventLeases;
    std::unique_ptr<ApiServerLoops> loops;
    std::unique_ptr<DefinitionControllers> definitions;
    std::unique_ptr<Bootstrap> bootstrap;
    std::unique_ptr<PriorityLevels> levels; //!< null if the version has none
    std::unique_ptr<ApiListener> listener;  //!< null until it is connected to etcd
    bool started = false;
    Lifetime life;
    Tasks tasks;
};

} // namespace etcdlab::kube
