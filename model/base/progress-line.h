// SPDX-License-Identifier: GPL-2.0-only
// Shows the progress of long work on standard error.
#pragma once

#include <cstdint>
#include <string>

namespace etcdlab
{

/// On a terminal, the line is redrawn a few times a second, and removed when this object is destroyed.
class ProgressLine
{
  public:
    /// Let this process, but not its workers, also write to a pipe or a file: a line every few seconds.
    static void AlsoWithoutTerminal();

    explicit ProgressLine(std::string title);
    ~ProgressLine();

    ProgressLine(const ProgressLine&) = delete;
    ProgressLine& operator=(const ProgressLine&) = delete;

    /// Whether it may ever show anything.
    bool Wanted() const;

    /// Whether enough time has passed since any line was shown.
    bool IsDue() const;

    /// Show a count of requests, if that is due.
    /// @param total 0 if it is unknown
    /// @param stage is put in front of the count
    void Show(std::uint64_t done, std::uint64_t total, const std::string& stage = "");

    /// Show a text at once, after a bar on a terminal. @param share of the work that is done
    void ShowShare(double share, const std::string& text);

    /// Show the present step on a terminal.
    void Show(const std::string& step);

  private:
    void Write(const std::string& text);

    std::string m_title;
    bool m_isTerminal;
    bool m_shown = false;
};

} // namespace etcdlab
