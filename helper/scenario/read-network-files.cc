// SPDX-License-Identifier: GPL-2.0-only
#include "helper/scenario/read-network-files.h"

#include "helper/scenario/checks.h"
#include "helper/scenario/composed-names.h"
#include "helper/scenario/read-graph.h"
#include "helper/scenario/read-trace.h"
#include "model/base/from-chars.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <cmath>
#include <numbers>
#include <optional>
#include <set>

namespace etcdlab
{

namespace
{

using nlohmann::json;

constexpr const char* GRAPH_POINTER = "/topology/graph";
constexpr double EARTH_RADIUS_KM = 6371;
/// Light in glass, whose refractive index is about 1.5.
constexpr double FIBRE_KM_PER_S = 200'000;

/// Nothing if the text is empty. @param units the factor of each, in lower case
std::optional<double>
NumberInGraph(const Graph::Element& element,
              const std::string& name,
              const std::map<std::string, double>& units,
              const std::string& expected)
{
    const auto text = element[name];
    if (text.empty())
    {
        return std::nullopt;
    }
    double number = 0;
    const auto read = FromChars(text.data(), text.data() + text.size(), number);
    std::string unit(read.ptr, text.data() + text.size());
    std::erase(unit, ' ');
    std::ranges::transform(unit, unit.begin(), [](unsigned char c) { return std::tolower(c); });
    const auto factor = units.find(unit);
    constexpr double LARGEST = 1e15;
    if (read.ec != std::errc() || factor == units.end() ||
        !(std::abs(number * factor->second) < LARGEST))
    {
        throw InputError(element.where, name + ": " + Mismatch(expected, Quoted(text)).reason);
    }
    return number * factor->second;
}

/// The routers and links of a graph.
class GraphNetwork
{
  public:
    explicit GraphNetwork(const Graph& graph)
    {
        for (const auto& node : graph.nodes)
        {
            AddRouter(node);
        }
        for (const auto& edge : graph.edges)
        {
            const auto& source = RouterAt(edge, "source");
            const auto& target = RouterAt(edge, "target");
            if (source != target) // in Shadow, a loop is the path between the hosts at one node
            {
                m_edges[graph.directed ? NodePair(source, target) : MakeNodePair(source, target)]
                    .push_back(&edge);
            }
        }
        PlaceRoutersWithoutCoordinates();
    }

    void AddTo(Document& document)
    {
        auto& topology = document.value["topology"];
        auto& listed = topology["routers"];
        auto& links = document.value["links"];
        if (!listed.is_null() && !listed.is_array())
        {
            document.Fail("/topology/routers", Mismatch("names next to a graph", Found(listed)));
        }
        if (!links.is_null() && !links.is_object())
        {
            document.Fail("/links", Mismatch("an object {\"a-b\": {...}}", Found(links)));
        }
        for (const auto& router : m_routers)
        {
            listed.push_back(router);
        }
        for (const auto& [ends, edges] : m_edges)
        {
            const NodePair back{ends.second, ends.first};
            if (back < ends && m_edges.contains(back))
            {
                continue;
            }
            const auto& [from, to] = links.contains(back.first + "-" + back.second) ? back : ends;
            const auto name = std::string(from).append("-").append(to);
            if (auto& link = links[name]; link.is_null() || link.is_object())
            {
                document.places.try_emplace(Below("/links", name), Place{edges.front()->where, {}});
                Complete(link, from, to);
            }
        }
        topology.erase("graph");
        if (m_estimated)
        {
            topology["estimated_delays"] = true;
        }
    }

  private:
    /// On the unit sphere.
    using Position = std::array<double, 3>;

    /// Of one direction. 0 where the graph has no value.
    struct Quality
    {
        double rate = 0;
        double loss = 0;
        double jitter = 0;
    };

