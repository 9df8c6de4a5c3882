// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/app/server/page-server.h"

#include "analysis/output/text.h"
#include "analysis/process/interruption.h"
#include "model/base/errors.h"
#include "model/base/file.h"
#include "model/base/regular-expression.h"

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/write.hpp>
#include <boost/beast/core.hpp>
#include <boost/beast/http.hpp>

#include <csignal>
#include <cstdlib>
#include <exception>
#include <fcntl.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <random>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

namespace etcdlab::app
{

namespace
{

namespace http = boost::beast::http;

constexpr std::size_t TOKEN_LENGTH = 32;
constexpr std::string_view TOKEN_DIGITS = "0123456789abcdef";

std::string
NewToken()
{
    std::random_device device; // the kernel's
    std::string token;
    while (token.size() < TOKEN_LENGTH)
    {
        token += TOKEN_DIGITS[device() % TOKEN_DIGITS.size()];
    }
    return token;
}

/// As the XDG Base Directory Specification has it; empty if there is none.
std::filesystem::path
StateDirectory()
{
    const auto named = [](const char* variable) {
        const char* value = std::getenv(variable);
        return std::filesystem::path(value != nullptr && value[0] == '/' ? value : "");
    };
    const auto state = named("XDG_STATE_HOME");
    const auto home = named("HOME");
    return !state.empty() ? state / "etcdlab" : home.empty() ? home : home / ".local/state/etcdlab";
}

/**
 * A random token. That of a port which the user chose is kept for the next start, so that bookmarks
 * work: in $XDG_STATE_HOME/etcdlab, where only he can read it. Where that fails, it is a new one.
 *
 * @param port 0: any free one
 */
std::string
AccessToken(std::uint16_t port)
{
    const auto directory = StateDirectory();
    if (port == 0 || directory.empty())
    {
        return NewToken();
    }
    try
    {
        std::filesystem::create_directories(directory);
        std::filesystem::permissions(directory, std::filesystem::perms::owner_all);
        const auto file = directory / ("port-" + std::to_string(port));
        auto token = std::filesystem::exists(file) ? ReadFile(file) : "";
        if (token.size() != TOKEN_LENGTH || token.find_first_not_of(TOKEN_DIGITS) != token.npos)
        {
            token = NewToken();
            WriteFileAtomically(file, token);
        }
        return token;
    }
    catch (const std::runtime_error&)
    {
        return NewToken();
    }
}

using boost::asio::ip::tcp;
using HttpRequest = http::request<http::string_body>;

constexpr int MOST_AT_A_TIME = 16;
constexpr unsigned SECONDS_TO_ASK = 10;
/// A simulation ends itself after a minute (page-watch.h).
constexpr unsigned SECONDS_TO_ANSWER = 120;

std::string
WithPort(const tcp::endpoint& endpoint)
{
    const auto address = endpoint.address().to_string();
    return fmt::format(
        "{}:{}", endpoint.address().is_v6() ? "[" + address + "]" : address, endpoint.port());
}

/// The connection that this process answers.
int connection = -1;

void
EndIfLeft(int)
{
    pollfd other{connection, POLLRDHUP, 0};
    if (::poll(&other, 1, 0) > 0)
    {
        ::_exit(0);
    }
}

/// End the process as soon as the other side closes the connection.
void
EndWithConnection(int socket)
{
    connection = socket;
    std::signal(SIGIO, EndIfLeft);
    ::fcntl(socket, F_SETOWN, ::getpid());
    ::fcntl(socket, F_SETFL, ::fcntl(socket, F_GETFL) | O_ASYNC);
    EndIfLeft(SIGIO); // it may have done so before
}

/// Bounds what a request's process may use, and ends it with the program.
void
LimitProcess()
{
    ::prctl(PR_SET_PDEATHSIG, SIGKILL);
#ifndef __SANITIZE_ADDRESS__
    constexpr rlim_t MEMORY = 2'000'000'000;
    const rlimit limit{MEMORY, MEMORY};
    ::setrlimit(RLIMIT_DATA, &limit);
#endif
    ::alarm(SECONDS_TO_ASK);
}

/// Beast's views are of another type in each of its versions.
template <class View>
std::string
Words(const View& view)
{
    return {view.data(), view.size()};
}

/// Why a request is not answered; 200 if it is.
http::status
Judge(const HttpRequest& request, const std::string& token)
{
    // Whoever owns a name can direct it to this machine, and his page then has the same origin. Tunnels and
    // containers change ports and addresses.
    static const RegularExpression address(R"((localhost|[0-9.]+|\[[0-9a-fA-F:.]+\])(:[0-9]+)?)");
    const auto host = Words(request[http::field::host]);
    const auto origin = Words(request[http::field::origin]);
    if (!address.Match(host) || (!origin.empty() && origin != "http://" + host) ||
        !Words(request.target()).starts_with("/" + token + "/"))
    {
        return http::status::forbidden;
    }
    return request.method() == http::verb::get || request.method() == http::verb::post
               ? http::status::ok
               : http::status::method_not_allowed;
}

/// The head of a response. The connection ends with it, so that a process answers one request.
template <class Body>
http::response<Body>
Head(unsigned status, const std::string& type)
{
    http::response<Body> response(static_cast<http::status>(status), 11);
    response.set(http::field::content_type, type);
    response.set(http::field::connection, "close");
    response.set(http::field::cache_control, "no-store");
    response.set("Referrer-Policy", "no-referrer"); // the address has the token
    response.set("X-Content-Type-Options", "nosniff");
    // The page's own engine is a worker that it makes of a text, and WebAssembly.
    response.set("Content-Security-Policy",
                 "default-src 'none'; script-src 'unsafe-inline' 'wasm-unsafe-eval'; "
                 "worker-src blob:; style-src 'unsafe-inline'; img-src data: blob:; "
                 "connect-src 'self'; base-uri 'none'; frame-ancestors 'none'");
    return response;
}

void
Send(tcp::socket& socket, const PageAnswer& answer)
{
    auto response = Head<http::string_body>(answer.status, answer.type);
    if (!answer.encoding.empty())
    {
        response.set(http::field::content_encoding, answer.encoding);
    }
    response.body() = answer.body;
    response.prepare_payload();
    http::write(socket, response);
}

/// Sends an answer whose lines come one by one. The connection's end is its end.
class Lines
{
  public:
    explicit Lines(tcp::socket& socket)
        : m_socket(socket)
    {
    }

