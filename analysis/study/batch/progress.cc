// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/batch/progress.h"

#include "analysis/results/numbers/text.h"

#include <algorithm>
#include <cmath>

namespace etcdlab::study
{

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
        const auto left = static_cast<std::uint64_t>(
            std::round(static_cast<double>(known - std::min(ended, known)) / rate));
        const auto two = [](std::uint64_t number) {
            return (number < 10 ? "0" : "") + std::to_string(number);
        };
        text += ", " + TrimmedNumber(rate, 1) + "/s, " +
                (left >= 3600 ? std::to_string(left / 3600) + ":" : "") +
                (left >= 3600 ? two(left / 60 % 60) : std::to_string(left / 60)) + ":" +
                two(left % 60) + " left";
    }
    return failed == 0 ? text : text + ", " + std::to_string(failed) + " failed";
}

} // namespace etcdlab::study
