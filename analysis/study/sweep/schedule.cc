// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/schedule.h"

#include "analysis/output/text.h"
#include "analysis/results/mean-interval.h"
#include "helper/scenario/document.h"

#include <charconv>
#include <cmath>
#include <stdexcept>

namespace etcdlab::study
{

namespace
{

std::optional<std::uint64_t>
Whole(std::string_view text)
{
    std::uint64_t number = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
    const bool good =
        error == std::errc() && end == text.data() + text.size() && number <= 1'000'000;
    return good ? std::optional(number) : std::nullopt;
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
                " says which shard this is, and nothing how many there are");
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
        return {number - first, all};
    }
    const auto known = output::Join(SOURCES, ", ", [](const auto& each) { return each.number; });
    throw std::invalid_argument(
        "expected one of these environment variables to say which shard this is: " + known);
}

} // namespace

SweepSchedule::SweepSchedule(const SweepPlan& plan, Shard shard)
    : m_rule(plan.until),
      m_most(plan.replications),
      m_points(plan.points.size())
{
    for (std::size_t point = 0; point < m_points.size(); ++point)
    {
        if (shard.Has(point))
        {
            Want(point, m_rule ? m_rule->least : m_most);
        }
    }
}

void
SweepSchedule::Want(std::size_t number, std::uint64_t replications)
{
    auto& point = m_points[number];
    for (; point.wanted < replications; ++point.wanted)
    {
        ++m_known;
        if (point.ended.contains(point.wanted)) // in an earlier session
        {
            ++point.endedWanted;
            ++m_ended;
        }
        else
        {
            m_ready.insert({number, point.wanted});
        }
    }
}

bool
SweepSchedule::Record(RunKey run, std::optional<double> metric, bool ok)
{
    if (run.point >= m_points.size() || m_points[run.point].wanted == 0 ||
        run.replication >= m_most)
    {
        return false; // of another shard, or more than the plan asks for now
    }
    auto& point = m_points[run.point];
    if (!point.ended.emplace(run.replication, Result{metric, ok}).second)
    {
        return true;
    }
    if (run.replication < point.wanted)
    {
        m_ready.erase(run);
        ++point.endedWanted;
        ++m_ended;
    }
    while (m_rule && point.wanted < m_most && point.endedWanted == point.wanted && !Suffices(point))
    {
        Want(run.point, point.wanted + 1);
    }
    return true;
}

std::optional<RunKey>
SweepSchedule::Next()
{
    if (m_ready.empty())
    {
        return {};
    }
    const auto first = *m_ready.begin();
    m_ready.erase(m_ready.begin());
    return first;
}

bool
SweepSchedule::Suffices(const Point& point) const
{
    std::vector<double> values;
    bool lacking = true; // more runs of a point that does not have the metric have it no more
    for (const auto& [replication, ended] : point.ended)
    {
        if (replication >= point.wanted)
        {
            continue;
        }
        if (ended.metric)
        {
            values.push_back(*ended.metric);
        }
        lacking = lacking && ended.ok && !ended.metric;
    }
    return lacking || m_rule->IsMet(values);
}

bool
StoppingRule::IsMet(const std::vector<double>& values) const
{
    const auto interval = IntervalOfMean(values, confidence);
    return interval.halfWidth <= halfWidth.value_or(share * std::abs(interval.mean));
}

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
        throw std::invalid_argument("expected a shard, as 3/16 or auto or auto/16, found " +
                                    Quoted(text));
    }
    return {*which - 1, *count};
}

std::string
ShardText(Shard shard)
{
    return std::to_string(shard.number + 1) + "/" + std::to_string(shard.count);
}

} // namespace etcdlab::study
