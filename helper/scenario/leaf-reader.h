// SPDX-License-Identifier: GPL-2.0-only
// Reads single JSON values into the fields of configuration structs.
#pragma once

#include "helper/scenario/check-names.h"
#include "helper/scenario/document.h"

namespace etcdlab
{

/// A delay is half a round trip, in whole nanoseconds.
inline constexpr double RTT_STEP = 2;

/// Reads a JSON value and checks it against its knob. Throws InputError with the value's place.
struct LeafReader
{
    const Document& document;

    void Read(const nlohmann::json& j,
              const std::string& at,
              std::string& value,
              const Knob& knob) const;
    void Read(const nlohmann::json& j, const std::string& at, bool& value, const Knob& knob) const;
    template <class T>
    void Read(const nlohmann::json& j,
              const std::string& at,
              std::optional<T>& value,
              const Knob& knob) const
    {
        Read(j, at, value.emplace(), knob);
    }

    void Read(const nlohmann::json& j,
              const std::string& at,
              std::uint64_t& value,
              const Knob& knob) const;
    void Read(const nlohmann::json& j,
              const std::string& at,
              double& value,
              const Knob& knob) const;
    void Read(const nlohmann::json& j,
              const std::string& at,
              Duration& value,
              const Knob& knob) const;
    void Read(const nlohmann::json& j,
              const std::string& at,
              DataRate& value,
              const Knob& knob) const;
    void Read(const nlohmann::json& j,
              const std::string& at,
              ByteSize& value,
              const Knob& knob) const;
    void Read(const nlohmann::json& j, const std::string& at, Share& value, const Knob& knob) const;
    void Read(const nlohmann::json& j,
              const std::string& at,
              Accounting& value,
              const Knob& knob) const;
    void Read(const nlohmann::json& j,
              const std::string& at,
              std::vector<std::string>& value,
              const Knob& knob) const;

    void Read(const nlohmann::json& j,
              const std::string& at,
              NodeGroups& value,
              const Knob& knob) const;

    /// The text of a CSV file.
    void Read(const nlohmann::json& j,
              const std::string& at,
              LinkTrace& value,
              const Knob& knob) const;

    /// Set a disk or a processor to the profile that `j` names. @return the object with its single
    /// figures
    const nlohmann::json& StartFromProfile(const nlohmann::json& j,
                                           const std::string& at,
                                           DiskConfig& disk) const;
    const nlohmann::json& StartFromProfile(const nlohmann::json& j,
                                           const std::string& at,
                                           CpuConfig& cpu) const;

    /// Read a link's `rtt`, which is twice its `delay`. Exactly one of the two must be given, or at
    /// most one if the link has a delay already or its trace has one.
    void ReadRtt(const nlohmann::json& j,
                 const std::string& at,
                 LinkConfig& link,
                 bool hasDelay) const;
    /// The two ends in a link's name: nodes, routers or sites.
    NodePair ReadPair(const std::string& name,
                      const std::string& at,
                      const Scenario& scenario) const;
};

} // namespace etcdlab
