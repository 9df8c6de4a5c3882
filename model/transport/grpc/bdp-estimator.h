// SPDX-License-Identifier: GPL-2.0-only
// gRPC's estimate of a connection's bandwidth-delay product, by which gRPC sizes its windows.
#pragma once

#include "model/base/units.h"

#include <cstdint>
#include <optional>

namespace etcdlab
{

/**
 * Follows grpc-go 1.26 internal/transport/bdp_estimator.go. The receiver of DATA sends a ping
 * whenever none is outstanding. It counts the bytes that come until the acknowledgement. This
 * sample is at most 1.5 times the real product. The estimate becomes twice the sample if two
 * conditions hold: the sample is at least 0.66 of the estimate, and its bandwidth is the highest
 * ever seen on the connection.
 *
 * Because of the second condition, windows stay small when a connection's path was short and
 * becomes long. At the longer round-trip time, it never reaches its old bandwidth again.
 */
class BdpEstimator
{
  public:
    static constexpr std::uint32_t INITIAL = 65'535;
    static constexpr std::uint32_t LIMIT = 16U << 20;

    BdpEstimator() = default;

    /// For servers that do not estimate: the windows keep this size, and there are no pings.
    explicit BdpEstimator(std::uint32_t window)
        : m_estimate(window),
          m_estimates(false)
    {
    }

    /// DATA came. @return whether to send a ping now
    bool Add(std::uint32_t bytes, Duration now);

    /// The ping was acknowledged. @return the new size of both windows, if the estimate has grown
    std::optional<std::uint32_t> Acknowledged(Duration now);

    std::uint32_t Estimate() const;

  private:
    std::uint32_t m_estimate = INITIAL; //!< bytes
    bool m_estimates = true;
    std::uint32_t m_sample = 0; //!< bytes since the outstanding ping
    std::uint32_t m_pings = 0;
    Duration m_sentAt{0};
    double m_rtt = 0;          //!< seconds, smoothed
    double m_maxBandwidth = 0; //!< bytes per second
    bool m_outstanding = false;
};

} // namespace etcdlab
