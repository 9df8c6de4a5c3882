// SPDX-License-Identifier: GPL-2.0-only
// Results are whole or not there, wherever they go.
#include "analysis/study/sweep/database-file.h"
#include "model/base/file.h"
#include "test/system/program-fixture.h"

#include <nlohmann/json.hpp>

#include <set>
#include <unistd.h>

namespace etcdlab
{
namespace
{

namespace fs = std::filesystem;

class PlacesOfResults : public ProgramFixture
{
  protected:
    using Names = std::set<std::string>;

    Names In(const std::string& directory) const
    {
        Names names;
        for (const auto& entry : fs::directory_iterator(m_directory / directory))
        {
            names.insert(entry.path().filename().string());
        }
        return names;
    }

    void Plan(const std::string& grid, int replications = 1) const
    {
        Write("plan.json",
              R"({"scenario": "lan", "settings": {"transport": "message", "workload.count": 3},
            "metrics": {"m": "/latency_ms/put/all/mean"}, "axes": [{"grid": {)" +
                  grid + R"(}}], "replications": )" + std::to_string(replications) + "}");
    }

    /// From now on, the program is started after these words of a shell.
    void StartAfter(const std::string& words)
    {
        m_program = Write("start", "#!/bin/bash\n" + words + " '" ETCDLAB_PROGRAM "' \"$@\"\n");
        fs::permissions(m_program, fs::perms::owner_all);
    }

    const std::string m_small = " --set transport=message --set workload.count=3";
};

TEST_F(PlacesOfResults, TryingLeavesNothing)
{
    TryPlace(m_directory / "file");
    TryPlace(m_directory / "a/b/file", MissingDirectories::MADE);
    EXPECT_THROW(TryPlace(m_directory / "a/file"), FileError);
    EXPECT_THROW(TryPlace(m_directory), FileError);
    EXPECT_EQ(In("."), Names());
}

TEST_F(PlacesOfResults, CommandsTryThePlaceBeforeTheWork)
{
    Write("file", "");
    for (const std::string command : {"run lan -o",
                                      "compare lan baseline -o",
                                      "compare lan --replications 2 -o",
                                      "advise three-regions -o",
                                      "advise lan --timers --picture",
                                      "report . -o",
                                      "ladder lan --svg",
                                      "fit fit-request-latency -o",
                                      "import none.txt -o",
                                      "sweep leader-or-proxy -o",
                                      "change lan load of=both -o",
                                      "trust --output",
                                      "swarm -o",
                                      "reproduce -o"})
    {
        const auto run = Run(command + " file/x");
        EXPECT_EQ(run.code, 1) << command;
        EXPECT_EQ(run.out, "") << command;
        EXPECT_TRUE(run.err.ends_with(": cannot be written: Not a directory\n")) << run.err;
    }
}

TEST_F(PlacesOfResults, ARunReplacesAllOfAnEarlierOneAndNothingElse)
{
    ASSERT_EQ(Shell("mkdir -p lan/seed-2 && touch lan/pods.csv lan/violation.txt lan/notes"), 0);
    ASSERT_EQ(Run("run lan -o lan" + m_small).code, 0)
        << "the directory does not hide the scenario";
    EXPECT_EQ(
        In("lan"),
        (Names{"members.csv", "notes", "requests.csv", "scenario.json", "seed-2", "summary.json"}));
}

TEST_F(PlacesOfResults, AFullDiskCostsNeitherTheAnswerNorTheEarlierRun)
{
    ASSERT_EQ(Shell("mkdir -p results/lan && echo old | tee results/lan/members.csv "
                    ">results/lan/summary.json"),
              0);
    StartAfter("trap '' XFSZ; ulimit -f 2;"); // scenario.json has more than 2 KiB
    for (const char* command : {"run lan", "compare lan baseline", "compare lan --replications 2"})
    {
        const auto run = Run(command + m_small);
        EXPECT_EQ(run.code, 1) << command;
        EXPECT_NE(run.out.find(" ms"), std::string::npos) << command;
        EXPECT_TRUE(run.err.ends_with("File too large\n")) << run.err;
        auto names = In("results/lan");
        names.erase("seed-2");
        EXPECT_EQ(names, (Names{"members.csv", "summary.json"}));
        EXPECT_EQ(Contents(m_directory / "results/lan/members.csv"), "old\n");
    }
}

TEST_F(PlacesOfResults, AReaderThatHasGoneDoesNotCostTheFiles)
{
    Shell("'" ETCDLAB_PROGRAM "' run lan" + m_small + " | true");
    EXPECT_EQ(In("results/lan").size(), 4U);
}

TEST_F(PlacesOfResults, ARefusedPlanLeavesNoFile)
{
    Plan(R"("leader": ["e1", "e9"])");
    EXPECT_EQ(Run("sweep plan.json").code, 2);
    EXPECT_FALSE(fs::exists(m_directory / "results"));
}

TEST_F(PlacesOfResults, FinishedSweepsNeedNoRightToWrite)
{
    Plan(R"("leader": ["e1", "e2"])");
    ASSERT_EQ(Run("sweep plan.json").code, 0);
    auto old = Contents(m_directory / "results/plan.db");
    Write("results/old #1?.db", old.replace(18, 2, "\2\2")); // with a write-ahead log, as in 0.4.0
    ASSERT_EQ(Shell("chmod -R a-w results"), 0);
    StartAfter(::geteuid() == 0 ? "setpriv --bounding-set=-dac_override --inh-caps=-all" : "");
    for (const std::string command : {"export csv", "merge all.db", "sweep plan.json -o"})
    {
        for (const char* file : {" results/plan.db", " 'results/old #1?.db'"})
        {
            const auto run = Run(command + file);
            EXPECT_EQ(run.code, 0) << command << run.err;
        }
    }
    Plan(R"("leader": ["e1", "e2"])", 2);
    EXPECT_EQ(Run("sweep plan.json").err,
              "etcdlab: results/plan.db: the sweep has runs left, but this file or its directory "
              "is read-only\n");
    Shell("chmod -R u+w results");
}

TEST_F(PlacesOfResults, TheLockIsOneThatNfsGives)
{
    {
        const study::FileLock lock(m_directory / "a.db");
        EXPECT_EQ(In("."), Names{"a.db.lock"});
        EXPECT_EQ(
            Shell("ls -l /proc/" + std::to_string(::getpid()) + "/fd | grep -q '^lrw.*a.db.lock$'"),
            0)
            << "it is open for writing";
    }
    EXPECT_EQ(In("."), Names());
    EXPECT_TRUE(study::IsNetworkFileSystem(0x6969));  // statfs(2): NFS_SUPER_MAGIC
    EXPECT_FALSE(study::IsNetworkFileSystem(0xEF53)); // EXT4_SUPER_MAGIC

    Plan(R"("leader": ["e1"])");
    fs::create_directory(m_directory / "a.db.lock");
    EXPECT_TRUE(Run("sweep plan.json -o a.db").err.ends_with("cannot be locked: Is a directory\n"));
}

TEST_F(PlacesOfResults, APodOfTheShippedJobSucceedsThoughARunFails)
{
    const auto job = Contents(ETCDLAB_SOURCE_DIR "/scenarios/plans/sweep-job.yaml");
    const auto list = job.substr(job.find('[', job.find("command:")));
    const auto words = nlohmann::json::parse(list.substr(0, list.find(']') + 1));
    std::string arguments;
    for (std::size_t i = 1; i < words.size(); ++i)
    {
        arguments += " " + words[i].get<std::string>();
    }
    Plan(R"("client.timeout": ["0.01ms"])");
    for (const std::string pod : {"0", "0", "15"}) // it restarts; the last one has no point
    {
        StartAfter("JOB_COMPLETION_INDEX=" + pod);
        const auto run = Run(arguments);
        EXPECT_EQ(run.code, 0) << pod << run.err;
    }
    EXPECT_EQ(Run("sweep plan.json --shard 1/16").code, 1);
}

} // namespace
} // namespace etcdlab
