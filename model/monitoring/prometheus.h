// SPDX-License-Identifier: GPL-2.0-only
// A Prometheus server on a node of the network.
#pragma once

#include "model/base/lifetime.h"
#include "model/monitoring/exposition/recorded-series.h"
#include "model/monitoring/exposition/scrape.h"
#include "model/monitoring/http-server.h"
#include "model/monitoring/prometheus-config.h"
#include "model/transport/byte-stream.h"

#include <ns3/node.h>

#include <memory>
#include <string>
#include <vector>

namespace etcdlab
{

/**
 * Scrapes each target once in an interval, at a time of its own, over a connection that it keeps
 * (scrape/scrape.go, Go's net/http). After the timeout the scrape has failed and the connection is
 * dropped. If a kept connection breaks before any answer, the scrape is repeated once on a new one.
 *
 * It scrapes itself, too. That page has its true size, but only the metrics that the model knows.
 */
class Prometheus
{
  public:
    /// The network must outlive it.
    Prometheus(const PrometheusConfig& config, Network& network, ns3::Ptr<ns3::Node> node);
    /// Resets its connections.
    ~Prometheus();
    Prometheus(const Prometheus&) = delete;
    Prometheus& operator=(const Prometheus&) = delete;

    /// Call before Start. @param host the node's name in the target's URL
    void AddTarget(const std::string& job,
                   const std::string& host,
                   ns3::Ptr<ns3::Node> node,
                   std::uint16_t port);

    /// Begin to scrape. Adds its own target as the last one.
    void Start();

    /// The rows of its page Targets.
    std::vector<TargetStatus> GetTargets() const;

    const RecordedSeries& GetSeries() const
    {
        return m_series;
    }

  private:
    class Scraper;

    void Serve(const HttpServer::Respond& respond);
    MetricPage OwnPage() const;

    PrometheusConfig m_config;
    Network& m_network;
    ns3::Ptr<ns3::Node> m_node;
    Duration m_started{0};
    RecordedSeries m_series;
    std::vector<std::unique_ptr<Scraper>> m_scrapers;
    std::unique_ptr<HttpServer> m_http;
    Lifetime m_life;
};

} // namespace etcdlab
