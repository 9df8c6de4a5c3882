// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/topology-axes.h"

#include "analysis/study/batch/shorthand.h"
#include "analysis/study/sweep/input-files.h"
#include "analysis/study/topology/site-layouts.h"
#include "helper/scenario/shipped.h"
#include "model/base/json-text.h"
#include "model/base/nearest.h"

#include <algorithm>
#include <array>
#include <fmt/core.h>

namespace etcdlab::study
{

namespace
{

using Json = nlohmann::json;

constexpr const char* MEMBERS_VARIABLE = "$members";
constexpr const char* PLACEMENT_VARIABLE = "$placement";
constexpr const char* API_SERVERS_VARIABLE = "$api_servers";
constexpr const char* GEOGRAPHY_VARIABLE = "$geography";
/// Each takes about a kilobyte while a plan is in memory.
constexpr std::uint64_t MAX_TOPOLOGIES = 100'000;
constexpr double EARTH_CIRCUMFERENCE_KM = 40'000;

PlanValue
LabelValue(const std::string& text)
{
    return {PlanValue::Kind::TEXT, 0, text};
}

void
AddPropertyNames(AxisTable& table)
{
    const std::array names = {"$sites", "$longest_rtt", "$quorum_rtt", "$api_rtt"};
    table.parameters.insert(table.parameters.end(), names.begin(), names.end());
    table.properties = names.size();
}

std::vector<PlanValue>
PropertiesOf(const TopologyShape& shape)
{
    std::vector values = {ValueOf(shape.sites)};
    for (const auto rtt : {shape.longestRtt, shape.quorumRtt, shape.apiRtt})
    {
        values.push_back(MakeQuantity(PlanValue::Kind::DURATION, static_cast<double>(rtt.count())));
    }
    return values;
}

/// A size, or a list of sizes.
std::vector<std::size_t>
ReadClusterSizes(const PlanReader& reader)
{
    const auto given = reader.Here().value("members", Json(LayoutQuestion().members));
    std::vector<std::size_t> sizes;
    for (const auto& size : given.is_array() ? given : Json::array({given}))
    {
        if (!size.is_number_unsigned() || size < 1 || size > MOST_MEMBERS)
        {
            reader.Fail("members",
                        Mismatch(fmt::format("a number from 1 to {}, or a list of such numbers",
                                             MOST_MEMBERS),
                                 Found(size)));
        }
        sizes.push_back(size);
    }
    if (sizes.empty())
    {
        reader.Fail("members", Mismatch("at least one value", "an empty list"));
    }
    return sizes;
}

/// Collects the rows of an axis that generates topologies.
class TopologyTable
{
  public:
    /// @param variables those that tell the topologies of one size apart
    TopologyTable(const PlanReader& axis, bool hasSizes, const std::vector<std::string>& variables)
        : m_hasSizes(hasSizes),
          m_seed(axis.Has("seed") ? axis.Count("seed", 0, UINT32_MAX) : 1)
    {
        m_table.parameters.assign(hasSizes ? 1 : 0, MEMBERS_VARIABLE);
        m_table.parameters.insert(m_table.parameters.end(), variables.begin(), variables.end());
        AddPropertyNames(m_table);
    }

    std::uint64_t Seed() const
    {
        return m_seed;
    }

    void Add(const RttMatrix& matrix,
             const SiteLayout& layout,
             const std::vector<std::string>& labels)
    {
        auto& row = m_table.rows.emplace_back();
        row.isVariant = true;
        row.topology = std::make_shared<std::string>(
            PlacedScenario(matrix, layout.members, layout.apiServers));
        row.values.assign(m_hasSizes ? 1 : 0, ValueOf(layout.members.size()));
        std::ranges::transform(labels, std::back_inserter(row.values), LabelValue);
        std::ranges::copy(PropertiesOf(ShapeOf(matrix, layout)), std::back_inserter(row.values));
    }

    AxisTable Take()
    {
        return std::move(m_table);
    }

