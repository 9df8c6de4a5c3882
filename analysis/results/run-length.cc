// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/run-length.h"

#include "analysis/results/ending-early.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace etcdlab
{
namespace
{

// The limits keep a run below about a minute of CPU time.
constexpr double MOST_OF_ALL = 200'000;
constexpr double MOST_VALUE_BYTES = 200e6;
constexpr double MOST_SECONDS = 3600;
constexpr unsigned MOST_ATTEMPTS = 8;

/// Estimates of what is missing scatter. With this margin the next attempt usually suffices.
constexpr double MARGIN = 1.3;

/// Clients leave their warm-up at different times. They are measured together if the run is longer.
constexpr double TIMES_THE_WARMUP = 3;

/// A cluster whose requests fail has no steady state to wait for.
bool
HasFailures(const RunResult& result)
{
    constexpr std::ptrdiff_t ONE_IN = 100;
    const auto failed = std::ranges::count_if(
        result.requests, [](const auto& request) { return request.outcome != "ok"; });
    return failed * ONE_IN > std::ssize(result.requests);
}

} // namespace

RunLength::RunLength(const Scenario& scenario)
    : m_attempt(scenario),
      m_automatic(scenario.HasSteadyState() ? scenario.AutomaticLengths() : AutomaticConfig())
{
}

std::uint64_t
RunLength::WholeRounds(double requests) const
{
    const auto round = RequestsInRound(m_attempt) * m_attempt.workload.burst;
    return static_cast<std::uint64_t>(std::ceil(requests / static_cast<double>(round))) * round;
}

double
RunLength::MostRequests(const SteadyState& state) const
{
    const auto bytes =
        static_cast<double>(std::max<std::uint64_t>(1, m_attempt.workload.valueSize.bytes));
    return std::min({MOST_OF_ALL, MOST_VALUE_BYTES / bytes, MOST_SECONDS * state.throughput}) /
           static_cast<double>(m_attempt.ClientNodes().size());
}

bool
RunLength::Extend(const SteadyState& state, const RunResult& result)
{
    // A backlog may be that of the start-up, so overload must show in two attempts.
    const bool again = std::exchange(m_wasOverloaded, state.overload.has_value());
    if (m_automatic == AutomaticConfig() || ++m_attempts >= MOST_ATTEMPTS ||
        state.throughput == 0 || HasFailures(result) ||
        (state.overload && (again || state.overload->hopeless)))
    {
        return false;
    }
    auto& workload = m_attempt.workload;
    const auto& until = result.facts.until;
    const auto measured = static_cast<double>(until ? until->requests : workload.count);
    const auto warmup = static_cast<double>(workload.warmup);
    const bool unsteady = state.overload || state.drift != 0;
    const double factor = std::max({until ? state.ofUntil.Factor() : state.widest.Factor(),
                                    state.turnoverFactor,
                                    state.unsampledFactor,
                                    until ? 0 : TIMES_THE_WARMUP * warmup / measured,
                                    state.overload ? 6.0 : 0.0,
                                    unsteady || state.transient > 0 ? 2.0 : 0.0});
    const double most = MostRequests(state);
    const bool canGrow =
        m_automatic.count || (until && until->met && until->requests < workload.count);

    double longer = 0;
    if (m_automatic.warmup && state.transient > 0 && !state.overload &&
        (state.drift <= 0 || state.inSlowStart))
    {
        longer = warmup + MARGIN * static_cast<double>(state.transient);
    }
    else if (m_automatic.warmup && !canGrow && state.inSlowStart &&
             (unsteady || state.turnoverFactor > 1))
    {
        longer = std::max(4 * warmup,
                          workload.duration > Duration{0}
                              ? 0
                              : measured); // the run may be too short to show its transient
    }
    if (longer > 0 && longer < most / 2)
    {
        workload.warmup = WholeRounds(longer);
        return true;
    }
    const double wanted = measured * std::clamp(MARGIN * factor, 2.0, 8.0);
    if (!canGrow || factor <= 1 || (!until && most - warmup < MARGIN * measured))
    {
        return false;
    }
    if (until)
    {
        m_attempt.until->atLeast = WholeRounds(wanted);
    }
    else
    {
        workload.count = WholeRounds(std::min(wanted, most - warmup));
    }
    return true;
}

Scenario
WithLengthsOf(Scenario scenario, const Summary& run)
{
    if (scenario.HasSteadyState() && scenario.AutomaticLengths() != AutomaticConfig())
    {
        const auto clients = scenario.ClientNodes().size();
        scenario.workload.warmup = run.warmup / clients;
        if (scenario.workload.duration == Duration{0})
        {
            scenario.workload.count = (run.ok + run.failed) / clients;
            scenario.until.reset();
        }
        scenario.automatic.reset();
    }
    return scenario;
}

} // namespace etcdlab
