// SPDX-License-Identifier: GPL-2.0-only
// Tables, class lists, settings and labs in the forms in which people have them, and inputs that are too large.
#include "test/system/program-fixture.h"

#include <nlohmann/json.hpp>

#include <set>

namespace etcdlab
{
namespace
{

const std::string INPUT_CASES = ETCDLAB_SOURCE_DIR "/test/system/cases/inputs/";

using SavedInputs = ProgramFixture;

TEST_F(SavedInputs, TablesOfRttsGiveTheSameLinks)
{
    const auto linksOf = [this](const std::string& table) {
        const auto outcome = Run("init " + table + " --out c.json --force");
        EXPECT_EQ(outcome.code, 0) << table << outcome.err;
        return nlohmann::json::parse(Contents(m_directory / "c.json")).at("links");
    };
    Write("plain.csv", ",fra,ams,par\nfra,,7.1,9.4\nams,,,10.2\n");
    const auto plain = linksOf("plain.csv");
    for (const std::string name :
         {"one-way.csv", "triangle-with-zeros.csv", "blanks-aligned.txt", "pairs-arrow.csv"})
    {
        EXPECT_EQ(linksOf(INPUT_CASES + name), plain) << name;
    }
}

TEST_F(SavedInputs, ClassListsHaveOnlyStudents)
{
    Write("polish.csv", "Nazwisko;Imię;Indeks\nLovelace;Ada;1\nOkri;Ben;2\n");
    Write("total.csv", "Name,Points\nAda,1\nBen,2\nTotal:,3\nAverage,1.5\n");
    Write("surname.csv", "Surname,First name\nOkri,Ben\nTotal,Ada\n");
    const auto studentsIn = [this](const std::string& list) {
        std::filesystem::remove_all(m_directory / "class");
        EXPECT_EQ(Run("lab start 1 class --names " + list).code, 0);
        std::set<std::string> names;
        for (const auto& entry : std::filesystem::directory_iterator(m_directory / "class"))
        {
            names.insert(entry.path().filename().string());
        }
        return names;
    };
    using Names = std::set<std::string>;
    EXPECT_EQ(studentsIn(INPUT_CASES + "names-german.csv"), (Names{"Lovelace Ada", "Okri Ben"}));
    for (const std::string header : {"first_name,last_name",
                                     "Firstname,Lastname",
                                     "Students\nVorname,Nachname",
                                     "Autumn term\nΌνομα,Επώνυμο"})
    {
        Write("two.csv", header + "\nAda,Lovelace\nBen,Okri\n");
        EXPECT_EQ(studentsIn("two.csv"), (Names{"Ada Lovelace", "Ben Okri"})) << header;
    }
    for (const std::string header : {"Student ID", "email", "Autumn term\nE-Mail"})
    {
        Write("two.csv", header + "\nada\nben\n");
        EXPECT_EQ(studentsIn("two.csv"), (Names{"ada", "ben"})) << header;
    }
    EXPECT_EQ(studentsIn("total.csv"), (Names{"Ada", "Ben"}));
    EXPECT_EQ(studentsIn("surname.csv"), (Names{"Okri Ben", "Total Ada"}));
    EXPECT_EQ(studentsIn("polish.csv"), (Names{"Lovelace Ada", "Okri Ben"}));
    EXPECT_EQ(studentsIn(INPUT_CASES + "names-canvas.csv"), (Names{"Lovelace, Ada", "Okri, Ben"}));
}

TEST_F(SavedInputs, ScenariosAndSettingsAreReadAsOtherToolsWriteThem)
{
    EXPECT_EQ(
        Run("check " + INPUT_CASES + "scenario.yaml " + INPUT_CASES + "trailing-comma.json").code,
        0);
    ASSERT_EQ(Run("run lan --set member.quota_backend_bytes=2Gi --set client.timeout=1m30s --set "
                  "default_link.rtt=500µs --set workload.count=1 -o r")
                  .code,
              0);
    const auto scenario = nlohmann::json::parse(Contents(m_directory / "r/scenario.json"));
    EXPECT_EQ(scenario.at("member").at("quota_backend_bytes"), "2GiB");
    EXPECT_EQ(scenario.at("client").at("timeout"), "90s");
}

TEST_F(SavedInputs, LimitsHoldForSettingsAndPipes)
{
    std::string path;
    for (int i = 0; i < 20'000; ++i)
    {
        path += "a.";
    }
    const auto nested = Run("check lan --set " + path + "a=1");
    EXPECT_EQ(nested.code, 2);
    EXPECT_TRUE(nested.err.ends_with("nested more than 20 levels deep\n")) << nested.err;
    EXPECT_EQ(Shell("head -c 150000000 /dev/zero | '" + m_program.string() +
                    "' check /dev/stdin 2>err.txt"),
              2);
    EXPECT_EQ(Contents(m_directory / "err.txt"),
              "/dev/stdin: expected at most 100 MB, found more\n");
}

TEST_F(SavedInputs, ARunWithTooManyRequestsIsRefusedAtOnce)
{
    const auto expectRefusal = [this](const std::string& command, const std::string& ending) {
        const auto outcome = Run(command);
        EXPECT_EQ(outcome.code, 2) << command;
        EXPECT_NE(outcome.err.find("expected at most 10 million requests"), std::string::npos)
            << outcome.err;
        EXPECT_TRUE(outcome.err.ends_with(ending + "\n")) << command << ": " << outcome.err;
    };
    // 500/s for 86,400 s and the warm-up are just above 43.2 million.
    for (const std::string command : {"check lan", "run lan", "sweep lan --vary leader=e1,e2"})
    {
        expectRefusal(command + " --rate 500/s --duration 24h",
                      "about 43.3 million: reduce workload.duration or workload.rate");
    }
    EXPECT_EQ(Run("check lan --set workload.count=9999970 --set workload.warmup=30").code, 0);
    expectRefusal("check lan --set workload.count=9999971 --set workload.warmup=30",
                  "reduce workload.count");
    expectRefusal(
        "check lan --set topology.api_servers=[\\\"a\\\",\\\"b\\\"] --set workload.count=6000000",
        "about 12.1 million: reduce workload.count");
    // (5/s + 5000 leases / 10 s) for 86,400 s
    expectRefusal("check idle-cluster --set kubernetes.nodes=5000 --set kubernetes.duration=24h",
                  "about 43.7 million: reduce kubernetes.duration or the number of workers");
    expectRefusal("run lan --set transport=message --set workload.concurrency=20 --duration 24h",
                  "reduce workload.duration or workload.concurrency");
}

TEST_F(SavedInputs, ResultsOpenEvenIfTheirRunIsTooLargeToRepeat)
{
    ASSERT_EQ(Run("run lan --set workload.count=77 -o r").code, 0);
    ASSERT_EQ(Shell(R"(sed -i 's/"count": 77/"count": 50000000/' r/scenario.json)"), 0);
    ASSERT_EQ(Shell(R"(sed -i 's/^  "version": .*/  "version": "0.6.0",/' r/summary.json)"), 0);
    EXPECT_EQ(Run("check r/scenario.json").code, 2);
    EXPECT_EQ(Run("report r").code, 0);
}

#ifndef __SANITIZE_ADDRESS__ // Its shadow memory does not fit into the limit.
TEST_F(SavedInputs, ARunThatIsTooLargeNamesItsSetting)
{
    // The records of the requests alone need 950 MB.
    EXPECT_EQ(Shell("ulimit -v 800000; '" + m_program.string() +
                    "' run lan --set workload.count=9900000 2>err.txt"),
              1);
    EXPECT_EQ(Contents(m_directory / "err.txt"),
              "etcdlab: the run needs more memory than is available: reduce workload.count "
              "(9900000)\n");
}
#endif

/// The archive has these labs with their scenarios and solutions, as 0.1.0 had them.
TEST_F(SavedInputs, CopiesOfOldLabsAcceptTheirOwnSolutions)
{
    ASSERT_EQ(Shell("tar -xzf " + INPUT_CASES + "labs-0.1.0.tar.gz"), 0);
    for (const std::string lab : {"01-arithmetic", "07-timers", "09-stacked", "12-five-cities"})
    {
        ASSERT_EQ(Run("lab --labs scenarios/labs start " + lab + " " + lab).code, 0);
        ASSERT_EQ(Shell("cp scenarios/labs/solutions/" + lab + "/* " + lab +
                        " && sed -i 's|\"extends\": \"[^\"]*\"|\"extends\": \"given.json\"|' " +
                        lab + "/scenario.json"),
                  0);
        const auto checked = Run("lab --labs scenarios/labs check " + lab + " " + lab);
        EXPECT_EQ(checked.code, 0) << checked.out << checked.err;
    }
}

} // namespace
} // namespace etcdlab
