// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/import/flag-words.h"

#include <algorithm>
#include <cctype>
#include <set>

namespace etcdlab::real
{

namespace
{

/// A line without a prompt, a quotation mark of e-mail, or a comment.
scan::Text
CodeOf(const InputLine& line)
{
    auto text = scan::Trimmed(line.text, " \t>");
    text.remove_prefix(text.starts_with("# etcd --") ? 1 : 0); // root's prompt
    // systemd also has comments with ";", and Jinja has "{# #}".
    const bool isComment = text.starts_with('#') || text.starts_with(';') || text.starts_with("{#");
    return line.taken || isComment ? "" : text.substr(0, text.find(" #"));
}

/// Empty for YAML's punctuation, such as "-" and ">-".
std::string
FlagKey(scan::Text word)
{
    std::string key(scan::Trimmed(word, "-:>|"));
    std::ranges::transform(key, key.begin(), [](unsigned char c) {
        return static_cast<char>(c == '_' ? '-' : std::tolower(c));
    });
    return key.substr(key.starts_with("etcd-") ? 5 : 0);
}

bool
IsField(scan::Text word, scan::Text field)
{
    return scan::Until(word, ":") == field;
}

} // namespace

FlagWords::FlagWords(std::vector<InputLine>& lines)
{
    std::vector<std::size_t> starts;
    for (const auto& line : lines)
    {
        starts.push_back(m_text.size());
        const auto code = CodeOf(line);
        m_text.append(line.text.find_first_of(" \t") == 0 ? " " : "").append(code);
        code.ends_with('\\') ? m_text.pop_back() : m_text.push_back('\n');
    }
    starts.push_back(m_text.size());

    std::size_t item = 0;
    std::set<std::string> fields; // "name" and "value", once the item has them
    auto previous = scan::Text(m_text).substr(0, 0);
    for (std::size_t i = 0; i < lines.size(); ++i)
    {
        const auto text = scan::Text(m_text).substr(starts[i], starts[i + 1] - starts[i]);
        for (const auto word : scan::Split(text, " \t\n=,\"'[]{}\\"))
        {
            auto key = FlagKey(word);
            const scan::Text gap(previous.end(), word.begin());
            const bool opensObject = scan::Has(gap, "{") && !previous.ends_with('$');
            previous = word;
            const bool isField = IsField(word, "name") || IsField(word, "value");
            if (word == "-" || opensObject || (isField && fields.contains(key)))
            {
                ++item;
                fields.clear();
            }
            if (isField && fields.insert(key).second && key == "value")
            {
                m_values[item] = m_words.size() + 1;
            }
            if (!key.empty())
            {
                m_words.push_back({std::move(key), word, &lines[i], item});
            }
        }
    }
}

bool
FlagWords::IsNameOfItem(const FlagWord& word) const
{
    const auto* previous = &word == m_words.data() ? nullptr : &word - 1;
    return previous != nullptr && previous->line == word.line && IsField(previous->text, "name");
}

const FlagWord*
FlagWords::ValueOf(const FlagWord& flag) const
{
    auto at = static_cast<std::size_t>(&flag - m_words.data()) + 1;
    if (IsNameOfItem(flag))
    {
        const auto value = m_values.find(flag.item);
        at = value == m_values.end() ? m_words.size() : value->second;
    }
    return at < m_words.size() ? &m_words[at] : nullptr;
}

bool
FlagWords::IsAssigned(const FlagWord& flag) const
{
    return IsNameOfItem(flag) || flag.text.ends_with(':') ||
           GapAfter(flag).find_first_of("=:") != scan::Text::npos;
}

scan::Text
FlagWords::Before(const FlagWord& word) const
{
    return {scan::Text(m_text).begin(), word.text.begin()};
}

scan::Text
FlagWords::From(const FlagWord& word) const
{
    return scan::Text(m_text).substr(Before(word).size());
}

scan::Text
FlagWords::GapAfter(const FlagWord& word) const
{
    const auto upToNext = &word == &m_words.back() ? scan::Text(m_text) : Before(*(&word + 1));
    return upToNext.substr(Before(word).size() + word.text.size());
}

} // namespace etcdlab::real
