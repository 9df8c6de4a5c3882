// SPDX-License-Identifier: GPL-2.0-only
// An interned string, for the few names that millions of records repeat.
#pragma once

#include <compare>
#include <concepts>
#include <iosfwd>
#include <string>
#include <string_view>

namespace etcdlab
{

/**
 * A pointer to the only copy of a text, which stays until the program ends. It reads like a constant
 * std::string. Making one from a text takes a lookup, whereas copying and comparing for equality take
 * one instruction.
 */
class Symbol
{
  public:
    Symbol() = default;
    Symbol(std::string_view text);

    Symbol(const std::string& text)
        : Symbol(std::string_view(text))
    {
    }

    Symbol(const char* text)
        : Symbol(std::string_view(text))
    {
    }

    const std::string& Text() const
    {
        return *m_text;
    }

    operator const std::string&() const
    {
        return *m_text;
    }

    operator std::string_view() const
    {
        return *m_text;
    }

    bool empty() const
    {
        return m_text == &EMPTY;
    }

    bool operator==(const Symbol&) const = default;

    template <std::convertible_to<std::string_view> Other>
    bool operator==(const Other& other) const
    {
        return std::string_view(*m_text) == std::string_view(other);
    }

    /// By text, so that no result depends on addresses.
    std::strong_ordering operator<=>(const Symbol& other) const
    {
        return m_text == other.m_text ? std::strong_ordering::equal : *m_text <=> *other.m_text;
    }

  private:
    static const std::string EMPTY;

    const std::string* m_text = &EMPTY;
};

std::ostream& operator<<(std::ostream& out, const Symbol& symbol);

} // namespace etcdlab
