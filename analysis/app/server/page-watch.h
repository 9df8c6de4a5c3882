// SPDX-License-Identifier: GPL-2.0-only
// Follows the simulations that a question of the page needs.
#pragma once

#include "analysis/run/run-scenario.h"

#include <nlohmann/json.hpp>

#include <chrono>
#include <functional>
#include <memory>
#include <stdexcept>

namespace etcdlab::app
{

/// A question that takes too much. The message says how far it came, and what to do.
class LimitExceeded : public std::runtime_error
{
  public:
    using std::runtime_error::runtime_error;
};

/**
 * Tells the page how far its simulations are, at most four times a second, and ends them when they have taken
 * a minute in all, or when memory runs out. Only one may exist at a time.
 */
class PageWatch
{
  public:
    /// Gets what is known: `ended` and `total` requests, and what an answer adds.
    using Tell = std::function<void(const nlohmann::ordered_json&)>;
    /// What an answer can say of a run that goes on.
    using Figures = std::function<nlohmann::ordered_json(const RunSoFar&)>;

    explicit PageWatch(Tell tell, std::chrono::milliseconds limit = std::chrono::minutes(1));
    ~PageWatch();
    PageWatch(const PageWatch&) = delete;
    PageWatch& operator=(const PageWatch&) = delete;

    /// For RunWatch::look. It throws LimitExceeded. @param figures empty: the counts will do
    std::function<void(const RunSoFar&)> Look(Figures figures = {});

  private:
    using Clock = std::chrono::steady_clock;

    void Follow(const RunSoFar& run, const Figures& figures);
    void Show(const RunSoFar& run, const Figures& figures);

    Tell m_tell;
    Clock::duration m_limit;
    Clock::duration m_taken{0};
    Clock::time_point m_looked = Clock::now();
    Clock::duration m_next; //!< when to tell again, as m_taken
};

/// "120 of 300 requests have ended, after 54.2 s of simulated time"
std::string ProgressSummary(const RunSoFar& run);

/// What to say of a question for which memory does not suffice.
LimitExceeded TooLarge();

} // namespace etcdlab::app
