// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/batch/progress.h"

#include "analysis/results/numbers/text.h"

#include <algorithm>
#include <cmath>
#include <fmt/core.h>

namespace etcdlab::study
{

namespace
{

/// "0:34", "27:45:00"
std::string
ClockText(double seconds)
{
    const auto whole = std::llround(seconds);
    return whole >= 3600 ? fmt::format("{}:{:02}:{:02}", whole / 3600, whole / 60 % 60, whole % 60)
                         : fmt::format("{}:{:02}", whole / 60, whole % 60);
}

} // namespace

BatchProgress::BatchProgress(std::string title, std::uint64_t before, std::string things)
    : m_things(std::move(things)),
      m_before(before),
      m_line(std::move(title)),
      m_start(Clock::now())
{
}

void
BatchProgress::Show(std::uint64_t ended, std::uint64_t known, std::uint64_t failed)
{
    if (m_line.IsDue())
    {
        const std::chrono::duration<double> elapsed = Clock::now() - m_start;
        m_line.ShowShare(known == 0 ? 1 : static_cast<double>(ended) / static_cast<double>(known),
                         ProgressText(ended, known, m_before, failed, elapsed.count(), m_things));
    }
}

std::string
ProgressText(std::uint64_t ended,
             std::uint64_t known,
             std::uint64_t before,
             std::uint64_t failed,
             double elapsed,
             const std::string& things)
{
    const auto percent = known == 0 ? 100 : 100 * ended / known;
    std::string text = std::to_string(percent) + " %, " + std::to_string(ended) + " of " +
                       std::to_string(known) + " " + things;
    if (ended > before && elapsed > 0)
    {
        const double rate = static_cast<double>(ended - before) / elapsed;
        const auto shown = TrimmedNumber(rate, 1);
        text += (shown == "0" ? "" : ", " + shown + "/s") + ", " +
                ClockText(static_cast<double>(known - std::min(ended, known)) / rate) + " left";
    }
    else
    {
        text += ", after " + ClockText(elapsed);
    }
    return failed == 0 ? text : text + ", " + std::to_string(failed) + " failed";
}

} // namespace etcdlab::study
