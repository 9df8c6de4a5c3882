// SPDX-License-Identifier: GPL-2.0-only
// The number of pods in each phase over time.
#pragma once

#include "model/base/units.h"

#include <array>
#include <string>
#include <string_view>
#include <vector>

namespace etcdlab::kube
{

/// kubectl's STATUS, refined by what a pod waits for.
enum class DisplayPhase
{
    WAITING,             //!< the scheduler has not looked at it
    PENDING,             //!< it fits nowhere, or its kubelet has not reported anything yet
    CONTAINER_CREATING,  //!< its kubelet prepares volumes, sandbox and images
    RUNNING,             //!< all its containers run, ready or not
    COMPLETED,           //!< a container has exited with 0 and will start again
    ERROR,               //!< a container has failed and will start again
    CRASH_LOOP_BACK_OFF, //!< a container waits before it starts again
    SUCCEEDED,
    FAILED,
    TERMINATING, //!< it is being deleted
    UNKNOWN      //!< its node is lost
};

inline constexpr std::array<std::string_view, 11> DISPLAY_PHASES = {"waiting",
                                                                    "pending",
                                                                    "container_creating",
                                                                    "running",
                                                                    "completed",
                                                                    "error",
                                                                    "crash_loop_back_off",
                                                                    "succeeded",
                                                                    "failed",
                                                                    "terminating",
                                                                    "unknown"};

/// The number of pods in each phase from `time` on, in the order of DisplayPhase.
struct PodCounts
{
    Duration time{0};
    std::array<int, DISPLAY_PHASES.size()> pods{};
};

} // namespace etcdlab::kube
