// SPDX-License-Identifier: GPL-2.0-only
// Runs that are made by hand, for the tests of sentences and reports.
#pragma once

#include "analysis/report/run/reported-run.h"
#include "analysis/results/outages/inferred-timelines.h"
#include "analysis/results/outages/request-gaps.h"

#include <functional>

namespace etcdlab
{

/// Three members, of which e1 leads. Put i begins at i/10 s, and goes to the members in turn.
struct MadeRun : RunResult
{
    /// @param ms what put i takes
    explicit MadeRun(
        const std::function<int(int)>& ms = [](int) { return 4; }, int count = 100)
    {
        facts.scenario = "mine";
        facts.version = ETCDLAB_VERSION;
        facts.leader = "e1";
        facts.members = {{.name = "e1"}, {.name = "e2"}, {.name = "e3"}};
        for (int i = 0; i < count; ++i)
        {
            auto& put = requests.emplace_back();
            put.number = i + 1;
            put.start = std::chrono::milliseconds(100 * i);
            put.end = put.start + std::chrono::milliseconds(ms(i));
            put.operation = "put";
            put.client = "api";
            put.member = facts.members[i % 3].name;
            facts.simulatedTime = std::max(facts.simulatedTime, put.end);
        }
        facts.outcomes.emplace().reigns = {{"e1", {Duration{0}, facts.simulatedTime}}};
    }

    /// Puts `first` to `end` - 1 fail after `wait`.
    MadeRun& Fail(int first, int end, Duration wait)
    {
        for (int i = first; i < end; ++i)
        {
            requests[i].end = requests[i].start + wait;
            requests[i].outcome = "etcdserver: request timed out";
        }
        facts.outcomes->writes = FindGaps(requests, IsWrite, DEFAULT_DEADLINE);
        facts.timelines = InferTimelines(facts, {});
        return *this;
    }

    MadeRun& Strike(const FaultRecord& fault, const std::vector<std::string>& members = {})
    {
        facts.faults.push_back({fault, {}, members.empty() ? std::vector{fault.target} : members});
        return *this;
    }

    report::ReportedRun Reported(const std::string& name = "mine", std::uint64_t seed = 1) const
    {
        report::ReportedRun run;
        run.summary = MakeSummary(*this);
        run.summary.facts.scenario = run.source = name;
        run.summary.facts.seed = seed;
        run.requests = requests;
        return run;
    }
};

} // namespace etcdlab
