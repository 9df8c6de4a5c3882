// SPDX-License-Identifier: GPL-2.0-only
// Results are whole or not there, wherever they go.
#include "analysis/study/sweep/database-file.h"
#include "model/base/output-file.h"
#include "test/system/program-fixture.h"

#include <nlohmann/json.hpp>

#include <csignal>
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
    CheckOutputs({{m_directory / "file", EditedByPeople}});
    CheckOutputs({{m_directory / "a/b/file", EditedByPeople}});
    EXPECT_THROW(CheckOutputs({{m_directory, EditedByPeople}}), InputError);
    EXPECT_EQ(In("."), Names());
}

TEST_F(PlacesOfResults, CommandsTryThePlaceBeforeTheWork)
{
    Write("file", "");
    for (const std::string command :
         {"run lan -o",
          "compare lan baseline -o",
          "compare lan --replications 2 -o",
          "advise three-regions -o",
          "advise lan --timers --picture",
          "report . -o",
          "ladder lan --svg",
          "fit fit-request-latency -o",
          ("import " ETCDLAB_SOURCE_DIR "/test/system/real-pages/e1-after.txt --seconds 60 -o"),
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
    ASSERT_EQ(Shell("mkdir -p lan/seed-2 && touch lan/notes lan/lines.csv"), 0);
    for (const char* earlier : {"monitoring", "helm-one-member"})
    {
        const auto run = Run(std::string("run -o lan --set transport=message ") + earlier);
        ASSERT_EQ(run.code, 0) << run.err;
    }
    ASSERT_EQ(Run("run lan -o lan" + m_small).code, 0)
        << "the directory does not hide the scenario";
    EXPECT_EQ(In("lan"),
              (Names{"scenario.json.crc32",
                     "lines.csv",
                     "members.csv",
                     "notes",
                     "requests.csv",
                     "scenario.json",
                     "seed-2",
                     "summary.json"}));
}

TEST_F(PlacesOfResults, ARunReplacesTheResultsOfEveryRelease)
{
    ASSERT_EQ(Shell("for release in " ETCDLAB_SOURCE_DIR "/test/releases/*.tar.gz; do "
                    "tar -xf $release --one-top-level ./results; done && mkdir all && "
                    "for run in 0.*/results/*; do mv $run all/$(echo $run | tr / -); done"),
              0);
    ASSERT_GT(In("all").size(), 20U);
    for (const auto& earlier : In("all"))
    {
        const auto run = Run("run lan -o all/" + earlier + m_small);
        EXPECT_EQ(run.code, 0) << run.err;
        EXPECT_EQ(In("all/" + earlier).size(), 5U) << earlier;
    }
}

TEST_F(PlacesOfResults, ARunNeverRemovesTheUsersFiles)
{
    Write("scenario.json", R"({"extends": "lan"})");
    Write("pods.csv", "name,node\nweb-1,fra\n");
    Write("members.csv", "name,fee\nAda,10\n");
    EXPECT_EQ(Run("run scenario.json -o . --force" + m_small).code, 2);
    EXPECT_EQ(Contents(m_directory / "scenario.json"), R"({"extends": "lan"})");
    EXPECT_EQ(Run("run lan -o ." + m_small).code, 2);
    EXPECT_EQ(Contents(m_directory / "members.csv"), "name,fee\nAda,10\n");

    EXPECT_EQ(Run("run lan -o . --force" + m_small).code, 0);
    EXPECT_TRUE(Contents(m_directory / "members.csv").starts_with("time_s,member,"));
    EXPECT_EQ(Contents(m_directory / "pods.csv"), "name,node\nweb-1,fra\n");
}

TEST_F(PlacesOfResults, ASavedScenarioRepeatsItsRunAndIsKeptOnceItIsEdited)
{
    ASSERT_EQ(Run("run lan" + m_small).code, 0);
    EXPECT_EQ(Run("run results/lan/scenario.json").code, 0);
    EXPECT_EQ(Run("run results/lan/scenario.json --set seed=2").code, 2);
    EXPECT_EQ(Run("run lan --set seed=2" + m_small).code, 0);

    ASSERT_EQ(Shell(R"(sed -i 's/"seed": 2/"seed": 7/' results/lan/scenario.json)"), 0);
    const auto edited = Contents(m_directory / "results/lan/scenario.json");
    EXPECT_EQ(Run("run lan" + m_small).code, 2);
    EXPECT_EQ(Run("run results/lan/scenario.json").code, 0);
    EXPECT_EQ(Run("run lan" + m_small).code, 2);
    EXPECT_EQ(Contents(m_directory / "results/lan/scenario.json"), edited);
}

TEST_F(PlacesOfResults, AReportReplacesNoPartOfItsInput)
{
    ASSERT_EQ(Run("compare lan -n 2" + m_small).code, 0);
    for (const std::string part : {"summary.json", "scenario.json", "seed-2/requests.csv"})
    {
        const auto before = Contents(m_directory / "results/lan" / part);
        EXPECT_EQ(Run("report results/lan --force -o results/lan/" + part).code, 2) << part;
        EXPECT_EQ(Contents(m_directory / "results/lan" / part), before);
    }
    EXPECT_EQ(Run("report results/lan -o results/lan/report.html").code, 0);
}

TEST_F(PlacesOfResults, AnOutputReplacesNoOtherKindOfOutput)
{
    Plan(R"("leader": ["e1"])");
    ASSERT_EQ(Run("sweep plan.json -o a.db").code, 0);
    ASSERT_EQ(Shell("cp a.db b.db"), 0);
    EXPECT_EQ(Run("report a.db -o b.db").code, 2);
    EXPECT_EQ(Contents(m_directory / "b.db"), Contents(m_directory / "a.db"));
    EXPECT_EQ(Run("ladder lan --svg same --trace ./same" + m_small).code, 2);
}

TEST_F(PlacesOfResults, ALinkStaysALink)
{
    ASSERT_EQ(Shell("mkfifo pipe && touch target && ln -s target link"), 0);
    EXPECT_EQ(Run("init -o pipe --force").code, 2);
    EXPECT_EQ(Run("init -o link").code, 0);
    EXPECT_TRUE(fs::is_fifo(m_directory / "pipe"));
    EXPECT_TRUE(fs::is_symlink(m_directory / "link"));
    EXPECT_NE(Contents(m_directory / "target"), "");
}

TEST_F(PlacesOfResults, RepeatingAnInterruptedLabStartCompletesIt)
{
    Write("names", "Ada\nBob\nEve\n");
    const std::string command = "lab start 1 class --names names";
    StartAfter("ulimit -f 2;"); // Some of the files have more than 2 KiB.
    EXPECT_EQ(Run(command).code, 128 + SIGXFSZ);
    EXPECT_EQ(In("class/Ada"), Names());

    m_program = ETCDLAB_PROGRAM;
    ASSERT_EQ(Run(command).code, 0);
    ASSERT_EQ(
        Shell("cp -r class whole && cd class && echo 42 | tee Eve/answers.json "
              ">../whole/Eve/answers.json && rm Ada/[g-z]* Bob/* && touch Bob/.README.md.1.tmp"),
        0);
    EXPECT_EQ(Run(command).code, 0);
    EXPECT_EQ(Shell("diff -r -x '.*' class whole"), 0);
}

TEST_F(PlacesOfResults, RepeatingAnInterruptedMergeCompletesIt)
{
    Plan(R"("leader": ["e1", "e2"])");
    ASSERT_EQ(Run("sweep plan.json -o part.db").code, 0);
    Write("all.db", ""); // SQLite creates the file first, and fills it at the commit.
    EXPECT_EQ(Run("merge all.db part.db").out, "2 rows added to all.db\n");
}

TEST_F(PlacesOfResults, CtrlCWaitsUntilAllFilesAreWritten)
{
    const auto interrupted = [] {
        static_cast<void>(std::signal(SIGINT, SIG_DFL)); // A shell's background jobs ignore it.
        static_cast<void>(std::raise(SIGINT));
        return "text";
    };
    EXPECT_EXIT(WriteOutputs({{m_directory / "a", EditedByPeople, interrupted},
                              {m_directory / "b", EditedByPeople, interrupted}}),
                testing::KilledBySignal(SIGINT),
                "");
    EXPECT_EQ(In("."), (Names{"a", "b"}));
}

TEST_F(PlacesOfResults, AFullDiskCostsNeitherTheAnswerNorTheEarlierRun)
{
    ASSERT_EQ(Run("run lan --set seed=9" + m_small).code, 0);
    const auto earlier = In("results/lan");
    const auto members = Contents(m_directory / "results/lan/members.csv");
    StartAfter("trap '' XFSZ; ulimit -f 2;"); // scenario.json has more than 2 KiB
    for (const char* command : {"run lan", "compare lan baseline", "compare lan --replications 2"})
    {
        const auto run = Run(command + m_small);
        EXPECT_EQ(run.code, 1) << command;
        EXPECT_NE(run.out.find(" ms"), std::string::npos) << command;
        EXPECT_TRUE(run.err.ends_with("File too large\n")) << run.err;
        auto names = In("results/lan");
        std::erase_if(names, [](const auto& name) { return name.starts_with("seed-"); });
        EXPECT_EQ(names, earlier);
        EXPECT_EQ(Contents(m_directory / "results/lan/members.csv"), members);
    }
}

TEST_F(PlacesOfResults, AReaderThatHasGoneDoesNotCostTheFiles)
{
    Shell("'" ETCDLAB_PROGRAM "' run lan" + m_small + " | true");
    EXPECT_EQ(In("results/lan").size(), 5U);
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
