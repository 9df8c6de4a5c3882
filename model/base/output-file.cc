// SPDX-License-Identifier: GPL-2.0-only
#include "model/base/output-file.h"

#include "model/base/deferred-signals.h"
#include "model/base/file.h"
#include "model/base/regular-expression.h"

#include <algorithm>
#include <fstream>
#include <list>
#include <set>

namespace etcdlab
{

namespace
{

namespace fs = std::filesystem;

struct CommandFiles
{
    std::set<fs::path> inputs;
    bool mayOverwrite = false;
};

CommandFiles&
ThisCommand()
{
    static CommandFiles command;
    return command;
}

bool
IsInput(const fs::path& file)
{
    return std::ranges::any_of(ThisCommand().inputs, [&file](const fs::path& input) {
        std::error_code missing;
        return fs::equivalent(file, input, missing);
    });
}

/// The file that a symbolic link leads to, so that the link stays.
fs::path
LinkTarget(const fs::path& path)
{
    std::error_code error;
    const auto target = fs::is_symlink(path, error) ? fs::canonical(path, error) : path;
    return error ? path : target;
}

void
EnforceRule(const OutputFile& file)
{
    const auto name = file.path.string();
    std::error_code missing;
    const auto status = fs::status(file.path, missing);
    if (!fs::exists(status))
    {
        return;
    }
    if (!fs::is_regular_file(status))
    {
        throw InputError(name, "this is not a regular file: choose another destination");
    }
    if (IsInput(file.path))
    {
        throw InputError(name,
                         "this file is an input of the command, which never writes to its inputs: "
                         "choose another destination");
    }
    if (!ThisCommand().mayOverwrite && !fs::is_empty(file.path) && !file.isGenerated(file.path))
    {
        throw FileInTheWay(name,
                           "this file exists, and may contain your own work: choose "
                           "another destination");
    }
}

/// Creates no directory, because it could not be removed again while another process is about to
/// use it.
void
TryWriting(const fs::path& path)
{
    auto folder = path.parent_path();
    std::error_code missing;
    while (folder.has_relative_path() && !fs::exists(fs::symlink_status(folder, missing)))
    {
        folder = folder.parent_path();
    }
    PendingFile(path, folder).Write("\n"); // A full disk still takes an empty file.
}

void
CreateFolderOf(const fs::path& file)
{
    std::error_code error;
    if (file.has_parent_path() && !fs::create_directories(file.parent_path(), error) && error)
    {
        throw FileError(file.parent_path(), "cannot be created: " + error.message());
    }
}

void
RemoveGenerated(const std::vector<OutputFile>& files)
{
    std::vector<fs::path> generated; // All are judged first, because a kind may look at the others.
    for (const auto& [path, isGenerated, text] : files)
    {
        if (std::error_code missing;
            fs::is_regular_file(path, missing) && !IsInput(path) && isGenerated(path))
        {
            generated.push_back(text ? LinkTarget(path) : path);
        }
    }
    for (const auto& path : generated)
    {
        if (std::error_code error; !fs::remove(path, error) && error)
        {
            throw FileError(path, "cannot be replaced: " + error.message());
        }
    }
}

} // namespace

OutputKind
BeginsWith(const std::string& pattern)
{
    return [anchored = "^(?:" + pattern + ")"](const fs::path& file) {
        constexpr std::streamsize BYTES = 4096;
        std::string beginning(BYTES, '\0');
        std::ifstream stream(file, std::ios::binary);
        beginning.resize(static_cast<std::size_t>(stream.read(beginning.data(), BYTES).gcount()));
        return RegularExpression(anchored.c_str()).Search(beginning).has_value();
    };
}

bool
EditedByPeople(const fs::path& /*file*/)
{
    return false;
}

void
ProtectInput(const fs::path& file)
{
    std::error_code ignored;
    ThisCommand().inputs.insert(fs::absolute(file, ignored));
}

void
AllowOverwriting()
{
    ThisCommand().mayOverwrite = true;
}

void
CheckOutputs(const std::vector<OutputFile>& files)
{
    std::set<fs::path> taken;
    for (const auto& file : files)
    {
        if (file.path.empty())
        {
            continue;
        }
        EnforceRule(file);
        TryWriting(LinkTarget(file.path));
        if (!taken.insert(fs::weakly_canonical(fs::absolute(file.path))).second)
        {
            throw InputError(file.path.string(),
                             "two outputs have this destination: choose another one for either");
        }
    }
}

void
WriteOutputs(const std::vector<OutputFile>& files)
{
    const DeferredSignals deferred({SIGINT, SIGTERM, SIGHUP, SIGXFSZ});
    std::list<PendingFile> pending; // in reverse order
    for (const auto& file : files)
    {
        if (!file.path.empty() && file.text)
        {
            EnforceRule(file);
            CreateFolderOf(file.path);
            pending.emplace_front(LinkTarget(file.path)).Write(file.text());
        }
    }
    if (files.size() > 1) // A rename replaces a single file in one step.
    {
        RemoveGenerated(files);
    }
    for (auto& file : pending)
    {
        file.Commit();
    }
}

void
WriteOutput(OutputFile file, const std::string& text)
{
    file.text = [&text] { return text; };
    WriteOutputs({file});
}

bool
HasContent(const fs::path& file, const std::string& text)
{
    std::error_code notRegular;
    return fs::file_size(file, notRegular) == text.size() && ReadFile(file) == text;
}

} // namespace etcdlab
