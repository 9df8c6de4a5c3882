// SPDX-License-Identifier: GPL-2.0-only
// Whether clientv3 tries a failed call again.
#pragma once

#include "model/transport/grpc/grpc-connection.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>

namespace etcdlab
{

/**
 * The decision of clientv3's unary retry interceptor (etcd 3.4.23 clientv3/retry_interceptor.go,
 * retry.go). It has no state and no time of its own.
 *
 * After Unavailable, a repeatable call (Range; not a Txn, even if it only reads) is always tried
 * again. Another call is tried again only if it was certainly not sent, which clientv3 tells by two
 * texts of its balancer. Here calls wait for a connection (FailFast=false), so these texts do not
 * occur, and such a call is not tried again. After DeadlineExceeded or Canceled, any call is tried
 * again if its own context is still alive.
 */
class RetryPolicy
{
  public:
    static constexpr std::uint32_t MAX_ATTEMPTS = 100; //!< options.go:defaultUnaryMaxRetries
    static constexpr Duration WAIT{25'000'000};        //!< options.go:defaultBackoffWaitBetween
    static constexpr double JITTER = 0.10;             //!< options.go:defaultBackoffJitterFraction

    /// @param endpoints number of the client's endpoints
    /// @param random uniform in [0, 1)
    RetryPolicy(std::size_t endpoints, std::function<double()> random);

    /// Decides after a failed attempt of a call whose context is still alive.
    /// @param attempts number of the failed attempt, from 1
    /// @return the wait before the next attempt; nothing if there is none
    std::optional<Duration> Next(std::uint32_t attempts,
                                 bool repeatable,
                                 GrpcCode code,
                                 std::string_view error) const;

  private:
    std::size_t m_quorum;
    std::function<double()> m_random;
};

} // namespace etcdlab
