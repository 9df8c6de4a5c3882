// SPDX-License-Identifier: GPL-2.0-only
#include "model/etcd/wire/replay-log.h"

#include "model/base/contains.h"
#include "model/base/errors.h"
#include "model/base/file.h"
#include "model/base/nearest.h"
#include "model/base/output-file.h"
#include "model/base/table-numbers.h"
#include "model/base/table.h"
#include "model/base/utf8.h"
#include "model/etcd/wire/wire-size.h"

#include <algorithm>
#include <cmath>
#include <deque>
#include <map>

namespace etcdlab
{

namespace
{

/// Reads a log line by line.
class RequestLogReader
{
  public:
    explicit RequestLogReader(std::string label)
        : m_label(std::move(label))
    {
    }

    void Read(std::string_view text, const std::function<void(LoggedRequest&&)>& take)
    {
        const std::vector<std::string> columns = {"t_s",
                                                  "rpc",
                                                  "operation",
                                                  "resource",
                                                  "origin",
                                                  "request_bytes",
                                                  "response_bytes",
                                                  "response_count"};
        try
        {
            if (!text.empty())
            {
                ReadTableColumns(text, m_label, columns, columns, [&](const TableRow& row) {
                    m_line = row.line;
                    take(RequestOf(row.cells));
                });
            }
            m_decimals.CheckDoubts(m_label);
        }
        catch (const InputError& error)
        {
            throw ReplayLogError(error.what());
        }
        if (!m_first)
        {
            Fail("expected the columns t_s,rpc,operation,resource,origin,request_bytes,"
                 "response_bytes,response_count and a line for each request, found " +
                 std::string(text.empty() ? "an empty file" : "no request"));
        }
    }

  private:
    [[noreturn]] void Fail(const std::string& message) const
    {
        throw ReplayLogError(m_label + ":" + std::to_string(m_line) + ": " + message);
    }

    LoggedRequest RequestOf(const std::vector<std::string>& fields)
    {
        LoggedRequest request{SinceFirst(fields[0]), fields[1], fields[2], fields[3], fields[4]};
        if (!Contains(LoggedOperations(), request.operation))
        {
            Fail("operation: " + UnknownName(request.operation, LoggedOperations()));
        }
        const auto rpc = request.operation.substr(0, request.operation.find('-'));
        if (request.rpc != rpc)
        {
            Fail("rpc: expected \"" + rpc + "\" for " + request.operation + ", found \"" +
                 request.rpc + "\"");
        }
        request.requestBytes = Count("request_bytes", fields[5]);
        request.responseBytes = Count("response_bytes", fields[6]);
        request.count = Count("response_count", fields[7]);
        return request;
    }

    Duration SinceFirst(const std::string& cell)
    {
        constexpr double LONGEST = 1e6; // seconds: 11 days
        constexpr double LATEST = 1e10; // seconds since 1970: the year 2286
        const auto read = m_decimals.Read(cell, m_line);
        if (!read || *read < -LONGEST)
        {
            Fail("t_s: expected seconds such as 12.345, " + FoundForNumber(cell));
        }
        // The log of a simulated cluster begins with requests already under way, at times below 0.
        const double seconds = std::max(*read, 0.0);
        m_first = m_first.value_or(seconds);
        const double since = seconds - *m_first;
        if (seconds > LATEST || since > LONGEST)
        {
            Fail("t_s: expected seconds, at most 1000000 after the first line, found \"" + cell +
                 "\": is it in milliseconds or a smaller unit?");
        }
        if (seconds < m_last)
        {
            m_decimals.CheckDoubts(m_label); // "1,000" after "999"
            Fail("t_s: this line is earlier than the previous one: expected lines sorted by time");
        }
        m_last = seconds;
        // A double holds seconds since 1970 only to the microsecond.
        return Duration(*m_first > LONGEST ? std::llround(since * 1e6) * 1000
                                           : std::llround(since * 1e9));
    }

