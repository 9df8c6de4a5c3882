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

    unsigned Points() const;
};

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(ClassRow, student, answers, points, reasons, notes)

struct ClassGrades
{
    Lab lab; //!< As it was handed out.
    std::vector<ClassRow> rows = {};
};

/// Grade all work in `options.all`. Of two rows of a student, one without answers is left out.
/// @throws InputError if the word is missing or wrong
ClassGrades GradeClass(const LabOptions& options, const Lab& today);

} // namespace etcdlab::study
