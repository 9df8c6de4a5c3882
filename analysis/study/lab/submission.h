// SPDX-License-Identifier: GPL-2.0-only
// A student's work: a lab's directory, or the file that the page has saved.
#pragma once

#include "analysis/study/lab/labs.h"

namespace etcdlab::study
{

/// To whom a task was given out, and how. student.json has it, and so has the page's file.
struct Owner
{
    std::string student;
    bool exam = false;
    std::string seal = {}; //!< tells whether a word is the teacher's; empty: there is no word
};

/// What a student's numbers are drawn from. With a word, the form of his name does not count.
std::string DrawnFrom(const std::string& student, const std::string& word);

/// See Owner::seal. It does not tell the word.
std::string ChecksumOf(const Lab& lab, const std::string& student, const std::string& word);

nlohmann::ordered_json OwnerJson(const Owner& owner);

class Submission
{
  public:
    /// @param path a directory, or a file that the page has saved. Such a file in a directory counts
    ///        in place of the directory's own files
    explicit Submission(const std::filesystem::path& path);

    /// The work in a class' directory, by name. Of a student's saved files only the last counts.
    static std::vector<Submission> AllIn(const std::filesystem::path& directory);

    /// Whose work it is, by the name of the directory or file.
    const std::string& Name() const
    {
        return m_name;
    }

    /// The release that handed it out (ReleaseOfWork).
    std::string Release() const;

    // These throw InputError.
    Owner GivenTo() const;
    std::string Answers(const Lab& lab) const;
    Scenario OwnScenario(const Lab& lab) const;
    /// What given.json says now, or the page's scenario if the lab takes one; else nothing.
    std::optional<Scenario> Given(const Lab& lab) const;

    std::vector<StudentsLab::Line> GradedBy(StudentsLab& marker, const Lab& lab) const;

  private:
    std::string m_name;
    std::filesystem::path m_directory;
    std::filesystem::path m_saved; //!< the page's file; empty: there is none
};

} // namespace etcdlab::study
