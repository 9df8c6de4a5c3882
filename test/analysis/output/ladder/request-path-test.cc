// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/output/ladder/request-path.h"
#include "model/etcd/proposal.h"

#include <gtest/gtest.h>

namespace etcdlab::output
{
namespace
{

using raft::MessageType;

Duration
Ms(int milliseconds)
{
    return Duration{std::chrono::milliseconds(milliseconds)};
}

raft::Entry
EntryOf(std::uint64_t id, raft::Index index)
{
    return {1, index, 100, std::make_shared<Proposal>(id, PutRequest{})};
}

raft::Message
Append(std::vector<raft::Entry> entries, raft::Index commit = 0)
{
    raft::Message message;
    message.type = MessageType::APP;
    message.commit = commit;
    message.entries = std::move(entries);
    return message;
}

raft::Message
Say(MessageType type, raft::Index index, raft::Context context = 0)
{
    raft::Message message;
    message.type = type;
    message.index = index;
    message.context = context;
    return message;
}

/// A run of which messages are told by the milliseconds at which they are sent and arrive.
struct ToldRun
{
    std::vector<LadderMessage> messages;

    void Call(
        const std::string& from, const std::string& to, int sent, int received, LadderCall call)
    {
        messages.push_back({from, to, "call", 1, Ms(sent), Ms(received), false, call});
    }

    void Flush(const std::string& from,
               const std::string& to,
               int sent,
               int received,
               std::vector<raft::Message> flush)
    {
        messages.push_back({from, to, "raft", 1, Ms(sent), Ms(received), false, {}});
        messages.back().raft = std::make_shared<const std::vector<raft::Message>>(std::move(flush));
    }

