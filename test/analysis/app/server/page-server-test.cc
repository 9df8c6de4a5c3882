// SPDX-License-Identifier: GPL-2.0-only
// The server of the page, with answers of the test's own.
#include "analysis/app/server/page-server.h"

#include <gtest/gtest.h>

#include <arpa/inet.h>
#include <csignal>
#include <string>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>
#include <vector>

namespace etcdlab::app
{
namespace
{

constexpr int PATIENCE_S = 60; // a busy machine's

/// A page server in a process of its own. `wait` is answered after 50 ms, `lines` in two parts, `stay` never.
class PageServerTest : public testing::Test
{
  protected:
    void SetUp() override
    {
        ASSERT_EQ(::pipe(m_stays), 0);
        PageServer server("127.0.0.1", 0);
        const auto address = server.Address(); // http://127.0.0.1:PORT/TOKEN/
        const auto port = address.find(':', 7) + 1;
        m_path = address.substr(address.find('/', port));
        m_port = static_cast<std::uint16_t>(std::stoul(address.substr(port)));
        m_process = ::fork();
        if (m_process == 0)
        {
            ::close(m_stays[0]);
            const auto answer = [this](const PageRequest& request, const SendPartial& tell) {
                return Answer(request, tell);
            };
            server.Serve(answer, [](const std::string&) {});
            ::_exit(0);
        }
    }

    void TearDown() override
    {
        ::kill(m_process, SIGTERM);
        int status = 0;
        ::waitpid(m_process, &status, 0);
        EXPECT_TRUE(WIFEXITED(status));
    }

    PageAnswer Answer(const PageRequest& request, const SendPartial& tell) const
    {
        constexpr int MICROSECONDS = 50'000;
        if (request.path == "stay")
        {
            EXPECT_EQ(::write(m_stays[1], "x", 1), 1);
            ::pause();
            ::sleep(PATIENCE_S);
        }
        if (request.path == "fail")
        {
            throw std::logic_error("a bug");
        }
        if (request.path == "lines")
        {
            tell("1\n");
            return {200, "application/x-ndjson", "2\n"};
        }
        ::usleep(MICROSECONDS);
        return {200, "text/plain", "answered"};
    }

    /// A connection on which something has been said.
    int Connect(const std::string& text) const
    {
        const int fd = ::socket(AF_INET, SOCK_STREAM, 0);
        sockaddr_in to{};
        to.sin_family = AF_INET;
        to.sin_port = htons(m_port);
        to.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
        const timeval patience{PATIENCE_S, 0};
        ::setsockopt(fd, SOL_SOCKET, SO_RCVTIMEO, &patience, sizeof(patience));
        EXPECT_EQ(::connect(fd, reinterpret_cast<const sockaddr*>(&to), sizeof(to)), 0);
        EXPECT_EQ(::send(fd, text.data(), text.size(), 0), static_cast<ssize_t>(text.size()));
        return fd;
    }

    std::string Get(const std::string& path, const std::string& host = "127.0.0.1") const
    {
        return "GET " + m_path + path + " HTTP/1.1\r\nHost: " + host + "\r\n\r\n";
    }

    /// What comes until the other side closes the connection.
    static std::string Rest(int fd)
    {
        std::string text;
        char part[4096];
        for (ssize_t size = 0; (size = ::recv(fd, part, sizeof(part), 0)) > 0;)
        {
            text.append(part, static_cast<std::size_t>(size));
        }
        ::close(fd);
        return text;
    }

    int m_stays[2] = {-1, -1}; //!< a byte from each process that answers `stay`
    std::uint16_t m_port = 0;
    std::string m_path;
    pid_t m_process = 0;
};

TEST_F(PageServerTest, WhoComesInACrowdWaitsForHisTurn)
{
    std::vector<int> silent(20); // as browsers open them in advance
    for (auto& fd : silent)
    {
        fd = Connect("");
    }
    std::vector<int> crowd(60);
    for (auto& fd : crowd)
    {
        fd = Connect(Get("wait"));
    }
    for (const int fd : crowd)
    {
        EXPECT_TRUE(Rest(fd).ends_with("\r\n\r\nanswered"));
    }
    for (const int fd : silent)
    {
        char byte = 0;
        EXPECT_EQ(::recv(fd, &byte, 1, MSG_DONTWAIT), -1)
            << "it was closed, so others waited for it";
        ::close(fd);
    }
}

TEST_F(PageServerTest, ReportsItsOwnFailure)
{
    const auto response = Rest(Connect(Get("fail")));
    EXPECT_TRUE(response.starts_with("HTTP/1.1 500 ")) << response;
    EXPECT_TRUE(response.ends_with("\r\n\r\na bug\n")) << response;
}

TEST_F(PageServerTest, LinesComeOneByOne)
{
    const auto text = Rest(Connect(Get("lines")));
    EXPECT_EQ(text.find("HTTP/1.1 200 OK\r\nContent-Type: application/x-ndjson\r\n"), 0U) << text;
    EXPECT_EQ(text.find("Content-Length"), std::string::npos) << text;
    EXPECT_TRUE(text.ends_with("\r\n\r\n1\n2\n")) << text;
}

TEST_F(PageServerTest, AQuestionEndsWithItsConnection)
{
    const int fd = Connect(Get("stay"));
    char byte = 0;
    ASSERT_EQ(::read(m_stays[0], &byte, 1), 1);
    ::close(fd);
    // So many others would find no free process if that one stayed, nor those of earlier rounds.
    for (int i = 0; i < 20; ++i)
    {
        const int next = Connect(Get("stay"));
        ASSERT_EQ(::read(m_stays[0], &byte, 1), 1);
        ::close(next);
    }
}

TEST_F(PageServerTest, TakesAddressesAndNoForeignNames)
{
    for (const char* host : {"localhost:8080", "127.0.0.1:1", "192.168.1.5", "[::1]:8080"})
    {
        EXPECT_NE(Rest(Connect(Get("wait", host))).find("200 OK"), std::string::npos) << host;
    }
    for (const char* host :
         {"evil.example", "127.0.0.1.evil.example", "localhost.evil.example:80", ""})
    {
        EXPECT_NE(Rest(Connect(Get("wait", host))).find("403 Forbidden"), std::string::npos)
            << host;
    }
}

} // namespace
} // namespace etcdlab::app
