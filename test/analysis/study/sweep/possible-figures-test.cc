// SPDX-License-Identifier: GPL-2.0-only
// Which metrics a run may lack, and which are mistakes in the plan.
#include "analysis/study/sweep/possible-figures.h"
#include "test/analysis/study/sweep/sweep-fixture.h"

namespace etcdlab::study
{

namespace
{

/// Three members at the first point, five at the second, which also has a metric.
std::string
Objection(const std::string& path)
{
    const auto sweep = MakeSweep("", R"([{"list": [
        {"topology.members": 3},
        {"topology.members": 5, "metrics": ["disk"], "topology.sites": {"fra": ["e1", "api"]}}]}])");
    return PossibleMetrics(sweep).Objection(FigurePath(path));
}

TEST(PossibleFigures, ARunMayLackWhatAnotherOneHas)
{
    for (const char* path : {"/latency_ms/linearizable_range/all/mean",
                             "/latency_ms/Txn-create/e5/p99",
                             "/latency_with_timeouts_ms/txn/max",
                             "/members/e4/wal_bytes",
                             "/members/e1/site",
                             "/links/e1/e5/ip_bytes",
                             "/traffic/sites/fra/fra/price",
                             "/traffic/price_per_million_requests",
                             "/failures/etcdserver: too many requests",
                             "/metrics/disk/e1",
                             "/kubernetes/wall_s",
                             "/kubernetes/releases/shop/phases/hooks/duration_s",
                             "/outcomes/serializable_reads/e2/stale",
                             "/outcomes/elections",
                             "/outcomes/leaders/3/end_ms",
                             "/outcomes/writes_lost",
                             "/faults/0/start_ms",
                             "members.csv/member=e5/wal_bytes/max",
                             "requests.csv/operation=txn/client=api/latency_ms/p99",
                             "etcd-requests.csv/origin=kubelet/latency_ms/mean",
                             "pods.csv/running/last"})
    {
        EXPECT_EQ(Objection(path), "") << path;
    }
}

TEST(PossibleFigures, WhatNoRunHasIsAMistakeAndTheNearestNameIsSaid)
{
    const std::pair<const char*, const char*> mistakes[] = {
        {"/latency_ms/putt/all/mean",
         R"(unknown key "putt": did you mean "put"? Known: put, txn, )"},
        {"/latency_ms/linearisable_range/all/mean", R"(: did you mean "linearizable_range"?)"},
        {"/latency_ms/put/all/meen", R"(unknown key "meen": did you mean "mean"?)"},
        {"/latency_ms/put/e6/mean", R"(unknown key "e6": did you mean "e1"? Known: api, e1, )"},
        {"/latency_ms/put/all",
         "expected a single value, found several: count, max, mean, min, p50"},
        {"/latency_ms/put/all/mean/ms",
         R"(expected the path to end at a value, found the further key "ms")"},
        {"/outcome/elections", R"(unknown key "outcome": did you mean "outcomes"?)"},
        {"/outcomes/leaders/first/end_ms", "expected a list index, found"},
        {"/metrics/cpu/e1", R"(expected one of the scenario's "metrics": unknown key "cpu")"},
        {"members.csv/member=e5/wal_byte/max", R"(unknown column "wal_byte": did you mean)"},
        {"members.csv/member=e7/wal_bytes/max", R"(unknown member "e7": did you mean "e1"?)"},
        {"members.csv/leader/last", R"(expected a column of numbers, found "leader")"},
        {"member.csv/wal_bytes/max", R"(unknown table "member.csv": did you mean "members.csv"?)"}};
    for (const auto& [path, objection] : mistakes)
    {
        EXPECT_NE(Objection(path).find(objection), std::string::npos)
            << path << ": " << Objection(path);
    }
}

} // namespace

} // namespace etcdlab::study
