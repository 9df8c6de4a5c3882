// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/emulate/stall-watch.h"

#include <gtest/gtest.h>

#include <future>

namespace etcdlab::real
{
namespace
{

using namespace std::chrono_literals;

TEST(StallWatch, NoticesADiskThatStandsStill)
{
    // Four rounds of 50 ms, of which one waits for 600 ms: three quarters of the time, or more on a busy machine.
    std::promise<void> done;
    int probes = 0;
    StallWatch watch([&] {
        std::this_thread::sleep_for(++probes == 2 ? 600ms : 0ms);
        if (probes == 4)
        {
            done.set_value();
        }
    });
    done.get_future().wait();
    const auto share = watch.Stop();
    EXPECT_GT(share, 0.6);
    EXPECT_LT(share, 1);
}

} // namespace
} // namespace etcdlab::real
