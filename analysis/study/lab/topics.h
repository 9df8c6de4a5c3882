// SPDX-License-Identifier: GPL-2.0-only
// What you need to know before the labs: short texts, from scenarios/labs/topics.json.
#pragma once

#include <nlohmann/json.hpp>

#include <string>
#include <vector>

namespace etcdlab
{

/// All topics, as the page takes them (explore/page/lessons/topics.ts).
nlohmann::ordered_json ReadTopics();

std::vector<std::string> TopicNames();

/// Some topics as Markdown, in the order of the course.
std::string TopicsText(const std::vector<std::string>& names);

} // namespace etcdlab
