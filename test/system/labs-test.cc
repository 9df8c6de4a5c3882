// SPDX-License-Identifier: GPL-2.0-only
// Every shipped lab: its solution earns all points, and wrong answers are told what is wrong with them.
#include "analysis/run/run-scenario.h"
#include "analysis/study/lab/labs.h"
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
ShippedLabs()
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
        const auto run = Run("lab check " + GetParam() + " work --why");
        EXPECT_EQ(run.code, 4) << run.err;
        EXPECT_NE(run.out.find(answer.at("because").get<std::string>()), std::string::npos)
            << answer << "\n"
            << run.out;
    }
}

/// Twenty students have twenty seeds and other numbers. What is right and what is wrong follows them.
TEST_P(Labs, FitEachStudent)
{
    const auto labs = study::ReadLabs("");
    const auto& lab = study::FindLab(labs, GetParam());
    std::set<std::string> given;
    std::vector<study::LabWork> earlier;
    int fitAnother = 0;
    for (int i = 0; i < 20; ++i)
    {
        const auto student = "s" + std::to_string(i);
        study::StudentsLab own(lab, student, {.run = RunUnwatched});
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
        for (const auto& work : earlier)
        {
            fitAnother +=
                std::all_of(lab.marks.begin(), lab.marks.end(), [&](const study::LabMark& mark) {
                    return mark.answer.empty() || study::Mark(mark, work, own.Values()).points > 0;
                });
        }
        earlier.push_back({.answers = answers});
        // Each common mistake is refused with its reason. The scenario need not run again.
        for (const auto& mark : lab.marks)
        {
            for (const auto& mistake : mark.mistakes)
            {
                const study::LabWork work{.answers = {{mark.answer, own.Value(mistake.is)}}};
                const auto verdict =
                    study::Mark(mark, work, [&own](const auto& value) { return own.Value(value); });
                EXPECT_EQ(verdict.points, 0U) << student << ": " << mark.what;
                EXPECT_NE(verdict.says.find(mistake.because), std::string::npos)
                    << student << ": " << verdict.says;
            }
        }
    }
    EXPECT_EQ(given.size(), 20U) << "students have numbers of their own";
    EXPECT_LE(fitAnother, 19) << "of 190 pairs at most a tenth can swap their answers";
}

TEST_P(Labs, TellWhatTheyAreForInWordsThatFitThePage)
{
    const auto labs = study::ReadLabs("");
    const auto& lab = study::FindLab(labs, GetParam());
    EXPECT_FALSE(lab.goal.empty() || lab.afterwards.empty() || lab.topics.empty() ||
                 lab.minutes == 0);
    auto texts = study::PageTask(lab, study::StudentsLab(lab, "", {}).Values()).dump();
    for (const auto& question : lab.questions)
    {
        EXPECT_TRUE(question.ask.ends_with(question.key.ends_with("_ms") ? ", in ms?" : "?"))
            << question.ask;
    }
    for (const auto& mark : lab.marks)
    {
        EXPECT_TRUE(mark.helps.ends_with('?')) << mark.what;
        EXPECT_TRUE(mark.because.empty() || mark.because.ends_with('.')) << mark.because;
        texts += mark.helps + mark.because;
        for (const auto& mistake : mark.mistakes)
        {
            EXPECT_TRUE(mistake.because.ends_with('.')) << mistake.because;
            texts += mistake.because;
        }
    }
    for (const char* alien : {"`etcdlab ", ".json", ".csv", ".pcap", "--set", "sweep", "${"})
    {
        EXPECT_EQ(texts.find(alien), std::string::npos) << alien << " in " << texts;
    }
}

TEST_P(Labs, ALabThatWasStartedHasNoPointsYetAndCanBeHandedIn)
{
    ASSERT_EQ(Run("lab start " + GetParam()).code, 0);
    // A teacher collects it.
    fs::rename(m_directory / "results" / GetParam(), m_directory / "collected");
    const auto run = Run("lab check " + GetParam() + " collected");
    EXPECT_EQ(run.code, 4) << run.err;
    EXPECT_NE(run.out.find("no answer yet"), std::string::npos) << run.out;
    EXPECT_EQ(run.out.find("does not allow"), std::string::npos) << run.out;
    const auto again = Run("lab start " + GetParam() + " collected");
    EXPECT_EQ(again.code, 2);
    EXPECT_EQ(again.err,
              "collected: expected a new or empty directory, found one that is not empty\n");
}

