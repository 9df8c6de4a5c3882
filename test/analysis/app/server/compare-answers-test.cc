// SPDX-License-Identifier: GPL-2.0-only
// The requests of the Compare view. The expected latencies are sums of the thesis' RTTs.
#include "analysis/app/server/compare-answers.h"
#include "helper/scenario/shipped.h"
#include "model/base/errors.h"

#include <gtest/gtest.h>

#include <algorithm>

namespace etcdlab::app
{
namespace
{

nlohmann::json
ShortSide(const std::string& name, std::vector<std::string> settings = {})
{
    settings.insert(settings.end(), {"transport=message", "workload.count=30"});
    return {{"scenario", R"({"extends": ")" + name + "\"}"}, {"settings", settings}};
}

nlohmann::json
NamedSettingOf(const nlohmann::json& setup, const std::string& path)
{
    const auto& all = setup.at("settings");
    const auto found =
        std::ranges::find_if(all, [&](const auto& each) { return each.at("path") == path; });
    return found == all.end() ? nlohmann::json() : *found;
}

TEST(CompareAnswers, OnlyForwardedWritesHaveAWaitThatTheThesisOmits)
{
    PageWatch watch({});
    for (const auto& [name, mean] : {std::pair{"baseline", 450.0}, {"baseline-thesis", 1030 / 3.0}})
    {
        const auto side = SideAnswer(ShortSide(name), watch);
        EXPECT_NEAR(side.at("mean_ms").get<double>(), mean, 0.1);
        EXPECT_EQ(side.at("has_timeouts"), false);
        std::vector<double> omitted;
        for (const auto& path : side.at("paths"))
        {
            omitted.push_back(path.at("omitted_ms"));
        }
        EXPECT_EQ(omitted, (std::vector<double>{160, 0, 160})) << name;
    }
}

TEST(CompareAnswers, AMeasurementBelongsOnlyToTheSetupThatWasMeasured)
{
    PageWatch watch({});
    const auto measured = [&](const std::string& name, const std::vector<std::string>& settings) {
        return SetupAnswer(ShortSide(name, settings), watch).value("measured_ms", 0.0);
    };
    EXPECT_EQ(measured("baseline-thesis", {"seed=7"}), 455.7);
    EXPECT_EQ(measured("optimised", {"proxy.targets=[]"}), 215.6);
    EXPECT_DOUBLE_EQ(measured("helm-optimised-thesis", {}), 99339);
    for (const auto* setting :
         {"leader=e3", "links.api-e1.rtt=251ms", "member.disk=hdd", "workload.concurrency=8"})
    {
        EXPECT_EQ(measured("baseline", {setting}), 0) << setting;
    }
}

TEST(CompareAnswers, SettingsHaveRttsInsteadOfOneWayDelays)
{
    PageWatch watch({});
    const nlohmann::json setup = SetupAnswer(
        ShortSide("baseline", {"links.api-e2.delay=25ms", "links.api-e2.return_delay=5ms"}), watch);
    EXPECT_EQ(NamedSettingOf(setup, "links.api-e2.rtt").at("value"), "30ms");
    EXPECT_EQ(NamedSettingOf(setup, "links.api-e2.rtt").at("name"),
              "RTT from the API server to e2");
    EXPECT_TRUE(NamedSettingOf(setup, "links.api-e2.delay").is_null());
    EXPECT_EQ(NamedSettingOf(setup, "leader").at("choices").dump(), R"(["e1","e2","e3"])");
}

TEST(CompareAnswers, SettingAnRttToItsOwnValueChangesNoBuiltInScenario)
{
    PageWatch watch({});
    for (const auto& [name, file] : ShippedFiles("scenario"))
    {
        nlohmann::json side = {{"scenario", R"({"extends": ")" + name + "\"}"}};
        const auto before = SetupAnswer(side, watch);
        for (const auto& setting : before.at("settings"))
        {
            if (setting.at("path").get<std::string>().ends_with("rtt"))
            {
                side["settings"].push_back(setting.at("path").get<std::string>() + "=" +
                                           setting.at("value").get<std::string>());
            }
        }
        EXPECT_EQ(SetupAnswer(side, watch).at("cluster").at("links"),
                  before.at("cluster").at("links"))
            << name;
    }
}

TEST(CompareAnswers, AnOutageIsNotReportedAsASpeed)
{
    PageWatch watch({});
    const auto verdict = [&](const std::vector<std::string>& ofB) {
        auto sides =
            nlohmann::json::array({ShortSide("baseline", {"name=A"}), ShortSide("baseline", ofB)});
        for (auto& side : sides)
        {
            side["summary"] = SideAnswer(side, watch).at("summary").get<std::string>();
        }
        return VerdictAnswer({{"sides", sides}}, watch);
    };
    EXPECT_EQ(verdict({"leader=e3"}).at("only_speed"), true);
    const auto crash =
        verdict({"name=B", R"(faults=[{"type": "crash", "target": "e2", "at": "2s"}])"});
    EXPECT_EQ(crash.at("only_speed"), false);
    EXPECT_TRUE(
        crash.at("sentence").get<std::string>().starts_with("In A, the cluster tolerates more"))
        << crash;
}

TEST(CompareAnswers, APointHasTheMetricsOfASweepAndReadsNoFile)
{
    PageWatch watch({});
    // 400 ms to the leader, and 160 ms for its quorum.
    const auto point = PointAnswer(ShortSide("optimised", {"links.api-e2.rtt=400ms"}), watch);
    EXPECT_NEAR(point.at("metrics").at("mean_ms").get<double>(), 560, 0.1);
    for (const auto* setting :
         {"workload.log=log.csv", "kubernetes.profile=p.json", "extends=a.json"})
    {
        EXPECT_THROW(PointAnswer(ShortSide("baseline", {setting}), watch), InputError) << setting;
    }
}

TEST(CompareAnswers, AFailedInstallIsAFailedRun)
{
    PageWatch watch({});
    const auto side =
        ShortSide("helm-baseline", {R"(faults=[{"type": "crash", "target": "e1", "at": "5s"},
                                            {"type": "crash", "target": "e2", "at": "5s"}])"});
    EXPECT_THROW(PointAnswer(side, watch), RunError);
}

} // namespace
} // namespace etcdlab::app
