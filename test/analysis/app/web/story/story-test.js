// SPDX-License-Identifier: GPL-2.0-only
import assert from "node:assert/strict";
import { test } from "node:test";
import { LESSONS } from "../../../../../analysis/app/web/explore/lessons/lessons";
import { STORIES } from "../../../../../analysis/app/web/explore/lessons/stories";
import { actionsFor } from "../../../../../analysis/app/web/explore/map/actions";
import { distance, placesOf } from "../../../../../analysis/app/web/shared/map/places";
import { shortNames } from "../../../../../analysis/app/web/shared/map/short-names";
import { momentOf } from "../../../../../analysis/app/web/shared/run/members";
import { outagesOf, waysAt, withoutCutOff } from "../../../../../analysis/app/web/shared/run/run";
import { withoutCommits } from "../../../../../analysis/app/web/shared/run/timeline";
import { headlineAt } from "../../../../../analysis/app/web/shared/story/headline";
import { storyOf } from "../../../../../analysis/app/web/shared/story/story";
import { plain, runOf, set } from "./program";

const textOf = (run) =>
  plain(
    storyOf(run)
      .map(({ says }) => says)
      .join("\n"),
  );
const headline = (run, t) => plain(headlineAt(run, t, "write", waysAt(run, t, "write")).join(" "));
const assertTells = (run, ...parts) => assert.match(textOf(run), new RegExp(parts.join("[^]*")));

test("the first write is told hop by hop, each at its time", async () => {
  const steps = storyOf(await runOf([])).slice(2, 6);
  // 125 ms to e1, 150 to e2, 160 to e3 and back, 150 to e1.
  assert.deepEqual(
    steps.map(({ t, says }) => [Math.round(t), plain(says)]),
    [
      [125, "Only the leader can append to the Raft log, so e1 forwards the write to e2."],
      [275, "e2 appends the write to its Raft log and replicates the entry to all followers."],
      [435, "A quorum (two of three members) has stored the entry, so the write is committed. e2 notifies e1."],
      [585, "e1 responds to the API server. The latency is 710 ms. All of it is network delay."],
    ],
  );
});

// What each story must tell, in this order, and what it must not.
const PLOTS = {
  write: [["e1 forwards the write to e2", "is committed", "latency is 710 ms"], /crashes/],
  election: [
    [
      "e2 crashes",
      "does not change the term",
      "starts term 3",
      "e3 has two of three",
      "write latency is 420 ms",
      "e2 restarts",
      "caught up",
    ],
    /split/,
  ],
  "split-vote": [
    ["expire together", "term 3 has no leader", "another election, in term 4", "leader of term 4"],
    /PreVote/,
  ],
  "hand-over": [
    ["e2 starts to transfer leadership to e3", "requests votes in term 3", "steps down", "write latency is 403 ms"],
    /expire|no votes/,
  ],
  partition: [
    [
      "e2 is isolated from e1 and e3, but not from the API server",
      "not heard from a quorum",
      "its term stays 2",
      "reached again",
      "overwritten",
    ],
    /e2 has not heard from e\d[\s\S]*reached again/,
  ],
  "no-leader": [
    [
      "e2 still has a quorum",
      "One of three members is not a quorum",
      "steps down",
      "e3 restarts",
      "becomes the leader",
    ],
    /timeouts of/,
  ],
  "slow-disk": [
    [
      "e1's disk becomes slow.*does not need it",
      "the latency was 710 ms",
      "e3's disk becomes slow.*every write takes longer",
    ],
    /timeout/,
  ],
  "five-members": [
    ["three of five members. has stored", "four of five", "e2 crashes", "three of five votes"],
    /of three/,
  ],
  snapshot: [["e1 is too far behind", "The snapshot replaces"], /missed/],
  reads: [["sends a read", "Nothing is written", "latency is 710 ms"], /replicates/],
  proxy: [
    [
      "A proxy relays it to the leader, e2",
      "latency is 240 ms",
      "With e3 as the leader, typical write latency is 270 ms",
    ],
    /round robin/,
  ],
};
for (const { name, changes } of STORIES) {
  test(`the story "${name}"`, async () => {
    const run = await runOf(changes);
    assertTells(run, ...PLOTS[name][0]);
    assert.doesNotMatch(textOf(run), PLOTS[name][1]);
  });
}

