// SPDX-License-Identifier: GPL-2.0-only
// Turns the options --rate, --duration, --concurrency, --fault and --vary into settings.
#pragma once

#include "helper/scenario/scenario.h"

#include <nlohmann/json.hpp>

#include <functional>
#include <string>
#include <utility>
#include <vector>

namespace etcdlab::study
{

/// The options as they were typed. An empty one was not given.
struct Shorthand
{
    std::string rate = {}; //!< Of all API servers together.
    std::string duration = {};
    std::string concurrency = {};
    std::vector<std::string> faults = {}; //!< TYPE[:TARGET]@AT[+FOR][,KEY=VALUE...]

    bool operator==(const Shorthand&) const = default;
};

/// Reads one scenario with the given settings. @throws InputError
using ScenarioReader = std::function<Scenario(const std::vector<std::string>& settings)>;

/// For a file or a built-in name. A pipe is read only once.
ScenarioReader ReaderOf(const std::string& file);

/// The settings, followed by those that the shorthand means for this scenario.
/// @throws InputError that names the option, also if it cannot apply to the scenario
std::vector<std::string> WithShorthand(const ScenarioReader& read,
                                       std::vector<std::string> settings,
                                       const Shorthand& shorthand);

/// The settings that give a closed loop the default load. A closed loop stops sending while its requests hang, so it
/// would hide what faults do to clients.
std::vector<std::string> OpenLoopSettings(const Scenario& scenario);

/// The setting that replaces a scenario's faults by these, which are written as for --fault.
std::string FaultsSetting(const std::vector<std::string>& faults);

/// The key of --vary whose values are faults, as --fault takes them, or "none".
inline constexpr const char* VARIED_FAULT = "fault";

/// One combination of the values of --vary.
struct Variant
{
    std::vector<std::pair<std::string, std::string>> values; //!< Keys and their values.
    std::vector<std::string> settings; //!< All of them, including the shorthand's.
    std::string fault =
        {}; //!< The value of VARIED_FAULT, if any. `faults` is then the last setting.

    /// "topology.members=5 member.disk=hdd"
    std::string Name() const;
};

/// All combinations, with the last key changing fastest. Without `vary` there is one.
/// @param vary each KEY=V1,V2,...
/// @throws InputError also if a key has no effect, or adds a node whose location is unknown
std::vector<Variant> VariantsOf(const ScenarioReader& read,
                                const std::vector<std::string>& settings,
                                Shorthand shorthand,
                                const std::vector<std::string>& vary);

/// Split at the commas outside quotes, brackets and braces.
std::vector<std::string> CommaSeparated(const std::string& text);

/// A value as in --set: JSON if that keeps its spelling, and otherwise a string.
nlohmann::ordered_json SettingJson(const std::string& value);

} // namespace etcdlab::study
