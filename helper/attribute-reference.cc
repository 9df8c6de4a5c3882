// SPDX-License-Identifier: GPL-2.0-only
#include "helper/attribute-reference.h"

#include "model/base/regular-expression.h"
#include "model/client/kv-client.h"
#include "model/etcd/member/etcd-member.h"
#include "model/kubernetes/api-server/api-server-application.h"
#include "model/proxy/tcp-proxy.h"
#include "model/simulator/clock.h"

namespace etcdlab
{

namespace
{

std::string
TypeCell(const ns3::AttributeChecker& checker)
{
    const auto name =
        checker.GetValueTypeName(); // some begin with "ns3::", depending on the version
    return name.substr(name.rfind(':') + 1);
}

std::string
DefaultCell(const ns3::TypeId::AttributeInformation& attribute)
{
    const auto& value = *attribute.originalInitialValue;
    const auto* time = dynamic_cast<const ns3::TimeValue*>(&value);
    const auto text = time != nullptr ? Format(ToDuration(time->Get()))
                                      : value.SerializeToString(attribute.checker);
    return text.empty() ? "empty" : "`" + text + "`";
}

/// The help of an attribute is that of its scenario key, which can be null, `auto` or a rate.
std::string
HelpCell(std::string help)
{
    help = RegularExpression("If null,").ReplaceAll(help, "If empty,");
    help = RegularExpression(R"(\. If it is omitted or `auto`.*)").ReplaceAll(help, "");
    return RegularExpression("With 0/s,").ReplaceAll(help, "It is a number per second. With 0,");
}

std::string
SectionOfType(const ns3::TypeId& type)
{
    auto text = "\n## " + type.GetName() +
                "\n\n| Attribute | Type | Default | Meaning |\n|---|---|---|---|\n";
    for (std::size_t i = 0; i < type.GetAttributeN(); ++i)
    {
        const auto attribute = type.GetAttribute(i);
        text += "| `" + attribute.name + "` | " + TypeCell(*attribute.checker) + " | " +
                DefaultCell(attribute) + " | " + HelpCell(attribute.help) + " |\n";
    }
    text += "\n| Trace source | Signature | Meaning |\n|---|---|---|\n";
    for (std::size_t i = 0; i < type.GetTraceSourceN(); ++i)
    {
        const auto source = type.GetTraceSource(i);
        text += "| `" + source.name + "` | `" + source.callback + "` | " + source.help + " |\n";
    }
    return text;
}

} // namespace

std::string
AttributeReference()
{
    return "# ns-3 attributes and trace sources\n\n"
           "`etcdlab schema --attributes` generates this page. [The ns-3 "
           "module](../developers/ns3-module.md#attributes) "
           "explains how to set attributes.\n"
           "Each has the meaning of a [scenario key](scenario-keys.md): `ElectionTimeout` is "
           "`election_timeout`.\n"
           "The helpers refuse `ListenAddress` of a proxy, and `Timeout` and `Retry` of an API "
           "server.\n" +
           SectionOfType(EtcdMember::GetTypeId()) + SectionOfType(KvClient::GetTypeId()) +
           SectionOfType(TcpProxy::GetTypeId()) + SectionOfType(ApiServerApplication::GetTypeId());
}

} // namespace etcdlab
