// SPDX-License-Identifier: GPL-2.0-only
#include "helper/scenario/leaf-reader.h"

#include "helper/scenario/read-trace.h"
#include "model/base/contains.h"
#include "model/base/cpu-profile.h"
#include "model/base/json-text.h"
#include "model/base/option-hint.h"
#include "model/base/table-numbers.h"
#include "model/storage/disk-profile.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <stdexcept>

namespace etcdlab
{

namespace
{

using nlohmann::json;

std::string
Text(const json& j)
{
    return j.get<std::string>();
}

/// A bound as text, in the type's own unit.
std::string
FormatBound(Duration, double bound)
{
    return Format(Duration(static_cast<Duration::rep>(bound)));
}

std::string
FormatBound(DataRate, double bound)
{
    return Format(DataRate{static_cast<std::uint64_t>(bound)});
}

std::string
FormatBound(ByteSize, double bound)
{
    return Format(ByteSize{static_cast<std::uint64_t>(bound)});
}

std::string
FormatBound(Share, double bound)
{
    return Format(Share{bound});
}

double
InBase(Duration value)
{
    return static_cast<double>(value.count());
}

double
InBase(DataRate value)
{
    return static_cast<double>(value.bitsPerSecond);
}

double
InBase(ByteSize value)
{
    return static_cast<double>(value.bytes);
}

double
InBase(Share value)
{
    return value.value;
}

/// The smallest whole number that is too large for any count.
constexpr double BEYOND = 18446744073709551616.0; // 2^64

/// The upper bound of a whole number, as text.
std::string
LargestCount(const Knob& knob)
{
    return knob.max < BEYOND
               ? FormatNumber(knob.max, knob.unit)
               : std::to_string(std::numeric_limits<std::uint64_t>::max()).append(knob.unit);
}

/// Whether a text is a number with this unit that is too large for any count.
bool
IsBeyondCounts(const std::string& text, std::string_view unit)
{
    try
    {
        return ParseNumber(text, unit) >= BEYOND;
    }
    catch (const std::invalid_argument&)
    {
        return false;
    }
}

/// Fail with `expected at most 60s, found "70s"` if a value is out of bounds.
void
CheckBounds(const Document& document,
            const std::string& at,
            const json& j,
            double value,
            const Knob& knob,
            const std::string& min,
            const std::string& max)
{
    if (value < knob.min)
    {
        document.Fail(at, Mismatch("at least " + min, Found(j)));
    }
    if (value > knob.max)
    {
        document.Fail(at, Mismatch("at most " + max, Found(j)));
    }
}

/// A number as people write it: no needless decimals, and an exponent only if it is long.
std::string
Plain(double number)
{
    return FormatNumber(number, "");
}

/// Parse a quantity. Adds the place to the parser's error message. A JSON number is given to the
/// parser too, which knows the units that it lacks.
template <class Parse>
auto
ParseText(const Document& document,
          const std::string& at,
          const json& j,
          const std::string& expected,
          Parse parse)
{
    if (!j.is_string() && !j.is_number())
    {
        document.Fail(at, Mismatch(expected, Found(j)));
    }
    try
    {
        if (j.is_string())
        {
            return parse(Text(j));
        }
        return parse(j.is_number_float() && j > 0 ? Plain(j.get<double>()) : EncodeJson(j));
    }
    catch (const std::invalid_argument& e)
    {
        document.Fail(at, e.what());
    }
}

template <class T, class Parse>
void
ReadQuantity(const Document& document,
             const json& j,
             const std::string& at,
             T& value,
             const Knob& knob,
             Parse parse)
{
    const auto syntax = SyntaxOf(T{});
    const auto expected = std::string(syntax.what) + " such as " + Quoted(syntax.example);
    value = ParseText(document, at, j, expected, parse);
    CheckBounds(document,
                at,
                j,
                InBase(value),
                knob,
                FormatBound(value, knob.min),
                knob.max < 1e18 ? FormatBound(value, knob.max) : "");
}

} // namespace

void
LeafReader::Read(const json& j, const std::string& at, std::string& value, const Knob& knob) const
{
    const auto& place = document.PlaceOf(at);
    if (j.is_string())
    {
        value = Text(j);
    }
    else if (place.raw && (j.is_number() || j.is_boolean()))
    {
        value = *place.raw; // --set member.version=3.5 means the text "3.5"
    }
    else if (j.is_array() && !knob.kind.empty())
    {
        document.Fail(at, Mismatch("the name of one " + std::string(knob.kind), Found(j)));
    }
    else
    {
        document.Fail(at, Mismatch("a string", Found(j), InputProblem::Kind::NOT_A_STRING));
    }
    CheckAllowedName(document, at, value, knob);
}

void
LeafReader::Read(const json& j, const std::string& at, bool& value, const Knob&) const
{
    if (!j.is_boolean())
    {
        document.Fail(at, Mismatch("true or false", Found(j)));
    }
    value = j.get<bool>();
}

void
LeafReader::Read(const json& j, const std::string& at, std::uint64_t& value, const Knob& knob) const
{
    const auto tooLarge = [&] {
        document.Fail(at, Mismatch("at most " + LargestCount(knob), Found(j)));
    };
    const auto typed = j.is_string() ? Text(j) : document.PlaceOf(at).raw.value_or("");
    if (MaySeparateThousands(typed))
    {
        document.Fail(at, "expected a whole number, " + FoundForNumber(typed));
    }
    if (!knob.unit.empty())
    {
        const auto expected =
            "a whole number with its unit such as \"100" + std::string(knob.unit) + "\"";
        value = ParseText(document, at, j, expected, [&](const std::string& text) {
            if (IsBeyondCounts(text, knob.unit))
            {
                tooLarge();
            }
            return ParseCount(text, knob.unit);
        });
    }
    else if (j.is_number_unsigned())
    {
        value = j.get<std::uint64_t>();
    }
    else if (j.is_number() && j.get<double>() >= 0 &&
             std::floor(j.get<double>()) == j.get<double>() && j.get<double>() < BEYOND)
    {
        value = static_cast<std::uint64_t>(j.get<double>()); // written as 1e3 or 3.0
    }
    else if (j.is_number() && j.get<double>() >= BEYOND)
    {
        tooLarge();
    }
    else
    {
        document.Fail(at, Mismatch("a whole number of at least " + Plain(knob.min), Found(j)));
    }
    CheckBounds(document,
                at,
                j,
                static_cast<double>(value),
                knob,
                FormatNumber(knob.min, knob.unit),
                LargestCount(knob));
}

void
LeafReader::Read(const json& j, const std::string& at, double& value, const Knob& knob) const
{
    if (!knob.unit.empty())
    {
        const auto expected =
            "a number with its unit such as \"100" + std::string(knob.unit) + "\"";
        value = ParseText(document, at, j, expected, [&knob](const std::string& text) {
            return ParseNumber(text, knob.unit);
        });
    }
    else if (j.is_number())
    {
        value = j.get<double>();
    }
    else
    {
        document.Fail(at, Mismatch("a number", Found(j)));
    }
    CheckBounds(document,
                at,
                j,
                value,
                knob,
                FormatNumber(knob.min, knob.unit),
                FormatNumber(knob.max, knob.unit));
}

void
LeafReader::Read(const json& j, const std::string& at, Duration& value, const Knob& knob) const
{
    ReadQuantity(document, j, at, value, knob, ParseDuration);
    const Duration step(static_cast<Duration::rep>(knob.step));
    if (step > Duration::zero() && value % step != Duration::zero())
    {
        document.Fail(at, Mismatch("a multiple of " + Format(step), Found(j)));
    }
}

void
LeafReader::Read(const json& j, const std::string& at, DataRate& value, const Knob& knob) const
{
    ReadQuantity(document, j, at, value, knob, ParseDataRate);
}

void
LeafReader::Read(const json& j, const std::string& at, ByteSize& value, const Knob& knob) const
{
    ReadQuantity(document, j, at, value, knob, ParseByteSize);
}

void
LeafReader::Read(const json& j, const std::string& at, Share& value, const Knob& knob) const
{
    ReadQuantity(document, j, at, value, knob, ParseShare);
}

void
LeafReader::Read(const json& j, const std::string& at, Accounting& value, const Knob&) const
{
    const std::vector<std::string> names = {NameOf(Accounting::ETCD), NameOf(Accounting::THESIS)};
    std::string name;
    Read(j, at, name, Knob{.kind = "accounting"});
    const auto found = std::find(names.begin(), names.end(), name);
    if (found == names.end())
    {
        document.Fail(at, Unknown("accounting", name, names));
    }
    value = *found == NameOf(Accounting::ETCD) ? Accounting::ETCD : Accounting::THESIS;
}

void
LeafReader::Read(const json& j,
                 const std::string& at,
                 std::vector<std::string>& value,
                 const Knob& knob) const
{
    std::uint64_t count = 0;
    const bool isNumber = j.is_number() && knob.numbered;
    if (isNumber)
    {
        Read(j, at, count, Knob{.min = knob.min, .max = knob.max});
        value = knob.numbered(count);
        return;
    }
    if (j.is_string() && (knob.kind == "node" || knob.kind == "member or site"))
    {
        value = {Text(j)};
        return;
    }
    if (!j.is_array())
    {
        document.Fail(
            at,
            Mismatch(knob.kind == "objective"
                         ? R"(a list, as in ["survive single", "outage_ms <= 5s"])"
                         : "a list of names" + std::string(knob.numbered ? " or their number" : ""),
                     Found(j)));
    }
    if (static_cast<double>(j.size()) < knob.min || static_cast<double>(j.size()) > knob.max)
    {
        document.Fail(at,
                      Mismatch(Plain(knob.min) + " to " + Plain(knob.max) + " " +
                                   std::string(knob.kind) + "s",
                               Found(j)));
    }
    value.clear();
    for (std::size_t i = 0; i < j.size(); ++i)
    {
        Read(j[i], Below(at, std::to_string(i)), value.emplace_back(), Knob{.kind = knob.kind});
    }
}

void
LeafReader::Read(const json& j, const std::string& at, NodeGroups& value, const Knob&) const
{
    if (!j.is_array())
    {
        document.Fail(at, Mismatch("lists of nodes, as in [[\"a\"], [\"b\", \"c\"]]", Found(j)));
    }
    value.clear();
    for (std::size_t i = 0; i < j.size(); ++i)
    {
        Read(j[i], Below(at, std::to_string(i)), value.emplace_back(), Knob{.kind = "node"});
    }
}

void
LeafReader::Read(const json& j, const std::string& at, LinkTrace& value, const Knob&) const
{
    if (!j.is_string())
    {
        document.Fail(at, Mismatch("the name or the text of a CSV file", Found(j)));
    }
    try
    {
        value = j == "" ? LinkTrace() : ReadTrace(j.get<std::string>(), "the trace");
    }
    catch (const InputError& error)
    {
        document.Fail(at, error.what());
    }
}

namespace
{

/// See LeafReader::StartFromProfile. @param kind "disk" or "cpu"
template <class Config>
const json&
StartFrom(const std::vector<PartProfile<Config>>& profiles,
          std::string_view kind,
          const LeafReader& reader,
          const json& j,
          const std::string& at,
          Config& config)
{
    static const json empty = json::object();
    std::string name;
    if (j.is_object())
    {
        const auto profile = j.find("profile");
        if (profile == j.end() || profile->is_null())
        {
            return j;
        }
        reader.Read(*profile, Below(at, "profile"), name, Knob{.kind = kind});
    }
    else if (j.is_string())
    {
        reader.Read(j, at, name, Knob{.kind = kind});
    }
    else
    {
        reader.document.Fail(
            at,
            Mismatch("a " + std::string(kind) + " profile's name or an object {...}", Found(j)));
    }
    if (const auto* profile = FindProfile(profiles, name))
    {
        config = profile->config;
    }
    config.profile = name;
    return j.is_object() ? j : empty;
}

} // namespace

const json&
LeafReader::StartFromProfile(const json& j, const std::string& at, DiskConfig& disk) const
{
    return StartFrom(DiskProfiles(), "disk", *this, j, at, disk);
}

const json&
LeafReader::StartFromProfile(const json& j, const std::string& at, CpuConfig& cpu) const
{
    return StartFrom(CpuProfiles(), "cpu", *this, j, at, cpu);
}

void
LeafReader::ReadRtt(const json& j, const std::string& at, LinkConfig& link, bool hasDelay) const
{
    const auto given = [&j](const char* key) { return j.contains(key) && !j.at(key).is_null(); };
    const auto traced = std::ranges::find_if(
        link.trace, [](const TraceStep& step) { return step.change.delay.has_value(); });
    if (!given("rtt") && !given("delay") && traced != link.trace.end())
    {
        link.delay = *traced->change.delay;
        return;
    }
    if (given("rtt") ? given("delay") : !given("delay") && !hasDelay)
    {
        document.Fail(at,
                      given("rtt") ? "has both delay and rtt: expected one of them"
                                   : "has neither delay nor rtt: expected one of them");
    }
    if (given("rtt"))
    {
        if (given("return_delay"))
        {
            document.Fail(at, "has both rtt and return_delay: expected delay with the latter");
        }
        const auto below = Below(at, "rtt");
        Duration rtt{0};
        Read(j.at("rtt"), below, rtt, Knob{.max = 120e9, .step = RTT_STEP});
        link.delay = rtt / 2;
    }
}

NodePair
LeafReader::ReadPair(const std::string& name, const std::string& at, const Scenario& scenario) const
{
    auto sites = scenario.topology.sites;
    for (const auto& [site, count] : scenario.topology.workers)
    {
        sites.try_emplace(site);
    }
    auto nodes = scenario.Nodes();
    for (const auto& [site, standing] : sites)
    {
        nodes.push_back(site);
    }
    const auto& routers = scenario.topology.routers;
    nodes.insert(nodes.end(), routers.begin(), routers.end());
    const auto isNode = [&nodes](const std::string& n) { return Contains(nodes, n); };
    std::vector<NodePair> readings;
    std::string unknown; // the end that is no node; preferably the other end is one
    bool otherKnown = false;
    for (auto dash = name.find('-'); dash != std::string::npos; dash = name.find('-', dash + 1))
    {
        const auto a = name.substr(0, dash);
        const auto b = name.substr(dash + 1);
        if (isNode(a) && isNode(b))
        {
            readings.emplace_back(a, b);
        }
        else if (unknown.empty() || (!otherKnown && isNode(a) != isNode(b)))
        {
            otherKnown = isNode(a) != isNode(b);
            unknown = isNode(a) ? b : a;
        }
    }
    if (readings.empty())
    {
        document.Fail(
            at,
            name.find('-') == std::string::npos
                ? "a link is named by its two nodes, as in \"a-b\", found " + Quoted(name)
                : Unknown(!routers.empty() ? "node, router or site"
                          : sites.empty()  ? "node"
                                           : "node or site",
                          unknown,
                          nodes) +
                      (document.FileOf("/topology").empty()
                           ? "; the links must match the new nodes" +
                                 OptionHint(". To connect all of them, add --set links=null --set "
                                            "default_link.rtt=50ms")
                           : ""));
    }
    if (readings.size() > 1)
    {
        std::string message = "is ambiguous: it can mean ";
        for (const auto& [a, b] : readings)
        {
            message += (a == readings[0].first ? "" : ", or ") + a + " and " + b;
        }
        document.Fail(at, message + ": rename a node");
    }
    auto& [a, b] = readings[0];
    if (sites.contains(a) != sites.contains(b) && !Contains(routers, a) && !Contains(routers, b))
    {
        document.Fail(at,
                      "joins the site " + (sites.contains(a) ? a : b) + " and the node " +
                          (sites.contains(a) ? b : a) + ": expected two nodes or two sites");
    }
    if (a == b && !sites.contains(a))
    {
        document.Fail(at, "links " + a + " with itself");
    }
    return a < b ? NodePair{a, b} : NodePair{b, a};
}

} // namespace etcdlab
