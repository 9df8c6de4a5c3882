// SPDX-License-Identifier: GPL-2.0-only
// Finds the submissions in a class' directory, which may be a download from Moodle or Canvas.
#pragma once

#include "analysis/input/roster/roster.h"
#include "analysis/study/lab/submission.h"

namespace etcdlab::study
{

/// Who submitted something, according to its path.
struct Submitter
{
    std::string name = {}; //!< Empty if the path has none.
    CoursePlatform platform = CoursePlatform::NONE;
    std::string platformId = {};
    bool late = false;
    std::uint64_t attachment = 0; //!< Canvas numbers the uploads in their order.
};

struct Upload
{
    std::filesystem::path path;
    Submitter submitter;
    Owner owner;             //!< Empty if it cannot be read.
    std::size_t student = 0; //!< The position in the roster of the student whose grade it decides.
    bool confirmed = false;  //!< Whether the submitter is known to be that student.
    std::string takenFrom = {};   //!< The student to whom it was assigned, if that is another one.
    bool hasUnknownOwner = false; //!< Whether it names a student whom the roster does not identify.
};

struct Download
{
    Roster roster;
    std::vector<Upload> uploads = {};
    std::map<std::filesystem::path, std::string> notGraded = {}; //!< With the reason.
};

/// Match the submissions to students. Of the files of one student, the latest counts.
/// @param roster if it is empty, the class consists of those whom the submissions name
Download ReadDownload(const std::filesystem::path& directory, const Lab& lab, Roster roster);

} // namespace etcdlab::study
