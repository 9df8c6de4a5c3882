// SPDX-License-Identifier: GPL-2.0-only
// A class: it gets its labs from a list of names, and the table has each student right.
#include "analysis/study/lab/submission.h"
#include "analysis/study/simulator/ns3-simulator.h"
#include "model/base/table.h"
#include "test/system/program-fixture.h"

namespace etcdlab
{
namespace
{

class LabClass : public ProgramFixture
{
  protected:
    /// The right answers to lab 2.
    static nlohmann::json Answers(const std::string& student, const std::string& word)
    {
        const auto labs = study::ReadLabs("");
        const auto lab = study::FindLab(labs, "2");
        study::StudentsLab own(lab, study::DrawnFrom(student, word), study::Ns3Simulator());
        nlohmann::json answers;
        for (const auto& mark : lab.marks)
        {
            answers[mark.answer] = own.Value(mark.is);
        }
        return answers;
    }

    /// "points: note", by student.
    std::map<std::string, std::string> Table(const std::string& options)
    {
        const auto run = Run("lab check 2 --all class --csv marks.csv " + options);
        EXPECT_EQ(run.code, 0) << run.err;
        std::map<std::string, std::string> table;
        for (const auto& row : ReadTable(Contents(m_directory / "marks.csv"), "marks.csv"))
        {
            const auto points = row.At(7) == "6" ? "all" : row.At(7) == "0" ? "none" : "some";
            table[row.At(0)] += points + (": " + row.At(9));
        }
        table.erase("student");
        return table;
    }
};

TEST_F(LabClass, ThirtyStudentsInAnExam)
{
    std::vector<std::string> names = {"Zo\u00eb"};
    std::string list = "Winter term\r\nName,Mail\r\nZo\u00eb,z@example.org\r\n";
    for (int i = 10; i < 39; ++i)
    {
        names.push_back("s" + std::to_string(i));
        list += names.back() + ",s@example.org\r\n";
    }
    Write("names.csv", list);
    ASSERT_EQ(Run("lab start 2 class --names names.csv --exam --word marzipan").code, 0);
    EXPECT_EQ(Shell("grep -ri marzipan class"), 1);
    std::map<std::string, std::string> expected;
    for (const auto& name : names)
    {
        Write("class/" + name + "/answers.json", Answers(name, "marzipan").dump());
        expected[name] = "all: ";
    }
    ASSERT_EQ(Shell("rm -r class/s11 && cp -r class/s10 class/s11"), 0);
    // s26 has drawn the numbers of s10 by chance.
    expected["s11"] = "some: was assigned to s10; has the answers of s10 or s26, which fit "
                      "that student's variant of the task better";
    ASSERT_EQ(Shell("cp class/s12/answers.json class/s13"), 0);
    expected["s13"] =
        "some: has the answers of s12, which fit that student's variant of the task better";

    // s14 gives himself the lab, and earns all points there.
    ASSERT_EQ(Run("lab start 2 own --student s14").code, 0);
    Write("own/answers.json", Answers("s14", "").dump());
    EXPECT_EQ(Run("lab check 2 own").code, 0);
    ASSERT_EQ(Shell("cp own/answers.json class/s14"), 0);
    expected["s14"] =
        "some: has the answers to the variant of the task that is generated without the word";

    auto given = nlohmann::json::parse(Contents(m_directory / "class/s15/given.json"));
    given["leader"] = "e1";
    Write("class/s15/given.json", given.dump());
    expected["s15"] = "all: changed the given scenario: `leader` is e1 instead of e2";

    // Her directory comes back from a Mac, and stands beside the one that was given out.
    ASSERT_EQ(Shell("cp -r class/Zo\u00eb class/Zoe\u0308"), 0);
    Write("class/Zo\u00eb/answers.json", "{}");
    expected.erase("Zo\u00eb");
    expected["Zoe\u0308"] = "all: ";

    Write("class/s16/answers.json", "{}");
    expected["s16"] = "none: ";
    ASSERT_EQ(Shell("rm class/s17/student.json"), 0);
    expected["s17"] = "all: does not specify the student it was assigned to";

    // s18 works on the page, and saves twice.
    auto saved = nlohmann::json::parse(Contents(m_directory / "class/s18/student.json"));
    saved.update({{"lab", "02-forwarding"}, {"answers", {{"majority", "e1"}}}});
    Write("class/s18.hand-in.json", saved.dump());
    saved["answers"] = Answers("s18", "marzipan");
    Write("class/s18.hand-in (1).json", saved.dump());
    Write("class/s18/answers.json", "{}");

    EXPECT_EQ(Table("--word Marzipan"), expected);
    EXPECT_EQ(Run("lab check 2 --all class").err,
              "--all class: this is an exam: specify the --word that it was assigned with\n");
    EXPECT_EQ(Run("lab check 2 --all class --word nougat").err,
              "--word: no submission in class was assigned with this word\n");
    EXPECT_EQ(Run("lab check 2 class/s10 --word marzipan").code, 0);
    EXPECT_EQ(Run("lab check 2 class/s10 --word nougat").code, 2);
    EXPECT_EQ(Run("lab check 2 class/s10 --student s10").out.find("points"), std::string::npos);
}

TEST_F(LabClass, OneCompleteDirectoryShowsHowTheLabWasAssigned)
{
    Write("names.txt", "ada\nben\ncem\n");
    ASSERT_EQ(Run("lab start 2 class --names names.txt").code, 0);
    for (const std::string name : {"ada", "ben", "cem"})
    {
        ASSERT_NE(Answers(name, ""), Answers("", ""));
        Write("class/" + name + "/answers.json", Answers(name, "").dump());
    }
    ASSERT_EQ(Shell("rm class/ada/given.json class/ben/given.json class/[ab]*/student.json"), 0);
    for (const auto& [student, grade] : Table(""))
    {
        EXPECT_TRUE(grade.starts_with("all: ")) << student << " has " << grade;
    }
}

TEST_F(LabClass, AListMayGrowAndNamesStayText)
{
    Write("names.txt", "ada\n\n=1+1\n");
    ASSERT_EQ(Run("lab start 2 class --names names.txt").code, 0);
    Write("class/ada/answers.json", Answers("ada", "").dump());
    Write("names.txt", "ada\n=1+1\nben\n");
    EXPECT_NE(Run("lab start 2 class --names names.txt").out.find("1 of 3 students"),
              std::string::npos);
    Write("class/ben/answers.json", Answers("ben", "").dump() + ",");
    auto table = Table("");
    EXPECT_EQ(table["ada"], "all: ");
    EXPECT_EQ(table["'=1+1"], "none: ");
    EXPECT_EQ(table["ben"].find("none: answers.json:1"), 0U) << table["ben"];

    Write("names.txt", "cem\n../dua\n");
    EXPECT_EQ(Run("lab start 2 class --names names.txt").err,
              "names.txt:2: expected a name that is valid as a directory name, found \"../dua\"\n");
    Write("names.txt", "cem\nCem\n");
    EXPECT_EQ(Run("lab start 2 class --names names.txt").err,
              "names.txt:2: expected each name once, but \"Cem\" is also in line 1\n");
    EXPECT_FALSE(std::filesystem::exists(m_directory / "class/cem"));
}

} // namespace
} // namespace etcdlab
