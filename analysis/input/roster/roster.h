// SPDX-License-Identifier: GPL-2.0-only
// The students of a class, and which of them a name or an ID means.
#pragma once

#include "model/base/table.h"

#include <cstdint>
#include <filesystem>
#include <map>

namespace etcdlab
{

enum class CoursePlatform : std::uint8_t
{
    NONE,
    MOODLE,
    CANVAS
};

struct Student
{
    std::string name;
    std::vector<std::string> ids = {}; //!< What else they may type, such as an email address.
    std::string platformId = {};       //!< The number in the names of their downloaded files.
    TableRow row = {};
};

struct Roster
{
    /// Whose export it is: Moodle's grading worksheet, or Canvas' gradebook.
    CoursePlatform platform = CoursePlatform::NONE;
    TableRow header;                  //!< Empty if it has none.
    std::vector<std::size_t> columns; //!< Those with names and IDs.
    std::vector<Student> students;

    /// A student's cell below a heading; empty if the roster has no such column.
    std::string Cell(const Student& student, const std::string& heading) const;
};

/// Read one name per line, or a table with columns for names or IDs.
/// @throws InputError, also for a line that may or may not be a student
Roster ReadRoster(const std::filesystem::path& file);

/// @param byName whether different IDs are not enough @throws InputError with the lines of both
void RequireDistinctStudents(const std::filesystem::path& file, const Roster& roster, bool byName);

/// An email address, or a word with so many digits in a row that it is no grade or date.
bool LooksLikeId(const std::string& cell);

/// The NameKey of a text, without spaces and punctuation.
std::string CompactName(const std::string& text);

/// Hashes of a typed name or ID: of the exact text, and of a looser spelling. Pages and submissions
/// store them, so they must never change.
std::vector<std::string> StudentKeys(const std::string& typed);

/// Finds students by their IDs and names. The family name may come first or last.
class RosterIndex
{
  public:
    explicit RosterIndex(const Roster& roster);

    /// The position in the roster for each key that only one student has.
    const std::map<std::string, std::size_t>& All() const
    {
        return m_students;
    }

    /// The student of the first key that is known.
    std::optional<std::size_t> Find(const std::vector<std::string>& keys) const;

    /// The student whose numbers were drawn from this key, if that is only one.
    std::optional<std::size_t> FindByVariant(const std::string& variant) const;

    /// Whether a student has a key that is only theirs.
    bool CanFind(std::size_t student) const;

    /// The key from which a class page draws a student's numbers: that of their first ID, or of their
    /// name. It does not depend on their classmates, so that a class can grow.
    const std::string& VariantOf(std::size_t student) const
    {
        return m_variants.at(student);
    }

  private:
    std::map<std::string, std::size_t> m_students;
    std::vector<std::string> m_variants;
};

} // namespace etcdlab
