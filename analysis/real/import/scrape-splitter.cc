// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/import/scrape-splitter.h"

#include "analysis/input/line-scan.h"
#include "analysis/real/import/fsync-histogram.h"
#include "model/base/errors.h"
#include "model/base/utf8.h"

#include <algorithm>
#include <cctype>

namespace etcdlab::real
{

namespace
{

constexpr std::size_t MOST_SAMPLES = 500'000; // A dump has up to 3000.
constexpr std::size_t MOST_SCRAPES = 1000;

std::string
FamilyOf(const std::string& name)
{
    const bool isPart =
        name.ends_with("_bucket") || name.ends_with("_sum") || name.ends_with("_count");
    return isPart ? name.substr(0, name.rfind('_')) : name;
}

/// Whether a line is a sample, perhaps behind curl's progress meter or grep's file name.
bool
FindSample(scan::Text line, scan::Text& prefix, std::string& name, ScrapedSample& sample)
{
    line = scan::Trimmed(line, " \t>`");
    for (const scan::Text start : {"", ":etcd_", ":grpc_", ":process_", ":go_", "etcd_"})
    {
        const auto at = line.find(start);
        const bool isGrep = start.starts_with(':');
        sample = {};
        if (at != scan::Text::npos &&
            ReadSample(line.substr(at + (isGrep ? 1 : 0)), name, sample) &&
            name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789_") == name.npos &&
            scan::Has(name, "_") && std::isalpha(static_cast<unsigned char>(name[0])) != 0)
        {
            prefix = isGrep ? scan::Until(line.substr(0, at), ":") : "";
            prefix = prefix.find_first_not_of(scan::DIGITS) == scan::Text::npos ? "" : prefix;
            return true;
        }
    }
    return false;
}

/// Prometheus adds labels to what it has scraped. @return the one that names the member
std::string
TakeInstance(ScrapedSample& sample)
{
    std::string instance;
    for (const char* label : {"node", "pod", "instance"})
    {
        if (const auto value = sample.labels.extract(label))
        {
            instance = value.mapped();
        }
    }
    return instance;
}

/// Two scrapes with the same instance are subtracted, so it is empty unless the command is sure to
/// reach the same member each time. @param line up to "/metrics"
std::string
InstanceInCommand(scan::Text line)
{
    const auto address = line.substr(line.find_last_of(" /'\"") + 1);
    const auto prompt = std::min(line.find("$ "), line.find("# "));
    const auto command = prompt == line.npos ? line : line.substr(prompt + 2);
    const bool isLocal = address.starts_with("localhost") || address.starts_with("127.0.0.1");
    if ((isLocal ? command : address).find_first_of("${%*") != line.npos) // A loop's variable.
    {
        return "";
    }
    if (!isLocal)
    {
        return std::string(address);
    }
    // A local address is that of the host in the prompt, or of the one in "ssh HOST" or "exec POD".
    auto host =
        scan::Until(scan::After(line.substr(0, line.size() - command.size()), "@"), " :]$#");
    const auto words = scan::Split(command);
    const auto remote =
        std::ranges::find_if(words, [](auto each) { return each == "ssh" || each == "exec"; });
    for (auto word = std::ranges::next(remote, 1, words.end()); word != words.end(); ++word)
    {
        if (!word->starts_with('-') && word[-1] != "-n" && word[-1] != "-p")
        {
            host = word->substr(word->find_last_of("@/") + 1);
            break;
        }
    }
    auto instance = std::string(host) + ":" + std::string(command);
    std::erase(instance, '/'); // It must not look like a URL with another host.
    return host.empty() ? "" : instance;
}

} // namespace

ScrapeSplitter::ScrapeSplitter(std::string origin)
    : m_origin(std::move(origin))
{
}

bool
ScrapeSplitter::Add(std::string_view line, std::size_t number)
{
    if (scan::Has(line, "# HELP ") || scan::Has(line, "# TYPE "))
    {
        return true;
    }
    scan::Text prefix;
    std::string name;
    ScrapedSample sample;
    if (!scan::Has(line, "_") || !FindSample(line, prefix, name, sample))
    {
        if (const auto end = line.find("/metrics"); end != line.npos)
        {
            m_fetched = InstanceInCommand(line.substr(0, end));
            m_open.clear();
        }
        return false;
    }
    if (const auto at = FirstNotUtf8(line))
    {
        throw InputError(m_origin + ":" + std::to_string(number), NotUtf8(line[*at]));
    }
    if (++m_samples > MOST_SAMPLES || m_scrapes.size() > MOST_SCRAPES)
    {
        throw InputError(m_origin + ":" + std::to_string(number),
                         Mismatch("at most " + std::to_string(MOST_SCRAPES) + " scrapes with " +
                                      std::to_string(MOST_SAMPLES) + " metrics",
                                  "more"));
    }
    if (constexpr scan::Text ETCD_2 = "etcd_wal_fsync_durations_seconds"; name.starts_with(ETCD_2))
    {
        name.replace(0, ETCD_2.size(), WAL_FSYNCS);
    }
    const auto instance = TakeInstance(sample);
    Take(!instance.empty() ? instance
         : !prefix.empty() ? std::string(prefix)
                           : m_fetched,
         name,
         std::move(sample));
    m_scrapes.back().line = m_scrapes.back().line == 0 ? number : m_scrapes.back().line;
    return true;
}

void
ScrapeSplitter::Take(const std::string& instance, const std::string& name, ScrapedSample sample)
{
    auto series = name;
    for (const auto& [label, value] : sample.labels)
    {
        series.append("\n").append(label).append("=").append(value);
    }
    const auto family = FamilyOf(name);
    const auto to = sample.labels.find("To");
    const auto peer = to != sample.labels.end() && name.ends_with("_bucket") ? to->second : "";
    auto open = m_open.find(instance);
    if (open == m_open.end() || open->second.series.contains(series) ||
        (family != open->second.family ? open->second.families.contains(family) && family != name
                                       : !peer.empty() && peer < open->second.peer))
    {
        open = m_open.insert_or_assign(instance, Open{m_scrapes.size()}).first;
        m_scrapes.push_back({m_origin, instance});
    }
    auto& state = open->second;
    state.peer = family != state.family || !peer.empty() ? peer : state.peer;
    state.family = family;
    state.families.insert(family);
    state.series.insert(std::move(series));
    m_scrapes[state.scrape].page.Add(name, std::move(sample));
}

std::vector<Scrape>
ScrapeSplitter::Finish()
{
    std::vector<Scrape> scrapes;
    for (auto& scrape : m_scrapes)
    {
        const auto last = std::find_if(scrapes.rbegin(), scrapes.rend(), [&](const auto& other) {
            return other.instance == scrape.instance;
        });
        if (last == scrapes.rend() ||
            !(last->page == scrape.page || last->page.Absorb(scrape.page)))
        {
            scrapes.push_back(std::move(scrape));
        }
    }
    std::erase_if(scrapes, [](const auto& scrape) { return !scrape.page.IsOfEtcd(); });
    if (scrapes.size() == 1)
    {
        scrapes[0].line = 0;
    }
    return scrapes;
}

} // namespace etcdlab::real
