// SPDX-License-Identifier: GPL-2.0-only
// Scenarios as the page has them: as texts that name no files.
#pragma once

#include "helper/scenario/scenario.h"

#include <nlohmann/json.hpp>

#include <string>
#include <vector>

namespace etcdlab::app
{

/// What the page begins with if nothing else was asked for: the thesis' topology, with one write a
/// second, through e1, e2 and e3 in turn. @param settings as for ReadScenarioFile
Scenario FirstScenario(std::vector<std::string> settings);

/// The `scenario` of a question with its `settings`, as the command line reads them. It can name what
/// is built in, but no files. @throws InputError
Scenario WrittenScenarioOf(const nlohmann::json& question);

/// The same without automatic lengths, as the app shows and changes it.
Scenario ScenarioOf(const nlohmann::json& question);

/// Check that no setting, as `--set` takes it, names a file. @throws InputError
void RefuseFilesIn(const std::vector<std::string>& settings);

/// The table of round trips that the page begins with.
struct StartSites
{
    std::string table = {}; //!< its text; empty: none
    std::vector<std::string> settings = {};
};

/**
 * The element of the page that has its first scenario:
 * `<script type="application/json" id="start">{"scenario": "…"}</script>`.
 *
 * @param program whether a program serves the page and answers it; then there is also `"program": true`
 * @param engine whether that program has an engine for the page, too (EnginePart); likewise `"engine": true`
 * @param sites with a table there is also `"sites": {"table", "settings"}`
 * @param task a lab that is handed out with this scenario (PageTask); likewise `"task"`
 */
std::string StartElement(const Scenario& start,
                         bool program,
                         bool engine = false,
                         const StartSites& sites = {},
                         const nlohmann::ordered_json& task = {});

/// The element with each built-in lab's lab.json, by the lab's name. The page's own engine gets the
/// labs from there, so that an exam's page can do without their hints and solutions.
std::string LabsElement(const nlohmann::ordered_json& files);

/// Replace one of these elements. @throws std::invalid_argument if the page has none of its kind
std::string WithElement(std::string page, const std::string& element);

} // namespace etcdlab::app
