// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/lab/topics.h"

#include "helper/scenario/shipped.h"
#include "model/base/contains.h"
#include "model/base/file.h"

namespace etcdlab
{

nlohmann::ordered_json
ReadTopics()
{
    return nlohmann::ordered_json::parse(ReadFile(ShippedDirectory() / "labs" / "topics.json"));
}

std::vector<std::string>
TopicNames()
{
    std::vector<std::string> names;
    for (const auto& topic : ReadTopics())
    {
        names.push_back(topic.at("name"));
    }
    return names;
}

std::string
TopicsText(const std::vector<std::string>& names)
{
    std::string text =
        "# What you need to know\nThe page of etcdlab has these texts beside a moving picture.\n";
    for (const auto& topic : ReadTopics())
    {
        if (!Contains(names, topic.at("name").get<std::string>()))
        {
            continue;
        }
        text += "\n## " + topic.at("title").get<std::string>() + "\n";
        for (const auto& paragraph : topic.at("text"))
        {
            text += paragraph.get<std::string>() + "\n\n";
        }
        for (const auto& [title, address] : topic.at("sources").items())
        {
            text += "- [" + title + "](" + address.get<std::string>() + ")\n";
        }
    }
    return text;
}

} // namespace etcdlab
