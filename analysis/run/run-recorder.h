// SPDX-License-Identifier: GPL-2.0-only
// Fills the log of a run.
#pragma once

#include "analysis/run/member-recorder.h"

#include <map>
#include <unordered_map>
#include <utility>
#include <vector>

namespace etcdlab
{

/// Follows a world, and keeps what the log's limit allows. It does not change the course of the run.
class RunRecorder
{
  public:
    /// Make it before the world runs. Both must outlive it.
    /// @param world was made with the log's messages
    RunRecorder(World& world, RunLog& log);
    ~RunRecorder();
    RunRecorder(const RunRecorder&) = delete;
    RunRecorder& operator=(const RunRecorder&) = delete;

    /// Call when World::Run has returned.
    void EndLoad();

    /// Add to the log what may still change: missing messages, waiting requests, faults, the end.
    void Update();

  private:
    void FollowWork();
    void FollowRequests();
    void FollowDrops(EtcdMember& member);
    void OpenWindow();
    /// Ends the window when it is full.
    void Count(std::size_t messages);
    bool InWindow(Duration start, Duration end) const;
    /// @return whether to log it
    bool Arrives(const LoggedMessage& entry);
    bool KeepsRaft(const LoggedMessage& entry);
    Duration DueAt(const LoggedMessage& entry) const;
    void UpdateMissing();

    World& m_world;
    RunLog& m_log;
    MemberRecorder m_members;
    Window m_window{Duration::max(), Duration::max()}; //!< max: not yet
    std::size_t m_counted = 0;                         //!< messages in the window
    std::size_t m_landmarks = 0;                       //!< messages outside of it
    std::vector<MissingMessage> m_dropped;             //!< by their senders
    /// Calls before the window whose answers may come in it, by connection and HTTP/2 stream.
    std::map<std::pair<std::uint32_t, std::uint32_t>, LoggedMessage> m_unanswered;
    /// The last arrival of each call that no member has taken yet.
    std::unordered_map<const Message*, LoggedCall*> m_untaken;
    std::unordered_map<const void*, RequestRecord> m_waiting; //!< by call
    std::uint64_t m_begun = 0;                                //!< requests
    Duration m_lastCause{0}; //!< when last a request began, or a fault struck or healed
    Duration m_lastEnd{0};   //!< of a request
    bool m_ended = false;
};

} // namespace etcdlab
