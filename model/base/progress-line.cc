// SPDX-License-Identifier: GPL-2.0-only
#include "model/base/progress-line.h"

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <unistd.h>

namespace etcdlab
{

namespace
{

// Wall-clock time only decides when a line is drawn. The simulation does not see it.
using Clock = std::chrono::steady_clock;

constexpr std::chrono::milliseconds REDRAW_INTERVAL{200};
constexpr std::chrono::seconds PIPE_INTERVAL{5};
constexpr std::size_t BAR_CHARACTERS = 24;

// These are shared, so that a search of many short runs shows its progress like one long run.
Clock::time_point g_lastLine = Clock::now();
pid_t g_pipeWriter = 0;

} // namespace

void
ProgressLine::AlsoWithoutTerminal()
{
    g_pipeWriter = ::getpid();
}

ProgressLine::ProgressLine(std::string title)
    : m_title(std::move(title)),
      m_isTerminal(::isatty(STDERR_FILENO) != 0)
{
}

ProgressLine::~ProgressLine()
{
    if (m_shown && m_isTerminal)
    {
        std::fputs("\r\033[K", stderr);
    }
}

bool
ProgressLine::Wanted() const
{
    return m_isTerminal || g_pipeWriter == ::getpid();
}

bool
ProgressLine::IsDue() const
{
    return Clock::now() - g_lastLine >= (m_isTerminal ? REDRAW_INTERVAL : PIPE_INTERVAL) &&
           Wanted();
}

void
ProgressLine::Show(std::uint64_t done, std::uint64_t total, const std::string& stage)
{
    if (!IsDue())
    {
        return;
    }
    if (total < std::max<std::uint64_t>(done, 1))
    {
        Write(stage + std::to_string(done) + " requests");
        return;
    }
    ShowShare(static_cast<double>(done) / static_cast<double>(total),
              stage + std::to_string(100 * done / total) + " %, " + std::to_string(done) + " of " +
                  std::to_string(total) + " requests");
}

void
ProgressLine::ShowShare(double share, const std::string& text)
{
    std::string bar(static_cast<std::size_t>(share * BAR_CHARACTERS), '#');
    bar.resize(BAR_CHARACTERS, '.');
    Write(m_isTerminal ? "[" + bar + "] " + text : text);
}

void
ProgressLine::Show(const std::string& step)
{
    if (m_isTerminal)
    {
        Write(step);
    }
}

void
ProgressLine::Write(const std::string& text)
{
    g_lastLine = Clock::now();
    m_shown = true;
    std::fprintf(
        stderr, m_isTerminal ? "\r\033[K%s: %s" : "%s: %s\n", m_title.c_str(), text.c_str());
    std::fflush(stderr);
}

} // namespace etcdlab
