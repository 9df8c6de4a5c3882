// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/lab/editions.h"

#include "analysis/study/lab/labs.h"
#include "helper/scenario/document.h"
#include "helper/scenario/older-defaults.h"
#include "model/base/errors.h"
#include "model/base/versions.h"

#include <map>

namespace etcdlab
{

std::string
ReleaseOfWork(const std::filesystem::path& directory)
{
    using Pointer = nlohmann::json::json_pointer;
    try
    {
        const auto given = ParseDocument(ReadInputFile(directory / "given.json"), "").value;
        if (given.contains("defaults") && given["defaults"].is_string())
        {
            const auto named = given["defaults"].get<std::string>();
            return ReleaseIn(named) ? named : ETCDLAB_VERSION;
        }
        // Before 0.5.0 it names no release. Processors have had profiles since 0.4.0.
        if (given.contains(Pointer("/member/cpu/cores")))
        {
            return given.contains(Pointer("/member/cpu/profile")) ? "0.4.0" : "0.1.0";
        }
    }
    catch (const InputError&)
    {
        // The marks name what is wrong with the file, if they need it.
    }
    return ETCDLAB_VERSION;
}

Lab
LabOfRelease(const std::filesystem::path& labs, const Lab& lab, const std::string& release)
{
    std::map<Release, std::filesystem::path> editions;
    for (const auto& entry : std::filesystem::directory_iterator(LabsDirectory(labs)))
    {
        const auto last = ReleaseIn(entry.path().filename().string());
        const auto file = entry.path() / lab.name / "lab.json";
        if (last && std::filesystem::exists(file))
        {
            editions[*last] = file;
        }
    }
    const auto handedOutBy = ReleaseIn(release).value();
    const auto edition = editions.lower_bound(handedOutBy);
    auto handedOut =
        edition == editions.end() ? lab : ReadLab(ReadInputFile(edition->second), edition->second);
    handedOut.settings = SettingsOfRelease(release);
    handedOut.countsFailures = handedOutBy >= Release{0, 4, 0};
    return handedOut;
}

} // namespace etcdlab
