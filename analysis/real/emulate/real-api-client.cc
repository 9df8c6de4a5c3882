// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/emulate/real-api-client.h"

#include "analysis/output/text.h"
#include "model/base/json-text.h"
#include "model/simulator/clock.h"

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/beast/core.hpp>
#include <boost/beast/http.hpp>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <sys/socket.h>
#include <thread>
#include <utility>

namespace etcdlab::real
{

namespace
{

/// What a config map takes in etcd besides its name and its one value; measured of 1.34.3.
constexpr std::size_t OBJECT_BYTES = 180;

// client-go rest/request.go: maxRetries. The server's Retry-After begins at 1 s.
constexpr int MOST_API_RETRIES = 10;
constexpr Duration API_RETRY_AFTER = std::chrono::seconds(1);

/// A secret's value travels in base 64: four characters for three bytes.
std::size_t
BytesOfFourCharacters(const kube::ResourceType& type)
{
    return type.resource == "secrets" ? 3 : 4;
}

std::string
PathOf(const kube::ResourceType& type, const std::string& nameSpace)
{
    return "/api/v1/" + (nameSpace.empty() ? "" : "namespaces/" + nameSpace + "/") + type.resource;
}

/// An object of the wanted size. Its value begins with its content's number, so that updates change it.
std::string
JsonOf(const kube::Object& object)
{
    const auto* body = std::get_if<kube::OpaqueBody>(&object.body);
    auto value = std::to_string(body == nullptr ? 0 : body->content);
    const auto bytes =
        object.bytes - std::min<std::size_t>(object.bytes, OBJECT_BYTES + object.key.name.size());
    value.resize(4 * std::max(value.size(), bytes / BytesOfFourCharacters(*object.type)), 'x');
    nlohmann::json metadata = {{"name", object.key.name}, {"labels", object.labels}};
    if (object.resourceVersion > 0)
    {
        metadata["resourceVersion"] = std::to_string(object.resourceVersion);
    }
    return EncodeJson(nlohmann::json{{"metadata", metadata}, {"data", {{"a", value}}}});
}

/// The text at a place; empty if there is none.
std::string
TextAt(const nlohmann::json& json, const char* place)
{
    const nlohmann::json::json_pointer pointer(place);
    return json.contains(pointer) && json.at(pointer).is_string()
               ? json.at(pointer).get<std::string>()
               : "";
}

Revision
VersionIn(const nlohmann::json& json)
{
    return std::stoll("0" + TextAt(json, "/metadata/resourceVersion"));
}

kube::ObjectPtr
ObjectIn(const nlohmann::json& json, const kube::ResourceType& type)
{
    const kube::ObjectKey key{TextAt(json, "/metadata/namespace"), TextAt(json, "/metadata/name")};
    const auto bytes = OBJECT_BYTES + key.name.size() +
                       TextAt(json, "/data/a").size() / 4 * BytesOfFourCharacters(type);
    auto object = kube::NewObject(type, key, static_cast<std::uint32_t>(bytes));
    object.resourceVersion = VersionIn(json);
    return std::make_shared<kube::Object>(std::move(object));
}

kube::ApiResult
ApiResultOf(int status, const std::string& body, const kube::ResourceType& type)
{
    const auto json = TryDecodeJson(body);
    kube::ApiResult result;
    result.status = status;
    result.reason = TextAt(json, "/reason");
    if (json.contains("items"))
    {
        result.revision = VersionIn(json);
        for (const auto& item : json.at("items"))
        {
            result.items.push_back(ObjectIn(item, type));
        }
    }
    else if (TextAt(json, "/kind") == type.kind)
    {
        result.object = ObjectIn(json, type);
    }
    return result;
}

} // namespace

/// One request and its answer. Destroying it hangs up.
class RealApiClient::Exchange
{
  public:
    Exchange(RealApiClient& client, std::uint64_t key, Asked asked)
        : m_asked(std::move(asked))
    {
        const Host::Visit there(client.m_host);
        // NOLINTNEXTLINE(bugprone-unused-return-value): the result is also in m_error
        m_socket.connect({boost::asio::ip::address_v4::loopback(), client.m_port}, m_error);
        m_thread = std::thread([this, &client, key] { Talk(client, key); });
    }

    ~Exchange()
    {
        ::shutdown(m_socket.native_handle(), SHUT_RDWR);
        m_thread.join();
    }

    Exchange(const Exchange&) = delete;
    Exchange& operator=(const Exchange&) = delete;

    const Asked& Request() const
    {
        return m_asked;
    }

