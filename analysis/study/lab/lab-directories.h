// SPDX-License-Identifier: GPL-2.0-only
// What `etcdlab lab` does: hands labs out (hand-out.cc), and marks one student's work or a class'.
#pragma once

#include "analysis/study/batch/simulator.h"
#include "analysis/study/lab/lab.h"

#include <functional>
#include <string>

namespace etcdlab
{

struct LabOptions
{
    std::string labs; //!< the directory of all labs; empty: the shipped ones
    std::string lab;
    std::string directory;
    std::string student;
    std::string names; //!< a file with the names of a class
    bool exam = false;
    std::string word; //!< the teacher's, which is part of the draw
    bool why = false; //!< tell reasons at once
    std::string all;  //!< a directory with one of each student
    std::string csv;
    Simulator simulator;
    /// Makes the page with a student's scenario and task; empty: none is wanted.
    std::function<std::string(const Scenario&, const nlohmann::ordered_json& task)> page;

    /// The directory, or the one that stands for it if none is named.
    std::filesystem::path WorkDirectory(const Lab& of) const;

    /// A command for a lab that works in the current directory with these options.
    std::string Command(const char* what, const Lab& of) const;
};

/// Thrown if a lab's work lacks points. The output already says everything.
struct PointsMissing
{
};

void ListLabs(const LabOptions& options);

/// Make the directory with a lab's task, or one for each name. @throws InputError if there is work in it
void StartLab(const LabOptions& options);

/// Print the marks. @throws PointsMissing, but not for a class
void CheckLab(const LabOptions& options);

} // namespace etcdlab
