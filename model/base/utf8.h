// SPDX-License-Identifier: GPL-2.0-only
// Checks that a text is UTF-8, normalizes it, and converts UTF-16.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace etcdlab
{

/// Where the first byte stands that belongs to no character (RFC 3629); nothing if all do.
std::optional<std::size_t> FirstNotUtf8(std::string_view text);

/// For a message: "not UTF-8: byte 0xe3".
std::string NotUtf8(char byte);

/// A file's text without a byte order mark. UTF-16, which Excel and PowerShell save with such a mark,
/// becomes UTF-8. A damaged character stays damaged, so FirstNotUtf8 finds it.
std::string AsUtf8(std::string bytes);

/// Apply utf8proc's options, such as UTF8PROC_COMPOSE. A text that is not UTF-8 is returned unchanged.
std::string Normalized(std::string_view text, int options);

} // namespace etcdlab
