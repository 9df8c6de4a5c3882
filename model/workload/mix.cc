// SPDX-License-Identifier: GPL-2.0-only
// Puts, ranges, deletes and compare-and-swap transactions on a set of keys, by weight.
#include "model/workload/request-record.h"
#include "model/workload/value-sizes.h"
#include "model/workload/workload.h"
#include "model/workload/zipf.h"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <map>
#include <numbers>
#include <numeric>

namespace etcdlab
{

namespace
{

/// A run starts with the share of its keys that puts and deletes leave in the long run.
double
InitialShare(const WorkloadConfig& config, const Settings& own)
{
    const double puts = own.Get<double>("put") + own.Get<double>("txn");
    const double deletes = own.Get<double>("delete_range");
    const double share = deletes > 0 ? puts / (puts + deletes) : 1;
    return config.startsEmpty ? 0 : share;
}

class MixWorkload : public Workload
{
  public:
    MixWorkload(const WorkloadContext& context, const Settings& own)
        : m_config(context.config),
          m_client(context.client),
          m_random(context.random),
          m_sizes(context),
          m_weights(WeightsOf(
              own, {"put", "linearizable_range", "serializable_range", "delete_range", "txn"})),
          m_initialShare(InitialShare(m_config, own))
    {
        const auto makes = [&own](const char* operation) { return own.Get<double>(operation) > 0; };
        CheckRequestSize(m_config, makes("put"), makes("txn"));
        const auto shortest = Key(m_config.keys - 1).size();
        if (m_config.keySize.bytes < shortest)
        {
            throw SettingError("key_size",
                               std::to_string(m_config.keys) + " distinct keys need at least " +
                                   std::to_string(shortest) + "B each, found " +
                                   Format(m_config.keySize));
        }
    }

    Operation Next() override
    {
        const auto& name = DrawOperation(m_weights, m_random);
        const auto inTurn = m_count++ % m_config.keys;
        const auto number =
            m_config.keySkew > 0 ? DrawZipf(m_config.keys, m_config.keySkew, m_random) : inTurn;
        return {name, Make(name, number)};
    }

    void OnResponse(const Request& request, const Response& response) override
    {
        if (const auto* txn = std::get_if<TxnResponse>(&response))
        {
            const auto& key = std::get<TxnRequest>(request).compare.front().key;
            m_modRevisions[key] =
                txn->succeeded ? txn->revision : RevisionOf(txn->responses.front());
        }
    }

  private:
    /// "/" and the number, with zeros in front to fill the scenario's key size.
    std::string Key(std::uint64_t number) const
    {
        const auto digits = std::to_string(number);
        const auto length = std::max<std::size_t>(m_config.keySize.bytes, digits.size() + 1);
        std::string key(length, '0');
        key.front() = '/';
        std::ranges::copy_backward(digits, key.end());
        return key;
    }

    /// Multiples of the golden ratio spread any share evenly over the keys, and alike for all clients.
    bool ExistsInitially(std::uint64_t number) const
    {
        return std::fmod(std::numbers::phi * static_cast<double>(number), 1) < m_initialShare;
    }

    Request Make(std::string_view name, std::uint64_t number)
    {
        auto key = Key(number);
        if (name == "put")
        {
            return MakePut(std::move(key));
        }
        if (name == "delete_range")
        {
            return DeleteRangeRequest{std::move(key), ""};
        }
        RangeRequest range;
        range.key = key;
        if (name == "txn")
        {
            return TxnRequest{{Compare{key, m_modRevisions[key]}}, {MakePut(key)}, {range}};
        }
        range.serializable = name == "serializable_range";
        if (ExistsInitially(number))
        {
            range.initialBytes = m_sizes.Next();
        }
        return range;
    }

    /// Values differ from each other, so that a reader can tell which write it sees.
    PutRequest MakePut(std::string key)
    {
        return {std::move(key), {m_sizes.Next(), m_client << 40 | m_count}};
    }

    static Revision RevisionOf(const TxnOperationResponse& response)
    {
        const auto& kvs = std::get<RangeResponse>(response).kvs;
        return kvs.empty() ? 0 : kvs.front().modRevision;
    }

    WorkloadConfig m_config;
    std::uint64_t m_client;
    std::function<double()> m_random;
    ValueSizes m_sizes;
    std::vector<OperationWeight> m_weights;
    double m_initialShare;
    std::uint64_t m_count = 0;
    std::map<std::string, Revision> m_modRevisions; //!< by key, as this client last saw them
};

const bool workloadMixRegistered = WorkloadRegistry::Add(
    "mix",
    "a weighted mix of puts, ranges, deletes and transactions on a set of keys",
    {WeightSetting("put", 1, "Relative weight of puts"),
     WeightSetting("linearizable_range", 0, "Relative weight of linearizable reads of one key"),
     WeightSetting("serializable_range", 0, "Relative weight of serializable reads of one key"),
     WeightSetting("delete_range", 0, "Relative weight of deletes of one key"),
     WeightSetting("txn",
                   0,
                   "Relative weight of transactions that put a key if it has not changed since the "
                   "client last saw it")},
    [](const WorkloadContext& context, const Settings& own) {
        return std::make_unique<MixWorkload>(context, own);
    });

} // namespace

std::vector<std::string>
MixedOperations(const WorkloadConfig& config)
{
    std::vector<std::string> made;
    if (config.type.name == "mix")
    {
        const auto own = CompleteSettings(EntryOf("workload", "mix"), config.type.settings);
        std::copy_if(OperationNames().begin(),
                     OperationNames().end(),
                     std::back_inserter(made),
                     [&own](const auto& name) { return own.Get<double>(name) > 0; });
    }
    return made;
}

double
ShareOfRarestOperation(const WorkloadConfig& config)
{
    std::vector<double> weights;
    for (const auto& name : MixedOperations(config))
    {
        weights.push_back(
            CompleteSettings(EntryOf("workload", "mix"), config.type.settings).Get<double>(name));
    }
    return weights.empty()
               ? 1
               : std::ranges::min(weights) / std::reduce(weights.begin(), weights.end());
}

} // namespace etcdlab
