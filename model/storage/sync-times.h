// SPDX-License-Identifier: GPL-2.0-only
// How long a disk's syncs take, from a few quantiles.
#pragma once

#include "model/base/units.h"
#include "model/storage/disk-config.h"

#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace etcdlab
{

/**
 * A distribution with given quantiles, as fio prints them: "p50 1ms, p99 40ms". Between two of them
 * it is a power law, as the tails of disks are: one sync in a hundred takes the time of the 99th
 * percentile, one in fifty far less. Below the first one it falls to half of it; above the last one
 * it rises to twice that.
 */
class SyncTimes
{
  public:
    /// @throws std::invalid_argument if it is no such list, or does not ascend
    explicit SyncTimes(std::string_view text);

    /// @param share 0 to 1
    Duration At(double share) const;

    /// The last quantile that was given, such as 0.99. What lies above it is an assumption.
    double KnownShare() const
    {
        return m_points[m_points.size() - 2].first;
    }

    /// Whether only one quantile of the tail was given, so that the median is an assumption.
    bool LacksMedian() const
    {
        return m_points.size() == 3 && KnownShare() > 0.5;
    }

  private:
    std::vector<std::pair<double, double>> m_points; //!< share and logarithm of nanoseconds
};

/// The longest fsync of a disk, without its transfer time.
Duration LongestFsync(const DiskConfig& disk);

/// The text for quantiles. @param quantiles share and latency, ascending
std::string SyncTimesText(const std::vector<std::pair<double, Duration>>& quantiles);

} // namespace etcdlab
