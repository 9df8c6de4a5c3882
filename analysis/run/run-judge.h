// SPDX-License-Identifier: GPL-2.0-only
// Judges a run: checks what the clients of a world saw.
#pragma once

#include "analysis/check/clusters.h"
#include "analysis/results/outcomes.h"
#include "helper/world.h"

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace etcdlab
{

/// Records what clients see during a run, and judges it afterwards. Make it before the world runs.
/// The world must outlive it.
class RunJudge
{
  public:
    explicit RunJudge(World& world);
    RunJudge(const RunJudge&) = delete;
    RunJudge& operator=(const RunJudge&) = delete;

    /**
     * Call when the faults and the load are over. Simulates until all running members have
     * applied the same entries. Until then an acknowledged write may still be on its way.
     *
     * @return false if members still differ after two minutes; the judgement is valid nevertheless
     * @throws raft::InvariantViolation
     */
    bool Settle();

    check::Judgement Judge() const;

    const check::History& GetHistory() const
    {
        return m_history;
    }

    /// Add to the outcomes of a run what the checks found, and what became of changes of members.
    void Complete(Outcomes& outcomes, const check::Judgement& judgement) const;

  private:
    /// A client's watch. It can go on in another cluster, where it has a log of its own.
    struct Watch
    {
        std::map<std::size_t, check::WatchLog> logs; //!< by cluster
        std::size_t cluster = 0;                     //!< that it was last in
        std::optional<Revision>
            resumes; //!< it asks for what happened from here on, and has no answer yet
    };

    void Record(std::uint64_t client,
                const RequestRecord& record,
                const Request& request,
                const KvReply* answer);
    void Follow(Watch& watch, const std::string& name, const WatchNews& news) const;
    std::size_t ClusterOf(const std::string& member) const;
    const EtcdMember& Furthest() const;
    bool IsSettled() const;
    std::vector<check::ClusterLog> Clusters() const;
    void AddStores(std::vector<check::ClusterLog>& clusters) const;
    void AddOperations(std::vector<check::ClusterLog>& clusters) const;

    World& m_world;
    check::History m_history;
    std::map<std::pair<std::uint64_t, std::uint64_t>, Watch> m_watches; //!< by client and number
};

} // namespace etcdlab
