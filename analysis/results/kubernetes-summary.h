// SPDX-License-Identifier: GPL-2.0-only
// The part of summary.json about a Kubernetes cluster.
#pragma once

#include "analysis/results/availability.h"
#include "analysis/results/json-node.h"
#include "analysis/results/run-result.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace etcdlab
{

/// The requests to etcd that a component caused.
struct OriginTraffic
{
    std::uint64_t reads = 0;         //!< Range
    std::uint64_t writes = 0;        //!< Txn
    std::uint64_t others = 0;        //!< LeaseGrant, Status, Compact
    std::uint64_t requestBytes = 0;  //!< protobuf
    std::uint64_t responseBytes = 0; //!< protobuf; without watches
    bool operator==(const OriginTraffic&) const = default;
};

/// A summary of a Kubernetes cluster. Times count from the begin of the run.
struct KubernetesSummary
{
    /// From the begin to the end of the last release. Empty without releases, or if one failed.
    std::optional<Duration> wall;
    std::vector<kube::ReleaseResult> releases;
    std::map<std::string, OriginTraffic> origins;
    std::vector<std::pair<std::string, std::uint64_t>> connections; //!< to each member at the end
    std::uint64_t watches = 0;
    std::map<std::string, std::uint64_t> pods; //!< at the end, by phase; only phases with any
    std::vector<kube::LostLock> lostLocks = {};
    std::optional<Availability> availability = {}; //!< Older results have none.
    /// In ms, of the API calls that write, in a run without faults. It may be FAILED_LATENCY.
    std::optional<double> apiWriteP99 = {};
    bool operator==(const KubernetesSummary&) const = default;
};

/// An API server's request to etcd as one of the run's requests. @param client its node
RequestRecord RecordOf(const kube::EtcdRequest& request, const std::string& client);

KubernetesSummary MakeKubernetesSummary(const KubernetesResult& result);

/// A text for terminals: a line for each release, with its longest phases.
std::string ReleasesText(const KubernetesSummary& summary);

/// When no instance of a component held its lease, from the start of the load.
std::vector<Window> IdleTimes(const KubernetesSummary& cluster, std::string_view component);

} // namespace etcdlab
