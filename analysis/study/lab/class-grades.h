// SPDX-License-Identifier: GPL-2.0-only
// Grades a class, as a table with notes on copied work.
#pragma once

#include "analysis/input/roster/roster.h"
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
    std::size_t position = 0; //!< In the roster.
    std::string file = {};
    bool late = false;

    unsigned Points() const;
};

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(ClassRow, answers, points, reasons, notes)

struct ClassGrades
{
    Lab lab; //!< As it was handed out.
    std::vector<ClassRow> rows = {};
    Roster roster = {};
    std::vector<std::string> missing = {}; //!< The students of a given roster who have no row.
    std::map<std::string, std::string> notGraded = {}; //!< Files, with the reason.
    std::vector<std::string> assumed = {};             //!< Sentences.
};

/// Grade all work in `options.all`. Of two rows of a student, one without answers is left out.
/// @throws InputError if the word is missing or wrong
ClassGrades GradeClass(const LabOptions& options, const Lab& today);

} // namespace etcdlab::study
