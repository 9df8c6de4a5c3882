// SPDX-License-Identifier: GPL-2.0-only
// When a gRPC client pings a silent connection, and when it gives the connection up.
#pragma once

#include "model/base/units.h"

#include <optional>

namespace etcdlab
{

/// grpc-go's keepalive.ClientParameters, with PermitWithoutStream false.
struct KeepaliveOptions
{
    Duration time{0};    //!< ping after so much silence; 0: never
    Duration timeout{0}; //!< close after so much more silence
};

/**
 * The keepalive of grpc-go 1.27 (internal/transport/http2_client.go:keepalive). The caller runs the
 * timer, and Fire says what to do. It sleeps while no call is under way. The next call wakes it,
 * and it pings at once.
 */
class KeepaliveTimer
{
  public:
    struct Action
    {
        bool ping = false;
        bool close = false;
        std::optional<Duration> wait; //!< until Fire is due again
    };

    KeepaliveTimer(KeepaliveOptions options, Duration now);

    /// Something came from the other side.
    void Read(Duration now);
    /// @param active whether calls are under way
    Action Fire(Duration now, bool active);
    /// A call is made. Does nothing unless the timer sleeps.
    Action Wake();

  private:
    Action Ping();

    KeepaliveOptions m_options;
    Duration m_lastRead;
    Duration m_seen; //!< the last read that Fire has noticed
    Duration m_timeoutLeft{0};
    bool m_outstanding = false; //!< a ping was sent since m_seen
    bool m_asleep = false;
};

} // namespace etcdlab
