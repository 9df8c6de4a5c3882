// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/import/http-get.h"

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/beast/core.hpp>
#include <boost/beast/http.hpp>

namespace etcdlab::real
{

HttpResponse
HttpGet(const std::string& host,
        const std::string& port,
        const std::string& target,
        std::chrono::milliseconds timeout)
{
    namespace beast = boost::beast;
    namespace http = beast::http;
    constexpr std::uint64_t LARGEST_BODY = 500'000'000;
    boost::asio::io_context context;
    beast::tcp_stream stream(context);
    beast::error_code error;
    // Beast applies a timeout only to asynchronous operations, so each step is one.
    const auto completed = [&error](beast::error_code result, const auto&) { error = result; };
    const auto wait = [&] {
        context.restart();
        context.run();
        if (error)
        {
            throw HttpError(error.message());
        }
    };
    const auto endpoints = boost::asio::ip::tcp::resolver(context).resolve(host, port, error);
    wait();
    stream.expires_after(timeout);
    stream.async_connect(endpoints, completed);
    wait();
    http::request<http::empty_body> request(http::verb::get, target, 11);
    request.set(http::field::host, host + ":" + port);
    request.set(http::field::connection, "close");
    http::async_write(stream, request, completed);
    wait();
    beast::flat_buffer buffer;
    http::response_parser<http::string_body> parser;
    parser.body_limit(LARGEST_BODY);
    http::async_read(stream, buffer, parser, completed);
    wait();
    auto response = parser.release();
    return {response.result_int(), std::move(response.body())};
}

} // namespace etcdlab::real
