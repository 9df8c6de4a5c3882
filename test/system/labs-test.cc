// SPDX-License-Identifier: GPL-2.0-only
// Every shipped lab: its solution earns all points, and wrong answers are told what is wrong with them.
#include "analysis/lab/labs.h"
#include "analysis/run/run-scenario.h"
#include "helper/scenario/read-scenario.h"
#include "model/base/table.h"
#include "test/system/program-fixture.h"

#include <nlohmann/json.hpp>

#include <set>

namespace etcdlab
{
namespace
{

namespace fs = std::filesystem;
using Json = nlohmann::json;

const fs::path LABS = ETCDLAB_SOURCE_DIR "/scenarios/labs";

const fs::path SOLUTIONS = ETCDLAB_SOURCE_DIR "/test/system/lab-solutions";

std::vector<std::string>
LabNames()
{
    std::vector<std::string> names;
    for (const auto& entry : fs::directory_iterator(LABS))
    {
        if (fs::exists(entry.path() / "lab.json"))
        {
            names.push_back(entry.path().filename());
        }
    }
    return names;
}

class Labs : public ProgramFixture, public testing::WithParamInterface<std::string>
{
  protected:
    static fs::path Solution()
    {
        return SOLUTIONS / GetParam();
    }

    /// Start the lab, and hand in the solution but for what a wrong answer has in its place.
    void HandIn(const Json& wrong) const
    {
        fs::remove_all(m_directory / "work");
        ASSERT_EQ(Run("lab start " + GetParam() + " work").code, 0);
        auto answers = Json::parse(Contents(Solution() / "answers.json"));
        answers.update(wrong.value("answers", Json::object()));
        Write("work/answers.json", answers.dump());
        if (fs::exists(Solution() / "scenario.json"))
        {
            auto scenario =
                wrong.value("scenario", Json::parse(Contents(Solution() / "scenario.json")));
            scenario["extends"] = "given.json"; // as people write it
            Write("work/scenario.json", scenario.dump());
        }
    }
};

TEST_P(Labs, TheSolutionEarnsAllPoints)
{
    HandIn(Json::object());
    const auto run = Run("lab check " + GetParam() + " work");
    EXPECT_EQ(run.code, 0) << run.out << run.err;
}

TEST_P(Labs, WrongAnswersAreToldWhy)
{
    const auto wrong =
        Json::parse(Contents(ETCDLAB_SOURCE_DIR "/test/system/wrong-lab-answers.json"))
            .at(GetParam());
    EXPECT_GE(wrong.size(), 3U);
    for (const auto& answer : wrong)
    {
        HandIn(answer);
        const auto run = Run("lab check " + GetParam() + " work");
        EXPECT_EQ(run.code, 4) << run.err;
        EXPECT_NE(run.out.find(answer.at("because").get<std::string>()), std::string::npos)
            << answer << "\n"
            << run.out;
    }
}

/// Ten students have ten seeds and other numbers. What is right and what is wrong follows them.
TEST_P(Labs, FitEachStudent)
{
    const auto labs = ReadLabs("");
    const auto& lab = FindLab(labs, GetParam());
    std::set<std::string> given;
    for (const char* student :
         {"ada", "ben", "cem", "dua", "eve", "fay", "gus", "hao", "ida", "jon"})
    {
        StudentsLab own(lab, student, [](const auto& scenario) { return RunScenario(scenario); });
        const auto name = std::string("of-") + student;
        fs::create_directories(m_directory / name);
        for (const auto& [file, text] : own.Files({}))
        {
            Write(name + "/" + file, text);
        }
        given.insert(Contents(m_directory / name / "given.json"));
        const auto solution = Solution() / "scenario.json";
        if (fs::exists(solution))
        {
            Write(name + "/scenario.json", Contents(solution));
        }
        Json answers = Json::object();
        for (const auto& mark : lab.marks)
        {
            if (!mark.answer.empty())
            {
                answers[mark.answer] = own.Value(mark.is);
            }
        }
        const auto check = [&](const Json& handedIn) {
            return own.Check(
                [&] { return handedIn.dump(); },
                [&] { return ReadScenarioFile(m_directory / name / "scenario.json"); });
        };
        for (const auto& line : check(answers))
        {
            EXPECT_EQ(line.verdict.points, line.of)
                << student << ": " << line.what << ": " << line.verdict.says;
        }
        // Each common mistake is refused with its reason. The scenario need not run again.
        for (const auto& mark : lab.marks)
        {
            for (const auto& mistake : mark.mistakes)
            {
                const LabWork work{.answers = {{mark.answer, own.Value(mistake.is)}}};
                const auto verdict =
                    Mark(mark, work, [&own](const auto& value) { return own.Value(value); });
                EXPECT_EQ(verdict.points, 0U) << student << ": " << mark.what;
                EXPECT_NE(verdict.says.find(mistake.because), std::string::npos)
                    << student << ": " << verdict.says;
            }
        }
    }
    EXPECT_GE(given.size(), 9U) << "students have numbers of their own";
}

TEST_P(Labs, ALabThatWasStartedHasNoPointsYetAndCanBeHandedIn)
{
    ASSERT_EQ(Run("lab start " + GetParam()).code, 0);
    // A teacher collects it.
    fs::rename(m_directory / "results" / GetParam(), m_directory / "collected");
    const auto run = Run("lab check " + GetParam() + " collected");
    EXPECT_EQ(run.code, 4) << run.err;
    EXPECT_NE(run.out.find("no answer yet"), std::string::npos) << run.out;
    EXPECT_EQ(run.out.find("changes what is given"), std::string::npos) << run.out;
    const auto again = Run("lab start " + GetParam() + " collected");
    EXPECT_EQ(again.code, 2);
    EXPECT_EQ(again.err,
              "collected: expected a new or an empty directory, found one with work in it\n");
}

INSTANTIATE_TEST_SUITE_P(Shipped, Labs, testing::ValuesIn(LabNames()), [](const auto& param) {
    auto name = param.param;
    std::replace(name.begin(), name.end(), '-', '_');
    return name;
});

class LabProgram : public ProgramFixture
{
};

TEST_F(LabProgram, ListsAndNamesWhatIsThere)
{
    const auto list = Run("lab list");
    EXPECT_NE(list.out.find("01-arithmetic\n    What did the thesis leave out?\n"),
              std::string::npos)
        << list.out;
    EXPECT_GE(std::count(list.out.begin(), list.out.end(), '\n'), 16) << "eight labs at least";
    const auto unknown = Run("lab start 01-arithmetics");
    EXPECT_EQ(unknown.code, 2);
    EXPECT_EQ(
        unknown.err.find("unknown lab \"01-arithmetics\": did you mean \"01-arithmetic\"? Known: "),
        0U)
        << unknown.err;
    EXPECT_EQ(Run("lab check 1").err,
              "results/01-arithmetic: expected the directory with what is handed in, found "
              "none; " ETCDLAB_PROGRAM " lab start 01-arithmetic makes one\n");
}

/// Thirty students: right ones, wrong ones, damaged files, and two who copied.
TEST_F(LabProgram, MarksAClassAtOnce)
{
    const auto labs = ReadLabs("");
    const auto& lab = FindLab(labs, "2");
    std::map<std::string, unsigned> expected;
    const auto simulate = [](const auto& scenario) { return RunScenario(scenario); };
    for (int i = 0; i < 30; ++i)
    {
        const auto student = "s" + std::to_string(10 + i);
        const auto directory = "class/" + student + "/";
        fs::create_directories(m_directory / directory);
        StudentsLab own(lab, student, simulate);
        for (const auto& [name, text] : own.Files({}))
        {
            Write(directory + name, text);
        }
        Write(directory + "student.json", Json{{"student", student}}.dump());
        Json answers;
        for (const auto& mark : lab.marks)
        {
            answers[mark.answer] = own.Value(mark.is);
        }
        expected[student] = 6;
        if (i % 5 == 1)
        {
            answers["majority"] = "e1";
            answers["notice_ms"] = 1;
            expected[student] = 4;
        }
        Write(directory + "answers.json", answers.dump());
        if (i % 5 == 2)
        {
            Write(directory + "answers.json", answers.dump() + ",");
            expected[student] = 0;
        }
    }
    // s39 hands in what s10 has; s35 the answers alone, whose numbers are not his.
    fs::remove_all(m_directory / "class/s39");
    fs::copy(m_directory / "class/s10", m_directory / "class/s39");
    fs::copy_file(m_directory / "class/s10/answers.json",
                  m_directory / "class/s35/answers.json",
                  fs::copy_options::overwrite_existing);
    const auto run = Run("lab check 2 --all class --csv marks.csv");
    EXPECT_EQ(run.code, 0) << run.err;
    EXPECT_NE(run.out.find("s39: was given out to s10"), std::string::npos) << run.out;

    const auto rows = ReadTable(Contents(m_directory / "marks.csv"), "marks.csv");
    EXPECT_EQ(rows.at(0).cells.size(), 6U + 5);
    std::size_t students = 0;
    while (students + 1 < rows.size())
    {
        const auto& cells = rows[++students].cells;
        const auto points = std::stoul(cells.at(7));
        if (cells[0] == "s39" || cells[0] == "s35")
        {
            EXPECT_LT(points, 6U) << cells[0] << " has another one's numbers";
        }
        else
        {
            EXPECT_EQ(points, expected.at(cells[0])) << cells[0] << ": " << cells.at(10);
        }
    }
    EXPECT_EQ(students, 30U);
}

TEST_F(LabProgram, AnExamKeepsItsMarks)
{
    ASSERT_EQ(Run("lab start 2 exam/ada --student ada --exam").code, 0);
    EXPECT_FALSE(fs::exists(m_directory / "exam/ada/hints.md"));
    const auto own = Run("lab check 2 exam/ada");
    EXPECT_EQ(own.code, 0) << own.err;
    EXPECT_NE(own.out.find("0 of 6 questions are answered"), std::string::npos) << own.out;
    EXPECT_EQ(own.out.find("points"), std::string::npos) << own.out;
    EXPECT_NE(Run("lab check 2 --all exam").out.find("points"), std::string::npos);
}

TEST_F(LabProgram, MarksByTheTextThatWasHandedOut)
{
    const auto lab = [this](const std::string& folder, int right) {
        fs::create_directories(m_directory / folder);
        Write(folder + "/lab.json",
              R"({"title": "T", "scenario": "baseline", "answers": {"n": "how many"}, "marks": )"
              R"([{"points": 1, "what": "n", "answer": "n", "is": )" +
                  std::to_string(right) + "}]}");
    };
    lab("labs/01-count", 3);
    for (const std::string name : {"ada", "ben", "eve"})
    {
        ASSERT_EQ(Run("lab --labs labs start 1 class/" + name).code, 0);
        Write("class/" + name + "/answers.json", R"({"n": 3})");
    }
    // The next release changes the lab, and keeps this one's beside an older one.
    lab("labs/" ETCDLAB_VERSION "/01-count", 3);
    lab("labs/0.2.0/01-count", 2);
    lab("labs/01-count", 4);
    EXPECT_EQ(Run("lab --labs labs check 1 class/ada").code, 0);

    Write("class/eve/given.json", R"({"defaults": "0.1.0"})");
    Write("class/eve/answers.json", R"({"n": 2})");
    EXPECT_EQ(Run("lab --labs labs check 1 class/eve").code, 0);
    ASSERT_EQ(Run("lab --labs labs check 1 --all class --csv marks.csv").code, 0);
    const auto rows = ReadTable(Contents(m_directory / "marks.csv"), "marks.csv");
    EXPECT_EQ(rows.at(1).At(1) + rows.at(2).At(1) + rows.at(3).At(1), "110") << "one text for all";
}

TEST_F(LabProgram, PrintsCommandsThatWorkFromHere)
{
    fs::create_directory_symlink(LABS.parent_path(), m_directory / "my own");
    ASSERT_EQ(Run("lab --labs 'my own/labs' start 5 'my work'").code, 0);
    const auto task = Contents(m_directory / "my work/README.md");
    const auto command = [&](const std::string& what) {
        const auto end = task.find('`', task.find(what));
        const auto start = task.rfind('`', end - 1) + 1;
        return task.substr(start, end - start);
    };
    EXPECT_EQ(command(" lab --labs "),
              ETCDLAB_PROGRAM " lab --labs 'my own/labs' check 05-leader-placement 'my work'");
    EXPECT_EQ(Shell(command(" lab --labs ") + " >out"), 4);
    EXPECT_EQ(Shell(command(" run ") + " >out"), 0) << command(" run ");
    EXPECT_EQ(Shell(command(" schema ") + " >out"), 0) << command(" schema ");
    EXPECT_EQ(Run("lab list --labs 'my own/labs'").out, Run("lab list").out);
}

} // namespace
} // namespace etcdlab
