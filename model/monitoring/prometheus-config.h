// SPDX-License-Identifier: GPL-2.0-only
// The settings of a Prometheus server.
#pragma once

#include "model/base/knob.h"
#include "model/base/units.h"

#include <cstdint>
#include <string>
#include <vector>

namespace etcdlab
{

/// The names are those in prometheus.yml, if it has the setting.
struct PrometheusConfig
{
    std::string node = "prom";
    Duration scrapeInterval{15'000'000'000};
    Duration scrapeTimeout{10'000'000'000};
    std::vector<std::string> drop; //!< metrics whose names begin so are not kept
    Duration ownScrape{2'000'000};
    auto operator<=>(const PrometheusConfig&) const = default;
};

/// The port where it listens, and where it scrapes itself.
inline constexpr std::uint16_t PROMETHEUS_PORT = 9090;

template <class Visitor>
void
Describe(Visitor& v, PrometheusConfig& c)
{
    v.Field("node",
            c.node,
            {.help = "The node that Prometheus runs on: a new name for a dedicated node, or an "
                     "existing node such as an API server's"});
    v.Field("scrape_interval",
            c.scrapeInterval,
            {.help = "Interval between scrapes of a target",
             .source = "the thesis; the example configuration in the Prometheus documentation",
             .min = 1e6,
             .max = 86400e9});
    v.Field("scrape_timeout",
            c.scrapeTimeout,
            {.help = "Time after which a scrape fails. It must not exceed scrape_interval",
             .source = "Prometheus config/config.go:DefaultGlobalConfig",
             .min = 1e6,
             .max = 86400e9});
    v.Field("drop",
            c.drop,
            {.help = "Name prefixes of metrics that are scraped but not stored "
                     "(metric_relabel_configs with action drop)"});
    v.Field("own_scrape",
            c.ownScrape,
            {.help = "Time that Prometheus takes to scrape its own metrics",
             .source = "measured with Prometheus 2.42",
             .max = 10e9});
}

} // namespace etcdlab
