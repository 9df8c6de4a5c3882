// SPDX-License-Identifier: GPL-2.0-only
// std::from_chars, also in the web engine: Emscripten's libc++ lacks it for floating-point numbers.
// fast_float cannot serve everywhere, because Debian 12's version does not report a number out of range.
#pragma once

#ifdef __EMSCRIPTEN__
#include <fast_float/fast_float.h>
#else
#include <charconv>
#endif
#include <optional>
#include <string_view>

namespace etcdlab
{

template <class Number>
auto
FromChars(const char* first, const char* last, Number& value)
{
#ifdef __EMSCRIPTEN__
    auto read = value; // fast_float also stores a number that is out of range
    const auto result = fast_float::from_chars(first, last, read);
    if (result.ec == std::errc())
    {
        value = read;
    }
    return result;
#else
    return std::from_chars(first, last, value);
#endif
}

/// Nothing if the text has more than a number, or if the number does not fit the type.
template <class Number>
std::optional<Number>
NumberFromText(std::string_view text)
{
    Number value{};
    const auto [end, error] = FromChars(text.data(), text.data() + text.size(), value);
    const bool isWhole = error == std::errc() && end == text.data() + text.size();
    return isWhole ? std::optional(value) : std::nullopt;
}

} // namespace etcdlab
