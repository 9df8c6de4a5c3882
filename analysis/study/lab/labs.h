// SPDX-License-Identifier: GPL-2.0-only
// Assigns labs and grades them. Each student has their own numbers.
#pragma once

#include "analysis/study/batch/run-cache.h"
#include "analysis/study/batch/simulator.h"
#include "analysis/study/lab/lab-task.h"

#include <functional>
#include <string>
#include <vector>

namespace etcdlab::study
{

/// The directory itself, or that of the shipped labs if it is empty.
std::filesystem::path LabsDirectory(const std::filesystem::path& directory);

/// The labs in a directory, by name. @param directory empty: the shipped ones @throws InputError
std::vector<Lab> ReadLabs(const std::filesystem::path& directory);

std::vector<std::string> LabNames(const std::vector<Lab>& labs);

/// Find a lab by its number or its name. @throws InputError with the most similar name
const Lab& FindLab(const std::vector<Lab>& labs, const std::string& name);

/// The release that is recorded in assignments, and whose edition of a lab grades them. It is the
/// program's version, or the upcoming release if the program already has that release's defaults.
std::string AssigningRelease();

/// A lab with a student's numbers.
class StudentsLab
{
  public:
    /// @param lab must outlive this object
    /// @param student any text; empty: the lab's own numbers
    StudentsLab(const Lab& lab, const std::string& student, Simulator simulator);

    /// The scenario to start from. @throws InputError
    Scenario Given() const;

    /// The scenario of a measurement. @throws InputError
    Scenario ScenarioOf(const LabMeasurement& measurement) const;

    /// Work out a value of the lab. @throws InputError if there is none
    nlohmann::json Value(const LabValue& value);

    /// Value as a function. It must not outlive this object.
    LabValues Values();

    /// The files to give out: those of LabFiles, and picture.svg.
    std::map<std::string, std::string> Files(const LabCommands& commands);

    /// A clause about the changes that the lab does not allow; empty: there are none.
    std::string ForbiddenIn(const Scenario& scenario) const;

    struct Line
    {
        std::string what;
        unsigned of = 0; //!< points to be had
        LabVerdict verdict;
    };

    /**
     * Mark what was handed in. A file with a mistake costs its own points only.
     *
     * @param answers reads answers.json, may throw InputError
     * @param scenario reads scenario.json, likewise
     */
    std::vector<Line> Check(const std::function<std::string()>& answers,
                            const std::function<Scenario()>& scenario);

  private:
    const nlohmann::json& SummaryOf(const Scenario& scenario);
    nlohmann::json Measure(const LabMeasurement& measurement);
    nlohmann::json Calculate(const std::string& formula);
    void RunHandedIn(const Scenario& scenario, LabWork& work);

    const Lab& m_lab;
    Simulator m_simulator;
    std::vector<std::string> m_settings;
    std::map<std::string, PlanValue> m_variables;
    nlohmann::json m_given;
    RunCache<nlohmann::json> m_summaries;
};

/**
 * A run's summary.json as labs see it: a failed request counts as one that took an hour. Else a
 * cluster that answers little, but quickly, would look good.
 */
nlohmann::json LabSummary(RunResult result);

} // namespace etcdlab::study
