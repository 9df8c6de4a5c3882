// SPDX-License-Identifier: GPL-2.0-only
// Records of an API server's requests to etcd, and of components' requests to it.
#pragma once

#include "model/base/symbol.h"
#include "model/base/units.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace etcdlab::kube
{

/// One request to etcd. All names are literals or the texts of Symbols.
struct EtcdRequest
{
    Duration start{0};               //!< when the API server called
    Duration end{0};                 //!< when the answer had come
    std::string_view rpc;            //!< "Range", "Txn", "LeaseGrant", "Status", "Compact"
    std::string_view kind;           //!< "Range-get", "Range-list", "Range-count",
                                     //!< "Txn-create", "Txn-update", "Txn-delete" …
    std::string_view resource;       //!< as in the key, behind /registry/
    std::string_view origin;         //!< the component that caused it
    std::string_view member;         //!< as in RequestRecord
    std::string_view outcome;        //!< "ok" or the error
    std::uint32_t requestBytes = 0;  //!< protobuf
    std::uint32_t responseBytes = 0; //!< protobuf; 0 if there was no answer
    std::int64_t count = 0;          //!< keys in the answer; of a count: counted ones
    std::string_view method = {};    //!< this and the next: as in RequestRecord
    const void* call = nullptr;
};

class ApiBackend;

/// One request of a component.
struct ApiRequest
{
    Duration start{0}; //!< when the component called
    Duration end{0};   //!< when it had the answer
    std::string_view component;
    std::string_view verb; //!< GET, LIST, POST, PUT, PATCH, DELETE
    std::string_view resource;
    std::string nameSpace;
    std::string name;
    int status = 0;                 //!< HTTP
    std::uint32_t requestBytes = 0; //!< of the object that was sent, as stored
    /// The API server that it reached, if any. Only valid during the run, and not in files.
    const ApiBackend* server = nullptr;
};

/// The records of one API server, in the order in which requests ended.
class RequestLog
{
  public:
    RequestLog() = default;
    RequestLog(const RequestLog&) = delete;
    RequestLog& operator=(const RequestLog&) = delete;

    void Add(EtcdRequest request);
    void Add(ApiRequest request);

    /// Forget all records, as when measuring begins.
    void Clear();

    const std::vector<EtcdRequest>& EtcdRequests() const
    {
        return m_etcd;
    }

    const std::vector<ApiRequest>& ApiRequests() const
    {
        return m_api;
    }

    /// Requests to etcd that have ended, including forgotten ones.
    std::uint64_t Ended() const
    {
        return m_ended;
    }

  private:
    std::vector<EtcdRequest> m_etcd;
    std::vector<ApiRequest> m_api;
    std::uint64_t m_ended = 0;
};

} // namespace etcdlab::kube