    std::int64_t Count(const char* column, const std::string& cell) const
    {
        const auto value = WholeNumberOfCell(cell);
        if (!value || *value < -1 || *value > 1'000'000'000)
        {
            Fail(std::string(column) + ": expected a whole number, or -1 if it was not logged, " +
                 FoundForNumber(cell));
        }
        return *value;
    }

    std::string m_label;
    std::size_t m_line = 1;
    TableDecimals m_decimals;
    std::optional<double> m_first; //!< seconds, as logged
    double m_last = 0;
};

std::string
TextOfRequestLog(const std::string& path)
{
    constexpr std::uintmax_t LARGEST_MB = 1000; // some 15 million lines
    std::error_code unknown;
    const auto megabytes = std::filesystem::file_size(path, unknown) / 1'000'000;
    if (!unknown && megabytes > LARGEST_MB)
    {
        throw ReplayLogError(path + ": expected at most " + std::to_string(LARGEST_MB) +
                             " MB, found " + std::to_string(megabytes) +
                             " MB: replay a part of the request trace");
    }
    ProtectInput(path);
    return AsUtf8(ReadFile(path));
}

/// Makes up keys and values for the lines of a log.
class Planner
{
  public:
    explicit Planner(std::uint64_t client)
        : m_prefix("/replay/" + std::to_string(client) + "/"),
          m_client(client)
    {
    }

    void Add(const LoggedRequest& logged)
    {
        if (logged.operation == "Status" || logged.operation == "Compact")
        {
            ++m_plan.skipped;
            return;
        }
        const auto [chain, added] = m_chains.try_emplace(logged.origin, m_chains.size());
        m_plan.requests.push_back({logged.at, chain->second, logged.operation, RequestFor(logged)});
    }

    ReplayPlan Take()
    {
        m_plan.chains = m_chains.size();
        return std::move(m_plan);
    }

  private:
    Request RequestFor(const LoggedRequest& logged)
    {
        if (logged.operation == "LeaseGrant")
        {
            return LeaseGrantRequest{3600, 0};
        }
        if (logged.rpc == "Range")
        {
            return RangeFor(logged);
        }
        if (logged.operation == "Txn-create")
        {
            return CreateFor(logged);
        }
        auto& written = m_written[logged.resource];
        if (written.empty())
        {
            written.push_back(Preload(logged.resource, 0));
        }
        const auto key = written.front();
        written.pop_front();
        if (logged.operation == "Txn-delete")
        {
            return TxnRequest{
                {}, {DeleteRangeRequest{key, ""}}, {RangeRequest{key, "", 0, 0, false, false}}};
        }
        written.push_back(key);
        return TxnRequest{{},
                          {PutRequest{key, ValueOf(logged.requestBytes, key), 0}},
                          {RangeRequest{key, "", 0, 0, false, false}}};
    }

    Request CreateFor(const LoggedRequest& logged)
    {
        const bool fails = logged.requestBytes == 0;
        const auto key = fails ? Preload(logged.resource, 0) : NextKey(logged.resource);
        if (!fails)
        {
            m_written[logged.resource].push_back(key);
        }
        return TxnRequest{
            {Compare{key, 0}}, {PutRequest{key, ValueOf(logged.requestBytes, key), 0}}, {}};
    }

    Request RangeFor(const LoggedRequest& logged)
    {
        RangeRequest range;
        const bool found = logged.count > 0;
        const bool alone = logged.operation == "Range-get";
        range.key =
            found ? Preload(logged.resource, logged.responseBytes) : NextKey(logged.resource);
        range.rangeEnd = alone ? "" : range.key + '\0'; // this key, but asked for as a list
        range.limit = logged.operation == "Range-list" ? 500 : 0;
        range.countOnly = logged.operation == "Range-count";
        return range;
    }

