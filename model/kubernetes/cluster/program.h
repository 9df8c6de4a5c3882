// SPDX-License-Identifier: GPL-2.0-only
// The code that runs in a container, as far as it uses the API.
#pragma once

#include "model/kubernetes/api/api-client.h"
#include "model/kubernetes/cluster/informer.h"

#include <functional>
#include <map>
#include <memory>
#include <string>

namespace etcdlab::kube
{

/// The code of one container; a new one each time it starts.
class Program
{
  public:
    virtual ~Program() = default;

    /// The container runs. @param ended call it once with the exit code if the code ends by itself
    virtual void Start(std::function<void(int exitCode)> ended) = 0;

    /// Stop and send no more requests. The program is destroyed soon after.
    virtual void Stop() = 0;
};

/// What a program is given.
struct ProgramContext
{
    std::unique_ptr<ApiClient> client; //!< its own, named after the program
    ObjectPtr pod;                     //!< as the kubelet knows it
    ContainerSpec container;
    Random random;
};

using ProgramFactory = std::function<std::unique_ptr<Program>(ProgramContext context)>;

/// Programs by the name that ContainerSpec::program gives.
using ProgramTable = std::map<std::string, ProgramFactory>;

} // namespace etcdlab::kube
