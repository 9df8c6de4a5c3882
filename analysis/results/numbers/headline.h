// SPDX-License-Identifier: GPL-2.0-only
// The answer with which a command and a report begin, and the words that answers share.
#pragma once

#include "model/base/units.h"

#include <cstdint>
#include <string>
#include <vector>

namespace etcdlab
{

struct Headline
{
    std::string sentence; //!< the most important thing that happened
    std::string why = {}; //!< a few short sentences; may be empty

    /// Add a sentence to `why`, unless it is empty.
    void Add(const std::string& more);

    /// For terminals: a line for each of the two.
    std::string Text() const;
};

/// A number with three digits, or all before the point: 0.0256, 2.5, 25.6, 2560.
std::string ThreeDigits(double value);

/// A time as one says it: "0.43 ms", "2.6 ms", "450 ms", "1.6 s", "122 s".
std::string SpokenMs(double milliseconds);
std::string SpokenTime(Duration time);

/// "1 write", "80 writes"
std::string SpokenCount(std::uint64_t count, const std::string& noun);

/// "e1", "e1 and e2", "e1, e2 and e3"
std::string SpokenList(const std::vector<std::string>& words);

/// With a capital letter. Not for texts that begin with a name.
std::string Capitalized(std::string text);

} // namespace etcdlab
