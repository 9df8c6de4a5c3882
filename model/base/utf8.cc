// SPDX-License-Identifier: GPL-2.0-only
#include "model/base/utf8.h"

namespace etcdlab
{

namespace
{

/// The length of the character at `i`; 0 if there is no valid one.
std::size_t
SequenceAt(std::string_view text, std::size_t i)
{
    const auto byte = [text](std::size_t k) {
        return k < text.size() ? static_cast<unsigned char>(text[k]) : 0U;
    };
    const unsigned first = byte(i);
    const std::size_t length = first < 0x80   ? 1
                               : first < 0xc2 ? 0
                               : first < 0xe0 ? 2
                               : first < 0xf0 ? 3
                               : first < 0xf5 ? 4
                                              : 0;
    for (std::size_t k = 1; k < length; ++k)
    {
        if ((byte(i + k) & 0xc0) != 0x80)
        {
            return 0;
        }
    }
    const unsigned second = byte(i + 1);
    const bool overlong = (first == 0xe0 && second < 0xa0) || (first == 0xf0 && second < 0x90);
    const bool beyond = (first == 0xed && second > 0x9f) || (first == 0xf4 && second > 0x8f);
    return overlong || beyond ? 0 : length;
}

/// RFC 3629, section 3.
void
AppendCodePoint(std::string& text, unsigned point)
{
    constexpr unsigned FIRST_BITS[] = {0, 0xc0, 0xe0, 0xf0};
    int more = point < 0x80 ? 0 : point < 0x800 ? 1 : point < 0x10000 ? 2 : 3;
    text += static_cast<char>(FIRST_BITS[more] | point >> (6 * more));
    while (more-- > 0)
    {
        text += static_cast<char>(0x80 | (point >> (6 * more) & 0x3f));
    }
}

} // namespace

std::optional<std::size_t>
FirstNotUtf8(std::string_view text)
{
    for (std::size_t i = 0; i < text.size();)
    {
        const auto length = SequenceAt(text, i);
        if (length == 0)
        {
            return i;
        }
        i += length;
    }
    return std::nullopt;
}

std::string
NotUtf8(char byte)
{
    constexpr const char* HEX = "0123456789abcdef";
    const auto value = static_cast<unsigned char>(byte);
    return std::string("not UTF-8: byte 0x") + HEX[value >> 4] + HEX[value & 15];
}

std::string
AsUtf8(std::string bytes)
{
    const std::size_t high = bytes.starts_with("\xff\xfe") ? 1 : 0; // which byte of a unit
    if (high == 0 && !bytes.starts_with("\xfe\xff"))
    {
        bytes.erase(0, bytes.starts_with("\xef\xbb\xbf") ? 3 : 0);
        return bytes;
    }
    const auto unit = [&](std::size_t i) {
        return i + 1 < bytes.size() ? 256U * static_cast<unsigned char>(bytes[i + high]) +
                                          static_cast<unsigned char>(bytes[i + 1 - high])
                                    : 0xd800U; // cut off: half a character
    };
    std::string text;
    text.reserve(bytes.size() / 2);
    for (std::size_t i = 2; i < bytes.size(); i += 2)
    {
        auto point = unit(i);
        if ((point & 0xfc00) == 0xd800 && (unit(i + 2) & 0xfc00) == 0xdc00) // RFC 2781, 2.2
        {
            i += 2;
            point = 0x10000 + ((point & 0x3ff) << 10) + (unit(i) & 0x3ff);
        }
        AppendCodePoint(text, point);
    }
    return text;
}

} // namespace etcdlab
