// SPDX-License-Identifier: GPL-2.0-only
// How many voters must agree.
#pragma once

#include <cstddef>

namespace etcdlab
{

/// Raft's rule: a quorum is a majority of the voters. The model, the formulas and the analyses all
/// ask here, so that they cannot disagree. Each function takes the number of voters in the
/// configuration, whether they run or not.
struct QuorumRule
{
    static constexpr std::size_t Size(std::size_t voters)
    {
        return voters / 2 + 1;
    }

    /// How many other voters a leader or a candidate needs.
    static constexpr std::size_t Others(std::size_t voters)
    {
        return Size(voters) - 1;
    }

    /// How many voters may fail. There must be at least one voter.
    static constexpr std::size_t Tolerated(std::size_t voters)
    {
        return voters - Size(voters);
    }

    static constexpr bool IsMet(std::size_t votes, std::size_t voters)
    {
        return votes >= Size(voters);
    }
};

} // namespace etcdlab
