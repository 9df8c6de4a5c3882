// SPDX-License-Identifier: GPL-2.0-only
// Runs and reads what `etcdlab compare` compares.
#pragma once

#include "analysis/study/batch/batch.h"
#include "analysis/study/batch/shorthand.h"
#include "analysis/study/compare/clients.h"
#include "analysis/study/compare/comparison.h"

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

namespace etcdlab::study
{

struct CompareOptions
{
    std::vector<std::string> inputs; //!< Scenarios, which are run, and results, which are read.
    std::vector<std::string> settings;
    std::string directory = "results";
    /// 0: DEFAULT_REPLICATIONS or REPLICATIONS_IF_OPEN for scenarios, and as many as all results have.
    std::uint64_t replications = 0;
    std::size_t jobs = DefaultJobs();
    Shorthand shorthand = {};
    std::vector<std::string> vary =
        {}; //!< Each scenario is run with each combination: see VariantsOf.
    bool isResultDirectory =
        false; //!< Whether `directory` is that of the only input, and not its parent.
};

struct CompareInput
{
    std::string path;                 //!< As the user gave it.
    std::optional<Scenario> scenario; //!< To be run; empty: the result exists.
    std::filesystem::path directory;  //!< Of the result.
    Summary result = {};              //!< If it exists.
    Variant variant = {};             //!< See Side.
};

/// Call Run, show its result, and then call Finish: a full disk must not cost the answer.
class ComparedRuns
{
  public:
    /// Reads and checks all inputs, so that an error in the last one appears before any run.
    /// @throws InputError
    explicit ComparedRuns(const CompareOptions& options);

    /// Those that will be run. After Run, they state the transport that ran.
    std::vector<Scenario> Scenarios() const;

    Comparison Run(const Simulator& simulator, const DecidingMetric& by = {});

    /// Save what has not been saved yet.
    /// @throws Violation, RunError if a seed has no result, or could not be saved
    void Finish() const;

    /// After Finish: warnings about saved seeds that the comparison did not use, and about different code.
    std::vector<std::string> InputWarnings() const;

  private:
    /// Adds the repetitions that are missing, with one transport for all.
    Comparison Complete(const Simulator& simulator);
    /// @return whether a run needed packets, and the others must be repeated with them
    bool UseOneTransport();
    void RunOnce(const Simulator& simulator);
    void RunSeeds(const Simulator& simulator);

    CompareOptions m_options;
    std::vector<CompareInput> m_inputs;
    std::vector<std::vector<Summary>> m_runs; //!< By input, then by seed.
    std::vector<MissingSeed> m_missing;
    std::map<std::size_t, std::vector<RunResult>> m_toSave; //!< By the number of the input.
    bool m_mayAddSeeds = false; //!< Whether the user left the number of repetitions open.
    bool m_violated = false;
    std::string m_saveError; //!< Why a worker process could not write its files.
};

/// The inputs of a comparison of clients. @throws InputError
std::vector<Scenario> ReadClientScenarios(const CompareOptions& options);

} // namespace etcdlab::study