  private:
    void Talk(RealApiClient& client, std::uint64_t key)
    {
        namespace http = boost::beast::http;
        // In ns-3's thread, if somebody still listens then.
        const auto tell = [&client, key](const std::function<void(const Asked&)>& what) {
            ns3::Simulator::ScheduleWithContext(
                ns3::Simulator::NO_CONTEXT, ns3::Time(), [&client, key, what] {
                    if (const auto found = client.m_exchanges.find(key);
                        found != client.m_exchanges.end())
                    {
                        what(Asked(found->second->m_asked)); // a copy: it may end the exchange
                    }
                });
        };
        http::request<http::string_body> request(
            http::string_to_verb(m_asked.method), m_asked.target, 11, m_asked.body);
        request.set(http::field::host, "localhost");
        request.set(http::field::content_type, "application/json");
        request.prepare_payload();
        http::write(m_socket, request, m_error);
        boost::beast::flat_buffer buffer;
        http::response_parser<http::string_body> answer;
        answer.body_limit(std::numeric_limits<std::uint64_t>::max());
        auto& body = answer.get().body();
        while (!m_error && !answer.is_done())
        {
            http::read_some(m_socket, buffer, answer, m_error);
            for (std::size_t end = 0; m_asked.line && (end = body.find('\n')) != std::string::npos;)
            {
                tell([line = body.substr(0, end)](const Asked& asked) { asked.line(line); });
                body.erase(0, end + 1);
            }
        }
        // The gateway responds with an HTML page if its own connection fails.
        const bool failed = m_error || answer.get()[http::field::content_type] == "text/html";
        const int status = failed ? 0 : static_cast<int>(answer.get().result_int());
        tell([&client, key, status, rest = std::move(body)](const Asked&) {
            client.Finish(key, status, rest);
        });
    }

    Asked m_asked;
    boost::asio::io_context m_io;
    boost::asio::ip::tcp::socket m_socket{m_io};
    boost::system::error_code m_error;
    std::thread m_thread;
};

class RealApiClient::OpenWatch : public kube::ApiWatch
{
  public:
    OpenWatch(RealApiClient& client, std::uint64_t key)
        : m_client(client),
          m_key(key)
    {
    }

    ~OpenWatch() override
    {
        m_client.m_exchanges.erase(m_key);
    }

    OpenWatch(const OpenWatch&) = delete;
    OpenWatch& operator=(const OpenWatch&) = delete;

  private:
    RealApiClient& m_client;
    std::uint64_t m_key;
};

RealApiClient::RealApiClient(const Host& host,
                             std::uint16_t port,
                             std::string_view component,
                             kube::RequestLog& log)
    : m_host(host),
      m_port(port),
      m_component(component),
      m_log(log)
{
}

RealApiClient::~RealApiClient() = default;

std::uint64_t
RealApiClient::Ask(Asked asked)
{
    const auto key = ++m_next;
    m_exchanges[key] = std::make_unique<Exchange>(*this, key, std::move(asked));
    return key;
}

void
RealApiClient::Finish(std::uint64_t key, int status, const std::string& body)
{
    const auto open = m_exchanges.find(key);
    if (open == m_exchanges.end())
    {
        return;
    }
    auto asked = open->second->Request();
    if (status != kube::TOO_MANY_REQUESTS || ++asked.retries > MOST_API_RETRIES)
    {
        m_exchanges.erase(open);
        asked.ended(status, body);
        return;
    }
    RunAt(Now() + API_RETRY_AFTER, [this, key, asked] {
        if (m_exchanges.contains(key))
        {
            m_exchanges[key] = std::make_unique<Exchange>(*this, key, asked);
        }
    });
}

void
RealApiClient::Send(kube::ApiCall call, Done done)
{
    const bool reads = call.verb == "GET" || call.verb == "LIST";
    const bool writes = call.verb == "POST" || call.verb == "PUT";
    const bool named = call.verb != "POST" && call.verb != "LIST";
    const kube::ApiRequest begun{.start = Now(),
                                 .component = m_component,
                                 .verb = call.verb,
                                 .resource = Symbol(call.type->resource),
                                 .nameSpace = call.key.nameSpace,
                                 .name = call.key.name,
                                 .requestBytes = call.object.bytes};
    const auto key =
        Ask({.method = reads ? "GET" : std::string(call.verb),
             .target = PathOf(*call.type, call.key.nameSpace) + (named ? "/" + call.key.name : "") +
                       (call.from == kube::ReadFrom::WATCH_CACHE ? "?resourceVersion=0" : ""),
             .body = writes ? JsonOf(call.object) : "",
             .line = {},
             .ended = [this, begun, type = call.type, done = std::move(done)](int status,
                                                                              const auto& body) {
                 auto record = begun;
                 record.end = Now();
                 record.status = status;
                 m_log.Add(std::move(record));
                 done(ApiResultOf(status, body, *type));
             }});
    if (call.timeout > Duration{0})
    {
        RunAt(Now() + call.timeout, [this, key] { Finish(key, 0, ""); });
    }
}

kube::ApiWatchPtr
RealApiClient::Watch(const kube::ResourceType& type,
                     const std::string& nameSpace,
                     Revision after,
                     kube::WatchHandlers handlers)
{
    const auto line = [&type, event = handlers.event](const std::string& text) {
        using Kind = kube::WatchEventType;
        const auto json = TryDecodeJson(text);
        if (TextAt(json, "/object/kind") == type.kind) // else it is an error, and the watch ends
        {
            const auto kind = TextAt(json, "/type");
            event({kind == "ADDED"     ? Kind::ADDED
                   : kind == "DELETED" ? Kind::DELETED
                                       : Kind::MODIFIED,
                   ObjectIn(json.at("object"), type)});
        }
    };
    const auto key = Ask(
        {.method = "GET",
         .target = fmt::format("{}?watch=true&resourceVersion={}", PathOf(type, nameSpace), after),
         .body = "",
         .line = line,
         .ended = [ended = handlers.ended](int, const auto&) { ended(""); }});
    return std::make_unique<OpenWatch>(*this, key);
}

} // namespace etcdlab::real
