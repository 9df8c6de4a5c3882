// SPDX-License-Identifier: GPL-2.0-only
// Values of a sweep's parameters: numbers, quantities with units, texts.
#pragma once

#include "analysis/input/plan-reader.h"

#include <nlohmann/json.hpp>

#include <string>
#include <string_view>
#include <vector>

namespace etcdlab::study
{

/// A parameter's value, as text for --set and as a number for calculations.
struct PlanValue
{
    enum class Kind
    {
        NUMBER,
        DURATION,  //!< nanoseconds
        DATA_RATE, //!< bits per second
        BYTE_SIZE, //!< bytes
        RATE,      //!< per second, written as "100/s"
        PACKETS,   //!< written as "1000p"
        SHARE,     //!< 0 to 1, written as a percentage
        TRUTH,     //!< 0 or 1
        TEXT,
        STRUCTURE //!< a list, an object or null
    };
    Kind kind = Kind::TEXT;
    double number = 0; //!< in the unit above; 0 for TEXT and STRUCTURE
    std::string text;  //!< "20ms", "e2", "true", "[\"e1\"]"

    bool IsQuantity() const
    {
        return kind <= Kind::SHARE;
    }
    bool operator==(const PlanValue&) const = default;
};

/// Read a value. A text that is a quantity becomes one: "20ms", "1Gbps", "4KiB", "0.1%".
PlanValue ValueOf(const nlohmann::json& json);
PlanValue ValueOfText(std::string_view text);
/// The same for a value as --set takes it, which can also be a plain number.
PlanValue ValueOfSetting(const std::string& text);

/// Make a quantity from a number in the kind's unit. Durations, data rates, sizes and packets are
/// rounded to whole units, durations from 1 ms on to microseconds, the others to nine significant
/// digits, which hides binary rounding.
/// @param step the value becomes a multiple of this, see SettingStep; 0: any
/// @throws std::invalid_argument for values that no scenario can have: negative durations, infinity
PlanValue MakeQuantity(PlanValue::Kind kind, double number, double step = 0);

/// The name of a kind in messages: "a duration", "a number".
std::string KindName(PlanValue::Kind kind);

/// The value in a table's cell: durations in ms, rates in bit/s, sizes in bytes, shares as 0 to 1.
nlohmann::json CellOf(const PlanValue& value);

/// The name of a parameter's column. It has only letters of any script, digits and "_", so that SQL
/// needs no quotes, and ends with the cell's unit: "links.api-e1.rtt" becomes
/// "links_api_e1_rtt_ms", "$asymmetry" becomes "asymmetry".
std::string ColumnName(std::string_view parameter, PlanValue::Kind kind);

struct PlanRange
{
    std::vector<PlanValue> values; //!< the possible values; empty: all from low to high
    PlanValue low;
    PlanValue high;
    bool logarithmic = false;
    bool whole = false; //!< only whole numbers, each equally likely
    double step = 0;    //!< see SettingStep

    /// @param u from 0 to 1; 1 itself only for ranges
    PlanValue At(double u) const;

    /// So many values at equal distances, including both ends. @param count at least 2
    std::vector<PlanValue> Spread(std::uint64_t count) const;
};

/// Read "from", "to" and "scale" of an object. @param key the setting that they are values of
/// @throws InputError
PlanRange ReadRangeEnds(const PlanReader& reader, const std::string& key);

/// Read the values of a parameter in a grid or a zip: a list, or {"from", "to", "count", "scale"}.
/// @throws InputError
std::vector<PlanValue> ReadValues(const PlanReader& reader, const std::string& key);

/// Read the values of a parameter that is sampled: a list, or {"from", "to", "scale", "whole"}.
/// @throws InputError
PlanRange ReadRange(const PlanReader& reader, const std::string& key);

} // namespace etcdlab::study
