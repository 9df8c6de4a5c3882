// SPDX-License-Identifier: GPL-2.0-only
// How a configuration struct describes its settings.
//
// A configuration struct has one function
//
//     template <class Visitor>
//     void Describe(Visitor& v, LinkConfig& c)
//     {
//         v.Field("rate", c.rate, {.help = "...", .source = "..."});
//         v.Group("disk", c.disk, {.help = "..."});   // a nested struct with a Describe of its own
//     }
//
// Everything else follows from it: reading and checking JSON, the effective scenario, the JSON
// Schema, the reference page, ns-3 attributes. A field's default is its value in a new struct.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <limits>
#include <string>
#include <string_view>
#include <vector>

namespace etcdlab
{

/// A setting's help, source and limits. Use constants: a Knob owns nothing, and then costs nothing.
struct Knob
{
    std::string_view help = {};   //!< one sentence for people
    std::string_view source = {}; //!< where the default comes from; empty: a free choice
    /// Inclusive bounds in the type's base unit: nanoseconds, bits per second, bytes, share 0..1.
    double min = 0;
    double max = std::numeric_limits<double>::max();
    /// For durations: values are multiples of this, in nanoseconds; 0: any whole number of them.
    double step = 0;
    /// For strings: the allowed values; empty means any.
    std::initializer_list<std::string_view> choices = {};
    /// For strings: what the value names ("balancer", "member"). If names of this kind are
    /// registered, only those are allowed.
    std::string_view kind = {};
    /// For numbers: the unit written after the number ("p" as in "1000p", "/s").
    std::string_view unit = {};
    /// For lists of names: returns the names that a plain number stands for.
    std::vector<std::string> (*numbered)(std::uint64_t count) = nullptr;
    /// The effective scenario leaves it out if it is empty, zero or the first of its `choices`. So a
    /// new one changes no file, and no hash, of those who do not use it.
    bool unwrittenIfUnset = false;
    /// For whole numbers: whether a scenario may have "auto" instead, which is like leaving it out.
    bool allowsAuto = false;
};

} // namespace etcdlab
