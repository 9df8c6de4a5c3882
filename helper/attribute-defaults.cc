// SPDX-License-Identifier: GPL-2.0-only
#include "helper/attribute-defaults.h"

#include "helper/scenario/document.h"
#include "model/base/cpu-profile.h"
#include "model/base/errors.h"
#include "model/base/nearest.h"
#include "model/simulator/clock.h"
#include "model/storage/disk-profile.h"

#include <ns3/string.h>
#include <ns3/tcp-socket-base.h>
#include <ns3/uinteger.h>

namespace etcdlab
{

namespace
{

bool
HasChangedDefault(const ns3::TypeId::AttributeInformation& attribute)
{
    return attribute.initialValue != attribute.originalInitialValue;
}

template <class Config, class... Fields>
void
TakeProfile(const char* attribute,
            const std::vector<PartProfile<Config>>& profiles,
            Config& config,
            const Config& before,
            Fields Config::*... fields)
{
    if (config.profile == before.profile)
    {
        return;
    }
    const auto* profile = FindProfile(profiles, config.profile);
    if (profile == nullptr)
    {
        std::vector<std::string> names;
        std::ranges::transform(profiles, std::back_inserter(names), &PartProfile<Config>::name);
        throw InputError(attribute, UnknownName(config.profile, names, "profile"));
    }
    ((config.*fields = (config.*fields == before.*fields ? profile->config : config).*fields), ...);
}

/// The default of an attribute of TCP sockets; nullptr if the program has not changed it.
template <class Value>
const Value*
ChangedSocketDefault(const char* name)
{
    ns3::TypeId::AttributeInformation attribute;
    ns3::TcpSocketBase::GetTypeId().LookupAttributeByName(name, &attribute);
    return HasChangedDefault(attribute)
               ? dynamic_cast<const Value*>(ns3::PeekPointer(attribute.initialValue))
               : nullptr;
}

void
TakeSocketDefault(const char* name, std::uint32_t& field)
{
    const auto* value = ChangedSocketDefault<ns3::UintegerValue>(name);
    field = value != nullptr ? static_cast<std::uint32_t>(value->Get()) : field;
}

void
TakeSocketDefault(const char* name, Duration& field)
{
    const auto* value = ChangedSocketDefault<ns3::TimeValue>(name);
    field = value != nullptr ? ToDuration(value->Get()) : field;
}

} // namespace

void
SetCheckedAttribute(ns3::ObjectBase& object,
                    const std::string& name,
                    const ns3::AttributeValue& value)
{
    const auto type = object.GetInstanceTypeId();
    const auto* text = dynamic_cast<const ns3::StringValue*>(&value);
    ns3::TypeId::AttributeInformation attribute;
    if (text == nullptr || !type.LookupAttributeByName(name, &attribute))
    {
        object.SetAttribute(name, value);
    }
    else if (!object.SetAttributeFailSafe(name, value))
    {
        const auto example = attribute.originalInitialValue->SerializeToString(attribute.checker);
        throw InputError(
            type.GetName() + "::" + name,
            Mismatch("a valid value" + (example.empty() ? "" : ", such as " + Quoted(example)),
                     Quoted(text->Get())));
    }
}

void
CheckChangedDefaults(ns3::ObjectBase& object)
{
    const auto type = object.GetInstanceTypeId();
    for (std::size_t i = 0; i < type.GetAttributeN(); ++i)
    {
        if (const auto attribute = type.GetAttribute(i); HasChangedDefault(attribute))
        {
            SetCheckedAttribute(object, attribute.name, *attribute.initialValue);
        }
    }
}

void
ApplyChangedDefaults(ns3::ObjectBase& object)
{
    const auto type = object.GetInstanceTypeId();
    for (std::size_t i = 0; i < type.GetAttributeN(); ++i)
    {
        const auto attribute = type.GetAttribute(i);
        if (!HasChangedDefault(attribute))
        {
            continue;
        }
        const auto value = attribute.checker->Create();
        object.GetAttribute(attribute.name, *value);
        if (value->SerializeToString(attribute.checker) ==
            attribute.originalInitialValue->SerializeToString(attribute.checker))
        {
            SetCheckedAttribute(object, attribute.name, *attribute.initialValue);
        }
    }
}

MemberConfig
WithProfiles(MemberConfig config, const MemberConfig& before)
{
    TakeProfile("etcdlab::EtcdMember::DiskProfile",
                DiskProfiles(),
                config.disk,
                before.disk,
                &DiskConfig::syncMin,
                &DiskConfig::syncMax,
                &DiskConfig::syncTimes,
                &DiskConfig::bandwidth);
    TakeProfile("etcdlab::EtcdMember::CpuProfile",
                CpuProfiles(),
                config.cpu,
                before.cpu,
                &CpuConfig::cores,
                &CpuConfig::request,
                &CpuConfig::message,
                &CpuConfig::apply,
                &CpuConfig::requestWakeup,
                &CpuConfig::messageWakeup,
                &CpuConfig::sync,
                &CpuConfig::scrape);
    return config;
}

TcpConfig
TcpConfigOfDefaults()
{
    TcpConfig config;
    TakeSocketDefault("SegmentSize", config.segmentSize);
    TakeSocketDefault("RcvBufSize", config.receiveBuffer);
    TakeSocketDefault("SndBufSize", config.sendBuffer);
    TakeSocketDefault("InitialCwnd", config.initialWindow);
    TakeSocketDefault("DataRetries", config.dataRetries);
    TakeSocketDefault("DelAckCount", config.ackEvery);
    TakeSocketDefault("DelAckTimeout", config.delayedAck);
    TakeSocketDefault("ConnTimeout", config.initialRto);
    TakeSocketDefault("MinRto", config.minRto);
    return config;
}

} // namespace etcdlab
