// SPDX-License-Identifier: GPL-2.0-only
// Everything that can be wrong with a scenario, and the one line that says so.
#include "helper/scenario/read-scenario.h"
#include "test/thrown.h"

#include <gtest/gtest.h>

#include <set>

namespace etcdlab
{

namespace
{

struct Malformed
{
    std::string what;
    std::string text;
    std::string message;
};

/// Settings in line 3 of a scenario that is otherwise sound.
std::string
In(const std::string& settings)
{
    return "{\n  \"default_link\": {\"rtt\": \"1ms\"},\n  " + settings + "\n}\n";
}

std::string
MessageOf(const std::string& text)
{
    return WhatIsThrown<InputError>([&] { ReadScenarioText(text, "bad.json"); });
}

/// The names of all policies of a kind, as messages list them.
std::string
Registered(std::string_view kind)
{
    std::string names;
    for (const auto& [name, entry] : PoliciesOf(kind))
    {
        names += (names.empty() ? "" : ", ") + name;
    }
    return names;
}

// clang-format off
// No constant: policies may register themselves later than constants are made.
std::vector<Malformed> MalformedTexts() { return {
    // not JSON
    {"Empty", "", R"(bad.json:1: the file is empty: expected an object {...})"},
    {"OnlyAComment", R"(// nothing here
)", R"(bad.json:1: there is no scenario in the file: expected an object {...})"},
    {"Truncated", R"({
  "leader": "e1",
  "member": {
    "version": "3.4"
)", R"(bad.json:4: the file ends too early: the "{" of line 3 is never closed)"},
    {"TruncatedText", R"({
  "leader": "e)", R"(bad.json:2: a string has no closing quote)"},
    {"TruncatedList", R"({"topology": {"members": ["e1",
)", R"(bad.json:1: the file ends too early: the "[" of line 1 is never closed)"},
    {"TextOverTwoLines", R"({
  "leader": "e1
", "seed": 1})", R"(bad.json:2: a string has no closing quote)"},
    {"InvalidUtf8", "{\n  \"description\": \"caf\xe9""\"\n}", R"(bad.json:2: not UTF-8: byte 0xe9)"},
    {"OverlongUtf8", "{\"leader\": \"\xc0""\xaf""\"}", R"(bad.json:1: not UTF-8: byte 0xc0)"},
    {"NoComma", R"({
  "seed": 1
  "leader": "e1"
})", R"(bad.json:3: expected a comma or '}', found a string)"},
    {"TwoCommas", R"({
  "seed": 1,,
})", R"(bad.json:2: expected a key in quotes, found ',')"},
    {"OnlyAComma", R"({"faults": [,]})", R"(bad.json:1: expected a value, found ',')"},
    {"CommaForAValue", R"({"seed": ,})", R"(bad.json:1: expected a value, found ',')"},
    {"YamlInAJsonFile", "seed: 1\n", R"(bad.json:1: expected JSON, found YAML: change the file's extension to .yaml)"},
    {"NoColon", R"({"seed" 1})", R"(bad.json:1: expected ':', found a number)"},
    {"KeyWithoutQuotes", R"({seed: 1})", R"(bad.json:1: "seed" is not a quoted string, a number, true, false or null)"},
    {"TextWithoutQuotes", R"({"leader": e2})", R"(bad.json:1: "e2" is not a quoted string, a number, true, false or null)"},
    {"NotANumber", R"({"workload": {"put": NaN}})", R"(bad.json:1: "NaN" is not a quoted string, a number, true, false or null)"},
    {"LeadingPlus", R"({"seed": +1})", R"(bad.json:1: "+1" is not a quoted string, a number, true, false or null)"},
    {"BadNumber", R"({"seed": 1.})", R"(bad.json:1: not JSON: expected digit after '.')"},
    {"BadEscape", R"({"leader": "\q"})", R"(bad.json:1: not JSON: forbidden character after backslash)"},
    {"OpenComment", R"({
  /* "seed": 1
})", R"(bad.json:3: the comment is never closed: "*/" is missing)"},
    {"TwoRoots", R"({"seed": 1}
{"seed": 2})", R"(bad.json:2: expected the end of the file, found '{')"},
    {"AList", R"([1, 2])", R"(bad.json:1: expected a scenario, which is an object with keys, found a list of 2)"},
    {"ANumber", R"(42)", R"(bad.json:1: expected a scenario, which is an object with keys, found the number 42)"},
    {"TooDeep", R"([[[[[[[[[[[[[[[[[[[[[)", R"(bad.json:1: nested more than 20 levels deep)"},
    {"HugeExponent", In(R"("workload": {"put": 1e999})"), R"(bad.json:3: 1e999 is too large for a number)"},
    {"DuplicateKey", R"({
  "seed": 1,
  "leader": "e1",
  "seed": 2
})", R"(bad.json:4: /seed: given twice, first on line 2)"},
    // keys and types
    {"UnknownKey", In(R"("leeder": "e1")"), R"(bad.json:3: /leeder: unknown key "leeder": did you mean "leader"? Known: extends, $schema, name, description, defaults, distribution, seed, accounting, transport, topology, prometheus, proxy, links, default_link, interfaces, default_interfaces, background, delay_factor, leader, leader_policy, quorum, member, member_overrides, client, workload, until, automatic, percentile, kubernetes, faults, random_faults, deadline, objectives, failure_rates, reader_notes, metrics)"},
    {"UnknownKeyWithNull", In(R"("leeder": null)"), R"(bad.json:3: /leeder: unknown key "leeder": did you mean "leader"? Known: extends, $schema, name, description, defaults, distribution, seed, accounting, transport, topology, prometheus, proxy, links, default_link, interfaces, default_interfaces, background, delay_factor, leader, leader_policy, quorum, member, member_overrides, client, workload, until, automatic, percentile, kubernetes, faults, random_faults, deadline, objectives, failure_rates, reader_notes, metrics)"},
    {"UnknownNestedKey", In(R"("member": {"cpu": {"request_time": "1ms"}})"), R"(bad.json:3: /member/cpu/request_time: unknown key "request_time". Known: profile, cores, time_factor, request, batched_request, message, apply, request_wakeup, message_wakeup, sync, scrape)"},
    {"UnknownLinkKey", R"({
  "default_link": {"rtt": "1ms", "qeue": "10p"}
})", R"(bad.json:2: /default_link/qeue: unknown key "qeue": did you mean "queue"? Known: delay, return_delay, rate, queue, queue_discipline, shared, loss, loss_burst, jitter, jitter_distribution, price_per_gb, delay_factor, trace, rtt)"},
    {"KeyWithControlCharacter", In(R"("see\nd": 1)"), R"(bad.json:3: /see?d: unknown key "see\nd": did you mean "seed"? Known: extends, $schema, name, description, defaults, distribution, seed, accounting, transport, topology, prometheus, proxy, links, default_link, interfaces, default_interfaces, background, delay_factor, leader, leader_policy, quorum, member, member_overrides, client, workload, until, automatic, percentile, kubernetes, faults, random_faults, deadline, objectives, failure_rates, reader_notes, metrics)"},
    {"WrongTypeText", In(R"("leader": 2)"), R"(bad.json:3: /leader: expected a string, found the number 2)"},
    {"WrongTypeBool", In(R"("proxy": {"nagle": "yes"})"), R"(bad.json:3: /proxy/nagle: expected true or false, found "yes")"},
    {"WrongTypeObject", In(R"("proxy": true)"), R"(bad.json:3: /proxy: expected an object {...}, found true)"},
    {"WrongTypeInteger", In(R"("seed": "1")"), R"(bad.json:3: /seed: expected a whole number of at least 0, found "1")"},
    {"FractionOfInteger", In(R"("seed": 1.5)"), R"(bad.json:3: /seed: expected a whole number of at least 0, found the number 1.5)"},
    {"NegativeInteger", In(R"("workload": {"count": -5})"), R"(bad.json:3: /workload/count: expected a whole number of at least 1, found the number -5)"},
    {"HugeInteger", In(R"("seed": 18446744073709551616)"), R"(bad.json:3: /seed: expected at most 18446744073709551615, found the number 1.8446744073709552e+19)"},
    {"HugeCount", In(R"("workload": {"count": 1e20})"), R"(bad.json:3: /workload/count: expected at most 100000000, found the number 1e+20)"},
    {"HugePort", In(R"("member": {"client_port": 99999999999999999999})"), R"(bad.json:3: /member/client_port: expected at most 65535, found the number 1e+20)"},
    {"HugeMembers", In(R"("topology": {"members": 1e300})"), R"(bad.json:3: /topology/members: expected at most 25, found the number 1e+300)"},
    {"WrongTypeList", In(R"("proxy": {"targets": "e1"})"), R"(bad.json:3: /proxy/targets: expected a list of names, found "e1")"},
    {"WrongTypeInList", In(R"("proxy": {"targets": ["e1", 2]})"), R"(bad.json:3: /proxy/targets/1: expected a string, found the number 2)"},
    {"WrongTypeDuration", In(R"("member": {"election_timeout": true})"), R"(bad.json:3: /member/election_timeout: expected a duration such as "250ms", found true)"},
    {"WrongTypeDisk", In(R"("member": {"disk": 7})"), R"(bad.json:3: /member/disk: expected a disk profile's name or an object {...}, found the number 7)"},
    {"WrongTypeLinks", In(R"("links": ["api-e1"])"), R"(bad.json:3: /links: expected an object {"a-b": {...}}, found a list of 1)"},
    {"WrongTypeLink", In(R"("links": {"api-e1": "50ms"})"), R"(bad.json:3: /links/api-e1: expected an object {...}, found "50ms")"},
    {"WrongTypeOverrides", In(R"("member_overrides": ["e1"])"), R"(bad.json:3: /member_overrides: expected an object {"member": {...}}, found a list of 1)"},
    // quantities
    {"NoUnit", In(R"("member": {"heartbeat_interval": 250})"), R"(bad.json:3: /member/heartbeat_interval: 250 has no unit: add one of ns, us, ms, s, m, h)"},
    {"NoUnitInText", In(R"("member": {"heartbeat_interval": "250"})"), R"(bad.json:3: /member/heartbeat_interval: 250 has no unit: add one of ns, us, ms, s, m, h)"},
    {"WrongUnit", In(R"("member": {"heartbeat_interval": "100mss"})"), R"(bad.json:3: /member/heartbeat_interval: "100mss": unknown unit "mss" of a duration. Known: ns, us, ms, s, m, h)"},
    {"WrongCaseOfUnit", R"({"default_link": {"rtt": "1ms", "rate": "1GBPS"}})", R"(bad.json:1: /default_link/rate: "1GBPS" is ambiguous: write "1Gbps" or "1GBps" (b means bits, and B means bytes))"},
    {"UnitOfAnotherQuantity", R"({"default_link": {"rtt": "1MB"}})", R"(bad.json:1: /default_link/rtt: "1MB": unknown unit "MB" of a duration. Known: ns, us, ms, s, m, h)"},
    {"FractionForPercentage", R"({"default_link": {"rtt": "1ms", "loss": 0.00001}})", R"(bad.json:1: /default_link/loss: 0.00001 has no unit: write "0.00001%", or "0.001%" if it is a fraction)"},
    {"EmptyQuantity", In(R"("member": {"heartbeat_interval": ""})"), R"(bad.json:3: /member/heartbeat_interval: expected a duration such as "250ms", found "")"},
    {"NoQuantity", In(R"("member": {"heartbeat_interval": "soon"})"), R"(bad.json:3: /member/heartbeat_interval: expected a duration such as "250ms", found "soon")"},
    {"NegativeDelay", R"({"default_link": {"delay": "-5ms"}})", R"(bad.json:1: /default_link/delay: "-5ms" is negative: a duration starts at zero)"},
    {"NanDelay", R"({"default_link": {"delay": "nanms"}})", R"(bad.json:1: /default_link/delay: expected a duration such as "250ms", found "nanms")"},
    {"HugeDelay", R"({"default_link": {"delay": "99999999999999999999999s"}})", R"(bad.json:1: /default_link/delay: "99999999999999999999999s" is too large: at most 9223372036854775807ns can be represented)"},
    {"DelayAboveBound", R"({"default_link": {"delay": "2m"}})", R"(bad.json:1: /default_link/delay: expected at most 1m, found "2m")"},
    {"TooFine", R"({"default_link": {"delay": "0.5ns"}})", R"(bad.json:1: /default_link/delay: "0.5ns" is finer than 1ns)"},
    {"OddRtt", R"({"default_link": {"rtt": "3ns"}})", R"(bad.json:1: /default_link/rtt: expected a multiple of 2ns, found "3ns")"},
    {"RateBelowBound", R"({"default_link": {"rtt": "1ms", "rate": "1bps"}})", R"(bad.json:1: /default_link/rate: expected at least 1kbps, found "1bps")"},
    {"LossAboveBound", R"({"default_link": {"rtt": "1ms", "loss": "60%"}})", R"(bad.json:1: /default_link/loss: expected at most 50%, found "60%")"},
    {"LossAboveAll", R"({"default_link": {"rtt": "1ms", "loss": "160%"}})", R"(bad.json:1: /default_link/loss: "160%" is more than 100%)"},
    {"QueueWithoutUnit", R"({"default_link": {"rtt": "1ms", "queue": 100}})", R"(bad.json:1: /default_link/queue: 100 has no unit: add p)"},
    {"HugeQueue", R"({"default_link": {"rtt": "1ms", "queue": "99999999999999999999p"}})", R"(bad.json:1: /default_link/queue: expected at most 1000000p, found "99999999999999999999p")"},
    {"QueueInBytes", R"({"default_link": {"rtt": "1ms", "queue": "100kB"}})", R"(bad.json:1: /default_link/queue: "100kB": unknown unit "kB" of a whole number. Known: p)"},
    {"FractionOfPacket", R"({"default_link": {"rtt": "1ms", "queue": "1.5p"}})", R"(bad.json:1: /default_link/queue: "1.5p" is finer than 1p)"},
    {"RateOfLoadWithoutUnit", In(R"("workload": {"rate": 100})"), R"(bad.json:3: /workload/rate: 100 has no unit: add /s)"},
    {"RateOfLoadWithWrongUnit", In(R"("workload": {"rate": "100/d"})"), R"(bad.json:3: /workload/rate: "100/d": unknown unit "/d" of a number. Known: /s)"},
    {"PortOutOfRange", In(R"("proxy": {"listen_port": 70000})"), R"(bad.json:3: /proxy/listen_port: expected at most 65535, found the number 70000)"},
    {"CountTooLarge", In(R"("workload": {"count": 1000000000000})"), R"(bad.json:3: /workload/count: expected at most 100000000, found the number 1000000000000)"},
    {"SizeOfFraction", In(R"("workload": {"value_size": "1.5B"})"), R"(bad.json:3: /workload/value_size: "1.5B" is finer than 1B)"},
    // names
    {"UnknownAccounting", In(R"("accounting": "thesys")"), R"(bad.json:3: /accounting: unknown accounting "thesys": did you mean "thesis"? Known: etcd, thesis)"},
    {"UnknownTopology", In(R"("topology": {"type": "externl"})"), R"(bad.json:3: /topology/type: unknown topology "externl": did you mean "external"? Known: )" + Registered("topology")},
    {"UnknownDisk", In(R"("member": {"disk": "hhd"})"), R"(bad.json:3: /member/disk: unknown disk "hhd": did you mean "hdd"? Known: ideal, hdd, ssd, block-storage, nvme, reference-rig)"},
    {"UnknownDiskProfile", In(R"("member": {"disk": {"profile": "floppy"}})"), R"(bad.json:3: /member/disk/profile: unknown disk "floppy". Known: ideal, hdd, ssd, block-storage, nvme, reference-rig)"},
    {"UnknownBalancer", In(R"("client": {"balancer": "roundrobin"})"), R"(bad.json:3: /client/balancer: unknown balancer "roundrobin": did you mean "round-robin"? Known: )" + Registered("balancer")},
    {"UnknownPolicy", In(R"("proxy": {"target_policy": "leeder"})"), R"(bad.json:3: /proxy/target_policy: unknown target policy "leeder": did you mean "leader"? Known: )" + Registered("target policy")},
    {"UnknownWorkload", In(R"("workload": {"type": "nix"})"), R"(bad.json:3: /workload/type: unknown workload "nix": did you mean "mix"? Known: )" + Registered("workload")},
    {"VersionOfAnotherProgram", In(R"("member": {"version": "1.34"})"), R"(bad.json:3: /member/version: unknown version of etcd "1.34". Known: 3.4, 3.5, 3.6, 3.7)"},
    {"NoVersion", In(R"("member": {"version": "3.5.x"})"), R"(bad.json:3: /member/version: unknown version of etcd "3.5.x". Known: 3.4, 3.5, 3.6, 3.7)"},
    {"LaterDefaults", In(R"("defaults": "0.99.0")"), R"(bad.json:3: /defaults: unknown value "0.99.0". Known: 0.1.0, 0.2.0, 0.3.0, 0.4.0, 0.5.0, 0.6.0, 0.7.0, 0.8.0)"},
    {"ReadyzBeforeItsPatch", In(R"("member": {"version": "3.5.10", "readyz_interval": "1s"})"), R"(bad.json:3: /member/readyz_interval: /readyz needs an etcd version newer than 3.5.10)"},
    {"ReadyzOfAnOldVersion", In(R"("member": {"version": "3.4", "readyz_interval": "1s"})"), R"(bad.json:3: /member/readyz_interval: /readyz needs an etcd version newer than 3.4)"},
    {"UnknownKubernetes", In(R"("kubernetes": {"version": "4.18"})"), R"(bad.json:3: /kubernetes/version: unknown version of Kubernetes "4.18". Known: 1.19, 1.20, 1.32, 1.34, 1.36, 1.37)"},
    {"VersionAsNumber", In(R"("member": {"version": 3.4})"), R"(bad.json:3: /member/version: expected a string, found the number 3.4)"},
    {"UnknownChoice", In(R"("proxy": {"on_leader_change": "clse"})"), R"(bad.json:3: /proxy/on_leader_change: unknown value "clse": did you mean "close"? Known: close, keep)"},
    // nodes
    {"ZeroMembers", In(R"("topology": {"members": 0})"), R"(bad.json:3: /topology/members: expected at least 1, found the number 0)"},
    {"EmptyMembers", In(R"("topology": {"members": []})"), R"(bad.json:3: /topology/members: expected 1 to 25 members, found an empty list)"},
    {"TooManyMembers", In(R"("topology": {"members": 26})"), R"(bad.json:3: /topology/members: expected at most 25, found the number 26)"},
    {"TooManyNamedMembers", In(R"("topology": {"members": ["a","b","c","d","e","f","g","h","i","j","k","l","m","n","o","p","q","r","s","t","u","v","w","x","y","z"]})"), R"(bad.json:3: /topology/members: expected 1 to 25 members, found a list of 26)"},
    {"MemberTwice", In(R"("topology": {"members": ["e1", "e2", "e1"]})"), R"(bad.json:3: /topology/members/2: member e1 is given twice)"},
    {"MemberAndApiServer", In(R"("topology": {"members": ["e1", "e2"], "api_servers": ["e1"]})"), R"(bad.json:3: /topology/api_servers/0: e1 is both a member and an API server: to co-locate them, use topology "stacked")"},
    {"BadNodeName", In(R"("topology": {"members": ["e1", "e 2"]})"), R"(bad.json:3: /topology/members/1: expected a node name of up to 253 letters, digits, "-", "_", "." and ":", found "e 2")"},
    {"ReservedNodeName", In(R"("topology": {"members": ["localhost"]})"), R"(bad.json:3: /topology/members/0: a node cannot be named "localhost": this name is reserved)"},
    {"NoApiServer", In(R"("topology": {"api_servers": []})"), R"(bad.json:3: /topology/api_servers: expected at least one API server, found none)"},
    {"ApiServerApartWhenStacked", In(R"("topology": {"type": "stacked", "api_servers": ["e1", "e4"]})"), R"(bad.json:3: /topology/api_servers/1: in a stacked topology, API servers run on the members' nodes (null means on all of them): unknown member "e4": did you mean "e1"? Known: e1, e2, e3)"},
    {"ApiServerTwiceWhenStacked", In(R"("topology": {"type": "stacked", "api_servers": ["e1", "e1"]})"), R"(bad.json:3: /topology/api_servers/1: API server e1 is given twice)"},
    {"TooManyApiServersWhenStacked", In(R"("topology": {"type": "stacked", "api_servers": 4})"), R"(bad.json:3: /topology/api_servers: in a stacked topology, API servers run on the members' nodes: expected at most 3, found the number 4)"},
    {"UnknownLeader", In(R"("leader": "e4")"), R"(bad.json:3: /leader: unknown member "e4": did you mean "e1"? Known: e1, e2, e3)"},
    {"TwoLeaders", In(R"("leader": ["e1", "e2"])"), R"(bad.json:3: /leader: expected the name of one member, found a list of 2)"},
    {"OverrideOfUnknownMember", In(R"("member_overrides": {"e11": {"disk": "hdd"}})"), R"(bad.json:3: /member_overrides/e11: unknown member "e11": did you mean "e1"? Known: e1, e2, e3)"},
    // links
    {"LinkToNowhere", In(R"("links": {"api-e7": {"rtt": "1ms"}})"), R"(bad.json:3: /links/api-e7: unknown node "e7": did you mean "e1"? Known: api, e1, e2, e3)"},
    {"LinkBetweenUnknowns", In(R"("links": {"x-y": {"rtt": "1ms"}})"), R"(bad.json:3: /links/x-y: unknown node "x". Known: api, e1, e2, e3)"},
    {"SitesAsList", In(R"("topology": {"sites": ["fra"]})"), R"(bad.json:3: /topology/sites: expected an object {"name": [nodes]}, found a list of 1)"},
    {"SiteOfUnknownNode", In(R"("topology": {"sites": {"fra": ["e1", "e7"]}})"), R"(bad.json:3: /topology/sites/fra/1: unknown node "e7": did you mean "e1"? Known: api, e1, e2, e3)"},
    {"NodeInTwoSites", In(R"("topology": {"sites": {"fra": ["e1"], "ams": ["e1"]}})"), R"(bad.json:3: /topology/sites/fra/0: node e1 is already in site ams)"},
    {"SiteLikeANode", In(R"("topology": {"sites": {"e1": ["e1"]}})"), R"(bad.json:3: /topology/sites/e1: a node has the same name as this site, so links would be ambiguous)"},
    {"SiteWithoutName", In(R"("topology": {"sites": {" ": ["e1"]}})"), R"(bad.json:3: /topology/sites/ : expected a site name of up to 63 characters that begins and ends with a letter or digit, found " ")"},
    {"LinkToUnknownSite", In(R"("topology": {"sites": {"fra": ["e1"]}}, "links": {"fra-am": {"rtt": "1ms"}})"), R"(bad.json:3: /links/fra-am: unknown node or site "am". Known: api, e1, e2, e3, fra)"},
    {"LinkOfSiteAndNode", In(R"("topology": {"sites": {"fra": ["e1"]}}, "links": {"api-fra": {"rtt": "1ms"}})"), R"(bad.json:3: /links/api-fra: joins the site fra and the node api: expected two nodes or two sites)"},
    {"ReturnDelayInsideASite", In(R"("topology": {"sites": {"fra": ["e1", "e2"]}}, "links": {"fra-fra": {"delay": "1ms", "return_delay": "2ms"}})"), R"(bad.json:3: /links/fra-fra/return_delay: a link within a site has the same delay in both directions)"},
    {"LinkWithoutDash", In(R"("links": {"api": {"rtt": "1ms"}})"), R"(bad.json:3: /links/api: a link is named by its two nodes, as in "a-b", found "api")"},
    {"LinkWithItself", In(R"("links": {"e1-e1": {"rtt": "1ms"}})"), R"(bad.json:3: /links/e1-e1: links e1 with itself)"},
    {"LinkTwice", In(R"("links": {
    "api-e1": {"rtt": "1ms"},
    "e1-api": {"rtt": "2ms"}
  })"), R"(bad.json:5: /links/e1-api: the same link as "api-e1" at bad.json:4)"},
    {"AmbiguousLink", In(R"("topology": {"members": ["a", "a-b", "c", "b-c"]},
  "links": {"a-b-c": {"rtt": "1ms"}})"), R"(bad.json:4: /links/a-b-c: is ambiguous: it can mean a and b-c, or a-b and c: rename a node)"},
    {"LinkAmbiguousTheOtherWayRound", In(R"("topology": {"members": ["a", "a-b", "c", "b-c"]},
  "links": {"b-c-a": {"rtt": "1ms"}})"), R"(bad.json:4: /links/b-c-a: is ambiguous: it can mean a and b-c, or a-b and c: rename a node)"},
    {"DelayAndRtt", R"({"default_link": {"delay": "1ms", "rtt": "2ms"}})", R"(bad.json:1: /default_link: has both delay and rtt: expected one of them)"},
    {"RttAndReturnDelay", In(R"("links": {"api-e1": {"rtt": "2ms", "return_delay": "1ms"}})"), R"(bad.json:3: /links/api-e1: has both rtt and return_delay: expected delay with the latter)"},
    {"DefaultReturnDelay", R"({"default_link": {"delay": "1ms", "return_delay": "2ms"}})", R"(bad.json:1: /default_link/return_delay: the default link has the same delay in both directions: define an asymmetric link under links)"},
    {"NeitherDelayNorRtt", R"({"links": {"api-e1": {"loss": "1%"}}})", R"(bad.json:1: /links/api-e1: has neither delay nor rtt: expected one of them)"},
    {"RemovedLinkThatIsNotThere", In(R"("links": {"api-e1": null})"), R"(bad.json:3: /links/api-e1: nothing to remove: there are no links)"},
    {"Unreachable", R"({
  "links": {"api-e1": {"rtt": "1ms"}, "e1-e2": {"rtt": "1ms"}}
})", R"(bad.json:2: /links: no route between api and e3: connect them with a link, directly or through other nodes, or set default_link)"},
    {"NoLinks", R"({
  "leader": "e1"
})", R"(bad.json:1: /links: no route between api and e1: connect them with a link, directly or through other nodes, or set default_link)"},
    // members
    {"ElectionTimeoutTooShort", In(R"("member": {"election_timeout": "400ms"})"), R"(bad.json:3: /member/election_timeout: etcd refuses an election timeout (400ms) below 5 heartbeat intervals (100ms))"},
    {"HeartbeatTooLong", In(R"("member": {"heartbeat_interval": "300ms"})"), R"(bad.json:3: /member/heartbeat_interval: etcd refuses an election timeout (1s) below 5 heartbeat intervals (300ms))"},
    {"ElectionTimeoutTooLong", In(R"("member": {"election_timeout": "51s"})"), R"(bad.json:3: /member/election_timeout: etcd refuses an election timeout above 50s, found 51s)"},
    {"FractionOfMillisecond", In(R"("member": {"heartbeat_interval": "99.5ms"})"), R"(bad.json:3: /member/heartbeat_interval: expected a multiple of 1ms, found "99.5ms")"},
    {"SyncMinAboveMax", In(R"("member": {"disk": {"profile": "ssd", "sync_min": "10ms"}})"), R"(bad.json:3: /member/disk/sync_min: sync_min (10ms) is above sync_max (2.5ms))"},
    {"SyncMaxBelowMin", In(R"("member": {"disk": {"profile": "ssd", "sync_max": "1us"}})"), R"(bad.json:3: /member/disk/sync_max: sync_min (800us) is above sync_max (1us))"},
    {"OverrideRefused", In(R"("member_overrides": {"e2": {"election_timeout": "100ms"}})"), R"(bad.json:3: /member_overrides/e2/election_timeout: etcd refuses an election timeout (100ms) below 5 heartbeat intervals (100ms))"},
    {"MetricsForPeers", In(R"("member": {"metrics_port": 2380})"), R"(bad.json:3: /member/metrics_port: the member already listens for peer traffic on port 2380: expected another port)"},
    {"MetricsForClients", In(R"("member": {"client_port": 2381})"), R"(bad.json:3: /member/metrics_port: the member already listens for clients on port 2381: expected another port)"},
    // Prometheus
    {"ScrapeTimeoutAboveInterval", In(R"("prometheus": {"scrape_interval": "5s"})"), R"(bad.json:3: /prometheus/scrape_timeout: must not exceed the scrape interval (5s), found 10s)"},
    {"PrometheusNodeName", In(R"("prometheus": {"node": "-"})"), R"(bad.json:3: /prometheus/node: expected a node name of up to 253 letters, digits, "-", "_", "." and ":", found "-")"},
    {"PrometheusAlone", R"({
  "topology": {"members": 1},
  "prometheus": {"node": "prom"},
  "links": {"api-e1": {"rtt": "1ms"}}
})", R"(bad.json:4: /links: no route between api and prom: connect them with a link, directly or through other nodes, or set default_link)"},
    // proxy and client
    {"UnknownTarget", In(R"("proxy": {"targets": ["e1", "e9"]})"), R"(bad.json:3: /proxy/targets/1: unknown member "e9": did you mean "e1"? Known: e1, e2, e3)"},
    {"ReleaseTwice", In(R"("kubernetes": {"releases": ["a", "b", "a"]})"), R"(bad.json:3: /kubernetes/releases/2: release "a" is given twice)"},
    {"ParametersOfNoProfile", In(R"("kubernetes": {"parameters": {"load_time": "1s"}})"), R"(bad.json:3: /kubernetes/parameters: parameters belong to a profile, and there is none)"},
    {"NoSuchProfile", In(R"("kubernetes": {"profile": "no-such.json"})"), R"(bad.json:3: /kubernetes/profile: expected a profile file, found none at "no-such.json")"},
    {"UnknownResourceLock", In(R"("kubernetes": {"resource_lock": "lease"})"), R"(bad.json:3: /kubernetes/resource_lock: unknown value "lease": did you mean "leases"? Known: endpointsleases, leases, none)"},
    {"NegativeNodes", In(R"("kubernetes": {"nodes": -1})"), R"(bad.json:3: /kubernetes/nodes: expected a whole number of at least 0, found the number -1)"},
    {"TargetTwice", In(R"("proxy": {"targets": ["e1", "e2", "e1"]})"), R"(bad.json:3: /proxy/targets/2: target e1 is given twice)"},
    {"OtherTargetPort", In(R"("proxy": {"target_port": 2380})"), R"(bad.json:3: /proxy/target_port: member e1 listens for clients on port 2379 (its client_port), found 2380)"},
    {"TargetPortOfSomeMembers", In(R"("proxy": {}, "member_overrides": {"e2": {"client_port": 4001}})"), R"(bad.json:3: /proxy/target_port: member e2 listens for clients on port 4001 (its client_port), found 2379)"},
    {"ClientPortOfPeers", In(R"("member_overrides": {"e2": {"client_port": 2380}})"), R"(bad.json:3: /member_overrides/e2/client_port: members listen for peer traffic on port 2380: expected another port)"},
    {"ListenPortOfOtherClientPort", In(R"("member": {"client_port": 4001}, "proxy": {"listen_address": "e1", "target_port": 4001, "listen_port": 4001})"), R"(bad.json:3: /proxy/listen_port: member e1 already listens on port 4001 of the same node: expected another port)"},
    {"UnknownListenAddress", In(R"("proxy": {"listen_address": "localhots"})"), R"(bad.json:3: /proxy/listen_address: unknown node "localhots": did you mean "localhost"? Known: localhost)"},
    {"ListenPortOfMember", In(R"("proxy": {"listen_address": "e1", "listen_port": 2379})"), R"(bad.json:3: /proxy/listen_port: member e1 already listens on port 2379 of the same node: expected another port)"},
    {"ListenPortWhenStacked", In(R"("topology": {"type": "stacked"}, "proxy": {"listen_port": 2379})"), R"(bad.json:3: /proxy/listen_port: member e1 already listens on port 2379 of the same node: expected another port)"},
    {"PinnedTargetNotThere", In(R"("proxy": {"targets": ["e1"], "target_policy": "pinned", "pinned_target": "e2"})"), R"(bad.json:3: /proxy/pinned_target: unknown target "e2": did you mean "e1"? Known: e1)"},
    {"PinnedTargetNotPinned", In(R"("proxy": {"pinned_target": "e2"})"), R"(bad.json:3: /proxy/pinned_target: has no effect with target_policy "leader": expected "pinned" there)"},
    {"PinnedEndpointNotThere", In(R"("client": {"balancer": "pinned", "pinned_endpoint": "e5"})"), R"(bad.json:3: /client/pinned_endpoint: unknown member "e5": did you mean "e1"? Known: e1, e2, e3)"},
    {"PinnedEndpointNotPinned", In(R"("client": {"pinned_endpoint": "e1"})"), R"(bad.json:3: /client/pinned_endpoint: has no effect with balancer "round-robin": expected "pinned" there)"},
    {"PinnedEndpointBehindProxy", In(R"("proxy": {}, "client": {"balancer": "pinned", "pinned_endpoint": "e1"})"), R"(bad.json:3: /client/pinned_endpoint: this setting cannot apply: the only endpoint is the proxy)"},
    {"LookWithoutPause", In(R"("client": {"balancer": "leader-aware", "leader_interval": "0s"})"), R"(bad.json:3: /client/leader_interval: expected at least 1ms, found "0s")"},
    {"LookOfAnotherBalancer", In(R"("client": {"balancer": "nearest", "leader_interval": "1s"})"), R"(bad.json:3: /client/leader_interval: has no effect with balancer "nearest": expected "leader-aware" there)"},
    {"LocalWhenExternal", In(R"("client": {"endpoints": "local"})"), R"(bad.json:3: /client/endpoints: "local" needs a member on each client's node, as in topology "stacked", but api has none)"},
    {"ProxyWithoutProxy", In(R"("client": {"endpoints": "proxy"})"), R"(bad.json:3: /client/endpoints: "proxy" needs a proxy: the scenario has none)"},
    // workload, and the rest
    {"NoWeight", In(R"("workload": {"put": 0})"), R"(bad.json:3: /workload: all weights are zero: expected at least one of put, linearizable_range, serializable_range, delete_range, txn above zero)"},
    {"NegativeWeight", In(R"("workload": {"put": -1})"), R"(bad.json:3: /workload/put: expected at least 0, found the number -1)"},
    {"ZeroCount", In(R"("workload": {"count": 0})"), R"(bad.json:3: /workload/count: expected at least 1, found the number 0)"},
    {"RateAndConcurrency", In(R"("workload": {"rate": "100/s", "concurrency": 4})"), R"(bad.json:3: /workload/concurrency: cannot be combined with a rate, because an open-loop workload does not wait for responses: remove one of them (--set workload.concurrency=1 resets this one))"},
    {"KeyTooShort", In(R"("workload": {"keys": 1000, "key_size": "2B"})"), R"(bad.json:3: /workload/key_size: 1000 distinct keys need at least 4B each, found 2B)"},
    {"ValueTooLarge", In(R"("workload": {"value_size": "2MiB"})"), R"(bad.json:3: /workload/value_size: expected at most 1.5MiB, found "2MiB")"},
    {"RequestTooLarge", In(R"("workload": {"value_size": "1.5MiB"})"), R"(bad.json:3: /workload/value_size: a put of 1.5MiB takes up to 1572928 bytes with its key, and etcd refuses requests above 1572864 (1.5 MiB))"},
    // A put of these sizes takes 1499144 bytes; with comparison, range and envelopes: + 3 * 65536 - 65536 + 58.
    {"TxnTooLarge", In(R"("workload": {"txn": 1, "value_size": "1400KiB", "key_size": "64KiB"})"), R"(bad.json:3: /workload/value_size: a txn of 1400KiB takes up to 1630274 bytes with its key, and etcd refuses requests above 1572864 (1.5 MiB))"},
    {"BadName", In(R"("name": "a/b")"), R"(bad.json:3: /name: expected a name without slashes and control characters, not "." or "..", found "a/b")"},
    {"NameOfThisDirectory", In(R"("name": ".")"), R"(bad.json:3: /name: expected a name without slashes and control characters, not "." or "..", found ".")"},
    {"NameOfTheDirectoryAbove", In(R"("name": "..")"), R"(bad.json:3: /name: expected a name without slashes and control characters, not "." or "..", found "..")"},
    // faults
    {"FaultsAsObject", In(R"("faults": {"type": "crash"})"), R"(bad.json:3: /faults: expected a list of objects [{...}], found an object)"},
    {"FaultAsText", In(R"("faults": ["crash"])"), R"(bad.json:3: /faults/0: expected an object {...}, found "crash")"},
    {"FaultWithoutType", In(R"("faults": [{"at": "1s", "target": "e1"}])"), R"(bad.json:3: /faults/0: a fault needs a type: expected one of )" + Registered("fault")},
    {"UnknownFault", In(R"("faults": [{"type": "crsh", "target": "e1"}])"), R"(bad.json:3: /faults/0/type: unknown fault "crsh": did you mean "crash"? Known: )" + Registered("fault")},
    {"UnknownFaultKey", In(R"("faults": [{"type": "crash", "target": "e1", "untill": "1s"}])"), R"(bad.json:3: /faults/0/untill: unknown key "untill". Known: at, since, type, for, target)"},
    {"FaultKeyOfAnotherType", In(R"("faults": [{"type": "crash", "target": "e1", "delay": "1s"}])"), R"(bad.json:3: /faults/0/delay: a fault of type "crash" takes no delay: it takes at, since, type, for, target)"},
    {"FaultKeyOfAnotherTypeWithNull", In(R"("faults": [{"type": "crash", "target": "e1", "link": null}])"), R"(bad.json:3: /faults/0/link: a fault of type "crash" takes no link: it takes at, since, type, for, target)"},
    {"MoveLeaderWithFor", In(R"("faults": [{"type": "move-leader", "target": "e1", "for": "1s"}])"), R"(bad.json:3: /faults/0/for: a fault of type "move-leader" takes no for: it takes at, since, type, target)"},
    {"RestartWithFor", In(R"("faults": [{"type": "restart", "target": "e1", "for": "1s"}])"), R"(bad.json:3: /faults/0/for: a fault of type "restart" takes no for: it takes at, since, type, target)"},
    {"CrashOfNobody", In(R"("faults": [{"type": "crash", "at": "1s"}])"), R"(bad.json:3: /faults/0: a fault of type "crash" needs a value for "target")"},
    {"FaultBeforeTheBegin", In(R"("faults": [{"type": "crash", "target": "e1", "at": "-1s"}])"), R"(bad.json:3: /faults/0/at: "-1s" is negative: a duration starts at zero)"},
    {"FaultForNoTime", In(R"("faults": [{"type": "crash", "target": "e1", "for": "0s"}])"), R"(bad.json:3: /faults/0/for: expected at least 1ns, found "0s")"},
    {"FaultOfUnknownMember", In(R"("faults": [{"type": "crash", "target": "e1"}, {"type": "pause", "target": "e9"}])"), R"(bad.json:3: /faults/1/target: unknown target "e9": did you mean "e1"? Known: e1, e2, e3, leader)"},
    {"FaultOfApiServer", In(R"("faults": [{"type": "crash", "target": "api"}])"), R"(bad.json:3: /faults/0/target: unknown target "api". Known: e1, e2, e3, leader)"},
    {"ProxyFaultWithoutProxy", In(R"("faults": [{"type": "crash", "target": "proxy"}])"), R"(bad.json:3: /faults/0/target: "proxy" needs a proxy: the scenario has none)"},
    {"FaultOfUnknownProxy", In(R"("proxy": {}, "faults": [{"type": "crash", "target": "proxy@apo"}])"), R"(bad.json:3: /faults/0/target: unknown target "proxy@apo": did you mean "proxy@api"? Known: e1, e2, e3, leader, proxy, proxy@api)"},
    {"PauseOfProxy", In(R"("proxy": {}, "faults": [{"type": "pause", "target": "proxy"}])"), R"(bad.json:3: /faults/0/target: a fault of type "pause" can only target members, found "proxy")"},
    {"MoveLeaderToLeader", In(R"("faults": [{"type": "move-leader", "target": "leader"}])"), R"(bad.json:3: /faults/0/target: expected the name of the new leader, found "leader")"},
    {"FaultOfUnknownLink", R"({
  "links": {"api-e1": {"rtt": "1ms"}, "e1-e2": {"rtt": "1ms"}, "e2-e3": {"rtt": "1ms"}},
  "faults": [{"type": "link-down", "link": "e1-e3"}]
})", R"(bad.json:3: /faults/0/link: unknown link "e1-e3": did you mean "e1-e2"? Known: api-e1, e1-e2, e2-e3)"},
    {"FaultOfUnknownDirection", R"({
  "links": {"api-e1": {"rtt": "1ms"}, "e1-e2": {"rtt": "1ms"}, "e2-e3": {"rtt": "1ms"}},
  "faults": [{"type": "link-down", "link": "e1->e3"}]
})", R"(bad.json:3: /faults/0/link: unknown link "e1->e3": did you mean "e1->e2"? Known: api->e1, e1->api, e1->e2, e2->e1, e2->e3, e3->e2)"},
    {"LinkChangeOfNothing", In(R"("faults": [{"type": "link-change", "link": "e1-e2"}])"), R"(bad.json:3: /faults/0: a fault of type "link-change" needs at least one of delay, jitter, loss and rate)"},
    {"LinkChangeWithoutUnit", In(R"("faults": [{"type": "link-change", "link": "e1-e2", "delay": 5}])"), R"(bad.json:3: /faults/0/delay: 5 has no unit: add one of ns, us, ms, s, m, h)"},
    {"SlowDiskOfNoSlowness", In(R"("faults": [{"type": "slow-disk", "target": "e1"}])"), R"(bad.json:3: /faults/0: a fault of type "slow-disk" needs a factor or a latency)"},
    {"SlowDiskThatIsFast", In(R"("faults": [{"type": "slow-disk", "target": "e1", "factor": 0.5}])"), R"(bad.json:3: /faults/0/factor: expected at least 1, found the number 0.5)"},
    {"ClockThatStands", In(R"("faults": [{"type": "clock-drift", "target": "e1", "clock_rate": 0}])"), R"(bad.json:3: /faults/0/clock_rate: expected at least 0.01, found the number 0)"},
    {"PartitionOfNobody", In(R"("faults": [{"type": "partition", "groups": []}])"), R"(bad.json:3: /faults/0: a fault of type "partition" needs a value for "groups")"},
    {"PartitionAsText", In(R"("faults": [{"type": "partition", "groups": "e1"}])"), R"(bad.json:3: /faults/0/groups: expected lists of nodes, as in [["a"], ["b", "c"]], found "e1")"},
    {"PartitionOfANumber", In(R"("faults": [{"type": "partition", "groups": [1]}])"), R"(bad.json:3: /faults/0/groups/0: expected a list of names, found the number 1)"},
    {"EmptyGroup", In(R"("faults": [{"type": "partition", "groups": [["e1"], []]}])"), R"(bad.json:3: /faults/0/groups/1: expected at least one node, found none)"},
    {"UnknownNodeInGroup", In(R"("faults": [{"type": "partition", "groups": [["e1"], ["e2", "e7"]]}])"), R"(bad.json:3: /faults/0/groups/1/1: unknown node "e7": did you mean "e1"? Known: api, e1, e2, e3)"},
    {"GroupsOverlap", In(R"("faults": [{"type": "partition", "groups": [["e1"], ["e2", "e1"]]}])"), R"(bad.json:3: /faults/0/groups/1/1: node e1 is given twice)"},
    {"OneGroupOfAll", In(R"("faults": [{"type": "partition", "groups": [["e1", "e2", "e3", "api"]]}])"), R"(bad.json:3: /faults/0/groups: the only group contains all nodes, so there is nothing to partition it from)"},
    // members that join
    {"JoiningFromTheStart", In(R"("topology": {"members": 3, "joining": ["e2"]})"), R"(bad.json:3: /topology/joining/0: member e2 is in the cluster from the start)"},
    {"JoiningTwice", In(R"("topology": {"members": 3, "joining": ["e4", "e4"]})"), R"(bad.json:3: /topology/joining/1: member e4 is given twice)"},
    {"JoiningLeads", In(R"("topology": {"joining": ["e4"]}, "leader": "e4")"), R"(bad.json:3: /leader: unknown member "e4": did you mean "e1"? Known: e1, e2, e3)"},
    {"AddOfAMember", In(R"("topology": {"joining": ["e4"]}, "faults": [{"type": "add-member", "target": "e1"}])"), R"(bad.json:3: /faults/0/target: e1 is a member from the start)"},
    {"AddWhereNobodyJoins", In(R"("faults": [{"type": "add-member", "target": "e4"}])"), R"(bad.json:3: /faults/0/target: no member can be added: topology.joining is empty)"},
    {"RestartOfAMember", In(R"("faults": [{"type": "restart-api-server", "target": "e1"}])"), R"(bad.json:3: /faults/0/target: unknown API server "e1". Known: api)"},
    {"RestartWithUnknownMember", In(R"("topology": {"joining": ["e4"]}, "faults": [{"type": "restart-api-server", "endpoints": ["e4", "e5"]}])"), R"(bad.json:3: /faults/0/endpoints/1: unknown member "e5": did you mean "e1"? Known: e1, e2, e3, e4)"},
    {"RestartWithoutThePinnedMember", In(R"("client": {"balancer": "pinned", "pinned_endpoint": "e1"}, "faults": [{"type": "restart-api-server", "endpoints": ["e2"]}])"), R"(bad.json:3: /faults/0/endpoints: client.pinned_endpoint is e1: expected it among the endpoints)"},
    {"AddOfNobody", In(R"("topology": {"joining": ["e4"]}, "faults": [{"type": "add-member", "target": "e5"}])"), R"(bad.json:3: /faults/0/target: unknown target "e5": did you mean "e4"? Known: e4)"},
    {"AddAfterRemoval", In(R"("topology": {"joining": ["e4"]}, "faults": [{"type": "add-member", "target": "e4"}, {"type": "remove-member", "target": "e4", "at": "1s"}, {"type": "add-member", "target": "e4", "at": "2s"}])"), R"(bad.json:3: /faults/2/target: e4 has been permanently removed at this time: expected another member)"},
    {"LossWithoutSites", In(R"("faults": [{"type": "site-loss", "target": "fra"}])"), R"(bad.json:3: /faults/0/target: there are no sites: define them in topology.sites, or name a node)"},
    {"LossOfUnknownSite", In(R"("topology": {"sites": {"fra": ["e1"]}}, "faults": [{"type": "site-loss", "target": "fro"}])"), R"(bad.json:3: /faults/0/target: unknown site "fro": did you mean "fra"? Known: fra)"},
    {"LossOfEmptySite", In(R"("topology": {"sites": {"fra": []}}, "faults": [{"type": "site-loss", "target": "fra"}])"), R"(bad.json:3: /faults/0/target: there is no node in site fra)"},
    {"PartitionOfSiteAndItsNode", In(R"("topology": {"sites": {"fra": ["e1"]}}, "faults": [{"type": "partition", "groups": ["fra", "e1"]}])"), R"(bad.json:3: /faults/0/groups/1/0: node e1 is given twice)"},
    {"PromoteBeforeAdd", In(R"("topology": {"joining": ["e4"]}, "faults": [{"type": "promote-member", "target": "e4", "at": "1s"}, {"type": "add-member", "target": "e4", "learner": true, "at": "2s"}])"), R"(bad.json:3: /faults/0/target: e4 has not been added at this time: expected a member that has been added as a learner)"},
    {"PromoteOfAVoter", In(R"("topology": {"joining": ["e4"]}, "faults": [{"type": "add-member", "target": "e4"}, {"type": "promote-member", "target": "e4", "at": "2s"}])"), R"(bad.json:3: /faults/1/target: e4 is a voter at this time: expected a member that has been added as a learner)"},
    {"RemoveTwice", In(R"("faults": [{"type": "remove-member", "target": "e1"}, {"type": "remove-member", "target": "e1", "at": "1s"}])"), R"(bad.json:3: /faults/1/target: e1 has already been removed at this time)"},
    {"RemoveOfTheLast", In(R"("faults": [{"type": "remove-member", "target": "e1"}, {"type": "remove-member", "target": "e2", "at": "1s"}, {"type": "remove-member", "target": "e3", "at": "2s"}])"), R"(bad.json:3: /faults/2/target: e3 is the last voting member at this time and cannot be removed)"},
    {"RemoveOfTheLeader", In(R"("faults": [{"type": "remove-member", "target": "leader"}])"), R"(bad.json:3: /faults/0/target: expected the name of the member to remove, found "leader")"},
    {"LearnerOfAnotherType", In(R"("faults": [{"type": "remove-member", "target": "e1", "learner": true}])"), R"(bad.json:3: /faults/0/learner: a fault of type "remove-member" takes no learner: it takes at, since, type, for, target)"},
    {"RandomChangesThatKeepTheQuorum", In(R"("topology": {"joining": ["e4"]}, "random_faults": {"types": ["add-member"], "keep_quorum": true})"), R"(bad.json:3: /random_faults/types/0: keep_quorum needs a fixed membership: expected no "add-member" with keep_quorum)"},
    {"MemberCalledLeader", In(R"("topology": {"members": ["leader", "e2", "e3"]})"), R"(bad.json:3: /topology/members/0: a member cannot be named "leader": this name is reserved as a fault target)"},
    {"UnknownRandomFault", In(R"("random_faults": {"types": ["crash", "pauze"]})"), R"(bad.json:3: /random_faults/types/1: unknown fault "pauze": did you mean "pause"? Known: )" + Registered("fault")},
    {"RandomFaultTwice", In(R"("random_faults": {"types": ["crash", "crash"]})"), R"(bad.json:3: /random_faults/types/1: type crash is given twice)"},
    {"RandomFaultsForMinAboveMax", In(R"("random_faults": {"for_min": "9s"})"), R"(bad.json:3: /random_faults/for_min: for_min (9s) is above for_max (5s))"},
    {"RandomFaultsUntilBeforeFrom", In(R"("random_faults": {"from": "60s"})"), R"(bad.json:3: /random_faults/until: until (1m) is not after from (1m))"},
    {"RandomFaultsTooOften", In(R"("random_faults": {"every": "1ms", "until": "1h"})"), R"(bad.json:3: /random_faults/every: this would inject more than 100000 faults: expected a longer interval)"},
    {"RandomPartitionOfOne", In(R"("topology": {"members": 1}, "random_faults": {"types": ["partition"]})"), R"(bad.json:3: /random_faults/types/0: a fault of type "partition" has no possible target in this scenario)"},
    {"ExtendsNothing", In(R"("extends": 7)"), R"(bad.json:3: /extends: expected a file path or the name of a built-in scenario, found the number 7)"},
}; }
// clang-format on

