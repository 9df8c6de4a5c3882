// SPDX-License-Identifier: GPL-2.0-only
// Labs: exercises that mark themselves. Describes a lab, the work that is handed in, and its marks.
#pragma once

#include "analysis/study/sweep/plan-value.h"

#include <nlohmann/json.hpp>

#include <filesystem>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

namespace etcdlab::study
{

/// A value from a simulated run: a scenario, settings, and a place in summary.json.
struct LabMeasurement
{
    std::filesystem::path scenario;    //!< empty: the lab's own
    std::vector<std::string> settings; //!< a value may be one of the lab's variables
    std::string
        at; //!< JSON pointer (RFC 6901). With "/#" at its end: the length of that list or object
    bool difference = false; //!< less the value of the same run without the settings
};

/// An expression (sweep/expression.h) over the given scenario and the lab's variables. Durations
/// come out in milliseconds.
struct LabFormula
{
    std::string text;
};

/// A number, a word, a measurement, or a formula. The last two are worked out when they are needed,
/// so they fit each student's numbers and are never outdated.
using LabValue = std::variant<double, std::string, LabMeasurement, LabFormula>;

/// Works a value out: a number or a text.
using LabValues = std::function<nlohmann::json(const LabValue&)>;

/// A common wrong answer, with an explanation.
struct LabMistake
{
    LabValue is;
    std::string because;
};

/// A task that earns points, about an answer or about the scenario that was handed in.
struct LabMark
{
    unsigned points = 1;
    std::string what;

    // For an answer:
    std::string answer; //!< its key in answers.json; empty: not about an answer
    LabValue is;
    double within = 0;          //!< numbers may differ by this much, in their unit
    bool withinIsShare = false; //!< whether `within` is a share of the number
    std::vector<LabMistake> mistakes;

    // For a measurement:
    std::string measure; //!< see LabMeasurement::at
    std::optional<LabValue> atLeast;
    std::optional<LabValue> atMost;

    std::string helps;   //!< a question for those who are wrong the first time; may be empty
    std::string because; //!< the reason for wrong work, if no mistake says more
};

/// The words to choose from, sorted: the right one and the mistakes. Else the answer is free.
std::vector<std::string> Choices(const LabMark& mark);

/// A question. Answers go to answers.json.
struct LabQuestion
{
    std::string key;
    std::string ask; //!< the question with the answer's unit, without the choices
};

/// A paragraph, as it reads in each place. Empty: it is left out there.
struct LabText
{
    std::string commandLine;
    std::string page;
};

struct Lab
{
    std::filesystem::path file; //!< its lab.json
    std::string name;           //!< the name of its directory, "01-arithmetic"
    std::string title;
    std::string goal;
    std::uint64_t minutes = 0;        //!< 0: unknown
    std::vector<std::string> topics;  //!< what one must know before (ReadTopics)
    std::vector<std::string> follows; //!< the labs that come before
    std::string afterwards;           //!< what one will know
    std::vector<LabText> text;
    std::vector<LabText> hints;     //!< each one says more than the one before
    std::filesystem::path scenario; //!< the scenario to start from
    /// For each of its scenarios: fixed lengths, so that answers do not depend on how a release
    /// chooses them, and an older release's defaults.
    std::vector<std::string> settings = {"automatic=null"};
    std::string release = {};           //!< whose defaults it has; empty: this one's
    bool countsFailures = true;         //!< whether failed requests count in latencies (LabSummary)
    bool wantsScenario = false;         //!< whether a scenario must be handed in
    std::vector<std::string> mayChange; //!< paths that may be changed, with all below them
    std::vector<std::string> mayTry;    //!< Further paths that the web app offers, for experiments.
    /// Settings and variables that differ between students, with the values that there are. The
    /// first value is that of the lab without a student.
    std::map<std::string, std::vector<PlanValue>> vary;
    std::uint64_t seeds = 1;            //!< what is handed in runs with so many; the median counts
    std::vector<LabQuestion> questions; //!< in the order of `marks`
    std::vector<LabMark> marks;

    std::vector<std::string> QuestionKeys() const;
    unsigned Points() const;
};

/**
 * Read a lab from the text of its lab.json. docs/reference/labs.md explains the keys. If
 * a word has mistakes, it is a choice, and the task lists all possible words.
 *
 * @param path the path of the text, for messages and for relative paths in it
 * @throws InputError
 */
Lab ReadLab(std::string_view text, const std::filesystem::path& path);

/**
 * The changes in a scenario that the lab does not allow, each as a clause such as "a fault was
 * added". The name, the description and the release of the defaults may always change.
 *
 * @param given, handed: effective scenarios
 */
std::vector<std::string> ForbiddenChanges(const Lab& lab,
                                          const nlohmann::json& given,
                                          const nlohmann::json& handed);

/// A number or a text in a summary, or null if there is none at this place.
nlohmann::json ValueAt(const nlohmann::json& summary, const std::string& at);

/// The result of a mark.
struct LabVerdict
{
    unsigned points = 0;   //!< the points earned
    std::string says;      //!< what was found, and what is wrong with it
    std::string asks = {}; //!< what was found, and the question that helps; empty: there is none
};

/// The work that was handed in.
struct LabWork
{
    std::map<std::string, nlohmann::json> answers;
    std::string whyNoAnswers = {};              //!< the problem of answers.json; empty: none
    std::vector<nlohmann::json> summaries = {}; //!< of the scenario's runs, one for each seed
    std::string whyNoSummary = {};              //!< why the scenario was not simulated
};

/// What is wrong with the form of an answer; empty if nothing is. It does not tell the right value.
std::string FlawOfAnswer(const LabMark& mark,
                         const nlohmann::json& answer,
                         const LabValues& values);

/// Whether two students gave the same number, as far as the mark can tell.
bool AreSameNumber(const LabMark& mark, const nlohmann::json& one, const nlohmann::json& other);

/// Mark a piece of work.
LabVerdict Mark(const LabMark& mark, const LabWork& work, const LabValues& values);

} // namespace etcdlab::study
