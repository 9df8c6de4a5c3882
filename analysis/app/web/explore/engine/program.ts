// SPDX-License-Identifier: GPL-2.0-only
// The engine of a page that `etcdlab explore` serves: the program itself, over HTTP.
import { type Engine, NoAnswer } from "./engine";

/** The lines of a response, each as soon as it is there. */
async function* linesOf(body: ReadableStream<Uint8Array>): AsyncGenerator<string> {
  const decoder = new TextDecoder();
  const reader = body.getReader();
  let line = "";
  for (;;) {
    const { done, value } = await reader.read();
    const [rest, ...next] = decoder.decode(value, { stream: !done }).split("\n");
    line += rest;
    for (const begin of next) {
      yield line;
      line = begin;
    }
    if (done) return;
  }
}

export const program: Engine = async (what, question, tell, signal) => {
  try {
    const { ok, body } = await fetch(what, { method: "POST", body: question, signal });
    if (ok && body) {
      // else it is another etcdlab at the same port, which does not know this address
      for await (const line of linesOf(body)) {
        const told = JSON.parse(line);
        if (!("partial" in told)) return told;
        tell(told.partial);
      }
    }
  } catch {
    // It has ended, or does so now.
  }
  throw new NoAnswer(
    "etcdlab explore is no longer responding. Start it again, and append the part of this URL from # onwards to its new URL.",
  );
};
