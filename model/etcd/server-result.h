// SPDX-License-Identifier: GPL-2.0-only
// How a request ended, in etcd's codes and words (etcd 3.4.23 v3rpc/util.go: togRPCError).
#pragma once

#include "model/etcd/store/apply.h"
#include "model/etcd/store/membership.h"
#include "model/transport/grpc/grpc-connection.h"

#include <string>

namespace etcdlab
{

/// An answer, or why there is none.
struct ServerResult
{
    GrpcCode code = GrpcCode::OK;
    std::string error; //!< etcd's own wording; empty if OK
    Response response;
};

/// The result of a change of members.
ServerResult ResultOf(MembershipError error);

/// The result of applying a request to the store or the leases.
ServerResult ResultOf(Applied applied);

} // namespace etcdlab
