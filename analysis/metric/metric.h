// SPDX-License-Identifier: GPL-2.0-only
// Metrics: additional figures that a run computes. Scenarios ask for them by name, in `metrics`.
//
// To add one, write a file with a class and its registration, like busy.cc. See README.md here.
#pragma once

#include "analysis/results/run-log.h"
#include "analysis/results/run-result.h"
#include "model/base/registry.h"
#include "model/workload/request-record.h"

#include <string>
#include <vector>

namespace etcdlab
{

/// What a metric knows when it is made.
struct MetricContext
{
    std::vector<std::string> nodes;
    std::vector<std::string> members; //!< also those that may join
};

/// Gets the events of a run, from when the clients begin (see World) until the last request ends.
class Metric
{
  public:
    static constexpr const char* KIND = "metric";

    virtual ~Metric() = default;

    /// A member starts to sync its log.
    virtual void OnSync(const LoggedSync&) {}

    /// A member, a proxy or an API server has work for a CPU core.
    virtual void OnWork(const LoggedWork&) {}

    /// Called after the run for each request, with the warm-up's, in the order of their starts.
    virtual void OnRequest(const RequestRecord&) {}

    /// The figures. @param time how long the metric got events
    virtual MetricValues Finish(Duration time) = 0;
};

using MetricRegistry = Registry<Metric, const MetricContext&>;

} // namespace etcdlab
