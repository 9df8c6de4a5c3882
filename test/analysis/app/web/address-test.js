// SPDX-License-Identifier: GPL-2.0-only
import assert from "node:assert/strict";
import { beforeEach, test } from "node:test";
import { keepInAddress } from "../../../../analysis/app/web/explore/link/address";
import { fromLink } from "../../../../analysis/app/web/explore/link/situation";

const PAGE = "file:///home/ann/etcdlab.html";

// The browser's history, whose entries have an address and a state.
let entries;
let at;
const go = (to) => {
  at = to;
  window.dispatchEvent(new Event("popstate"));
};
const visit = (address) => {
  entries.splice(at + 1, Infinity, { address, state: null });
  ++at;
  window.dispatchEvent(new Event("popstate"));
};
const inAddress = () => fromLink(location.hash.slice(1));
/** Waits as long as a busy machine takes, for what must become true. */
const until = async (condition) => {
  while (!(await condition())) await new Promise((later) => setTimeout(later, 1));
};

beforeEach(() => {
  entries = [{ address: PAGE, state: null }];
  at = 0;
  globalThis.window = new EventTarget();
  globalThis.location = {
    get href() {
      return entries[at].address;
    },
    get hash() {
      return new URL(entries[at].address).hash;
    },
  };
  globalThis.history = {
    get state() {
      return entries[at].state;
    },
    pushState: (state) => {
      entries.splice(at + 1, Infinity, { address: location.href, state: structuredClone(state) });
      ++at;
    },
    replaceState: (state, _, address = location.href) => {
      entries[at] = { address, state: structuredClone(state) };
    },
  };
});

const open = async () => {
  const shown = [];
  const address = keepInAddress((trouble) => shown.push([address.now().scenario, trouble]));
  await until(() => shown.length === 1);
  return { address, shown };
};

test("the start needs no address, and a moment no step for Undo", async () => {
  const { address, shown } = await open();
  assert.deepEqual(shown, [[undefined, undefined]]);
  assert.equal(location.href, PAGE);
  address.amend({ scenario: "start", at: 5 });
  assert.deepEqual(await fromLink((await address.link()).split("#")[1]), { scenario: "start", at: 5 });
  assert.equal(entries.length, 1);
  assert.equal(address.canGoBack(), false);
});

test("the address follows a change, and Back undoes each one, however quickly they came", async () => {
  const { address, shown } = await open();
  for (const scenario of ["1", "2", "3"]) address.become({ scenario, lab: "kept" });
  assert.equal(address.now().scenario, "3");
  address.become({ scenario: "3", lab: "kept" }); // no change, no step
  await until(async () => (await inAddress()).scenario === "3");
  assert.deepEqual(await inAddress(), { scenario: "3", lab: "kept" });
  for (const scenario of ["2", "1"]) {
    go(at - 1);
    await until(async () => (await inAddress()).scenario === scenario);
    assert.equal(address.now().scenario, scenario);
    assert.equal(address.canGoBack(), true);
  }
  go(at - 1);
  await until(() => shown.length === 4);
  assert.equal(location.href, PAGE);
  assert.deepEqual(
    shown.map(([scenario]) => scenario),
    [undefined, "2", "1", undefined],
  );
});

test("a link opens in an open page; a damaged one shows the start and says so", async () => {
  const { address, shown } = await open();
  visit(`${PAGE}#${encodeURIComponent('{"seed": 2}')}`);
  await until(() => shown.length === 2);
  assert.deepEqual(address.now(), { scenario: '{"seed": 2}' });
  visit(`${PAGE}#1abc`);
  await until(() => shown.length === 3);
  assert.equal(shown.at(-1)[0], undefined);
  assert.match(shown.at(-1)[1], /damaged/);
});

test("a change is not undone by a link that is still being read", async () => {
  const { address } = await open();
  visit(`${PAGE}#${encodeURIComponent("{}")}`);
  address.become({ scenario: "newer" });
  await until(async () => (await inAddress()).scenario === "newer");
  assert.equal(address.now().scenario, "newer");
});
