// SPDX-License-Identifier: GPL-2.0-only
// What `etcdlab lab` prints, and the CSV file with the grades of a class.
#pragma once

#include "analysis/report/parts.h"
#include "analysis/study/lab/class-grades.h"

#include <string>
#include <vector>

namespace etcdlab::report
{

Document LabsDocument(const std::vector<study::Lab>& labs);

/// @param withPage whether the task is also a web page
Document AssignmentDocument(const study::Assignment& assignment, bool withPage);

Document CheckedWorkDocument(const study::CheckedWork& work);

Document ClassDocument(const study::ClassGrades& grades);

/// With the reasons.
std::string ClassCsv(const study::ClassGrades& grades);

} // namespace etcdlab::report
