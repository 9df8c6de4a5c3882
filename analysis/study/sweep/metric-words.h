// SPDX-License-Identifier: GPL-2.0-only
// Says a sweep's metric in people's words.
#pragma once

#include "analysis/study/sweep/sweep-view.h"

#include <string>

namespace etcdlab
{

struct MetricWords
{
    /// A metric that has no words of its own is called by its column.
    explicit MetricWords(const SweepView& view);

    /// "120 ms"
    std::string Amount(double value) const;

    /// "120 to 710 ms"; one amount if both have the same three digits.
    std::string Span(double least, double most) const;

    std::string subject;  //!< with its verb: "A write takes", "wal_bytes is"
    std::string unit;     //!< may be empty
    std::string requests; //!< of a latency: "writes", "the slowest writes"; else empty
};

} // namespace etcdlab
