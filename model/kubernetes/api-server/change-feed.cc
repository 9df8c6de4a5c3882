// SPDX-License-Identifier: GPL-2.0-only
#include "model/kubernetes/api-server/change-feed.h"

#include "model/base/lifetime.h"
#include "model/kubernetes/api-server/cacher.h"

namespace etcdlab::kube
{

class ChangeFeed::Client : public ApiClient
{
  public:
    Client(ChangeFeed& feed, const ResourceTypes& types)
        : m_feed(feed),
          m_types(types)
    {
    }

    const ResourceTypes& Types() const override
    {
        return m_types;
    }

    void Send(ApiCall call, Done done) override
    {
        ns3::Simulator::ScheduleNow(m_life.Guard([this, type = call.type, done] {
            ApiResult list;
            for (const auto& [key, object] : m_feed.m_resources[type->resource].objects)
            {
                list.items.push_back(object);
            }
            done(list);
        }));
    }

    ApiWatchPtr Watch(const ResourceType& type,
                      const std::string& /*nameSpace*/,
                      Revision /*after*/,
                      WatchHandlers handlers) override
    {
        auto watch = std::make_unique<OpenWatch>();
        watch->handlers = std::make_shared<WatchHandlers>(std::move(handlers));
        m_feed.m_resources[type.resource].watch = watch->handlers;
        return watch;
    }

  private:
    struct OpenWatch : ApiWatch
    {
        std::shared_ptr<WatchHandlers> handlers;
    };

    ChangeFeed& m_feed;
    const ResourceTypes& m_types;
    Lifetime m_life;
};

void
ChangeFeed::Follow(Cacher& cacher, const ResourceType& type)
{
    cacher.WhenReady([this, &cacher, &type] {
        auto& resource = m_resources[type.resource];
        const auto listed = cacher.Cache().GetRevision();
        if (listed > resource.revision)
        {
            resource.revision = listed;
            Replace(resource, cacher.Cache().List(""));
        }
        const auto deliver = [&resource](const WatchEvent& event) {
            if (event.object->resourceVersion > resource.revision)
            {
                resource.revision = event.object->resourceVersion;
                Apply(resource, event);
            }
        };
        const auto end = [this, &cacher, &type](const std::string&) { Follow(cacher, type); };
        cacher.Subscribe(listed, {"", deliver, end});
    });
}

void
ChangeFeed::ForgetRevisions()
{
    for (auto& [name, resource] : m_resources)
    {
        resource.revision = 0;
    }
}

std::unique_ptr<ApiClient>
ChangeFeed::MakeClient(const ResourceTypes& types)
{
    return std::make_unique<Client>(*this, types);
}

void
ChangeFeed::Replace(Resource& resource, const std::vector<ObjectPtr>& objects)
{
    auto gone = resource.objects;
    for (const auto& object : objects)
    {
        gone.erase(object->key);
        Apply(resource, {WatchEventType::MODIFIED, object});
    }
    for (const auto& [key, object] : gone)
    {
        Apply(resource, {WatchEventType::DELETED, object});
    }
}

void
ChangeFeed::Apply(Resource& resource, const WatchEvent& event)
{
    if (event.type == WatchEventType::DELETED)
    {
        resource.objects.erase(event.object->key);
    }
    else
    {
        resource.objects[event.object->key] = event.object;
    }
    if (const auto watch = resource.watch.lock())
    {
        watch->event(event);
    }
}

} // namespace etcdlab::kube
