// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/points.h"

#include "analysis/study/sweep/axes.h"
#include "analysis/study/sweep/columns.h"
#include "analysis/study/sweep/formula.h"
#include "analysis/study/sweep/topology-axes.h"
#include "helper/scenario/document.h"
#include "model/base/contains.h"
#include "model/base/json-text.h"
#include "model/base/regular-expression.h"

#include <algorithm>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

namespace etcdlab::study
{

namespace
{

/// A setting of a point.
struct PointSetting
{
    std::string name;
    bool varies = false; //!< whether it is a parameter, which has a column
    auto operator<=>(const PointSetting&) const = default;
};

/// A setting's path with dots; of a link, its round trip and its delay are one.
std::string
PlaceOfSetting(std::string path)
{
    path = path.starts_with('/') ? path.substr(1) : path;
    std::replace(path.begin(), path.end(), '/', '.');
    const std::string trip = ".rtt";
    return path.ends_with(trip) ? path.substr(0, path.size() - trip.size()) + ".delay" : path;
}

/**
 * A variable that neither an expression nor a variant uses: its points would all be the same. One
 * that is derived, or stands beside other parameters in a list, may be there for the table alone.
 *
 * @param used the names in all expressions
 * @return empty: there is none
 */
std::string
UnusedVariable(const std::vector<SweepParameter>& parameters,
               const std::vector<AxisTable>& tables,
               const std::set<std::string>& used)
{
    const auto selects = [&tables](const std::string& name) {
        return std::any_of(tables.begin(), tables.end(), [&name](const AxisTable& table) {
            const bool labels = table.parameters.size() > 1 && Contains(table.parameters, name);
            return labels ||
                   (table.parameters.front() == name &&
                    std::any_of(table.rows.begin(), table.rows.end(), [](const auto& row) {
                        return !row.further.empty();
                    }));
        });
    };
    const auto unused = std::find_if(parameters.begin(), parameters.end(), [&](const auto& each) {
        return !each.derived && each.name.starts_with('$') && !used.contains(each.name) &&
               !selects(each.name);
    });
    return unused == parameters.end() ? "" : unused->name;
}

/**
 * Why a parameter has no effect: at every point a later setting takes its place. The other one has the
 * same path, or says a link's round trip where this one says its delay.
 *
 * @param points the settings of each, in the order in which they are made
 * @return empty: all have an effect somewhere
 */
std::string
ReplacedParameter(const std::set<std::vector<PointSetting>>& points)
{
    std::map<std::string, std::string> replaced; // by parameter: what takes its place
    std::set<std::string> effective;
    for (const auto& settings : points)
    {
        for (auto setting = settings.begin(); setting != settings.end(); ++setting)
        {
            const auto later = std::find_if(setting + 1, settings.end(), [&](const auto& other) {
                return PlaceOfSetting(other.name) == PlaceOfSetting(setting->name);
            });
            if (later == settings.end())
            {
                effective.insert(setting->name);
            }
            else if (setting->varies)
            {
                replaced.emplace(setting->name, later->name);
            }
        }
    }
    for (const auto& [name, by] : replaced)
    {
        if (!effective.contains(name))
        {
            return Quoted(name) + " has no effect, because " + Quoted(by) + " overrides it";
        }
    }
    return "";
}

/// Computes the points.
class PointMaker
{
  public:
    PointMaker(const PlanReader& root, SweepPlan& plan)
        : m_root(root),
          m_plan(plan)
    {
    }

    void Make()
    {
        if (m_root.Has("settings"))
        {
            const auto settings = m_root.Object("settings");
            if (settings.Has(SCENARIO_SETTING))
            {
                settings.Fail(SCENARIO_SETTING, "expected it next to \"settings\", or in an axis");
            }
            m_settings = ReadSettings(settings);
        }
        ReadTables();
        ReadExpressions();
        std::vector<const AxisTable::Row*> rows;
        Combine(rows);
        if (m_plan.points.empty())
        {
            m_root.Fail("where",
                        Mismatch("a condition that holds for at least one point",
                                 "one that holds for none"));
        }
        NameColumns(m_root, m_plan);
        CheckVariables();
        CheckEffects();
    }

  private:
    /// What is set: a value, or a formula's result.
    struct Setting
    {
        std::string name;
        const PlanValue* value;
        const Formula* formula; //!< nullptr: it is the value
        bool varies;            //!< whether it is a parameter
    };

