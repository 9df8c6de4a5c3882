// SPDX-License-Identifier: GPL-2.0-only
// A lab's task in words: as the files of a directory, and for the page.
#pragma once

#include "analysis/study/lab/lab.h"

#include <nlohmann/json.hpp>

#include <string>
#include <vector>

namespace etcdlab::study
{

/// All topics, for the web app (explore/lessons/topics.ts).
nlohmann::ordered_json ReadTopics();

std::vector<std::string> TopicNames();

/// Some topics as Markdown, in the order of the course.
std::string TopicsText(const std::vector<std::string>& names);

/// The commands in a lab's texts. They work in the directory from which the lab was started.
struct LabCommands
{
    std::string program; //!< "etcdlab"
    std::string run;     //!< simulates scenario.json in the lab's directory
    std::string check;   //!< marks the work in the lab's directory
};

/**
 * Make the texts of a lab's directory: README.md with the task, before.md, hints.md, answers.json,
 * and scenario.json, which extends given.json. `etcdlab …` in them is replaced by a command that
 * works, `${…}` by what the formula or the place in summary.json comes to.
 *
 * @param given the effective scenario to start from
 */
std::map<std::string, std::string> LabFiles(const Lab& lab,
                                            const nlohmann::ordered_json& given,
                                            const LabValues& values,
                                            const LabCommands& commands);

/// The same for the web app (`Task` in explore/lessons/lab.ts), without the scenario or solutions.
nlohmann::ordered_json PageTask(const Lab& lab, const LabValues& values);

/// A mark's verdict for the web app (`Grade` in explore/lessons/grades.ts).
nlohmann::ordered_json PageGrade(const LabMark& mark, const LabVerdict& verdict);

} // namespace etcdlab::study
