// SPDX-License-Identifier: GPL-2.0-only
#include "helper/scenario/document.h"

#include "helper/scenario/document-format.h"
#include "helper/scenario/shipped.h"
#include "model/base/file.h"
#include "model/base/json-text.h"
#include "model/base/nearest.h"
#include "model/base/output-file.h"
#include "model/base/utf8.h"

#include <algorithm>
#include <array>
#include <fstream>
#include <set>

namespace etcdlab
{

using nlohmann::json;

const Place&
Document::PlaceOf(std::string_view pointer) const
{
    static const Place unknown{"scenario", {}, "scenario"};
    for (;;)
    {
        const auto found = places.find(std::string(pointer));
        if (found != places.end())
        {
            return found->second;
        }
        if (pointer.empty())
        {
            return unknown;
        }
        pointer = pointer.substr(0, pointer.rfind('/'));
    }
}

Document
Document::At(std::string_view pointer) const
{
    Document part;
    part.value = value.at(nlohmann::json::json_pointer(std::string(pointer)));
    const auto below = std::string(pointer) + "/";
    for (auto it = places.lower_bound(below); it != places.end() && it->first.starts_with(below);
         ++it)
    {
        part.places[it->first.substr(pointer.size())] = it->second;
    }
    part.places[""] = PlaceOf(pointer);
    return part;
}

std::string
Document::FileOf(std::string_view pointer) const
{
    return PlaceOf(pointer).file;
}

std::filesystem::path
Document::FileAt(std::string_view pointer, const std::string& kind) const
{
    const auto& given = value.at(json::json_pointer(std::string(pointer)));
    const auto& raw = PlaceOf(pointer).raw;
    const auto text = raw && !given.is_string() ? *raw : given.get<std::string>();
    const std::filesystem::path file = FileOf(pointer);
    try
    {
        return FileCalled(text, kind, file.parent_path()).lexically_normal();
    }
    catch (const InputError& error)
    {
        Fail(pointer, error.what());
    }
}

void
Document::Note(const std::string& text)
{
    auto& notes = value["reader_notes"];
    if ((notes.is_null() || notes.is_array()) &&
        std::find(notes.begin(), notes.end(), text) == notes.end())
    {
        notes.push_back(text);
    }
}

void
Document::Fail(std::string_view pointer, const InputProblem& problem) const
{
    throw InputError(PlaceOf(pointer).where, std::string(pointer), problem);
}

bool
Gives(const json& object, const char* key)
{
    const auto found = object.find(key);
    return found != object.end() && !found->is_null();
}

std::string
Below(std::string_view pointer, std::string_view key)
{
    std::string below = std::string(pointer) + "/";
    for (const char c : key)
    {
        if (c == '~' || c == '/')
        {
            below += c == '~' ? "~0" : "~1";
        }
        else if (static_cast<unsigned char>(c) < 0x20 || c == 0x7f)
        {
            below += '?'; // a key with control characters is unknown; it only occurs in messages
        }
        else
        {
            below += c;
        }
    }
    return below;
}

std::vector<std::string>
Keys(std::string_view pointer)
{
    std::vector<std::string> keys;
    for (std::size_t i = 0; i < pointer.size(); ++i)
    {
        if (pointer[i] == '/')
        {
            keys.emplace_back();
        }
        else if (pointer[i] == '~' && i + 1 < pointer.size())
        {
            keys.back() += pointer[++i] == '1' ? '/' : '~';
        }
        else
        {
            keys.back() += pointer[i];
        }
    }
    return keys;
}

std::string
Quoted(std::string_view text)
{
    constexpr std::size_t LONGEST = 60;
    const bool cut = text.size() > LONGEST;
    // A cut character leaves bytes that are not UTF-8. The error handler drops them.
    auto quoted = EncodeJson(json(text.substr(0, LONGEST)), {.dropsBytes = true});
    quoted.insert(quoted.size() - 1, cut ? "..." : "");
    return quoted;
}

std::string
Found(const json& value)
{
    switch (value.type())
    {
    case json::value_t::null:
        return "null";
    case json::value_t::boolean:
        return value.get<bool>() ? "true" : "false";
    case json::value_t::string:
        return Quoted(value.get_ref<const std::string&>());
    case json::value_t::array:
        return value.empty() ? "an empty list" : "a list of " + std::to_string(value.size());
    case json::value_t::object:
        return "an object";
    default:
        return "the number " + EncodeJson(value);
    }
}

std::string
Unknown(const std::string& kind, std::string_view name, const std::vector<std::string>& known)
{
    std::string message = "unknown " + kind + " " + Quoted(name);
    const auto nearest = Nearest(name, known);
    auto meant = nearest ? Quoted(*nearest) : "";
    for (const auto& each : known)
    {
        if (!nearest && each.ends_with("_" + std::string(name)))
        {
            meant += (meant.empty() ? "" : " or ") + Quoted(each);
        }
    }
    message += meant.empty() ? "." : ": did you mean " + meant + "?";
    message += known.empty() ? " There are none" : " Known: ";
    std::set<std::string> listed = {""};
    for (const auto& each : known)
    {
        if (listed.insert(each).second)
        {
            message += (listed.size() == 2 ? "" : ", ") + each;
        }
    }
    return message;
}

InputProblem
UnknownKey(const std::string& key, const std::vector<std::string>& known)
{
    return {Unknown("key", key, known), InputProblem::Kind::UNKNOWN_KEY, "", key};
}

namespace
{

/// The size of a pipe or a device only shows while it is read.
std::string
ReadPipe(std::istream& pipe, const std::filesystem::path& path, std::uintmax_t megabytes)
{
    std::string text;
    std::array<char, 1 << 16> buffer{};
    while (pipe.read(buffer.data(), buffer.size()).gcount() > 0)
    {
        text.append(buffer.data(), static_cast<std::size_t>(pipe.gcount()));
        if (text.size() / 1'000'000 > megabytes)
        {
            throw InputError(path.string(),
                             Mismatch("at most " + std::to_string(megabytes) + " MB", "more"));
        }
    }
    return text;
}

} // namespace

std::string
ReadInputFile(const std::filesystem::path& path)
{
    namespace fs = std::filesystem;
    ProtectInput(path);
    std::error_code ignored;
    std::string reason = fs::is_directory(path, ignored) ? "it is a directory" : "no such file";
    if (fs::exists(path, ignored) && !fs::is_directory(path, ignored))
    {
        constexpr std::uintmax_t LARGEST_MB = 100; // twice the largest page of metrics, for UTF-16
        std::error_code unknown;                   // a pipe has no size
        const auto megabytes = fs::file_size(path, unknown) / 1'000'000;
        if (!unknown && megabytes > LARGEST_MB)
        {
            throw InputError(path.string(),
                             Mismatch("at most " + std::to_string(LARGEST_MB) + " MB",
                                      std::to_string(megabytes) + " MB"));
        }
        if (auto pipe = unknown ? std::ifstream(path) : std::ifstream(); pipe.is_open())
        {
            return AsUtf8(ReadPipe(pipe, path, LARGEST_MB));
        }
        try
        {
            return AsUtf8(ReadFile(path));
        }
        catch (const FileError& error)
        {
            throw InputError(error.what());
        }
    }
    std::vector<std::string> names;
    const auto directory = path.parent_path().empty() ? fs::path(".") : path.parent_path();
    for (const auto& entry : fs::directory_iterator(directory, ignored))
    {
        const auto extension = entry.path().extension();
        if ((extension == path.extension() || extension == ".json" || HasYamlExtension(entry)) &&
            entry.is_regular_file(ignored))
        {
            names.push_back(entry.path().filename().string());
        }
    }
    std::sort(names.begin(), names.end()); // directories have no fixed order
    const auto sameStem = std::ranges::find(
        names, path.stem(), [](const std::string& name) { return fs::path(name).stem(); });
    const auto nearest =
        sameStem != names.end() ? *sameStem : Nearest(path.filename().string(), names);
    throw InputError("cannot read " + Quoted(path.string()) + ": " + reason +
                     (nearest ? ", did you mean \"" + *nearest + "\"?" : ""));
}

} // namespace etcdlab
