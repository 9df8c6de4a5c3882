// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/import/yaml-config.h"

#include "analysis/input/line-scan.h"
#include "analysis/output/text.h"
#include "analysis/real/import/installer-config.h"
#include "helper/scenario/document-format.h"
#include "model/base/json-text.h"

#include <algorithm>
#include <sstream>

namespace etcdlab::real
{

namespace
{

struct YamlDocument
{
    std::vector<InputLine> lines; //!< Without the empty ones.
    Document parsed;              //!< Its value is null if the lines are not valid YAML.
};

YamlDocument
ParseYamlLines(std::vector<InputLine> lines)
{
    std::string text;
    for (const auto& line : lines)
    {
        text += line.text + "\n";
    }
    YamlDocument document{std::move(lines), {}};
    try
    {
        document.parsed = ParseDocument(text, "configuration.yaml");
    }
    catch (const InputError&)
    {
        document.parsed.value = nullptr;
    }
    return document;
}

scan::Text
WithoutYamlComment(const InputLine& line)
{
    return scan::Trimmed(scan::Until(line.text, "#"));
}

/// Splits at "---" and at Markdown's code fences. One that is indented more than its document belongs
/// to an embedded file.
std::vector<YamlDocument>
SplitYamlDocuments(const std::vector<InputLine>& lines)
{
    const auto indent = [](const InputLine& line) { return line.text.find_first_not_of(' '); };
    std::vector<YamlDocument> documents;
    std::vector<InputLine> current;
    for (const auto& line : lines)
    {
        const auto text = WithoutYamlComment(line);
        if ((text == "---" || text.starts_with("```")) &&
            (current.empty() || indent(line) <= indent(current.front())))
        {
            documents.push_back(ParseYamlLines(std::exchange(current, {})));
        }
        else if (!line.taken)
        {
            current.push_back(line);
        }
    }
    documents.push_back(ParseYamlLines(std::move(current)));
    return documents;
}

/// Its kind, or else where it begins. Empty if it has only comments.
std::string
YamlDocumentName(const YamlDocument& document)
{
    const auto& value = document.parsed.value;
    if (value.contains("kind") && value["kind"].is_string())
    {
        return value["kind"].get<std::string>();
    }
    for (const auto& line : document.lines)
    {
        if (!WithoutYamlComment(line).empty())
        {
            return fmt::format("the one at line {}", line.number);
        }
    }
    return "";
}

/// Whether a line configures kube-vip, or the virtual IP that is built into Talos.
bool
MentionsVirtualIp(const InputLine& line)
{
    const auto text = WithoutYamlComment(line);
    return scan::Has(text, "kube-vip") || scan::Has(text, "vip:") || scan::Has(text, "VIPConfig");
}

/// @param read the document that is an installer's
/// @param paths those in it that were not read
void
ReportUnreadYaml(const std::vector<YamlDocument>& documents,
                 const YamlDocument& read,
                 std::vector<std::string> paths,
                 InputReport& report)
{
    std::set<std::string> others;
    bool hasVirtualIp = false;
    for (const auto& document : documents)
    {
        hasVirtualIp = hasVirtualIp || std::ranges::any_of(document.lines, MentionsVirtualIp);
        if (&document != &read)
        {
            others.insert(YamlDocumentName(document));
        }
    }
    others.erase("");
    if (hasVirtualIp)
    {
        report.skipped.emplace_back(
            "the virtual IP; to simulate it, set kubernetes.load_balancer.type to virtual-ip, "
            "and its failover time as kubernetes.load_balancer.takeover");
    }
    if (constexpr std::size_t MAX_PATHS = 60; paths.size() > MAX_PATHS)
    {
        const auto more = paths.size() - MAX_PATHS;
        paths.resize(MAX_PATHS);
        paths.push_back(fmt::format("and {} more", more));
    }
    if (!paths.empty())
    {
        report.skipped.push_back("keys that are not read: " + output::Join(paths, ", "));
    }
    if (!others.empty())
    {
        report.skipped.push_back("other documents: " + output::Join(others, ", "));
    }
}

class YamlFlattener
{
  public:
    std::vector<InputLine> flat;
    std::vector<ListedMember> external;

