// SPDX-License-Identifier: GPL-2.0-only
// Parsed JSON or YAML that remembers the file and line of each value.
#pragma once

#include "helper/scenario/read-scenario.h"
#include "model/base/errors.h"

#include <nlohmann/json.hpp>

#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace etcdlab
{

/// Where a value comes from.
struct Place
{
    std::string where;              //!< "scenarios/mine.json:7" or "--set leader=e2"
    std::optional<std::string> raw; //!< The spelling of a setting's value or a YAML scalar.
    std::string file = {};          //!< Empty for a setting.
    std::size_t line = 0;           //!< From 1; 0 for a setting.
};

/// A JSON value with the places of all values in it, by JSON pointer (RFC 6901; "" is the root).
struct Document
{
    nlohmann::json value = nlohmann::json::object();
    std::map<std::string, Place> places;

    /// The place of a value. If it has none, the place of the nearest value around it.
    const Place& PlaceOf(std::string_view pointer) const;

    /// A part of this document as a document of its own. It keeps the places.
    Document At(std::string_view pointer) const;

    /// The file that contains a value; empty if the value comes from a setting.
    std::string FileOf(std::string_view pointer) const;

    /// The file that a text names (see FileCalled), relative to the file that contains the text.
    /// @param kind the kind of shipped file: "scenario", "plan" or "profile"
    std::filesystem::path FileAt(std::string_view pointer, const std::string& kind) const;

    /// Record in a scenario what a reader has left out or assumed. Each note becomes a warning.
    void Note(const std::string& text);

    /// @throws InputError with the value's place
    [[noreturn]] void Fail(std::string_view pointer, const InputProblem& problem) const;
};

/// Append a key or an index to a pointer.
std::string Below(std::string_view pointer, std::string_view key);

/// The keys in a pointer.
std::vector<std::string> Keys(std::string_view pointer);

/// Whether an object has a key whose value is not null.
bool Gives(const nlohmann::json& object, const char* key);

/// Read a file that the user named.
/// @throws InputError with the reason and the most similar name in its directory
std::string ReadInputFile(const std::filesystem::path& path);

/// A text in quotes for one-line messages: control characters escaped, cut after 60 bytes.
std::string Quoted(std::string_view text);

/// Describes a value in messages: `the number 250`, `"abc"`, `a list of 2`.
std::string Found(const nlohmann::json& value);

/// `unknown KIND "x": did you mean "y"? Known: y, z`
std::string Unknown(const std::string& kind,
                    std::string_view name,
                    const std::vector<std::string>& known);

/// The same for a key of an object.
InputProblem UnknownKey(const std::string& key, const std::vector<std::string>& known);

/**
 * Parse JSON with comments and trailing commas, or YAML: see IsYaml in document-format.h.
 *
 * @param text UTF-8, with or without byte order mark
 * @param label the file's name, or a setting
 * @param setting whether the text is a setting's value: then it is JSON, or a list or object in
 *        YAML's flow style, and places have no line
 * @throws InputError for a syntax error, a duplicate key, or more than 20 levels of nesting
 */
Document ParseDocument(std::string_view text, const std::string& label, bool setting = false);

} // namespace etcdlab
