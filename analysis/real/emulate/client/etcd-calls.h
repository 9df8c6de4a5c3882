// SPDX-License-Identifier: GPL-2.0-only
// Between the model's requests and answers and those of the real etcd's API.
#pragma once

#include "analysis/real/emulate/client/etcd.grpc.pb.h"
#include "model/etcd/store/requests.h"

namespace etcdlab::real
{

namespace pb = etcdserverpb;

pb::RangeRequest ToMessage(const RangeRequest& request);
/// The value's first bytes are its number; the others are zeros.
pb::PutRequest ToMessage(const PutRequest& request);
pb::DeleteRangeRequest ToMessage(const DeleteRangeRequest& request);
pb::TxnRequest ToMessage(const TxnRequest& request);

RangeResponse FromMessage(const pb::RangeResponse& answer);
PutResponse FromMessage(const pb::PutResponse& answer);
DeleteRangeResponse FromMessage(const pb::DeleteRangeResponse& answer);
TxnResponse FromMessage(const pb::TxnResponse& answer);

} // namespace etcdlab::real
