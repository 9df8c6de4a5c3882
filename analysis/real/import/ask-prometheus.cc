// SPDX-License-Identifier: GPL-2.0-only
// Asks a Prometheus server by its HTTP API.
#include "analysis/real/import/http-get.h"
#include "analysis/real/import/scraped-page.h"
#include "helper/scenario/document.h"
#include "model/base/errors.h"
#include "model/base/json-text.h"

#include <nlohmann/json.hpp>

#include <cctype>
#include <fmt/core.h>
#include <limits>

namespace etcdlab::real
{

namespace
{

struct Address
{
    std::string host;
    std::string port;
    std::string path; //!< without a slash at its end
};

Address
ParseAddress(const std::string& url)
{
    const std::string scheme = "http://";
    if (!url.starts_with(scheme) || url.size() == scheme.size())
    {
        throw InputError("--prometheus " + url + ": expected http://HOST:PORT");
    }
    const auto rest = url.substr(scheme.size());
    const auto slash = std::min(rest.find('/'), rest.size());
    const auto authority = rest.substr(0, slash);
    const auto colon = authority.rfind(':');
    auto path = rest.substr(slash);
    while (path.ends_with('/'))
    {
        path.pop_back();
    }
    return {authority.substr(0, colon),
            colon == std::string::npos ? "80" : authority.substr(colon + 1),
            path};
}

std::string
Encoded(const std::string& text)
{
    std::string encoded;
    for (const char c : text)
    {
        const auto byte = static_cast<unsigned char>(c);
        encoded += std::isalnum(byte) != 0 ? std::string(1, c) : fmt::format("%{:02X}", byte);
    }
    return encoded;
}

HttpResponse
Get(const Address& address, const std::string& target, const std::string& url)
{
    // Prometheus gives a query up after 2 minutes (--query.timeout), and then reports that itself.
    constexpr std::chrono::seconds TIMEOUT{130};
    try
    {
        return HttpGet(address.host, address.port, address.path + target, TIMEOUT);
    }
    catch (const HttpError& error)
    {
        throw RunError(url + ": " + error.what());
    }
}

} // namespace

std::map<std::string, ScrapedPage>
AskPrometheus(const std::string& url, const std::string& match, double time)
{
    const std::string query =
        R"({__name__=~"etcd_.*|grpc_server_.*|process_cpu_seconds_total|go_sched_gomaxprocs_threads|)"
        R"(process_start_time_seconds|kubernetes_build_info")" +
        (match.empty() ? "" : "," + match) + "}";
    const auto response =
        Get(ParseAddress(url),
            "/api/v1/query?time=" + std::to_string(time) + "&query=" + Encoded(query),
            url);
    const auto json = TryDecodeJson(response.body);
    if (!response.IsOk() || !json.is_object() || json.value("status", "") != "success")
    {
        throw InputError(
            url,
            Mismatch("a response from a Prometheus server",
                     (json.is_object() && json.contains("error") ? Found(json["error"])
                      : response.IsOk()                          ? "something else"
                                        : "HTTP status " + std::to_string(response.status))));
    }
    std::map<std::string, ScrapedPage> pages;
    for (const auto& series : json.at("data").at("result"))
    {
        ScrapedSample sample;
        for (const auto& [label, value] : series.at("metric").items())
        {
            sample.labels[label] = value;
        }
        const auto name = sample.labels["__name__"];
        const auto instance = sample.labels["instance"];
        for (const char* own : {"__name__", "instance", "job"})
        {
            sample.labels.erase(own);
        }
        const auto text = series.at("value").at(1).get<std::string>();
        sample.value = text == "+Inf"  ? std::numeric_limits<double>::infinity()
                       : text == "NaN" ? 0
                                       : std::stod(text);
        pages[instance].Add(name, std::move(sample));
    }
    std::erase_if(pages,
                  [](const auto& page) { return !page.second.Has("etcd_server_has_leader"); });
    if (pages.empty())
    {
        throw InputError(url, Mismatch("etcd members among its targets at that time", "none"));
    }
    return pages;
}

} // namespace etcdlab::real
