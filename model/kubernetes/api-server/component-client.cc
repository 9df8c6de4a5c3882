// SPDX-License-Identifier: GPL-2.0-only
#include "model/kubernetes/api-server/component-client.h"

#include "model/simulator/clock.h"

namespace etcdlab::kube
{

namespace
{

// client-go rest/request.go: maxRetries.
constexpr int MOST_RETRIES = 10;

ApiResult
NoResponse()
{
    ApiResult none;
    none.status = 0;
    return none;
}

} // namespace

class ComponentClient::OpenWatch : public ApiWatch
{
  public:
    explicit OpenWatch(std::function<void()> cancel)
        : m_cancel(std::move(cancel))
    {
    }

    ~OpenWatch() override
    {
        m_cancel();
    }

  private:
    std::function<void()> m_cancel;
};

ComponentClient::ComponentClient(ApiServer& server, const ComponentOptions& options)
    : m_server(server),
      m_caller{Symbol(options.component),
               Symbol(options.origin.empty() ? options.component : options.origin),
               options.user},
      m_route{&server,
              options.balancer,
              options.from,
              options.latency.value_or(server.Setup().config.apiServer.componentLatency)}
{
    if (options.user == UserKind::KUBELET)
    {
        server.Data().kubelets.push_back(this);
    }
}

ComponentClient::~ComponentClient()
{
    m_life.End();
    if (m_caller.user == UserKind::KUBELET)
    {
        std::erase(m_server.Data().kubelets, this);
    }
}

const ResourceTypes&
ComponentClient::Types() const
{
    return m_server.Data().types;
}

void
ComponentClient::Send(ApiCall call, Done done)
{
    const auto stream = ++m_streams;
    auto& request = m_requests[stream] = {
        std::make_shared<const ApiCall>(std::move(call)), std::move(done), Now()};
    if (request.call->timeout > Duration{0})
    {
        request.timeout = ns3::Simulator::Schedule(
            ToTime(request.call->timeout),
            m_life.Guard([this, stream] { Finish(stream, NoResponse()); }));
    }
    Transmit(stream, ApiFrame::Request{request.call, m_caller});
}

ApiWatchPtr
ComponentClient::Watch(const ResourceType& type,
                       const std::string& nameSpace,
                       Revision after,
                       WatchHandlers handlers)
{
    const auto stream = ++m_streams;
    Transmit(stream, ApiFrame::Watch{&type, nameSpace, handlers.node, after});
    m_watches[stream] = std::make_shared<WatchHandlers>(std::move(handlers));
    return std::make_unique<OpenWatch>(m_life.Guard([this, stream] {
        m_watches.erase(stream);
        if (m_connection)
        {
            Transmit(stream, ApiFrame::WatchEnd{});
        }
    }));
}

void
ComponentClient::Reconnect()
{
    if (m_connection)
    {
        m_connection->End();
    }
}

void
ComponentClient::Transmit(std::uint64_t stream, ApiFrame::Content content)
{
    if (!m_connection)
    {
        m_connection = std::make_unique<ApiConnection>(
            m_route,
            ApiConnection::Handlers{[this](const ApiFrame& frame) { Receive(frame); },
                                    [this] { ConnectionEnded(); }});
        if (m_route.balancer != nullptr)
        {
            m_route.server = nullptr; // The balancer chooses freely from now on.
        }
    }
    m_connection->Send(std::make_shared<ApiFrame>(stream, std::move(content)));
}

void
ComponentClient::Receive(const ApiFrame& frame)
{
    const auto stream = frame.stream;
    if (const auto* result = std::get_if<ApiResult>(&frame.content))
    {
        const auto request = m_requests.find(stream);
        if (request == m_requests.end() || result->status != TOO_MANY_REQUESTS ||
            ++request->second.retries > MOST_RETRIES)
        {
            Finish(stream, *result);
            return;
        }
        RunAfter(result->retryAfter, m_life.Guard([this, stream] {
            if (const auto open = m_requests.find(stream); open != m_requests.end())
            {
                Transmit(stream, ApiFrame::Request{open->second.call, m_caller});
            }
        }));
    }
    else if (const auto* end = std::get_if<ApiFrame::WatchEnd>(&frame.content))
    {
        EndWatch(stream, end->reason);
    }
    else if (const auto watch = m_watches.find(stream); watch != m_watches.end())
    {
        const auto handlers = watch->second; // The handler may end the watch.
        handlers->event(std::get<WatchEvent>(frame.content));
    }
}

void
ComponentClient::Finish(std::uint64_t stream, const ApiResult& result)
{
    const auto finished = m_requests.extract(stream);
    if (!finished)
    {
        return;
    }
    auto& request = finished.mapped();
    request.timeout.Cancel();
    if (m_connection)
    {
        m_connection->Withdraw(stream);
    }
    const auto& call = *request.call;
    const auto& resource = call.type->resource;
    m_server.Log().Add(ApiRequest{
        .start = request.start,
        .end = Now(),
        .component = m_caller.name,
        .verb = call.verb,
        .resource = Symbol(
            call.subresource.empty() ? resource : resource + "/" + std::string(call.subresource)),
        .nameSpace = call.key.nameSpace,
        .name = call.key.name,
        .status = result.status,
        .requestBytes = call.object.bytes,
        .server = m_connection ? m_connection->GetServer() : nullptr});
    request.done(result);
}

void
ComponentClient::EndWatch(std::uint64_t stream, const std::string& reason)
{
    if (const auto watch = m_watches.extract(stream); watch && watch.mapped()->ended)
    {
        watch.mapped()->ended(reason);
    }
}

/// The handlers may make new requests, which open a new connection, or destroy the client.
void
ComponentClient::ConnectionEnded()
{
    m_connection.reset();
    const auto alive = m_life.Watch();
    const auto last = m_streams;
    while (alive && !m_requests.empty() && m_requests.begin()->first <= last)
    {
        Finish(m_requests.begin()->first, NoResponse());
    }
    while (alive && !m_watches.empty() && m_watches.begin()->first <= last)
    {
        EndWatch(m_watches.begin()->first, "");
    }
}

} // namespace etcdlab::kube
