// SPDX-License-Identifier: GPL-2.0-only
#include "model/base/cpu-profile.h"

namespace etcdlab
{

namespace
{

CpuConfig
Ideal()
{
    CpuConfig config;
    config.profile = "ideal";
    config.cores = 2;
    config.request = config.message = config.apply = Duration{0};
    return config;
}

} // namespace

const std::vector<CpuProfile>&
CpuProfiles()
{
    static const std::vector<CpuProfile> profiles = {
        {"ideal",
         "requests, Raft messages and applies take no CPU time",
         "by definition; for checking results by hand",
         Ideal()},
        {"server",
         "4 cores of a cloud server; the costs depend on load, sizes, watchers and TLS",
         "measured with etcd 3.5.16 (scenarios/reference/etcd-3.5.16-cpu.json)",
         CpuConfig{}}};
    return profiles;
}

} // namespace etcdlab
