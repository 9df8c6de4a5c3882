// SPDX-License-Identifier: GPL-2.0-only
// The one rule by which etcdlab writes into its users' directories:
//
//   - An input is never written to or removed.
//   - An existing file is replaced only if it is empty, if etcdlab generated it as the same kind of
//     output, or after AllowOverwriting. Kinds that people edit, such as scenarios, never count as
//     generated.
//   - Only generated files are removed.
//   - Files that belong together appear whole or not at all.
//
// A command calls CheckOutputs before its work, and WriteOutputs after it. A process runs one
// command, so its inputs and its permission to overwrite are state of the process.
#pragma once

#include "model/base/errors.h"

#include <filesystem>
#include <functional>
#include <string>
#include <vector>

namespace etcdlab
{

/// Tells whether an existing regular file is one that etcdlab generated as a certain kind of output.
using OutputKind = std::function<bool(const std::filesystem::path&)>;

/// The kind whose first 4 KiB begin with a match of this regular expression.
OutputKind BeginsWith(const std::string& pattern);

/// The kind of scenarios, grades and other files that people edit.
bool EditedByPeople(const std::filesystem::path& file);

struct OutputFile
{
    std::filesystem::path path; //!< Empty if the user has not asked for this file.
    OutputKind isGenerated;
    /// Makes the content. Without it, WriteOutputs removes what an earlier run left at `path`.
    std::function<std::string()> text = {};
};

/// A destination holds a file that only AllowOverwriting lets a command replace.
class FileInTheWay : public InputError
{
  public:
    using InputError::InputError;
};

/// Note that the command reads this file, so that it does not write to it under any name.
void ProtectInput(const std::filesystem::path& file);

/// Let the command replace files that it did not generate, apart from its inputs (--force).
void AllowOverwriting();

/// Check that all these files may and can be written. Leaves nothing behind.
/// @throws InputError if the rule forbids one; FileError with the system's reason
void CheckOutputs(const std::vector<OutputFile>& files);

/**
 * Write files that belong together, and create their directories. The old files stay if a new one
 * cannot be written, and old ones never lie next to new ones. Ctrl-C takes effect afterwards. Even
 * after a kill, each file exists only if all that follow it in the list are complete.
 *
 * @throws as CheckOutputs
 */
void WriteOutputs(const std::vector<OutputFile>& files);

/// WriteOutputs for a single file.
void WriteOutput(OutputFile file, const std::string& text);

/// Whether a regular file has exactly this content, so that writing it would change nothing.
bool HasContent(const std::filesystem::path& file, const std::string& text);

} // namespace etcdlab
