// SPDX-License-Identifier: GPL-2.0-only
// Reads the fields of one change, as people type them.
#pragma once

#include "model/base/routes.h"

#include <nlohmann/json.hpp>

#include <optional>
#include <string>
#include <vector>

namespace etcdlab::study
{

/// One change. Each function throws InputError if its field is missing or wrong.
class ChangeRequest
{
  public:
    /// @param fields must live as long as this object
    /// @param assumed gets a clause for each unit that is assumed; may be nullptr
    explicit ChangeRequest(const nlohmann::json& fields,
                           std::vector<std::string>* assumed = nullptr);

    bool Has(const std::string& key) const;
    std::string Text(const std::string& key) const;
    /// A text that is one of the known ones. @param kind what they are, for the message
    std::string OneOf(const std::string& key,
                      const std::string& kind,
                      const std::vector<std::string>& known) const;
    /// A quantity as scenarios write it: "0,5" and "0.5 ms" become "0.5ms". @param unit for a bare number
    std::string Quantity(std::string text, const std::string& unit) const;

    /// A time. A bare number is milliseconds.
    Duration Time(const std::string& key) const;
    /// The two different nodes in "ends".
    NodePair Ends(const std::vector<std::string>& nodes) const;
    /// What "round_trips" says of a node, if anything.
    std::optional<Duration> RttTo(const std::string& node) const;

  private:
    const nlohmann::json& Field(const std::string& key) const;

    const nlohmann::json& m_fields;
    std::vector<std::string>* m_assumed;
};

} // namespace etcdlab::study
