// SPDX-License-Identifier: GPL-2.0-only
// The values, cells and runs of a review in words.
#pragma once

#include "analysis/study/review/scorecard.h"

namespace etcdlab::report
{

/// "1.6 s", "6 of 7", "until repair". A survival is rounded down, so that only all of them are 100 %.
std::string ScoreText(const study::MetricInfo& metric, const Reading& reading);

/// The same with its range, if it has one: "8.2 to 64 ms". A dash if it has no value.
std::string ScoreText(const study::MetricInfo& metric, const study::ScoreValue& value);

/// "<= 5 s", "all 7"
std::string ObjectiveText(const study::Objective& objective);

/// "site ams is lost and link bru-mad is cut"
std::string FailuresClause(const study::ReviewedLayout& layout, const study::FailureSet& failures);

/// " while ams1 leads". A leader policy may replace a run's first leader before the failure.
std::string LeaderClause(const study::ReviewedLayout& layout, const std::string& first);

struct CellWords
{
    std::string outcome; //!< Its symbol and colour: "lost", "cut", "outage", "none" or "empty".
    std::string text;
    std::string brief = text; //!< For a terminal.
    std::string note = {};
};

CellWords WordsOfCell(const study::ReviewedLayout& layout, const study::MatrixCell& cell);

/// What happened in a run: to the quorum, commits, API servers, Kubernetes and latency.
std::string EffectSentences(const study::ReviewTrial& trial);

} // namespace etcdlab::report
