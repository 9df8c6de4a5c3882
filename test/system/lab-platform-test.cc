// SPDX-License-Identifier: GPL-2.0-only
// A class gets one page, and its grades go back to Moodle or Canvas. test/page/class_page.py uses a browser.
#include "analysis/input/roster/roster.h"
#include "model/base/units.h"
#include "test/system/program-fixture.h"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

namespace etcdlab
{
namespace
{

class LabPlatform : public ProgramFixture
{
  protected:
    void Assign(const std::string& roster, const std::string& options = "") const
    {
        Write("roster.csv", roster);
        const auto run = Run("lab start 16 --names roster.csv --class-page lab.html " + options);
        ASSERT_EQ(run.code, 0) << run.err;
    }

    std::string Start() const
    {
        const auto page = Contents(m_directory / "lab.html");
        const auto begin = page.find('{', page.find(R"(id="start">)"));
        return page.substr(begin, page.find("</script>", begin) - begin);
    }

    /// What the page saves for a student. In the worst case, a write takes two RTTs from Frankfurt.
    void Submit(const std::string& path,
                const std::string& typed,
                const std::string& site = "paris") const
    {
        const auto variants = nlohmann::json::parse(Start())["task"]["variants"];
        const auto own = std::find_if(variants.begin(), variants.end(), [&](const auto& variant) {
            return variant["keys"].dump().find(StudentKeys(typed).back()) != std::string::npos;
        });
        ASSERT_NE(own, variants.end()) << typed;
        const auto links = nlohmann::json::parse(own->at("scenario").get<std::string>())["links"];
        const auto twice = [&](const char* link) {
            return 4000 * ToSeconds(ParseDuration(links.at(link).at("delay").get<std::string>()));
        };
        auto saved = own->at("hand_in");
        saved.update({{"lab", "16-decision"},
                      {"student", typed},
                      {"answers",
                       {{"london_ms", twice("fra-lon")},
                        {"paris_ms", twice("fra-par")},
                        {"site", site},
                        {"justification", "=1+1"}}}});
        std::filesystem::create_directories((m_directory / "in" / path).parent_path());
        Write("in/" + path, saved.dump());
    }

    nlohmann::json Grade(const std::string& options = "--names roster.csv") const
    {
        const auto run = Run("lab check 16 --all in --csv grades.csv --force --json " + options);
        EXPECT_EQ(run.code, 0) << run.err;
        return nlohmann::json::parse(run.out);
    }