    void ReadTables()
    {
        const auto& axes = m_root.Get("axes");
        if (!axes.is_array())
        {
            m_root.Fail("axes", Mismatch("a list of axes", Found(axes)));
        }
        constexpr std::size_t MOST_AXES = 100;
        if (axes.size() > MOST_AXES)
        {
            m_root.Fail("axes",
                        Mismatch("at most " + std::to_string(MOST_AXES) + " axes", Found(axes)));
        }
        std::uint64_t points = 1;
        for (std::size_t i = 0; i < axes.size(); ++i)
        {
            AddParameters(m_tables.emplace_back(ReadAxis(m_root.Element("axes", i), m_plan)));
            points *= m_tables.back().rows.size();
            if (points > MOST_POINTS)
            {
                m_root.Fail("axes",
                            Mismatch("at most " + std::to_string(MOST_POINTS) + " points", "more"));
            }
            if (m_tables.back().saltelliSamples > 0)
            {
                m_plan.saltelliSamples = m_tables.back().saltelliSamples;
                if (axes.size() > 1 || m_root.Has("where"))
                {
                    m_root.Fail(
                        "axes",
                        "expected a Saltelli design to be the only axis, without \"where\"");
                }
            }
        }
    }

    void AddParameters(const AxisTable& table)
    {
        for (std::size_t i = 0; i < table.parameters.size(); ++i)
        {
            AddParameter(table.parameters[i], "axes");
            auto& added = m_plan.parameters.back();
            added.derived = i + table.properties >= table.parameters.size();
            added.generated =
                added.derived || (table.rows.front().topology && IdentifiesTopology(added.name));
        }
    }

    void AddParameter(const std::string& name, const std::string& where)
    {
        if (name == "seed" || name == "/seed")
        {
            m_root.Fail(where,
                        "seed cannot be a parameter: set the number of replications instead");
        }
        for (const auto& other : m_plan.parameters)
        {
            if (other.name == name)
            {
                m_root.Fail(where, Quoted(name) + " is specified twice");
            }
        }
        m_plan.parameters.push_back({name, "", where == "derived"});
    }

    /// YAML needs no quotes around a constant, and a sweep's file stores the plan as JSON.
    static std::string FormulaText(const PlanReader& reader, const std::string& key)
    {
        const auto& value = reader.Get(key);
        return value.is_number() || value.is_boolean() ? EncodeJson(value) : reader.Text(key);
    }

    void ReadExpressions()
    {
        if (m_root.Has("derived"))
        {
            const auto derived = m_root.Object("derived");
            for (const auto& [key, text] : derived.Here().items())
            {
                AddParameter(key, "derived");
                m_derived.push_back(ReadFormula(derived, key, FormulaText(derived, key), key));
            }
        }
        m_known = KnownNames();
        if (m_root.Has("where"))
        {
            m_where.emplace(ReadFormula(m_root, "where", FormulaText(m_root, "where"), ""));
            CheckNames(*m_where);
        }
        std::for_each(
            m_derived.begin(), m_derived.end(), [this](const auto& each) { CheckNames(each); });
    }

    /// The names that formulas may use.
    std::vector<std::string> KnownNames() const
    {
        std::vector<std::string> known;
        for (const auto& parameter : m_plan.parameters)
        {
            known.push_back(parameter.name);
        }
        const auto add = [&known](const PathSettings& settings) {
            for (const auto& [name, value] : settings)
            {
                if (!Contains(known, name))
                {
                    known.push_back(name);
                }
            }
        };
        add(m_settings);
        for (const auto& table : m_tables)
        {
            std::for_each(
                table.rows.begin(), table.rows.end(), [&](const auto& row) { add(row.further); });
        }
        return known;
    }

    void CheckNames(const Formula& formula) const
    {
        for (const auto& name : formula.expression.Names())
        {
            if (!Contains(m_known, name))
            {
                formula.reader.Fail(formula.key, Unknown("parameter", name, m_known));
            }
        }
    }

    void CheckVariables() const
    {
        std::set<std::string> used;
        const auto add = [&used](const Formula& formula) {
            const auto names = formula.expression.Names();
            used.insert(names.begin(), names.end());
        };
        std::for_each(m_derived.begin(), m_derived.end(), add);
        for (const auto& [place, formula] : m_formulas)
        {
            add(*formula);
        }
        if (m_where)
        {
            add(*m_where);
        }
        const auto unused = UnusedVariable(m_plan.parameters, m_tables, used);
        if (!unused.empty())
        {
            m_root.Fail(
                "",
                "nothing uses " + Quoted(unused) +
                    ": use it in a setting, such as \"default_link.rtt\": " + Quoted(unused));
        }
    }

    /// Note the settings of a point. Most points have the same ones.
    void NoteSettings(const std::vector<Setting>& settings)
    {
        std::vector<PointSetting> names;
        for (const auto& setting : settings)
        {
            names.push_back({setting.name, setting.varies});
        }
        m_orders.insert(std::move(names));
    }

    void CheckEffects() const
    {
        const auto complaint = ReplacedParameter(m_orders);
        if (!complaint.empty())
        {
            m_root.Fail("axes", complaint);
        }
    }

    /// Whether a text or a structure is to be calculated. A "$" that begins no name is a currency
    /// sign, as in "$40" and "40 US$".
    bool HasVariable(const PlanValue& value) const
    {
        static const RegularExpression VARIABLE(R"(\$[A-Za-z_])");
        const auto& text = value.text;
        const auto isUsed = [&text](const std::string& name) {
            return name.starts_with('$') && text.find(name) != std::string::npos;
        };
        return text.find('$') != std::string::npos &&
               (VARIABLE.Search(text) || std::ranges::any_of(m_known, isUsed));
    }