    void AddRouter(const Graph::Element& node)
    {
        const auto id = node["id"];
        auto name = Composed(node["label"]);
        name.erase(name.find_last_not_of(" .,") + 1);
        name = IsSiteName(name) ? name : "r" + id;
        if (m_taken.contains(name))
        {
            name += " " + id;
        }
        if (id.empty() || !m_names.emplace(id, name).second)
        {
            throw InputError(node.where, Mismatch("a unique id for each node", Quoted(id)));
        }
        m_taken.insert(name);
        m_routers.push_back(name);
        const std::map<std::string, double> radians = {{"", std::numbers::pi / 180}};
        const auto north = NumberInGraph(node, "latitude", radians, "degrees");
        const auto east = NumberInGraph(node, "longitude", radians, "degrees");
        if (north && east)
        {
            m_positions[name] = {std::cos(*north) * std::cos(*east),
                                 std::cos(*north) * std::sin(*east),
                                 std::sin(*north)};
        }
    }

    const std::string& RouterAt(const Graph::Element& edge, const char* end) const
    {
        const auto found = m_names.find(edge[end]);
        if (found == m_names.end())
        {
            throw InputError(
                edge.where,
                Mismatch(std::string("the id of a node as an edge's ") + end, Quoted(edge[end])));
        }
        return found->second;
    }

    /// Each gets the centre of its neighbours. In the Topology Zoo, these are junctions and peers.
    void PlaceRoutersWithoutCoordinates()
    {
        for (std::size_t known = 0; known < m_positions.size();)
        {
            known = m_positions.size();
            std::map<std::string, Position> centres;
            for (const auto& [ends, edges] : m_edges)
            {
                for (const auto& [from, to] : {ends, NodePair(ends.second, ends.first)})
                {
                    if (m_positions.contains(from) && !m_positions.contains(to))
                    {
                        auto& centre = centres[to];
                        std::ranges::transform(
                            centre, m_positions[from], centre.begin(), std::plus());
                    }
                }
            }
            m_positions.merge(centres);
        }
    }

    /// Of parallel edges, the one with the lowest delay counts.
    Duration DelayOf(const std::string& from, const std::string& to)
    {
        std::optional<double> least;
        const auto& edges = EdgesOf(from, to);
        for (const auto* edge : edges)
        {
            for (const char* name : {"latency", "delay"})
            {
                const auto delay = TimeInGraph(*edge, name);
                least = delay && (!least || *delay < *least) ? delay : least;
            }
        }
        if (least)
        {
            return Duration(std::llround(*least));
        }
        if (!m_positions.contains(from) || !m_positions.contains(to))
        {
            throw InputError(edges.front()->where,
                             "the edge between " + from + " and " + to +
                                 " has no latency, and its nodes have no Latitude and Longitude: "
                                 "add them, or specify the link's rtt in the scenario");
        }
        const auto& [x, y, z] = m_positions[from];
        const auto& [u, v, w] = m_positions[to];
        const double angle = std::atan2(std::hypot(y * w - z * v, z * u - x * w, x * v - y * u),
                                        x * u + y * v + z * w);
        m_estimated = true;
        return std::chrono::microseconds(
            std::llround(angle * EARTH_RADIUS_KM / FIBRE_KM_PER_S * 1e6));
    }

    static std::optional<double> TimeInGraph(const Graph::Element& edge, const std::string& name)
    {
        return NumberInGraph(edge,
                             name,
                             {{"ns", 1}, {"us", 1e3}, {"µs", 1e3}, {"ms", 1e6}, {"s", 1e9}},
                             "a one-way time with its unit, such as \"10 ms\"");
    }

    /// An edge in only one direction stands for both.
    const std::vector<const Graph::Element*>& EdgesOf(const std::string& from,
                                                      const std::string& to) const
    {
        return m_edges.at(m_edges.contains({from, to}) ? NodePair(from, to) : NodePair(to, from));
    }

