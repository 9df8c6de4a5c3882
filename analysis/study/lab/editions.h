// SPDX-License-Identifier: GPL-2.0-only
// Finds a lab as it was handed out. Its text and the program's defaults may have changed since.
#pragma once

#include "analysis/study/lab/lab.h"

#include <filesystem>
#include <string>

namespace etcdlab
{

/// The release that handed out a student's directory; this one if the directory does not tell.
std::string ReleaseOfWork(const std::filesystem::path& directory);

/**
 * A lab as a release handed it out. A directory of labs may have folders with a release's number.
 * Such a folder keeps the labs of that release, and of those before it, that have changed since.
 *
 * @param labs as for ReadLabs
 */
Lab LabOfRelease(const std::filesystem::path& labs, const Lab& lab, const std::string& release);

} // namespace etcdlab
