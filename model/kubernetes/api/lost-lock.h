// SPDX-License-Identifier: GPL-2.0-only
// The record of a time in which no instance of a component held its lease and worked.
#pragma once

#include "model/base/units.h"

#include <string>

namespace etcdlab::kube
{

/// Nobody did the component's work from `start` to `end`.
struct LostLock
{
    std::string component; //!< "kube-scheduler" or "kube-controller-manager"
    Duration start{0};
    Duration end{0};       //!< if it was not regained: the end of the run
    bool regained = false; //!< by a new process
    std::string node = {}; //!< of the instance that held the lease
    std::string successor = {};
    bool renewalFailed = true; //!< false: its node stopped
    bool operator==(const LostLock&) const = default;
};

} // namespace etcdlab::kube