    /// The formula of a setting's text, which has a variable. Each is read once.
    const Formula& FormulaOf(const std::string& setting, const std::string& text)
    {
        const auto [found, added] = m_formulas.try_emplace({setting, text}, nullptr);
        if (added)
        {
            const bool ofAll = m_root.Has("settings") && m_root.Object("settings").Has(setting);
            found->second = std::make_unique<Formula>(
                ofAll ? ReadFormula(m_root.Object("settings"), setting, text, setting)
                      : ReadFormula(m_root, "axes", text, setting));
            CheckNames(*found->second);
        }
        return *found->second;
    }

    /// A list or an object in which each text with a variable is replaced by what it comes to.
    nlohmann::json Calculated(const std::string& setting, nlohmann::json value, PlanValues& values)
    {
        if (value.is_structured())
        {
            for (const auto& [key, part] : value.items())
            {
                part = Calculated(setting + "." + key, part, values);
            }
        }
        else if (value.is_string() && HasVariable(ValueOf(value)))
        {
            const auto result = values.Calculate(FormulaOf(setting, value));
            return result.kind == PlanValue::Kind::NUMBER || result.kind == PlanValue::Kind::TRUTH
                       ? DecodeJson(result.text)
                       : nlohmann::json(result.text);
        }
        return value;
    }

    /// Add a point for each combination of the tables' rows.
    void Combine(std::vector<const AxisTable::Row*>& rows)
    {
        if (rows.size() == m_tables.size())
        {
            AddPoint(rows);
            return;
        }
        for (const auto& row : m_tables[rows.size()].rows)
        {
            rows.push_back(&row);
            Combine(rows);
            rows.pop_back();
        }
    }

    void AddPoint(const std::vector<const AxisTable::Row*>& rows)
    {
        SweepPoint point;
        PlanValues values;
        std::vector<Setting> settings; // in the order in which they are made
        const auto add = [&](const std::string& name, const PlanValue& value, bool varies) {
            if (name == SCENARIO_SETTING)
            {
                values.Set(name, value);
                return;
            }
            const bool calculated = value.kind == PlanValue::Kind::TEXT && HasVariable(value);
            const auto* formula = calculated ? &FormulaOf(name, value.text) : nullptr;
            settings.push_back({name, &value, formula, varies});
            calculated ? values.Set(name, *settings.back().formula) : values.Set(name, value);
        };
        const auto addAll = [&add](const PathSettings& all) {
            for (const auto& [name, value] : all)
            {
                add(name, value, false);
            }
        };
        addAll(m_settings);
        std::size_t parameter = 0;
        for (const auto* row : rows)
        {
            addAll(row->further);
            point.scenario = row->scenario.empty() ? point.scenario : row->scenario;
            point.topology = row->topology ? row->topology : point.topology;
            for (const auto& value : row->values)
            {
                const auto& name = m_plan.parameters[parameter++].name;
                if (value && row->isVariant)
                {
                    values.Set(name, *value); // a label is never an expression
                }
                else if (value)
                {
                    add(name, *value, true);
                }
                point.values.push_back(value);
            }
        }
        for (const auto& each : m_derived)
        {
            values.Set(each.key, each);
            settings.push_back({each.key, nullptr, &each, true});
        }
        for (const auto& each : m_derived)
        {
            point.values.emplace_back(values.Get(each.key));
        }
        if (m_where && !values.Holds(*m_where))
        {
            return;
        }
        NoteSettings(settings);
        for (const auto& setting : settings)
        {
            if (!setting.name.starts_with('$'))
            {
                point.settings.push_back(setting.name + "=" + TextOf(setting, values));
            }
        }
        m_plan.points.push_back(std::move(point));
    }

    std::string TextOf(const Setting& setting, PlanValues& values)
    {
        if (setting.formula)
        {
            return values.Calculate(*setting.formula).text;
        }
        return HasVariable(*setting.value)
                   ? EncodeJson(Calculated(setting.name, DecodeJson(setting.value->text), values))
                   : setting.value->text;
    }

    const PlanReader& m_root;
    SweepPlan& m_plan;
    PathSettings m_settings;
    std::vector<AxisTable> m_tables;
    std::vector<std::string> m_known;
    std::vector<Formula> m_derived;
    std::optional<Formula> m_where;
    std::map<std::pair<std::string, std::string>, std::unique_ptr<Formula>> m_formulas;
    std::set<std::vector<PointSetting>> m_orders; //!< of settings: those that are checked
};

} // namespace

void
MakePoints(const PlanReader& root, SweepPlan& plan)
{
    plan.seed = root.Has("seed") ? root.Count("seed", 0, UINT32_MAX) : 1;
    plan.commonRandomNumbers =
        !root.Has("common_random_numbers") || root.Truth("common_random_numbers");
    PointMaker(root, plan).Make();
}

} // namespace etcdlab::study
