// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/import/read-evidence.h"

#include "analysis/input/line-scan.h"
#include "analysis/output/text.h"
#include "analysis/real/import/identify-members.h"
#include "analysis/real/import/installer-config.h"
#include "analysis/real/import/log-collector.h"
#include "analysis/real/import/member-pages.h"
#include "analysis/real/import/tool-output.h"
#include "helper/scenario/distribution.h"
#include "helper/scenario/document.h"
#include "model/base/utf8.h"

#include <algorithm>
#include <cctype>
#include <filesystem>
#include <sstream>

namespace etcdlab::real
{

namespace
{

constexpr std::size_t LONGEST_INPUT_LINE =
    200'000; // fio's JSON on one line has 10 kB for each job.
constexpr std::size_t MOST_OTHER_BYTES = 2'000'000;

/// Without a terminal's colors (ECMA-48, 5.4), and with plain spaces for those of web pages.
void
CleanLine(std::string& line)
{
    if (line.find('\x1b') == line.npos && line.find('\xc2') == line.npos)
    {
        return;
    }
    std::string clean;
    for (std::size_t i = 0; i < line.size(); ++i)
    {
        if (line.compare(i, 2, "\x1b[") == 0)
        {
            i = std::min(line.find_first_not_of("0123456789:;?", i + 2), line.size());
            continue;
        }
        const bool isSpace = line.compare(i, 2, "\u00a0") == 0;
        clean += isSpace ? ' ' : line[i];
        i += isSpace ? 1 : 0;
    }
    line = std::move(clean);
}

/// Calls `take(line, number, isEnded)` for each line. A progress bar's carriage return ends one too.
template <class Take>
void
ForEachLine(std::istream& input, const std::string& origin, Take take)
{
    constexpr std::size_t CHUNK = 1 << 16;
    std::string mark; // of UTF-16
    std::string line;
    std::size_t number = 1;
    for (bool isFirst = true; input; isFirst = false)
    {
        std::string chunk(CHUNK, '\0');
        chunk.resize(static_cast<std::size_t>(input.read(chunk.data(), CHUNK).gcount()));
        if (isFirst || !mark.empty())
        {
            chunk.insert(0, mark);
            mark = chunk.starts_with("\xff\xfe") || chunk.starts_with("\xfe\xff")
                       ? chunk.substr(0, 2)
                       : "";
            chunk = AsUtf8(std::move(chunk));
        }
        if (isFirst && scan::Has(chunk.substr(0, 64), scan::Text("\0", 1)))
        {
            throw InputError(
                origin,
                Mismatch("text", "binary data: unpack it, as in zcat FILE | etcdlab import -"));
        }
        for (const char c : chunk)
        {
            if (c == '\n' || c == '\r')
            {
                CleanLine(line);
                take(line, number, true);
                line.clear();
                number += c == '\n' ? 1 : 0;
            }
            else if (line.size() < LONGEST_INPUT_LINE)
            {
                line += c;
            }
        }
    }
    CleanLine(line);
    take(line, number, false);
}

/// Restores the lines of etcd's log output from what `jq .` prints, and from the CSV of a log viewer.
class LogUnwrapper
{
  public:
    using Take = std::function<void(const std::string& line, std::size_t number, bool isEnded)>;

    explicit LogUnwrapper(Take take)
        : m_take(std::move(take))
    {
    }

