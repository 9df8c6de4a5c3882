// SPDX-License-Identifier: GPL-2.0-only
// RTT tables from the output of ping.
#include "analysis/input/rtt/rtt-matrix.h"
#include "model/base/errors.h"
#include "test/thrown.h"

#include <gtest/gtest.h>

namespace etcdlab
{

namespace
{

using namespace std::chrono_literals;

std::string
LinuxPing(const std::string& target, const std::string& average)
{
    return "PING " + target + " (192.0.2.7) 56(84) bytes of data.\n" +
           "64 bytes from 192.0.2.7: icmp_seq=1 ttl=57 time=6.91 ms\n^C\n--- " + target +
           " ping statistics ---\n4 packets transmitted, 4 received, 0% packet loss, time "
           "3004ms\n" +
           "rtt min/avg/max/mdev = 1.000/" + average + "/99.000/0.120 ms\n";
}

std::string
PingError(const std::string& text)
{
    return WhatIsThrown<InputError>([&] { ReadRttMatrix(text, "p.txt"); });
}

TEST(RttPingTest, ReadsTheAverageOfEverySystem)
{
    for (const std::string& output :
         {LinuxPing("ams", "7.000"),
          LinuxPing("ams", "7,000"),
          std::string(
              "--- ams ping statistics ---\n3 packets transmitted, 3 packets received, 0.0% "
              "packet loss\nround-trip min/avg/max/stddev = 6.900/7.000/7.400/0.100 ms\n"),
          std::string("PING ams (192.0.2.7): 56 data bytes\n\n--- ams ping statistics ---\n"
                      "round-trip min/avg/max = 6.900/7.000/7.400 ms\n"),
          std::string("C:\\>ping ams\r\n\r\nPinging ams [192.0.2.7] with 32 bytes of data:\r\n"
                      "Reply from 192.0.2.7: bytes=32 time=6ms TTL=57\r\n\r\n"
                      "Ping statistics for 192.0.2.7:\r\n"
                      "    Packets: Sent = 4, Received = 4, Lost = 0 (0% loss),\r\n"
                      "Approximate round trip times in milli-seconds:\r\n"
                      "    Minimum = 6ms, Maximum = 9ms, Average = 7ms\r\n")})
    {
        EXPECT_TRUE(IsRttTable(output)) << output;
        const auto matrix = ReadRttMatrix(output, "p.txt");
        ASSERT_EQ(matrix.sites, (std::vector<std::string>{"local", "ams"})) << output;
        EXPECT_EQ(matrix.rtt[0][1], 7ms) << output;
        EXPECT_EQ(matrix.doubts.size(), 1U) << output;
    }
}

TEST(RttPingTest, TakesTheSourceFromAPromptOrAHeading)
{
    const std::vector<std::vector<std::string>> beginnings = {
        {"me@fra:~$ ping -c 4 ams.example.org\n",
         "me@fra:~$ ping lhr\n",
         "[root@ams ~]# ping lhr\n"},
        {"me@mac ~ % ssh fra ping ams\n", "$ ssh me@fra 'ping lhr'\n", "ams:~# ping lhr -c 4\n"},
        {"fra:\n", "", "## From ams\n"},
        {"fra -> ams\nme@node1:~$ ping 192.0.2.7\n", "fra to lhr\n", "ams \u2192 lhr\n"}};
    for (const auto& before : beginnings)
    {
        const auto text = before[0] + LinuxPing("ams.example.org", "7.000") + before[1] +
                          LinuxPing("lhr", "12.500") + before[2] + LinuxPing("lhr", "6.000");
        EXPECT_TRUE(IsRttTable(text)) << text;
        const auto matrix = ReadRttMatrix(text, "p.txt");
        ASSERT_EQ(matrix.sites, (std::vector<std::string>{"fra", "ams", "lhr"})) << text;
        EXPECT_EQ(matrix.rtt[0][1], 7ms);
        EXPECT_EQ(matrix.rtt[0][2], 12'500us);
        EXPECT_EQ(matrix.rtt[1][2], 6ms);
        EXPECT_TRUE(matrix.doubts.empty()) << text;
    }
}

TEST(RttPingTest, WarnsOfPacketLoss)
{
    auto text = "from fra\n" + LinuxPing("ams", "7.000");
    text.replace(text.find("4 received, 0%"), 14, "3 received, 25%");
    const auto matrix = ReadRttMatrix(text, "p.txt");
    EXPECT_EQ(matrix.rtt[0][1], 7ms);
    ASSERT_EQ(matrix.doubts.size(), 1U);
    EXPECT_TRUE(matrix.doubts[0].starts_with("the ping from fra to ams lost 25 %"));
}

TEST(RttPingTest, NamesWhatIsMissing)
{
    const auto one = LinuxPing("ams", "7.000");
    EXPECT_TRUE(PingError(one + LinuxPing("lhr", "6.000"))
                    .starts_with("p.txt:1: ping does not print where it ran"));
    EXPECT_TRUE(PingError(one.substr(0, one.find('\n')))
                    .starts_with("p.txt: expected a reply or a summary"));
    EXPECT_TRUE(PingError(one.substr(one.find("rtt min")))
                    .starts_with("p.txt:1: this summary of ping does not name its target"));
    EXPECT_TRUE(PingError("ams\n" + one).starts_with("p.txt: every ping has the same source"));
    EXPECT_TRUE(
        PingError("fra\n" + LinuxPing("192.0.2.7", "7.000") + "ams\n" + LinuxPing("lhr", "6.000"))
            .starts_with("p.txt:2: the sources have names, but 192.0.2.7 is an address"));
}

} // namespace

} // namespace etcdlab
