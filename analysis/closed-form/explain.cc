// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/closed-form/explain.h"

#include "analysis/results/numbers/text.h"
#include "model/base/contains.h"
#include "model/base/policy.h"
#include "model/workload/request-record.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <vector>

namespace etcdlab
{

namespace
{

constexpr int HOP_DECIMALS = 3;
constexpr int MEAN_DECIMALS = 2;

/// The meaning of a hop. The legend has the order of this list.
struct HopMeaning
{
    const char* name;
    const char* meaning;
};

constexpr HopMeaning LEGEND[] = {
    {"client link", "one-way delay from the client to the member; \"back\" is the response"},
    {"client to proxy", "one-way delay; \"proxy to client\" is the response"},
    {"proxy CPU", "the proxy's CPU time for the request and the response"},
    {"proxy delay", "how long the proxy holds the request and the response"},
    {"proxy to member", "one-way delay; \"member to proxy\" is the response"},
    {"request CPU", "the member's CPU time before it acts on the request"},
    {"wake-up", "scheduling delay in the member, which uses no CPU time"},
    {"forward", "the follower forwards the write, because only the leader can append it"},
    {"quorum", "RTT from the leader to the follower that completes the quorum"},
    {"disk sync", "time spent waiting for that member's WAL fsync"},
    {"commit notice", "the leader notifies the follower, which applies the write and responds"},
    {"read index request",
     "the follower asks the leader for the commit index that the read must see"},
    {"leadership quorum",
     "the round of heartbeats that confirms that the leader is still the leader"},
    {"read index answer", "the leader's response to the follower"},
    {"message handling", "CPU time and wake-ups for the Raft messages on the request's path"},
    {"apply", "the member's CPU time to apply the entry"},
};

std::string
HopText(const Hop& hop)
{
    const std::string node = hop.node.empty() ? "" : " (" + hop.node + ")";
    return DisplayName(hop.name) + " " + TrimmedNumber(Milliseconds(hop.duration), HOP_DECIMALS) +
           node;
}

/// One line about an operation: "through e1  etcd    710 ms = …". Totals are aligned to the right.
struct Line
{
    std::string label;
    std::string accounting; //!< empty in all lines if there is only etcd's
    std::string total;
    std::string rest;
};

std::string
LinesText(const std::vector<Line>& lines)
{
    std::size_t label = 0;
    std::size_t total = 0;
    for (const Line& line : lines)
    {
        label = std::max(label, line.label.size());
        total = std::max(total, line.total.size());
    }
    std::string text;
    for (const Line& line : lines)
    {
        text += "  " + Padded(line.label, label + 2) +
                (line.accounting.empty() ? "" : Padded(line.accounting, 8)) +
                Padded("", total - line.total.size()) + line.total + line.rest + "\n";
    }
    return text;
}

/// The forms of a scenario in both accountings.
struct Pair
{
    ScenarioForm etcd;
    ScenarioForm thesis;
    bool transmission; //!< whether sending times are in the hops
    bool both = true;  //!< whether the thesis' accounting is shown, too
};

/// Whether sending times change a sum by more than a negligible amount.
bool
Differs(const ScenarioForm& with, const ScenarioForm& without)
{
    constexpr Duration NEGLIGIBLE = std::chrono::microseconds(50);
    for (std::size_t i = 0; i < with.forms.size(); ++i)
    {
        const Duration total = with.forms[i].Total();
        const Duration more = total - without.forms[i].Total();
        if (more > NEGLIGIBLE || 100 * more > total)
        {
            return true;
        }
    }
    return false;
}

Pair
BothAccountings(const Scenario& scenario, ScenarioFormOptions options)
{
    const auto make = [&](Accounting accounting, bool transmission) {
        options.accounting = accounting;
        options.transmission = transmission;
        return MakeScenarioForm(scenario, options);
    };
    const bool wanted = options.transmission;
    Pair plain{make(Accounting::ETCD, false), make(Accounting::THESIS, false), false};
    Pair full{make(Accounting::ETCD, true), make(Accounting::THESIS, true), true};
    return wanted || Differs(full.etcd, plain.etcd) || Differs(full.thesis, plain.thesis) ? full
                                                                                          : plain;
}

/// Add the lines of both accountings under one label, or one line if they are equal or only etcd's
/// is shown.
void
AddLines(std::vector<Line>& lines,
         const std::string& label,
         const Line& etcd,
         const Line& thesis,
         bool both)
{
    if (!both)
    {
        lines.push_back({label, "", etcd.total, etcd.rest});
        return;
    }
    const bool same = etcd.total == thesis.total && etcd.rest == thesis.rest;
    lines.push_back({label, same ? "both" : "etcd", etcd.total, etcd.rest});
    if (!same)
    {
        lines.push_back({"", "thesis", thesis.total, thesis.rest});
    }
}

/// The lines for one operation of a client, without the heading.
std::string
Block(const Pair& pair, const std::string& client, const std::string& operation)
{
    const auto& weights = pair.etcd.WeightsOf(client, operation);
    std::vector<Line> lines;
    for (const std::string& member : pair.etcd.members)
    {
        const auto line = [&](const ScenarioForm& scenarioForm) -> Line {
            const ClosedForm& form = scenarioForm.Form(client, member, operation);
            return {"",
                    "",
                    TrimmedNumber(Milliseconds(form.Total()), HOP_DECIMALS),
                    HopsText(form.hops)};
        };
        if (weights.contains(member))
        {
            AddLines(lines, "through " + member, line(pair.etcd), line(pair.thesis), pair.both);
        }
    }
    if (weights.size() > 1)
    {
        const auto line = [&](const ScenarioForm& form) -> Line {
            const double mean = form.MeanMilliseconds(client, operation);
            return {"", "", TrimmedNumber(mean, MEAN_DECIMALS), " ms"};
        };
        AddLines(lines, "mean", line(pair.etcd), line(pair.thesis), pair.both);
    }
    return LinesText(lines);
}

/// The lines for operations of a client. Neighbours with equal lines share a heading.
std::string
ClientBlocks(const Pair& pair,
             const std::string& client,
             const std::vector<std::string>& operations)
{
    std::string text;
    std::string heading;
    std::string block;
    const auto flush = [&] {
        text += heading.empty() ? "" : heading + " from " + client + "\n" + block + "\n";
    };
    for (const std::string& operation : operations)
    {
        const std::string next = Block(pair, client, operation);
        if (!heading.empty() && next == block)
        {
            heading += ", " + operation;
            continue;
        }
        flush();
        heading = operation;
        block = next;
    }
    flush();
    return text;
}

bool
Occurs(const Pair& pair, const std::string& hop, const std::vector<std::string>& operations)
{
    const auto in = [&](const ScenarioForm& scenarioForm) {
        return std::any_of(
            scenarioForm.forms.begin(), scenarioForm.forms.end(), [&](const ClosedForm& form) {
                return Contains(operations, form.operation) && form.Of(hop) > Duration{0} &&
                       scenarioForm.WeightsOf(form.client, form.operation).contains(form.member);
            });
    };
    return in(pair.etcd) || (pair.both && in(pair.thesis));
}

std::string
Legend(const Pair& pair, const std::vector<std::string>& operations)
{
    std::size_t width = std::string("thesis").size();
    for (const auto& [name, meaning] : LEGEND)
    {
        width = Occurs(pair, name, operations) ? std::max(width, DisplayName(name).size()) : width;
    }
    std::string text;
    const auto add = [&text, width](const char* name, const char* meaning) {
        text += "  " + Padded(DisplayName(name), width + 2) + meaning + "\n";
    };
    for (const auto& [name, meaning] : LEGEND)
    {
        if (Occurs(pair, name, operations))
        {
            add(name, meaning);
        }
    }
    if (pair.transmission)
    {
        add("links", "delays include the transmission time at each link's bandwidth");
    }
    if (pair.both)
    {
        add("etcd", "etcd's protocol: a follower counts for the quorum once it acknowledges");
        add("thesis", "the thesis' model: forwarding counts as that follower's acknowledgement");
    }
    return text;
}

/// Six decimals of a millisecond are nanoseconds.
double
Rounded(double value)
{
    return std::round(value * 1e6) / 1e6;
}

nlohmann::ordered_json
FormListJson(const ScenarioForm& scenarioForm)
{
    auto json = nlohmann::ordered_json::array();
    for (const ClosedForm& form : scenarioForm.forms)
    {
        nlohmann::ordered_json entry = {
            {"client", form.client},
            {"operation", form.operation},
            {"member", form.member},
            {"share", Rounded(scenarioForm.Share(form.client, form.member, form.operation))},
            {"total_ms", Milliseconds(form.Total())},
            {"hops", HopsJson(form.hops)}};
        json.push_back(std::move(entry));
    }
    return json;
}

nlohmann::ordered_json
FormsJson(const ScenarioForm& scenarioForm)
{
    nlohmann::ordered_json json;
    for (const std::string& operation : OperationNames())
    {
        json["mean_ms"][operation] = Rounded(scenarioForm.MeanMilliseconds(operation));
    }
    json["forms"] = FormListJson(scenarioForm);
    return json;
}

} // namespace

std::vector<std::string>
OperationsMade(const Scenario& scenario)
{
    if (scenario.kubernetes)
    {
        return {"txn", "linearizable_range"}; // an API server writes with transactions
    }
    const auto& type = scenario.workload.type;
    if (type.name != "mix")
    {
        return OperationNames();
    }
    const auto weights = CompleteSettings(EntryOf("workload", type.name), type.settings);
    std::vector<std::string> made;
    for (const auto& operation : OperationNames())
    {
        if (weights.Find<double>(operation).value_or(0) > 0)
        {
            made.push_back(operation);
        }
    }
    return made;
}

nlohmann::ordered_json
CostsJson(const Scenario& scenario, const std::string& leader, const ClusterCondition& condition)
{
    if (!condition.CanLeadUnder(scenario.Quorum(), leader))
    {
        return {{"write", FormListJson({})}, {"read", FormListJson({})}};
    }
    const auto made = OperationsMade(scenario);
    const auto firstWrite =
        std::find_if(made.begin(), made.end(), [](const auto& each) { return IsWrite(each); });
    const std::string write = firstWrite == made.end() ? "put" : *firstWrite;
    const bool local =
        Contains(made, "serializable_range") && !Contains(made, "linearizable_range");
    const auto make = [&](const std::string& operation, bool transmission) {
        return MakeScenarioForm(scenario,
                                {.leader = leader,
                                 .operation = operation,
                                 .transmission = transmission,
                                 .condition = condition});
    };
    const auto full = make(write, true);
    const auto plain = make(write, false);
    // As in Explain. Sending times matter most in the shortest sums.
    const bool transmission = Differs(full, plain) || Differs(make("serializable_range", true),
                                                              make("serializable_range", false));
    const auto read = make(local ? "serializable_range" : "linearizable_range", transmission);
    return {{"write", FormListJson(transmission ? full : plain)}, {"read", FormListJson(read)}};
}

std::string
DisplayName(const std::string& name)
{
    static const std::map<std::string, std::string> names = {
        {"disk sync", "fsync"},
        {"answer", "response"},
        {"read index answer", "read index response"}};
    const auto other = names.find(name);
    return other == names.end() ? name : other->second;
}

std::string
HopsText(const std::vector<Hop>& hops)
{
    std::string text = " ms";
    for (std::size_t i = 0; i < hops.size(); ++i)
    {
        text += (i == 0 ? " = " : " + ") + HopText(hops[i]);
    }
    return text;
}

nlohmann::ordered_json
HopsJson(const std::vector<Hop>& hops)
{
    auto json = nlohmann::ordered_json::array();
    for (const Hop& hop : hops)
    {
        json.push_back({{"name", hop.name}, {"ms", Milliseconds(hop.duration)}});
        if (!hop.node.empty())
        {
            json.back()["node"] = hop.node;
        }
    }
    return json;
}

std::string
Explain(const Scenario& scenario, const ScenarioFormOptions& options, bool all)
{
    Pair pair = BothAccountings(scenario, options);
    pair.both = all || scenario.accounting == Accounting::THESIS;
    const auto operations = all ? OperationNames() : OperationsMade(scenario);
    std::string text = scenario.name + ": latency of one request on an idle cluster with leader " +
                       pair.etcd.leader + "\n\n";
    for (const std::string& client : pair.etcd.clients)
    {
        text += ClientBlocks(pair, client, operations);
    }
    text += Legend(pair, operations);
    const auto notes = ExplainNotes(scenario);
    text += notes.empty() ? "" : "\nThe totals omit or only estimate these effects:\n";
    for (const std::string& note : notes)
    {
        text += "  - " + note + "\n";
    }
    return text;
}

nlohmann::ordered_json
ExplainJson(const Scenario& scenario, const ScenarioFormOptions& options)
{
    const Pair pair = BothAccountings(scenario, options);
    return {{"scenario", scenario.name},
            {"leader", pair.etcd.leader},
            {"transmission", pair.transmission},
            {"notes", ExplainNotes(scenario)},
            {"etcd", FormsJson(pair.etcd)},
            {"thesis", FormsJson(pair.thesis)}};
}

} // namespace etcdlab
