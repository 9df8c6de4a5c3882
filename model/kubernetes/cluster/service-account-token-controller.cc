// SPDX-License-Identifier: GPL-2.0-only
// pkg/controller/serviceaccount/tokens_controller.go of Kubernetes 1.20
#include "model/kubernetes/cluster/controller.h"

namespace etcdlab::kube
{

namespace
{

const std::string NAME_LABEL = "kubernetes.io/service-account.name";
const std::string UID_LABEL = "kubernetes.io/service-account.uid";

// Measured: the secret with a token, and the reference to it.
constexpr std::uint32_t SECRET_BYTES = 2720;
constexpr std::uint32_t REFERENCE_BYTES = 195;

class ServiceAccountTokenController : public QueueController
{
  public:
    explicit ServiceAccountTokenController(ControllerContext& context)
        : QueueController(context, "tokens-controller", 5),
          m_accounts(context.informers.For("serviceaccounts")),
          m_secrets(context.informers.For("secrets"))
    {
        m_accounts.OnChange([this](const ObjectPtr& account) { m_queue.Add(account->key); });
        m_secrets.AddHandlers({[this](const ObjectPtr& secret) { SecretAdded(*secret); },
                               nullptr,
                               [this](const ObjectPtr& secret) { SecretGone(*secret); }});
    }

  private:
    static ObjectKey AccountOf(const Object& secret)
    {
        const auto name = secret.labels.find(NAME_LABEL);
        return {secret.key.nameSpace, name == secret.labels.end() ? "" : name->second};
    }

    void SecretAdded(const Object& secret)
    {
        if (const auto account = AccountOf(secret); !account.name.empty())
        {
            m_tokens[account].insert(secret.key);
        }
    }

    void SecretGone(const Object& secret)
    {
        if (const auto account = AccountOf(secret); !account.name.empty())
        {
            m_tokens[account].erase(secret.key);
        }
    }

    Task<SyncResult> Sync(ObjectKey key) override
    {
        const auto account = m_accounts.Get(key);
        if (!account)
        {
            const SyncResult deleted = co_await DeleteTokens(key);
            co_return deleted;
        }
        const bool references = std::get<OpaqueBody>(account->body).content != 0;
        if (account->deletionTimestamp || references)
        {
            co_return SyncResult::DONE;
        }
        const SyncResult ensured = co_await EnsureToken(account);
        co_return ensured;
    }

    /// ensureReferencedToken: read the account, create the secret, write the reference to it.
    Task<SyncResult> EnsureToken(ObjectPtr account)
    {
        const ApiResult live =
            co_await Get(*m_client, *account->type, account->key, ReadFrom::ETCD);
        if (!live.Ok())
        {
            co_return live.status == 404 ? SyncResult::DONE : SyncResult::AGAIN;
        }
        if (live.object->resourceVersion != account->resourceVersion)
        {
            co_return SyncResult::DONE; // the informer will tell of it
        }
        const auto& name = account->key.name;
        auto secret = NewObject(m_secrets.Type(),
                                {account->key.nameSpace, name + "-token-" + m_names.Suffix()},
                                SECRET_BYTES + static_cast<std::uint32_t>(2 * name.size()));
        secret.labels = {{NAME_LABEL, name}, {UID_LABEL, std::to_string(account->uid)}};
        const ApiResult created = co_await Create(*m_client, secret);
        if (!created.Ok())
        {
            co_return SyncResult::AGAIN;
        }
        auto referring = *live.object;
        std::get<OpaqueBody>(referring.body).content = 1;
        referring.bytes += REFERENCE_BYTES;
        const ApiResult updated = co_await Update(*m_client, referring);
        if (updated.Ok())
        {
            co_return SyncResult::DONE;
        }
        // The account has changed meanwhile. Delete the token: the account's turn comes again.
        const ApiClient::DeleteOptions options{created.object->uid, std::nullopt};
        co_await Delete(*m_client, *secret.type, secret.key, options);
        co_return updated.status == 409 ? SyncResult::DONE : SyncResult::AGAIN;
    }

    Task<SyncResult> DeleteTokens(ObjectKey account)
    {
        const auto found = m_tokens.find(account);
        if (found == m_tokens.end())
        {
            co_return SyncResult::DONE;
        }
        const auto tokens = found->second;
        bool failed = false;
        for (const auto& token : tokens)
        {
            const ApiClient::DeleteOptions options;
            const ApiResult deleted = co_await Delete(*m_client, m_secrets.Type(), token, options);
            failed = failed || deleted.status == 0;
        }
        co_return failed ? SyncResult::AGAIN : SyncResult::DONE;
    }

    Informer& m_accounts;
    Informer& m_secrets;
    std::map<ObjectKey, std::set<ObjectKey>> m_tokens; //!< secrets by account
};

} // namespace

ControllerPtr
MakeServiceAccountTokenController(ControllerContext& context)
{
    return std::make_unique<ServiceAccountTokenController>(context);
}

} // namespace etcdlab::kube
