// SPDX-License-Identifier: GPL-2.0-only
// An API server and its etcd, and what tests do with them.
#pragma once

#include "helper/scenario/read-scenario.h"
#include "helper/world.h"
#include "model/kubernetes/api-calls.h"
#include "model/kubernetes/api-server/api-server.h"
#include "model/kubernetes/api-server/origins.h"
#include "model/simulator/clock.h"

#include <gtest/gtest.h>

#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace etcdlab::kube
{

/// A cluster whose API server is ready, and a component without latency of its own. Unless told, it is Kubernetes 1.20
/// with etcd 3.4.
class ApiServerLab
{
  public:
    /// @param members each `rtt` away from the API server and from each other
    explicit ApiServerLab(const std::string& rtt,
                          int members = 1,
                          const std::vector<std::string>& settings = {})
        : m_scenario(ReadScenarioText(
              R"({"leader": "e1", "member": {"version": "3.4", "disk": "ideal", "cpu": "ideal"},)"
              R"("kubernetes": {"version": "1.20", "duration": "1ms", "settle": "0s", "nodes": 0, "components": false},)"
              R"("topology": {"members": )" +
                  std::to_string(members) + R"(}, "default_link": {"rtt": ")" + rtt + R"("}})",
              "lab",
              settings)),
          world(m_scenario)
    {
        world.Run();
        world.RunOn(std::chrono::seconds(1));
        client = Connect("test");
    }

    ApiServer& Server()
    {
        return *world.GetKubernetes()->ApiServers().front();
    }

    EtcdMember& Member(std::size_t number)
    {
        return *world.GetMembers().at(number - 1);
    }

    std::unique_ptr<ApiClient> Connect(const std::string& component)
    {
        ComponentOptions options;
        options.component = component;
        options.latency = Duration(0);
        return Server().Connect(options);
    }

    const ResourceType& Type(const char* resource)
    {
        return Server().Data().types.Get(resource);
    }

    /// Make a request and run until it has ended.
    ApiResult Do(const ApiReply& request)
    {
        ApiResult result;
        bool done = false;
        const auto start = Now();
        request.Then([&](const ApiResult& answer) {
            result = answer;
            done = true;
            took = Now() - start;
        });
        for (int i = 0; i < 100'000 && !done; ++i)
        {
            world.RunOn(std::chrono::milliseconds(1));
        }
        EXPECT_TRUE(done);
        return result;
    }

    Object Make(const char* resource, const std::string& name, std::uint32_t bytes = 1000)
    {
        const auto& type = Type(resource);
        return NewObject(type, {type.namespaced ? "default" : "", name}, bytes);
    }

    ApiResult Post(Object object)
    {
        return Do(Create(*client, std::move(object)));
    }

    ApiResult Put(Object object)
    {
        return Do(Update(*client, std::move(object)));
    }

    ApiResult Get(const char* resource, const std::string& name, ReadFrom from = ReadFrom::ETCD)
    {
        return Do(kube::Get(*client, Type(resource), Make(resource, name).key, from));
    }

    ApiResult Delete(const char* resource,
                     const std::string& name,
                     ApiClient::DeleteOptions options = {})
    {
        return Do(kube::Delete(*client, Type(resource), Make(resource, name).key, options));
    }

    /// Make an object that is then in the watch cache, too.
    ApiResult There(Object object)
    {
        auto result = Post(std::move(object));
        Settle();
        Calls();
        return result;
    }

    /// Let watches catch up.
    void Settle(Duration time = std::chrono::seconds(2))
    {
        world.RunOn(time);
    }

    /// What has been asked of etcd since the last call on behalf of an origin, in order.
    std::vector<std::string> Calls(const std::vector<std::string_view>& origins = {"test"})
    {
        std::vector<std::string> calls;
        for (const auto& each : Server().Log().EtcdRequests())
        {
            if (std::find(origins.begin(), origins.end(), each.origin) != origins.end())
            {
                calls.emplace_back(each.kind);
            }
        }
        Server().Log().Clear();
        return calls;
    }

    /// The time that `round trips` take.
    double RoundTrips(double rttMs) const
    {
        return Milliseconds(took) / rttMs;
    }

  private:
    Scenario m_scenario;

  public:
    World world;
    std::unique_ptr<ApiClient> client; //!< gone before its server
    Duration took{0};                  //!< by the last request
};

} // namespace etcdlab::kube
