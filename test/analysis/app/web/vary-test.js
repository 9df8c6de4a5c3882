// SPDX-License-Identifier: GPL-2.0-only
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { test } from "node:test";
import { differencesOf } from "../../../../analysis/app/web/explore/compare/pair/differences";
import { crossoversOf, pointOf } from "../../../../analysis/app/web/explore/compare/vary/curves";
import { curvesCsv, shellWord } from "../../../../analysis/app/web/explore/compare/vary/exports";
import { quantityOf, stopsOf } from "../../../../analysis/app/web/explore/compare/vary/range";
import { lengthsOf } from "../../../../analysis/app/web/explore/compare/vary/sweep";
import { sweepHeadline } from "../../../../analysis/app/web/explore/compare/vary/wording";

const STOPS = [0, 100, 200, 300];
const RANGE = { setting: { name: "RTT", path: "rtt" }, metric: "mean_ms", unit: "ms", stops: STOPS, values: STOPS };
const METRIC = { name: "Mean latency", unit: "ms", wins: "is faster" };

/** For each stop, the latencies of its seeds. An object is a run as it is. */
const curve = (...stops) =>
  stops.map((seeds, i) => {
    const runs = [seeds].flat().map((run) => (typeof run === "number" ? { metrics: { mean_ms: run } } : run));
    return pointOf(STOPS[i], runs, "mean_ms");
  });
/** In place of the engine: a side wins where its whole band is lower. */
const judged = (A, B) => {
  const against = (own, other) => own.map((point, i) => ({ ...point, wins: point.high < other[i].low }));
  return { A: against(A, B), B: against(B, A) };
};
const headline = (A, B) =>
  sweepHeadline(RANGE, METRIC, judged(A, B ?? A), B && { A: "A", B: "B" })
    .join(" ")
    .replaceAll("\u00a0", " ");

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

test("two lines cross where they are equal", () => {
  // 100 + x/10 = x at 111.1
  const [A, B] = [curve(100, 110, 120, 130), curve(0, 100, 200, 300)];
  const [crossover, ...more] = crossoversOf(judged(A, B));
  assert.deepEqual(
    [crossover.x.toFixed(1), crossover.y.toFixed(1), crossover.before, more],
    ["111.1", "111.1", "B", []],
  );
  assert.match(headline(A, B), /^B is faster until the RTT reaches about 110 ms/);
});

test("noise is neither a crossover nor a trend", () => {
  const [A, B] = [curve([9, 11], [9, 12], [9, 11], [8, 11]), curve([10, 10], [10, 10], [10, 10.5], [10, 10])];
  assert.deepEqual(crossoversOf(judged(A, B)), []);
  assert.match(headline(A, B), /^There is no clear difference/);
  assert.match(headline(A), /does not clearly depend/);
});

test("a side does not win where its requests or runs fail", () => {
  const A = curve(50, 50, 50, 50);
  for (const run of [
    { metrics: { mean_ms: 10 }, troubles: { mean_ms: "requests failed" } },
    { error: "the release failed" },
    { metrics: { mean_ms: 10 }, is_burst: true },
  ]) {
    const B = curve(60, 60, 60, [10, run]);
    assert.deepEqual(crossoversOf(judged(A, B)), []);
    assert.match(headline(A, B), /^A is faster at all 3 values that can be compared. One value is marked with a cross/);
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

test("values that cannot be used do not count as equal", () => {
  const [A, failing] = [curve(50, 50, 50, 50), { metrics: { mean_ms: 90 }, troubles: { mean_ms: "requests failed" } }];
  assert.match(headline(A, curve(failing, failing, failing, failing)), /^Mean latency cannot be compared/);
  assert.match(headline(A, curve(50, failing, failing, failing)), /difference .* at the 1 of 4 values/);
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
