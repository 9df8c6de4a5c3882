// SPDX-License-Identifier: GPL-2.0-only
#include "model/base/errors.h"

namespace etcdlab
{

InputProblem
Mismatch(const std::string& expected, const std::string& found, InputProblem::Kind kind)
{
    return {"expected " + expected + ", found " + found, kind, expected, found};
}

InputError::InputError(const InputProblem& problem)
    : InputError("", "", problem)
{
}

InputError::InputError(const std::string& place, const InputProblem& problem)
    : InputError(place, "", problem)
{
}

InputError::InputError(const std::string& place,
                       const std::string& pointer,
                       const InputProblem& problem)
    : std::runtime_error((place.empty() ? "" : place + ": ") +
                         (pointer.empty() ? "" : pointer + ": ") + problem.reason),
      m_place(place),
      m_pointer(pointer),
      m_problem(problem)
{
}

} // namespace etcdlab
