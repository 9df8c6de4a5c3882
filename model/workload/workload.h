// SPDX-License-Identifier: GPL-2.0-only
// The base class of workloads. A workload makes a client's requests.
//
// To add a workload, write one file with a class and its registration, like mix.cc.
#pragma once

#include "model/base/registry.h"
#include "model/etcd/store/requests.h"
#include "model/workload/request-record.h"
#include "model/workload/workload-config.h"

#include <functional>
#include <string>

namespace etcdlab
{

/// A request, and its name in results.
struct Operation
{
    std::string name;
    Request request;
};

class Workload
{
  public:
    static constexpr const char* KIND = "workload";

    virtual ~Workload() = default;

    virtual Operation Next() = 0;

    /// For a workload that sets its own order. The settings count, rate and concurrency then have
    /// no effect. First come `preload` requests, one after another, then `requests`. Without chains
    /// these start at the times that NextAt returns. With chains, each one waits for the answer to
    /// the one before it in its chain.
    struct Script
    {
        std::uint64_t preload = 0;
        std::uint64_t requests = 0;
        std::uint64_t chains = 0;
    };

    /// nullptr if the workload has none.
    virtual const Script* GetScript() const
    {
        return nullptr;
    }

    /// For a script without chains: when the next request is due, counted from the preload's end.
    virtual Duration NextAt() const
    {
        return Duration(0);
    }

    /// For a script with chains, like NextOf.
    virtual bool HasNext(std::uint64_t chain) const
    {
        (void)chain;
        return false;
    }

    virtual Operation NextOf(std::uint64_t chain)
    {
        (void)chain;
        return Next();
    }

    /// A request has been answered. Not called for failed requests.
    virtual void OnResponse(const Request& request, const Response& response)
    {
        (void)request;
        (void)response;
    }
};

/// The arguments for making a workload.
struct WorkloadContext
{
    WorkloadConfig config;
    std::uint64_t client = 0;       //!< number of the client, from 0
    std::function<double()> random; //!< uniform in [0, 1)
};

/// Make throws a SettingError if the settings do not fit together.
using WorkloadRegistry = Registry<Workload, const WorkloadContext&>;

/// How often a workload makes an operation, relative to others.
struct OperationWeight
{
    std::string name; //!< the setting has the same name
    double weight = 0;
};

/// The declaration of an operation's weight.
Setting WeightSetting(const char* operation,
                      double initial,
                      const char* help,
                      const char* source = "");

/// The weights of a workload's operations. @throws SettingError if none is above zero
std::vector<OperationWeight> WeightsOf(const Settings& own,
                                       const std::vector<std::string>& operations);

/// The operations that a workload of type "mix" makes. Of other types: none.
std::vector<std::string> MixedOperations(const WorkloadConfig& config);

/// Of all requests. It is 1 without such operations.
double ShareOfRarestOperation(const WorkloadConfig& config);

/// An operation drawn by weight. @param random uniform in [0, 1); not called for a single operation
const std::string& DrawOperation(const std::vector<OperationWeight>& weights,
                                 const std::function<double()>& random);

/// Check that etcd accepts requests of these sizes (v3_server.go: processInternalRaftRequestOnce).
/// @param put the workload makes puts
/// @param txn the workload makes transactions with a put
/// @throws SettingError if etcd would refuse one
void CheckRequestSize(const WorkloadConfig& config, bool put, bool txn);

} // namespace etcdlab
