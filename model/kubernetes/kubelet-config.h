// SPDX-License-Identifier: GPL-2.0-only
// The settings of kubelets.
#pragma once

#include "model/base/knob.h"
#include "model/base/units.h"

#include <chrono>
#include <cstdint>
#include <optional>

namespace etcdlab::kube
{

/// Defaults of Kubernetes 1.20 (pkg/kubelet/apis/config/v1beta1/defaults.go), where it has one.
struct KubeletConfig
{
    Duration leaseRenewal = std::chrono::seconds(10);
    bool nodeStatus = true;
    Duration statusUpdate = std::chrono::seconds(10);
    Duration statusReport = std::chrono::minutes(5);
    Duration relist = std::chrono::seconds(1);
    Duration volumes = std::chrono::milliseconds(300);
    Duration sandbox = std::chrono::milliseconds(200);
    Duration stop = std::chrono::milliseconds(500);
    Duration startSpread = std::chrono::seconds(10);
    bool serializeImagePulls = true;
    // Unset: as in the version of Kubernetes.
    std::optional<double> apiRate;
    std::optional<std::uint64_t> apiBurst;
    std::optional<double> eventRate;
    std::optional<std::uint64_t> eventBurst;
    auto operator<=>(const KubeletConfig&) const = default;
};

template <class Visitor>
void
Describe(Visitor& v, KubeletConfig& c)
{
    constexpr double HOUR = 3600e9;
    v.Field("lease_renewal",
            c.leaseRenewal,
            {.help = "Interval between renewals of the node's lease",
             .source = "a quarter of nodeLeaseDurationSeconds",
             .min = 1e6,
             .max = HOUR});
    v.Field(
        "node_status",
        c.nodeStatus,
        {.help =
             "Whether the kubelet updates its node's status. If false, it only renews the lease"});
    v.Field("status_update",
            c.statusUpdate,
            {.help = "Interval at which the kubelet checks the node's status for changes",
             .source = "nodeStatusUpdateFrequency",
             .min = 1e6,
             .max = HOUR});
    v.Field(
        "status_report",
        c.statusReport,
        {.help =
             "Interval at which the kubelet writes the node's status even if it has not changed",
         .source = "nodeStatusReportFrequency",
         .min = 1e6,
         .max = 86400e9});
    v.Field("relist",
            c.relist,
            {.help = "Interval at which the kubelet relists its containers to detect changes",
             .source = "kubelet.go plegRelistPeriod",
             .min = 1e6,
             .max = HOUR});
    v.Field("volumes",
            c.volumes,
            {.help = "Time until the kubelet sees that a new pod's volumes are mounted",
             .source = "volume_manager.go podAttachAndMountRetryInterval",
             .max = HOUR});
    v.Field("sandbox",
            c.sandbox,
            {.help = "Time to create a pod's sandbox. The default is an assumption", .max = HOUR});
    v.Field(
        "stop",
        c.stop,
        {.help = "Time that containers take to stop when asked to. The default is an assumption",
         .max = HOUR});
    v.Field(
        "start_spread",
        c.startSpread,
        {.help = "Length of the period over which the kubelets' start times are spread at random",
         .max = HOUR});
    v.Field("serialize_image_pulls",
            c.serializeImagePulls,
            {.help = "Whether images are pulled one at a time", .source = "serializeImagePulls"});
    v.Field("api_rate",
            c.apiRate,
            {.help = "Rate limit of the kubelet's API requests. If null, the default of the "
                     "Kubernetes version applies",
             .source = "kubeAPIQPS",
             .min = 0.01,
             .max = 1e6,
             .unit = "/s"});
    v.Field("api_burst",
            c.apiBurst,
            {.help = "Burst size of the kubelet's API rate limit. If null, the default of the "
                     "Kubernetes version applies",
             .source = "kubeAPIBurst",
             .min = 1,
             .max = 1e6});
    v.Field("event_rate",
            c.eventRate,
            {.help = "Rate limit of the events that the kubelet records. If null, the default of "
                     "the Kubernetes version applies",
             .source = "eventRecordQPS",
             .min = 0.01,
             .max = 1e6,
             .unit = "/s"});
    v.Field("event_burst",
            c.eventBurst,
            {.help = "Burst size of the event rate limit. If null, the default of the Kubernetes "
                     "version applies",
             .source = "eventBurst",
             .min = 1,
             .max = 1e6});
}

} // namespace etcdlab::kube