    bool HaveBegun() const
    {
        return m_begun;
    }

    void Send(const std::string& line)
    {
        if (!m_begun)
        {
            m_begun = true;
            auto head = Head<http::empty_body>(200, "application/x-ndjson");
            http::response_serializer<http::empty_body> serializer(head);
            http::write_header(m_socket, serializer);
        }
        boost::asio::write(m_socket, boost::asio::buffer(line));
    }

  private:
    tcp::socket& m_socket;
    bool m_begun = false;
};

/// The answer, or status 500 if making it fails. That failure also goes to `onFailure`.
PageAnswer
AnswerOrFailure(const PageServer::Answerer& answer,
                const PageServer::FailureHandler& onFailure,
                const PageRequest& request,
                Lines& lines)
{
    try
    {
        return answer(request, [&lines](const auto& line) { lines.Send(line); });
    }
    catch (const boost::system::system_error&)
    {
        throw; // the connection has failed
    }
    catch (const std::exception& error)
    {
        onFailure(error.what());
        return {500, "text/plain", error.what() + std::string("\n")};
    }
}

void
Answer(tcp::socket& socket,
       const std::string& token,
       const PageServer::Answerer& answer,
       const PageServer::FailureHandler& onFailure)
{
    boost::beast::flat_buffer buffer;
    constexpr std::uint64_t MOST_BYTES = 1 << 20;
    http::request_parser<http::string_body> parser;
    parser.body_limit(24 * MOST_BYTES); // For 10 MB of logs, whose quotes JSON escapes.
    boost::system::error_code error;
    http::read(socket, buffer, parser, error);
    if (!error && parser.get().body().size() > MOST_BYTES &&
        !parser.get().target().ends_with("/import") && !parser.get().target().ends_with("/review"))
    {
        error = http::error::body_limit;
    }
    if (error)
    {
        Send(
            socket,
            {error == http::error::body_limit ? 413U : 400U, "text/plain", error.message() + "\n"});
        return;
    }
    const auto& request = parser.get();
    const auto status = Judge(request, token);
    if (status != http::status::ok)
    {
        const auto* hint = status == http::status::forbidden
                               ? "Open the URL that etcdlab explore printed. With --port, the URL "
                                 "stays the same between starts.\n"
                               : "";
        Send(socket,
             {static_cast<unsigned>(status),
              "text/plain",
              Words(http::obsolete_reason(status)) + "\n" + hint});
        return;
    }
    ::alarm(SECONDS_TO_ANSWER);
    EndWithConnection(socket.native_handle());
    const auto path = Words(request.target()).substr(token.size() + 2);
    Lines lines(socket);
    const auto answered = AnswerOrFailure(
        answer, onFailure, {request.method() == http::verb::post, path, request.body()}, lines);
    if (lines.HaveBegun())
    {
        lines.Send(answered.body);
        return;
    }
    Send(socket, answered);
}

} // namespace

struct PageServer::Socket
{
    boost::asio::io_context context;
    tcp::acceptor acceptor{context};
};

PageServer::PageServer(const std::string& address, std::uint16_t port)
    : m_socket(std::make_unique<Socket>()),
      m_token(AccessToken(port))
{
    boost::system::error_code error;
    const tcp::endpoint endpoint(boost::asio::ip::make_address(address, error), port);
    auto& acceptor = m_socket->acceptor;
    if (!error)
    {
        std::ignore = acceptor.open(endpoint.protocol(), error);
    }
    if (!error)
    {
        acceptor.set_option(tcp::acceptor::reuse_address(true));
        // Browsers open connections in advance. Those that say nothing yet wait in the kernel.
        ::setsockopt(acceptor.native_handle(),
                     IPPROTO_TCP,
                     TCP_DEFER_ACCEPT,
                     &SECONDS_TO_ASK,
                     sizeof(SECONDS_TO_ASK));
        std::ignore = acceptor.bind(endpoint, error);
    }
    if (!error)
    {
        std::ignore = acceptor.listen(boost::asio::socket_base::max_listen_connections, error);
    }
    if (error)
    {
        throw InputError(
            fmt::format("cannot listen on {}, port {}: {}", address, port, error.message()));
    }
}

PageServer::~PageServer() = default;

std::string
PageServer::Address() const
{
    return fmt::format("http://{}/{}/", WithPort(m_socket->acceptor.local_endpoint()), m_token);
}

void
PageServer::Serve(const Answerer& answer, const FailureHandler& onFailure)
{
    const Interruption interruption;
    int running = 0;
    while (!Interruption::WasAsked())
    {
        while (running > 0 && ::waitpid(-1, nullptr, WNOHANG) > 0)
        {
            --running;
        }
        // While enough are answered, the kernel keeps the others.
        const bool full = running == MOST_AT_A_TIME;
        constexpr int MILLISECONDS = 200;
        constexpr int MILLISECONDS_IF_FULL = 10;
        pollfd waiting{m_socket->acceptor.native_handle(), POLLIN, 0};
        if (::poll(&waiting, full ? 0 : 1, full ? MILLISECONDS_IF_FULL : MILLISECONDS) <= 0)
        {
            continue;
        }
        boost::system::error_code error;
        tcp::socket socket(m_socket->context);
        std::ignore = m_socket->acceptor.accept(socket, error);
        const auto process = error ? -1 : ::fork();
        if (process == 0)
        {
            LimitProcess();
            try
            {
                m_socket->acceptor.close();
                Answer(socket, m_token, answer, onFailure);
            }
            catch (const boost::system::system_error&) // NOLINT(bugprone-empty-catch)
            {
                // The client has closed the connection.
            }
            std::ignore = socket.shutdown(tcp::socket::shutdown_both, error);
            ::_exit(0);
        }
        running += process > 0 ? 1 : 0;
    }
}

} // namespace etcdlab::app
