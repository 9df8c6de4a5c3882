// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/varied-plan.h"

#include "analysis/study/metrics/verdict.h"
#include "analysis/study/sweep/topology-axes.h"
#include "analysis/study/sweep/usual-metrics.h"
#include "helper/scenario/layers.h"
#include "helper/scenario/read-scenario.h"
#include "helper/scenario/shipped.h"
#include "model/base/contains.h"
#include "model/base/json-text.h"

#include <algorithm>
#include <set>

namespace etcdlab::study
{

namespace
{

using OrderedJson = nlohmann::ordered_json;

std::string
KeyOfSetting(const std::string& setting)
{
    return setting.substr(0, setting.find('='));
}

void
PutSetting(const std::string& setting, OrderedJson& to)
{
    to[KeyOfSetting(setting)] = SettingJson(setting.substr(setting.find('=') + 1));
}

/// A plan has its first seed next to its settings.
bool
IsSeed(const std::string& setting)
{
    return SetsBelow(setting, {"seed"});
}

void
PutOptions(const SweepArguments& arguments, OrderedJson& plan)
{
    if (arguments.replications > 0)
    {
        plan["replications"] = arguments.replications;
    }
    if (!arguments.keep.empty())
    {
        plan["keep"] = arguments.keep;
    }
    if (!arguments.compare.empty())
    {
        plan["compare"] = arguments.compare;
    }
}

/// Sorts the settings of variants into those of the plan, of a scenario, of a fault and of a point.
class VariedPlan
{
  public:
    explicit VariedPlan(const SweepArguments& arguments)
        : m_files(arguments.files)
    {
        for (const auto& file : m_files)
        {
            m_variants.push_back(VariantsOf(
                ReaderOf(file), arguments.settings, arguments.shorthand, arguments.vary));
        }
        for (std::size_t file = 0; file < m_files.size(); ++file)
        {
            auto& own = m_scenarios[LabelOf(m_files[file])];
            if (!own.is_null())
            {
                throw InputError(m_files[file], "is given twice");
            }
            own[SCENARIO_SETTING] = m_files[file];
            for (const auto& variant : m_variants[file])
            {
                Add(file, variant, own);
            }
        }
    }

    OrderedJson Json() const
    {
        OrderedJson plan = {{"scenario", m_files.front()}, {"settings", m_common}};
        if (m_files.size() > 1)
        {
            plan.erase("scenario");
            plan["axes"].emplace_back()["variants"]["$scenario"] = m_scenarios;
        }
        if (!m_points.empty())
        {
            plan["axes"].emplace_back()["list"] = m_points;
        }
        if (!m_faults.empty())
        {
            plan["axes"].emplace_back()["variants"][std::string("$") + VARIED_FAULT] = m_faults;
        }
        plan["metrics"] = m_metrics;
        const bool hasFaults = std::ranges::any_of(m_wanted, &Scenario::HasFaults);
        // A run has many requests, but only one sample of each failover.
        plan["replications"] = hasFaults ? DEFAULT_REPLICATIONS : 1;
        plan["seed"] = m_wanted.front().seed;
        return plan;
    }

    /// A plan has its own order of settings, and applies the same ones to all scenarios.
    void Check(const Sweep& sweep) const
    {
        std::multiset<std::string> planned;
        for (std::size_t point = 0; point < sweep.plan.points.size(); ++point)
        {
            planned.insert(EffectiveScenario(sweep.ScenarioOf({point, 0})));
        }
        const auto isPlanned = [&](Scenario scenario) {
            scenario.seed = sweep.plan.seed;
            return planned.contains(EffectiveScenario(scenario));
        };
        if (planned.size() != m_wanted.size() || !std::ranges::all_of(m_wanted, isPlanned))
        {
            throw InputError("--vary",
                             "a sweep cannot apply settings that depend on their order, or on "
                             "each other: put them into scenario files");
        }
    }

  private:
    std::string LabelOf(const std::string& file) const
    {
        const auto stem = [](const auto& each) { return std::filesystem::path(each).stem(); };
        return std::ranges::count(m_files, stem(file), stem) == 1 ? stem(file).string() : file;
    }

    void Add(std::size_t file, const Variant& variant, OrderedJson& ofScenario)
    {
        auto point = OrderedJson::object();
        for (const auto& setting : variant.settings)
        {
            const auto isInAll = [&setting](const std::vector<Variant>& variants) {
                return std::ranges::all_of(variants, [&](const Variant& other) {
                    return Contains(other.settings, setting);
                });
            };
            if (!variant.fault.empty() && &setting == &variant.settings.back())
            {
                PutSetting(setting, m_faults[variant.fault]);
            }
            else if (!isInAll(m_variants[file]))
            {
                PutSetting(setting, point);
            }
            else if (!IsSeed(setting))
            {
                PutSetting(setting,
                           std::ranges::all_of(m_variants, isInAll) ? m_common : ofScenario);
            }
        }
        if (!point.empty() && std::count(m_points.begin(), m_points.end(), point) == 0)
        {
            m_points.push_back(point);
        }
        const auto own =
            UsualMetrics(m_wanted.emplace_back(ReadScenarioFile(m_files[file], variant.settings)));
        m_metrics.insert(own.begin(), own.end());
    }

