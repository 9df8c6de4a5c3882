// SPDX-License-Identifier: GPL-2.0-only
// The frame of a page, and data in it.
#pragma once

#include <nlohmann/json.hpp>

#include <string>
#include <string_view>
#include <vector>

namespace etcdlab::output
{

/// A page with its style sheet and its scripts in it.
std::string PageFrame(const std::string& title,
                      std::string_view style,
                      const std::string& body,
                      const std::vector<std::string_view>& scripts);

/// The text of a script element with JSON. No text in the data can end the element.
std::string JsonInPage(const nlohmann::ordered_json& data);

} // namespace etcdlab::output
