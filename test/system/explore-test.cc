// SPDX-License-Identifier: GPL-2.0-only
// etcdlab explore --save, with a small page in the place of the built one.
#include "test/system/free-port.h"
#include "test/system/program-fixture.h"

#include <nlohmann/json.hpp>

namespace etcdlab
{
namespace
{

constexpr const char* TAG = "<script type=\"application/json\" id=\"start\">";

class ExploreProgram : public ProgramFixture
{
  protected:
    /// The program looks for its files beside itself.
    void SetUp() override
    {
        ASSERT_EQ(Shell("cp '" ETCDLAB_PROGRAM "' . && mkdir -p share/etcdlab && "
                        "ln -s '" ETCDLAB_SOURCE_DIR "'/scenarios/* share/etcdlab && "
                        "rm -f share/etcdlab/etcdlab.html"),
                  0);
        m_program = m_directory / "etcdlab";
    }

    void BuildPage() const
    {
        Write("share/etcdlab/etcdlab.html",
              std::string("<p>before</p>\n") + TAG +
                  "{\"scenario\": \"{}\"}</script>\n<script type=\"text/plain\" id=\"engine-code\">"
                  "engine();</script>\n"
                  // printf wasm | gzip -n9 | base64
                  "<script type=\"text/plain\" id=\"engine-wasm\">"
                  "H4sIAAAAAAACAytPLM4FAP7RqKkEAAAA</script>\n<p>after</p>\n");
    }

    /// The scenario that a saved page begins with, as `etcdlab check --effective` prints it.
    std::string EffectiveStart(const std::string& file) const
    {
        const auto page = Contents(m_directory / file);
        const auto begin = page.find(TAG) + std::string(TAG).size();
        const auto end = page.find("</script>", begin);
        EXPECT_EQ(page.substr(0, begin), std::string("<p>before</p>\n") + TAG);
        EXPECT_EQ(page.substr(end).find("</script>\n<script type=\"text/plain\""), 0U);
        const auto start = nlohmann::json::parse(page.substr(begin, end - begin));
        EXPECT_FALSE(start.contains("program")) << "no program answers this page";
        Write("start.json", start.at("scenario").get<std::string>());
        return Run("check --effective start.json").out;
    }
};

TEST_F(ExploreProgram, SavesThePageWithAnyStart)
{
    BuildPage();
    Write("mine.json",
          R"({"extends": "baseline", "name": "mine", "description": "</script>", "leader": "e3"})");
    ASSERT_EQ(
        Shell("mkdir results && ./etcdlab check --effective mine.json >results/scenario.json"), 0);
    EXPECT_EQ(Run("explore --save PAGE.HTM").code, 0);
    Write("page.html", "an older one");
    for (const std::string start : {"three-regions", "mine.json", "results --set leader=e1"})
    {
        const auto saved = Run("explore --save page.html --force " + start);
        EXPECT_EQ(saved.code, 0) << saved.err;
        EXPECT_EQ(saved.out.find("page.html "), 0U) << saved.out;
        const auto given = start.starts_with("results")
                               ? "results/scenario.json" + start.substr(start.find(' '))
                               : start;
        EXPECT_EQ(EffectiveStart("page.html"), Run("check --effective " + given).out) << start;
    }

    // Of four sites, those three are nearest to each other.
    Write("sites.csv",
          "rtt,fra,ams,par,syd\nfra,0,7,9,280\nams,7,0,8,270\npar,9,8,0,275\nsyd,280,270,275,0\n");
    EXPECT_EQ(Run("explore --save page.html --force sites.csv").code, 0);
    const auto start = nlohmann::json::parse(EffectiveStart("page.html"));
    EXPECT_EQ(start.at("topology").at("sites").dump(),
              R"({"ams":["e2"],"fra":["e1"],"par":["e3"]})");
    EXPECT_NE(Contents(m_directory / "page.html").find(R"("sites":{"table":"rtt,fra,ams,)"),
              std::string::npos);
}

TEST_F(ExploreProgram, UsesThePageInBuildWhileItIsTheNewerOne)
{
    BuildPage();
    ASSERT_EQ(Shell("mkdir -p share/build/page && "
                    "sed s/after/built/ share/etcdlab/etcdlab.html >share/build/page/etcdlab.html"),
              0);
    for (const auto& [older, text] : {std::pair("etcdlab", "built"), {"build/page", "after"}})
    {
        ASSERT_EQ(
            Shell("touch share/*/etcdlab.html share/build/page/* && touch -d yesterday share/" +
                  std::string(older) + "/etcdlab.html"),
            0);
        EXPECT_EQ(Run("explore --save page.html --force").code, 0);
        EXPECT_NE(Contents(m_directory / "page.html").find("<p>" + std::string(text)),
                  std::string::npos);
    }
}

TEST_F(ExploreProgram, SaysWhyItSavesNoPage)
{
    const auto missing = Run("explore --save page.html");
    EXPECT_EQ(missing.code, 2);
    EXPECT_NE(missing.err.find("scenarios/build-page.sh"), std::string::npos) << missing.err;
    EXPECT_FALSE(std::filesystem::exists(m_directory / "page.html"));

    BuildPage();
    Write("mine.json", "{}");
    const auto scenario = Run("explore --save mine.json");
    EXPECT_EQ(scenario.code, 2);
    EXPECT_NE(scenario.err.find("as cluster.html"), std::string::npos) << scenario.err;
    EXPECT_EQ(Contents(m_directory / "mine.json"), "{}");

    const auto nameless = Run("explore --save ''");
    EXPECT_EQ(nameless.code, 2);
    EXPECT_NE(nameless.err.find("as cluster.html"), std::string::npos) << nameless.err;

    Write("replay.json",
          R"({"extends": "baseline", "workload": {"type": "replay", "log": ")" ETCDLAB_SOURCE_DIR
          R"(/test/etcd/etcd-requests-sample.csv"}})");
    const auto replay = Run("explore --save page.html replay.json");
    EXPECT_EQ(replay.code, 2);
    EXPECT_NE(replay.err.find("cannot read files"), std::string::npos) << replay.err;

    EXPECT_EQ(Run("explore --save page.html basline").code, 2);
    const auto unknown = Run("explore --save page.html x");
    EXPECT_EQ(unknown.code, 2);
    EXPECT_NE(unknown.err.find("Built-in: baseline, "), std::string::npos) << unknown.err;
    EXPECT_EQ(Run("explore --save page.html --port 8000").code, 2);
    EXPECT_EQ(Run("explore --save etcdlab/page.html").code, 1);
    EXPECT_FALSE(std::filesystem::exists(m_directory / "page.html"));
}

