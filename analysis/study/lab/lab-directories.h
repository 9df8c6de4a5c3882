// SPDX-License-Identifier: GPL-2.0-only
// Assigns labs as directories, and grades one student's work.
#pragma once

#include "analysis/study/batch/simulator.h"
#include "analysis/study/lab/lab.h"

#include <filesystem>
#include <functional>
#include <string>
#include <vector>

namespace etcdlab::study
{

/// A lab as a release handed it out. @param labs as for ReadLabs
Lab LabOfRelease(const std::filesystem::path& labs, const Lab& lab, const std::string& release);

/// A sentence about work without given.json. @param hasStudent whether its student is known
std::string AssumedEdition(const Lab& lab, bool hasStudent);

struct LabOptions
{
    std::string labs; //!< the directory of all labs; empty: the shipped ones
    std::string lab;
    std::string directory;
    std::string student;
    std::string names;     //!< a file with the names of a class
    std::string classPage; //!< The one page to write for them; empty: each gets a directory.
    bool exam = false;
    std::string word; //!< the teacher's, which is part of the draw
    bool why = false; //!< tell reasons at once
    std::string all;  //!< a directory with one of each student
    std::string csv;
    bool json = false;
    Simulator simulator;
    /// Makes the page with a student's scenario and task; empty: none is wanted.
    std::function<std::string(const Scenario&, const nlohmann::ordered_json& task)> page;

    /// The directory, or the one that stands for it if none is named.
    std::filesystem::path WorkDirectory(const Lab& of) const;

    /// A command for a lab that works in the current directory with these options.
    std::string Command(const char* what, const Lab& of) const;
};

struct Assignment
{
    std::string title;
    std::filesystem::path directory; //!< Or the class page.
    std::size_t students = 0;        //!< In the list of names; 0 without one.
    std::size_t made = 0;            //!< How many of them have a new directory.
    std::string checkCommand = {};   //!< Grades them all.
};

/// Make the directory with a lab's task, one for each name, or a class page.
/// @throws InputError if there is work in it
Assignment StartLab(const LabOptions& options);

/// What a student learns in an exam: what is there, and not whether it is right.
struct ExamReceipt
{
    std::size_t questions = 0;
    std::size_t answered = 0;
    std::vector<std::pair<std::string, std::string>> flaws =
        {}; //!< Answers, and why they cannot be read.
    bool hasScenario = false;
};

struct CheckedWork
{
    struct Line
    {
        unsigned points = 0;
        unsigned of = 0;
        std::string what;
        std::string says; //!< The reason, or a question that leads to it.
    };

    std::string title;
    std::optional<ExamReceipt> exam = {}; //!< If it is set, the rest is not.
    std::vector<Line> lines = {};
    unsigned points = 0;
    unsigned of = 0;
    bool asked = false;                    //!< Whether a line has a question instead of its reason.
    std::vector<std::string> assumed = {}; //!< Sentences.
};

/// Grade one student's work. @throws InputError
CheckedWork CheckWork(const LabOptions& options, const Lab& today);

} // namespace etcdlab::study
