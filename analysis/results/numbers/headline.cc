// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/numbers/headline.h"

#include "analysis/results/numbers/text.h"

#include <algorithm>
#include <cctype>
#include <cmath>

namespace etcdlab
{

namespace
{

std::string
WithDigits(double value, int digits)
{
    if (value == 0 || !std::isfinite(value))
    {
        return TrimmedNumber(value, 0);
    }
    const auto before = static_cast<int>(std::floor(std::log10(std::abs(value)))) + 1;
    return TrimmedNumber(value, std::clamp(digits - before, 0, 12));
}

} // namespace

void
Headline::Add(const std::string& more)
{
    why += why.empty() || more.empty() ? more : " " + more;
}

std::string
Headline::Text() const
{
    return sentence + "\n" + (why.empty() ? "" : why + "\n");
}

std::string
ThreeDigits(double value)
{
    return WithDigits(value, 3);
}

std::string
SpokenMs(double milliseconds)
{
    return std::round(std::abs(milliseconds)) < 1000 ? WithDigits(milliseconds, 2) + " ms"
                                                     : WithDigits(milliseconds / 1000, 2) + " s";
}

std::string
SpokenTime(Duration time)
{
    return SpokenMs(Milliseconds(time));
}

std::string
SpokenCount(std::uint64_t count, const std::string& noun)
{
    return std::to_string(count) + " " + noun + (count == 1 ? "" : "s");
}

std::string
SpokenList(const std::vector<std::string>& words)
{
    std::string text;
    for (std::size_t i = 0; i < words.size(); ++i)
    {
        text += (i == 0 ? "" : i + 1 == words.size() ? " and " : ", ") + words[i];
    }
    return text;
}

std::string
Capitalized(std::string text)
{
    if (!text.empty())
    {
        text[0] = static_cast<char>(std::toupper(static_cast<unsigned char>(text[0])));
    }
    return text;
}

} // namespace etcdlab