test("whom the API server asks follows from its balancer", async () => {
  assertTells(await runOf([set("client.balancer", "pinned")]), "always uses e1");
  assertTells(
    await runOf([set("client.balancer", "leader-aware-responses"), set("workload.warmup", 3)]),
    "directly to the leader, e2",
  );
  assertTells(await runOf([], '{"extends": "stacked", "transport": "message"}'), "the member on its own node");
});

test("a member that was cut off deposes the leader only without PreVote", async () => {
  const cut = { do: "cut-off", member: "e1", at: "2.8s", for: "5s" };
  assertTells(
    await runOf([set("member.version", "3.4"), cut]),
    "every attempt increases its term",
    "e2 learns of term .*, which e1 started alone",
  );
  assert.doesNotMatch(textOf(await runOf([cut])), /learns of term|becomes the leader/);
});

test("the headline is that of the moment", async () => {
  const run = await runOf([
    { do: "pause", member: "e1", at: "2.8s", for: "5s" },
    { do: "crash", member: "e2", at: "6s" },
  ]);
  assert.match(headline(run, 2799), /^Typical write latency is 450 ms/);
  assert.equal(
    headline(run, 2800),
    "Typical write latency is 320 ms. This applies to writes through e2 and e3. Those sent to e1 are delayed and may fail.",
  );
  assert.equal(
    headline(run, 6000),
    "Writes are unavailable. A quorum needs two of three members, but only one is working.",
  );
  assert.match(headline(run, 7800), /^Writes wait for a leader. There is no leader. e1 and e3 form a quorum/);
});

test("a latency that no request has confirmed is an estimate", async () => {
  const large = [set("transport", "message"), set("workload.value_size", "1MB")];
  const run = await runOf([...large, { do: "crash", member: "e1", at: "0.1s" }]);
  assert.match(headline(run, 0), /^Estimated write latency/);
  const proxied = await runOf([...large, { do: "proxy", where: "beside" }]);
  assert.match(headline(proxied, 0), /^Mean write latency/);
  assert.deepEqual(
    waysAt(proxied, 0, "write").map(({ estimated }) => estimated),
    [true, false, true],
  );
});

test("a client that keeps to the old leader pays for it", async () => {
  const run = await runOf([set("client.balancer", "leader-aware"), { do: "move-leader", member: "e3", at: "5.6s" }]);
  assert.match(headline(run, 9000), /^Typical write latency is 370 ms/); // 50 to e2, 160 to e3, 160 for a majority
});

test("a hand-over that can't succeed ends", async () => {
  const run = await runOf([
    { do: "cut-off", member: "e3", at: "2.8s" },
    { do: "move-leader", member: "e3", at: "3.9s" },
  ]);
  assertTells(run, "e3 has not taken over");
  assert.deepEqual(
    [4000, 5000].map((t) => headline(run, t).startsWith("Writes are rejected")),
    [true, false],
  );
});

test("only who was away comes back", async () => {
  const away = (what, member) => ({ do: what, member, at: "2.8s", for: "5s" });
  assert.doesNotMatch(
    textOf(await runOf([away("pause", "e1"), { do: "crash", member: "e1", at: "4s" }])),
    /e1 resumes/,
  );
  assert.doesNotMatch(
    textOf(await runOf([away("cut-off", "e2")], '{"extends": "stacked", "transport": "message"}')),
    /e[13] has caught up/,
  );
});

test("a member that cannot connect to the leader gets no requests", async () => {
  const run = await runOf([{ do: "round-trip", ends: ["e1", "e2"], rtt: "3000" }]);
  assert.match(headline(run, 0), /^Mean write latency is 3[12]\d ms/); // 21 writes that take 210 and 430 ms in turn
  assert.deepEqual(momentOf(run.lives, 0).get("e1").apart, ["e2"]);
});

