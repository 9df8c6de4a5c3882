// SPDX-License-Identifier: GPL-2.0-only
// What a real member's log tells about its cluster.
#pragma once

#include "model/base/units.h"
#include "model/kubernetes/api/request-log.h"

#include <chrono>
#include <cstdint>
#include <string>
#include <vector>

namespace etcdlab::real
{

/// A member follows another leader, or none.
struct LeaderNews
{
    std::chrono::system_clock::time_point time;
    std::string leader; //!< its id, in hexadecimal digits; empty: none
    std::uint64_t term = 0;
    bool operator==(const LeaderNews&) const = default;
};

/// A call that a member has answered. Members tell of all with --log-level=debug.
struct AnsweredCall
{
    std::chrono::system_clock::time_point start;
    Duration took{0};
    std::string from;               //!< an address, without the port
    std::string method;             //!< "Range", "Txn" …
    std::string content;            //!< the request as text, without its values
    std::int64_t requestBytes = 0;  //!< -1: not told, like the next two
    std::int64_t responseBytes = 0; //!< 0: it failed
    std::int64_t keys = 0;          //!< in the answer
};

/// Reads the lines that etcd 3.4 to 3.7 write with --logger=zap.
class MemberLog
{
  public:
    /// Take another line. What is not known is skipped.
    void Add(const std::string& line);

    /// The member's id, in hexadecimal digits; empty until it is known.
    const std::string& Id() const
    {
        return m_id;
    }

    /// Whether clients were served since the last start.
    bool ServesClients() const
    {
        return m_serves;
    }

    const std::vector<LeaderNews>& News() const
    {
        return m_news;
    }

    const std::vector<AnsweredCall>& Calls() const
    {
        return m_calls;
    }

    /// The last error; empty if there was none.
    const std::string& Error() const
    {
        return m_error;
    }

    /// The process was started again.
    void Restart();

  private:
    std::string m_id;
    std::string m_error;
    bool m_serves = false;
    std::vector<LeaderNews> m_news;
    std::vector<AnsweredCall> m_calls;
};

/**
 * What an API server has asked for. Its origin is "client" if one of these requests to the API server
 * was about its key at that time, else "control plane".
 *
 * @param start of the call at the member, in the run's time
 * @param trip from the API server to the member and back. The member does not see it, so it is added
 */
kube::EtcdRequest EtcdRequestOf(const AnsweredCall& call,
                                Duration start,
                                Duration trip,
                                const std::vector<kube::ApiRequest>& asked);

} // namespace etcdlab::real
