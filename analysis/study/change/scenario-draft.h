// SPDX-License-Identifier: GPL-2.0-only
// A scenario while it is changed.
#pragma once

#include "analysis/study/change/change.h"

namespace etcdlab::study
{

/**
 * A scenario as it is written, and what that means.
 *
 * Changes edit what is written, so a default stays a default. The draft may be invalid between two
 * edits: it is checked only when somebody asks for its meaning.
 */
class ScenarioDraft
{
  public:
    /// See ChangedScenario.
    ScenarioDraft(const Document& layers, Scenario scenario, NamingFiles files);

    /// All layers as one object. Only a key at its top may be null.
    const nlohmann::json& Written() const;
    /// The same, to change it. Call this again for an edit that follows Read.
    nlohmann::json& Edit();
    /// What the draft means. It may lack the Kubernetes profile, which takes long to read.
    /// @throws InputError if the draft is invalid
    Scenario Read();

  private:
    /// Whether the value at a JSON pointer is not the one that was given.
    bool HasChanged(const char* pointer) const;
    void RefuseNewFiles() const;

    nlohmann::json m_given;
    nlohmann::json m_written;
    Scenario m_scenario;
    bool m_edited = false; //!< since m_scenario was read
    NamingFiles m_files;
};

/// The value at a JSON pointer; null if there is none.
const nlohmann::json& WrittenAt(const nlohmann::json& written, std::string_view pointer);

/// Remove a key from the object at a JSON pointer, if both are there.
void EraseKey(nlohmann::json& written, const std::string& pointer, const std::string& key);

/// Remove the keys whose value is null, which means "not given".
void EraseNulls(nlohmann::json& written);

/// The settings of a policy that name a member, with their values. @param kind see PoliciesOf
std::map<std::string, std::string> MembersNamedBy(const std::string& kind,
                                                  const PolicyConfig& policy);

} // namespace etcdlab::study
