// SPDX-License-Identifier: GPL-2.0-only
// An HTTP/1.1 server for the /metrics of a process, like that in Go's net/http.
#pragma once

#include "model/base/lifetime.h"
#include "model/monitoring/exposition/metric-page.h"
#include "model/transport/byte-stream.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <set>

namespace etcdlab
{

/// GET /metrics
struct MetricsRequest : Message
{
};

/// 200 OK and the page.
struct MetricsResponse : Message
{
    explicit MetricsResponse(MetricPage metricPage)
        : page(std::move(metricPage))
    {
    }

    MetricPage page;
};

/// Bytes of the head of a scrape's answer. Measured on etcd's --listen-metrics-urls and Prometheus.
/// etcd's client port adds three headers for browsers, 162 bytes.
inline constexpr std::uint32_t METRICS_HEAD_BYTES = 164;

/// One listening port; connections stay open between requests.
class HttpServer
{
  public:
    using Respond = std::function<void(std::uint32_t bytes, MessagePtr response)>;
    /// A request has come. `respond` may be copied, and does nothing after the connection's end.
    using Handler = std::function<void(Respond respond)>;

    /// The network must stay valid until Stop or the destructor is called.
    /// @throws std::invalid_argument if the port is in use
    HttpServer(Network& network, ns3::Ptr<ns3::Node> node, std::uint16_t port, Handler handler);
    ~HttpServer();
    HttpServer(const HttpServer&) = delete;
    HttpServer& operator=(const HttpServer&) = delete;

    /// The process dies: connections are reset.
    void Stop();

  private:
    void Accept(const ByteStreamPtr& stream);

    Network& m_network;
    ns3::Ptr<ns3::Node> m_node;
    std::uint16_t m_port;
    Handler m_handler;
    std::vector<ByteStreamPtr> m_streams;
    Lifetime m_life;
};

} // namespace etcdlab
