// SPDX-License-Identifier: GPL-2.0-only
// The Kubernetes traffic of etcd's robustness tests: get, list, update, create and delete objects
// under one prefix.
#include "model/workload/value-sizes.h"
#include "model/workload/workload.h"
#include "model/workload/zipf.h"

#include <map>

namespace etcdlab
{

namespace
{

/// Like etcd 3.6 tests/robustness/traffic/kubernetes.go. Writes are transactions that compare the
/// mod revision last seen. The first requests create `keys` objects. Later, with fewer than half of
/// them, every write creates one; with more than twice as many, every write deletes one.
class KubernetesWorkload : public Workload
{
  public:
    KubernetesWorkload(const WorkloadContext& context, const Settings& own)
        : m_config(context.config),
          m_client(context.client),
          m_random(context.random),
          m_sizes(context),
          m_prefix("/registry/pods/client" + std::to_string(context.client) + "/"),
          m_weights(WeightsOf(own, {"get", "list", "update", "create", "delete"}))
    {
        CheckRequestSize(m_config, false, true);
    }

    Operation Next() override
    {
        auto name = DrawOperation(m_weights, m_random);
        const bool writes = name != "get" && name != "list";
        m_filled = m_filled || m_known.size() >= m_config.keys;
        if (!m_filled || m_known.empty() || (writes && 2 * m_known.size() < m_config.keys))
        {
            name = "create";
        }
        else if (writes && m_known.size() > 2 * m_config.keys)
        {
            name = "delete";
        }
        return {name, Make(name)};
    }

    void OnResponse(const Request& request, const Response& response) override
    {
        const auto* txn = std::get_if<TxnRequest>(&request);
        if (txn == nullptr)
        {
            return;
        }
        const auto& answer = std::get<TxnResponse>(response);
        const auto& key = txn->compare.front().key;
        const bool deletes = std::holds_alternative<DeleteRangeRequest>(txn->success.front());
        if (answer.succeeded)
        {
            deletes ? void(m_known.erase(key)) : void(m_known[key] = answer.revision);
            return;
        }
        const auto& kvs = std::get<RangeResponse>(answer.responses.front()).kvs;
        kvs.empty() ? void(m_known.erase(key)) : void(m_known[key] = kvs.front().modRevision);
    }

  private:
    Request Make(const std::string& name)
    {
        RangeRequest range;
        if (name == "list")
        {
            range.key = m_prefix;
            range.rangeEnd = m_prefix.substr(0, m_prefix.size() - 1) + "0"; // "0" follows "/"
            return range;
        }
        const auto known = name == "create" ? m_known.end() : Any();
        range.key = name == "create" ? NewKey() : known->first;
        if (name == "get")
        {
            return range;
        }
        const Compare compare{range.key, name == "create" ? 0 : known->second};
        if (name == "delete")
        {
            return TxnRequest{{compare}, {DeleteRangeRequest{range.key, ""}}, {range}};
        }
        PutRequest put;
        put.key = range.key;
        put.value = {m_sizes.Next(), m_client << 40 | ++m_writes};
        return TxnRequest{{compare}, {put}, {range}};
    }

    std::map<std::string, Revision>::iterator Any()
    {
        const auto index =
            m_config.keySkew > 0
                ? static_cast<std::size_t>(DrawZipf(m_known.size(), m_config.keySkew, m_random))
                : static_cast<std::size_t>(m_random() * static_cast<double>(m_known.size()));
        return std::next(m_known.begin(),
                         static_cast<std::ptrdiff_t>(std::min(index, m_known.size() - 1)));
    }

    std::string NewKey()
    {
        const auto digits = std::to_string(++m_created);
        const auto length =
            std::max<std::size_t>(m_config.keySize.bytes, m_prefix.size() + digits.size());
        return m_prefix + std::string(length - m_prefix.size() - digits.size(), '0') + digits;
    }

    WorkloadConfig m_config;
    std::uint64_t m_client;
    std::function<double()> m_random;
    ValueSizes m_sizes;
    std::string m_prefix;
    std::vector<OperationWeight> m_weights;
    /// The objects that this client has created, with the mod revision it last saw.
    std::map<std::string, Revision> m_known;
    bool m_filled = false; //!< there have been `keys` objects
    std::uint64_t m_created = 0;
    std::uint64_t m_writes = 0;
};

constexpr const char* SOURCE = "etcd 3.6 tests/robustness/traffic/kubernetes.go";

const bool workloadKubernetesRegistered =
    WorkloadRegistry::Add("kubernetes",
                          "a weighted mix of get, list, update, create and delete on objects, as "
                          "in etcd's robustness tests",
                          {WeightSetting("get", 0, "Relative weight of reads of one object"),
                           WeightSetting("list", 0, "Relative weight of lists of all objects"),
                           WeightSetting("update", 90, "Relative weight of updates", SOURCE),
                           WeightSetting("create", 5, "Relative weight of creates", SOURCE),
                           WeightSetting("delete", 5, "Relative weight of deletes", SOURCE)},
                          [](const WorkloadContext& context, const Settings& own) {
                              return std::make_unique<KubernetesWorkload>(context, own);
                          });

} // namespace

} // namespace etcdlab
