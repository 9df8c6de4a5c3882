// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/capacity/setting-axis.h"

#include "analysis/input/setting-step.h"
#include "analysis/study/capacity/limit-search.h"
#include "analysis/study/leaders/every-leader.h"
#include "analysis/study/sweep/typed-range.h"
#include "helper/scenario/layers.h"
#include "helper/scenario/read-scenario.h"
#include "model/base/json-text.h"

#include <algorithm>
#include <cmath>
#include <deque>

namespace etcdlab::study
{
namespace
{

/// Kubernetes, "Considerations for large clusters".
constexpr double MOST_SUPPORTED_WORKERS = 5000;
/// From one value to the next, away from the scenario's own. Six steps reach a factor of 729.
constexpr double OUTWARD_FACTOR = 3;
constexpr int OUTWARD_STEPS = 6;
/// They narrow an interval to a millionth, which ends a search whose limit is at 0.
constexpr std::size_t MOST_BISECTIONS = 20;

nlohmann::json
SettingAt(const Scenario& scenario, const std::vector<std::string>& keys)
{
    auto value = DecodeJson(EffectiveScenario(scenario));
    for (const auto& key : keys)
    {
        const nlohmann::json::json_pointer pointer(Below("", key));
        value = value.contains(pointer) ? nlohmann::json(value.at(pointer)) : nullptr;
    }
    return value;
}

/// A scenario has the two delays of a link in place of its RTT.
PlanValue
OwnValue(const Scenario& scenario, const std::string& key)
{
    auto keys = SettingKeys(key);
    if (keys.back() != "rtt")
    {
        return ValueOf(SettingAt(scenario, keys));
    }
    keys.back() = "delay";
    const auto delay = ValueOf(SettingAt(scenario, keys));
    return delay.IsQuantity() ? MakeQuantity(delay.kind, 2 * delay.number) : delay;
}

double
FourDigits(double number)
{
    return std::stod(fmt::format("{:.4g}", number));
}

class SettingAxis : public SearchAxis
{
  public:
    SettingAxis(const CapacityQuestion& question, const Capacity& asked, const Repeater& repeater)
        : m_question(question),
          m_repeater(repeater),
          m_scenario(question.read(question.settings)),
          m_key(asked.key),
          m_isWorkers(asked.axis == Capacity::WORKERS),
          m_step(m_isWorkers ? 1 : SettingStep(m_key))
    {
        if (const auto equals = question.vary.find('='); equals != std::string::npos)
        {
            ScanRange(question.vary.substr(equals + 1));
        }
        else if (m_isWorkers)
        {
            const auto own = std::max(1.0, static_cast<double>(m_scenario.Workers()));
            m_scan = {own, std::max(own, MOST_SUPPORTED_WORKERS), 1};
        }
        else
        {
            ScanOutwards();
        }
    }

    std::optional<double> Next(const Capacity& found) override
    {
        const bool isBracketed = found.best && found.limit;
        while (!m_scan.empty() && (m_isRange || !isBracketed))
        {
            const double value = Quantity(m_scan.front()).number;
            m_scan.pop_front();
            if (IsWorthTrying(value, found))
            {
                return value;
            }
        }
        if (!isBracketed || m_bisections++ == MOST_BISECTIONS)
        {
            return std::nullopt;
        }
        const auto [low, high] = std::minmax(found.best->value, found.limit->value);
        const double middle = Quantity(low > 0 ? std::sqrt(low * high) : high / 2).number;
        return high > low * (1 + found.within) && low < middle && middle < high
                   ? std::optional(middle)
                   : std::nullopt;
    }

