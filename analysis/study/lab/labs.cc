// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/lab/labs.h"

#include "analysis/output/checksum.h"
#include "analysis/output/ladder/topology-drawing.h"
#include "analysis/results/length/ending-early.h"
#include "analysis/results/summary.h"
#include "analysis/study/lab/typed-answers.h"
#include "analysis/study/sweep/expression.h"
#include "helper/scenario/document.h"
#include "helper/scenario/layers.h"
#include "helper/scenario/migrate/older-defaults.h"
#include "helper/scenario/read-scenario.h"
#include "helper/scenario/shipped.h"
#include "model/base/json-text.h"
#include "model/base/versions.h"

#include <algorithm>

namespace etcdlab::study
{

namespace
{

namespace fs = std::filesystem;
using Json = nlohmann::json;

/// Which of `count` values a student has, by number. The same everywhere and always.
std::size_t
Draw(const std::string& lab,
     const std::string& setting,
     const std::string& student,
     std::size_t count)
{
    const auto hash = output::HashOf(lab + "/" + setting + "/" + student).substr(0, 8);
    return std::stoul(hash, nullptr, 16) % count;
}

/// A value of the effective scenario, by its path. Links have `rtt`, too.
PlanValue
SettingIn(const Json& given, const std::string& path)
{
    Json::json_pointer pointer;
    for (const auto& key : SettingKeys(path))
    {
        pointer /= key;
    }
    if (given.contains(pointer))
    {
        return ValueOf(given.at(pointer));
    }
    if (path.ends_with(".rtt"))
    {
        const auto delay = pointer.parent_pointer() / "delay";
        if (given.contains(delay))
        {
            const auto there = ValueOf(given.at(delay));
            const auto back = given.at(pointer.parent_pointer()).value("return_delay", Json());
            return MakeQuantity(there.kind,
                                there.number + (back.is_null() ? there : ValueOf(back)).number);
        }
    }
    throw std::invalid_argument("the scenario has no " + path);
}

bool
IsMeanLatency(const std::string& at)
{
    return at.starts_with("/latency_ms/") && at.ends_with("/mean");
}

/// A limit may be a run's figure to the last digit. So students' runs and those of limits end early
/// both, if marks look only at means, or neither.
Scenario
Shortened(const Lab& lab, const Scenario& scenario)
{
    const bool onlyMeans = std::all_of(lab.marks.begin(), lab.marks.end(), [](const auto& mark) {
        return mark.measure.empty() || IsMeanLatency(mark.measure);
    });
    return onlyMeans ? EndingEarly(scenario) : scenario;
}

} // namespace

fs::path
LabsDirectory(const fs::path& directory)
{
    return directory.empty() ? ShippedDirectory() / "labs" : directory;
}

std::vector<Lab>
ReadLabs(const fs::path& directory)
{
    const auto labs = LabsDirectory(directory);
    if (!fs::is_directory(labs))
    {
        throw InputError(labs.string(),
                         Mismatch("the directory that contains the labs (--labs)", "none"));
    }
    std::vector<fs::path> files;
    for (const auto& entry : fs::directory_iterator(labs))
    {
        if (const auto file = entry.path() / "lab.json"; fs::exists(file))
        {
            files.push_back(file);
        }
    }
    std::sort(files.begin(), files.end());
    std::vector<Lab> all;
    for (const auto& file : files)
    {
        all.push_back(ReadLab(ReadInputFile(file), file));
    }
    return all;
}

std::vector<std::string>
LabNames(const std::vector<Lab>& labs)
{
    std::vector<std::string> names;
    for (const auto& lab : labs)
    {
        names.push_back(lab.name);
    }
    return names;
}

const Lab&
FindLab(const std::vector<Lab>& labs, const std::string& name)
{
    for (const auto& lab : labs)
    {
        const auto number = lab.name.substr(0, lab.name.find('-'));
        if (name == lab.name || name == number || "0" + name == number)
        {
            return lab;
        }
    }
    throw InputError(Unknown("lab", name, LabNames(labs)));
}

std::string
AssigningRelease()
{
    return ReleaseIn(ETCDLAB_VERSION) < ReleaseIn(CURRENT_DEFAULTS) ? CURRENT_DEFAULTS
                                                                    : ETCDLAB_VERSION;
}

Json
LabSummary(RunResult result)
{
    Json summary = SummaryJson(MakeSummary(result));
    bool failed = false;
    for (auto& request : result.requests)
    {
        if (request.outcome != "ok" && !request.warmup)
        {
            failed = true;
            request.outcome = "ok";
            request.end = request.start + std::chrono::hours(1);
        }
    }
    if (failed)
    {
        summary["latency_ms"] = Json(SummaryJson(MakeSummary(result))).at("latency_ms");
    }
    return summary;
}

/// Summaries of runs that were made for values. Equal scenarios share one.
StudentsLab::StudentsLab(const Lab& lab, const std::string& student, Simulator simulator)
    : m_lab(lab),
      m_simulator(std::move(simulator)),
      m_settings(lab.settings)
{
    for (const auto& [name, values] : lab.vary)
    {
        const auto& value =
            values[student.empty() ? 0 : Draw(lab.name, name, student, values.size())];
        if (name.starts_with('$'))
        {
            m_variables[name] = value;
        }
        else
        {
            m_settings.push_back(name + "=" + value.text);
        }
    }
    if (!student.empty())
    {
        constexpr std::size_t SEEDS = 1'000'000;
        m_settings.push_back("seed=" + std::to_string(Draw(lab.name, "seed", student, SEEDS)));
    }
    m_given = DecodeJson(EffectiveScenario(Given()));
}

Scenario
StudentsLab::Given() const
{
    return ReadScenarioFile(m_lab.scenario, m_settings);
}

const Json&
StudentsLab::SummaryOf(const Scenario& scenario)
{
    return m_summaries.Get(scenario, [this](const Scenario& each) {
        auto result = m_simulator.run(each);
        return m_lab.countsFailures ? LabSummary(std::move(result))
                                    : Json(SummaryJson(MakeSummary(result)));
    });
}

Scenario
StudentsLab::ScenarioOf(const LabMeasurement& measurement) const
{
    auto settings = m_settings;
    for (const auto& setting : measurement.settings)
    {
        const auto value = setting.find('=') + 1;
        const auto variable = m_variables.find(setting.substr(value));
        settings.push_back(variable == m_variables.end()
                               ? setting
                               : setting.substr(0, value) + variable->second.text);
    }
    return ReadScenarioFile(measurement.scenario.empty() ? m_lab.scenario : measurement.scenario,
                            settings);
}

Json
StudentsLab::Measure(const LabMeasurement& measurement)
{
    const auto scenario = IsMeanLatency(measurement.at) ? Shortened(m_lab, ScenarioOf(measurement))
                                                        : ScenarioOf(measurement);
    auto value = ValueAt(SummaryOf(scenario), measurement.at);
    if (value.is_null())
    {
        throw InputError(m_lab.name + "/lab.json: a run of " + scenario.name + " has no value at " +
                         measurement.at);
    }
    if (measurement.difference && value.is_number())
    {
        return value.get<double>() -
               Measure({measurement.scenario, {}, measurement.at}).get<double>();
    }
    return value;
}

Json
StudentsLab::Calculate(const std::string& formula)
{
    std::map<std::string, PlanValue> values = m_variables;
    try
    {
        const auto result =
            Expression(formula).Evaluate([&](const std::string& name) -> const PlanValue& {
                if (!values.contains(name))
                {
                    values[name] = SettingIn(m_given, name);
                }
                return values.at(name);
            });
        constexpr double NS_PER_MS = 1e6;
        return result.kind == PlanValue::Kind::DURATION ? Json(result.number / NS_PER_MS)
               : result.IsQuantity()                    ? Json(result.number)
                                                        : Json(result.text);
    }
    catch (const std::invalid_argument& error)
    {
        throw InputError(m_lab.name + "/lab.json: " + Quoted(formula) + ": " + error.what());
    }
}

Json
StudentsLab::Value(const LabValue& value)
{
    if (const auto* measurement = std::get_if<LabMeasurement>(&value))
    {
        return Measure(*measurement);
    }
    if (const auto* formula = std::get_if<LabFormula>(&value))
    {
        return Calculate(formula->text);
    }
    const auto* word = std::get_if<std::string>(&value);
    return word ? Json(*word) : Json(std::get<double>(value));
}

LabValues
StudentsLab::Values()
{
    return [this](const LabValue& value) { return Value(value); };
}

std::map<std::string, std::string>
StudentsLab::Files(const LabCommands& commands)
{
    const auto scenario = Given();
    auto given = DecodeOrderedJson(EffectiveScenario(scenario));
    given.erase("name"); // the new scenario has its own name and description
    given.erase("description");
    if (given["defaults"] == "")
    {
        given["defaults"] =
            m_lab.release.empty() ? AssigningRelease() : m_lab.release; // see ReleaseOfWork
    }
    auto files = LabFiles(m_lab, given, Values(), commands);
    files["picture.svg"] = output::TopologyPicture(scenario, scenario.leader);
    return files;
}

std::string
StudentsLab::ForbiddenIn(const Scenario& scenario) const
{
    const auto changes = ForbiddenChanges(m_lab, m_given, DecodeJson(EffectiveScenario(scenario)));
    if (changes.size() > 1)
    {
        return changes.front() + " (the first of " + std::to_string(changes.size()) + " changes)";
    }
    return changes.empty() ? "" : changes.front();
}

void
StudentsLab::RunHandedIn(const Scenario& scenario, LabWork& work)
{
    if (const auto changes = ForbiddenIn(scenario); !changes.empty())
    {
        work.whyNoSummary = "Your cluster has a change that this lab does not allow: " + changes +
                            ". Undo it. In the web app, Start over restores the given cluster.";
        return;
    }
    try
    {
        for (std::uint64_t i = 0; i < m_lab.seeds; ++i)
        {
            auto run = Shortened(m_lab, scenario);
            run.seed += i;
            work.summaries.push_back(SummaryOf(run));
        }
    }
    catch (const RunError& error)
    {
        work.summaries.clear();
        work.whyNoSummary = std::string("The simulation failed: ") + error.what();
    }
}

std::vector<StudentsLab::Line>
StudentsLab::Check(const std::function<std::string()>& answers,
                   const std::function<Scenario()>& scenario)
{
    LabWork work;
    if (!m_lab.questions.empty())
    {
        try
        {
            work.answers = ReadAnswers(m_lab, answers(), "answers.json");
        }
        catch (const InputError& error)
        {
            work.whyNoAnswers = error.what();
        }
    }
    if (m_lab.wantsScenario)
    {
        try
        {
            RunHandedIn(scenario(), work);
        }
        catch (const InputError& error)
        {
            work.whyNoSummary = error.what();
        }
    }
    std::vector<Line> lines;
    for (const auto& mark : m_lab.marks)
    {
        lines.push_back({mark.what, mark.points, Mark(mark, work, Values())});
    }
    return lines;
}

} // namespace etcdlab::study
