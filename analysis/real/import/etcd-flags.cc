// SPDX-License-Identifier: GPL-2.0-only
// etcd's flags, wherever people write them.
#include "analysis/output/text.h"
#include "analysis/real/import/flag-words.h"
#include "analysis/real/import/further-flags.h"
#include "analysis/real/import/tool-output.h"
#include "analysis/real/import/yaml-config.h"
#include "helper/scenario/document.h"
#include "model/base/contains.h"
#include "model/base/versions.h"

#include <algorithm>
#include <cctype>

namespace etcdlab::real
{

namespace
{

/// Flags and variables take the words of Go's strconv.ParseBool, and etcd's file those of YAML 1.1.
std::optional<bool>
TruthOf(const std::string& word)
{
    if (Contains({"1", "t", "true", "y", "yes", "on"}, word))
    {
        return true;
    }
    if (Contains({"0", "f", "false", "n", "no", "off"}, word))
    {
        return false;
    }
    return std::nullopt;
}

/// NAME=SCHEME://HOST:PORT (client/pkg/types/urls.go). A flag with a URL is not a member.
std::optional<ListedMember>
MemberIn(scan::Text part)
{
    std::string pair(part);
    std::erase_if(pair, [](char c) { return c == '"' || c == '\'' || c == '\\'; });
    const auto name = scan::Until(pair, "=");
    const auto url = scan::After(pair, "=");
    if (name.empty() || name.starts_with('-') || !scan::Has(scan::After(url, "://"), ":"))
    {
        return std::nullopt;
    }
    return ListedMember{"", std::string(name), scan::HostOf(url)};
}

class FlagReader
{
  public:
    FlagReader(std::vector<InputLine>& lines, InputReport& report, EtcdSettings& settings)
        : m_words(lines),
          m_report(report),
          m_settings(settings)
    {
    }

    void Read()
    {
        bool isOfEtcd = false;
        for (const auto& word : m_words.All())
        {
            m_flag = &word;
            m_value = m_words.ValueOf(word);
            if (m_words.Before(word).size() >= m_endOfList && ReadFlag(word.key))
            {
                word.line->taken = true;
            }
            isOfEtcd =
                isOfEtcd || word.key == "advertise-client-urls" || word.key == "listen-peer-urls";
        }
        if (!m_found.empty() || isOfEtcd)
        {
            m_report.took.push_back(m_found.empty() ? "etcd's flags, none of which the model needs"
                                                    : "etcd's " + SpokenList(m_found));
        }
        std::erase_if(m_unread, [this](const auto& flag) { return Contains(m_found, flag); });
        if (!m_unread.empty())
        {
            m_report.skipped.push_back(SpokenList(m_unread) +
                                       ", because the value is a variable, or could not be read");
        }
        m_found.insert(m_found.end(), m_unread.begin(), m_unread.end());
        ReadFurtherFlags(m_words, m_found, m_settings, m_report);
    }

  private:
    scan::Text Value() const
    {
        return m_value != nullptr ? m_value->text : "";
    }

    [[noreturn]] void Refuse(const std::string& expected) const
    {
        throw InputError(fmt::format("{}:{}", m_report.origin, m_value->line->number),
                         Mismatch(expected, Quoted(Value())));
    }

    /// The value, if it is a whole number. A variable or a sentence may follow a flag's name.
    template <class Type>
    std::optional<Type> Number(double least, double most)
    {
        auto rest = Value();
        const bool isNegative = least < 0 && rest.starts_with('-');
        rest.remove_prefix(isNegative ? 1 : 0);
        const auto number = scan::TakeNumber(rest);
        if (!number || !(rest.empty() || rest == "ms"))
        {
            return std::nullopt;
        }
        const double value = isNegative ? -*number : *number;
        if (value < least || value > most)
        {
            Refuse(fmt::format("{} from {} to {}", m_flag->key, least, most));
        }
        m_value->line->taken = true;
        return static_cast<Type>(value);
    }

    std::optional<bool> Truth()
    {
        const auto truth = m_value != nullptr ? TruthOf(m_value->key) : std::nullopt;
        const bool isOnItsLine = m_value != nullptr && m_value->line == m_flag->line;
        if (!m_words.IsAssigned(*m_flag)) // On a command line, the flag alone means true.
        {
            return m_flag->text.starts_with('-') ? std::optional(!isOnItsLine || truth != false)
                                                 : std::nullopt;
        }
        if (truth)
        {
            m_value->line->taken = true;
        }
        // Neither a variable, a template nor an empty string.
        else if (isOnItsLine && std::isalnum(static_cast<unsigned char>(Value().front())) != 0 &&
                 m_value->item == m_flag->item && !scan::Has(m_words.GapAfter(*m_flag), "\"\""))
        {
            Refuse("true or false for " + m_flag->key);
        }
        return truth;
    }