    void AddDocument(const YamlDocument& document)
    {
        if (!document.parsed.value.is_structured())
        {
            Keep(document.lines);
            return;
        }
        const auto begin = std::ssize(flat);
        Add(document.parsed, document.parsed.value, "", "", document.lines);
        std::ranges::stable_sort(flat.begin() + begin, flat.end(), {}, &InputLine::number);
    }

    /// Adds the flags of the first document that is an installer's. @return whether there is one
    bool AddInstallerConfig(std::vector<YamlDocument>& documents,
                            EtcdSettings& settings,
                            InputReport& report)
    {
        for (auto& document : documents)
        {
            if (const auto config = ReadInstallerConfig(document.parsed, settings, report))
            {
                for (const auto& [pointer, name] : config->flags)
                {
                    const auto& value =
                        document.parsed.value.at(nlohmann::json::json_pointer(pointer));
                    Add(document.parsed, value, pointer, name, document.lines);
                }
                ReportUnreadYaml(documents, document, config->unread, report);
                return true;
            }
        }
        return false;
    }

  private:
    void Keep(const std::vector<InputLine>& lines)
    {
        flat.insert(flat.end(), lines.begin(), lines.end());
    }

    /// @param key empty for an item of a list
    void Add(const Document& document,
             const nlohmann::json& value,
             const std::string& at,
             const std::string& key,
             const std::vector<InputLine>& lines)
    {
        const auto& place = document.PlaceOf(at);
        const auto number =
            lines.at(std::clamp<std::size_t>(place.line, 1, lines.size()) - 1).number;
        if (value.contains("name") && value["name"].is_string() && value.contains("value"))
        {
            Add(document,
                value["value"],
                Below(at, "value"),
                value["name"].get<std::string>(),
                lines);
            return;
        }
        if (value.is_structured())
        {
            flat.push_back({number, key.empty() ? "" : key + ":"});
            for (const auto& [name, item] : value.items())
            {
                Add(document, item, Below(at, name), value.is_object() ? name : "", lines);
            }
            return;
        }
        // A value inside a Talos patch has no place, and so no spelling, of its own.
        const auto spelling = document.places.contains(at) ? place.raw : EncodeJson(value);
        const auto text = value.is_string() ? value.get<std::string>() : spelling.value_or("");
        if (scan::Has(at, "etcd/external/endpoints/"))
        {
            external.push_back({"", scan::HostOf(text), scan::HostOf(text)});
        }
        // A text of several lines is a script, or a file in a ConfigMap.
        std::vector<InputLine> inner;
        std::istringstream stream(key.empty() || scan::Has(text, "\n")
                                      ? text
                                      : key + ": " + (text.empty() ? "\"\"" : text));
        for (std::string line; std::getline(stream, line);)
        {
            inner.push_back({number, line, scan::Has(at, "etcd/external/endpoints/")});
        }
        if (inner.size() > 1)
        {
            flat.push_back({number, key + ":"});
        }
        inner.size() > 1 && key == "ClusterConfiguration" && at.ends_with("/data/" + key)
            ? AddDocument(ParseYamlLines(inner))
            : Keep(inner);
    }
};

} // namespace

std::vector<InputLine>
FlattenedYaml(const std::vector<InputLine>& lines, EtcdSettings& settings, InputReport& report)
{
    YamlFlattener flattener;
    auto documents = SplitYamlDocuments(lines);
    if (!flattener.AddInstallerConfig(documents, settings, report))
    {
        for (const auto& document : documents)
        {
            flattener.AddDocument(document);
        }
    }
    if (!flattener.external.empty())
    {
        settings.isExternal = true;
        settings.initialCluster = flattener.external;
        report.took.emplace_back("the endpoints of an external etcd");
    }
    return flattener.flat;
}

} // namespace etcdlab::real
