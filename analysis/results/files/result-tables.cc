// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/files/result-tables.h"

#include "analysis/results/files/table-visitors.h"
#include "analysis/results/summary.h"
#include "model/base/errors.h"
#include "model/storage/wal.h"

#include <algorithm>

namespace etcdlab
{

namespace
{

constexpr auto REQUESTS_CSV = [](auto& v, auto& r) {
    v.Field({"number", "", "sequence number from 1, in the order of the start times"}, r.number);
    v.Field({"client", "", "the node that sent the request", "<node>"}, r.client);
    v.Field({"member",
             "",
             "the member that responded, or to which a failed request was last sent",
             "<member>"},
            r.member);
    v.Field({"operation", "", "the type of request", "<operation>"}, r.operation);
    v.Field({"start_ms", "ms", "time at which the client sent the request"}, r.start);
    v.Field({"end_ms", "ms", "time at which the response arrived or the request failed"}, r.end);
    v.Derived({"latency_ms", "ms", "time from start to end"}, r.end - r.start);
    v.Field({"request_bytes", "bytes", "protobuf size of the request"}, r.requestBytes);
    v.Field({"response_bytes", "bytes", "protobuf size of the response; 0 if there was none"},
            r.responseBytes);
    v.Field({"outcome", "", "`ok`, the error, or `never completed`"}, r.outcome);
    v.Field({"warmup", "", "1 for a warm-up request, 0 for a measured request"}, r.warmup);
};

constexpr auto MEMBERS_CSV = [](auto& v, auto& s) {
    v.Field({"time_s", "s", "simulated time"}, s.time);
    v.Field({"member", "", "name of the member", "<member>"}, s.member);
    v.Field({"up", "", "1 if its process is running, otherwise 0"}, s.up);
    v.Field({"term", "", "the Raft term"}, s.term);
    v.Field({"leader", "", "the leader as known to this member", "<member>"}, s.leader);
    v.Field({"wal_bytes", "bytes", "bytes written to the WAL so far"}, s.walBytes);
    v.Derived({"wal_allocated_bytes",
               "bytes",
               "disk space of the WAL, in segments of 64,000,000 bytes, including one that etcd "
               "preallocates"},
              wal::AllocatedBytes(s.walBytes));
    v.Field({"client_received_bytes", "bytes", "protobuf bytes received from clients so far"},
            s.clientReceivedBytes);
    v.Field({"client_sent_bytes", "bytes", "protobuf bytes sent to clients so far"},
            s.clientSentBytes);
    v.Field({"db_bytes", "bytes", "size of the database file"}, s.dbBytes);
    v.Field({"db_in_use_bytes", "bytes", "the part of the database file that is in use"},
            s.dbInUseBytes);
};

constexpr auto LINES_CSV = [](auto& v, auto& s) {
    v.Field({"time_s", "s", "simulated time at which the interval begins"}, s.time);
    v.Field({"interval_s", "s", "its length: 0.1 s, or more in a run of over a minute"},
            s.interval);
    v.Field({"line", "", "one direction of a line, as in `lines` of summary.json"}, s.line);
    v.Field({"traffic", "", "`raft`, `snapshots`, `clients` or `background`"}, s.traffic);
    v.Field({"busy_ms", "ms", "time for which the line was sending this traffic"}, s.busy);
    v.Derived({"utilization", "", "the same as a fraction of the interval"},
              Share{s.Utilization()});
    v.Field({"bytes", "bytes", "bytes that were sent, with IP headers"}, s.bytes);
    v.Field({"packets", "", "packets that were sent"}, s.packets);
    v.Field({"dropped", "", "packets that the queue dropped"}, s.dropped);
    v.Field({"mean_queue_ms", "ms", "mean queueing delay of the packets that were sent"},
            s.meanWait);
    v.Field({"max_queue_ms", "ms", "their longest queueing delay"}, s.longestWait);
};

/// The measured log that the model is compared with lacks the last three columns.
constexpr auto ETCD_REQUESTS_CSV = [](auto& v, auto& r) {
    v.Field({"t_s", "s", "time at which the API server sent the request"}, r.start);
    v.Field({"rpc", "", "`Range`, `Txn`, `LeaseGrant`, `Status` or `Compact`"}, r.rpc);
    v.Field({"operation",
             "",
             "the kind of request in more detail, such as `Range-list` or `Txn-create`"},
            r.kind);
    v.Field({"resource", "", "the resource, as it appears in the key after `/registry/`"},
            r.resource);
    v.Field({"origin", "", "the component that caused the request"}, r.origin);
    v.Field({"request_bytes", "bytes", "protobuf size of the request"}, r.requestBytes);
    v.Field({"response_bytes", "bytes", "protobuf size of the response; 0 if there was none"},
            r.responseBytes);
    v.Field({"response_count", "", "keys that the response contains or counts; -1 for `Status`"},
            r.count);
    v.Derived({"latency_ms", "ms", "time until the response arrived or the request failed"},
              r.end - r.start);
    v.Derived({"member", "", "the member that responded", "<member>"},
              r.outcome == "ok" ? r.member : "");
    v.Field({"outcome", "", "`ok` or the error"}, r.outcome);
};

constexpr auto API_REQUESTS_CSV = [](auto& v, auto& r) {
    v.Field({"component", "", "the component that sent the request to the API server"},
            r.component);
    v.Field({"start_s", "s", "time at which the request was sent"}, r.start);
    v.Derived({"duration_s", "s", "time until the response arrived"}, r.end - r.start);
    v.Field({"status", "", "the HTTP status code"}, r.status);
    v.Field({"verb", "", "`GET`, `LIST`, `POST`, `PUT`, `PATCH` or `DELETE`"}, r.verb);
    v.Field({"resource", "", "resource type of the object"}, r.resource);
    v.Field({"namespace", "", "namespace of the object"}, r.nameSpace);
    v.Field({"name", "", "name of the object"}, r.name);
    v.Field({"request_bytes", "bytes", "stored size of the object that was sent"}, r.requestBytes);
};

constexpr auto PODS_CSV = [](auto& v, auto& p) {
    v.Field({"time_s", "s", "time at which a count changed"}, p.time);
    for (std::size_t i = 0; i < p.pods.size(); ++i)
    {
        v.Field({kube::DISPLAY_PHASES[i], "", "pods in this phase"}, p.pods[i]);
    }
};

/// Find the columns in the header, and call `take` for each row below it. @throws FileError
void
ReadResultRows(std::string_view text,
               const std::filesystem::path& origin,
               const ColumnLister& wanted,
               const std::function<void(ColumnReader&)>& take)
{
    try
    {
        TableDecimals decimals;
        ReadTableColumns(text, "", wanted.read, wanted.needed, [&](const TableRow& row) {
            ColumnReader reader{row, decimals, origin};
            take(reader);
        });
        decimals.CheckDoubts("");
    }
    catch (const InputError& error) // at ":LINE"; all damaged results have one exit code
    {
        throw FileError(origin.string() + error.Where(), error.Problem().reason);
    }
}

template <class Record>
std::vector<Record>
ReadResultTable(const auto& describe, std::string_view text, const std::filesystem::path& origin)
{
    std::vector<Record> records;
    ReadResultRows(text, origin, ListColumns<Record>(describe), [&](ColumnReader& reader) {
        describe(reader, records.emplace_back());
    });
    return records;
}

/// The rows by their starts, with times that count from `begin`.
template <class Request>
std::string
WriteSince(const auto& describe, const std::vector<Request>& requests, Duration begin)
{
    std::vector<const Request*> sorted(requests.size());
    std::ranges::transform(requests, sorted.begin(), [](const auto& each) { return &each; });
    std::ranges::stable_sort(sorted, {}, &Request::start);
    auto writer = BeginColumns<Request>(describe);
    for (const auto* request : sorted)
    {
        auto row = *request;
        row.start -= begin;
        row.end -= begin;
        describe(writer, row);
        writer.rows.EndRow();
    }
    return writer.rows.Take();
}

} // namespace

std::vector<ListedTable>
ResultTables()
{
    return {{"requests.csv", ListColumns<RequestRecord>(REQUESTS_CSV).columns},
            {"members.csv", ListColumns<MemberSample>(MEMBERS_CSV).columns},
            {"lines.csv", ListColumns<LineSample>(LINES_CSV).columns},
            {"etcd-requests.csv", ListColumns<kube::EtcdRequest>(ETCD_REQUESTS_CSV).columns},
            {"api-requests.csv", ListColumns<kube::ApiRequest>(API_REQUESTS_CSV).columns},
            {"pods.csv", ListColumns<kube::PodCounts>(PODS_CSV).columns}};
}

std::string
RequestsCsv(const std::vector<RequestRecord>& requests)
{
    return WriteColumns(REQUESTS_CSV, requests);
}

std::string
MembersCsv(const std::vector<MemberSample>& samples)
{
    return WriteColumns(MEMBERS_CSV, samples);
}

std::string
LinesCsv(const std::vector<LineSample>& samples)
{
    return WriteColumns(LINES_CSV, samples);
}

std::string
kube::EtcdRequestsText(const std::vector<EtcdRequest>& requests, Duration begin)
{
    return WriteSince(ETCD_REQUESTS_CSV, requests, begin);
}

std::string
kube::ApiRequestsText(const std::vector<ApiRequest>& requests, Duration begin)
{
    return WriteSince(API_REQUESTS_CSV, requests, begin);
}

std::string
kube::PodsCsv(const std::vector<PodCounts>& rows, Duration begin)
{
    std::vector<PodCounts> since;
    for (const auto& row : rows)
    {
        if (row.time <= begin)
        {
            since.clear();
        }
        since.push_back({std::max(row.time - begin, Duration(0)), row.pods});
    }
    return WriteColumns(PODS_CSV, since);
}

std::vector<RequestRecord>
ParseRequests(std::string_view text, const std::filesystem::path& origin)
{
    return ReadResultTable<RequestRecord>(REQUESTS_CSV, text, origin);
}

std::vector<MemberSample>
ParseMembers(std::string_view text, const std::filesystem::path& origin)
{
    return ReadResultTable<MemberSample>(MEMBERS_CSV, text, origin);
}

std::vector<LineSample>
ParseLines(std::string_view text, const std::filesystem::path& origin)
{
    return ReadResultTable<LineSample>(LINES_CSV, text, origin);
}

std::vector<kube::PodCounts>
ParsePods(std::string_view text, const std::filesystem::path& origin)
{
    return ReadResultTable<kube::PodCounts>(PODS_CSV, text, origin);
}

} // namespace etcdlab