TEST(MalformedScenario, EachGetsItsOneClearMessage)
{
    for (const auto& [what, text, message] : MalformedTexts())
    {
        EXPECT_EQ(MessageOf(text), message) << what;
    }
}

TEST(MalformedScenario, EveryMessageIsOneLineWithItsPlaceAndIsSaidForOneReason)
{
    std::set<std::string> names;
    for (const auto& [what, text, message] : MalformedTexts())
    {
        const auto said = MessageOf(text);
        EXPECT_TRUE(said.starts_with("bad.json:")) << what;
        EXPECT_EQ(said.find('\n'), std::string::npos) << what;
        EXPECT_TRUE(names.insert(what).second) << what;
    }
    EXPECT_GE(MalformedTexts().size(), 45U);
}

TEST(MalformedScenario, TrailingCommasAreAllowedAndStringsKeepTheirs)
{
    const auto scenario = ReadScenarioText(In(R"("description": "a \",] b,} // c\\",
  "topology": {"members": ["a", "b", "c", /* , "d" */ ], // ]
  },)"),
                                           "commas.json");
    EXPECT_EQ(scenario.description, R"(a ",] b,} // c\)");
    EXPECT_EQ(scenario.topology.members.size(), 3U);
}

TEST(MalformedScenario, TheSoundOneIsSound)
{
    EXPECT_EQ(MessageOf(In("\"seed\": 1")), "(none)"); // else the table would prove little
}