    /// The first cells of a row of the CSV file.
    std::string Cells(std::size_t row, std::size_t count) const
    {
        const auto rows = ReadTable(Contents(m_directory / "grades.csv"), "");
        std::string text;
        for (std::size_t i = 0; i < count; ++i)
        {
            text += rows.at(row).At(i) + "|";
        }
        return text;
    }
};

TEST_F(LabPlatform, FillsMoodlesWorksheet)
{
    Assign("Identifier,Full name,Email address,Status,Grade,Maximum Grade,Last modified "
           "(grade),Feedback comments\n"
           "Participant 1,Zoë O'Brien,zoe@example.org,Submitted - 2 hours late,,100.00,-,\n"
           "Participant 2,Li Wei,li1@example.org,Submitted,,100.00,-,\n"
           "Participant 3,Li Wei,li2@example.org,Submitted,,100.00,-,\n"
           "Participant 4,Ben Okri,ben@example.org,Submitted,,100.00,-,\n",
           "--exam --word marzipan");
    for (const char* secret : {"marzipan", "Okri", "okri", "example.org", "calculated", "because"})
    {
        EXPECT_EQ(Start().find(secret), std::string::npos) << secret;
    }
    Submit("Zoë OBrien_1_assignsubmission_file_/z.hand-in.json", "zoe@example.org", "london");
    Submit("Zoë OBrien_1_assignsubmission_file_/z.hand-in (1).json", "O’BRIEN, ZOE");
    Submit("Li Wei_2_assignsubmission_file_renamed.json", "li1@example.org", "<b>");
    Submit("Participant_3_assignsubmission_file/mine/answers.json", "LI2@example.org");
    Write("in/Ben Okri_4_assignsubmission_file_scan.pdf", "%PDF");
    const auto grades = Grade("--names roster.csv --word marzipan");
    EXPECT_EQ(Cells(0, 6),
              "Identifier|Full name|Email address|Grade|Last modified (grade)|Feedback comments|");
    EXPECT_EQ(
        Cells(1, 15),
        "Participant 1|Zoë O'Brien|zoe@example.org|100||5 of 5 points.|1|1|3|5|5|||yes|'=1+1|");
    EXPECT_EQ(Cells(2, 4), "Participant 2|Li Wei|li1@example.org|40|");
    EXPECT_NE(Cells(2, 6).find("&lt;b&gt;"), std::string::npos);
    EXPECT_EQ(Cells(3, 4), "Participant 3|Li Wei|li2@example.org|100|");
    EXPECT_EQ(grades["missing"], nlohmann::json({"Ben Okri"}));
    EXPECT_EQ(grades["not_graded"].size(), 2U);
}

TEST_F(LabPlatform, FillsCanvasGradebookThatWasExportedLater)
{
    Assign("小明 王\nAda Lovelace\nBen Okri\n");
    Write("roster.csv",
          "Student,ID,SIS User ID,SIS Login ID,Section,Quiz (7)\n    Points Possible,,,,,10\n"
          "\"王, 小明\",11,,wang,A,3\n\"Lovelace, Ada\",12,11,ada,A,4\n\"Okri, "
          "Ben\",13,s3,ben,B,\n\"Student, Test\",14,,,A,\n");
    Submit("王小明_11_99_a.hand-in.json", "王小明", "london");
    Submit("王小明_LATE_11_100_a.hand-in-1.json", "王小明");
    Submit("anon_x7Yz_101_a.hand-in.json", "ada lovelace");
    Submit("okriben_13_102_Ben Okri.hand-in.json", "ada lovelace");
    const auto students = Grade()["students"];
    EXPECT_EQ(Cells(0, 6),
              "Student|ID|SIS User ID|SIS Login ID|Section|Decide where the third member goes|");
    EXPECT_EQ(Cells(1, 6), "王, 小明|11||wang|A|5|");
    EXPECT_EQ(Cells(2, 6), "Lovelace, Ada|12|11|ada|A|5|");
    EXPECT_EQ(students[0]["late"], true);
    EXPECT_TRUE(students[1]["notes"].empty());
    EXPECT_EQ(students[2]["notes"], nlohmann::json({"was assigned to Lovelace, Ada"}));
}

TEST_F(LabPlatform, GivesMoodleAZeroThatItImports)
{
    Assign("Identifier,Full name,Grade,Maximum grade,Last modified (grade)\n"
           "Participant 1,Li Wei,,100,-\n");
    std::filesystem::create_directory(m_directory / "in");
    Write("in/Li Wei_1_assignsubmission_file_a.json",
          R"({"lab": "16-decision", "student": "Li Wei", "answers": {"site": "london"}})");
    EXPECT_EQ(Grade()["students"][0]["points"], 0);
    EXPECT_EQ(Cells(1, 3), "Participant 1|Li Wei|0.000001|");
    EXPECT_TRUE(Contents(m_directory / "grades.csv").starts_with("\ufeffIdentifier,"));
}

TEST_F(LabPlatform, GivesCanvasTheExactHeadingsOfSplitNames)
{
    Assign("LastName,FirstName,ID,SIS Login ID,Section\nPoints Possible,,,,\nOkri,Ben,13,ben,A\n");
    Submit("okriben_13_102_a.json", "ben");
    Grade();
    EXPECT_TRUE(Contents(m_directory / "grades.csv")
                    .starts_with("LastName,FirstName,ID,SIS Login ID,Section,Decide"));
    EXPECT_EQ(Cells(1, 6), "Okri|Ben|13|ben|A|5|");
}

TEST_F(LabPlatform, KeepsTheNumbersOfAStudentWhoseNameIsAddedInReverse)
{
    Assign("Wei Li\nBen Okri\n");
    Submit("Wei Li_1_assignsubmission_file/a.json", "Li Wei"); // the family name first
    const auto before = nlohmann::json::parse(Start())["task"]["variants"];
    Assign("Li Wei\nWei Li\nBen Okri\n");
    const auto after = nlohmann::json::parse(Start())["task"]["variants"];
    EXPECT_EQ(after.size(), 3U);
    for (const auto& old : before)
    {
        EXPECT_TRUE(std::ranges::any_of(after, [&old](const auto& now) {
            return now["hand_in"] == old["hand_in"] && now["scenario"] == old["scenario"];
        })) << old["hand_in"];
    }
    const auto student = Grade()["students"][0];
    EXPECT_EQ(student["student"], "Wei Li");
    EXPECT_EQ(student["points"], 5);
    EXPECT_TRUE(student["notes"].empty()) << student;
}

TEST_F(LabPlatform, DoesNotCreditANamesakeWithTheWorkOfAStudentWhoLeft)
{
    const std::string header = "Student,ID,SIS Login ID,Section\n";
    Assign(header + "Li Wei,1,0071,A\nLi Wei,2,0072,A\n");
    Submit("liwei_1_8_a.json", "71");
    Submit("liwei_2_9_a.json", "0072", "london");
    EXPECT_EQ(Grade()["students"][1]["student"], "Li Wei (0072)");
    Write("roster.csv", header + "Li Wei,1,71,A\n");
    const auto grades = Grade();
    EXPECT_EQ(grades["students"][0]["points"], 5);
    EXPECT_TRUE(grades["not_graded"].contains("in/liwei_2_9_a.json"));
}

TEST_F(LabPlatform, FlagsTheFileOfAStudentWhoLeft)
{
    const std::string stays = "Student,ID,SIS Login ID,Section\nLi Wei,1,li,A\n";
    Assign(stays + "Ben Okri,2,ben,A\n");
    Submit("liwei_1_8_a.json", "Ben Okri");
    Write("roster.csv", stays);
    EXPECT_EQ(Grade()["students"][0]["notes"][0],
              R"(was assigned to "Ben Okri", which identifies no student of the roster)");
}

TEST_F(LabPlatform, DoesNotGradeAnswersWithoutTheirTask)
{
    Assign("Li Wei\nBen Okri\n");
    Submit("Li Wei_1_assignsubmission_file/a.hand-in.json", "Li Wei");
    std::filesystem::create_directory(m_directory / "in/Ben Okri_2_assignsubmission_file");
    Write("in/Ben Okri_2_assignsubmission_file/answers.json", R"({"site": "paris"})");
    const auto grades = Grade();
    EXPECT_EQ(grades["missing"], nlohmann::json({"Ben Okri"}));
    EXPECT_TRUE(grades["not_graded"].contains("in/Ben Okri_2_assignsubmission_file"));
}

TEST_F(LabPlatform, MatchesNamesIfTheRosterHasNoIdOfTheDownload)
{
    Assign("Student,ID,SIS Login ID,Section\nLi Wei,1,li,A\nBen Okri,,ben,A\n");
    Submit("liwei_7_8_a.json", "ben");
    Submit("by-mail.json", "ben");
    EXPECT_EQ(Grade()["students"].size(), 2U);
}

TEST_F(LabPlatform, GradesThirtyDownloadsWithoutARoster)
{
    std::string roster;
    for (int i = 10; i < 40; ++i)
    {
        roster += "Given Family" + std::to_string(i) + "\n";
    }
    Assign(roster);
    for (int i = 10; i < 40; ++i)
    {
        const auto number = std::to_string(i);
        auto path = i % 2 == 0 ? "Given Family" + number : "family" + number + "given";
        path += "_" + number + (i % 2 == 0 ? "_assignsubmission_file/" : "_77000_");
        Submit(path + "a.hand-in.json", "Given Family" + number);
    }
    const auto grades = Grade("");
    EXPECT_TRUE(grades["assumed"].empty());
    EXPECT_EQ(grades["students"].size(), 30U);
    for (const auto& student : grades["students"])
    {
        EXPECT_TRUE(student["points"] == 5 && student["notes"].empty()) << student;
    }
}

TEST_F(LabPlatform, SaysWhatItGradesLooseAnswersAgainst)
{
    Write("answers.json", "{}");
    EXPECT_NE(Run("lab check 16 .")
                  .out.find("default numbers, because given.json and student.json are missing"),
              std::string::npos);
}

/// At both ends of the RTTs that students can be assigned.
TEST_F(LabPlatform, TheDecisionIsThatOfAReview)
{
    ASSERT_EQ(Run("lab start 16 work").code, 0);
    for (const std::string site : {"lon", "par"})
    {
        Write(site + ".json",
              R"({"extends": "work/given.json", "topology": {"sites": {"ams": ["e1"], ")" + site +
                  R"(": ["e3"]}}})");
    }
    for (const auto& [london, paris] : {std::pair{15.0, 14.0}, {18.5, 12.25}})
    {
        const auto review =
            nlohmann::json::parse(Run("review work/scenario.json lon.json par.json --json --pairs "
                                      "none --set links.fra-lon.rtt=" +
                                      std::to_string(london) +
                                      "ms --set links.fra-par.rtt=" + std::to_string(paris) + "ms")
                                      .out);
        for (int i = 0; i < 3; ++i)
        {
            EXPECT_EQ(review["layouts"][i]["meets"], i == 2);
        }
        const auto& degraded = review["scores"][4]["values"];
        EXPECT_NEAR(degraded[1]["value"].get<double>(), 2 * london, 0.1);
        EXPECT_NEAR(degraded[2]["value"].get<double>(), 2 * paris, 0.1);
    }
}

} // namespace
} // namespace etcdlab
