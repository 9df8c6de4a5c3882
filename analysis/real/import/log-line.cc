// SPDX-License-Identifier: GPL-2.0-only
// The wording is that of etcd 3.2 to 3.7 and of etcd-io/raft.
#include "analysis/real/import/log-line.h"

#include "analysis/input/line-scan.h"
#include "model/base/versions.h"

#include <algorithm>
#include <array>
#include <chrono>

namespace etcdlab::real
{

namespace
{

using scan::After;
using scan::Has;
using scan::Text;
using scan::ValueOf;
using LogKind = LogEvent::Kind;

/// Whether a text begins like a pattern in which 0 stands for a digit, and ? for any character.
bool
LooksLike(Text text, Text pattern)
{
    return text.size() >= pattern.size() &&
           std::equal(pattern.begin(), pattern.end(), text.begin(), [](char wanted, char c) {
               return wanted == '0' ? c >= '0' && c <= '9' : wanted == '?' || wanted == c;
           });
}

int
FieldAt(Text text, std::size_t at, std::size_t length = 2)
{
    return static_cast<int>(scan::NumberIn(text.substr(at, length)).value_or(0));
}

struct Timestamp
{
    double seconds;
    double precision;
    Text before;
    Text after;
};

/// @param rest begins with the time of day
Timestamp
TimestampOn(int year, int month, int day, Text before, Text rest)
{
    using namespace std::chrono;
    const sys_days date(std::chrono::year(year) / std::clamp(month, 1, 12) / 1);
    auto time = duration<double>(date.time_since_epoch() + days(day - 1) + hours(FieldAt(rest, 0)) +
                                 minutes(FieldAt(rest, 3)));
    rest.remove_prefix(6);
    const bool isWhole = !LooksLike(rest, "00.0") && !LooksLike(rest, "00,0");
    time += duration<double>(scan::TakeNumber(rest).value_or(0));
    if (LooksLike(rest, "?0000") || LooksLike(rest, "?00:00"))
    {
        const auto offset =
            hours(FieldAt(rest, 1)) + minutes(FieldAt(rest, rest[3] == ':' ? 4 : 3));
        time -= (rest[0] == '+' ? 1 : rest[0] == '-' ? -1 : 0) * offset;
    }
    return {time.count(), isWhole ? 1.0 : 0.0, before, After(rest, " ")};
}

/// The first "2025-01-02T03:04:05.6Z", "2025/01/02 03:04:05" or syslog's "Jan  2 03:04:05".
std::optional<Timestamp>
FirstTimestamp(Text line)
{
    constexpr std::size_t LONGEST_PREFIX = 300;
    constexpr Text MONTHS = "JanFebMarAprMayJunJulAugSepOctNovDec";
    constexpr int LEAP_YEAR = 2000;
    for (auto colon = line.find(':', 2); colon < LONGEST_PREFIX; colon = line.find(':', colon + 1))
    {
        const auto at = colon - 2;
        if (!LooksLike(line.substr(at), "00:00:00"))
        {
            continue;
        }
        if (const auto date = line.substr(at < 11 ? at : at - 11); LooksLike(date, "0000?00?00"))
        {
            return TimestampOn(FieldAt(date, 0, 4),
                               FieldAt(date, 5),
                               FieldAt(date, 8),
                               line.substr(0, at - 11),
                               line.substr(at));
        }
        if (const auto date = line.substr(at < 7 ? at : at - 7); LooksLike(date, "??? ?0 "))
        {
            const auto month = static_cast<int>(MONTHS.find(date.substr(0, 3)) / 3 % 12) + 1;
            return TimestampOn(LEAP_YEAR, month, FieldAt(date, 4), {}, line.substr(at));
        }
    }
    return std::nullopt;
}

/// The host of journalctl, the pod of `kubectl logs --prefix` or stern, or the name before "|" or ":".
Text
SourceOf(const Timestamp& stamp)
{
    if (const auto words = scan::Split(stamp.after.substr(0, stamp.after.find(": ")));
        words.size() == 2 && (words[1].ends_with(']') || words[1] == "etcd") &&
        !Has(words[0], ":") && Has(stamp.after, ": "))
    {
        return words[0];
    }
    const auto words = scan::Split(scan::Until(stamp.before, "{"), " \t|>");
    const auto found = std::find_if(
        words.rbegin(), words.rend(), [](Text word) { return word != "raft" && word != "etcd"; });
    const auto word = found == words.rend() ? Text() : *found;
    const auto name = word.starts_with("[pod/") ? scan::Until(After(word, "/"), "/]")
                                                : scan::Trimmed(scan::Until(word, ":"), "[]`*-");
    return name.find_first_not_of(scan::DIGITS) == Text::npos ? Text() : name;
}

std::uint64_t
IdAfter(Text line, Text mark)
{
    return scan::IdIn(scan::Until(After(line, mark), " \"\\,)]"));
}

/// Raft begins each message with the member's own ID.
std::uint64_t
IdBefore(Text line, Text mark)
{
    const auto before = line.substr(0, line.find(mark));
    return scan::IdIn(before.substr(before.find_last_not_of("0123456789abcdef") + 1));
}

bool
HasAny(Text line, std::initializer_list<Text> parts)
{
    return std::ranges::any_of(parts, [line](Text part) { return Has(line, part); });
}

bool
ReadRaftMessage(Text line, LogLine& read)
{
    struct Message
    {
        Text words;
        LogKind kind;
    };
    static constexpr auto MESSAGES =
        std::to_array<Message>({{" elected leader ", LogKind::NEW_LEADER},
                                {" changed leader from ", LogKind::NEW_LEADER},
                                {" became leader at term", LogKind::NEW_LEADER},
                                {" lost leader ", LogKind::LOST_LEADER},
                                {" is starting a new election", LogKind::CAMPAIGN},
                                {"Vote request to ", LogKind::VOTE_REQUEST},
                                {" stepped down to follower since quorum", LogKind::LOST_QUORUM},
                                {"lease is not expired", LogKind::HEARS_LEADER}});
    const auto* const found =
        std::ranges::find_if(MESSAGES, [line](const auto& each) { return Has(line, each.words); });
    if (found == MESSAGES.end())
    {
        read.self = Has(line, " became ") ? IdBefore(line, " became ") : 0;
        return read.self != 0 && Has(line, " at term ");
    }
    const bool refuses = found->kind == LogKind::HEARS_LEADER;
    const bool asks = found->kind == LogKind::VOTE_REQUEST;
    read.self = IdBefore(line, refuses || asks ? " [logterm" : found->words);
    LogEvent event{found->kind};
    event.term = static_cast<std::uint64_t>(scan::NumberIn(After(line, " at term ")).value_or(0));
    event.former = IdAfter(line, " lost leader ") + IdAfter(line, " changed leader from ");
    event.other = refuses                       ? IdAfter(After(line, " ignored "), " from ")
                  : asks                        ? IdAfter(line, found->words)
                  : Has(line, " became leader") ? read.self
                  : event.former != 0           ? IdAfter(After(line, " leader from "), " to ")
                                                : IdAfter(line, " elected leader ");
    event.seconds = scan::NumberIn(After(line, "remaining ticks:")).value_or(0);
    if (event.term == 0 && event.kind != LogKind::LOST_QUORUM)
    {
        return false; // The line is cut off, or is another program's.
    }
    read.event = event;
    return true;
}

/// @param json the key with the duration  @param text the words before it in the text format
std::optional<LogEvent>
TimedEvent(LogKind kind, Text line, Text json, Text text)
{
    const auto seconds = scan::SecondsIn(Has(line, text) ? After(line, text) : ValueOf(line, json));
    return seconds ? std::optional(LogEvent{.kind = kind, .seconds = *seconds}) : std::nullopt;
}

std::optional<LogEvent>
ServerEvent(Text line)
{
    if (HasAny(line, {"slow fdatasync", "sync duration of "}))
    {
        return TimedEvent(LogKind::SLOW_FSYNC, line, "took", "sync duration of ");
    }
    if (Has(line, "failed to send out heartbeat on time"))
    {
        return TimedEvent(LogKind::LATE_HEARTBEAT, line, "exceeded-duration", " timeout for ");
    }
    if (HasAny(line, {"newRaft ", "received signal; shutting", " signal, shutting down"}))
    {
        return LogEvent{LogKind::RESTART};
    }
    if (const auto removed = std::max(scan::IdIn(ValueOf(line, "removed-remote-peer-id")),
                                      IdAfter(line, "removed member "));
        removed != 0)
    {
        return LogEvent{.kind = LogKind::REMOVED, .other = removed};
    }
    if (const auto from = After(line, "received a MsgAppResp message with higher term");
        !from.empty())
    {
        return LogEvent{
            .kind = LogKind::HIGHER_TERM,
            .term = static_cast<std::uint64_t>(scan::NumberIn(After(from, "term:")).value_or(0)),
            .other = IdAfter(from, "from ")};
    }
    if (HasAny(line, {"MsgTimeoutNow", "starts to transfer leadership"}))
    {
        return LogEvent{LogKind::TRANSFER};
    }
    if (!HasAny(line, {"peer", "on stream"}) ||
        !HasAny(line, {"could not connect", "unhealthy", "became inactive", "failed to dial"}))
    {
        return std::nullopt;
    }
    return LogEvent{.kind = Has(line, "refused") ? LogKind::PEER_DOWN : LogKind::PEER_ERROR,
                    .other = std::max({scan::IdIn(ValueOf(line, "remote-peer-id")),
                                       scan::IdIn(ValueOf(line, "peer-id")),
                                       IdAfter(line, "for peer "),
                                       IdAfter(line, "failed to dial ")})};
}

/// From the lines at start-up. A late heartbeat also shows the interval.
bool
ReadLoggedSettings(Text line, LogLine& read, EtcdSettings& settings)
{
    bool found = false;
    const auto value = [&](Text json, std::initializer_list<Text> texts) {
        auto text = ValueOf(line, json);
        for (const auto words : texts)
        {
            text = Has(line, words) ? scan::Until(After(line, words), " \\\"") : text;
        }
        found = found || !text.empty();
        return text;
    };
    const auto readTime = [&settings](Text text, std::optional<Duration>& setting) {
        if (const auto seconds = scan::SecondsIn(text))
        {
            const Duration time = std::chrono::ceil<std::chrono::milliseconds>(
                std::chrono::duration<double>(*seconds * (1 - 1e-9)));
            settings.timersChanged = settings.timersChanged || setting.value_or(time) != time;
            setting = time;
        }
    };
    readTime(value("heartbeat-interval", {": heartbeat = ", "on time (exceeded the "}),
             settings.heartbeat);
    readTime(value("election-timeout", {": election = "}), settings.election);
    if (const auto release = ReleaseIn(value("etcd-version", {"etcd Version: "})))
    {
        settings.release = Format(*release);
    }
    if (HasAny(line, {"starting an etcd server", ": name = "}))
    {
        read.name = value("name", {": name = "});
    }
    if (const auto preVote = value("pre-vote", {}); !preVote.empty())
    {
        settings.preVote = preVote == "true";
    }
    return found;
}

/// Raft lists them as decimal numbers. After a restart it repeats older lists, but ends with the latest.
void
ReadVoters(Text line, double time, EtcdSettings& settings)
{
    const auto list = After(line, "switched to configuration voters=(");
    if (Has(list, ")") && time >= settings.votersSince)
    {
        settings.votersSince = time;
        settings.voters.clear();
        for (const auto id : scan::Split(scan::Until(list, ")")))
        {
            settings.voters.insert(std::strtoull(std::string(id).c_str(), nullptr, 10));
        }
    }
}

bool
HasLogFormat(Text line)
{
    return (Has(line, "\"msg") && HasAny(line, {"\"caller", "\"ts"})) ||
           HasAny(line,
                  {" I | ", " W | ", " E | ", " N | ", " C | ", " D | ", " etcd[", "\tinfo\t"}) ||
           (Has(line, " Msg") && Has(line, " at term ")) ||
           (Has(line, "raft2") && Has(line, " INFO: "));
}

} // namespace

std::optional<LogLine>
ReadLogLine(std::string_view line, EtcdSettings& settings)
{
    LogLine read;
    const auto stamp = FirstTimestamp(line);
    const bool isFormatted = HasLogFormat(line);
    // A slow request quotes its keys, which can contain anything.
    read.isSlowApply = HasAny(line, {"apply request took", "apply entries took", ") to execute"});
    if (!read.isSlowApply && !ReadRaftMessage(line, read))
    {
        read.event = ServerEvent(line);
        read.self = scan::IdIn(ValueOf(line, "local-member-id"));
        read.cluster = scan::IdIn(ValueOf(line, "cluster-id"));
        const bool hasSettings = (stamp || isFormatted) && ReadLoggedSettings(line, read, settings);
        // A slow fsync whose time cannot be read must not count as read.
        if (!read.event && ((!hasSettings && !isFormatted) || Has(line, "slow fdatasync")))
        {
            return std::nullopt;
        }
    }
    settings.hasTextLog = settings.hasTextLog || HasAny(line, {" I | ", " W | ", "raft20"});
    if (settings.distribution.empty() && Has(line, " k3s["))
    {
        settings.distribution = "k3s";
    }
    read.isAboutRaft = !read.isSlowApply && HasAny(line, {"leader", "raft", "elect", " at term "});
    const auto own = ValueOf(line, "ts"); // It is more precise than a prefix.
    if (const auto time = Has(own, ":") ? FirstTimestamp(own) : stamp)
    {
        read.time = time->seconds;
        read.precision = time->precision;
    }
    if (!own.empty() && !Has(own, ":")) // Unix time
    {
        read.time = scan::NumberIn(own);
        read.precision = read.time ? 0 : -1;
    }
    ReadVoters(line, read.time.value_or(0), settings);
    const auto host = ValueOf(line, "_HOSTNAME"); // journalctl -o json
    read.source = host.empty() && stamp ? SourceOf(*stamp) : host;
    return read;
}

} // namespace etcdlab::real
