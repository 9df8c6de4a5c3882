// SPDX-License-Identifier: GPL-2.0-only
// HTTP against a server on the loopback interface that refuses a request, or never responds.
#include "analysis/process/subprocess.h"
#include "analysis/real/import/http-get.h"
#include "analysis/real/import/scraped-page.h"
#include "test/thrown.h"

#include <gtest/gtest.h>

#include <arpa/inet.h>
#include <array>
#include <future>
#include <sys/socket.h>

namespace etcdlab::real
{

namespace
{

class HttpGetTest : public testing::Test
{
  protected:
    void SetUp() override
    {
        sockaddr_in address{};
        address.sin_family = AF_INET;
        address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
        auto* generic = reinterpret_cast<sockaddr*>(&address);
        socklen_t size = sizeof address;
        ASSERT_EQ(bind(m_listener.Number(), generic, size), 0);
        ASSERT_EQ(listen(m_listener.Number(), 1), 0);
        ASSERT_EQ(getsockname(m_listener.Number(), generic, &size), 0);
        m_port = std::to_string(ntohs(address.sin_port));
    }

    OwnedDescriptor m_listener{socket(AF_INET, SOCK_STREAM, 0)};
    std::string m_port;
};

TEST_F(HttpGetTest, GivesUpOnASilentServer)
{
    EXPECT_THROW(HttpGet("127.0.0.1", m_port, "/", std::chrono::milliseconds(50)), HttpError);
}

TEST_F(HttpGetTest, ImportNamesTheStatusOfARefusal)
{
    const auto served = std::async(std::launch::async, [this] {
        const OwnedDescriptor client(accept(m_listener.Number(), nullptr, nullptr));
        const std::string response = "HTTP/1.1 401 Unauthorized\r\nContent-Length: 0\r\n\r\n";
        send(client.Number(), response.data(), response.size(), MSG_NOSIGNAL);
        for (std::array<char, 256> request{};
             recv(client.Number(), request.data(), request.size(), 0) > 0;)
        {
        }
    });
    const auto message =
        WhatIsThrown<InputError>([this] { AskPrometheus("http://127.0.0.1:" + m_port, "", 0); });
    EXPECT_TRUE(message.ends_with("found HTTP status 401")) << message;
    served.wait();
}

} // namespace

} // namespace etcdlab::real
