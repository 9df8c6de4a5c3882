// SPDX-License-Identifier: GPL-2.0-only
// Combines a scenario's layers: what it extends, its own file, and settings of the command line.
#pragma once

#include "helper/scenario/document.h"

#include <filesystem>
#include <string>
#include <vector>

namespace etcdlab
{

/**
 * Merge one document into another, as in RFC 7396 (JSON Merge Patch): objects are merged key by
 * key, and everything else is replaced. There are five differences:
 * - null stays in the tree and means "not given". So an unknown key is found even if it is null.
 * - A link's `delay` replaces its `rtt`, and the other way round. Either replaces `return_delay`,
 *   unless `delay` is a single setting (see ApplySetting).
 * - A workload's `rate` replaces its `concurrency`.
 * - An object that names a disk profile removes the disk's single figures of the lower layer. An
 *   object without `profile` changes single figures of the profile below it.
 * - null for a link that does not exist is an error.
 *
 * Places are merged, too: messages point to the file that set a value last.
 */
void Merge(Document& base, const Document& over);

/// The keys in a path with dots ("member.disk"), or in a JSON pointer ("/links/api-e1/rtt").
std::vector<std::string> SettingKeys(const std::string& path);

/// Whether the path of "path=value" begins with these keys.
bool SetsBelow(const std::string& setting, const std::vector<std::string>& keys);

/**
 * Apply a setting to a document.
 *
 * @param path see SettingKeys
 * @param value as JSON if it is a number, true, false, null, a quoted text, an object or a list;
 *        else a text
 * @throws InputError if the path is empty, or leads into a list but not to a key of one of its
 *         objects, or if an object or list does not parse
 */
void ApplySetting(Document& document, const std::string& path, const std::string& value);

/// The same for "path=value".
void ApplySetting(Document& document, const std::string& setting);

/**
 * Turn YAML's unquoted numbers and booleans into strings where the scenario takes strings, so that
 * `version: 1.20` is "1.20". Then the document's value can be written as JSON and keeps its meaning.
 *
 * @param pointer the value of a setting in the document; "" for a whole scenario
 * @param path the setting, see SettingKeys; "" for a whole scenario
 */
void RestoreStrings(Document& document, const std::string& pointer, const std::string& path);

/// Read a file and everything it extends. @param path a path, or a shipped scenario's name
Document LoadLayers(const std::filesystem::path& path);

/// The same for a text. `extends` is relative to the directory of `label`.
Document LoadLayers(std::string_view text, const std::string& label);

} // namespace etcdlab