// Whatever bytes come, the answer is a scenario or a InputError: each prefix, and each byte
// replaced.
TEST(MalformedScenario, NoDamageLeadsToAnythingElse)
{
    const auto sound =
        In(R"("topology": {"members": ["e1", "e2", "e3"]}, "leader": "e2", /* \u00e9 */
  "member": {"disk": {"profile": "hdd", "sync_max": "1.5s"}, "pre_vote": true, "version": "3.5"},
  "links": {"e1-e2": {"delay": "0.25ms", "loss": "0.1%", "queue": "10p"}}, "seed": 12, // \n
  "workload": {"put": 0.5, "rate": "1.5/s", "value_size": "2KiB"}, "proxy": {"targets": ["e1"]},
  "faults": [{"type": "partition", "at": "1s", "groups": [["e1"], ["e2"]]}, {"type": "link-down", "link": "e1->e2"}])");
    ASSERT_EQ(MessageOf(sound), "(none)");
    std::size_t refused = 0;
    for (std::size_t i = 0; i < sound.size(); ++i)
    {
        if (i + 1 < sound.size()) // the last byte is a newline, which nobody misses
        {
            EXPECT_NE(MessageOf(sound.substr(0, i)), "(none)") << "the first " << i << " bytes";
        }
        for (const char c : {'"', '{', ']', ',', '-', '9', 'x', '\n', '\0', '\xff', '\\', '/'})
        {
            auto damaged = sound;
            damaged[i] = c;
            const auto message = MessageOf(damaged); // throws what is no InputError
            refused += message == "(none)" ? 0 : 1;
            EXPECT_EQ(message.find_first_of(std::string("\n\0", 2)), std::string::npos) << message;
        }
    }
    EXPECT_GT(refused, sound.size());
}

} // namespace

} // namespace etcdlab
