// SPDX-License-Identifier: GPL-2.0-only
// std::from_chars, also with standard libraries that lack it for floating-point numbers.
#pragma once

#include <charconv>
#include <cmath>
#include <concepts>
#include <cstdlib>
#include <string>
#include <string_view>

namespace etcdlab
{

template <std::integral Integer>
std::from_chars_result
FromChars(const char* first, const char* last, Integer& value)
{
    return std::from_chars(first, last, value);
}

inline std::from_chars_result
FromChars(const char* first,
          const char* last,
          double& value,
          std::chars_format format = std::chars_format::general)
{
#if !defined(_LIBCPP_VERSION) || _LIBCPP_VERSION >= 200000
    return std::from_chars(first, last, value, format);
#else
    // libc++ has this overload only since version 20, and Emscripten has an older one.
    // Unlike from_chars, strtod takes blanks and a plus before a number, and hexadecimal digits.
    const char* begin = first != last && *first == '-' ? first + 1 : first;
    const bool word =
        begin != last && std::string_view("iInN").find(*begin) != std::string_view::npos;
    const char* digit = begin != last && *begin == '.' ? begin + 1 : begin;
    if (!word && (digit == last || *digit < '0' || *digit > '9'))
    {
        return {first, std::errc::invalid_argument};
    }
    std::string text(first, last);
    if (!word)
    {
        text =
            text.substr(0, text.find_first_of(format == std::chars_format::fixed ? "xXeE" : "xX"));
    }
    char* end = nullptr;
    const double read = std::strtod(text.c_str(), &end);
    const char* stop = first + (end - text.c_str());
    if (stop == first)
    {
        return {first, std::errc::invalid_argument};
    }
    if (std::isinf(read) && !word)
    {
        return {stop, std::errc::result_out_of_range};
    }
    value = read;
    return {stop, std::errc()};
#endif
}

} // namespace etcdlab
