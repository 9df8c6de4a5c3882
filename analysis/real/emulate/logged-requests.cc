// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/emulate/logged-requests.h"

#include "model/kubernetes/api/object.h"

#include <algorithm>
#include <regex>

namespace etcdlab
{

namespace
{

const kube::ResourceTypes&
KnownTypes()
{
    static const kube::ResourceTypes types;
    return types;
}

bool
Says(const AnsweredCall& call, const char* pattern)
{
    return std::regex_search(call.content, std::regex(pattern));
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

kube::EtcdRequest
EtcdRequestOf(const AnsweredCall& call,
              Duration start,
              Duration trip,
              const std::vector<kube::ApiRequest>& asked)
{
    static const std::regex firstKey("key: ?\"([^\"]*)\"");
    std::smatch found;
    const auto key = std::regex_search(call.content, found, firstKey) ? found[1].str() : "";
    const kube::ResourceType* type = nullptr;
    for (const auto* known : KnownTypes().All())
    {
        type = (key + "/").starts_with(known->prefix) ? known : type;
    }
    const auto middle = start + call.took / 2;
    const bool caused =
        type != nullptr && std::any_of(asked.begin(), asked.end(), [&](const auto& request) {
            // Logs have whole milliseconds.
            return request.start <= middle + std::chrono::milliseconds(1) &&
                   middle <= request.end && IsAbout(request, key, *type);
        });
    const auto bytes = [](std::int64_t told) {
        return static_cast<std::uint32_t>(std::max<std::int64_t>(told, 0));
    };
    const auto name = kube::RequestLog::Name;
    return {.start = start - trip / 2,
            .end = start + call.took + trip / 2,
            .rpc = name(call.method),
            .kind = name(KindOfCall(call, IsBare(key, type))),
            .resource = type == nullptr ? "" : name(type->resource),
            .origin = caused ? "client" : "control plane",
            .member = "",
            .outcome = call.responseBytes == 0 ? "failed" : "ok",
            .requestBytes = bytes(call.requestBytes),
            .responseBytes = bytes(call.responseBytes),
            .count = call.keys};
}

} // namespace etcdlab
