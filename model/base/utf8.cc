// SPDX-License-Identifier: GPL-2.0-only
#include "model/base/utf8.h"

#include <boost/nowide/utf/utf.hpp>

#include <cstdlib>
#include <fmt/core.h>
#include <iterator>
#include <memory>
#include <utf8proc.h>

namespace etcdlab
{

namespace utf = boost::nowide::utf;

std::optional<std::size_t>
FirstNotUtf8(std::string_view text)
{
    for (auto next = text.begin(); next != text.end();)
    {
        const auto at = static_cast<std::size_t>(next - text.begin());
        if (!utf::is_valid_codepoint(utf::utf_traits<char>::decode(next, text.end())))
        {
            return at;
        }
    }
    return std::nullopt;
}

std::string
NotUtf8(char byte)
{
    return fmt::format("not UTF-8: byte {:#04x}", static_cast<unsigned char>(byte));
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
    constexpr char16_t DAMAGED = 0xd800; // half a character
    std::u16string units;
    for (std::size_t i = 2; i + 1 < bytes.size(); i += 2)
    {
        units += static_cast<char16_t>(256 * static_cast<unsigned char>(bytes[i + high]) +
                                       static_cast<unsigned char>(bytes[i + 1 - high]));
    }
    units.append(bytes.size() % 2, DAMAGED);
    std::string text;
    for (auto next = units.begin(); next != units.end();)
    {
        const auto point = utf::utf_traits<char16_t>::decode(next, units.end());
        utf::utf_traits<char>::encode(utf::is_valid_codepoint(point) ? point : DAMAGED,
                                      std::back_inserter(text));
    }
    return text;
}

std::string
Normalized(std::string_view text, int options)
{
    utf8proc_uint8_t* mapped = nullptr;
    const auto length = utf8proc_map(reinterpret_cast<const utf8proc_uint8_t*>(text.data()),
                                     std::ssize(text),
                                     &mapped,
                                     static_cast<utf8proc_option_t>(options));
    const std::unique_ptr<utf8proc_uint8_t, decltype(&std::free)> owned(mapped, &std::free);
    return length < 0 ? std::string(text) : std::string(mapped, mapped + length);
}

} // namespace etcdlab
