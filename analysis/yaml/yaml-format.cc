// SPDX-License-Identifier: GPL-2.0-only
// Reads YAML with libyaml, and registers it as a document format. Scalars follow the core schema of
// YAML 1.2. A number or a boolean also keeps its spelling (Place::raw), for keys that take strings.
#include "helper/scenario/document-format.h"
#include "model/base/from-chars.h"

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <memory>
#include <new>
#include <optional>
#include <set>
#include <yaml.h>

namespace etcdlab
{

namespace
{

constexpr std::string_view NO_BREAK_SPACE = "\xc2\xa0";
constexpr const char* NO_BREAK_SPACE_ERROR =
    "the line has a no-break space (U+00A0): replace it with an ordinary space";

/// An event of libyaml's parser, without the memory that libyaml owns.
struct YamlEvent
{
    yaml_event_type_t type = YAML_NO_EVENT;
    std::size_t line = 0;
    std::string anchor = {}; //!< The anchor that it defines, or that an alias refers to.
    std::string tag = {};
    std::string text = {};
    bool plain = false; //!< A scalar without quotes.
};

/// libyaml's parser. It reports syntax errors as InputError.
class YamlParser
{
  public:
    YamlParser(std::string_view text, std::string label)
        : m_text(text),
          m_label(std::move(label)),
          m_lastLine(LineAt(text.empty() ? 0 : text.size() - 1))
    {
        if (yaml_parser_initialize(&m_parser) == 0)
        {
            throw std::bad_alloc();
        }
        // libyaml asserts that the pointer is not null.
        const char* bytes = text.empty() ? "" : text.data();
        yaml_parser_set_input_string(
            &m_parser, reinterpret_cast<const unsigned char*>(bytes), text.size());
    }

    YamlParser(const YamlParser&) = delete;
    YamlParser& operator=(const YamlParser&) = delete;

    ~YamlParser()
    {
        yaml_parser_delete(&m_parser);
    }

    YamlEvent Next()
    {
        yaml_event_t raw;
        if (yaml_parser_parse(&m_parser, &raw) == 0)
        {
            FailWithSyntaxError();
        }
        const std::unique_ptr<yaml_event_t, decltype(&yaml_event_delete)> owner(&raw,
                                                                                yaml_event_delete);
        YamlEvent event{raw.type, raw.start_mark.line + 1};
        const auto takeProperties = [&event](const auto& data) {
            event.anchor = StringOf(data.anchor);
            event.tag = StringOf(data.tag);
        };
        if (raw.type == YAML_ALIAS_EVENT)
        {
            event.anchor = StringOf(raw.data.alias.anchor);
        }
        else if (raw.type == YAML_SEQUENCE_START_EVENT)
        {
            takeProperties(raw.data.sequence_start);
        }
        else if (raw.type == YAML_MAPPING_START_EVENT)
        {
            takeProperties(raw.data.mapping_start);
        }
        else if (raw.type == YAML_SCALAR_EVENT)
        {
            const auto& scalar = raw.data.scalar;
            takeProperties(scalar);
            event.text.assign(scalar.value, scalar.value + scalar.length);
            event.plain = scalar.style == YAML_PLAIN_SCALAR_STYLE;
            // No key takes the final line break that `>` and `|` add.
            const bool block = scalar.style == YAML_FOLDED_SCALAR_STYLE ||
                               scalar.style == YAML_LITERAL_SCALAR_STYLE;
            if (block && event.text.ends_with('\n'))
            {
                event.text.pop_back();
            }
        }
        return event;
    }

    [[noreturn]] void Fail(std::size_t line,
                           const std::string& reason,
                           const std::string& pointer = "") const
    {
        throw InputError(m_label + ":" + std::to_string(line), pointer, reason);
    }

  private:
    static std::string StringOf(const void* text)
    {
        return text != nullptr ? static_cast<const char*>(text) : "";
    }

    std::size_t LineAt(std::size_t offset) const
    {
        return static_cast<std::size_t>(std::ranges::count(m_text.substr(0, offset), '\n')) + 1;
    }

