// SPDX-License-Identifier: GPL-2.0-only
// Random text for tests of quoting.
#pragma once

#include <array>
#include <random>
#include <string>

namespace etcdlab
{

/// Up to seven fragments that mean something to a shell, gnuplot or sbatch. If one of them runs as
/// a command, it creates the file RAN. The text has no slash and no NUL, so it can name a file.
inline std::string
HostileText(unsigned seed)
{
    static constexpr std::array FRAGMENTS = {"\nsystem \"touch RAN\" #",
                                             "\ntouch RAN #",
                                             "`touch RAN`",
                                             "$(touch RAN)",
                                             "<touch RAN;",
                                             "|touch RAN;",
                                             "'",
                                             "''",
                                             "\"",
                                             "\\",
                                             "\n",
                                             "\r\n",
                                             "\t",
                                             "\x7f",
                                             " ",
                                             "#",
                                             "@a",
                                             "%",
                                             "%s%n",
                                             ",",
                                             ";",
                                             "~",
                                             "-",
                                             "=",
                                             "*",
                                             "{",
                                             "7",
                                             "a",
                                             "\u6771"};
    std::mt19937 random(seed);
    std::string text;
    for (unsigned i = 0; i <= seed % 7; ++i)
    {
        text += FRAGMENTS[random() % FRAGMENTS.size()];
    }
    return text;
}

} // namespace etcdlab
