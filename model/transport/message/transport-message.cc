// SPDX-License-Identifier: GPL-2.0-only
// Transport "message": TCP's timing without its packets.
#include "model/transport/message/message-network.h"
#include "model/transport/message/message-wan.h"
#include "model/transport/transport.h"

namespace etcdlab
{

namespace
{

const bool transportMessageRegistered = TransportRegistry::Add(
    "message", "computes TCP's timing without simulating packets; fast, and suited to sweeps", [] {
        auto transport = std::make_unique<Transport>();
        auto wan = std::make_unique<MessageWan>();
        transport->network = std::make_unique<MessageNetwork>(*wan);
        transport->wan = std::move(wan);
        return transport;
    });

} // namespace

} // namespace etcdlab