INSTANTIATE_TEST_SUITE_P(Shipped, Labs, testing::ValuesIn(ShippedLabs()), [](const auto& param) {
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
    EXPECT_NE(list.out.find("01-arithmetic\n  What did the thesis leave out?\n"), std::string::npos)
        << list.out;
    EXPECT_GE(std::count(list.out.begin(), list.out.end(), '\n'), 16) << "eight labs at least";
    const auto unknown = Run("lab start 01-arithmetics");
    EXPECT_EQ(unknown.code, 2);
    EXPECT_EQ(
        unknown.err.find("unknown lab \"01-arithmetics\": did you mean \"01-arithmetic\"? Known: "),
        0U)
        << unknown.err;
    EXPECT_EQ(Run("lab check 1").err,
              "results/01-arithmetic: expected the directory of a submission, found "
              "none; " ETCDLAB_PROGRAM " lab start 01-arithmetic creates one\n");
}

TEST_F(LabProgram, AsksFirstAndTellsTheReasonLater)
{
    ASSERT_EQ(Run("lab start 8 work").code, 0);
    EXPECT_NE(Contents(m_directory / "work/before.md").find("**quorum**"), std::string::npos);
    EXPECT_NE(Contents(m_directory / "work/picture.svg").find(">e3</text>"), std::string::npos);
    Write("work/answers.json", R"({"lost_of_even": 2})");
    const auto first = Run("lab check 8 work").out;
    EXPECT_NE(first.find("2 is not correct. How many members must remain to form a quorum?\n"),
              std::string::npos)
        << first;
    EXPECT_EQ(first.find("Exactly half"), std::string::npos) << first;
    Write("work/answers.json", R"({"lost_of_even": 2, "majority": 2})");
    const auto second = Run("lab check 8 work").out;
    EXPECT_NE(second.find("2 is not correct: Exactly half"), std::string::npos) << second;
    EXPECT_NE(second.find("2 is not correct. Could two groups"), std::string::npos) << second;
}

TEST_F(LabProgram, TimesInATextAreThoseOfTheFiles)
{
    ASSERT_EQ(Run("lab start 13 work").code, 0);
    ASSERT_EQ(Run("run work/scenario.json --out out").code, 0);
    const int cut =
        Json::parse(Contents(m_directory / "out/summary.json"))["faults"][0]["start_ms"];
    EXPECT_NE(Contents(m_directory / "work/README.md").find("begins at " + std::to_string(cut)),
              std::string::npos);
}

TEST_F(LabProgram, RefusesALabWithAMistakeBeforeStudentsMeetIt)
{
    fs::create_directories(m_directory / "labs/01-mine");
    const auto start = [this](const std::string& mayChange,
                              const std::string& measure,
                              const std::string& more = "") {
        Write("labs/01-mine/lab.json",
              R"({"title": "T", "scenario": "baseline", )" + more + "\n\"may_change\": [\"" +
                  mayChange +
                  "\"],\n"
                  R"("marks": [{"points": 1, "what": "n", "at_most": 1, "measure": ")" +
                  measure + "\"}]}");
        fs::remove_all(m_directory / "work");
        const auto run = Run("lab --labs labs start 1 work");
        EXPECT_EQ(run.code, run.err.empty() ? 0 : 2);
        EXPECT_EQ(fs::exists(m_directory / "work"), run.err.empty());
        return run.err.substr(0, run.err.find(" Known"));
    };
    const std::string mean = "/latency_ms/put/all/mean";
    EXPECT_EQ(
        start("proxy.nagel", mean),
        "labs/01-mine/lab.json:2: /may_change: unknown setting \"nagel\": did you mean \"nagle\"?");
    EXPECT_EQ(start("leader", "/latency_ms/put/all/maen")
                  .find("labs/01-mine/lab.json:3: /marks/0/measure: unknown key \"maen\""),
              0U);
    EXPECT_NE(start("leader", "/latency_ms/put/e4/mean"), "");
    EXPECT_NE(start("leader", mean, R"("topics": ["reeds"],)").find("did you mean \"reads\""),
              std::string::npos);
    EXPECT_EQ(start("topology.members", "/latency_ms/put/e4/mean"), "");
    EXPECT_EQ(start("links.api-e1.rtt", "/outcomes/elections/1/term"), "");
    Write("work/scenario.json",
          R"({"extends": "given.json", "links": {"api-e1": {"rtt": "9ms"}}})");
    EXPECT_EQ(Run("lab --labs labs check 1 work").out.find("does not allow"), std::string::npos);
}

