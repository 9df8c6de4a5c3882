// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/emulate/client/grpc-endpoints.h"

#include "model/base/file.h"

#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>

#include <array>
#include <utility>

namespace etcdlab::real
{

namespace
{

/// Between two questions to the balancer while no endpoint is connected.
constexpr Duration ASK_AGAIN = std::chrono::milliseconds(1);

grpc::ChannelArguments
ArgumentsOf(const ClientConfig& config)
{
    grpc::ChannelArguments arguments;
    const auto milliseconds = [](Duration duration) {
        return static_cast<int>(
            std::chrono::duration_cast<std::chrono::milliseconds>(duration).count());
    };
    if (config.keepaliveTime > Duration::zero())
    {
        arguments.SetInt(GRPC_ARG_KEEPALIVE_TIME_MS, milliseconds(config.KeepaliveTime()));
        arguments.SetInt(GRPC_ARG_KEEPALIVE_TIMEOUT_MS, milliseconds(config.keepaliveTimeout));
    }
    arguments.SetMaxReceiveMessageSize(-1);
    arguments.SetInt(GRPC_ARG_ENABLE_HTTP_PROXY, 0);
    arguments.SetInt(GRPC_ARG_USE_LOCAL_SUBCHANNEL_POOL, 1);
    return arguments;
}

/// etcd's own words, else the code's name in grpc-go.
std::string
OutcomeOf(const grpc::Status& status)
{
    if (status.error_message().starts_with("etcdserver: "))
    {
        return status.error_message();
    }
    switch (status.error_code())
    {
    case grpc::StatusCode::DEADLINE_EXCEEDED:
        return "context deadline exceeded";
    case grpc::StatusCode::UNAVAILABLE:
        return "Unavailable";
    case grpc::StatusCode::CANCELLED:
        return "Canceled";
    default:
        return status.error_message().empty() ? "Unknown" : status.error_message();
    }
}

void
Invoke(pb::KV::Stub& stub, auto& state, std::function<void(grpc::Status)> done)
{
    using Message = std::decay_t<decltype(state.message)>;
    auto* calls = stub.async();
    if constexpr (std::is_same_v<Message, pb::PutRequest>)
    {
        calls->Put(&state.context, &state.message, &state.answer, std::move(done));
    }
    else if constexpr (std::is_same_v<Message, pb::RangeRequest>)
    {
        calls->Range(&state.context, &state.message, &state.answer, std::move(done));
    }
    else if constexpr (std::is_same_v<Message, pb::DeleteRangeRequest>)
    {
        calls->DeleteRange(&state.context, &state.message, &state.answer, std::move(done));
    }
    else
    {
        calls->Txn(&state.context, &state.message, &state.answer, std::move(done));
    }
}

std::chrono::system_clock::time_point
InSystemTime(SteadyClock::time_point time)
{
    return std::chrono::system_clock::now() +
           std::chrono::duration_cast<std::chrono::system_clock::duration>(time -
                                                                           SteadyClock::now());
}

} // namespace

GrpcEndpoints::GrpcEndpoints(boost::asio::io_context& io,
                             const ClientConfig& config,
                             const std::vector<RealEndpoint>& endpoints,
                             std::function<double()> random)
    : m_io(io),
      m_timeout(config.timeout),
      m_random(std::move(random)),
      m_states(endpoints.size(), SubConnState::CONNECTING)
{
    BalancerContext context;
    for (const auto& endpoint : endpoints)
    {
        auto credentials = grpc::InsecureChannelCredentials();
        if (!endpoint.certificate.empty())
        {
            grpc::SslCredentialsOptions options;
            options.pem_root_certs = ReadFile(endpoint.certificate);
            credentials = grpc::SslCredentials(options);
        }
        auto& added = m_endpoints.emplace_back();
        added.name = endpoint.name;
        added.channel =
            grpc::CreateCustomChannel("ipv4:" + endpoint.address, credentials, ArgumentsOf(config));
        added.kv = pb::KV::NewStub(added.channel);
        added.maintenance = pb::Maintenance::NewStub(added.channel);
        context.endpoints.push_back(endpoint.name);
    }
    m_balancer = BalancerRegistry::Make(config.balancer, context);
    m_balancer->Start(*this);
    for (std::size_t i = 0; i < endpoints.size(); ++i)
    {
        Follow(i);
    }
    m_changesReader = std::thread([this] {
        void* tag = nullptr;
        for (bool ok = false; m_changes.Next(&tag, &ok);)
        {
            boost::asio::post(m_io, [this, tag] { Follow(reinterpret_cast<std::size_t>(tag)); });
        }
    });
}

GrpcEndpoints::~GrpcEndpoints()
{
    m_changes.Shutdown();
    m_changesReader.join();
}

/// Take the state of a connection, and wait for the next one. A closed connection is opened again.
void
GrpcEndpoints::Follow(std::size_t endpoint)
{
    auto& state = m_states[endpoint];
    const auto before = state;
    const auto now = m_endpoints[endpoint].channel->GetState(true);
    if (now == GRPC_CHANNEL_READY)
    {
        state = SubConnState::READY;
    }
    else if (now == GRPC_CHANNEL_TRANSIENT_FAILURE)
    {
        state = SubConnState::FAILED;
    }
    else if (state == SubConnState::READY)
    {
        state = SubConnState::CONNECTING;
    }
    if (state != before)
    {
        m_balancer->OnChange(m_states);
    }
    m_endpoints[endpoint].channel->NotifyOnStateChange(now,
                                                       std::chrono::system_clock::time_point::max(),
                                                       &m_changes,
                                                       reinterpret_cast<void*>(endpoint));
}

bool
GrpcEndpoints::AllReady() const
{
    return m_states == SubConnStates(m_states.size(), SubConnState::READY);
}

void
GrpcEndpoints::Call(const Request& request, std::function<void(RealAnswer)> done)
{
    std::optional<SteadyClock::time_point> deadline;
    if (m_timeout > Duration::zero())
    {
        deadline = SteadyClock::now() + m_timeout;
    }
    Try(request, deadline, done);
}

void
GrpcEndpoints::Try(const Request& request,
                   std::optional<SteadyClock::time_point> deadline,
                   const std::function<void(RealAnswer)>& done)
{
    const auto endpoint = IsReadOnly(request) ? m_balancer->Pick() : m_balancer->PickForWrite();
    if (!endpoint)
    {
        if (deadline && SteadyClock::now() >= *deadline)
        {
            done({.end = SteadyClock::now(), .outcome = "context deadline exceeded"});
            return;
        }
        Schedule(ASK_AGAIN, [this, request, deadline, done] { Try(request, deadline, done); });
        return;
    }
    if (const auto* put = std::get_if<PutRequest>(&request))
    {
        Send(*endpoint, ToMessage(*put), pb::PutResponse(), request, deadline, done);
    }
    else if (const auto* range = std::get_if<RangeRequest>(&request))
    {
        Send(*endpoint, ToMessage(*range), pb::RangeResponse(), request, deadline, done);
    }
    else if (const auto* deletion = std::get_if<DeleteRangeRequest>(&request))
    {
        Send(*endpoint, ToMessage(*deletion), pb::DeleteRangeResponse(), request, deadline, done);
    }
    else
    {
        const auto& txn = std::get<TxnRequest>(request);
        Send(*endpoint, ToMessage(txn), pb::TxnResponse(), request, deadline, done);
    }
}

template <class Message, class Answer>
void
GrpcEndpoints::Send(std::size_t endpoint,
                    Message message,
                    Answer answer,
                    const Request& request,
                    std::optional<SteadyClock::time_point> deadline,
                    const std::function<void(RealAnswer)>& done)
{
    struct State
    {
        grpc::ClientContext context;
        Message message;
        Answer answer;
    };

    auto state = std::make_shared<State>();
    state->message = std::move(message);
    state->answer = std::move(answer);
    if (deadline)
    {
        state->context.set_deadline(InSystemTime(*deadline));
    }
    const bool write = !IsReadOnly(request);
    Invoke(*m_endpoints[endpoint].kv, *state, [this, state, endpoint, write, done](auto status) {
        RealAnswer result{.end = SteadyClock::now()};
        result.requestBytes = static_cast<std::uint32_t>(state->message.ByteSizeLong());
        if (status.ok())
        {
            result.member = state->answer.header().member_id();
            result.responseBytes = static_cast<std::uint32_t>(state->answer.ByteSizeLong());
            result.response = FromMessage(state->answer);
        }
        else
        {
            result.outcome = OutcomeOf(status);
        }
        const bool failed = status.error_code() == grpc::StatusCode::UNAVAILABLE ||
                            status.error_code() == grpc::StatusCode::DEADLINE_EXCEEDED;
        boost::asio::post(m_io, [this, endpoint, write, failed, done, result = std::move(result)] {
            m_balancer->OnEnd({.endpoint = endpoint, .write = write, .failed = failed});
            done(result);
        });
    });
}

std::shared_ptr<grpc::Channel>
GrpcEndpoints::PickChannel()
{
    const auto endpoint = m_balancer->Pick();
    return endpoint ? m_endpoints[*endpoint].channel : nullptr;
}

void
GrpcEndpoints::Ask(std::size_t endpoint,
                   Duration timeout,
                   std::function<void(const EndpointStatus&)> done)
{
    struct State
    {
        grpc::ClientContext context;
        pb::StatusRequest request;
        pb::StatusResponse answer;
    };

    const auto start = SteadyClock::now();
    auto state = std::make_shared<State>();
    state->context.set_wait_for_ready(true);
    state->context.set_deadline(InSystemTime(start + timeout));
    m_endpoints[endpoint].maintenance->async()->Status(
        &state->context,
        &state->request,
        &state->answer,
        [this, state, endpoint, start, done = std::move(done)](const grpc::Status& status) {
            const auto took = std::chrono::duration_cast<Duration>(SteadyClock::now() - start);
            boost::asio::post(m_io, [this, state, endpoint, took, ok = status.ok(), done] {
                if (!ok)
                {
                    done({});
                    return;
                }
                const auto& name = m_endpoints[endpoint].name;
                m_names[state->answer.header().member_id()] = name;
                done({name, m_names[state->answer.leader()], took});
            });
        });
}

void
GrpcEndpoints::Schedule(Duration delay, std::function<void()> what)
{
    auto timer = std::make_shared<boost::asio::steady_timer>(m_io, delay);
    timer->async_wait([timer, what = std::move(what)](const auto& error) {
        if (!error)
        {
            what();
        }
    });
}

double
GrpcEndpoints::Random()
{
    return m_random();
}

} // namespace etcdlab::real
