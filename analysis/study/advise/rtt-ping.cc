// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/advise/rtt-ping.h"

#include "analysis/output/text.h"
#include "analysis/results/name-key.h"
#include "analysis/study/advise/rtt-cells.h"
#include "model/base/errors.h"

#include <algorithm>
#include <cctype>
#include <optional>
#include <span>
#include <sstream>
#include <stdexcept>

namespace etcdlab::study
{

namespace
{

/// As in a table.
constexpr std::size_t MOST_PING_SITES = 1000;

/// One run of ping.
struct PingRun
{
    std::size_t line = 0;
    std::string source = {};
    std::string target = {};
    bool isNamed = false; //!< whether a heading names the target
    std::optional<Duration> rtt = {};
    std::string loss = {}; //!< in percent; empty if no packet was lost
};

std::string
Stripped(std::string text, std::string_view marks)
{
    text.erase(text.find_last_not_of(marks) + 1);
    return text.erase(0, text.find_first_not_of(marks));
}

/// Without blanks and quotation marks of mail around them.
std::vector<std::string>
PingLines(std::string_view text)
{
    std::string all(text);
    for (auto at = all.find("\u00a0"); at != all.npos; at = all.find("\u00a0", at))
    {
        all.replace(at, 2, " ");
    }
    if (all.find('\n') == all.npos)
    {
        std::ranges::replace(all, '\r', '\n');
    }
    std::vector<std::string> lines;
    std::istringstream stream(all);
    for (std::string line; std::getline(stream, line);)
    {
        lines.push_back(Stripped(line.substr(line.starts_with("^C") ? 2 : 0), " \t\r>"));
    }
    return lines;
}

std::vector<std::string>
PingWords(const std::string& line)
{
    std::vector<std::string> words;
    std::istringstream stream(line);
    for (std::string word; stream >> word;)
    {
        words.push_back(Stripped(word, "\"'"));
    }
    return words;
}

bool
IsHostName(const std::string& word)
{
    const auto isLetter = [](unsigned char c) { return std::isalnum(c) != 0 || c >= 0x80; };
    return !word.empty() && isLetter(static_cast<unsigned char>(word[0])) &&
           std::ranges::all_of(word, [&](char c) {
               return isLetter(static_cast<unsigned char>(c)) || c == '.' || c == '-' || c == '_';
           });
}

bool
IsIpAddress(const std::string& name)
{
    return name.find_first_not_of("0123456789.") == name.npos || name.find(':') != name.npos;
}

/// The average in a summary line, with its unit; empty for any other line.
std::string
AverageIn(const std::string& line)
{
    if (!line.ends_with("ms") && line.find(" ms, ") == line.npos) // "… ms, pipe 2"
    {
        return "";
    }
    if ((line.starts_with("rtt min/avg") || line.starts_with("round-trip min/avg")) &&
        line.find('=') != line.npos)
    {
        const auto times = line.substr(line.find('=') + 1);
        return Stripped(times.substr(0, times.find("ms")), " ");
    }
    // Windows, in many languages: "Minimum = 20ms, Maximum = 22ms, Average = 21ms"
    return line.starts_with("Minim") || line.starts_with("M\u00ednim")
               ? Stripped(line.substr(line.rfind('=') + 1), " ")
               : "";
}

/// The percentage in "30% packet loss" or "(30% loss)"; empty if it is zero, or for any other line.
std::string
LossIn(const std::string& line)
{
    const auto end = std::min(line.find("% packet loss"), line.find("% loss"));
    if (end == line.npos || end == 0)
    {
        return "";
    }
    const auto begin = line.find_last_not_of("0123456789.,", end - 1) + 1;
    const auto number = line.substr(begin, end - begin);
    return number.find_first_of("123456789") == number.npos ? "" : number;
}

/// The target in the first line of an output or of its statistics; empty for any other line.
std::string
TargetIn(const std::vector<std::string>& words)
{
    if (words.size() == 5 && words[0] == "---" && words[2].starts_with("ping"))
    {
        return words[1];
    }
    if (words.size() > 3 && (words[0] == "PING" || words[0] == "Pinging") &&
        std::ranges::any_of(words, [](const auto& word) { return word == "bytes"; }))
    {
        return words[1].substr(0, words[1].find('('));
    }
    // Windows: "Ping statistics for 10.0.0.2:", "Ping-Statistik für 10.0.0.2:"
    const bool isStatistics = words.size() > 2 && words.size() < 6 && words.back().ends_with(':') &&
                              (words[0].starts_with("Ping") || words[1] == "Ping");
    const auto address = isStatistics ? words.back().substr(0, words.back().size() - 1) : "";
    return IsIpAddress(address) ? address : "";
}

/// The host in "user@fra:~$", "[user@fra ~]#", "user@fra ~ %" or "fra:~#"; empty if there is none.
std::string
HostInPrompt(const std::string& line)
{
    const auto prompt = line.substr(0, line.find_first_of("$#%"));
    const auto at = prompt.find('@');
    if (prompt.size() == line.size() || (at == prompt.npos && prompt.find(":~") == prompt.npos))
    {
        return "";
    }
    const auto begin = at == prompt.npos ? 0 : at + 1;
    const auto host = prompt.substr(begin, prompt.find_first_of(": ]", begin) - begin);
    return IsHostName(host) ? host : "";
}

/// The source and the target in a heading. Either may be empty.
std::pair<std::string, std::string>
NamesInHeading(const std::string& line)
{
    auto text = Stripped(line, "#=-*[]<>: \t");
    if (text.starts_with("from ") || text.starts_with("From "))
    {
        text = Stripped(text.substr(5), " ");
    }
    for (const std::string_view arrow : {"->", "=>", "\u2192"})
    {
        if (const auto at = text.find(arrow); at != text.npos)
        {
            return {Stripped(text.substr(0, at), " -"),
                    Stripped(text.substr(at + arrow.size()), " ")};
        }
    }
    const auto words = PingWords(text);
    if (words.size() == 3 && words[1] == "to" && IsHostName(words[0]) && IsHostName(words[2]))
    {
        return {words[0], words[2]};
    }
    return {IsHostName(text) ? text : "", ""};
}

/// Splits a text into runs of ping.
class PingRunReader
{
  public:
    explicit PingRunReader(std::string label)
        : m_label(std::move(label))
    {
    }

