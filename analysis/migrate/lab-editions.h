// SPDX-License-Identifier: GPL-2.0-only
// Finds a lab as an earlier release assigned it, so that old work gets the same grades.
//
// A directory of labs may have folders with a release's number. Such a folder keeps the labs of that
// release, and of those before it, that have changed since.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace etcdlab
{

struct LabEdition
{
    std::filesystem::path file;        //!< Its lab.json; empty if the lab has not changed since.
    std::vector<std::string> settings; //!< They select the defaults of the release.
    bool countsFailures = true;        //!< Whether failed requests count in latencies.
};

/// @param labs the directory of all labs
LabEdition FindLabEdition(const std::filesystem::path& labs,
                          const std::string& name,
                          const std::string& release);

/// The release that a student's directory names or implies; empty if it does neither. @throws InputError
std::string ReleaseOfWork(const std::filesystem::path& directory);

/// Teachers copy built-in labs. A copy from an earlier release needs that release's defaults.
/// @return the latest release with such a lab; empty if it is this one, or if there is none
std::string ReleaseOfCopy(const std::filesystem::path& builtInLabs,
                          const std::string& name,
                          const std::filesystem::path& copy);

} // namespace etcdlab
