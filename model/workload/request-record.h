// SPDX-License-Identifier: GPL-2.0-only
// The record of a client's request.
#pragma once

#include "model/base/symbol.h"
#include "model/base/units.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace etcdlab
{

inline const Symbol OUTCOME_OK = "ok";

/// One request of a client, from the call to its answer or failure.
struct RequestRecord
{
    /// The type of callbacks for trace sources of RequestRecord.
    using TracedCallback = void (*)(const RequestRecord& record);

    std::uint64_t number = 0; //!< counts the requests of a run from 1, in the order of their starts
    Duration start{0};        //!< when the client called; simulated time
    Duration end{0};          //!< when the answer arrived or the call failed
    Symbol operation;         //!< "put", "linearizable_range", … as in workload settings
    Symbol client;            //!< the client's node
    Symbol member;            //!< that answered, or that it was last sent to; empty: none
    std::uint32_t requestBytes = 0;  //!< protobuf message, without gRPC and HTTP/2
    std::uint32_t responseBytes = 0; //!< likewise; 0 if there was no answer
    Symbol outcome = OUTCOME_OK;     //!< "ok", or the error's name
    bool warmup = false;             //!< not in the statistics
    /// It follows the measured requests while the run settles. Only totals of these are kept.
    bool isFurther = false;
    /// The number of the client whose load it is, if `client` took it over; else -1. Not in files.
    std::int16_t movedFrom = -1;
    std::string_view method = {}; //!< gRPC method, "/etcdserverpb.KV/Put"; not in files
    /// The call's body, which identifies the request in a log of the run's messages. Without such a
    /// log the body is gone. Not in files.
    const void* call = nullptr;
};

/// The outcome of a request that would have waited for ever.
inline constexpr const char* NEVER_COMPLETED = "never completed";
/// The outcome of a request that was due at an API server that was not running.
inline constexpr const char* API_SERVER_DOWN = "the API server is down";

/// The operations of workload "mix", in the order in which results list them.
inline const std::vector<std::string>&
OperationNames()
{
    static const std::vector<std::string> names = {
        "put", "txn", "delete_range", "linearizable_range", "serializable_range"};
    return names;
}

} // namespace etcdlab
