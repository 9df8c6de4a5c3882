// SPDX-License-Identifier: GPL-2.0-only
// etcdlab ladder as people use it: a request message by message, a run as a trace.
#include "test/system/program-fixture.h"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>
#include <cstdio>
#include <iterator>
#include <map>
#include <regex>
#include <set>
#include <sstream>
#include <string>
#include <utility>
#include <vector>

namespace
{

using etcdlab::Contents;

using Program = etcdlab::ProgramFixture;

TEST_F(Program, LadderShowsAPutThroughAFollower)
{
    // Through e1: 125 ms there, 150 to the leader, 160 for its quorum with e3, 150 for the notice, 125 back.
    const auto run =
        Run("ladder SCENARIOS/baseline.json --request slowest --svg ladder.svg --trace trace.json "
            "--set workload.count=6 --set workload.warmup=0");
    ASSERT_EQ(run.code, 0) << run.err;
    std::vector<std::string> names;
    std::vector<double> arrivals;
    std::istringstream lines(run.out);
    for (std::string line; std::getline(lines, line);)
    {
        double sent = 0;
        double arrived = 0;
        const auto comma = line.find(", ");
        if (std::sscanf(line.c_str(), "%lf %lf", &sent, &arrived) == 2 &&
            comma != std::string::npos)
        {
            names.push_back(line.substr(line.find_last_of(' ', comma - 1) + 1,
                                        comma - line.find_last_of(' ', comma - 1) - 1));
            arrivals.push_back(arrived);
        }
    }
    const auto arrival = [&](const std::string& name) {
        const auto found = std::find(names.begin(), names.end(), name);
        return found == names.end() ? -1
                                    : arrivals[static_cast<std::size_t>(found - names.begin())];
    };
    EXPECT_NEAR(arrival("/etcdserverpb.KV/Put"), 125, 0.1) << run.out;
    EXPECT_NEAR(arrival("MsgProp"), 275, 0.1) << run.out;
    EXPECT_NEAR(arrival("response"), 710, 0.1) << run.out;
    EXPECT_NE(run.out.find("MsgAppResp, has"), std::string::npos) << run.out;
    EXPECT_EQ(run.out.find("Heartbeat"), std::string::npos) << run.out;
    EXPECT_EQ(Contents(m_directory / "ladder.svg").substr(0, 5), "<svg ");
    const auto trace = nlohmann::json::parse(Contents(m_directory / "trace.json"));
    EXPECT_GT(trace["traceEvents"].size(), 100U);
    const auto beyond = Run("ladder SCENARIOS/baseline.json --request 7 --set workload.count=6 "
                            "--set workload.warmup=0");
    EXPECT_EQ(beyond.code, 2);
    EXPECT_NE(beyond.err.find("--request: there is no request 7: the run has 6 requests\n"),
              std::string::npos)
        << beyond.err;
    EXPECT_EQ(Run("ladder SCENARIOS/baseline.json --request 0").code, 2);
}

TEST_F(Program, LadderKeepsAPutApartFromOthersUnderWay)
{
    // Three puts begin at once, through e1, e2, which leads, and e3. That through e1 takes longest, as above, and what the others send is
    // none of its business: their entries come to the leader after 25 and 55 + 80 ms.
    const auto run = Run("ladder SCENARIOS/baseline.json --request slowest "
                         "--set workload.concurrency=3 --set workload.count=3 "
                         "--set workload.warmup=0");
    ASSERT_EQ(run.code, 0) << run.err;
    std::vector<std::string> arrivals;
    const std::regex rung(
        "^ *[0-9.]+ +([0-9]+)\\.[0-9]+ .* (/\\S+|Msg\\w+|fsync|response)(, .*)?$");
    std::istringstream lines(run.out);
    for (std::string line; std::getline(lines, line);)
    {
        std::smatch found;
        if (std::regex_match(line, found, rung))
        {
            arrivals.push_back(found[1].str() + " " + found[2].str());
        }
    }
    EXPECT_EQ(arrivals,
              (std::vector<std::string>{"125 /etcdserverpb.KV/Put",
                                        "275 MsgProp",
                                        "275 fsync",
                                        "355 MsgApp",
                                        "425 MsgApp",
                                        "355 fsync",
                                        "435 MsgAppResp",
                                        "425 fsync",
                                        "575 MsgAppResp",
                                        "585 MsgApp",
                                        "710 response"}))
        << run.out;
    EXPECT_NE(
        run.out.find(
            "\n2 other requests were in flight at the same time; their messages are not shown.\n"),
        std::string::npos)
        << run.out;
}

TEST_F(Program, TheTraceHasWhatKeepsCoresBusyAndWhatWaitsForThem)
{
    // Four puts at a time come to a core that needs 20 ms for each, of which 1.12 ms are the connection's.
    // It reads the last three while the first one waits. Each of them then waits for the requests before it.
    const auto run =
        Run("ladder SCENARIOS/optimised.json --trace trace.json "
            "--set workload.concurrency=4 --set workload.count=8 "
            "--set workload.warmup=0 --set proxy.cpu_per_chunk=1ms "
            "--set 'member.cpu={\"cores\":1,\"request\":\"20ms\",\"batched_request\":\"20ms\"}'");
    ASSERT_EQ(run.code, 0) << run.err;
    const auto trace = nlohmann::json::parse(Contents(m_directory / "trace.json"));
    std::map<std::string, nlohmann::json> nodes;
    for (const auto& event : trace["traceEvents"])
    {
        if (event["name"] == "process_name")
        {
            nodes[event["args"]["name"]] = event["pid"];
        }
    }
    std::vector<std::pair<double, double>> requests;
    std::map<std::uint64_t, double> waits; //!< by span, in the order of their begins
    std::size_t relayed = 0;
    for (const auto& event : trace["traceEvents"])
    {
        if (event["cat"] == "cpu" && event["name"] == "request" && event["pid"] == nodes["e2"])
        {
            EXPECT_EQ(event["dur"], 18'880);
            const double begin = event["ts"];
            requests.emplace_back(begin, begin + event["dur"].get<double>());
        }
        else if (event["cat"] == "queue" && event["name"] == "request")
        {
            EXPECT_EQ(event["pid"], nodes["e2"]);
            waits[event["id"]] += (event["ph"] == "e" ? 1 : -1) * event["ts"].get<double>();
        }
        else if (event["cat"] == "cpu" && event["name"] == "relay")
        {
            EXPECT_EQ(event["pid"], nodes["api"]);
            EXPECT_EQ(event["dur"], 1'000);
            ++relayed;
        }
    }
    ASSERT_GE(requests.size(), 8U);
    for (std::size_t i = 1; i < requests.size(); ++i)
    {
        EXPECT_GE(requests[i].first, requests[i - 1].second - 0.001)
            << "one core does one thing at a time";
    }
    ASSERT_GE(waits.size(), 3U);
    auto wait = waits.begin();
    for (const double expected : {3'360., 21'120., 38'880.})
    {
        EXPECT_NEAR((wait++)->second, expected, 50)
            << "they arrive within 50 us: 4 x 1.4 kB at 1 Gbit/s";
    }
    EXPECT_GE(relayed, 16U); // there and back
}

/// Elements and their attributes: "p.fbTx".
std::set<std::string>
Vocabulary(const std::string& xml)
{
    std::set<std::string> words;
    const std::regex element("<(\\w+)((?: [\\w-]+=\"[^\"]*\")*) ?/?>");
    const std::regex attribute("([\\w-]+)=\"");
    for (std::sregex_iterator one(xml.begin(), xml.end(), element), end; one != end; ++one)
    {
        const auto name = (*one)[1].str();
        const auto attributes = (*one)[2].str();
        for (std::sregex_iterator key(attributes.begin(), attributes.end(), attribute); key != end;
             ++key)
        {
            words.insert(name + "." + (*key)[1].str());
        }
    }
    return words;
}

TEST_F(Program, LadderWritesWhatNetAnimReads)
{
    ASSERT_EQ(Run("ladder SCENARIOS/baseline.json --netanim ours.xml --set workload.count=3").code,
              0);
    ASSERT_EQ(Shell("'" NETANIM_REFERENCE_PROGRAM "' ns3.xml >out 2>&1"), 0)
        << Contents(m_directory / "out");
    const auto ours = Vocabulary(Contents(m_directory / "ours.xml"));
    const auto known = Vocabulary(Contents(m_directory / "ns3.xml"));
    EXPECT_TRUE(ours.contains("p.meta-info"));
    std::vector<std::string> unknown;
    std::set_difference(
        ours.begin(), ours.end(), known.begin(), known.end(), std::back_inserter(unknown));
    EXPECT_EQ(unknown, std::vector<std::string>{})
        << "ns-3's AnimationInterface writes no such thing";
}

TEST_F(Program, WatchingARunDoesNotChangeIt)
{
    // The slowest request, to the microsecond, of a run with random disks.
    const std::string setting = " SCENARIOS/reference-rig.json --set workload.count=60 ";
    ASSERT_EQ(Run("run --out plain" + setting).code, 0);
    const auto ladder = Run("ladder --request slowest" + setting);
    ASSERT_EQ(ladder.code, 0) << ladder.err;
    const auto summary = nlohmann::json::parse(Contents(m_directory / "plain/summary.json"));
    const auto& byMember = summary["latency_ms"].begin().value();
    std::array<char, 32> slowest{};
    std::snprintf(
        slowest.data(), slowest.size(), ": %.3f ms\n", byMember["all"]["max"].get<double>());
    EXPECT_NE(ladder.out.find(slowest.data()), std::string::npos) << ladder.out << summary;
}

} // namespace
