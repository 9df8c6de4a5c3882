// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/sibling-runs.h"

#include "analysis/study/sweep/input-files.h"
#include "analysis/study/sweep/run-copy.h"
#include "analysis/study/sweep/store.h"
#include "analysis/study/sweep/stored-sweep.h"
#include "analysis/study/sweep/sweep-tables.h"
#include "model/base/errors.h"
#include "model/base/regular-expression.h"

#include <algorithm>

namespace etcdlab::study
{

namespace
{

/// What determines the numbers of a file's points.
std::string
NumberingOf(const Database& database)
{
    return SweepMetadata(database, "scenario") + SweepMetadata(database, "design") +
           SweepMetadata(database, "files");
}

class SiblingCopier
{
  public:
    SiblingCopier(const Database& database, const SweepPlan& plan, Shard shard)
        : m_plan(plan),
          m_scenario(SweepMetadata(database, "base")),
          m_metrics(StoredMetrics(database)),
          m_writer(database, plan, m_metrics)
    {
        auto& same = m_places[NumberingOf(database)];
        for (auto point = shard.number; point < plan.points.size(); point += shard.count)
        {
            m_own.push_back(point);
            same.emplace(point, point);
        }
    }

    /// @return false if the other file's own shard renumbered its points meanwhile
    bool CopyFrom(const Database& other)
    {
        other.Execute("BEGIN");
        const auto numbering = NumberingOf(other);
        const bool isNew = !m_places.contains(numbering);
        const auto plan = isNew ? StoredPlan(other) : std::nullopt;
        const auto scenario = SweepMetadata(other, "base");
        std::vector<std::size_t> points;
        for (auto query = other.Prepare("SELECT DISTINCT point FROM runs"); query.Step();)
        {
            points.push_back(query.Value(0));
        }
        other.Execute("COMMIT"); // a long transaction would block that shard
        auto& places = m_places[numbering];
        if (plan)
        {
            places = PlacesOf(*plan, scenario);
        }
        return std::ranges::all_of(points, [&](std::size_t point) {
            return !places.contains(point) || CopyPoint(other, numbering, point);
        });
    }

    std::uint64_t Copied() const
    {
        return m_writer.Added();
    }

  private:
    /// This shard's points, by their numbers in another plan.
    using Places = std::multimap<std::size_t, std::size_t>;

    Places PlacesOf(SweepPlan other, const std::string& scenario) const
    {
        std::multimap<std::string, std::size_t> own;
        for (const auto point : m_own)
        {
            own.emplace(IdentityOf(m_plan, m_scenario, point), point);
        }
        own.erase("");
        other.scenario = m_plan.scenario;
        AddInputFiles(other, scenario);
        Places places;
        for (std::size_t point = 0; point < other.points.size(); ++point)
        {
            for (auto [each, end] = own.equal_range(IdentityOf(other, scenario, point));
                 each != end;
                 ++each)
            {
                places.emplace(point, each->second);
            }
        }
        return places;
    }

    bool CopyPoint(const Database& other, const std::string& numbering, std::size_t point)
    {
        other.Execute("BEGIN");
        const bool unchanged = NumberingOf(other) == numbering;
        if (unchanged)
        {
            RunReader reader(other, StoredMetrics(other), "", point);
            for (auto run = reader.Next(); !run.is_null(); run = reader.Next())
            {
                for (auto [each, end] = m_places[numbering].equal_range(point); each != end; ++each)
                {
                    m_writer.Put(each->second, run);
                }
            }
        }
        other.Execute("COMMIT");
        return unchanged;
    }

    const SweepPlan& m_plan;
    std::string m_scenario;
    std::vector<SweepMetric> m_metrics;
    RunWriter m_writer;
    std::vector<std::size_t> m_own;
    std::map<std::string, Places> m_places; //!< By numbering.
};

} // namespace

std::vector<std::filesystem::path>
SiblingFiles(const std::filesystem::path& file)
{
    const RegularExpression number("[0-9]+");
    const auto pattern = [&number](const std::filesystem::path& path) {
        return number.ReplaceAll(path.filename().string(), "0");
    };
    std::vector<std::filesystem::path> siblings;
    std::error_code unreadable;
    for (const auto& entry : std::filesystem::directory_iterator(
             file.has_parent_path() ? file.parent_path() : ".", unreadable))
    {
        if (pattern(entry.path()) == pattern(file))
        {
            siblings.push_back(entry.path());
        }
    }
    std::ranges::sort(siblings);
    return siblings;
}

std::uint64_t
CopySiblingRuns(const std::vector<std::filesystem::path>& files,
                const Database& database,
                const SweepPlan& plan,
                Shard shard)
{
    SiblingCopier copier(database, plan, shard);
    for (const auto& file : files)
    {
        try
        {
            const auto other = OpenSweep(file);
            const auto build = BuildOf(other);
            for (bool done = build != ThisBuild() && build != BuildOf(database); !done;)
            {
                done = copier.CopyFrom(other);
            }
        }
        catch (const InputError&)
        {
            continue; // it is not a sweep, or not yet
        }
        catch (const DatabaseError&)
        {
            continue; // it is locked or damaged, so its runs are simulated again
        }
    }
    return copier.Copied();
}

} // namespace etcdlab::study
