// SPDX-License-Identifier: GPL-2.0-only
import assert from "node:assert/strict";
import { createServer } from "node:http";
import { after, beforeEach, test } from "node:test";
import { gzipSync } from "node:zlib";
import { startEngines } from "../../../../analysis/app/web/explore/engine/engines";
import { hide, openPage, workers } from "./browser";

// An engine with the real one's interface. Its questions say what it does.
const ENGINE = `var Engine = ({ tell, instantiateWasm }) => new Promise((ready) => {
  let asked = 0;
  const ccall = (name, result, types, [what, text]) => {
    const { sleep = 0, partials = 0, breaks, error, live } = JSON.parse(text);
    if (!live || name !== "Answer") throw new Error("not as agreed");
    for (let ended = 1; ended <= partials; ++ended) tell(JSON.stringify({ partial: { ended, total: partials } }));
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, sleep);
    if (breaks) throw new WebAssembly.RuntimeError("unreachable");
    tell(JSON.stringify(error ? { status: 422, answer: { error } } : { status: 200, answer: { what, asked: ++asked } }));
  };
  instantiateWasm({}, () => ready({ ccall }));
});`;
const WASM = Uint8Array.of(0, 97, 115, 109, 1, 0, 0, 0); // a module with nothing in it
const ONE_FILE = { "engine-code": ENGINE, "engine-wasm": gzipSync(WASM).toString("base64") };

beforeEach(() => openPage(ONE_FILE));

test("the page's own engine answers, and is kept for the next question", async () => {
  const ask = startEngines(false);
  assert.deepEqual(await ask("explain", {}), { what: "explain", asked: 1 });
  const seen = [];
  assert.deepEqual(
    await ask("simulate", { partials: 3 }, { onPartial: ({ ended, total }) => seen.push([ended, total]) }),
    { what: "simulate", asked: 2 },
  );
  assert.deepEqual(seen, [
    [1, 3],
    [2, 3],
    [3, 3],
  ]);
  await assert.rejects(ask("simulate", { error: "unknown key: leeder" }), { message: "unknown key: leeder" });
});

test("questions at the same time have an engine each", async () => {
  const ask = startEngines(false);
  const answers = await Promise.all([ask("simulate", { sleep: 50 }), ask("film", {}), ask("lab", {})]);
  assert.deepEqual(
    answers.map(({ what, asked }) => [what, asked]),
    [
      ["simulate", 1],
      ["film", 1],
      ["lab", 1],
    ],
  );
});

test("Stop ends a run at once, and the next question finds an engine", async () => {
  const ask = startEngines(false);
  const stop = new AbortController();
  const before = workers.size;
  const run = ask("simulate", { sleep: 60_000, partials: 1 }, { signal: stop.signal, onPartial: () => stop.abort() });
  await assert.rejects(run, { name: "AbortError" });
  assert.equal(workers.size, before + 1); // the warm one
  assert.equal((await ask("explain", {})).what, "explain");
  await assert.rejects(ask("explain", {}, { signal: stop.signal }), { name: "AbortError" });
});

test("an engine that broke off says so, and begins again", async () => {
  const ask = startEngines(false);
  await assert.rejects(
    ask("simulate", { breaks: true }),
    /failed in this browser \(RuntimeError: unreachable\).*Reduce the request count/,
  );
  assert.equal((await ask("explain", {})).what, "explain");
});

test("a browser that is too old is told which one is not", async (context) => {
  const { DecompressionStream } = globalThis;
  delete globalThis.DecompressionStream;
  context.after(() => Object.assign(globalThis, { DecompressionStream }));
  await assert.rejects(startEngines(false)("explain", {}), /Firefox 113/);
});

