// SPDX-License-Identifier: GPL-2.0-only
// The JSON Schemas of single values: their types, bounds and defaults.
#pragma once

#include "helper/scenario/scenario.h"

#include <nlohmann/json.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace etcdlab
{

/// Schemas keep the order of what they describe.
using OrderedJson = nlohmann::ordered_json;

/// The schema of a field: {"description", "type", "default", …}. Every value may also be null,
/// which means "not given". @param fresh the default
OrderedJson ValueSchema(const std::string& fresh, const Knob& knob);
OrderedJson ValueSchema(bool fresh, const Knob& knob);
OrderedJson ValueSchema(std::uint64_t fresh, const Knob& knob);
OrderedJson ValueSchema(double fresh, const Knob& knob);
OrderedJson ValueSchema(Duration fresh, const Knob& knob);
OrderedJson ValueSchema(DataRate fresh, const Knob& knob);
OrderedJson ValueSchema(ByteSize fresh, const Knob& knob);
OrderedJson ValueSchema(Share fresh, const Knob& knob);
OrderedJson ValueSchema(Accounting fresh, const Knob& knob);
OrderedJson ValueSchema(const std::vector<std::string>& fresh, const Knob& knob);
OrderedJson ValueSchema(const NodeGroups& fresh, const Knob& knob);

inline OrderedJson
ValueSchema(const LinkTrace&, const Knob& knob)
{
    return ValueSchema(std::string(), knob);
}

/// Its default is to be unset.
template <class T>
OrderedJson
ValueSchema(const std::optional<T>&, const Knob& knob)
{
    auto schema = ValueSchema(T{}, knob);
    schema.erase("default");
    return schema;
}

} // namespace etcdlab
