// SPDX-License-Identifier: GPL-2.0-only
// Notices when the machine stands still.
#pragma once

#include "model/base/units.h"

#include <atomic>
#include <filesystem>
#include <functional>
#include <thread>

namespace etcdlab::real
{

/**
 * A thread that sleeps 50 ms and makes a probe, over and over. A round that takes much longer than the
 * quickest one has waited for a processor or for the probe, and so have the real programs.
 */
class StallWatch
{
  public:
    using Probe = std::function<void()>;

    /// Begin to watch.
    explicit StallWatch(const Probe& probe);
    ~StallWatch();
    StallWatch(const StallWatch&) = delete;
    StallWatch& operator=(const StallWatch&) = delete;

    /// End. @return the share of the time in which the machine stood still
    double Stop();

  private:
    void Watch(const Probe& probe);

    std::atomic<bool> m_stopped = false;
    double m_share = 0;
    std::thread m_thread;
};

/// A probe of the disk that has this file: it writes a byte and syncs it.
StallWatch::Probe FsyncProbe(const std::filesystem::path& file);

} // namespace etcdlab::real
