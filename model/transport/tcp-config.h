// SPDX-License-Identifier: GPL-2.0-only
// TCP's settings, the same for both transports.
#pragma once

#include "model/base/units.h"

#include <algorithm>
#include <cstdint>

namespace etcdlab
{

/**
 * Linux's behaviour on Ethernet, where ns-3's defaults differ from it. Sources: Linux 5.10
 * Documentation/networking/ip-sysctl.rst, net/ipv4/tcp.c, include/net/tcp.h.
 */
struct TcpConfig
{
    std::uint32_t segmentSize = 1448; //!< MTU 1500 - 20 (IPv4) - 20 (TCP) - 12 (timestamps)
    std::uint32_t loopbackSegmentSize = 65483; //!< MTU 65535 less the same
    std::uint32_t receiveBuffer = 6 << 20;     //!< tcp_rmem[2], where autotuning ends
    std::uint32_t sendBuffer = 4 << 20;        //!< tcp_wmem[2]
    std::uint32_t initialWindow = 10;          //!< TCP_INIT_CWND, segments
    std::uint32_t synRetries = 6;              //!< tcp_syn_retries
    /// SYNs that are repeated before the timeout doubles, besides those (tcp_syn_linear_timeouts, since
    /// Linux 6.5): a SYN goes again after 1, 2, 3, 4, 5, 7, 11, 19, 35 and 67 s.
    std::uint32_t synLinearTimeouts = 4;
    std::uint32_t dataRetries = 15;     //!< tcp_retries2
    std::uint32_t ackEvery = 2;         //!< segments that one delayed acknowledgement may cover
    Duration initialRto{1'000'000'000}; //!< TCP_TIMEOUT_INIT; SYN and first data
    Duration minRto{200'000'000};       //!< TCP_RTO_MIN
    Duration delayedAck{40'000'000};    //!< TCP_DELACK_MIN
    bool bbr = false;                   //!< instead of CUBIC (tcp_congestion_control)

    /// What a socket takes before a write blocks. Linux sizes its buffer for the window, and never shrinks it
    /// (net/ipv4/tcp_input.c: tcp_sndbuf_expand). SO_SNDBUF of a new connection was measured as 69,120 bytes,
    /// of which half is for the kernel's bookkeeping (socket(7)). In a capture, a peer stream blocked at 30 kB.
    /// @param largestWindow the congestion window's maximum so far, in bytes
    std::uint64_t SendBufferAt(std::uint64_t largestWindow) const
    {
        constexpr std::uint64_t BYTES_PER_SEGMENT = 69'120 / 2 / 10;
        const auto segments = std::max<std::uint64_t>(initialWindow, largestWindow / segmentSize);
        return std::min<std::uint64_t>(segments * BYTES_PER_SEGMENT, sendBuffer);
    }

    /// The same with segments that still fit the MTU. A segment size that was changed stays.
    TcpConfig OverIpv6() const
    {
        constexpr std::uint32_t LONGER_HEADER = 20; // RFC 8200 section 8.3
        auto config = *this;
        config.segmentSize -= segmentSize == TcpConfig().segmentSize ? LONGER_HEADER : 0;
        config.loopbackSegmentSize -= LONGER_HEADER;
        return config;
    }
};

} // namespace etcdlab