    /// A list of members, which ends where the flag's value ends. Empty if some are missing from it,
    /// as in a template or in a line that is cut off.
    std::vector<ListedMember> Members()
    {
        const auto before = m_words.Before(*m_flag);
        const auto gap = m_words.GapAfter(*m_flag);
        std::string ends = ", \t\n";
        const bool isInQuotes = before.ends_with('"') || before.ends_with('\'');
        if (isInQuotes && gap.starts_with('=')) // As in ["A=1", "B=2"].
        {
            ends += before.back();
        }
        // After a variable without quotes, the next line is the next variable.
        const bool isOneLine = gap == "=" && !isInQuotes && !m_flag->text.starts_with('-');
        const auto* const blanks = isOneLine ? " \t" : " \t\n";

        std::vector<ListedMember> members;
        auto rest = m_words.From(*m_value);
        const auto total = m_words.Before(*m_value).size() + rest.size();
        const auto skipBlanks = [&] {
            rest.remove_prefix(std::min(rest.find_first_not_of(blanks), rest.size()));
        };
        for (bool goesOn = true; goesOn;)
        {
            const bool isAdjacent = !scan::Has(" \t\n\"'-]}", rest.substr(0, 1));
            skipBlanks();
            const auto part = scan::Until(rest.substr(0, LONGEST_PAIR), ends);
            const auto member = MemberIn(part);
            if (!member)
            {
                return isAdjacent ? std::vector<ListedMember>() : members;
            }
            // A member with several URLs is listed once for each.
            if (std::ranges::count(members, member->name, &ListedMember::name) == 0 &&
                members.size() < MOST_LISTED)
            {
                members.push_back(*member);
            }
            rest.remove_prefix(part.size());
            m_endOfList = total - rest.size();
            skipBlanks();
            goesOn = rest.starts_with(',');
            rest.remove_prefix(goesOn ? 1 : 0);
        }
        return members;
    }

    /// The last list counts, as in a shell or in systemd.
    bool ReadInitialCluster()
    {
        const std::string flag = "--initial-cluster";
        auto& listed = m_settings.initialCluster;
        const bool appends = m_flag->key.ends_with('+');
        auto members = m_value != nullptr && !appends ? Members() : std::vector<ListedMember>();
        if (members.empty())
        {
            // A variable may stand for the earlier list. With further members, that is incomplete.
            const auto value = m_value != nullptr ? m_words.From(*m_value) : "";
            if (scan::Has(scan::Until(value.substr(0, LONGEST_PAIR), " \t\n"), "://"))
            {
                listed.clear();
                std::erase(m_found, flag);
            }
            return Unread(flag);
        }
        const auto* const end = m_words.All().data() + m_words.All().size();
        for (const auto* word = m_value; word < end && m_words.Before(*word).size() < m_endOfList;
             ++word)
        {
            word->line->taken = true;
        }
        const auto name = &ListedMember::name;
        if (!listed.empty() && !std::ranges::is_permutation(listed, members, {}, name, name))
        {
            ReportReplaced(flag);
        }
        listed = std::move(members);
        return Found(flag);
    }

    bool ReadImage()
    {
        const auto tag = m_flag->key == "imagetag" ? Value() : scan::After(m_flag->text, "etcd:");
        const auto release = ReleaseIn(tag.substr(tag.starts_with('v') ? 1 : 0));
        if (!release || release->major != 3)
        {
            return false;
        }
        m_settings.release = Format(*release);
        return Found("image version");
    }

    bool ReadFlag(const std::string& key)
    {
        constexpr double LONGEST_MS = 50'000; // embed/config.go: maxElectionMs
        if (key == "heartbeat-interval" || key == "election-timeout")
        {
            const auto ms = Number<std::uint64_t>(1, LONGEST_MS);
            return Set(key == "election-timeout" ? m_settings.election : m_settings.heartbeat,
                       ms ? std::optional<Duration>(std::chrono::milliseconds(*ms)) : std::nullopt);
        }
        if (key == "snapshot-count")
        {
            return Set(m_settings.snapshotCount, Number<std::uint64_t>(0, 1e9));
        }
        if (key == "quota-backend-bytes")
        {
            return Set(m_settings.quota, Number<double>(-1e14, 1e14));
        }
        if (key == "pre-vote")
        {
            return Set(m_settings.preVote, Truth());
        }
        return key == "initial-cluster" || key == "initial-cluster+" ? ReadInitialCluster()
                                                                     : ReadImage();
    }

    template <class Type>
    bool Set(std::optional<Type>& setting, const std::optional<Type>& value)
    {
        const auto flag = "--" + m_flag->key;
        if (!value)
        {
            return Unread(flag);
        }
        if (setting && setting != value)
        {
            ReportReplaced(flag);
        }
        setting = value;
        return Found(flag);
    }

    bool Found(const std::string& what)
    {
        if (!Contains(m_found, what))
        {
            m_found.push_back(what);
        }
        return true;
    }

    void ReportReplaced(const std::string& flag)
    {
        const auto earlier = "an earlier, different value of " + flag;
        if (!Contains(m_report.skipped, earlier))
        {
            m_report.skipped.push_back(earlier);
        }
    }

    bool Unread(const std::string& flag)
    {
        if ((m_words.IsAssigned(*m_flag) || m_flag->text.starts_with('-')) &&
            !Contains(m_unread, flag))
        {
            m_unread.push_back(flag);
        }
        return false;
    }

    static constexpr std::size_t LONGEST_PAIR = 600; //!< Two DNS names of 253 characters.
    /// More than any cluster has, so that a list of any length is read in linear time.
    static constexpr std::size_t MOST_LISTED = 100;

    FlagWords m_words;
    const FlagWord* m_flag = nullptr;  //!< The word that is being read.
    const FlagWord* m_value = nullptr; //!< Its value; may be null.
    std::size_t m_endOfList = 0;       //!< The position after the last list of members.
    InputReport& m_report;
    EtcdSettings& m_settings;
    std::vector<std::string> m_found;
    std::vector<std::string> m_unread;
};

} // namespace

void
ReadEtcdFlags(ToolOutput& input, EtcdSettings& settings)
{
    auto flat = FlattenedYaml(input.lines, settings, input.report);
    FlagReader(flat, input.report, settings).Read();
    // A line is left over only if a value that begins on it is.
    std::set<std::size_t> unused;
    for (const auto& line : flat)
    {
        if (!line.taken && !line.text.empty())
        {
            unused.insert(line.number);
        }
    }
    for (auto& line : input.lines)
    {
        line.taken = line.taken || !unused.contains(line.number);
    }
}

} // namespace etcdlab::real
