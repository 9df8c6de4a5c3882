// SPDX-License-Identifier: GPL-2.0-only
// Changes a scenario as people mean it: "remove this member", "this member dies at 5 s".
#pragma once

#include "helper/scenario/document.h"

#include <string>
#include <vector>

namespace etcdlab::study
{

/// Whether a change may name a file: a log to replay, or a profile that is not shipped.
enum class NamingFiles
{
    ALLOWED,
    REFUSED
};

/**
 * Make changes, one after the other. README.md in this folder lists them.
 *
 * @param layers a valid scenario, as LoadLayers gives it
 * @param scenario what was read of these layers
 * @param changes a list of objects such as `{"do": "crash", "member": "e2", "at": "5s"}`
 * @param assumed gets a clause for each number whose unit is assumed
 * @return the text of a valid scenario. It extends nothing, and has no comments
 * @throws InputError with the reason, which names no place in a text
 */
std::string ChangedScenario(const Document& layers,
                            Scenario scenario,
                            const nlohmann::json& changes,
                            NamingFiles files,
                            std::vector<std::string>* assumed = nullptr);

/// The list of changes in a command line's words: `crash member=e2 at=5s remove node=e3`.
/// @throws InputError if the first word is not the name of a change
nlohmann::json ChangesInWords(const std::vector<std::string>& words);

} // namespace etcdlab::study
