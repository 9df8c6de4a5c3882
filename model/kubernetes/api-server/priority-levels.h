// SPDX-License-Identifier: GPL-2.0-only
// API Priority and Fairness: how many requests an API server works on at once, and which wait.
#pragma once

#include "model/kubernetes/api/api-client.h"
#include "model/kubernetes/api/cluster-history.h"
#include "model/kubernetes/connection/api-frames.h"
#include "model/kubernetes/task.h"

#include <deque>
#include <functional>
#include <map>
#include <string_view>
#include <vector>

namespace etcdlab::kube
{

/**
 * The default priority levels (apiserver pkg/apis/flowcontrol/bootstrap/default.go). Every request
 * takes one seat until its response is ready, and flows that wait for a seat take turns. Every 10 s,
 * the seats are divided again in proportion to demand (apf_controller.go:updateBorrowingLocked).
 */
class PriorityLevels
{
  public:
    /// Called once. If the request is admitted, it holds a seat until Release.
    using Verdict = std::function<void(bool admitted)>;

    /// @param use counts the queueing, and must outlive this object
    PriorityLevels(std::uint64_t seats, bool borrows, std::map<std::string, QueuedRequests>& use);
    PriorityLevels(const PriorityLevels&) = delete;
    PriorityLevels& operator=(const PriorityLevels&) = delete;

    /// The number of a request's level. The user must not be exempt.
    std::size_t LevelOf(UserKind user, const ApiCall& call) const;

    /// @param flow the user's name, which must stay valid
    /// @param patience how long the request may wait
    void Admit(std::size_t level, std::string_view flow, Duration patience, Verdict verdict);
    void Release(std::size_t level);

    /// Stands for a level in Release.
    static constexpr std::size_t EXEMPT = SIZE_MAX;

    /// Count an exempt request, whose seat the levels may lack until Release.
    void AdmitExempt();

    /// Count a rejection. @return the Retry-After for it.
    Duration NoteRejection(std::size_t level);

    /// The number of seats that a level has now.
    int Limit(std::size_t level) const
    {
        return m_levels[level].limit;
    }

  private:
    struct Waiting
    {
        Duration since;
        Duration until;
        Verdict verdict;
    };

    struct Level
    {
        int nominal = 0;
        int least = 0; //!< What it never lends.
        int limit = 0;
        int executing = 0;
        int waiting = 0;
        std::map<std::string_view, std::deque<Waiting>> flows = {};
        std::deque<std::string_view> turns = {}; //!< The keys of `flows`.
        // The demand for seats since the last adjustment.
        Duration changed{0};
        int peak = 0;
        double sum = 0;     //!< Integrated over time, in seconds.
        double squares = 0; //!< Likewise.
        double smoothed = 0;

        // In whole seconds.
        std::map<std::int64_t, std::int64_t> rejections = {};
        std::int64_t retryAfter = 1;
        std::int64_t lastDoubled = 0;
    };

    static void Integrate(Level& level);
    void Dispatch(std::size_t number);
    void Decide(std::size_t number, const Waiting& request, bool admitted);
    Task<> RejectLate();
    Task<> Adjust();
    void DivideSeats();

    bool m_borrows;
    std::map<std::string, QueuedRequests>& m_use;
    std::vector<Level> m_levels;
    int m_seats = 0; //!< The sum of the nominal seats, including those of the level catch-all.
    int m_exempt = 0;
    int m_exemptPeak = 0; //!< Since the last adjustment.
    bool m_rejecting = false;
    Tasks m_tasks;
};

} // namespace etcdlab::kube