    std::vector<PingRun> Read(std::string_view text)
    {
        for (const auto& line : PingLines(text))
        {
            ++m_line;
            ReadLine(line);
        }
        return std::move(m_runs);
    }

  private:
    void ReadLine(const std::string& line)
    {
        const auto words = PingWords(line);
        if (const auto average = AverageIn(line); IsTime(average))
        {
            TakeAverage(average);
        }
        else if (const auto loss = LossIn(line); !loss.empty() && m_isOpen)
        {
            m_runs.back().loss = loss;
        }
        else if (const auto target = TargetIn(words); !target.empty())
        {
            const bool isFirstLine = words[0] == "PING" || words[0] == "Pinging";
            const bool isAnother = words[0] == "---" && m_hasStatistics;
            if (isFirstLine || isAnother || !m_isOpen)
            {
                Open(target);
            }
            m_hasStatistics = !isFirstLine;
        }
        else if (!ReadCommand(line, words))
        {
            ReadHeading(line);
        }
    }

    void Open(const std::string& target)
    {
        const bool isNamed = !m_named.empty();
        const auto& name = isNamed ? m_named : m_typed.empty() ? target : m_typed;
        m_runs.push_back({m_line, m_source, name, isNamed});
        m_named.clear();
        m_typed.clear();
        m_isOpen = true;
        m_hasHeading = false;
    }

