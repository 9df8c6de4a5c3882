// SPDX-License-Identifier: GPL-2.0-only
// The errors that end a command, each with its exit code. FileError is in file.h.
#pragma once

#include <stdexcept>
#include <string>
#include <utility>

namespace etcdlab
{

/// What is wrong with an input. Code decides by `kind`, never by the wording of `reason`.
struct InputProblem
{
    enum class Kind
    {
        OTHER,        //!< There is only the reason.
        MISMATCH,     //!< Something else was expected than was found.
        NOT_A_STRING, //!< The same, where a JSON string was expected.
        UNKNOWN_KEY,  //!< `found` is the key.
        CONFLICT      //!< `found` describes stored results that do not fit the input.
    };

    // Implicit, so that a sentence can stand for a problem.
    InputProblem(std::string sentence,
                 Kind itsKind = Kind::OTHER,
                 std::string wanted = "",
                 std::string given = "")
        : reason(std::move(sentence)),
          kind(itsKind),
          expected(std::move(wanted)),
          found(std::move(given))
    {
    }

    InputProblem(const char* sentence)
        : reason(sentence)
    {
    }

    std::string reason; //!< For people.
    Kind kind = Kind::OTHER;
    std::string expected;
    std::string found;
};

/// "expected EXPECTED, found FOUND"
InputProblem Mismatch(const std::string& expected,
                      const std::string& found,
                      InputProblem::Kind kind = InputProblem::Kind::MISMATCH);

/**
 * The user's input is invalid. Exit code 2. The message is one line with the place, the JSON
 * pointer and the reason, as far as there are any:
 *
 *     mine.json:7: /member/heartbeat_interval: 250 has no unit: add one of ns, us, ms, s, m, h
 */
class InputError : public std::runtime_error
{
  public:
    explicit InputError(const InputProblem& problem);
    InputError(const std::string& place, const InputProblem& problem);
    InputError(const std::string& place, const std::string& pointer, const InputProblem& problem);

    /// "mine.json:7", "--set leader=e2" or "--operation"; may be empty.
    const std::string& Where() const
    {
        return m_place;
    }

    /// The JSON pointer of the value; empty for a whole document, and for other input than JSON.
    const std::string& Pointer() const
    {
        return m_pointer;
    }

    const InputProblem& Problem() const
    {
        return m_problem;
    }

  private:
    std::string m_place;
    std::string m_pointer;
    InputProblem m_problem;
};

/// A run could not be finished. The message says why and what may help. Exit code 1.
class RunError : public std::runtime_error
{
  public:
    using std::runtime_error::runtime_error;
};

/// A run broke a promise of Raft, or of etcd to its clients. Exit code 3.
class Violation : public std::runtime_error
{
  public:
    /// @param evidence what was found, and the faults at the time; several lines, or empty
    explicit Violation(const std::string& what, std::string evidence = "")
        : std::runtime_error(what),
          m_evidence(std::move(evidence))
    {
    }

    const std::string& Evidence() const
    {
        return m_evidence;
    }

  private:
    std::string m_evidence;
};

} // namespace etcdlab
