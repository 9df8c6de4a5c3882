// SPDX-License-Identifier: GPL-2.0-only
// What `etcdlab lab` does: hands labs out as directories, and marks one of them or a class'.
#pragma once

#include "analysis/results/simulation.h"

#include <string>

namespace etcdlab
{

struct LabOptions
{
    std::string labs; //!< the directory of all labs; empty: the shipped ones
    std::string lab;
    std::string directory;
    std::string student;
    bool exam = false;
    std::string all; //!< a directory with one of each student
    std::string csv;
    Simulation simulate;
};

/// Thrown if a lab's work lacks points. The output already says everything.
struct PointsMissing
{
};

void ListLabs(const LabOptions& options);

/// Make the directory with a lab's task. @throws InputError if there is work in it
void StartLab(const LabOptions& options);

/// Print the marks. @throws PointsMissing, but not for a class
void CheckLab(const LabOptions& options);

} // namespace etcdlab
