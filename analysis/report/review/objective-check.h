// SPDX-License-Identifier: GPL-2.0-only
// Checks objectives against the runs of `run` and `compare`.
#pragma once

#include "analysis/report/parts.h"
#include "analysis/study/compare/comparison.h"
#include "analysis/study/review/percentile.h"

namespace etcdlab::report
{

struct ObjectiveCheck
{
    bool isMet = true;         //!< Whether some side meets all.
    std::string sentence = {}; //!< Like the rest, it is empty without objectives.
    Part table = {};
    nlohmann::ordered_json sides = {}; //!< For --json.

    void AddTo(Document& document) const;
    void AddTo(nlohmann::ordered_json& json) const;
};

/// See study::CheckObjective. An objective that is not checked is not met.
ObjectiveCheck CheckObjectives(const std::vector<study::Objective>& objectives,
                               const std::vector<study::Side>& sides,
                               const study::Repeater& repeater = {});

} // namespace etcdlab::report