  private:
    AxisTable m_table;
    bool m_hasSizes;
    std::uint64_t m_seed;
};

RttMatrix
TableOfRtts(const PlanReader& reader, SweepPlan& plan)
{
    const auto name = reader.Text("rtts");
    auto& stored = plan.inputs["tables"][name];
    if (stored.is_null())
    {
        const auto file = reader.FileNamed(name, "plan");
        const auto read = ReadRttMatrix(ReadInputFile(file), file.string());
        stored = {{"sites", read.sites}, {"doubts", read.doubts}};
        for (const auto& row : read.rtt)
        {
            auto& numbers = stored["rtts_ns"].emplace_back();
            std::ranges::transform(row, std::back_inserter(numbers), &Duration::count);
        }
    }
    RttMatrix matrix{stored.at("sites"), {}};
    for (const auto& numbers : stored.at("rtts_ns"))
    {
        auto& row = matrix.rtt.emplace_back();
        for (const auto& number : numbers)
        {
            row.emplace_back(number.get<std::int64_t>());
        }
    }
    return matrix;
}

/// `api_servers` is a number, or the names of sites.
LayoutQuestion
ReadApiServers(const PlanReader& reader, const RttMatrix& matrix)
{
    const auto given = reader.Here().value("api_servers", Json::array());
    LayoutQuestion question;
    if (given.is_number())
    {
        question.apiServers =
            reader.Count("api_servers", 1, std::min(matrix.sites.size(), MOST_MEMBERS));
        return question;
    }
    for (const auto& each : given.is_array() ? given : Json::array({given}))
    {
        const auto name = each.is_string() ? each.get<std::string>() : EncodeJson(each);
        question.fixedApiServers.push_back(matrix.SiteCalled(name));
        if (question.fixedApiServers.back() == matrix.sites.size())
        {
            reader.Fail("api_servers", UnknownName(name, matrix.sites));
        }
    }
    return question;
}

AxisTable
ReadPlacements(const PlanReader& axis, const PlanReader& reader, SweepPlan& plan)
{
    reader.Known({"rtts", "members", "api_servers"});
    const auto matrix = TableOfRtts(reader, plan);
    const RttMatrix renamed{SiteNamesInScenarios(matrix.sites), matrix.rtt};
    const auto sizes = ReadClusterSizes(reader);
    auto question = ReadApiServers(reader, matrix);
    std::vector<std::string> variables = {PLACEMENT_VARIABLE, API_SERVERS_VARIABLE};
    variables.resize(question.apiServers > 0 ? 2 : 1);
    TopologyTable table(axis, sizes.size() > 1, variables);
    const auto samples = axis.Has("samples") ? axis.Count("samples", 1, MAX_TOPOLOGIES) : 0;
    for (const auto size : sizes)
    {
        question.members = size;
        const double count = CountLayouts(matrix, question);
        if (samples == 0 && count > MAX_TOPOLOGIES)
        {
            axis.Fail("",
                      fmt::format("expected at most {} placements, found {:.0f}: add \"samples\" "
                                  "next to \"placements\"",
                                  MAX_TOPOLOGIES,
                                  count));
        }
        const auto layouts = samples > 0 && static_cast<double>(samples) < count
                                 ? SampleLayouts(matrix, question, samples, table.Seed())
                                 : AllLayouts(matrix, question);
        if (layouts.empty())
        {
            reader.Fail("rtts", "expected RTTs between all sites of at least one placement");
        }
        for (const auto& layout : layouts)
        {
            std::vector labels = {NameOfSites(matrix, layout.members),
                                  NameOfSites(matrix, layout.apiServers)};
            labels.resize(variables.size());
            table.Add(renamed, layout, labels);
        }
    }
    return table.Take();
}

GeographyConfig
ReadGeographyConfig(const PlanReader& reader)
{
    GeographyConfig config;
    if (reader.Has("diameter_km"))
    {
        config.diameterKm = reader.Number("diameter_km");
        if (config.diameterKm <= 0 || config.diameterKm > EARTH_CIRCUMFERENCE_KM)
        {
            reader.Fail("diameter_km",
                        Mismatch("more than 0, and at most 40000 for the whole Earth",
                                 Found(reader.Get("diameter_km"))));
        }
    }
    if (reader.Has("rtt_per_100km"))
    {
        config.rttPer100Km = reader.Quantity("rtt_per_100km", ParseDuration);
    }
    return config;
}

/// The API servers get the first sites, so that a larger cluster adds members to a smaller one.
AxisTable
ReadGeographies(const PlanReader& axis, const PlanReader& reader)
{
    reader.Known({"members", "api_servers", "diameter_km", "rtt_per_100km"});
    const auto config = ReadGeographyConfig(reader);
    const auto sizes = ReadClusterSizes(reader);
    const auto servers =
        reader.Has("api_servers") ? reader.Count("api_servers", 1, MOST_MEMBERS) : 0;
    const auto samples = axis.Count("samples", 1, MAX_TOPOLOGIES);
    TopologyTable table(axis, sizes.size() > 1, {GEOGRAPHY_VARIABLE});
    for (std::uint64_t number = 1; number <= samples; ++number)
    {
        for (const auto size : sizes)
        {
            SiteLayout layout;
            for (std::size_t site = 0; site < servers + size; ++site)
            {
                (site < servers ? layout.apiServers : layout.members).push_back(site);
            }
            table.Add(RandomGeography(config, servers + size, table.Seed() << 32U | number),
                      layout,
                      {fmt::format("g{}", number)});
        }
    }
    return table.Take();
}

/// @return its entry in the plan's inputs
const Json&
LoadScenario(const PlanReader& axis, const std::string& name, SweepPlan& plan)
{
    auto& stored = plan.inputs["scenarios"][name];
    if (stored.is_null())
    {
        const auto file = axis.FileNamed(name, "scenario");
        for (const auto& value : PropertiesOf(ShapeOf(ReadScenarioFile(file))))
        {
            stored["properties"].push_back(nlohmann::json(SettingJson(value.text)));
        }
        stored["scenario"] = FlattenedScenario(file, plan.scenario);
        stored["scenario"].emplace("name", file.stem().string());
        stored["file"] = file.parent_path() == ShippedDirectory() ? name : file.string();
    }
    return stored;
}

} // namespace

const std::vector<std::string>&
TopologyAxes()
{
    static const std::vector<std::string> kinds = {"placements", "geographies"};
    return kinds;
}

const std::vector<std::string>&
TopologyParameters()
{
    static const std::vector<std::string> names = {
        MEMBERS_VARIABLE, PLACEMENT_VARIABLE, API_SERVERS_VARIABLE, GEOGRAPHY_VARIABLE};
    return names;
}

bool
IdentifiesTopology(const std::string& variable)
{
    return variable != MEMBERS_VARIABLE && std::ranges::count(TopologyParameters(), variable) > 0;
}

AxisTable
ReadTopologies(const PlanReader& axis, const std::string& kind, SweepPlan& plan)
{
    axis.Known({kind, "samples", "seed"});
    return kind == "placements" ? ReadPlacements(axis, axis.Object(kind), plan)
                                : ReadGeographies(axis, axis.Object(kind));
}

void
LoadScenarios(const PlanReader& axis, AxisTable& table, SweepPlan& plan)
{
    const auto column = static_cast<std::size_t>(
        std::ranges::find(table.parameters, SCENARIO_SETTING) - table.parameters.begin());
    for (auto& row : table.rows)
    {
        if (column < row.values.size() && row.values[column])
        {
            row.values[column] = LabelValue(row.values[column]->text);
            row.scenario = row.values[column]->text;
        }
        for (const auto& [name, value] : row.further)
        {
            row.scenario = name == SCENARIO_SETTING ? value.text : row.scenario;
        }
    }
    if (std::ranges::all_of(table.rows, &std::string::empty, &AxisTable::Row::scenario))
    {
        return;
    }
    AddPropertyNames(table);
    for (auto& row : table.rows)
    {
        if (!row.scenario.empty())
        {
            std::ranges::transform(LoadScenario(axis, row.scenario, plan).at("properties"),
                                   std::back_inserter(row.values),
                                   ValueOf);
        }
        row.values.resize(table.parameters.size());
    }
}

std::string
WithTopology(const std::string& scenario, const std::string& topology)
{
    auto own = DecodeJson(scenario);
    for (const char* key : {"topology", "links", "leader", "description"})
    {
        own.erase(key);
    }
    auto placed = DecodeJson(topology);
    placed.erase("member"); // Timers that follow the RTTs would look like an effect of geography.
    placed.merge_patch(own);
    return EncodeJson(placed);
}

} // namespace etcdlab::study