    void operator()(const std::string& line, std::size_t number, bool isEnded)
    {
        constexpr std::size_t MOST_FIELDS = 200; // the line at start-up has about 60
        const auto text = scan::Trimmed(line, " \t,");
        if (text == "{" || m_object.size() == MOST_FIELDS)
        {
            Flush();
        }
        if (text != "{" && m_object.empty())
        {
            scan::Has(line, R"(""msg"":)") ? m_take(WithSingleQuotes(line), number, isEnded)
                                           : m_take(line, number, isEnded);
            return;
        }
        m_object.push_back({number, line});
        if (text == "}" || !isEnded)
        {
            const auto joined = output::Join(m_object, "", [](const auto& each) {
                return std::string(scan::Trimmed(each.text));
            });
            if (scan::Has(joined, R"("msg)"))
            {
                m_object = {{number, joined}};
            }
            Flush();
        }
    }

  private:
    /// The cell with the JSON, in which CSV has doubled each quote.
    static std::string WithSingleQuotes(const std::string& line)
    {
        std::string json;
        for (auto at = line.find('{'); at < line.size();
             at += line.compare(at, 2, R"("")") == 0 ? 2 : 1)
        {
            json += line[at];
        }
        return json;
    }

    void Flush()
    {
        for (const auto& line : std::exchange(m_object, {}))
        {
            m_take(line.text, line.number, true);
        }
    }

    Take m_take;
    std::vector<InputLine> m_object; //!< Since its "{".
};

/// Parses the JSON that begins at the start of a line, and marks its lines.
void
FindDocuments(ToolOutput& input)
{
    constexpr int MOST_ATTEMPTS = 100;
    std::string text;
    std::vector<std::size_t> starts;
    for (const auto& line : input.lines)
    {
        starts.push_back(text.size());
        text.append(line.text).append("\n");
    }
    std::istringstream stream(text);
    int attempts = 0;
    for (std::size_t i = 0; i < starts.size() && attempts < MOST_ATTEMPTS; ++i)
    {
        const auto first = scan::Trimmed(input.lines[i].text);
        if (!first.starts_with('{') && !first.starts_with("[{") && first != "[")
        {
            continue;
        }
        ++attempts;
        try
        {
            stream.clear();
            nlohmann::json json;
            stream.seekg(static_cast<std::streamoff>(starts[i])) >> json;
            const auto end =
                std::ranges::lower_bound(starts, static_cast<std::size_t>(stream.tellg()));
            for (; i < static_cast<std::size_t>(end - starts.begin()); ++i)
            {
                input.lines[i].taken = !scan::Has(input.lines[i].text, "\"--"); // A pod's flags.
            }
            --i;
            input.documents.push_back(std::move(json));
        }
        catch (const nlohmann::json::exception&)
        {
            continue; // No JSON begins here.
        }
    }
}

bool
HasWords(scan::Text line)
{
    return std::ranges::any_of(line, [](unsigned char c) { return std::isalnum(c) != 0; });
}

/// @param beyond lines that were not even kept
void
ReportRest(ToolOutput& input, std::size_t beyond)
{
    std::erase_if(input.lines, [](const auto& line) { return line.taken || !HasWords(line.text); });
    auto& skipped = input.report.skipped;
    if (!input.documents.empty())
    {
        skipped.push_back(SpokenCount(input.documents.size(), "JSON document") +
                          " of an unknown kind");
    }
    if (!input.lines.empty())
    {
        skipped.push_back(
            fmt::format("{}, {} line {}: {}",
                        output::Grouped(SpokenCount(input.lines.size(), "other line")),
                        input.lines.size() == 1 ? "namely" : "such as",
                        input.lines[0].number,
                        Quoted(scan::Trimmed(input.lines[0].text))));
    }
    if (beyond > 0)
    {
        skipped.push_back(output::Grouped(SpokenCount(beyond, "later line")) +
                          " that were only searched for log output and metrics");
    }
}

void
CheckTimers(ClusterEvidence& evidence)
{
    using namespace std::chrono_literals;
    auto& settings = evidence.settings;
    settings.isHeartbeatAssumed = !settings.heartbeat;
    settings.isElectionAssumed = !settings.election;
    const auto preset =
        DefaultsOfDistribution(settings.distribution).value("member", nlohmann::json());
    for (const auto& [key, timer] : {std::pair{"heartbeat_interval", &settings.heartbeat},
                                     {"election_timeout", &settings.election}})
    {
        if (!*timer && preset.contains(key))
        {
            const auto usual = preset[key].get<std::string>();
            *timer = ParseDuration(usual);
            evidence.assumed.push_back(
                fmt::format("{} {}, the default of {}", key, usual, settings.distribution));
        }
    }
    if (!settings.election && settings.heartbeat > 200ms) // The default would be refused.
    {
        settings.election = std::min<Duration>(10 * settings.heartbeat.value_or(0s), 50s);
        evidence.assumed.emplace_back("an election timeout of ten heartbeat intervals");
    }
    const auto heartbeat = settings.heartbeat.value_or(100ms);
    const auto election = settings.election.value_or(1s);
    if (election < 5 * heartbeat || election > 50s)
    {
        throw InputError(fmt::format(
            "import: etcd requires an election timeout of 5 heartbeat intervals to 50 s, but the "
            "inputs give {} and a heartbeat interval of {}",
            Format(election),
            Format(heartbeat)));
    }
    if (settings.timersChanged)
    {
        evidence.assumed.emplace_back(
            "the last heartbeat interval and election timeout in the logs "
            "applied all the time, although they also show others");
    }
}

} // namespace

void
EvidenceReader::Read(std::istream& input, const std::string& origin, bool isOnDisk)
{
    ToolOutput rest{.report = {origin}};
    LogCollector log;
    ScrapeSplitter splitter(origin);
    std::size_t bytes = 0;
    std::size_t beyond = 0;
    const auto take = [&](const std::string& line, std::size_t number, bool isEnded) {
        if (const auto read = line.empty() ? std::nullopt : ReadLogLine(line, m_evidence.settings))
        {
            log.Add(*read);
        }
        else if (!line.empty() && !splitter.Add(line, number))
        {
            if (!isEnded && splitter.Samples() > 0 && scan::Has(scan::Until(line, " {"), "_") &&
                scan::Has(line, "{"))
            {
                throw InputError(fmt::format("{}:{}", origin, number), DamagedSample(line, true));
            }
            bytes += sizeof(InputLine) + line.size();
            bytes <= MOST_OTHER_BYTES ? rest.lines.push_back({number, line}) : void(++beyond);
        }
    };
    ForEachLine(input, origin, LogUnwrapper(take));
    log.Finish(std::filesystem::path(origin).stem().string(), m_evidence, rest.report);
    auto scrapes = splitter.Finish();
    if (splitter.Samples() > 0)
    {
        (scrapes.empty() ? rest.report.skipped : rest.report.took)
            .push_back(scrapes.empty() ? "the metrics of another program than etcd"
                                       : SpokenCount(scrapes.size(), "scrape") + " of /metrics");
    }
    for (auto& scrape : scrapes)
    {
        scrape.isOnDisk = isOnDisk;
        m_scrapes.push_back(std::move(scrape));
    }
    FindDocuments(rest);
    std::ranges::move(ReadFio(rest), std::back_inserter(m_evidence.fio));
    ReadEtcdctl(rest, m_evidence);
    std::ranges::move(ReadPings(rest), std::back_inserter(m_evidence.pings));
    ReportKubesprayInventory(rest);
    ReadEtcdFlags(rest, m_evidence.settings);
    ReportRest(rest, beyond);
    m_evidence.inputs.push_back(std::move(rest.report));
}

void
EvidenceReader::ReadDisk(std::istream& input, const std::string& origin)
{
    const auto before = m_evidence.fio.size();
    Read(input, origin);
    if (m_evidence.fio.size() == before)
    {
        throw InputError(origin,
                         Mismatch("fio's output with \"sync percentiles\" up to at least p99, as "
                                  "with --ioengine=sync --fdatasync=1",
                                  "none"));
    }
}

void
EvidenceReader::ReadLink(std::istream& input, const std::string& origin, const std::string& link)
{
    auto& pings = m_evidence.pings;
    const auto before = pings.size();
    Read(input, origin);
    if (pings.size() == before)
    {
        throw InputError(
            origin, Mismatch("ping's output, which ends in \"rtt min/avg/max/mdev = …\"", "none"));
    }
    m_evidence.links[link] = pings[before];
    if (pings.size() > before + 1)
    {
        m_evidence.inputs.back().skipped.push_back(
            "every RTT but the first, because --ping names one link, " + link);
    }
    pings.resize(before);
}

void
EvidenceReader::Add(ClusterEvidence::Member member)
{
    m_evidence.members.push_back(std::move(member));
}

ClusterEvidence
EvidenceReader::Finish(double seconds)
{
    const auto& inputs = m_evidence.inputs;
    if (m_evidence.members.empty() && !inputs.empty() &&
        std::ranges::all_of(inputs, [](const auto& input) { return input.took.empty(); }))
    {
        throw InputError(
            inputs[0].origin,
            Mismatch(
                "etcd's metrics, log output or flags, or the output of etcdctl, fio, ping or mtr",
                inputs[0].skipped.empty() ? "nothing" : "only " + inputs[0].skipped[0]));
    }
    const auto scrapes = m_scrapes.size();
    const auto members = MembersOfScrapes(std::move(m_scrapes), seconds);
    const auto used = members.size() + static_cast<std::size_t>(std::ranges::count_if(
                                           members, &ClusterEvidence::Member::isDifference));
    if (used < scrapes)
    {
        m_evidence.assumed.emplace_back(
            "only the first and the last scrape of a member count, and excerpts of one instance "
            "that have no metric in common are parts of one scrape");
    }
    for (const auto& member : members)
    {
        if (member.isDifference && member.id.empty())
        {
            m_evidence.assumed.push_back("the scrapes of " + member.host +
                                         " are of one member, so their difference is used");
        }
        m_evidence.members.push_back(member);
    }
    CheckTimers(m_evidence);
    IdentifyMembers(m_evidence);
    return std::move(m_evidence);
}

} // namespace etcdlab::real
