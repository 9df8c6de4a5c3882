// SPDX-License-Identifier: GPL-2.0-only
// Links that the web apps of earlier releases made, each with what it held.
import assert from "node:assert/strict";
import { test } from "node:test";
import { rangeOf } from "../../../../analysis/app/web/explore/compare/vary/range";
import { fromLink, toLink } from "../../../../analysis/app/web/explore/link/link";
import links from "../../../releases/links.json";

for (const { release, link, situation } of links)
  test(`a link of ${release} with ${Object.keys(situation).join(", ")} opens whole`, async () => {
    assert.deepEqual(await fromLink(link), situation);
  });

test("a link of 0.7.0 to the opening comparison opens that, and not the visitor's own", async () => {
  assert.deepEqual(await fromLink(await toLink({ view: "compare" })), { example: "proxy" });
});

test("a link of 0.6.0 varies the RTT between the sites of the nodes that it names", async () => {
  const { compare } = await fromLink(links.find(({ release }) => release === "0.6.0").link);
  const rtt = (...ends) => ({ path: `links.${ends.join("-")}.rtt`, ends, quantity: "duration", value: "9ms" });
  const nodes = [
    { name: "api", site: "b" },
    { name: "e1", site: "c" },
  ];
  const setup = {
    settings: [rtt("a", "b"), rtt("b", "c")],
    metrics: { mean_ms: "Mean latency" },
    cluster: { nodes, links: [{ ends: ["api", "e1"] }] },
  };
  const { setting, stops } = rangeOf(compare.vary, { A: setup, B: setup });
  assert.deepEqual([setting.path, stops[0], stops.at(-1)], ["links.b-c.rtt", 1, 200]);
});
