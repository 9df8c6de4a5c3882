// SPDX-License-Identifier: GPL-2.0-only
#include "helper/scenario/shipped.h"

#include "helper/scenario/document.h"
#include "model/base/nearest.h"

namespace etcdlab
{

namespace fs = std::filesystem;

fs::path&
ShippedDirectoryOfLibrary()
{
#ifdef ETCDLAB_NS3_MODULE
    static fs::path directory = ETCDLAB_SOURCE_DIR "/scenarios";
#else
    static fs::path directory;
#endif
    return directory;
}

fs::path
ShippedDirectory()
{
    const auto program = fs::read_symlink("/proc/self/exe").parent_path();
    const auto beside = program / "share/etcdlab";
    const auto above = program.parent_path() / "share/etcdlab";
    for (const auto& directory : {beside, above, ShippedDirectoryOfLibrary()})
    {
        if (fs::is_directory(directory))
        {
            return fs::canonical(directory);
        }
    }
    throw InputError("the built-in files of etcdlab are missing: expected them in " +
                     beside.string() + " or " + above.string() +
                     ". Link to the program instead of copying it, or install it again");
}

std::map<std::string, fs::path>
ShippedFiles(const std::string& kind)
{
    std::map<std::string, fs::path> files;
    const auto directory = ShippedDirectory() / (kind == "scenario" ? "" : kind + "s");
    for (const auto& entry : fs::directory_iterator(directory))
    {
        const auto name = entry.path().stem().string();
        const auto type = entry.path().extension();
        const bool isSchema = name.ends_with(".schema");
        if ((type == ".json" && !isSchema) || type == ".csv")
        {
            files.emplace(name, entry.path());
        }
    }
    return files;
}

fs::path
FileCalled(const std::string& text, const std::string& kind, const fs::path& directory)
{
    const auto path = directory / text;
    std::error_code ignored;
    if (text.find_first_of("/.") != std::string::npos ||
        (fs::exists(path, ignored) && !fs::is_directory(path, ignored)))
    {
        return path;
    }
    const auto files = ShippedFiles(kind);
    if (const auto found = files.find(text); found != files.end())
    {
        return found->second; // also inside results/, where a directory has its name
    }
    if (fs::is_directory(path, ignored))
    {
        return path;
    }
    std::vector<std::string> names;
    std::string list;
    for (const auto& [name, file] : files)
    {
        names.push_back(name);
        list += (list.empty() ? "" : ", ") + name;
    }
    auto meant = Nearest(text, names);
    for (const char* extension : {".yml", ".yaml", ".json"})
    {
        meant = fs::exists(path.string() + extension, ignored) ? text + extension : meant;
    }
    throw InputError("no file or built-in " + kind + " is called " + Quoted(text) +
                     (meant ? ": did you mean \"" + *meant + "\"?" : ". Built-in: " + list));
}

} // namespace etcdlab