test("outages are those of the results, on the clock of the faults", async () => {
  assert.deepEqual(outagesOf(await runOf([])), []);
  const run = await runOf([
    { do: "crash", member: "e2", at: "2.8s" },
    { do: "crash", member: "e1", at: "12s" },
  ]);
  assert.deepEqual(
    withoutCommits(run.timeline).map(({ from, reason, down_at_end }) => [from, reason, down_at_end]),
    [
      [2800, "election", false],
      [12000, "no-quorum", true],
    ],
  );
  assert.deepEqual(
    outagesOf(run).map(([from]) => Math.round(from)),
    [2800, 12000],
  );
});

const underFaults = (...faults) =>
  runOf([], JSON.stringify({ extends: "leader-crash", workload: { count: 200, arrivals: "even" }, faults }));

test("the headline follows the timelines, whatever caused an outage", async () => {
  const lossy = (...links) =>
    underFaults(...links.map((link) => ({ type: "link-change", link, loss: "100%", at: "1s", for: "2s" })));
  assert.match(headline(await lossy("e1-e2", "e1-e3", "e2-e3"), 1100), /^Writes are unavailable. A quorum needs/);
  assert.match(
    headline(await lossy("api-e1", "api-e2", "api-e3"), 1100),
    /e1 can commit, but no API server can reach it/,
  );
});

test("the latency for the others leaves out an API server that is cut off", async () => {
  const scenario = {
    topology: { type: "stacked" },
    default_link: { rtt: "20ms" },
    leader: "e1",
    member: { disk: "ideal", cpu: "ideal" },
    faults: [{ type: "crash", target: "e3", at: "1s", for: "10s" }],
  };
  const run = await runOf([], JSON.stringify(scenario));
  const [outage] = run.timeline.rows.find(({ node }) => node === "e3").periods;
  assert.ok(outage.to > 11100, "its API server reconnects after the restart");
  // One RTT at the leader, and two at the other follower.
  assert.match(headline(run, outage.to - 10), /e3 cannot reach the leader. For the others, \w+ write latency is 30/);
  const open = (t) => [...new Set(withoutCutOff(run, t, waysAt(run, t, "write")).map(({ client }) => client))];
  assert.deepEqual(open(outage.to - 10), ["e1", "e2"]);
  assert.deepEqual(open(outage.to + 10), ["e1", "e2", "e3"]);
});

test("a fault is told in the words that it declares", async () => {
  const run = await underFaults(
    { type: "defrag", target: "e2", at: "1s" },
    { type: "full-disk", target: "e3", at: "2s" },
  );
  assertTells(run, "e2 starts defragmentation", "e2 finishes", "e3's disk is full. e3 will crash on its next write.$");
  assert.doesNotMatch(headline(run, 1500), /defragmentation/);
});

test("Make leader sets the initial leader in a lab that grades it", async () => {
  const run = await runOf([]);
  const change = (name, mayChange) =>
    actionsFor(run, { name, member: true }, 500, {}, mayChange).find(([label]) => label === "Make leader")?.[2];
  assert.deepEqual(change("e3", ["leader"]), set("leader", "e3"));
  assert.equal(change("e2", ["leader"]), undefined);
  assert.equal(change("e3", ["links"]).do, "move-leader");
});

test("a change drops the name and the description that it does not set", async () => {
  const start = '{"extends": "baseline", "name": "three", "transport": "message"}';
  const labels = async (...changes) => {
    const { name, description } = JSON.parse((await runOf(changes, start)).scenario);
    return [name, description];
  };
  assert.equal((await labels())[0], "three");
  assert.deepEqual(await labels(set("leader", "e1")), [undefined, undefined]);
  assert.deepEqual(await labels(set("description", "mine"), set("leader", "e1")), [undefined, "mine"]);
});

test("shortened names stay different", () => {
  const short = (...names) => [...shortNames(names, 9).values()];
  assert.deepEqual(short("fra", "building-north-1", "building-north-2"), ["fra", "buil…th-1", "buil…th-2"]);
  assert.deepEqual(short("site-fra.example.org", "site-ams.example.org"), ["site-fra…", "site-ams…"]);
  assert.deepEqual(short("datacenter-1-building", "datacenter-2-building"), ["…1-build…", "…2-build…"]);
});

