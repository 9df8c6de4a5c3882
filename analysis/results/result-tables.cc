// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/result-tables.h"

#include "analysis/results/summary.h"
#include "analysis/results/table-visitors.h"
#include "model/base/errors.h"
#include "model/storage/wal.h"

#include <algorithm>

namespace etcdlab
{

namespace
{

constexpr auto REQUESTS_CSV = [](auto& v, auto& r) {
    v.Field({"number", "", "counts the requests from 1, in the order of their starts"}, r.number);
    v.Field({"client", "", "the node that asked", "<node>"}, r.client);
    v.Field({"member", "", "who answered, or whom a failed request was last sent to", "<member>"},
            r.member);
    v.Field({"operation", "", "what was asked", "<operation>"}, r.operation);
    v.Field({"start_ms", "ms", "when the client called"}, r.start);
    v.Field({"end_ms", "ms", "when the answer came or the call failed"}, r.end);
    v.Derived({"latency_ms", "ms", "from the start to the end"}, r.end - r.start);
    v.Field({"request_bytes", "bytes", "protobuf"}, r.requestBytes);
    v.Field({"response_bytes", "bytes", "protobuf; 0 without an answer"}, r.responseBytes);
    v.Field({"outcome", "", "`ok` or the error"}, r.outcome);
    v.Field({"warmup", "", "1 in the warm-up, 0 if it is measured"}, r.warmup);
};

constexpr auto MEMBERS_CSV = [](auto& v, auto& s) {
    v.Field({"time_s", "s", "simulated time"}, s.time);
    v.Field({"member", "", "its name", "<member>"}, s.member);
    v.Field({"up", "", "0 while its process is gone, else 1"}, s.up);
    v.Field({"term", "", "of Raft"}, s.term);
    v.Field({"leader", "", "whom it takes for the leader", "<member>"}, s.leader);
    v.Field({"wal_bytes", "bytes", "written to its log so far"}, s.walBytes);
    v.Derived({"wal_allocated_bytes",
               "bytes",
               "what the log takes on the disk: segments of 64 000 000 bytes, those begun and one "
               "that etcd has ready"},
              wal::AllocatedBytes(s.walBytes));
    v.Field({"client_received_bytes", "bytes", "protobuf, so far"}, s.clientReceivedBytes);
    v.Field({"client_sent_bytes", "bytes", "protobuf, so far"}, s.clientSentBytes);
    v.Field({"db_bytes", "bytes", "the store's file"}, s.dbBytes);
    v.Field({"db_in_use_bytes", "bytes", "what of it is not free"}, s.dbInUseBytes);
};

/// The measured log that the model is compared with lacks the last three columns.
constexpr auto ETCD_REQUESTS_CSV = [](auto& v, auto& r) {
    v.Field({"t_s", "s", "when the API server called"}, r.start);
    v.Field({"rpc", "", "`Range`, `Txn`, `LeaseGrant`, `Status` or `Compact`"}, r.rpc);
    v.Field({"operation", "", "more exactly: `Range-list`, `Txn-create` and so on"}, r.kind);
    v.Field({"resource", "", "as in the key, behind `/registry/`"}, r.resource);
    v.Field({"origin", "", "the component that caused it"}, r.origin);
    v.Field({"request_bytes", "bytes", "protobuf"}, r.requestBytes);
    v.Field({"response_bytes", "bytes", "protobuf; 0 without an answer"}, r.responseBytes);
    v.Field({"response_count", "", "keys in the answer, or counted by it; -1: `Status`"}, r.count);
    v.Derived({"latency_ms", "ms", "until the answer came or the call failed"}, r.end - r.start);
    v.Derived({"member", "", "who answered", "<member>"}, r.outcome == "ok" ? r.member : "");
    v.Field({"outcome", "", "`ok` or the error"}, r.outcome);
};

constexpr auto API_REQUESTS_CSV = [](auto& v, auto& r) {
    v.Field({"component", "", "who asked the API server"}, r.component);
    v.Field({"start_s", "s", "when it called"}, r.start);
    v.Derived({"duration_s", "s", "until it had the answer"}, r.end - r.start);
    v.Field({"status", "", "of HTTP"}, r.status);
    v.Field({"verb", "", "`GET`, `LIST`, `POST`, `PUT`, `PATCH` or `DELETE`"}, r.verb);
    v.Field({"resource", "", "the object's type"}, r.resource);
    v.Field({"namespace", "", "of the object"}, r.nameSpace);
    v.Field({"name", "", "of the object"}, r.name);
    v.Field({"request_bytes", "bytes", "of the object that was sent, as stored"}, r.requestBytes);
};

constexpr auto PODS_CSV = [](auto& v, auto& p) {
    v.Field({"time_s", "s", "when a number changed"}, p.time);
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

/// By start, with times that count from `begin`.
auto
SortedSince(auto requests, Duration begin)
{
    std::stable_sort(requests.begin(), requests.end(), [](const auto& a, const auto& b) {
        return a.start < b.start;
    });
    for (auto& request : requests)
    {
        request.start -= begin;
        request.end -= begin;
    }
    return requests;
}

} // namespace

std::vector<ListedTable>
ResultTables()
{
    return {{"requests.csv", ListColumns<RequestRecord>(REQUESTS_CSV).columns},
            {"members.csv", ListColumns<MemberSample>(MEMBERS_CSV).columns},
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
kube::EtcdRequestsText(std::vector<EtcdRequest> requests, Duration begin)
{
    return WriteColumns(ETCD_REQUESTS_CSV, SortedSince(std::move(requests), begin));
}

std::string
kube::ApiRequestsText(std::vector<ApiRequest> requests, Duration begin)
{
    return WriteColumns(API_REQUESTS_CSV, SortedSince(std::move(requests), begin));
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

std::vector<kube::PodCounts>
ParsePods(std::string_view text, const std::filesystem::path& origin)
{
    return ReadResultTable<kube::PodCounts>(PODS_CSV, text, origin);
}

} // namespace etcdlab
