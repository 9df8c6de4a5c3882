// SPDX-License-Identifier: GPL-2.0-only
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { test } from "node:test";
import { differencesOf } from "../../../../analysis/app/web/explore/compare/pair/differences";
import { pointOf } from "../../../../analysis/app/web/explore/compare/vary/curves";
import { curvesCsv, shellWord } from "../../../../analysis/app/web/explore/compare/vary/exports";
import { quantityOf, stopsOf } from "../../../../analysis/app/web/explore/compare/vary/range";
import { lengthsOf } from "../../../../analysis/app/web/explore/compare/vary/sweep";
import { sweepHeadline } from "../../../../analysis/app/web/explore/compare/vary/wording";

const STOPS = [0, 100, 200, 300];
const RANGE = { setting: { name: "RTT", path: "rtt" }, metric: "mean_ms", unit: "ms", stops: STOPS, values: STOPS };

/** For each stop, the latencies of its seeds. An object is a run as it is. */
const curve = (...stops) =>
  stops.map((seeds, i) => {
    const runs = [seeds].flat().map((run) => (typeof run === "number" ? { metrics: { mean_ms: run } } : run));
    return pointOf(STOPS[i], runs, "mean_ms");
  });
const headline = (A, B) => sweepHeadline(RANGE, { A, B }, { sentence: "Found.", why: "" }).join(" ");

test("numbers as people type them", () => {
  const typed = { "0,5": 0.5, " 1,000 ": 1000, "1 500ms": 1500, "1.5 s": 1500, "200us": 0.2, ".5": 0.5, "0,250": 0.25 };
  for (const [text, value] of Object.entries(typed)) assert.equal(quantityOf(text)?.[0], value, text);
  for (const text of ["", "-1", "1.2.3", "ms", "1-5"]) assert.equal(quantityOf(text), undefined, text);
});

test("a range has both ends and round values between them", () => {
  assert.deepEqual(stopsOf(1, 500, 10, false), [1, 50, 100, 150, 200, 250, 300, 350, 400, 450, 500]);
  assert.deepEqual(stopsOf(0.2, 0.6, 4, false), [0.2, 0.3, 0.4, 0.5, 0.6]);
  assert.deepEqual(stopsOf(1, 4, 20, true), [1, 2, 3, 4]);
  assert.equal(stopsOf(1, 500, 20, false).length, 21);
});

test("a value is not used where its requests or runs fail", () => {
  for (const run of [
    { metrics: { mean_ms: 10 }, troubles: { mean_ms: "requests failed" } },
    { error: "the release failed" },
    { metrics: { mean_ms: 10 }, is_burst: true },
  ]) {
    const B = curve(60, 60, 60, [10, run]);
    assert.deepEqual(
      B.map(({ trouble }) => Boolean(trouble)),
      [false, false, false, true],
    );
    assert.match(headline(curve(50, 50, 50, 50), B), /^Found. One value is marked with a cross/);
  }
});

test("a warning about a usable value is reported", () => {
  const drifting = { metrics: { mean_ms: 60 }, doubts: { mean_ms: "latency rose" } };
  assert.match(
    headline(curve(50, 50, 50, 50), curve(60, 60, 60, drifting)),
    /Some runs have a warning: latency rose.$/,
  );
});

test("the short run of the opening comparison is kept only while distances vary", () => {
  const setup = (count) => ({
    settings: Object.entries({ count, warmup: "6" }).map(([key, value]) => ({ path: `workload.${key}`, value })),
  });
  assert.deepEqual(lengthsOf(setup("60"), { path: "workload.rate" }), ["workload.count=auto", "workload.warmup=auto"]);
  assert.deepEqual(lengthsOf(setup("60"), { path: "links.api-e2.rtt" }), []);
  assert.deepEqual(lengthsOf(setup("500"), { path: "workload.rate" }), []);
});

test("a block that one side lacks is one difference", () => {
  const settings = (...pairs) => ({
    cluster: { nodes: [{}] },
    settings: pairs.map(([path, value]) => ({ path, name: path, value })),
  });
  const A = settings(["proxy", ""], ["member.disk", "ssd"], ["member.disk.sync_min", "1ms"], ["seed", "1"]);
  const B = settings(
    ["proxy", "yes"],
    ["proxy.nagle", "true"],
    ["member.disk", "hdd"],
    ["member.disk.sync_min", "8ms"],
    ["seed", "1"],
  );
  assert.deepEqual(
    differencesOf({ A, B }).map((row) => [row.path, row.A, row.B]),
    [
      ["proxy", "no", "yes"],
      ["member.disk", "ssd", "hdd"],
    ],
  );
});

test("names stay text in commands and in CSV", () => {
  for (const text of ["a b", "it's", "$(echo x)", "`echo x`;\n\\", "*", ""])
    assert.equal(execFileSync("sh", ["-c", `printf %s ${shellWord(text)}`], { encoding: "utf8" }), text);
  const csv = curvesCsv({ range: RANGE, curves: { A: curve([1, 3]) }, titles: { A: '=1+1,"x"' }, sides: ["A"] });
  assert.equal(csv.split("\n")[1], `A,"'=1+1,""x""",0,mean_ms,2,1,3,2,`);
});
