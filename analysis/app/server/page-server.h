// SPDX-License-Identifier: GPL-2.0-only
// Serves a page and the questions that it asks, over HTTP.
#pragma once

#include "analysis/app/server/request.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <string>

namespace etcdlab::app
{

/**
 * An HTTP server for one user, and for those to whom he gives the address.
 *
 * - Each request is answered in a process of its own. ns-3 has one simulator for each process; a question that
 *   takes too much memory ends alone; and one whose connection is closed, because somebody has pressed Stop or
 *   asks the next question already, ends at once.
 * - Sixteen are answered at a time. Others wait for their turn: a class may open the page at once.
 * - Only the printed address has the token. So other users of this machine or network have neither the scenario
 *   nor the processors.
 * - Links to the page are shared, and their tokens with them. Therefore pages from elsewhere are refused: by
 *   their origin, and by names that lead here.
 */
class PageServer
{
  public:
    /// @param address of this machine @param port 0: any free one
    /// @throws InputError if it cannot be used
    PageServer(const std::string& address, std::uint16_t port);
    ~PageServer();
    PageServer(const PageServer&) = delete;
    PageServer& operator=(const PageServer&) = delete;

    /// "http://127.0.0.1:34567/TOKEN/"
    std::string Address() const;

    using Answerer = std::function<PageAnswer(const PageRequest&, const SendPartial&)>;
    using FailureHandler = std::function<void(const std::string& message)>;

    /// Answer requests until Ctrl-C. Both functions are called in the request's process.
    /// @param onFailure receives the message of an exception that `answer` throws
    void Serve(
        const Answerer& answer, const FailureHandler& onFailure = [](const std::string&) {});

  private:
    struct Socket;
    std::unique_ptr<Socket> m_socket;
    std::string m_token;
};

} // namespace etcdlab::app
