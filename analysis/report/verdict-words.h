// SPDX-License-Identifier: GPL-2.0-only
// The verdict on some variants in words, for `compare`, `sweep`, `plot`, reports and the web app.
#pragma once

#include "analysis/results/numbers/headline.h"
#include "analysis/study/metrics/verdict.h"

#include <optional>
#include <string>
#include <vector>

namespace etcdlab::report
{

struct ComparisonAnswer
{
    Headline headline = {};
    std::string brief = {}; //!< Without numbers: "with the proxy, writes are faster".
    std::vector<std::size_t> unbeaten = {};
    std::optional<study::MetricInfo> metric = {}; //!< The first one that the headline names.
    bool needsSeeds = false; //!< Whether it names a difference that may be chance.
    study::Verdict::Kind kind = study::Verdict::NO_DIFFERENCE; //!< Of the pair that it describes.
};

/// Of two variants, it describes the winner, or else the second. Of more, it names those that are
/// unbeaten. Of one, it gives the first metric that is not zero.
ComparisonAnswer AnswerComparison(const std::vector<study::Contender>& all,
                                  const study::DecidingMetric& by = {});

} // namespace etcdlab::report