    /// Add what the scenario does not specify itself.
    void Complete(json& link, const std::string& from, const std::string& to)
    {
        if (!Gives(link, "rtt") && !Gives(link, "delay"))
        {
            link["delay"] = Format(DelayOf(from, to));
            if (DelayOf(to, from) != DelayOf(from, to) && !Gives(link, "return_delay"))
            {
                link["return_delay"] = Format(DelayOf(to, from));
            }
        }
        const auto there = QualityOf(from, to);
        const auto back = QualityOf(to, from);
        const auto offer = [&](const char* key, double Quality::*field, const auto& value) {
            if (there.*field != back.*field && !Gives(link, key))
            {
                throw InputError(EdgesOf(from, to).front()->where,
                                 "the two directions between " + from + " and " + to +
                                     " differ in " + key +
                                     ", but a link has one value for both: specify links." + from +
                                     "-" + to + "." + key + " in the scenario");
            }
            if (there.*field > 0 && !Gives(link, key))
            {
                link[key] = Format(value);
            }
        };
        offer(
            "rate", &Quality::rate, DataRate{static_cast<std::uint64_t>(std::llround(there.rate))});
        offer("loss", &Quality::loss, Share{there.loss});
        offer("jitter", &Quality::jitter, Duration(std::llround(there.jitter)));
    }

    Quality QualityOf(const std::string& from, const std::string& to) const
    {
        Quality quality;
        auto& [rate, loss, jitter] = quality;
        for (const auto* edge : EdgesOf(from, to))
        {
            const std::map<std::string, double> rates = {{"bps", 1},
                                                         {"kbps", 1e3},
                                                         {"mbps", 1e6},
                                                         {"gbps", 1e9},
                                                         {"bit", 1},
                                                         {"kbit", 1e3},
                                                         {"mbit", 1e6},
                                                         {"gbit", 1e9}};
            const auto raw = NumberInGraph(*edge, "linkspeedraw", {{"", 1}}, "bits per second");
            const auto given =
                NumberInGraph(*edge, "bandwidth", rates, "a rate such as \"1 Gbit\"");
            rate = std::max({rate, raw.value_or(0), given.value_or(0)});
            loss = std::max(
                loss, NumberInGraph(*edge, "packet_loss", {{"", 1}}, "a fraction").value_or(0));
            jitter = std::max(jitter, TimeInGraph(*edge, "jitter").value_or(0));
        }
        return quality;
    }

    std::vector<std::string> m_routers;         //!< In the order of the file.
    std::set<std::string> m_taken;              //!< The same.
    std::map<std::string, std::string> m_names; //!< By the node's id.
    std::map<std::string, Position> m_positions;
    std::map<NodePair, std::vector<const Graph::Element*>> m_edges; //!< From, to.
    bool m_estimated = false;
};

} // namespace

std::vector<std::string>
NetworkFilesIn(const json& scenario)
{
    std::vector<std::string> pointers;
    const auto add = [&](const json& object, const char* key, const std::string& at) {
        // The text of a trace has at least two lines.
        if (Gives(object, key) && object[key].is_string() &&
            !object[key].get<std::string>().empty() &&
            (at == GRAPH_POINTER || object[key].get<std::string>().find('\n') == std::string::npos))
        {
            pointers.push_back(at);
        }
    };
    if (Gives(scenario, "default_link"))
    {
        add(scenario["default_link"], "trace", "/default_link/trace");
    }
    if (Gives(scenario, "links") && scenario["links"].is_object())
    {
        for (const auto& [name, link] : scenario["links"].items())
        {
            add(link, "trace", Below("/links", name) + "/trace");
        }
    }
    if (Gives(scenario, "topology"))
    {
        add(scenario["topology"], "graph", GRAPH_POINTER);
    }
    return pointers;
}

void
InlineNetworkFiles(Document& document)
{
    for (const auto& pointer : NetworkFilesIn(document.value))
    {
        const json::json_pointer at(pointer);
        if (!document.value.contains(at))
        {
            continue; // its link has a name that the reader will refuse
        }
        const auto directory = std::filesystem::path(document.FileOf(pointer)).parent_path();
        const auto path = (directory / document.value[at].get<std::string>()).lexically_normal();
        std::string text;
        try
        {
            text = ReadInputFile(path);
        }
        catch (const InputError& error)
        {
            document.Fail(pointer, error.what());
        }
        if (pointer == GRAPH_POINTER)
        {
            const auto graph = ReadGraph(text, path.string());
            GraphNetwork(graph).AddTo(document);
        }
        else
        {
            document.value[at] = TraceText(ReadTrace(text, path.string()));
        }
    }
}

} // namespace etcdlab
