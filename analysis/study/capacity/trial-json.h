// SPDX-License-Identifier: GPL-2.0-only
// A Trial as JSON, in which a worker process sends it.
#pragma once

#include "analysis/study/capacity/capacity.h"
#include "analysis/study/review/failure-run.h"

#include <nlohmann/json.hpp>

namespace etcdlab
{

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(LatencyStatistics, count, mean, p50, p90, p99, min, max)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Utilization, resource, at, share)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Warning, code, message)

} // namespace etcdlab

template <>
struct nlohmann::adl_serializer<etcdlab::study::CheckedValue>
{
    static void to_json(json& to, const etcdlab::study::CheckedValue& check)
    {
        to = {{"reading", check.reading ? json(*check.reading) : json()},
              {"isMet", check.isMet ? json(*check.isMet) : json()},
              {"runs", check.runs}};
    }

    static void from_json(const json& from, etcdlab::study::CheckedValue& check)
    {
        if (const auto& reading = from.at("reading"); !reading.is_null())
        {
            check.reading = reading.get<etcdlab::Reading>();
        }
        if (const auto& isMet = from.at("isMet"); !isMet.is_null())
        {
            check.isMet = isMet.get<bool>();
        }
        from.at("runs").get_to(check.runs);
    }
};

namespace etcdlab::study
{

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Trial,
                                   value,
                                   text,
                                   throughput,
                                   latency,
                                   sustained,
                                   checks,
                                   settled,
                                   busiest,
                                   leader,
                                   needsPackets,
                                   warnings,
                                   seconds,
                                   isLong,
                                   error)

} // namespace etcdlab::study
