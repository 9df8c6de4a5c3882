// SPDX-License-Identifier: GPL-2.0-only
// Shows the progress of many runs.
#pragma once

#include "model/base/progress-line.h"

#include <chrono>
#include <cstdint>
#include <string>

namespace etcdlab::study
{

/// A ProgressLine with the rate, and the time that is left.
class BatchProgress
{
  public:
    /// @param before how many runs ended in earlier sessions; they do not count for this one's rate
    /// @param things what is counted
    BatchProgress(std::string title, std::uint64_t before, std::string things = "runs");

    void Show(std::uint64_t ended, std::uint64_t known, std::uint64_t failed);

  private:
    using Clock = std::chrono::steady_clock;

    std::string m_things;
    std::uint64_t m_before;
    ProgressLine m_line;
    Clock::time_point m_start;
};

/// "12 %, 512 of 4000 runs, 104.2/s, 0:34 left, 3 failed"
/// @param elapsed seconds since the session began
std::string ProgressText(std::uint64_t ended,
                         std::uint64_t known,
                         std::uint64_t before,
                         std::uint64_t failed,
                         double elapsed,
                         const std::string& things = "runs");

} // namespace etcdlab::study
