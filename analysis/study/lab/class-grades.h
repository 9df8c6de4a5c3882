// SPDX-License-Identifier: GPL-2.0-only
// Grades a class, as a table with notes on copied work.
#pragma once

#include "analysis/study/lab/lab-directories.h"
#include "analysis/study/lab/lab.h"

namespace etcdlab::study
{

struct ClassRow
{
    std::string student;
    std::map<std::string, nlohmann::json> answers = {};
    std::vector<unsigned> points = {};     //!< by mark
    std::vector<std::string> reasons = {}; //!< for those that are missing
    std::vector<std::string> notes = {};
};

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(ClassRow, student, answers, points, reasons, notes)

class ClassTable
{
  public:
    /// Of two rows of a student, one without answers is left out. @param lab must outlive this
    ClassTable(const Lab& lab, const std::vector<ClassRow>& rows);

    std::string Text() const;

    /// With the reasons.
    std::string Csv() const;

  private:
    void Add(ClassRow row);
    bool HasCopied(const ClassRow& row, const ClassRow& from) const;

    const Lab& m_lab;
    std::vector<ClassRow> m_rows;
};

/// Print the table of all work in `options.all`. @throws InputError if the word is missing or wrong
void GradeClass(const LabOptions& options, const Lab& today);

} // namespace etcdlab::study
