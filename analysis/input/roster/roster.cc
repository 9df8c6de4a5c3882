// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/input/roster/roster.h"

#include "analysis/input/name-key.h"
#include "analysis/output/checksum.h"
#include "model/base/regular-expression.h"

#include <algorithm>
#include <cstdlib>
#include <set>
#include <utf8proc.h>

namespace etcdlab
{

namespace
{

/// Without accents, which people omit, and without the leading zeros that spreadsheets drop.
std::string
LooseName(const std::string& text)
{
    constexpr auto BARE = static_cast<utf8proc_option_t>(UTF8PROC_DECOMPOSE | UTF8PROC_STRIPMARK);
    static const RegularExpression dotless("ı"); // its capital is I
    auto name = dotless.ReplaceAll(CompactName(text), "i");
    utf8proc_uint8_t* bare = nullptr;
    const auto length = utf8proc_map(
        reinterpret_cast<const utf8proc_uint8_t*>(name.data()), std::ssize(name), &bare, BARE);
    const std::unique_ptr<utf8proc_uint8_t, decltype(&std::free)> owned(bare, &std::free);
    name = length < 0 ? name : std::string(bare, bare + length);
    return name.erase(0, name.find_first_not_of('0'));
}

/// Those come first that another export of the same class is most likely to have as well.
std::vector<std::string>
AllKeysOf(const Student& student)
{
    auto texts = student.ids;
    texts.push_back(student.name);
    std::vector<std::string> keys;
    for (const auto& text : texts)
    {
        const auto words = NameKey(text);
        for (std::size_t at = 0; at != words.npos; at = words.find_first_of(" ,", at + 1))
        {
            keys.push_back(StudentKeys(words.substr(at) + words.substr(0, at)).back());
        }
        keys.push_back(StudentKeys(text).front());
    }
    std::erase(keys, StudentKeys("").back());
    return keys;
}

} // namespace

std::string
Roster::Cell(const Student& student, const std::string& heading) const
{
    const auto column = std::ranges::find(header.cells, CompactName(heading), CompactName);
    return column == header.cells.end() ? "" : student.row.At(column - header.cells.begin());
}

bool
LooksLikeId(const std::string& cell)
{
    static const RegularExpression ID(R"(\S+@\S+|[\w/-]*\d{5}[\w/-]*)");
    return cell.size() <= 254 && ID.Match(cell); // RFC 5321 allows no longer address
}

std::string
CompactName(const std::string& text)
{
    static const RegularExpression separator("[[:space:][:punct:]]|’|·|・");
    return separator.ReplaceAll(NameKey(text), "");
}

std::vector<std::string>
StudentKeys(const std::string& typed)
{
    return {output::HashOf("exactly " + NameKey(typed)), output::HashOf(LooseName(typed))};
}

RosterIndex::RosterIndex(const Roster& roster)
{
    std::set<std::string> shared;
    for (const auto& student : roster.students)
    {
        const auto position = m_variants.size();
        const auto keys = AllKeysOf(student);
        m_variants.push_back(keys.front());
        for (const auto& key : keys)
        {
            if (m_students.emplace(key, position).first->second != position)
            {
                shared.insert(key);
            }
        }
    }
    std::erase_if(m_students, [&shared](const auto& each) { return shared.contains(each.first); });
}

std::optional<std::size_t>
RosterIndex::FindByVariant(const std::string& variant) const
{
    if (std::ranges::count(m_variants, variant) != 1)
    {
        return Find({variant}); // up to 0.7.0, any key that no classmate had could be the variant
    }
    return std::ranges::find(m_variants, variant) - m_variants.begin();
}

bool
RosterIndex::CanFind(std::size_t student) const
{
    return std::ranges::any_of(m_students,
                               [student](const auto& key) { return key.second == student; });
}

std::optional<std::size_t>
RosterIndex::Find(const std::vector<std::string>& keys) const
{
    const auto known =
        std::ranges::find_if(keys, [this](const auto& key) { return m_students.contains(key); });
    return known == keys.end() ? std::nullopt : std::optional(m_students.at(*known));
}

} // namespace etcdlab
