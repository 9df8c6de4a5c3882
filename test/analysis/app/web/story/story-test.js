// SPDX-License-Identifier: GPL-2.0-only
import assert from "node:assert/strict";
import { test } from "node:test";
import { LESSONS } from "../../../../../analysis/app/web/explore/lessons/lessons";
import { STORIES } from "../../../../../analysis/app/web/explore/lessons/stories";
import { actionsFor } from "../../../../../analysis/app/web/explore/map/actions";
import { distance, placesOf } from "../../../../../analysis/app/web/shared/map/places";
import { momentOf } from "../../../../../analysis/app/web/shared/run/members";
import { waysAt } from "../../../../../analysis/app/web/shared/run/run";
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
      [125, "Only the leader may accept a write. e1 passes it on to e2."],
      [275, "e2 writes it into its log, and sends a copy to every other member."],
      [435, "Now two of three are known to have it. That is a majority: the write is safe. e2 tells e1."],
      [585, "e1 answers the API server, which has waited 710 ms in all. It is all distance."],
    ],
  );
});

// What each story must tell, in this order, and what it must not.
const PLOTS = {
  write: [["e1 passes it on to e2", "That is a majority", "waited 710 ms"], /dead/],
  election: [
    [
      "e2 is dead",
      "PreVote changes no term",
      "begins term 3",
      "e3 has two of three",
      "a write takes 420 ms",
      "e2 starts again",
      "repaired",
    ],
    /split/,
  ],
  "split-vote": [["run out together", "nobody wins term 3", "new term: 4", "leads now, in term 4"], /PreVote/],
  "hand-over": [
    ["e2 is asked to hand over to e3", "at once, in term 3", "leads no longer", "a write takes 403 ms"],
    /timer|gets none/,
  ],
  partition: [
    [
      "e2 is cut off from e1 and e3, but not from the API server",
      "gives up leading",
      "its term stays 2",
      "reached again",
      "overwritten",
    ],
    /e2 has not heard[\s\S]*reached again/,
  ],
  "no-leader": [
    ["e2 still leads a majority", "One of three is no majority", "gives up", "e3 starts again", "leads now"],
    /timers of/,
  ],
  "slow-disk": [
    [
      "e1's disk is slow.*does not need it",
      "With the quick disk it was 710 ms",
      "e3's disk is slow.*every write waits longer",
    ],
    /timer/,
  ],
  "five-members": [["three of five are known", "four of five", "e2 is dead", "three of five votes"], /of three/],
  snapshot: [["e1 was away too long", "This snapshot takes the place"], /missed/],
  reads: [["sends a read", "Nothing is written", "waited 710 ms"], /copy/],
  proxy: [
    ["A proxy hands it to the leader, e2", "waited 240 ms", "With e3 as the leader, a write takes 270 ms"],
    /one member after the other/,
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
  assertTells(await runOf([set("client.balancer", "pinned")]), "It keeps to one member: e1");
  assertTells(
    await runOf([set("client.balancer", "leader-aware-responses"), set("workload.warmup", 3)]),
    "straight to the leader, e2",
  );
  assertTells(await runOf([], '{"extends": "stacked", "transport": "message"}'), "the member on its own machine");
});

test("a member that was cut off deposes the leader only without PreVote", async () => {
  const cut = { do: "cut-off", member: "e1", at: "2.8s", for: "5s" };
  assertTells(
    await runOf([set("member.version", "3.4"), cut]),
    "each further try raises its term",
    "e2 hears of term .*, which e1 began alone",
  );
  assert.doesNotMatch(textOf(await runOf([cut])), /hears of term|leads now/);
});

test("the headline is that of the moment", async () => {
  const run = await runOf([
    { do: "pause", member: "e1", at: "2.8s", for: "5s" },
    { do: "crash", member: "e2", at: "6s" },
  ]);
  assert.match(headline(run, 2799), /^A write takes 450 ms. That is typical/);
  assert.equal(
    headline(run, 2800),
    "A write takes 320 ms. That is through e2 and e3. Those that are sent to e1 wait, and may fail.",
  );
  assert.equal(headline(run, 6000), "Writes stop. It takes two of three members, and none reaches another.");
  assert.match(headline(run, 7800), /^Writes wait. Nobody leads. But e1 and e3 are a majority/);
});

test("a client that keeps to the old leader pays for it", async () => {
  const run = await runOf([set("client.balancer", "leader-aware"), { do: "move-leader", member: "e3", at: "5.6s" }]);
  assert.match(headline(run, 9000), /^A write takes 370 ms/); // 50 to e2, 160 to e3, 160 for a majority
});

test("a hand-over that can't succeed ends", async () => {
  const run = await runOf([
    { do: "cut-off", member: "e3", at: "2.8s" },
    { do: "move-leader", member: "e3", at: "3.9s" },
  ]);
  assertTells(run, "e3 has not taken over");
  assert.deepEqual(
    [4000, 5000].map((t) => headline(run, t).startsWith("Writes are refused")),
    [true, false],
  );
});

test("only who was away comes back", async () => {
  const away = (what, member) => ({ do: what, member, at: "2.8s", for: "5s" });
  assert.doesNotMatch(
    textOf(await runOf([away("pause", "e1"), { do: "crash", member: "e1", at: "4s" }])),
    /e1 goes on/,
  );
  assert.doesNotMatch(
    textOf(await runOf([away("cut-off", "e2")], '{"extends": "stacked", "transport": "message"}')),
    /e[13] has caught up/,
  );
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
        if (member && says.includes(" is dead")) assert.equal(member.up, false, where);
        if (says.includes("It leads now")) assert.equal(member.role, "leader", where);
      });
    }
  }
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