TEST_F(LabProgram, AnExamKeepsItsMarks)
{
    ASSERT_EQ(Run("lab start 2 exam/ada --student ada --exam").code, 0);
    EXPECT_FALSE(fs::exists(m_directory / "exam/ada/hints.md"));
    EXPECT_EQ(Contents(m_directory / "exam/ada/README.md").find("hint"), std::string::npos);
    const auto own = Run("lab check 2 exam/ada");
    EXPECT_EQ(own.code, 0) << own.err;
    EXPECT_NE(own.out.find("You have answered 0 of 6 questions."), std::string::npos) << own.out;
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
    lab("labs/" + study::AssigningRelease() + "/01-count", 3);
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

/// Lab 1 had the thesis' RTTs up to 0.5.0.
TEST_F(LabProgram, GradesDirectoriesAndHandInFilesByTheEditionThatAssignedThem)
{
    const Json before = {{"thesis_mean_ms", 343.3},
                         {"etcd_mean_ms", 450},
                         {"left_out", "quorum"},
                         {"slower_ms", 21.3}};
    const auto today = Json::parse(Contents(SOLUTIONS / "01-arithmetic/answers.json"));
    const auto exitCodes = [this](const std::string& release, const Json& answers) {
        auto given = Json::parse(Contents(m_directory / "work/given.json"));
        given["defaults"] = release;
        Write("work/given.json", given.dump());
        Write("work/answers.json", answers.dump());
        Write("ada.hand-in.json",
              Json{{"lab", "01-arithmetic"}, {"release", release}, {"answers", answers}}.dump());
        return std::pair(Run("lab check 1 work").code, Run("lab check 1 ada.hand-in.json").code);
    };
    ASSERT_EQ(Run("lab start 1 work --page").code, 0);
    const std::string assigned = Json::parse(Contents(m_directory / "work/given.json"))["defaults"];
    EXPECT_NE(Contents(m_directory / "work/lab.html").find(R"("release":")" + assigned + '"'),
              std::string::npos);
    EXPECT_EQ(exitCodes(assigned, today), std::pair(0, 0));
    EXPECT_EQ(exitCodes(assigned, before), std::pair(4, 4));
    EXPECT_EQ(exitCodes("0.5.0", before), std::pair(0, 0));
    EXPECT_EQ(exitCodes("0.5.0", today), std::pair(4, 4));
}

/// 0.6.0 asked for the latency behind an overflowing queue, which depends on the version of ns-3.
TEST_F(LabProgram, GradesLab15AsItWasAssigned)
{
    ASSERT_EQ(Run("lab start 15 work").code, 0);
    auto given = Json::parse(Contents(m_directory / "work/given.json"));
    given["defaults"] = "0.6.0";
    given["workload"]["staggered"] = false;
    Write("work/given.json", given.dump());
    Write("work/scenario.json", Contents(SOLUTIONS / "15-backup/scenario.json"));
    Write(
        "work/answers.json",
        R"({"alone_ms": 23.2, "backup_ms": 100, "full_ms": 120, "waits_in": "queue-towards-ams"})");
    const auto graded = Run("lab check 15 work");
    EXPECT_EQ(graded.code, 0) << graded.out << graded.err;
}

/// The releases simulated 53.3 writes per second. 59.9 is the number of fsyncs.
TEST_F(LabProgram, GradesLab6AsItWasAssigned)
{
    for (const auto& [answer, points] : {std::pair{53.3, 1}, {59.9, 0}})
    {
        Write("a.json",
              Json{{"lab", "06-disks"},
                   {"release", "0.6.0"},
                   {"answers", {{"sequential_per_s", answer}}}}
                  .dump());
        EXPECT_EQ(Json::parse(Run("lab check 6 a.json --json").out)["points"], points);
    }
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