    void TakeAverage(const std::string& average)
    {
        if (!m_isOpen)
        {
            Open("");
        }
        m_isOpen = false;
        try
        {
            // Ping prints three decimals and never a thousands separator.
            RttCells cells(std::vector<TableRow>{});
            m_runs.back().rtt = cells.Read(average, std::chrono::milliseconds(1));
        }
        catch (const std::invalid_argument& error)
        {
            throw InputError(fmt::format("{}:{}", m_label, m_line), error.what());
        }
    }

    void ReadHeading(const std::string& line)
    {
        if (const auto [source, target] = NamesInHeading(line); !source.empty())
        {
            m_source = source;
            m_named = target;
            m_hasHeading = true;
            m_isOpen = false;
        }
    }

    /// @return whether the line has a prompt or a command
    bool ReadCommand(const std::string& line, const std::vector<std::string>& words)
    {
        const auto ping = std::ranges::find_if(words, [](const std::string& word) {
            const auto name = word.substr(word.find_last_of(">$#/") + 1);
            return name == "ping" || name == "ping6" || name == "ping.exe";
        });
        auto host = HostInPrompt(line);
        if (host.empty() && ping == words.end())
        {
            return false;
        }
        const auto has = [&](const char* word) {
            return std::find(words.begin(), ping, word) != ping;
        };
        const bool isRemote = has("ssh") || has("exec");
        if (isRemote)
        {
            const auto& before = *std::prev(ping);
            host = before.substr(before.find('@') + 1);
            host = has("ssh") && IsHostName(host) && host != "sudo" ? host : "";
        }
        if (m_named.empty() && (!host.empty() || (isRemote && !m_hasHeading)))
        {
            m_source = host;
        }
        const bool isCommand = // and not a title such as "# ping results"
            !HostInPrompt(line).empty() || line.starts_with("$ ") || line.find(":\\") != line.npos;
        m_typed = isCommand ? TypedTarget({ping, words.end()}) : "";
        m_isOpen = false;
        return true;
    }

    /// The only argument that is neither an option nor a number; empty if there are several.
    static std::string TypedTarget(std::span<const std::string> command)
    {
        std::vector<std::string> names;
        for (std::size_t i = 1; i < command.size() && command[i] != "|"; ++i)
        {
            if (command[i].find_first_of("$;&") != std::string::npos)
            {
                return ""; // a loop, or several commands
            }
            if (IsHostName(command[i]) && !IsTime(command[i]))
            {
                names.push_back(command[i]);
            }
        }
        return names.size() == 1 ? names[0] : "";
    }

