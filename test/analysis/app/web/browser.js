// SPDX-License-Identifier: GPL-2.0-only
// What the page's modules need of a browser and Node.js lacks. Workers are real threads.
import { resolveObjectURL } from "node:buffer";
import { Worker as Thread } from "node:worker_threads";

const IN_THREAD = `
  const { parentPort } = require("node:worker_threads");
  globalThis.self = { postMessage: (message) => parentPort.postMessage(message) };
  parentPort.on("message", (data) => self.onmessage({ data }));
`;

/** Those that have not ended. */
export const workers = new Set();

globalThis.Worker = class {
  constructor(address) {
    workers.add(this);
    this.thread = resolveObjectURL(address)
      .text()
      .then((code) => {
        const thread = new Thread(IN_THREAD + code, { eval: true });
        thread.on("message", (data) => this.onmessage({ data }));
        thread.on("error", (error) => this.onerror(error));
        thread.unref();
        return thread;
      });
  }

  postMessage(message) {
    this.thread.then((thread) => thread.postMessage(message));
  }

  terminate() {
    workers.delete(this);
    this.thread.then((thread) => thread.terminate());
  }
};

/** A page with nothing but elements: their texts by id. */
export const openPage = (elements) => {
  globalThis.document = Object.assign(new EventTarget(), {
    hidden: false,
    readyState: "complete",
    getElementById: (id) => (id in elements ? { textContent: elements[id] } : null),
  });
};

/** Puts the tab away, or takes it back. */
export const hide = (hidden) => {
  document.hidden = hidden;
  document.dispatchEvent(new Event("visibilitychange"));
};
