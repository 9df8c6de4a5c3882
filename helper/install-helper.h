// SPDX-License-Identifier: GPL-2.0-only
// What the helpers of all applications have in common.
#pragma once

#include "helper/attribute-defaults.h"

#include <ns3/application-container.h>
#include <ns3/node-container.h>

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

namespace etcdlab
{

template <class App>
class InstallHelper
{
  public:
    /// Set an attribute of the applications that are installed later.
    void SetAttribute(const std::string& name, const ns3::AttributeValue& value)
    {
        SetCheckedAttribute(*ns3::CreateObject<App>(), name, value); // to report an error here
        m_attributes.emplace_back(name, value.Copy());
    }

    /// Give fixed random streams to the applications of this type on these nodes. Call after Install.
    /// @return the number of streams used
    std::int64_t AssignStreams(const ns3::NodeContainer& nodes, std::int64_t stream) const
    {
        auto next = stream;
        for (auto node = nodes.Begin(); node != nodes.End(); ++node)
        {
            for (std::uint32_t i = 0; i < (*node)->GetNApplications(); ++i)
            {
                const auto application = ns3::DynamicCast<App>((*node)->GetApplication(i));
                next += application ? application->AssignStreams(next) : 0;
            }
        }
        return next - stream;
    }

  protected:
    /// An application with the attributes of SetAttribute.
    /// @param configs for its SetConfig, if any. The attributes override them
    template <class... Configs>
    ns3::Ptr<App> Create(const Configs&... configs) const
    {
        auto application = ns3::CreateObject<App>();
        if constexpr (sizeof...(configs) > 0)
        {
            application->SetConfig(configs...);
            ApplyChangedDefaults(*application);
        }
        else
        {
            CheckChangedDefaults(*application);
        }
        for (const auto& [name, value] : m_attributes)
        {
            application->SetAttribute(name, *value);
        }
        return application;
    }

  private:
    std::vector<std::pair<std::string, ns3::Ptr<ns3::AttributeValue>>> m_attributes;
};

} // namespace etcdlab
