// SPDX-License-Identifier: GPL-2.0-only
// Reads workload profiles: JSON or YAML (document-format.h), with units and parameters.
#pragma once

#include "helper/scenario/document.h"
#include "model/kubernetes/profile/profile.h"

#include <filesystem>
#include <map>
#include <string>
#include <string_view>

namespace etcdlab
{

/// Values of a profile's `parameters`, by name: "250ms", "10", "prometheus".
using ProfileParameters = std::map<std::string, std::string>;

/**
 * Read a profile file and check it.
 *
 * A text that is exactly `${parameter}` becomes that parameter's value, of any type. Names and
 * labels may contain `${variable}` anywhere; a run fills these in.
 *
 * @param parameters replace the values in the profile
 * @throws InputError "file:line: pointer: message" for any problem, also if the file does not exist
 *         or the profile has no such parameter
 */
kube::Profile ReadProfileFile(const std::filesystem::path& path,
                              const ProfileParameters& parameters = {});

/// The same for a text. `name` replaces the file's name.
kube::Profile ReadProfileText(std::string_view text,
                              const std::string& name,
                              const ProfileParameters& parameters = {});

/// The same for a parsed document.
kube::Profile ReadProfile(Document document,
                          const std::string& name,
                          const ProfileParameters& parameters = {});

/// The JSON Schema (draft 2020-12) of profiles. scenarios/profiles/profile.schema.json is a copy.
std::string ProfileSchema();

} // namespace etcdlab