    /// "e1-e2 10-15 forward": each message that serves a request.
    std::vector<std::string> For(const RequestRecord& request) const
    {
        std::vector<std::string> all;
        for (const auto& [message, hop, node] : MessagesFor(request, messages))
        {
            const auto when = [](Duration time) {
                return std::to_string(
                    std::chrono::duration_cast<std::chrono::milliseconds>(time).count());
            };
            all.push_back(message->from + "-" + message->to + " " + when(message->sent) + "-" +
                          when(message->received) + " " + hop);
        }
        return all;
    }
};

/// Two puts at once: number 1 through the follower e1, where it gets the id 101; number 2 through the leader e2, as 201. Number 2 comes
/// to the leader first and is entry 5, the other one 6.
ToldRun
TwoPuts()
{
    ToldRun run;
    run.Call("api", "e1", 0, 10, {1, false, 101});
    run.Call("api", "e2", 0, 12, {2, false, 201});
    auto proposal = Append({EntryOf(101, 0)});
    proposal.type = MessageType::PROP;
    run.Flush("e1", "e2", 10, 15, {proposal});
    run.Flush("e2", "e3", 12, 17, {Append({EntryOf(201, 5)})});
    run.Flush("e2", "e1", 15, 20, {Append({EntryOf(201, 5)}), Append({EntryOf(101, 6)})});
    run.Flush("e2", "e3", 15, 20, {Append({EntryOf(101, 6)})});
    run.Flush("e3", "e2", 17, 22, {Say(MessageType::APP_RESP, 5)});
    run.Flush("e3", "e2", 21, 26, {Say(MessageType::APP_RESP, 6)});
    run.Flush("e2", "e1", 22, 27, {Append({}, 5)});
    run.Flush("e1", "e2", 22, 30, {Say(MessageType::APP_RESP, 6)});
    run.Flush("e2", "e1", 26, 31, {Append({}, 6)});
    run.Flush("e2", "e3", 26, 31, {Append({}, 6)});
    run.Call("e2", "api", 22, 34, {2, true});
    run.Call("e1", "api", 31, 41, {1, true});
    return run;
}

/// A request of api's that begins with the run.
RequestRecord
RequestUntil(int end, std::uint64_t number = 1)
{
    RequestRecord request;
    request.number = number;
    request.end = Ms(end);
    request.client = "api";
    return request;
}

const RequestRecord FIRST_PUT = RequestUntil(41);
const RequestRecord SECOND_PUT = RequestUntil(34, 2);

TEST(RequestPath, TellsPutsApartThatAreUnderWayAtOnce)
{
    const auto run = TwoPuts();
    // e1 has both entries with one flush and says so with one answer: these are of both puts.
    EXPECT_EQ(run.For(FIRST_PUT),
              (std::vector<std::string>{"api-e1 0-10 client link",
                                        "e1-e2 10-15 forward",
                                        "e2-e1 15-20 quorum",
                                        "e2-e3 15-20 quorum",
                                        "e3-e2 21-26 quorum",
                                        "e1-e2 22-30 ", // too late to be waited for
                                        "e2-e1 26-31 commit notice",
                                        "e1-api 31-41 client link back"}));
    EXPECT_EQ(run.For(SECOND_PUT),
              (std::vector<std::string>{"api-e2 0-12 client link",
                                        "e2-e3 12-17 quorum",
                                        "e2-e1 15-20 quorum",
                                        "e3-e2 17-22 quorum",
                                        "e1-e2 22-30 ",
                                        "e2-api 22-34 client link back"}));
}

TEST(RequestPath, HopsAddUpToTheLatency)
{
    const auto run = TwoPuts();
    const std::vector<LoggedSync> syncs = {{"e3", Ms(17), Ms(17), {EntryOf(201, 5)}},
                                           {"e3", Ms(20), Ms(21), {EntryOf(101, 6)}}};
    const auto path = MessagesFor(FIRST_PUT, run.messages);
    EXPECT_FALSE(IsSyncFor(path, syncs[0]));
    EXPECT_TRUE(IsSyncFor(path, syncs[1]));
    EXPECT_EQ(TimeOf(FIRST_PUT, path, syncs),
              (std::vector<Hop>{{"client link", Ms(10)},
                                {"forward", Ms(5)},
                                {"quorum", Ms(5 + 5), "e3"},
                                {"disk sync", Ms(1), "e3"},
                                {"commit notice", Ms(5)},
                                {"client link back", Ms(10)}}));
    EXPECT_EQ(TimeOf(SECOND_PUT, MessagesFor(SECOND_PUT, run.messages), syncs),
              (std::vector<Hop>{{"client link", Ms(12)},
                                {"quorum", Ms(5 + 5), "e3"},
                                {"client link back", Ms(12)}}));
}

TEST(RequestPath, AReadHasTheRoundThatBeganAfterItCame)
{
    // The read is number 300 of e1, whose rounds 299 and 301 are before and after it. e1 knows entry 6 to be committed, the read has to see
    // 7, and waits until 38 to hear of that.
    ToldRun run;
    run.Flush("e1", "e2", 0, 5, {Say(MessageType::READ_INDEX, 0, 299)});
    run.Call("api", "e1", 0, 8, {1, false, 300, true});
    run.Flush("e2", "e1", 5, 10, {Append({}, 6)});
    run.Flush("e2", "e1", 7, 12, {Say(MessageType::READ_INDEX_RESP, 6, 299)});
    run.Flush("e1", "e2", 12, 17, {Say(MessageType::READ_INDEX, 0, 301)});
    run.Flush("e2", "e1", 17, 22, {Say(MessageType::HEARTBEAT, 0, 301)});
    run.Flush("e2", "e3", 17, 22, {Say(MessageType::HEARTBEAT, 0, 301)});
    run.Flush("e2", "e3", 18, 23, {Say(MessageType::HEARTBEAT, 0, 301)}); // the regular one
    run.Flush("e3", "e2", 22, 27, {Say(MessageType::HEARTBEAT_RESP, 0, 301)});
    run.Flush("e1", "e2", 22, 28, {Say(MessageType::HEARTBEAT_RESP, 0, 301)});
    run.Flush("e2", "e1", 27, 32, {Say(MessageType::READ_INDEX_RESP, 7, 301)});
    run.Flush("e2", "e1", 33, 38, {Append({}, 7)});
    run.Call("e1", "api", 38, 46, {1, true});
    const auto read = RequestUntil(46);
    EXPECT_EQ(run.For(read),
              (std::vector<std::string>{"api-e1 0-8 client link",
                                        "e1-e2 12-17 read index request",
                                        "e2-e1 17-22 leadership quorum",
                                        "e2-e3 17-22 leadership quorum",
                                        "e3-e2 22-27 leadership quorum",
                                        "e1-e2 22-28 ",
                                        "e2-e1 27-32 read index answer",
                                        "e2-e1 33-38 commit notice",
                                        "e1-api 38-46 client link back"}));
    EXPECT_EQ(TimeOf(read, MessagesFor(read, run.messages), {}),
              (std::vector<Hop>{{"client link", Ms(8)},
                                {"waits and CPU", Ms(4), "e1"},
                                {"read index request", Ms(5)},
                                {"leadership quorum", Ms(5 + 5), "e3"},
                                {"waits and CPU", Ms(6), "e2"},
                                {"commit notice", Ms(5)},
                                {"client link back", Ms(8)}}));
}

TEST(RequestPath, NamesTheCommitOfTheStoreThatItWaitedFor)
{
    // e1 answers at 50, 30 ms after the second follower's answer: it committed until 48. It synced the
    // request's entry from 12 to 15 while it committed, too. The commit that ends at 60 kept nobody waiting.
    ToldRun run;
    run.Call("api", "e1", 0, 10, {1, false, 101});
    run.Flush("e1", "e2", 16, 18, {Append({EntryOf(101, 5)})});
    run.Flush("e1", "e3", 16, 18, {Append({EntryOf(101, 5)})});
    run.Flush("e2", "e1", 18, 20, {Say(MessageType::APP_RESP, 5)});
    run.Call("e1", "api", 50, 55, {1, true});
    const std::vector<LoggedSync> disk = {{"e1", Ms(12), Ms(15), {EntryOf(101, 5)}},
                                          {"e1", Ms(8), Ms(14), {}, true},
                                          {"e1", Ms(22), Ms(48), {}, true},
                                          {"e1", Ms(49), Ms(60), {}, true},
                                          {"e2", Ms(20), Ms(48), {}, true}};
    const auto request = RequestUntil(55);
    EXPECT_EQ(TimeOf(request, MessagesFor(request, run.messages), disk),
              (std::vector<Hop>{{"client link", Ms(10)},
                                {"waits and CPU", Ms(1 + 4), "e1"},
                                {"backend commit", Ms(2 + 26), "e1"},
                                {"disk sync", Ms(3), "e1"},
                                {"quorum", Ms(2 + 2), "e2"},
                                {"client link back", Ms(5)}}));
}

TEST(RequestPath, AProxyIsOnTheWayThereAndBack)
{
    ToldRun run;
    run.Call("api", "proxy", 0, 1, {1});
    run.Call("proxy", "e1", 3, 6, {1, false, 101});
    run.Call("e1", "proxy", 6, 9, {1, true});
    run.Call("proxy", "api", 9, 10, {1, true});
    const auto request = RequestUntil(10);
    EXPECT_EQ(TimeOf(request, MessagesFor(request, run.messages), {}),
              (std::vector<Hop>{{"client to proxy", Ms(1)},
                                {"waits and CPU", Ms(2), "proxy"},
                                {"proxy to member", Ms(3)},
                                {"member to proxy", Ms(3)},
                                {"proxy to client", Ms(1)}}));
}

TEST(RequestPath, WithoutAnAnswerThereIsNothingToAddUp)
{
    ToldRun run;
    run.Call("api", "e1", 0, 1, {1, false, 101});
    const auto request = RequestUntil(10);
    EXPECT_EQ(TimeOf(request, MessagesFor(request, run.messages), {}), std::vector<Hop>{});
}

} // namespace
} // namespace etcdlab::output
