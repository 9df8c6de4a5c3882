// SPDX-License-Identifier: GPL-2.0-only
#include "helper/scenario/read-graph.h"

#include "helper/scenario/document-format.h"
#include "helper/scenario/document.h"
#include "model/base/unit-words.h"
#include "model/base/utf8.h"

#include <boost/property_tree/xml_parser.hpp>

#include <algorithm>
#include <cctype>
#include <sstream>

namespace etcdlab
{

namespace
{

/// GML writes "&#252;" and "&amp;" as XML does. A text that is no valid XML stays as it is.
std::string
WithoutEntities(const std::string& text)
try
{
    if (text.find('&') == std::string::npos || text.find('<') != std::string::npos)
    {
        return text;
    }
    boost::property_tree::ptree tree;
    std::istringstream element("<a>" + text + "</a>");
    read_xml(element, tree);
    return tree.get<std::string>("a");
}
catch (const boost::property_tree::ptree_error&)
{
    return text;
}

/// GML is a list of keys, each with a number, a quoted string or another list in brackets
/// (Himsolt 1997, "GML: A portable Graph File Format").
class GmlReader
{
  public:
    GmlReader(std::string_view text, std::string label)
        : m_text(text),
          m_label(std::move(label))
    {
    }

    Graph Read()
    {
        Graph graph;
        std::vector<std::string> open; // the keys of the lists
        for (auto key = AsciiLower(Next()); !key.empty() || !open.empty(); key = AsciiLower(Next()))
        {
            if (key == "]" && !open.empty())
            {
                open.pop_back();
                continue;
            }
            if (key.empty() || std::isalpha(static_cast<unsigned char>(key[0])) == 0)
            {
                Fail(open.empty() ? "a key" : "a key or ]", key);
            }
            const auto value = Next();
            if (value.empty() || value == "]")
            {
                Fail("a value for " + key, value);
            }
            if (value == "[")
            {
                open.push_back(key);
            }
            Take(open, key, value, graph);
        }
        return graph;
    }

  private:
    void Take(const std::vector<std::string>& open,
              const std::string& key,
              const std::string& value,
              Graph& graph) const
    {
        if (open.empty() || open.size() > 2 || open[0] != "graph")
        {
            return;
        }
        if (open.size() == 1)
        {
            graph.directed = graph.directed || (key == "directed" && value == "1");
        }
        else if (open[1] == "node" || open[1] == "edge")
        {
            auto& elements = open[1] == "node" ? graph.nodes : graph.edges;
            if (value == "[")
            {
                elements.push_back({Where(), {}});
                return;
            }
            elements.back().attributes[key] =
                value[0] == '"' ? WithoutEntities(value.substr(1, value.size() - 2)) : value;
        }
    }

    /// A string keeps its quotes. Empty at the end of the text.
    std::string Next()
    {
        while (!m_text.empty() &&
               (std::isspace(static_cast<unsigned char>(m_text[0])) != 0 || m_text[0] == '#'))
        {
            Skip(m_text[0] == '#' ? m_text.find_first_of("\r\n") : 1);
        }
        if (!m_text.starts_with('"'))
        {
            return Skip(std::max<std::size_t>(1, m_text.find_first_of(" \t\r\n[]")));
        }
        const auto end = m_text.find('"', 1);
        if (end == std::string_view::npos)
        {
            Fail("a closing quotation mark", "");
        }
        return Skip(end + 1);
    }

    std::string Skip(std::size_t count)
    {
        std::string skipped(m_text.substr(0, count));
        m_line += std::ranges::count(skipped, '\n');
        m_text.remove_prefix(skipped.size());
        return skipped;
    }

    std::string Where() const
    {
        return m_label + ":" + std::to_string(m_line);
    }

    [[noreturn]] void Fail(const std::string& expected, const std::string& found) const
    {
        throw InputError(
            Where(),
            Mismatch(expected + " in GML", found.empty() ? "the end of the file" : Quoted(found)));
    }

    std::string_view m_text;
    std::string m_label;
    std::ptrdiff_t m_line = 1;
};

/// Boost's parser recurses for each level.
void
CheckXmlNesting(std::string_view text, const std::string& label)
{
    std::size_t depth = 0;
    for (std::size_t i = 0; i + 1 < text.size(); ++i)
    {
        const auto two = text.substr(i, 2);
        if (two == "</" || two == "/>")
        {
            depth -= std::min<std::size_t>(depth, 1);
        }
        else if (two[0] == '<' && two[1] != '!' && two[1] != '?' && ++depth > 10 * MAX_NESTING)
        {
            throw InputError(label, "the XML elements are nested too deeply for GraphML");
        }
    }
}

Graph
ReadGraphMl(const std::string& text, const std::string& label)
{
    namespace tree = boost::property_tree;
    CheckXmlNesting(text, label);
    tree::ptree root;
    try
    {
        std::istringstream stream(text);
        tree::read_xml(stream, root, tree::xml_parser::trim_whitespace);
    }
    catch (const tree::xml_parser_error& error)
    {
        throw InputError(label + ":" + std::to_string(error.line()),
                         "invalid XML: " + error.message());
    }
    const tree::ptree none;
    const auto attribute = [](const tree::ptree& element, const std::string& name) {
        return element.get(tree::ptree::path_type("<xmlattr>/" + name, '/'), "");
    };
    std::map<std::string, std::string> names;       // by the id of a key
    std::map<std::string, Graph::Element> defaults; // by "node" and "edge"
    for (const auto& [tag, key] : root.get_child("graphml", none))
    {
        if (tag == "key")
        {
            const auto& name = names[attribute(key, "id")] =
                AsciiLower(attribute(key, "attr.name"));
            defaults[attribute(key, "for")].attributes[name] = key.get("default", "");
        }
    }
    const auto& content = root.get_child("graphml.graph", none);
    Graph graph{attribute(content, "edgedefault") == "directed"};
    for (const auto& [tag, child] : content)
    {
        if (tag != "node" && tag != "edge")
        {
            continue;
        }
        auto& element = (tag == "node" ? graph.nodes : graph.edges).emplace_back(defaults[tag]);
        element.where = label;
        for (const auto& [inner, data] : child)
        {
            if (inner == "data")
            {
                element.attributes[names[attribute(data, "key")]] = data.data();
            }
        }
        for (const char* own : {"id", "source", "target"})
        {
            element.attributes[own] = attribute(child, own);
        }
    }
    return graph;
}

} // namespace

std::string
Graph::Element::operator[](const std::string& name) const
{
    const auto found = attributes.find(name);
    return found == attributes.end() ? "" : found->second;
}

Graph
ReadGraph(const std::string& text, const std::string& label)
{
    const auto plain = AsUtf8(text);
    if (const auto bad = FirstNotUtf8(plain))
    {
        const auto line = std::ranges::count(plain.substr(0, *bad), '\n') + 1;
        throw InputError(label + ":" + std::to_string(line), NotUtf8(plain[*bad]));
    }
    const auto first = plain.find_first_not_of(" \t\r\n");
    auto graph = first != std::string::npos && plain[first] == '<' ? ReadGraphMl(plain, label)
                                                                   : GmlReader(plain, label).Read();
    if (graph.nodes.empty())
    {
        throw InputError(label, Mismatch("a graph in GraphML or GML", "no nodes"));
    }
    return graph;
}

} // namespace etcdlab
