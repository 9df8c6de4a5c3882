// SPDX-License-Identifier: GPL-2.0-only
import assert from "node:assert/strict";
import { deflateSync } from "node:zlib";
import { test } from "node:test";
import { fromLink, toLink } from "../../../../analysis/app/web/explore/link/link";

// The same numbers at every run (a linear congruential generator, Numerical Recipes' constants).
let state = 1;
const random = (below) => {
  state = (state * 1664525 + 1013904223) % 2 ** 32;
  return Math.floor((state / 2 ** 32) * below);
};
const LETTERS = [
  "a",
  "}",
  '"',
  "\\",
  "\n",
  "\t",
  " ",
  "\0",
  "<",
  "%",
  "#",
  "é",
  "ß",
  "中",
  "\u2028",
  "👩‍🔬",
  "🇨🇭",
  "e\u0301",
  "\ud83d",
];
const text = (length) => Array.from({ length }, () => LETTERS[random(LETTERS.length)]).join("");

test("any situation comes back whole", async () => {
  for (let run = 0; run < 50; ++run) {
    const places = Object.fromEntries(
      Array.from({ length: random(8) }, () => [text(random(5)), { x: random(900) - 50, y: random(1e6) / 1e3 }]),
    );
    const situation = {
      scenario: text(random(500)),
      places,
      lab: text(random(9)),
      [`of 2030 ${text(3)}`]: [null, text(4), { deep: run }],
    };
    const link = await toLink(situation);
    assert.match(link, /^1[\w-]+$/); // what no chat changes
    assert.deepEqual(await fromLink(link), situation);
  }
});

test("a large scenario comes back whole", async () => {
  const scenario = text(100_000);
  assert.equal((await fromLink(await toLink({ scenario }))).scenario, scenario);
});

test("links of 0.4.0 open, also if a chat has decoded them", async () => {
  for (const scenario of ['{\n  "seed": 2\n}', '// Zürich\n{"seed": 2}', "/* 100 % */ {}", " {}"]) {
    assert.deepEqual(await fromLink(encodeURIComponent(scenario)), { scenario });
  }
  assert.deepEqual(await fromLink('{"seed":%202}'), { scenario: '{"seed": 2}' });
  assert.deepEqual(await fromLink("{%22description%22:%22100%%22}"), { scenario: '{"description":"100%"}' });
  const twice = encodeURIComponent(encodeURIComponent('{"description": "%41"}'));
  assert.deepEqual(await fromLink(twice), { scenario: '{"description": "%41"}' });
  assert.deepEqual(await fromLink(`${encodeURIComponent('{"seed": 2}')}).`), { scenario: '{"seed": 2}' });
  assert.deepEqual(await fromLink(""), {});
});

test("a link is what another program's zlib makes", async () => {
  const link = `1${deflateSync('{"scenario":"{}","more":1}').toString("base64url")}`;
  assert.deepEqual(await fromLink(link), { scenario: "{}", more: 1 });
});

test("what chats and mail programs do to a link does no harm", async () => {
  const situation = { scenario: '{"seed": 2}' };
  const link = await toLink(situation);
  const [begin, end] = [link.slice(0, 20), link.slice(20)];
  for (const seen of [
    `${link}.`,
    `${link})`,
    `${link}&utm_source=chat`,
    `${begin}\r\n${end}`,
    `${begin}%20${end}`,
    `${begin}%0A%3E%20${end}`,
    `${begin}%E2%80%8B${end}`,
    `${begin}%C2%AD${end}`,
    `%23${link}`,
    `${link}-`,
    `${link}_`,
    `${link}--_`,
    link.replaceAll("-", "%2D").replaceAll("_", "%5F"),
  ]) {
    assert.deepEqual(await fromLink(seen), situation, seen);
  }
});

test("a damaged link is noticed, wherever it is damaged", async () => {
  const link = await toLink({ scenario: '{"links": {"api-e1": {"rtt": "20ms"}}}' });
  for (let at = 1; at < link.length; ++at) {
    await assert.rejects(fromLink(link.slice(0, at)), /^Error: This link is incomplete or damaged/, `cut at ${at}`);
    const other = link[at] === "A" ? "q" : "A";
    // The last letter has bits that say nothing.
    if (at < link.length - 1)
      await assert.rejects(fromLink(link.slice(0, at) + other + link.slice(at + 1)), /damaged/, `changed at ${at}`);
  }
  for (const wrong of [
    "1",
    "9abc",
    "%",
    "#",
    "section-2",
    "%E4",
    `1${deflateSync('{"scenario":5}').toString("base64url")}`,
    `1${deflateSync("[1").toString("base64url")}`,
    `1${deflateSync('{"places":{"e1":{"x":"1"}}}').toString("base64url")}`,
  ]) {
    await assert.rejects(fromLink(wrong), /damaged/, wrong);
  }
});

test("people can write links to labs, stories and moments", async () => {
  assert.deepEqual(await fromLink("lab=02-forwarding"), { lab: "02-forwarding" });
  for (const at of ["5.25", "5,25", "5.25s", "5.25)."])
    assert.deepEqual(await fromLink(`story=partition&at=${at}`), { story: "partition", at: 5250 });
  for (const wrong of ["story=partition&at=soon", "at=-1", "lab=x&pinned=y"])
    await assert.rejects(fromLink(wrong), /damaged/);
});
