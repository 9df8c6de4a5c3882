// SPDX-License-Identifier: GPL-2.0-only
// A run in a process of its own, which sends back its figures or the reason why there are none.
#pragma once

#include "analysis/process/worker-pool.h"

#include <nlohmann/json.hpp>

#include <functional>
#include <string>

namespace etcdlab
{

struct TriedRun
{
    nlohmann::ordered_json figures = {}; //!< what the run returned
    std::string failure = {};            //!< why it returned nothing; empty: it did
    bool violated = false;               //!< whether the reason is a broken promise of Raft or etcd

    /// @throws Violation, RunError if there are no figures. The message begins with `label`
    void ThrowFailure(const std::string& label) const;
};

/// In the child: the run's figures or its failure, for ReadTriedRun.
std::string TryRun(const std::function<nlohmann::ordered_json()>& run);

/// In the parent. The failure may also be that of the process.
TriedRun ReadTriedRun(const TaskResult& result);

} // namespace etcdlab
