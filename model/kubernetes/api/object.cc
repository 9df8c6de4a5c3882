// SPDX-License-Identifier: GPL-2.0-only
#include "model/kubernetes/api/object.h"

#include <algorithm>
#include <utility>

namespace etcdlab::kube
{

Object
NewObject(const ResourceType& type, ObjectKey key, std::uint32_t bytes, Body body)
{
    Object object;
    object.type = &type;
    object.key = std::move(key);
    object.bytes = bytes;
    object.body = std::move(body);
    return object;
}

std::string
EtcdKey(const ResourceType& type, const ObjectKey& key)
{
    return type.prefix + (type.namespaced ? key.nameSpace + "/" : "") + key.name;
}

bool
Selects(const Labels& selector, const Labels& labels)
{
    return !selector.empty() &&
           std::all_of(selector.begin(), selector.end(), [&](const auto& wanted) {
               const auto found = labels.find(wanted.first);
               return found != labels.end() && found->second == wanted.second;
           });
}

const std::string&
ZoneOf(const Object& node)
{
    static const std::string none;
    const auto label = node.labels.find(ZONE_LABEL);
    return label == node.labels.end() ? none : label->second;
}

const std::string&
NodeOf(const Object& object)
{
    static const std::string none;
    if (const auto* pod = std::get_if<PodBody>(&object.body))
    {
        return pod->spec.nodeName;
    }
    return std::holds_alternative<NodeBody>(object.body) ? object.key.name : none;
}

const OwnerReference*
ControllerOf(const Object& object)
{
    const auto found = std::find_if(object.owners.begin(),
                                    object.owners.end(),
                                    [](const auto& owner) { return owner.controller; });
    return found == object.owners.end() ? nullptr : &*found;
}

bool
SameContent(const Object& a, const Object& b)
{
    return a.type == b.type && a.key == b.key && a.uid == b.uid && a.labels == b.labels &&
           a.owners == b.owners && a.finalizers == b.finalizers &&
           a.deletionTimestamp == b.deletionTimestamp && a.bytes == b.bytes && a.body == b.body;
}

Value
ObjectTable::Encode(ObjectPtr object)
{
    const Value value{object->bytes, m_next++};
    m_objects.emplace(value.id, std::move(object));
    return value;
}

ObjectPtr
ObjectTable::Decode(const KeyValue& kv)
{
    const auto found = m_objects.find(kv.value.id);
    if (found == m_objects.end())
    {
        return nullptr;
    }
    if (found->second->resourceVersion == kv.modRevision)
    {
        return found->second;
    }
    // All later readers share this object.
    auto object = std::make_shared<Object>(*found->second);
    object->resourceVersion = kv.modRevision;
    found->second = object;
    return object;
}

void
ObjectTable::Forget(const Value& value)
{
    if (!m_keepsAll)
    {
        m_objects.erase(value.id);
    }
}

} // namespace etcdlab::kube
