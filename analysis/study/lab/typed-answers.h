// SPDX-License-Identifier: GPL-2.0-only
// Reads answers as students type them.
#pragma once

#include "analysis/study/lab/lab.h"

namespace etcdlab::study
{

/**
 * Read answers.json: the questions that have an answer, with a number or a text. `true` and `false`
 * are "yes" and "no". Capitals and blanks in keys do not count, and other keys are ignored.
 *
 * @throws InputError also for a key that looks like a misspelt one
 */
std::map<std::string, nlohmann::json> ReadAnswers(const Lab& lab,
                                                  std::string_view text,
                                                  const std::string& label);

/// Whether a text says a word, whatever its capitals and blanks, and whatever note follows.
bool IsWord(const std::string& typed, const std::string& word);

/// An answer in the form that its question wants.
struct TypedAnswer
{
    nlohmann::json value;
    std::string flaw = {}; //!< why it cannot be marked; empty: it can
};

/// A number may stand in quotes: "343,3", "450 (from the run)", or "450 ms" if its key ends with "_ms".
/// @param right the correct word or number. "1,250" is 1250 or 1.25, whichever is nearer to it by ratio
TypedAnswer AnswerAsWanted(const LabMark& mark,
                           const nlohmann::json& answer,
                           const nlohmann::json& right);

} // namespace etcdlab::study