test("lessons are solved by their solutions, and not by what comes close", async () => {
  const strike = (what, member, at, lasts) => [{ do: what, member, at, for: lasts }];
  const tries = {
    "better-leader": [strike("move-leader", "e3", "2.6s"), [{ do: "round-trip", ends: ["api", "e1"], rtt: "20" }]],
    "dead-member": [strike("crash", "e1", "2.8s"), strike("crash", "e2", "2.8s")],
    "unheard-leader": [strike("cut-off", "e2", "3.8s", "5s"), strike("cut-off", "e1", "3.8s", "5s")],
    "longest-wait": [strike("crash", "e2", "3.4s"), strike("crash", "e2", "3.2s")],
  };
  for (const { name, goal } of LESSONS.filter((lesson) => lesson.goal)) {
    const runs = await Promise.all([...tries[name], []].map((changes) => runOf(changes)));
    assert.deepEqual(
      runs.map((run) => goal(run, 18000)),
      [true, false, false],
      name,
    );
  }
});

test("whatever menus offer can be done, and the story stays true", async () => {
  let seed = 1; // Numerical Recipes' linear congruential generator
  const pick = (all) => {
    seed = (seed * 1664525 + 1013904223) % 2 ** 32;
    return all[Math.floor((seed / 2 ** 32) * all.length)];
  };
  for (let world = 1; world <= 12; ++world) {
    let run = await runOf([set("seed", world), set("member.version", pick(["3.4", "3.6"]))]);
    for (let now = 700; now < 12000; now += 1900) {
      const [, , ...changes] = pick(
        run.cluster.nodes.flatMap((node) => actionsFor(run, node, now, placesOf(run.cluster))),
      );
      run = await runOf(changes, run.scenario);
      storyOf(run).forEach(({ t, says }, i, steps) => {
        const [where, member] = [`${says} at ${t} in ${run.scenario}`, momentOf(run.lives, t).get(says.split(" ")[0])];
        assert.doesNotMatch(`${says} ${headline(run, t)}`, /undefined|NaN|Infinity| {2}| [.,]|^ /, where);
        assert.ok(i === 0 || t > steps[i - 1].t, where);
        if (member && says.includes(" crashes.")) assert.equal(member.up, false, where);
        if (says.includes("becomes the leader")) assert.equal(member.role, "leader", where);
      });
    }
  }
});

test("nodes lose power and reboot in a cluster with workers", async () => {
  const scenario = {
    topology: { type: "stacked", sites: { fra: "e1", ams: "e2", lon: "e3" }, workers: { edge: 3 } },
    default_link: { rtt: "10ms" },
    transport: "message",
    kubernetes: { duration: "8s" },
    faults: [
      { at: "1s", type: "power-off", target: "e1", for: "2s" },
      { at: "5s", type: "reboot", target: "e2", for: "60s" },
    ],
  };
  const run = await runOf([], JSON.stringify(scenario));
  assertTells(run, "e1 loses power", "Power is restored at e1", "e2 begins a graceful reboot");
  const places = placesOf(run.cluster);
  const node = (name) => run.cluster.nodes.find((each) => each.name === name);
  const offers = (name, now) => actionsFor(run, node(name), now, places).map(([says]) => says);
  assert.ok(offers("e1", 2000).includes("Restore power") && offers("e2", 7900).includes("Restart"));
  assert.deepEqual([node("edge-workers").workers, offers("edge-workers", 0)], [3, []]);
  assert.ok(distance(places["edge-workers"], places.e1) > 0);
});

test("on the map a longer round trip is a longer link", async () => {
  const { cluster } = await runOf([]);
  const places = placesOf(cluster);
  const length = ({ ends: [a, b] }) => distance(places[a], places[b]);
  assert.deepEqual(
    cluster.links.sort((a, b) => length(a) - length(b)).map(({ rtt_ms }) => rtt_ms),
    [50, 110, 160, 160, 250, 300],
  );
});
