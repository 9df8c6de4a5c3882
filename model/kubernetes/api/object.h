// SPDX-License-Identifier: GPL-2.0-only
// An API object, reduced to what components look at, and to its size.
#pragma once

#include "model/base/units.h"
#include "model/etcd/store/requests.h"
#include "model/kubernetes/api/bodies.h"
#include "model/kubernetes/api/resource-type.h"

#include <compare>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace etcdlab::kube
{

using Labels = std::map<std::string, std::string>;

/// Names an object among those of its type.
struct ObjectKey
{
    std::string nameSpace; //!< empty: the type has none
    std::string name;
    auto operator<=>(const ObjectKey&) const = default;
};

/// metav1.OwnerReference
struct OwnerReference
{
    const ResourceType* type = nullptr;
    std::string name;
    std::uint64_t uid = 0;
    bool controller = false;
    bool operator==(const OwnerReference&) const = default;
};

/// One version of an object. It never changes once it has been in etcd: a writer changes a copy.
struct Object
{
    const ResourceType* type = nullptr;
    ObjectKey key;
    std::uint64_t uid = 0;        //!< given by the API server on creation
    Revision resourceVersion = 0; //!< etcd's mod revision; 0: never read
    std::int64_t generation = 0;  //!< counts changes of the spec
    Labels labels;
    std::vector<OwnerReference> owners;
    std::vector<std::string> finalizers;
    std::optional<Duration> deletionTimestamp;
    std::uint32_t bytes = 0; //!< as stored in etcd, managed fields included
    Body body;               //!< spec and status
};

using ObjectPtr = std::shared_ptr<const Object>;

/// An object that has not been in etcd. @param bytes its size there
Object NewObject(const ResourceType& type, ObjectKey key, std::uint32_t bytes, Body body = {});

/// The object's key in etcd: prefix, namespace, name.
std::string EtcdKey(const ResourceType& type, const ObjectKey& key);

/// True if each of the selector's labels is there; an empty selector selects nothing.
bool Selects(const Labels& selector, const Labels& labels);

/// The label that names a node's site.
inline constexpr const char* ZONE_LABEL = "topology.kubernetes.io/zone";

/// A node's ZONE_LABEL; empty if it has none.
const std::string& ZoneOf(const Object& node);

/// The name of a node, or of the node that a pod is bound to. Otherwise it is empty.
const std::string& NodeOf(const Object& object);

/// The owner that manages it, or nullptr (metav1.GetControllerOf).
const OwnerReference* ControllerOf(const Object& object);

/// Whether two versions are equal, apart from resource version and generation.
bool SameContent(const Object& a, const Object& b);

/**
 * The objects behind the values in etcd, which are only numbers: every version that was written.
 * One table serves all API servers of a world.
 */
class ObjectTable
{
  public:
    /// Add an object. @return its value for etcd
    Value Encode(ObjectPtr object);

    /// The object of a key and value from etcd, with its resource version; nullptr if unknown.
    ObjectPtr Decode(const KeyValue& kv);

    std::size_t Size() const
    {
        return m_objects.size();
    }

    void Forget(const Value& value);

    /// Forget nothing from now on, because a restored cluster may have any earlier value.
    void KeepAll()
    {
        m_keepsAll = true;
    }

  private:
    std::map<std::uint64_t, ObjectPtr> m_objects;
    std::uint64_t m_next = 1;
    bool m_keepsAll = false;
};

} // namespace etcdlab::kube
