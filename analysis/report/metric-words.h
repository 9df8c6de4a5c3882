// SPDX-License-Identifier: GPL-2.0-only
// The values of metrics as text, for sentences and for tables.
#pragma once

#include "analysis/study/metrics/verdict.h"

#include <string>

namespace etcdlab::report
{

/// "134 ms", "1.45 ± 0.21 s": three digits, and the interval if it shows in them.
std::string AmountText(const study::MetricInfo& metric, double value, double halfWidth = 0);

/// "120 to 710 ms"; one amount if both look the same.
std::string AmountSpan(const study::MetricInfo& metric, double least, double most);

/// "Mean write latency is 134 ms", without a full stop.
std::string MetricSentence(const study::MetricInfo& metric, const std::string& amount);

/// The mean over the runs, for a table: "134 ± 2 ms", "from 10 s on", or a dash if none has the metric.
std::string MetricCell(const study::MetricInfo& metric, const study::Runs& runs);

/// The same after a metric's clause: "134 ms", "the whole time from 10 s on".
std::string MetricValue(const study::MetricInfo& metric, const study::Runs& runs);

/// If a variant has faults, the label and the clause say which part of the run the metric describes.
study::MetricInfo AsShownWith(study::MetricInfo metric, const std::vector<study::Contender>& all);

/// For IsInScope.
std::vector<const study::Runs*> RunsOfAll(const std::vector<study::Contender>& all);

} // namespace etcdlab::report
