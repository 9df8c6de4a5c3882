// SPDX-License-Identifier: GPL-2.0-only
// Answers to those questions of the page that take a simulation. Explorer says what they are.
#pragma once

#include "analysis/app/server/page-watch.h"

#include <nlohmann/json.hpp>

namespace etcdlab::app
{

// Each throws what RunScenario does, InputError for a wrong question, and LimitExceeded.
nlohmann::ordered_json SimulateAnswer(const nlohmann::json& question, PageWatch& watch);
nlohmann::ordered_json ResultsAnswer(const nlohmann::json& question, PageWatch& watch);
nlohmann::ordered_json FilmAnswer(const nlohmann::json& question, PageWatch& watch);
nlohmann::ordered_json LabAnswer(const nlohmann::json& question, PageWatch& watch);
nlohmann::ordered_json StudentAnswer(const nlohmann::json& question, PageWatch& watch);
nlohmann::ordered_json RulesAnswer(const nlohmann::json& question, PageWatch& watch);
nlohmann::ordered_json CheckAnswer(const nlohmann::json& question, PageWatch& watch);

/// A run that fails or takes too much is answered, too, with `trouble`. Write the answer with
/// AnswerText (json-writer.h). @throws InputError
nlohmann::ordered_json HistoryAnswer(const nlohmann::json& question, PageWatch& watch);

} // namespace etcdlab::app
