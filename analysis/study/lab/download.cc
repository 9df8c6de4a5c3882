// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/lab/download.h"

#include "analysis/input/name-key.h"
#include "model/base/errors.h"
#include "model/base/regular-expression.h"

#include <algorithm>
#include <set>

namespace etcdlab::study
{

namespace
{

namespace fs = std::filesystem;

Submitter
SubmitterOf(const fs::path& path)
{
    // mod/assign/classes/downloader.php: a folder, or the beginning of a file's name.
    static const RegularExpression moodle(R"((.*?)_(\d+)_assignsubmission_.*)");
    // lib/content_zipper.rb: the user's ID and the attachment's, or an anonymous ID.
    static const RegularExpression canvas(
        R"((?:(.*?)_)??(LATE_|late_)?(?:(\d+)|anon_[^_]+)_(\d{1,18})_.+)");
    const auto name = path.filename().string();
    if (const auto parts = moodle.Match(name))
    {
        return {(*parts)[1], CoursePlatform::MOODLE, (*parts)[2]};
    }
    if (const auto parts = canvas.Match(name); parts && !is_directory(path))
    {
        return {(*parts)[1],
                CoursePlatform::CANVAS,
                (*parts)[3],
                !(*parts)[2].empty(),
                std::stoull((*parts)[4])};
    }
    return {is_directory(path) ? name : SavedNameOf(path).student};
}

/// In the order of their names, without what archivers and file managers add.
std::set<fs::path>
VisibleIn(const fs::path& directory)
{
    std::error_code unreadable;
    std::set<fs::path> paths(fs::directory_iterator(directory, unreadable), {});
    std::erase_if(paths, [](const fs::path& path) {
        return path.filename().string().starts_with('.') || path.filename() == "__MACOSX";
    });
    return paths;
}

bool
IsNamedByPlatform(const fs::path& path)
{
    return SubmitterOf(path).platform != CoursePlatform::NONE;
}

/// Empty if it can be graded. A teacher's own directories may have only the answers to the default task.
std::string
WhyNotGradable(const fs::path& path, const Submitter& submitter, const Lab& lab)
{
    if (!is_directory(path))
    {
        return WhyNotSavedWork(path, lab);
    }
    return submitter.platform == CoursePlatform::NONE || Submission(path).NamesRelease()
               ? ""
               : "it lacks the assigned task, so add given.json and student.json from the "
                 "student's directory";
}

/// @param outer the submitter of the directory, if it is within a student's folder of Moodle
void
FindUploads(const fs::path& directory,
            const std::optional<Submitter>& outer,
            const Lab& lab,
            Download& download)
{
    for (const auto& path : VisibleIn(directory))
    {
        const auto submitter = outer.value_or(SubmitterOf(path));
        const auto has = [&](const char* name) {
            return exists(path / name) && !WhyNotSavedWork(path / name, lab).empty();
        };
        const bool hasLabFiles = has("answers.json") || has("scenario.json");
        const bool isFolder = is_directory(path) && !is_symlink(path) && !hasLabFiles;
        if (isFolder && submitter.platform != CoursePlatform::NONE)
        {
            FindUploads(path, submitter, lab, download);
        }
        else if (isFolder && std::ranges::any_of(VisibleIn(path), IsNamedByPlatform))
        {
            FindUploads(path, std::nullopt, lab, download);
        }
        else if (const auto why = WhyNotGradable(path, submitter, lab); !why.empty())
        {
            download.notGraded[path] = why;
        }
        else
        {
            download.uploads.push_back({path, submitter, Submission(path).OwnerOrNobody()});
        }
    }
}

/// Platforms change the spelling of names, so theirs count only for work that names no student.
Roster
RosterOfUploads(const std::vector<Upload>& uploads)
{
    std::map<std::string, Student> students;
    Roster roster;
    for (const auto& upload : uploads)
    {
        const auto& by = upload.submitter;
        students.emplace(NameKey(upload.owner.student), Student{upload.owner.student});
        if (by.platform == CoursePlatform::NONE || upload.owner.student.empty())
        {
            students.emplace(NameKey(by.name) + by.platformId, Student{by.name, {}, by.platformId});
        }
    }
    students.erase("");
    for (const auto& [key, student] : students)
    {
        roster.students.push_back(student);
    }
    return roster;
}

/// The grade goes to the submitter, or to the student whom the work names if the submitter is unknown.
/// @param hasIds whether the roster has the IDs of this download, which then overrule the names
/// @return whether the roster has either
bool
MatchToStudent(Upload& upload, const Roster& roster, const RosterIndex& index, bool hasIds)
{
    const auto& by = upload.submitter;
    const auto withId = std::ranges::find(roster.students, by.platformId, &Student::platformId);
    const auto submitter =
        by.platformId.empty() || withId == roster.students.end()
            ? index.Find(StudentKeys(hasIds && !by.platformId.empty() ? "" : by.name))
            : withId - roster.students.begin();
    auto owner = index.FindByVariant(upload.owner.variant);
    if (!owner)
    {
        owner = index.Find(StudentKeys(upload.owner.student));
    }
    upload.student = submitter.value_or(owner.value_or(0));
    upload.confirmed = submitter.has_value();
    upload.takenFrom = owner && *owner != upload.student ? roster.students[*owner].name : "";
    upload.hasUnknownOwner = !owner && !upload.owner.student.empty();
    return submitter || owner;
}

void
AddIdsToNamesakes(std::vector<Student>& students)
{
    const auto all = students;
    for (auto& student : students)
    {
        if (std::ranges::count(all, student.name, &Student::name) > 1)
        {
            student.name +=
                " (" + (student.ids.empty() ? student.platformId : student.ids.front()) + ")";
        }
    }
}

/// Of a student's files, the greatest counts.
auto
PrecedenceOf(const Upload& upload)
{
    return std::tuple(upload.confirmed,
                      upload.owner.savedAt,
                      upload.submitter.attachment,
                      SavedNameOf(upload.path).copy);
}

} // namespace

Download
ReadDownload(const fs::path& directory, const Lab& lab, Roster roster)
{
    Download download;
    FindUploads(directory, std::nullopt, lab, download);
    download.roster =
        roster.students.empty() ? RosterOfUploads(download.uploads) : std::move(roster);
    const RosterIndex index(download.roster);
    auto& students = download.roster.students;
    AddIdsToNamesakes(students);
    const bool hasIds =
        download.roster.platform != CoursePlatform::NONE &&
        std::ranges::any_of(download.uploads, [&students](const auto& each) {
            const auto& id = each.submitter.platformId;
            return !id.empty() && std::ranges::count(students, id, &Student::platformId) > 0;
        });
    for (auto& upload : download.uploads)
    {
        if (!MatchToStudent(upload, download.roster, index, hasIds))
        {
            download.notGraded[upload.path] =
                "neither its path nor its content identifies one student of the class";
        }
    }
    std::ranges::stable_sort(download.uploads, std::greater(), PrecedenceOf);
    std::map<std::size_t, const Upload*> counted;
    for (const auto& upload : download.uploads)
    {
        // A directory from `lab start` may be untouched, so it replaces nothing.
        if (download.notGraded.contains(upload.path) ||
            (is_directory(upload.path) && upload.submitter.platform == CoursePlatform::NONE))
        {
            continue;
        }
        if (const auto* first = counted.emplace(upload.student, &upload).first->second;
            first != &upload)
        {
            download.notGraded[upload.path] = "the work of " + students[upload.student].name +
                                              " is graded from " +
                                              first->path.lexically_relative(directory).string();
        }
    }
    std::erase_if(download.uploads,
                  [&download](const auto& each) { return download.notGraded.contains(each.path); });
    std::ranges::sort(
        download.uploads, {}, [](const auto& each) { return std::tie(each.student, each.path); });
    return download;
}

} // namespace etcdlab::study