    /// A line without the spaces and dashes at its beginning.
    std::string_view ContentOf(std::size_t line) const
    {
        auto rest = m_text;
        for (; line > 1; --line)
        {
            rest.remove_prefix(rest.find('\n') + 1);
        }
        rest = rest.substr(0, rest.find('\n'));
        return rest.substr(std::min(rest.find_first_not_of(" -"), rest.size()));
    }

    /// Explain a syntax error by what editors and web pages put into a line, if that is there.
    void CheckPastedText(std::size_t line) const
    {
        const auto content = ContentOf(line);
        if (content.starts_with('\t'))
        {
            Fail(line, "the line is indented with a tab: YAML allows only spaces");
        }
        if (content.starts_with("```"))
        {
            Fail(line, "remove this Markdown code fence");
        }
        for (const auto near : {line, std::max<std::size_t>(line, 2) - 1})
        {
            if (ContentOf(near).find(NO_BREAK_SPACE) != std::string_view::npos)
            {
                Fail(near, NO_BREAK_SPACE_ERROR);
            }
        }
    }

    /// The text from one of libyaml's marks on. They count characters, after a byte order mark.
    std::string_view TextFrom(const yaml_mark_t& mark) const
    {
        auto rest = m_text.substr(m_text.starts_with("\xef\xbb\xbf") ? 3 : 0);
        for (auto left = mark.index; left > 0 && !rest.empty(); --left)
        {
            do
            {
                rest.remove_prefix(1);
            } while (!rest.empty() && (rest.front() & 0xc0) == 0x80); // UTF-8 continuation bytes
        }
        return rest;
    }

    std::size_t LineOf(const yaml_mark_t& mark) const
    {
        return std::min(mark.line + 1, m_lastLine);
    }

