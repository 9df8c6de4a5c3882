// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/emulate/client/etcd-calls.h"

#include <cstring>

namespace etcdlab::real
{

namespace
{

/// Each operation of a transaction goes into the field of its type.
void
Set(pb::RequestOp& to, const TxnOperation& operation)
{
    if (const auto* put = std::get_if<PutRequest>(&operation))
    {
        *to.mutable_request_put() = ToMessage(*put);
    }
    else if (const auto* range = std::get_if<RangeRequest>(&operation))
    {
        *to.mutable_request_range() = ToMessage(*range);
    }
    else
    {
        *to.mutable_request_delete_range() = ToMessage(std::get<DeleteRangeRequest>(operation));
    }
}

TxnOperationResponse
OperationFrom(const pb::ResponseOp& answer)
{
    if (answer.has_response_put())
    {
        return FromMessage(answer.response_put());
    }
    if (answer.has_response_range())
    {
        return FromMessage(answer.response_range());
    }
    return FromMessage(answer.response_delete_range());
}

KeyValue
KeyValueFrom(const pb::KeyValue& kv)
{
    KeyValue result;
    result.key = kv.key();
    result.value.bytes = static_cast<std::uint32_t>(kv.value().size());
    std::memcpy(
        &result.value.id, kv.value().data(), std::min(sizeof result.value.id, kv.value().size()));
    result.createRevision = kv.create_revision();
    result.modRevision = kv.mod_revision();
    result.version = kv.version();
    result.lease = kv.lease();
    return result;
}

} // namespace

pb::RangeRequest
ToMessage(const RangeRequest& request)
{
    pb::RangeRequest message;
    message.set_key(request.key);
    message.set_range_end(request.rangeEnd);
    message.set_limit(request.limit);
    message.set_revision(request.revision);
    message.set_serializable(request.serializable);
    message.set_count_only(request.countOnly);
    return message;
}

pb::PutRequest
ToMessage(const PutRequest& request)
{
    pb::PutRequest message;
    message.set_key(request.key);
    std::string value(request.value.bytes, '\0');
    std::memcpy(value.data(), &request.value.id, std::min(sizeof request.value.id, value.size()));
    message.set_value(std::move(value));
    message.set_lease(request.lease);
    return message;
}

pb::DeleteRangeRequest
ToMessage(const DeleteRangeRequest& request)
{
    pb::DeleteRangeRequest message;
    message.set_key(request.key);
    message.set_range_end(request.rangeEnd);
    return message;
}

pb::TxnRequest
ToMessage(const TxnRequest& request)
{
    pb::TxnRequest message;
    for (const auto& compare : request.compare)
    {
        auto& to = *message.add_compare();
        to.set_target(pb::Compare::MOD);
        to.set_key(compare.key);
        to.set_mod_revision(compare.modRevision);
    }
    for (const auto& operation : request.success)
    {
        Set(*message.add_success(), operation);
    }
    for (const auto& operation : request.failure)
    {
        Set(*message.add_failure(), operation);
    }
    return message;
}

RangeResponse
FromMessage(const pb::RangeResponse& answer)
{
    RangeResponse response;
    response.revision = answer.header().revision();
    for (const auto& kv : answer.kvs())
    {
        response.kvs.push_back(KeyValueFrom(kv));
    }
    response.count = answer.count();
    response.more = answer.more();
    return response;
}

PutResponse
FromMessage(const pb::PutResponse& answer)
{
    return {answer.header().revision()};
}

DeleteRangeResponse
FromMessage(const pb::DeleteRangeResponse& answer)
{
    return {answer.header().revision(), answer.deleted()};
}

TxnResponse
FromMessage(const pb::TxnResponse& answer)
{
    TxnResponse response;
    response.revision = answer.header().revision();
    response.succeeded = answer.succeeded();
    for (const auto& each : answer.responses())
    {
        response.responses.push_back(OperationFrom(each));
    }
    return response;
}

} // namespace etcdlab::real