// A server as `etcdlab explore` and as any that has static files, none of which it knows the type of.
let respond;
const server = createServer((request, response) => respond(request, response)).listen(0, "127.0.0.1");
const { fetch } = globalThis;
globalThis.fetch = (path, options) => fetch(`http://127.0.0.1:${server.address().port}/${path}`, options);
after(() => server.close());
const staticFiles = ({ url }, response) => {
  const file = { "/engine.js": ENGINE, "/engine.wasm": WASM }[url];
  response.writeHead(file ? 200 : 404, { "content-type": "application/octet-stream", connection: "close" }).end(file);
};
const lines = { "content-type": "application/x-ndjson", connection: "close" };

test("the engine comes from any web server, later if it was away", async () => {
  openPage({});
  respond = (_, response) => response.writeHead(404, { connection: "close" }).end();
  const ask = startEngines(false);
  await assert.rejects(ask("explain", {}), /engine\.(js|wasm) is missing/);
  respond = staticFiles;
  assert.equal((await ask("explain", {})).what, "explain");
});

test("the program answers in lines, however they are cut", async () => {
  const body = Buffer.from(
    '{"partial":{"ended":1,"text":"Zürich"}}\n{"partial":{"ended":2}}\n{"status":200,"answer":{"text":"中"}}\n',
  );
  respond = async (request, response) => {
    assert.equal(request.method, "POST");
    response.writeHead(200, lines);
    for (const byte of body) {
      response.write(Buffer.of(byte));
      if (byte > 127) await new Promise(setImmediate);
    }
    response.end();
  };
  const seen = [];
  assert.deepEqual(await startEngines(true)("simulate", {}, { onPartial: (partial) => seen.push(partial) }), {
    text: "中",
  });
  assert.deepEqual(seen, [{ ended: 1, text: "Zürich" }, { ended: 2 }]);
});

test("a program that has ended, is another one or breaks off gives way to the page's own engine", async () => {
  const ask = startEngines(true, true);
  for (const trouble of [
    (_, response) => response.writeHead(403, { "content-type": "text/plain", connection: "close" }).end("Forbidden\n"),
    ({ socket }) => socket.destroy(),
    (_, response) => response.writeHead(200, lines).end('{"partial":{}}\n{"status":200,"ans'),
  ]) {
    respond = trouble;
    assert.equal((await ask("explain", {})).what, "explain");
  }
});

test("a program that is gone has left its page an engine", async () => {
  openPage({});
  const fetched = new Set();
  const parts = new Promise((all) => {
    respond = ({ url }, response) => {
      if (url === "/explain")
        return response.writeHead(200, lines).end('{"status":200,"answer":{"what":"by the program"}}\n');
      staticFiles({ url }, response);
      if (fetched.add(url).size === 2) response.on("finish", all);
    };
  });
  const ask = startEngines(true, true);
  assert.equal((await ask("explain", {})).what, "by the program");
  await parts;
  respond = ({ socket }) => socket.destroy();
  assert.equal((await ask("explain", {})).what, "explain");
});

test("without an engine of its own the page says what the program did", async () => {
  respond = ({ socket }) => socket.destroy();
  await assert.rejects(startEngines(true)("explain", {}), /no longer responding/);
});

test("a question that was stopped is not an engine's fault", async () => {
  const stop = new AbortController();
  respond = () => stop.abort();
  await assert.rejects(startEngines(true, true)("simulate", {}, { signal: stop.signal }), { name: "AbortError" });
});

test("a file that is no scenario is refused before any engine reads it", async () => {
  await assert.rejects(startEngines(false)("explain", { scenario: "ä".repeat(600_000) }), /larger than 1 MB/);
});

test("a question that got lost while the tab was away is asked again when it is back", async () => {
  let asked = 0;
  respond = ({ socket }, response) => {
    if (++asked > 1) return response.writeHead(200, lines).end('{"status":200,"answer":{"text":"all"}}\n');
    hide(true);
    setTimeout(() => socket.destroy(), 10);
    setTimeout(() => {
      assert.equal(asked, 1);
      hide(false);
    }, 100);
  };
  assert.deepEqual(await startEngines(true)("simulate", {}), { text: "all" });
});