    std::string m_label;
    std::vector<PingRun> m_runs;
    std::size_t m_line = 0;
    std::string m_source;
    std::string m_named;          //!< the next target, from a heading
    std::string m_typed;          //!< the next target, from a command
    bool m_isOpen = false;        //!< whether further lines belong to the last run
    bool m_hasStatistics = false; //!< whether the statistics of the last run have begun
    bool m_hasHeading = false;    //!< since the last run
};

/// Give targets the names that their hosts have as sources: "ams.example.org" is "ams", and
/// "10.0.0.2" is "ip-10-0-0-2".
void
MatchTargetsToSources(std::vector<PingRun>& runs)
{
    std::map<std::string, std::string> sources; // by key
    for (const auto& run : runs)
    {
        sources.emplace(NameKey(run.source), run.source);
    }
    const auto shortKey = [](std::string name) {
        if (!IsIpAddress(name))
        {
            return NameKey(name.substr(0, name.find('.')));
        }
        std::ranges::replace(name, '.', '-');
        return "ip-" + name;
    };
    std::map<std::string, std::set<std::string>> targets; // by short key
    for (const auto& run : runs)
    {
        targets[shortKey(run.target)].insert(NameKey(run.target));
    }
    for (auto& run : runs)
    {
        const auto key = shortKey(run.target);
        if (!sources.contains(NameKey(run.target)) && sources.contains(key) &&
            std::ssize(targets[key]) - std::ranges::count(targets[key], key) == 1)
        {
            run.target = sources[key];
        }
    }
}

/// @throws InputError if it is not clear which two sites a run connects
void
CheckPingEnds(const std::vector<PingRun>& runs, const std::string& label)
{
    std::set<std::string> sources;
    for (const auto& run : runs)
    {
        sources.insert(run.source);
    }
    const bool hasAddresses = std::ranges::any_of(sources, IsIpAddress);
    for (const auto& run : runs)
    {
        const auto refuse = [&](const std::string& message) {
            throw InputError(fmt::format("{}:{}", label, run.line), message);
        };
        if (run.target.empty())
        {
            refuse("this summary of ping does not name its target: add a line such as "
                   "\"fra -> ams\" above it");
        }
        if (run.source.empty())
        {
            refuse("ping does not print where it ran, so the source of the ping to " + run.target +
                   " is missing: include the shell prompt, or add a line such as \"from fra\" "
                   "above it");
        }
        if (sources.size() > 1 && !hasAddresses && !run.isNamed && IsIpAddress(run.target))
        {
            refuse("the sources have names, but " + run.target +
                   " is an address, so its site is unknown: add a line such as \"" + run.source +
                   " -> ams\" above it");
        }
    }
}

} // namespace

bool
IsPingOutput(std::string_view text)
{
    return std::ranges::any_of(PingLines(text), [](const std::string& line) {
        const bool mayNameTarget = line.starts_with("--- ") || line.starts_with('P');
        return (line.find('=') != line.npos && IsTime(AverageIn(line))) ||
               (mayNameTarget && !TargetIn(PingWords(line)).empty());
    });
}

RttSamples
ReadPingSamples(std::string_view text, const std::string& label)
{
    auto runs = PingRunReader(label).Read(text);
    RttSamples samples;
    samples.hadUnits = true;
    for (const auto& run : runs)
    {
        if (!run.rtt)
        {
            samples.doubts.push_back(
                fmt::format("the ping to {} in line {} is ignored, because it has no average RTT",
                            run.target,
                            run.line));
        }
        else if (!run.loss.empty())
        {
            samples.doubts.push_back(fmt::format(
                "the ping to {} in line {} lost {} % of its packets, but only its RTT is used, so "
                "real latency will be higher",
                run.target,
                run.line,
                run.loss));
        }
    }
    std::erase_if(runs, [](const auto& run) { return !run.rtt; });
    if (runs.empty())
    {
        throw InputError(
            label,
            "the output of ping has no summary with min/avg/max: either no packet was "
            "received, or the last line is missing (end ping with Ctrl-C, or use -c 10)");
    }
    if (runs.size() == 1 && runs[0].source.empty())
    {
        runs[0].source = "local";
        samples.doubts.emplace_back("ping does not print where it ran, so that site is called "
                                    "local; to name it, add a line such as \"from fra\" above it");
    }
    MatchTargetsToSources(runs);
    CheckPingEnds(runs, label);
    std::map<std::string, std::size_t> sites; // by key
    const auto siteOf = [&](const std::string& name) {
        const auto [site, isNew] = sites.emplace(NameKey(name), sites.size());
        if (isNew)
        {
            samples.sites.push_back(name);
            samples.withColumn.insert(site->second);
        }
        return site->second;
    };
    for (const auto& run : runs)
    {
        if (NameKey(run.source) != NameKey(run.target)) // a host's loopback is no link
        {
            const auto from = siteOf(run.source);
            samples.times[{from, siteOf(run.target)}].push_back(*run.rtt);
        }
    }
    if (sites.empty())
    {
        throw InputError(label,
                         "every ping has the same source and target: a heading must name the host "
                         "that ping ran on, as in \"from fra\" or \"fra -> ams\"");
    }
    if (sites.size() > MOST_PING_SITES)
    {
        throw InputError(label,
                         fmt::format("expected at most {} sites, found more", MOST_PING_SITES));
    }
    return samples;
}

} // namespace etcdlab::study
