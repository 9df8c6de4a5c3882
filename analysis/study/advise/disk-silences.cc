// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/advise/disk-silences.h"

#include "model/storage/disk.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <vector>

namespace etcdlab
{

namespace
{

using namespace std::chrono_literals;

/// A disk's syncs by their length, each with its share. The longer they are, the finer the shares, down to one
/// in a hundred million.
std::vector<std::pair<Duration, double>>
SharesOf(const DiskConfig& disk)
{
    constexpr int TO_A_TENTH = 20;
    constexpr int TENTHS = 8;
    std::vector<std::pair<Duration, double>> shares;
    double above = 1;
    for (int i = 1; i <= TENTHS * TO_A_TENTH; ++i)
    {
        const double next =
            i == TENTHS * TO_A_TENTH ? 0 : std::pow(0.1, static_cast<double>(i) / TO_A_TENTH);
        shares.emplace_back(SyncTimeOf(disk, 1 - (above + next) / 2), above - next);
        above = next;
    }
    return shares;
}

} // namespace

Duration
SyncTimeOf(const DiskConfig& disk, double share)
{
    return Disk(disk, [share] { return share; }).Write(0ns, 0, true);
}

SilenceWatch
SilencesOfDisk(const DiskConfig& disk, const SyncRates& syncs, Duration shortest)
{
    constexpr Duration STEP = 1ms;
    std::map<Duration, double> rates; // a second, by length
    const auto add = [&](Duration length, double rate) {
        if (length >= shortest)
        {
            rates[length / STEP * STEP] += rate;
        }
    };
    const auto shares = SharesOf(disk);
    for (const auto& [own, share] : shares)
    {
        add(own, syncs.log * share);
    }
    const auto longest = shares.back().first;
    for (const auto& [other, share] : shares)
    {
        if (syncs.log == 0 || other + longest < shortest)
        {
            continue;
        }
        // Writes come evenly spaced: the next one after any part of the time between two.
        constexpr int PARTS = 8;
        for (int part = 0; part < PARTS; ++part)
        {
            const Duration wait(std::llround(1e9 / syncs.log * (part + 0.5) / PARTS));
            for (const auto& [own, ownShare] : shares)
            {
                if (wait < other)
                {
                    add(other - wait + own, syncs.others * share * ownShare / PARTS);
                }
            }
        }
    }
    SilenceWatch watch{1s, {}};
    for (const auto& [length, rate] : rates)
    {
        watch.silences.push_back({length, rate});
    }
    return watch;
}

} // namespace etcdlab
