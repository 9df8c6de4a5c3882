// SPDX-License-Identifier: GPL-2.0-only
// Kubernetes' storage layer: objects in etcd, and the etcd requests of each operation.
#pragma once

#include "model/kubernetes/api-server/etcd-client.h"
#include "model/kubernetes/api/object.h"

#include <functional>
#include <string>
#include <variant>
#include <vector>

namespace etcdlab::kube
{

/// An error as the Kubernetes API reports it.
struct ApiError
{
    int status = 500;
    std::string reason = "InternalError"; //!< metav1.StatusReason
};

/// The error of what was refused or has failed; nothing on success.
using Refusal = std::optional<ApiError>;

/// The result of an operation: an object, or nullptr and the error.
struct StoreResult
{
    ObjectPtr object;
    ApiError error;

    bool Ok() const
    {
        return object != nullptr;
    }
};

struct ListResult
{
    std::vector<ObjectPtr> items;
    Revision revision = 0; //!< 0: failed, see error
    ApiError error;
};

/**
 * The objects of one resource (storage/etcd3/store.go of Kubernetes 1.20). Each write is one etcd
 * transaction. It succeeds only if the object is still the version that was read.
 */
class Store
{
  public:
    /// Returns a new version of the object, or an error to refuse. May be called several times.
    using Update = std::function<std::variant<Object, ApiError>(const Object& current)>;
    /// Returns an error if this version must not be deleted.
    using Check = std::function<Refusal(const Object& current)>;

    /// @param client and objects must outlive the store
    Store(EtcdClient& client, ObjectTable& objects, const ResourceType& type);

    /// One Range. 404 if there is none.
    Task<StoreResult> Get(ObjectKey key, Context context);

    /// A Range of the prefix for each page, all at the first one's revision. @param page its most
    /// objects; 0: no limit @param revision 0: the newest one
    Task<ListResult> List(std::string nameSpace,
                          std::int64_t page,
                          Context context,
                          Revision revision = 0);

    /// The revision of the whole store, without items: a Range of a key that does not exist.
    Task<ListResult> Newest(Context context);

    /// One Txn. 409 AlreadyExists if there is one of that name. @param lease 0: none
    Task<StoreResult> Create(Object object, std::int64_t lease, Context context);

    /**
     * One Txn, repeated until the object has not changed since it was read. An update that changes
     * nothing is not written, but a cached version is then read again.
     *
     * @param current the watch cache's version, which saves the first Range; nullptr: none
     */
    Task<StoreResult> GuaranteedUpdate(
        ObjectKey key, ObjectPtr current, std::int64_t lease, Context context, Update update);

    /// One Txn. Each change in between costs another one. Gives the last version.
    /// @param cached the watch cache's version, which saves a Range; nullptr: none
    Task<StoreResult> Delete(ObjectKey key, ObjectPtr cached, Context context, Check check);

    /// One Range that counts keys, for the metric apiserver_storage_object_counts.
    void Count(const Context& context);

  private:
    ObjectPtr Decode(const RangeResponse& range) const;

    EtcdClient& m_client;
    ObjectTable& m_objects;
    const ResourceType& m_type;
};

/// The API error for a failed call to etcd.
ApiError ErrorOf(const EtcdClient::Result& result);

} // namespace etcdlab::kube
