// SPDX-License-Identifier: GPL-2.0-only
// The etcd requests that the API's verbs make in Kubernetes 1.36, where they differ from 1.20's, and the round trips that
// they take. Each row was measured with kube-apiserver 1.36.2.
#include "test/kubernetes/api-server/api-server-lab.h"

namespace etcdlab::kube
{

namespace
{

using namespace std::chrono_literals;
using Calls = std::vector<std::string>;

const std::vector<std::string> TODAY = {"kubernetes.version=1.36", "member.version=3.6"};

class EtcdCallsToday : public testing::Test
{
  protected:
    ApiServerLab lab{"50ms", 1, TODAY};

    ApiResult ListAll(const char* resource)
    {
        return lab.Do(List(*lab.client, lab.Type(resource), "", ReadFrom::ETCD));
    }
};

TEST_F(EtcdCallsToday, AListAsksForTheRevisionAndThenForTheProgressOfItsWatch)
{
    lab.There(lab.Make("configmaps", "a"));
    lab.Post(lab.Make("secrets", "b")); // no event for the watch of configmaps
    lab.Calls();
    const auto list = ListAll("configmaps");
    EXPECT_EQ(list.items.size(), 1U);
    EXPECT_GT(list.revision, 0);
    EXPECT_EQ(lab.Calls(), Calls{"Range-revision"});
    EXPECT_NEAR(lab.RoundTrips(50), 2, 0.1);
}

TEST_F(EtcdCallsToday, AListThatTheWatchIsAheadOfTakesOneRoundTrip)
{
    lab.There(lab.Make("configmaps", "a")); // the last write of all
    ListAll("configmaps");
    EXPECT_NEAR(lab.RoundTrips(50), 1, 0.1);
}

TEST(EtcdCallsNearby, ProgressIsAskedForOnceIn100Ms)
{
    ApiServerLab lab("10ms", 1, TODAY);
    const auto list = [&lab] {
        lab.Do(List(*lab.client, lab.Type("configmaps"), "", ReadFrom::ETCD));
    };
    lab.Post(lab.Make("secrets", "a"));
    const auto start = Now();
    list();
    lab.Post(lab.Make("secrets", "b"));
    list();
    // The first list asks after a round trip. The second one is ready long before, but asks 100 ms later than the first.
    EXPECT_NEAR(Milliseconds(Now() - start), 10 + 100 + 10, 5);
}

TEST_F(EtcdCallsToday, EventsAreListedFromEtcd)
{
    lab.There(lab.Make("events", "a", 740));
    EXPECT_EQ(ListAll("events").items.size(), 1U);
    EXPECT_EQ(lab.Calls(), Calls{"Range-list"});
}

TEST(EtcdCallsOfOldEtcd, ListsComeFromEtcdAsTheyDidBefore)
{
    ApiServerLab lab("10ms", 1, {"kubernetes.version=1.36", "member.version=3.4"});
    lab.There(lab.Make("configmaps", "a"));
    const auto list = lab.Do(List(*lab.client, lab.Type("configmaps"), "", ReadFrom::ETCD));
    EXPECT_EQ(list.items.size(), 1U);
    EXPECT_EQ(lab.Calls(), Calls{"Range-list"});
}

TEST_F(EtcdCallsToday, DeleteReadsOnce)
{
    lab.There(lab.Make("configmaps", "a"));
    EXPECT_EQ(lab.Delete("configmaps", "a").status, 200);
    EXPECT_EQ(lab.Calls(), (Calls{"Range-get", "Txn-delete"}));
    EXPECT_NEAR(lab.RoundTrips(50), 2, 0.2);
    EXPECT_EQ(lab.Delete("configmaps", "a").status, 404);
    EXPECT_EQ(lab.Calls(), Calls{"Range-get"});
}

TEST_F(EtcdCallsToday, AStaleCacheCostsADeletionAFailedTransaction)
{
    auto object = *lab.There(lab.Make("configmaps", "a")).object;
    object.bytes = 1001;
    int deleted = 0;
    Delete(*lab.client, *object.type, object.key, {}).Then([&](const ApiResult& result) {
        deleted = result.status;
    });
    lab.Settle(10ms);
    // This is written after the deletion's read, and its event comes after the deletion's first attempt was sent.
    EXPECT_EQ(lab.Put(object).status, 200);
    lab.Settle();
    EXPECT_EQ(deleted, 200);
    EXPECT_EQ(lab.Calls(), (Calls{"Range-get", "Txn-update", "Txn-delete", "Txn-delete"}));
}

TEST_F(EtcdCallsToday, TheLastFinalizerTakesTheObjectWithIt)
{
    auto object = lab.Make("persistentvolumeclaims", "a");
    object.finalizers = {"kubernetes.io/pvc-protection"};
    lab.There(object);
    EXPECT_TRUE(lab.Delete("persistentvolumeclaims", "a").object->deletionTimestamp);
    EXPECT_EQ(lab.Calls(), (Calls{"Range-get", "Txn-update"}));
    lab.Settle();
    auto held = *lab.Get("persistentvolumeclaims", "a").object;
    held.finalizers.clear();
    lab.Calls();
    EXPECT_EQ(lab.Put(held).status, 200);
    EXPECT_EQ(lab.Calls(), (Calls{"Range-get", "Txn-delete"}));
}

TEST_F(EtcdCallsToday, AnAddressIsAnObject)
{
    auto service = lab.Make("services", "web");
    service.body = ServiceBody{};
    const auto made = lab.Post(service);
    EXPECT_EQ(made.status, 201);
    const auto ip = std::get<ServiceBody>(made.object->body).clusterIp;
    EXPECT_TRUE(lab.Server().Data().serviceIps.IsTaken(ip));
    EXPECT_EQ(lab.Calls(), (Calls{"Txn-create", "Txn-create"}));
    EXPECT_EQ(lab.Get("ipaddresses", std::to_string(ip).c_str()).status, 200);
    lab.Settle();
    lab.Calls();
    EXPECT_EQ(lab.Delete("services", "web").status, 200);
    EXPECT_EQ(lab.Calls(), (Calls{"Range-get", "Txn-delete", "Range-get", "Txn-delete"}));
    EXPECT_FALSE(lab.Server().Data().serviceIps.IsTaken(ip));
}

TEST_F(EtcdCallsToday, AddressesAreStillGivenOutOneAfterTheOther)
{
    // 6 services at once: a T each under the lock, and the last one's own T: 7 round trips of 50 ms.
    const auto start = Now();
    Duration last{0};
    for (int i = 0; i < 6; ++i)
    {
        auto service = lab.Make("services", "web" + std::to_string(i));
        service.body = ServiceBody{};
        Create(*lab.client, service).Then([&](const ApiResult& result) {
            EXPECT_EQ(result.status, 201);
            last = Now() - start;
        });
    }
    lab.Settle(5s);
    EXPECT_NEAR(Milliseconds(last) / 50, 7, 0.5);
}

TEST_F(EtcdCallsToday, NobodyAsksForQuotasOfANamespaceWithoutAny)
{
    lab.Settle(31s);
    lab.Calls();
    lab.Post(lab.Make("configmaps", "a"));
    EXPECT_EQ(lab.Calls({ORIGIN_ADMISSION}), Calls{});
    auto pod = lab.Make("pods", "a");
    pod.body = PodBody{};
    lab.Post(pod);
    EXPECT_EQ(lab.Calls({ORIGIN_ADMISSION}), Calls{"Range-revision"}) << "limits";
}

TEST(ApiServerToday, HasAsManyConnectionsAndWatchesAsMeasured)
{
    // Measured with 1.36.2: 66 connections to each member, 58 watches.
    ApiServerLab lab("10ms", 3, TODAY);
    EXPECT_NEAR(static_cast<double>(lab.Server().EtcdClients()), 66, 2);
    EXPECT_NEAR(static_cast<double>(lab.Server().EtcdWatches()), 58, 2);
    for (const auto& member : lab.world.GetMembers())
    {
        EXPECT_EQ(member->GetClientServer().Connections(), lab.Server().EtcdClients());
    }
}

TEST(ApiServerToday, ItsIdleRequestsComeAtTheMeasuredRates)
{
    // Without probes of its health. Measured for 151 s: 92.2 reads, 18.3 transactions and 11.9 leases a minute.
    auto settings = TODAY;
    settings.insert(
        settings.end(),
        {"kubernetes.api_server.readyz_interval=0s", "kubernetes.api_server.livez_interval=0s"});
    ApiServerLab lab("10ms", 1, settings);
    lab.Server().Log().Clear();
    constexpr int MINUTES = 30;
    lab.Settle(MINUTES * 60s);
    std::map<std::string_view, double> perMinute;
    for (const auto& each : lab.Server().Log().EtcdRequests())
    {
        perMinute[each.rpc] += 1.0 / MINUTES;
    }
    EXPECT_NEAR(perMinute["Range"], 92.2, 9.2);
    EXPECT_NEAR(perMinute["Txn"], 18.3, 1.8);
    EXPECT_NEAR(perMinute["LeaseGrant"], 11.9, 1.2);
}

/// The thesis' links as they were emulated for kube-apiserver 1.36.2 and etcd 3.5.30; all other links: 160.4 ms.
std::vector<std::string>
OnThesisLinks(const std::vector<std::string>& more)
{
    std::vector<std::string> settings = {"kubernetes.version=1.36",
                                         "member.version=3.5",
                                         "client.tls=false",
                                         "leader=e2",
                                         "links.api-e1.rtt=250.4ms",
                                         "links.api-e2.rtt=50.4ms",
                                         "links.api-e3.rtt=110.4ms",
                                         "links.e1-e2.rtt=300.4ms"};
    settings.insert(settings.end(), more.begin(), more.end());
    return settings;
}

const std::vector<std::string> ROUND_ROBIN;
const std::vector<std::string> RELAY = {"client.endpoints=proxy", "proxy.target_policy=leader"};

TEST(ApiServerToday, IsReadyAsLateAsMeasured)
{
    const auto seconds = [](const std::vector<std::string>& settings) {
        const ApiServerLab lab("160.4ms", 3, OnThesisLinks(settings));
        return Milliseconds(Now()) / 1000 - 1;
    };
    // It makes about 40 more requests one after the other than are known, a tenth of all.
    EXPECT_NEAR(seconds(ROUND_ROBIN), 165.1, 20);
    EXPECT_NEAR(seconds(RELAY), 81.9, 10);
}

TEST(ApiServerToday, VerbsTakeAsLongAsMeasured)
{
    struct Row
    {
        const char* verb;
        double roundRobin; //!< median of nine, ms; 0: see below
        double relay;
        std::function<void(ApiServerLab&, int)> ask;
    };

    // A read that meets another one's round at its member waits for that, up to 160 ms. Where that decides the median, there
    // is none here: lists round robin, where 622 ms stand against 548, and deletions through the relay, 467 against 520.
    const auto name = [](int i) { return "m" + std::to_string(i); };
    const Row rows[] = {
        {"CREATE",
         439.4,
         218.5,
         [&](auto& lab, int i) { lab.Post(lab.Make("configmaps", name(i))); }},
        {"GET", 439.6, 218.7, [&](auto& lab, int i) { lab.Get("configmaps", name(i)); }},
        {"LIST after a write",
         0,
         269.7,
         [&](auto& lab, int i) {
             lab.Post(lab.Make("secrets", name(i)));
             lab.Do(List(*lab.client, lab.Type("configmaps"), "default", ReadFrom::ETCD));
         }},
        {"UPDATE",
         440.9,
         219.3,
         [&](auto& lab, int i) { lab.Put(lab.Make("configmaps", name(i), 1001)); }},
        {"DELETE", 930.2, 0, [&](auto& lab, int i) { lab.Delete("configmaps", name(i)); }}};
    for (const auto& way : {ROUND_ROBIN, RELAY})
    {
        ApiServerLab lab("160.4ms", 3, OnThesisLinks(way));
        for (const auto& row : rows)
        {
            std::vector<double> took;
            for (int i = 0; i < 9; ++i)
            {
                row.ask(lab, i);
                took.push_back(Milliseconds(lab.took));
                lab.Settle();
            }
            std::sort(took.begin(), took.end());
            const double measured = way.empty() ? row.roundRobin : row.relay;
            if (measured == 0)
            {
                continue;
            }
            EXPECT_NEAR(took[4], measured, 0.05 * measured)
                << row.verb << (way.empty() ? "" : " through a relay");
        }
    }
}

TEST(ApiServerToday, Version132HasNoObjectsForAddresses)
{
    // 55 storages, two health checks and the compaction, as counted in its source.
    ApiServerLab lab("10ms", 1, {"kubernetes.version=1.32", "member.version=3.5"});
    EXPECT_EQ(lab.Server().EtcdClients(), 58U);
    auto service = lab.Make("services", "web");
    service.body = ServiceBody{};
    lab.Calls();
    lab.Post(service);
    EXPECT_EQ(lab.Calls(), (Calls{"Range-get", "Txn-update", "Txn-create"}));
}

TEST(EtcdCallsNearby, AThousandEventsShareALease)
{
    ApiServerLab lab("1ms", 1, TODAY);
    const auto grants = [&lab] {
        const auto& all = lab.Server().Log().EtcdRequests();
        return std::count_if(all.begin(), all.end(), [](const auto& each) {
            return each.rpc == "LeaseGrant" && each.resource == "events";
        });
    };
    for (int i = 0; i < 1000; ++i)
    {
        lab.Post(lab.Make("events", std::to_string(i)));
    }
    EXPECT_EQ(grants(), 1);
    lab.Post(lab.Make("events", "last"));
    EXPECT_EQ(grants(), 2);
}

} // namespace

} // namespace etcdlab::kube
