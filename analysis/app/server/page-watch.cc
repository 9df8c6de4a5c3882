// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/app/server/page-watch.h"

#include "analysis/output/text.h"

#include <algorithm>
#include <memory>
#include <new>
#include <utility>

namespace etcdlab::app
{

namespace
{

using namespace std::chrono_literals;

constexpr auto BETWEEN_PARTS = 250ms;
/// Showing takes at most a tenth of the time.
constexpr int PART_TO_SHOW = 10;
/// A longer silence counts as this much: the computer or the page slept, and simulated nothing.
constexpr auto LONGEST_STEP = 2s;

/// Is given back when memory runs out. The simulation then goes on until it can be ended in good order.
std::unique_ptr<char[]> reserve;
constexpr std::size_t RESERVE = 64'000'000;

void
GiveReserveBack()
{
    if (!reserve)
    {
        throw std::bad_alloc();
    }
    reserve.reset();
}

/// What makes a scenario's run shorter.
std::string
Advice(const Scenario& scenario)
{
    return fmt::format("Shorten the run ({}){}, or save the scenario and use `etcdlab run`, which "
                       "has no such limit.",
                       scenario.kubernetes ? "kubernetes.duration" : "workload.count",
                       scenario.transport == "message" ? "" : ", use the transport \"message\"");
}

} // namespace

std::string
ProgressSummary(const RunSoFar& run)
{
    return fmt::format("{}{} requests completed in {} of simulated time",
                       run.ended,
                       run.total > 0 ? " of " + std::to_string(run.total) : "",
                       output::SecondsText(run.time, 1));
}

LimitExceeded
TooLarge()
{
    return LimitExceeded(
        "This simulation needs more memory than the web app can use. Make the scenario smaller, or "
        "save it and use `etcdlab run`, which has no such limit.");
}

PageWatch::PageWatch(Tell tell, std::chrono::milliseconds limit)
    : m_tell(std::move(tell)),
      m_limit(limit),
      m_next(BETWEEN_PARTS)
{
    reserve = std::make_unique_for_overwrite<char[]>(RESERVE);
    std::set_new_handler(GiveReserveBack);
}

PageWatch::~PageWatch()
{
    std::set_new_handler(nullptr);
    reserve.reset();
}

std::function<void(const RunSoFar&)>
PageWatch::Look(Figures figures)
{
    return [this, figures = std::move(figures)](const RunSoFar& run) { Follow(run, figures); };
}

void
PageWatch::Follow(const RunSoFar& run, const Figures& figures)
{
    const auto now = Clock::now();
    m_taken += std::min<Clock::duration>(now - std::exchange(m_looked, now), LONGEST_STEP);
    if (!reserve)
    {
        throw LimitExceeded(fmt::format("The simulation ran out of memory: {}. {}",
                                        ProgressSummary(run),
                                        Advice(run.scenario)));
    }
    if (m_taken >= m_limit)
    {
        Show(run, figures);
        const auto seconds = std::chrono::duration<double>(m_limit).count();
        throw LimitExceeded(fmt::format("The simulation was stopped after {} s: {}. {}",
                                        TrimmedNumber(seconds, 1),
                                        ProgressSummary(run),
                                        Advice(run.scenario)));
    }
    if (m_taken >= m_next)
    {
        Show(run, figures);
        const auto cost = Clock::now() - now;
        m_next = m_taken + std::max<Clock::duration>(BETWEEN_PARTS, PART_TO_SHOW * cost);
    }
}

void
PageWatch::Show(const RunSoFar& run, const Figures& figures)
{
    if (m_tell)
    {
        auto known = figures ? figures(run) : nlohmann::ordered_json::object();
        known["ended"] = run.ended;
        known["total"] = run.total;
        m_tell(known);
    }
}

} // namespace etcdlab::app
