// SPDX-License-Identifier: GPL-2.0-only
// Shows the progress of a run in one line on the terminal.
#pragma once

#include <chrono>
#include <cstdint>
#include <string>

namespace etcdlab
{

/// The line is redrawn a few times a second, and removed when this object is destroyed. Nothing is
/// shown if standard error is no terminal.
class ProgressLine
{
  public:
    explicit ProgressLine(std::string title);
    ~ProgressLine();

    ProgressLine(const ProgressLine&) = delete;
    ProgressLine& operator=(const ProgressLine&) = delete;

    bool Wanted() const
    {
        return m_wanted;
    }

    void Show(std::uint64_t done, std::uint64_t total);
    /// What happens now, in words. It is drawn at once.
    void Show(const std::string& step);

  private:
    std::string m_title;
    bool m_wanted;
    bool m_shown = false;
    std::chrono::steady_clock::time_point m_last;
};

} // namespace etcdlab
