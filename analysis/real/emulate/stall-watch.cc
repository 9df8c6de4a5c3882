// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/emulate/stall-watch.h"

#include "analysis/real/emulate/host.h"

#include <algorithm>
#include <fcntl.h>
#include <memory>
#include <unistd.h>
#include <vector>

namespace etcdlab::real
{

StallWatch::StallWatch(const Probe& probe)
    : m_thread([this, probe] { Watch(probe); })
{
}

StallWatch::~StallWatch()
{
    Stop();
}

double
StallWatch::Stop()
{
    if (!m_stopped.exchange(true))
    {
        m_thread.join();
    }
    return m_share;
}

void
StallWatch::Watch(const Probe& probe)
{
    using Clock = std::chrono::steady_clock;
    constexpr std::chrono::milliseconds PAUSE(50);
    // What an ordinary machine's scheduler and disk vary by: this time, or so many of its probes.
    constexpr std::chrono::milliseconds ORDINARY(20);
    constexpr int PROBES = 5;
    const auto begin = Clock::now();
    auto last = begin;
    std::vector<Duration> waits;
    do
    {
        std::this_thread::sleep_for(PAUSE);
        probe();
        const auto now = Clock::now();
        waits.emplace_back(now - last - PAUSE);
        last = now;
    } while (!m_stopped);
    const auto quickest = *std::min_element(waits.begin(), waits.end());
    Duration stalled{0};
    for (const auto wait : waits)
    {
        stalled += wait > std::max<Duration>(ORDINARY, PROBES * quickest) ? wait : Duration(0);
    }
    m_share = ToSeconds(stalled) / ToSeconds(last - begin);
}

StallWatch::Probe
FsyncProbe(const std::filesystem::path& file)
{
    const auto opened =
        std::make_shared<OwnedDescriptor>(open(file.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, 0600));
    return [opened] {
        if (pwrite(opened->Number(), "x", 1, 0) == 1)
        {
            fdatasync(opened->Number());
        }
    };
}

} // namespace etcdlab::real
