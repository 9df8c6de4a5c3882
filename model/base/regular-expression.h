// SPDX-License-Identifier: GPL-2.0-only
// Regular expressions.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace etcdlab
{

/**
 * A std::regex, with ECMAScript's syntax. Use this class instead, because each folder that uses
 * std::regex compiles its parser and matcher again, which takes several seconds.
 */
class RegularExpression
{
  public:
    enum class Case : std::uint8_t
    {
        EXACT,
        IGNORED,
    };

    /// The whole match, and then each group. A group that took no part in the match is empty.
    using Groups = std::vector<std::string>;

    explicit RegularExpression(const char* pattern, Case letters = Case::EXACT);

    /// @return nothing unless the whole text matches
    std::optional<Groups> Match(const std::string& text) const;

    /// @return the first match within the text, if there is one
    std::optional<Groups> Search(const std::string& text) const;

    std::string ReplaceAll(const std::string& text, const char* replacement) const;

  private:
    struct Compiled;
    std::shared_ptr<const Compiled> m_compiled;
};

} // namespace etcdlab