TEST_F(ExploreProgram, HandsOutTheEngineOfTheBuiltPage)
{
    BuildPage();
    Write("read.py", R"(import gzip, sys, urllib.request
page = open("address").readline().split()[-1]
print('"program":true,"engine":true}</script>' in urllib.request.urlopen(page).read().decode())
print(urllib.request.urlopen(page + "engine.js").read().decode())
wasm = urllib.request.urlopen(page + "engine.wasm")
print(wasm.headers["Content-Type"], wasm.headers["Content-Encoding"], gzip.decompress(wasm.read()).decode())
)");
    ASSERT_EQ(Shell("true\n"
                    "./etcdlab explore --no-browser >address &\n"
                    "for i in $(seq 600); do grep -qs Ctrl-C address && break; sleep 0.1; done\n"
                    "python3 read.py >parts; code=$?\n"
                    "kill $!; wait $!; exit $code"),
              0);
    EXPECT_EQ(Contents(m_directory / "parts"), "True\nengine();\napplication/wasm gzip wasm\n");
}

TEST_F(ExploreProgram, KeepsTheAddressOfAChosenPort)
{
    const auto port = std::to_string(FreePort());
    const auto address = [&](const std::string& state) {
        Shell("rm -f address\n"
              "XDG_STATE_HOME=\"$PWD\"/" +
              state + " ./etcdlab explore --no-browser --port " + port +
              " >address &\n"
              "for i in $(seq 600); do grep -qs Ctrl-C address && break; sleep 0.1; done\n"
              "kill $!; wait $!");
        return Contents(m_directory / "address");
    };
    const auto first = address("mine");
    ASSERT_NE(first.find(":" + port + "/"), std::string::npos) << first;
    EXPECT_EQ(address("mine"), first);
    EXPECT_NE(address("theirs"), first);
    EXPECT_EQ(std::filesystem::status(m_directory / "mine/etcdlab").permissions(),
              std::filesystem::perms::owner_all);
    EXPECT_NE(address("etcdlab").find("Ctrl-C"), std::string::npos) << "a file is in its way";
}

} // namespace
} // namespace etcdlab