    /// Reads of one size share a key.
    std::string Preload(const std::string& resource, std::int64_t responseBytes)
    {
        const auto known = m_preloaded.find({resource, responseBytes});
        if (known != m_preloaded.end())
        {
            return known->second;
        }
        const auto key = NextKey(resource);
        m_preloaded[{resource, responseBytes}] = key;
        KeyValue kv{key, {}, 1000, 1000, 1, 0};
        // Header, count, and the key-value's tag and length around it.
        const auto around = static_cast<std::int64_t>(
            ResponseBytes(RangeResponse{1000, {kv}, 1, false}, HEADER_OF));
        kv.value.bytes =
            static_cast<std::uint32_t>(std::max<std::int64_t>(1, responseBytes - around));
        const auto whole = static_cast<std::int64_t>(
            ResponseBytes(RangeResponse{1000, {kv}, 1, false}, HEADER_OF));
        const auto excess = whole - responseBytes; // the length fields have grown, too
        const auto bytes =
            static_cast<std::int64_t>(kv.value.bytes) - (responseBytes > 0 ? excess : 0);
        kv.value.bytes = static_cast<std::uint32_t>(std::clamp<std::int64_t>(bytes, 1, LARGEST));
        m_plan.preload.push_back({key, {kv.value.bytes, NextContent()}, 0});
        return key;
    }

    std::string NextKey(const std::string& resource)
    {
        return m_prefix + resource + "/" + std::to_string(++m_keys);
    }

    /// A value that gives the put, as a transaction's operation, the logged size.
    Value ValueOf(std::int64_t requestBytes, const std::string& key)
    {
        const auto value =
            requestBytes - static_cast<std::int64_t>(key.size()) - (requestBytes > 16'384 ? 10 : 8);
        return {static_cast<std::uint32_t>(std::clamp<std::int64_t>(value, 1, LARGEST)),
                NextContent()};
    }

    std::uint64_t NextContent()
    {
        return m_client << 40 | ++m_content;
    }

    static constexpr std::int64_t LARGEST = 1'500'000; //!< below etcd's limit of a request
    static constexpr ResponseHeader HEADER_OF{1ULL << 63, 1ULL << 63, 2};

    std::string m_prefix;
    std::uint64_t m_client;
    ReplayPlan m_plan;
    std::map<std::string, std::uint64_t> m_chains;
    std::map<std::string, std::deque<std::string>> m_written;
    std::map<std::pair<std::string, std::int64_t>, std::string> m_preloaded;
    std::uint64_t m_keys = 0;
    std::uint64_t m_content = 0;
};

} // namespace

const std::vector<std::string>&
LoggedOperations()
{
    static const std::vector<std::string> operations = {"Range-get",
                                                        "Range-list",
                                                        "Range-count",
                                                        "Txn-create",
                                                        "Txn-update",
                                                        "Txn-delete",
                                                        "LeaseGrant",
                                                        "Compact",
                                                        "Status"};
    return operations;
}

std::vector<LoggedRequest>
ReadReplayLog(const std::string& text, const std::string& label)
{
    std::vector<LoggedRequest> log;
    RequestLogReader(label).Read(
        text, [&log](LoggedRequest&& request) { log.push_back(std::move(request)); });
    return log;
}

std::vector<LoggedRequest>
ReadReplayLogFile(const std::string& path)
{
    return ReadReplayLog(TextOfRequestLog(path), path);
}

ReplayPlan
PlanReplay(const std::vector<LoggedRequest>& log, std::uint64_t client)
{
    Planner planner(client);
    for (const auto& request : log)
    {
        planner.Add(request);
    }
    return planner.Take();
}

ReplayPlan
PlanReplayOfFile(const std::string& path, std::uint64_t client)
{
    Planner planner(client);
    RequestLogReader(path).Read(TextOfRequestLog(path),
                                [&planner](const LoggedRequest& request) { planner.Add(request); });
    return planner.Take();
}

} // namespace etcdlab
