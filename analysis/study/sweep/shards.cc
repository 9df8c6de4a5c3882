// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/shards.h"

#include "analysis/output/quoting.h"
#include "analysis/output/text.h"
#include "helper/scenario/document.h"
#include "model/base/from-chars.h"

#include <optional>
#include <stdexcept>

namespace etcdlab::study
{

namespace
{

std::optional<std::uint64_t>
Whole(std::string_view text)
{
    const auto number = NumberFromText<std::uint64_t>(text);
    return number && *number <= 1'000'000 ? number : std::nullopt;
}

/// The environment variables with which a system numbers its processes.
struct Source
{
    const char* number;
    const char* first;  //!< the variable with the first task's number; nullptr: `base` is used
    const char* count;  //!< nullptr if there is none
    std::uint64_t base; //!< the first task's number
};

constexpr Source SOURCES[] = {
    {"SLURM_ARRAY_TASK_ID", "SLURM_ARRAY_TASK_MIN", "SLURM_ARRAY_TASK_COUNT", 0},
    {"JOB_COMPLETION_INDEX", nullptr, nullptr, 0},
    {"OMPI_COMM_WORLD_RANK", nullptr, "OMPI_COMM_WORLD_SIZE", 0},
    {"PMI_RANK", nullptr, "PMI_SIZE", 0},
    {"SLURM_PROCID", nullptr, "SLURM_NTASKS", 0},
    {"PARALLEL_SEQ", nullptr, nullptr, 1},
};

std::uint64_t
Variable(const Environment& environment, const char* name)
{
    const char* text = environment(name);
    const auto number = text != nullptr ? Whole(text) : std::nullopt;
    if (!number)
    {
        throw std::invalid_argument(
            std::string("expected a whole number in the environment variable ") + name +
            ", found " + (text != nullptr ? Quoted(text) : "none"));
    }
    return *number;
}

Shard
FromEnvironment(std::optional<std::uint64_t> count, const Environment& environment)
{
    for (const auto& source : SOURCES)
    {
        if (environment(source.number) == nullptr)
        {
            continue;
        }
        const auto first =
            source.first != nullptr ? Variable(environment, source.first) : source.base;
        const auto number = Variable(environment, source.number);
        if (!count && source.count == nullptr)
        {
            throw std::invalid_argument(
                std::string("expected --shard auto/COUNT: ") + source.number +
                " specifies the shard's number, but not the number of shards");
        }
        const auto all = count ? *count : Variable(environment, source.count);
        if (number < first || number - first >= all)
        {
            throw std::invalid_argument(
                fmt::format("expected {} to be from {} to {}, found {}",
                            source.number,
                            first,
                            first + all - 1,
                            number));
        }
        // Slurm's first task is only that of this submission, and a repeated task must keep its shard.
        return {source.first != nullptr ? (number + all - 1) % all : number - first, all};
    }
    const auto known = output::Join(SOURCES, ", ", [](const auto& each) { return each.number; });
    throw std::invalid_argument(
        "expected one of these environment variables to specify the shard: " + known);
}

} // namespace

Shard
ParseShard(std::string_view text, const Environment& environment)
{
    const auto slash = text.find('/');
    const auto number = text.substr(0, slash);
    const auto count =
        slash == std::string_view::npos ? std::nullopt : Whole(text.substr(slash + 1));
    const bool wellFormed =
        slash == std::string_view::npos ? number == "auto" : count && *count > 0;
    if (wellFormed && number == "auto")
    {
        return FromEnvironment(count, environment);
    }
    const auto which = Whole(number);
    if (!wellFormed || !which || *which < 1 || *which > *count)
    {
        throw std::invalid_argument("expected a shard, such as 3/16, auto or auto/16, found " +
                                    Quoted(text));
    }
    return {*which - 1, *count};
}

std::string
ShardText(Shard shard)
{
    return std::to_string(shard.number + 1) + "/" + std::to_string(shard.count);
}

std::string
SlurmScript(const SlurmArray& array)
{
    const auto shards = output::Join(array.shards, ",", [](auto n) { return std::to_string(n); });
    // If Slurm ends or requeues a task, its results are kept, and it continues from there.
    return fmt::format("#!/bin/sh\n"
                       "#SBATCH --job-name={}\n"
                       "#SBATCH --comment={}\n"
                       "#SBATCH --array={}\n"
                       "#SBATCH --cpus-per-task={}\n"
                       "#SBATCH --output={}\n"
                       "#SBATCH --open-mode=append\n"
                       "#SBATCH --requeue\n"
                       "exec {} sweep {} --shard \"$SLURM_ARRAY_TASK_ID/{}\" --jobs {}{}\n",
                       output::SbatchValue(array.name),
                       output::SbatchValue(array.comment),
                       shards,
                       array.jobs,
                       output::SbatchValue(array.logs),
                       ShellWord(array.program),
                       ShellWord(array.plan),
                       array.count,
                       array.jobs,
                       array.retryFailed ? " --retry-failed" : "");
}

} // namespace etcdlab::study
