// SPDX-License-Identifier: GPL-2.0-only
#include "model/storage/disk-profile.h"

namespace etcdlab
{

namespace
{

using namespace std::chrono_literals;

DiskProfile
Profile(std::string name,
        std::string summary,
        std::string source,
        Duration syncMin,
        Duration syncMax,
        std::uint64_t bytesPerSecond)
{
    DiskConfig config{name, syncMin, syncMax, DataRate{8 * bytesPerSecond}};
    return {std::move(name), std::move(summary), std::move(source), config};
}

} // namespace

const std::vector<DiskProfile>&
DiskProfiles()
{
    static const std::vector<DiskProfile> profiles = {
        Profile("ideal",
                "writes and fsyncs take no time",
                "by definition; for checking results by hand",
                0ns,
                0ns,
                0),
        Profile("hdd",
                "7200 rpm hard disk, write cache off: fsync 4.2 to 16.7 ms, 160 MB/s",
                "disk geometry: half a rotation (4.2 ms) at best, a seek and a full rotation (8.4 "
                "+ 8.3 ms) at worst",
                4200us,
                16700us,
                160'000'000),
        Profile("ssd",
                "SATA SSD without power-loss protection: fsync 0.8 to 2.5 ms, 500 MB/s",
                "typical fio fdatasync percentiles of SATA drives; interface limit of SATA 6 Gb/s",
                800us,
                2500us,
                500'000'000),
        {"block-storage",
         "cloud block storage: fsync p50 1 ms, p99 6 ms, 125 MB/s",
         "cloud providers specify single-digit milliseconds, and 125 MB/s at no extra charge",
         {"block-storage", 0ns, 0ns, {1'000'000'000}, "p50 1ms, p90 2ms, p99 6ms, p99.9 20ms"}},
        Profile("nvme",
                "NVMe SSD with power-loss protection: fsync 0.02 to 0.15 ms, 2 GB/s",
                "typical fio fdatasync percentiles of data-centre NVMe drives",
                20us,
                150us,
                2'000'000'000),
        Profile("reference-rig",
                "the disk of the reference cluster used for validation: fsync 0.5 to 1.5 ms",
                "scenarios/reference/etcd-3.4.23-seed-links.json, disk.fdatasync_ms; bandwidth not "
                "measured",
                500us,
                1500us,
                0),
    };
    return profiles;
}

} // namespace etcdlab
