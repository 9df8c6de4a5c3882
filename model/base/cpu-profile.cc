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
         "4 cores; 0.14 ms per request, 0.08 ms per Raft message, 0.018 ms per applied entry",
         "fitted to 20,980 puts/s from 1000 clients (etcd issue 12232) and to etcd's published "
         "benchmark",
         CpuConfig{}}};
    return profiles;
}

} // namespace etcdlab