    /// Explain the common mistakes within a token, by the characters at the error.
    void CheckToken() const
    {
        const auto& problem = m_parser.problem_mark;
        const auto& context = m_parser.context_mark;
        if (m_parser.context == nullptr)
        {
            if (TextFrom(problem).starts_with(':'))
            {
                Fail(LineOf(problem),
                     "unexpected \":\": check the indentation and the line above, and quote a "
                     "value that contains \": \"");
            }
            return;
        }
        const auto token = TextFrom(context);
        if (token.find_first_of("\"'") == 0 &&
            token.find(token.front(), 1) == std::string_view::npos)
        {
            Fail(LineOf(context), "a string has no closing quote");
        }
        if (token.find_first_of("@%`") == 0)
        {
            Fail(LineOf(context), R"(a value that begins with "@", "%" or "`" needs quotes)");
        }
        const auto isAwaitedKey = [&context](const yaml_simple_key_t& key) {
            return key.possible != 0 && key.required != 0 && key.mark.index == context.index;
        };
        if (problem.line > context.line &&
            std::any_of(m_parser.simple_keys.start, m_parser.simple_keys.top, isAwaitedKey))
        {
            Fail(LineOf(context), "expected \"key: value\", with a space after the colon");
        }
    }

    /// Explain the common mistakes between tokens, by what the parser was reading.
    void CheckStructure() const
    {
        const auto line = LineOf(m_parser.problem_mark);
        const auto ofBegin = " of line " + std::to_string(LineOf(m_parser.context_mark));
        const auto state = m_parser.state;
        const auto begin = TextFrom(m_parser.context_mark);
        if (state == YAML_PARSE_BLOCK_MAPPING_KEY_STATE ||
            state == YAML_PARSE_BLOCK_SEQUENCE_ENTRY_STATE)
        {
            Fail(line,
                 (state == YAML_PARSE_BLOCK_MAPPING_KEY_STATE ? "expected a key of the object"
                                                              : "expected an item of the list") +
                     ofBegin + ": check the indentation and the quotes");
        }
        if (state == YAML_PARSE_FLOW_MAPPING_KEY_STATE && begin.starts_with('{'))
        {
            Fail(line, R"(expected a comma, or "}" to close the "{")" + ofBegin);
        }
        if (state == YAML_PARSE_FLOW_SEQUENCE_ENTRY_STATE && begin.starts_with('['))
        {
            Fail(line, R"(expected a comma, or "]" to close the "[")" + ofBegin);
        }
    }

    [[noreturn]] void FailWithSyntaxError() const
    {
        if (m_parser.error == YAML_MEMORY_ERROR)
        {
            throw std::bad_alloc();
        }
        const auto problem = "invalid YAML: " + StringOf(m_parser.problem);
        if (m_parser.error == YAML_READER_ERROR)
        {
            Fail(LineAt(m_parser.problem_offset), problem);
        }
        const auto line = LineOf(m_parser.problem_mark);
        CheckPastedText(line);
        m_parser.error == YAML_SCANNER_ERROR ? CheckToken() : CheckStructure();
        const auto context = StringOf(m_parser.context);
        Fail(line, context.empty() ? problem : problem + " " + context);
    }

    std::string_view m_text;
    std::string m_label;
    std::size_t m_lastLine;
    yaml_parser_t m_parser{};
};

/// A value. Aliases share the node of their anchor.
struct YamlNode
{
    struct Child
    {
        std::string key; //!< In a list, the index.
        std::size_t line;
        std::shared_ptr<const YamlNode> node;
    };

    nlohmann::json value; //!< A scalar, or an empty list or object.
    std::optional<std::string> spelling = {};
    std::vector<Child> children = {};
    std::size_t height = 0; //!< Levels of lists and objects.
    std::size_t size = 0;   //!< An estimate of its bytes with all aliases expanded.
};

using YamlNodePtr = std::shared_ptr<const YamlNode>;

std::optional<nlohmann::json>
YamlNumber(std::string_view text)
{
    const auto whole = [](std::string_view digits, auto& value, int base) {
        const auto [end, error] =
            std::from_chars(digits.data(), digits.data() + digits.size(), value, base);
        return error == std::errc{} && end == digits.data() + digits.size();
    };
    std::uint64_t natural = 0;
    if ((text.starts_with("0x") && whole(text.substr(2), natural, 16)) ||
        (text.starts_with("0o") && whole(text.substr(2), natural, 8)))
    {
        return natural;
    }
    text.remove_prefix(text.starts_with('+') && !text.starts_with("+-") ? 1 : 0);
    if (whole(text, natural, 10))
    {
        return natural;
    }
    if (std::int64_t negative = 0; whole(text, negative, 10))
    {
        return negative;
    }
    // JSON has no infinity and no NaN, so these stay strings, which no numeric key accepts.
    if (text.find_first_not_of("0123456789.eE+-") != std::string_view::npos)
    {
        return std::nullopt;
    }
    if (const auto real = NumberFromText<double>(text))
    {
        return *real;
    }
    return std::nullopt;
}

nlohmann::json
PlainYamlValue(const std::string& text)
{
    if (text.empty() || text == "~" || text == "null" || text == "Null" || text == "NULL")
    {
        return nullptr;
    }
    if (text == "true" || text == "True" || text == "TRUE")
    {
        return true;
    }
    if (text == "false" || text == "False" || text == "FALSE")
    {
        return false;
    }
    return YamlNumber(text).value_or(nlohmann::json(text));
}

/// Builds the nodes from the parser's events.
class YamlComposer
{
  public:
    YamlComposer(std::string_view text, const std::string& label)
        : m_parser(text, label),
          m_label(label)
    {
    }

    /// The only document. Empty ones, as after a final `---`, do not count.
    YamlNode::Child Root()
    {
        YamlNode::Child root{};
        for (auto event = m_parser.Next(); event.type != YAML_STREAM_END_EVENT;
             event = m_parser.Next())
        {
            if (event.type != YAML_DOCUMENT_START_EVENT)
            {
                continue;
            }
            const auto first = m_parser.Next();
            if (first.plain && first.text.empty())
            {
                continue;
            }
            if (root.node)
            {
                m_parser.Fail(event.line,
                              "a second YAML document begins here: a file can have only one");
            }
            root = {"", first.line, Compose(first, "", 0)};
        }
        if (!root.node)
        {
            m_parser.Fail(1, "the file is empty: expected \"key: value\" lines");
        }
        return root;
    }

  private:
    static constexpr std::size_t NODE_SIZE = 40;
    static constexpr std::size_t MAX_ALIASED_SIZE = 100'000 * NODE_SIZE;

    /// @param depth the number of lists and objects around the value
    YamlNodePtr Compose(const YamlEvent& event, const std::string& pointer, std::size_t depth)
    {
        if (event.type == YAML_ALIAS_EVENT)
        {
            return Aliased(event, pointer, depth);
        }
        if (!event.tag.empty())
        {
            const std::string standard = "tag:yaml.org,2002:";
            const auto tag = event.tag.starts_with(standard)
                                 ? "!!" + event.tag.substr(standard.size())
                                 : event.tag;
            m_parser.Fail(event.line,
                          "YAML tags are not supported, found " + Quoted(tag) +
                              ": use quotes to make a value a string",
                          pointer);
        }
        CheckValueCount(++m_values, m_label);
        m_anchors.erase(event.anchor); // so that a value cannot contain itself
        auto node = std::make_shared<YamlNode>();
        node->size = NODE_SIZE + event.text.size();
        if (event.type == YAML_SCALAR_EVENT)
        {
            node->value = event.plain ? PlainYamlValue(event.text) : nlohmann::json(event.text);
            node->spelling = event.text;
        }
        else
        {
            CheckNesting(event.line, depth + 1);
            event.type == YAML_SEQUENCE_START_EVENT ? ComposeList(*node, pointer, depth + 1)
                                                    : ComposeObject(*node, pointer, depth + 1);
            node->height = 1;
            for (const auto& child : node->children)
            {
                node->height = std::max(node->height, child.node->height + 1);
                node->size += child.key.size() + child.node->size;
            }
        }
        if (!event.anchor.empty())
        {
            m_anchors[event.anchor] = node;
        }
        return node;
    }

    YamlNodePtr Aliased(const YamlEvent& alias, const std::string& pointer, std::size_t depth)
    {
        const auto found = m_anchors.find(alias.anchor);
        if (found == m_anchors.end())
        {
            m_parser.Fail(alias.line,
                          "no value with the anchor " + Quoted("&" + alias.anchor) +
                              " ends before this alias",
                          pointer);
        }
        CheckNesting(alias.line, depth + found->second->height);
        m_aliasedSize += found->second->size;
        if (m_aliasedSize > MAX_ALIASED_SIZE)
        {
            m_parser.Fail(alias.line,
                          "the aliases expand to more than " +
                              std::to_string(MAX_ALIASED_SIZE / 1'000'000) + " MB");
        }
        return found->second;
    }

    void ComposeList(YamlNode& list, const std::string& pointer, std::size_t depth)
    {
        list.value = nlohmann::json::array();
        for (auto item = m_parser.Next(); item.type != YAML_SEQUENCE_END_EVENT;
             item = m_parser.Next())
        {
            const auto index = std::to_string(list.children.size());
            list.children.push_back(
                {index, item.line, Compose(item, Below(pointer, index), depth)});
        }
    }

    void ComposeObject(YamlNode& object, const std::string& pointer, std::size_t depth)
    {
        object.value = nlohmann::json::object();
        std::map<std::string, std::size_t> lines;
        std::optional<std::size_t> mergeIndex;
        for (auto event = m_parser.Next(); event.type != YAML_MAPPING_END_EVENT;
             event = m_parser.Next())
        {
            const auto key = Compose(event, pointer, depth)->spelling;
            if (!key)
            {
                m_parser.Fail(
                    event.line, "expected a name as the key, found a list or an object", pointer);
            }
            if (event.plain && key->starts_with(NO_BREAK_SPACE)) // meant as indentation
            {
                m_parser.Fail(event.line, NO_BREAK_SPACE_ERROR);
            }
            const auto below = Below(pointer, *key);
            if (const auto [first, added] = lines.emplace(*key, event.line); !added)
            {
                m_parser.Fail(event.line,
                              "given twice, first on line " + std::to_string(first->second),
                              below);
            }
            if (event.plain && *key == "<<")
            {
                mergeIndex = object.children.size();
            }
            object.children.push_back({*key, event.line, Compose(m_parser.Next(), below, depth)});
            // YAML reads {rtt:10ms} as the key "rtt:10ms" without a value.
            if (event.plain && key->find(':') != std::string::npos &&
                object.children.back().node->value.is_null())
            {
                m_parser.Fail(event.line, "expected \"key: value\", with a space after the colon");
            }
        }
        if (mergeIndex)
        {
            ExpandMergeKey(object.children, *mergeIndex, pointer);
        }
    }

    /// Replace `<<` by the entries that it names. The object's own keys win, then the earlier ones.
    void ExpandMergeKey(std::vector<YamlNode::Child>& entries,
                        std::size_t index,
                        const std::string& pointer) const
    {
        const auto merge = entries[index];
        std::set<std::string> keys;
        for (const auto& entry : entries)
        {
            keys.insert(entry.key);
        }
        std::vector<YamlNode::Child> merged;
        for (const auto& source :
             merge.node->value.is_array() ? merge.node->children : std::vector{merge})
        {
            if (!source.node->value.is_object())
            {
                m_parser.Fail(source.line,
                              "expected an object or a list of objects to merge, as in <<: *name",
                              Below(pointer, merge.key));
            }
            std::ranges::copy_if(
                source.node->children, std::back_inserter(merged), [&keys](const auto& each) {
                    return keys.insert(each.key).second;
                });
        }
        const auto at = entries.erase(entries.begin() + static_cast<std::ptrdiff_t>(index));
        entries.insert(at, merged.begin(), merged.end());
    }

    void CheckNesting(std::size_t line, std::size_t levels) const
    {
        if (levels > MAX_NESTING)
        {
            m_parser.Fail(line, "nested more than " + std::to_string(MAX_NESTING) + " levels deep");
        }
    }

    YamlParser m_parser;
    std::string m_label;
    std::size_t m_values = 0;
    std::map<std::string, YamlNodePtr> m_anchors;
    std::size_t m_aliasedSize = 0;
};

class YamlFormat : public DocumentFormat
{
  public:
    ParsedDocument Parse(std::string_view text, const std::string& label) const override
    {
        ParsedDocument parsed;
        parsed.isYaml = true;
        parsed.document.value = Expand(YamlComposer(text, label).Root(), "", label, parsed);
        return parsed;
    }

  private:
    /// The value of a node. Its place is the line of its key, as is usual in JSON.
    static nlohmann::json Expand(const YamlNode::Child& entry,
                                 const std::string& pointer,
                                 const std::string& label,
                                 ParsedDocument& parsed)
    {
        auto value = entry.node->value;
        const bool typed = value.is_number() || value.is_boolean() ||
                           (value.is_null() && entry.node->spelling == "");
        parsed.document.places[pointer] = {label + ":" + std::to_string(entry.line),
                                           typed ? entry.node->spelling : std::nullopt,
                                           label,
                                           entry.line};
        for (const auto& child : entry.node->children)
        {
            auto expanded = Expand(child, Below(pointer, child.key), label, parsed);
            if (value.is_array())
            {
                value.push_back(std::move(expanded));
            }
            else
            {
                value[child.key] = std::move(expanded);
                parsed.keyOrder[pointer].push_back(child.key);
            }
        }
        return value;
    }
};

const bool YAML_REGISTERED =
    DocumentFormatRegistry::Add("yaml", "YAML with anchors, aliases and merge keys", [] {
        return std::make_unique<YamlFormat>();
    });

} // namespace

} // namespace etcdlab
