// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/emulate/member-log.h"

#include "analysis/input/line-scan.h"
#include "model/base/json-text.h"
#include "model/base/regular-expression.h"
#include "model/kubernetes/api/object.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <ctime>
#include <iomanip>
#include <sstream>

namespace etcdlab::real
{

namespace
{

/// "2026-12-22T14:56:16.295Z", or in local time "2026-12-22T15:56:16.295+0100"; three to six decimals.
std::chrono::system_clock::time_point
ParseTime(const std::string& text)
{
    std::tm parts{};
    std::istringstream words(text);
    double fraction = 0;
    std::string zone;
    words >> std::get_time(&parts, "%Y-%m-%dT%H:%M:%S") >> fraction >> zone;
    std::erase(zone, ':');
    const auto offset = std::strtol(zone.c_str(), nullptr, 10); // +0530 is 530, Z is 0
    return std::chrono::system_clock::from_time_t(timegm(&parts)) -
           std::chrono::hours(offset / 100) - std::chrono::minutes(offset % 100) +
           std::chrono::duration_cast<std::chrono::system_clock::duration>(
               std::chrono::duration<double>(fraction));
}

/// "285.014µs", "1m2.5s"
Duration
GoDuration(const std::string& text)
{
    return Duration(std::llround(1e9 * scan::SecondsIn(text).value_or(0)));
}

/// v3rpc/interceptor.go: logGenericRequestStats
AnsweredCall
CallIn(const nlohmann::json& line)
{
    const auto remote = line.value("remote", "");
    const auto method = line.value("response type", "");
    return {.start = ParseTime(line.value("start time", "")),
            .took = GoDuration(line.value("time spent", "0s")),
            .from = remote.substr(0, remote.rfind(':')),
            .method = method.substr(method.rfind('/') + 1),
            .content = line.value("request content", ""),
            .requestBytes = line.value("request size", -1),
            .responseBytes = line.value("response size", -1),
            .keys = line.value("response count", -1)};
}

const kube::ResourceTypes&
KnownTypes()
{
    static const kube::ResourceTypes types;
    return types;
}

bool
Says(const AnsweredCall& call, const char* pattern)
{
    return RegularExpression(pattern).Search(call.content).has_value();
}

/// Whether a key names a resource and no object. Who reads it only wants etcd's revision.
bool
IsBare(const std::string& key, const kube::ResourceType* type)
{
    return type != nullptr && key.size() <= type->prefix.size();
}

std::string
KindOfCall(const AnsweredCall& call, bool bare)
{
    if (call.method == "Txn")
    {
        return Says(call, "request_delete_range")    ? "Txn-delete"
               : Says(call, R"(mod_revision: ?0\b)") ? "Txn-create"
                                                     : "Txn-update";
    }
    return call.method != "Range"      ? call.method
           : Says(call, "count_only:") ? "Range-count"
           : Says(call, "range_end:")  ? "Range-list"
           : bare                      ? "Range-revision"
                                       : "Range-get";
}

bool
IsAbout(const kube::ApiRequest& request, const std::string& key, const kube::ResourceType& type)
{
    return request.resource == type.resource &&
           (key == kube::EtcdKey(type, {request.nameSpace, request.name}) ||
            (request.verb == "LIST" && IsBare(key, &type)));
}

} // namespace

void
MemberLog::Restart()
{
    m_serves = false;
    if (!m_news.empty() && !m_news.back().leader.empty())
    {
        m_news.push_back({std::chrono::system_clock::now(), "", m_news.back().term});
    }
}

void
MemberLog::Add(const std::string& line)
{
    const auto json = TryDecodeJson(line);
    if (!json.is_object() || !json.contains("msg") || !json.contains("ts"))
    {
        return;
    }
    const auto message = json.at("msg").get<std::string>();
    if (message.starts_with("serving client traffic"))
    {
        m_serves = true;
    }
    if (message == "request stats")
    {
        m_calls.push_back(CallIn(json));
    }
    const auto level = json.value("level", "");
    if (level == "fatal" || level == "panic" || level == "error")
    {
        m_error = message + (json.contains("error") ? ": " + EncodeJson(json.at("error")) : "");
    }
    // raft/node.go:run
    static const RegularExpression news(
        "raft\\.node: (\\w+) (elected leader|changed leader from \\w+ to|lost "
        "leader) (\\w+) at term (\\d+)");
    if (const auto found = message.starts_with("raft.node") ? news.Search(message) : std::nullopt)
    {
        const auto& parts = *found;
        m_id = parts[1];
        m_news.push_back({ParseTime(json.at("ts").get<std::string>()),
                          parts[2] == "lost leader" ? "" : parts[3],
                          std::stoull(parts[4])});
    }
}

kube::EtcdRequest
EtcdRequestOf(const AnsweredCall& call,
              Duration start,
              Duration trip,
              const std::vector<kube::ApiRequest>& asked)
{
    static const RegularExpression firstKey("key: ?\"([^\"]*)\"");
    const auto found = firstKey.Search(call.content);
    const auto key = found ? found->at(1) : "";
    const kube::ResourceType* type = nullptr;
    for (const auto* known : KnownTypes().All())
    {
        type = (key + "/").starts_with(known->prefix) ? known : type;
    }
    const auto middle = start + call.took / 2;
    const auto cause = std::ranges::find_if(asked, [&](const auto& request) {
        // Logs have whole milliseconds.
        return type != nullptr && request.start <= middle + std::chrono::milliseconds(1) &&
               middle <= request.end && IsAbout(request, key, *type);
    });
    const auto bytes = [](std::int64_t told) {
        return static_cast<std::uint32_t>(std::max<std::int64_t>(told, 0));
    };
    // The record holds only views, and the text of a Symbol outlives it.
    const auto name = [](Symbol text) -> std::string_view { return text; };
    return {.start = start - trip / 2,
            .end = start + call.took + trip / 2,
            .rpc = name(call.method),
            .kind = name(KindOfCall(call, IsBare(key, type))),
            .resource = type == nullptr ? "" : name(type->resource),
            .origin = cause == asked.end() ? "control plane" : cause->component,
            .member = "",
            .outcome = call.responseBytes == 0 ? "failed" : "ok",
            .requestBytes = bytes(call.requestBytes),
            .responseBytes = bytes(call.responseBytes),
            .count = call.keys};
}

} // namespace etcdlab::real
