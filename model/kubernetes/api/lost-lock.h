// SPDX-License-Identifier: GPL-2.0-only
// The record of a component that could not renew its lock.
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
    bool operator==(const LostLock&) const = default;
};

} // namespace etcdlab::kube
