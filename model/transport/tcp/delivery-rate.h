// SPDX-License-Identifier: GPL-2.0-only
// The estimate of a connection's delivery rate, on which BBR builds its model of the path.
#pragma once

#include <ns3/tcp-rate-ops.h>

#include <cstdint>
#include <optional>

namespace etcdlab
{

/// ns-3 declares SetAppLimited since 3.45, and its BBR then calls it.
class RateOps : public ns3::TcpRateOps
{
  public:
    virtual void SetAppLimited(std::uint32_t flight) = 0;
};

/**
 * Follows draft-cheng-iccrg-delivery-rate-estimation-02, as Linux does. It replaces ns-3's TcpRateLinux,
 * which measures each interval from the start of the previous sample. On a connection with pauses,
 * that includes the pause, so BBR underestimates the path and slows down further with each write.
 */
class DeliveryRate : public RateOps
{
  public:
    void SkbSent(ns3::TcpTxItem* segment, bool isStartOfTransmission) override;
    void SkbDelivered(ns3::TcpTxItem* segment) override;
    void CalculateAppLimited(std::uint32_t window,
                             std::uint32_t flight,
                             std::uint32_t segmentSize,
                             const ns3::SequenceNumber32& tail,
                             const ns3::SequenceNumber32& next,
                             std::uint32_t lost,
                             std::uint32_t retransmitted) override;
    const TcpRateSample& GenerateSample(std::uint32_t delivered,
                                        std::uint32_t lost,
                                        bool reneged,
                                        std::uint32_t priorFlight,
                                        const ns3::Time& minRtt) override;
    const TcpRateConnection& GetConnectionRate() override;

    /// Until this much more has been delivered, samples do not show what the path can carry.
    void MarkLimited(std::uint32_t flight);
    /// The same as MarkLimited.
    void SetAppLimited(std::uint32_t flight) override;

  private:
    void SetLimit(std::uint64_t delivered);

    TcpRateConnection m_connection;
    std::uint64_t m_limitedUntil = 0; //!< Delivered bytes; 0: the sender is not limited.
    /// Of the newest segment that the current acknowledgement covers.
    std::optional<ns3::TcpTxItem::RateInformation> m_newest;
    TcpRateSample m_sample;
};

} // namespace etcdlab