    Trial Simulate(double value, Capacity& found) override
    {
        auto scenario = ScenarioAt(value);
        scenario.name = m_key + "=" + Quantity(value).text; // The progress of a run shows it.
        Trial trial;
        try
        {
            const auto runs = RunEveryLeader(scenario, m_repeater.simulate);
            trial = TrialOf(scenario, runs, found.objectives, m_repeater);
            found.hasWorstLeaders = runs.size() > 1 && !found.objectives.empty();
            found.transport = runs.front().facts.transport;
        }
        catch (const RunError& error)
        {
            trial.error = std::string("the run fails: ") + error.what();
        }
        trial.value = value;
        trial.text = Quantity(value).text;
        return trial;
    }

  private:
    void ScanRange(const std::string& text)
    {
        const auto typed = ParseRange(m_key, text);
        if (!typed)
        {
            throw InputError("--vary", Mismatch("KEY or KEY=FROM..TO", Quoted(m_question.vary)));
        }
        m_isRange = true;
        m_kind = typed->range.high.kind;
        for (const auto& value : typed->range.Spread(typed->count))
        {
            m_scan.push_back(value.number);
        }
        ScenarioAt(m_scan.front()); // A mistake in either end is refused at once.
        ScenarioAt(m_scan.back());
    }

    void ScanOutwards()
    {
        const auto own = OwnValue(m_scenario, m_key);
        if (!own.IsQuantity() || own.number <= 0)
        {
            throw InputError("--vary " + m_key,
                             "the scenario has no number above 0 there to begin with: give a "
                             "range, as in --vary " +
                                 m_key + "=FROM..TO");
        }
        m_kind = own.kind;
        m_scan = {own.number};
        for (int step = 1; step <= OUTWARD_STEPS; ++step)
        {
            const double factor = std::pow(OUTWARD_FACTOR, step);
            m_scan.insert(m_scan.end(), {own.number * factor, own.number / factor});
        }
    }

    bool IsWorthTrying(double value, const Capacity& found) const
    {
        const auto& curve = found.curve;
        if (m_isRange || curve.empty())
        {
            return std::ranges::count(curve, value, &Trial::value) == 0;
        }
        const bool isAbove = value > curve.back().value;
        const bool isBelow = value < curve.front().value;
        if (m_isWorkers)
        {
            return found.best ? isAbove : isBelow;
        }
        try
        {
            ScenarioAt(value);
            return isAbove || isBelow;
        }
        catch (const InputError&)
        {
            return false; // The setting cannot have this value.
        }
    }

    PlanValue Quantity(double number) const
    {
        return MakeQuantity(m_kind, FourDigits(number), m_step);
    }

    /// The sites keep their shares of the workers.
    std::string SettingOfWorkers(double workers) const
    {
        auto bySite = SettingAt(m_scenario, {"topology", "workers"});
        if (bySite.empty())
        {
            return fmt::format("kubernetes.nodes={}", workers);
        }
        auto rest = static_cast<double>(m_scenario.Workers());
        for (auto& count : bySite)
        {
            const double own = count.get<double>();
            const auto scaled = own > 0 ? std::lround(workers * own / rest) : 0;
            count = scaled;
            workers -= static_cast<double>(scaled);
            rest -= own;
        }
        return "topology.workers=" + EncodeJson(bySite);
    }

    Scenario ScenarioAt(double value) const
    {
        auto settings = m_question.settings;
        settings.push_back(m_isWorkers ? SettingOfWorkers(value)
                                       : m_key + "=" + Quantity(value).text);
        return m_question.read(settings);
    }

    const CapacityQuestion& m_question;
    const Repeater& m_repeater;
    Scenario m_scenario;
    std::string m_key;
    bool m_isWorkers;
    double m_step;
    PlanValue::Kind m_kind = PlanValue::Kind::NUMBER;
    bool m_isRange = false;
    std::deque<double> m_scan;
    std::size_t m_bisections = 0;
};

} // namespace

Capacity
SearchSetting(const CapacityQuestion& question, const Capacity& asked, const Repeater& repeater)
{
    SettingAxis axis(question, asked, repeater);
    return SearchLimit(axis, asked);
}

} // namespace etcdlab::study