    std::vector<std::string> m_files;
    std::vector<std::vector<Variant>> m_variants; //!< By file.
    std::vector<Scenario> m_wanted;
    OrderedJson m_common = OrderedJson::object();
    OrderedJson m_scenarios = OrderedJson::object();
    OrderedJson m_points = OrderedJson::array();
    OrderedJson m_faults = OrderedJson::object();
    OrderedJson m_metrics = OrderedJson::object();
};

/// A part of a document, with its keys in the order of the text.
OrderedJson
InOrderOfText(const ParsedDocument& parsed, const nlohmann::json& value, const std::string& pointer)
{
    if (!value.is_structured() || value.empty())
    {
        return value;
    }
    OrderedJson ordered;
    if (const auto keys = parsed.keyOrder.find(pointer); keys != parsed.keyOrder.end())
    {
        for (const auto& key : keys->second)
        {
            ordered[key] = nullptr;
        }
    }
    for (const auto& [key, child] : value.items())
    {
        (value.is_array() ? ordered.emplace_back() : ordered[key]) =
            InOrderOfText(parsed, child, Below(pointer, key));
    }
    return ordered;
}

/// The settings of the options. Their shorthand must mean the same at every point.
std::vector<std::string>
SettingsForPlan(const Sweep& sweep, const SweepArguments& arguments)
{
    std::set<std::vector<std::string>> meanings;
    for (const auto& point : sweep.plan.points)
    {
        const ScenarioReader read = [&](std::vector<std::string> settings) {
            settings.insert(settings.begin(), point.settings.begin(), point.settings.end());
            return ReadScenarioText(sweep.plan.ScenarioText(sweep.scenario, point),
                                    sweep.plan.scenario.string(),
                                    settings);
        };
        meanings.insert(WithShorthand(read, arguments.settings, arguments.shorthand));
    }
    if (meanings.size() > 1)
    {
        throw InputError(arguments.files.front(),
                         "its points differ in their API servers or faults, so --rate and --fault "
                         "cannot apply to all: use \"settings\" in the plan");
    }
    return *meanings.begin();
}

/// An axis comes after the plan's settings, and would silently replace one of them.
void
CheckNotVaried(const SweepPlan& plan, const std::vector<std::string>& settings)
{
    for (const auto& point : plan.points)
    {
        for (const auto& setting : settings)
        {
            if (std::ranges::count(point.settings, KeyOfSetting(setting), KeyOfSetting) > 1)
            {
                throw InputError(KeyOfSetting(setting) +
                                 " is varied by the plan, so an option cannot set it");
            }
        }
    }
}

} // namespace

Sweep
VariedSweep(const SweepArguments& arguments)
{
    if (std::ranges::any_of(arguments.vary, IsSeed))
    {
        throw InputError("--vary", "a sweep chooses the seeds itself: use --replications instead");
    }
    const VariedPlan varied(arguments);
    auto plan = varied.Json();
    PutOptions(arguments, plan);
    auto sweep = ReadSweepText(EncodeJson(plan, {.indent = 2}), "--vary");
    varied.Check(sweep);
    return sweep;
}

Sweep
AmendedSweep(const SweepArguments& arguments)
{
    const auto& name = arguments.files.front();
    const auto isBuiltIn = [&name](const char* kind) { return ShippedFiles(kind).contains(name); };
    const bool isScenario = isBuiltIn("scenario") && !isBuiltIn("plan");
    const auto label = FileCalled(name, isScenario ? "scenario" : "plan").string();
    const auto text = ReadInputFile(label);
    const auto parsed = ParsePlan(text, label);
    const auto& keys = parsed.document.value;
    if (keys.is_object() && !keys.empty() && !keys.contains("axes") && !keys.contains("metrics") &&
        !keys.contains("scenario"))
    {
        throw InputError(name,
                         "expected a plan, which has axes and metrics. To sweep a scenario, add "
                         "--vary KEY=V1,V2");
    }
    auto sweep = ReadSweepText(text, label); // Its errors have the lines of the file.
    const auto written = InOrderOfText(parsed, parsed.document.value, "");
    auto plan = written;
    PutOptions(arguments, plan);
    const auto settings = SettingsForPlan(sweep, arguments);
    for (const auto& setting : settings)
    {
        if (setting.find('=') == std::string::npos)
        {
            throw InputError("--set " + setting, "expected path=value, as in member.disk=hdd");
        }
        if (IsSeed(setting))
        {
            plan["seed"] = SettingJson(setting.substr(setting.find('=') + 1));
            continue;
        }
        const auto own = written.value("settings", OrderedJson::object());
        for (const auto& [key, value] : own.items())
        {
            if (SetsBelow(key, SettingKeys(KeyOfSetting(setting))))
            {
                plan["settings"].erase(key);
            }
        }
        PutSetting(setting, plan["settings"]);
    }
    if (plan != written)
    {
        sweep = ReadSweepText(EncodeJson(plan, {.indent = 2}), label);
        CheckNotVaried(sweep.plan, settings);
    }
    return sweep;
}

} // namespace etcdlab::study
