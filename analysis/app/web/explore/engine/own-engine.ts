// SPDX-License-Identifier: GPL-2.0-only
// The page's own engine: the program as WebAssembly. Each question has a Web Worker for itself; to stop it is to end
// that.
import { fromBase64, through } from "../link/bytes";
import { type Answer, type Engine, NoAnswer } from "./engine";
import { answerQuestions, type Start } from "./engine-worker";

interface Parts extends Start {
  code: string; // its address
}

const WASM = "application/wasm";
const MOST_IDLE = 2;

// A module whose function catches an exception. Of what the engine needs, browsers learned this last.
const CATCHES = [0, 97, 115, 109, 1, 0, 0, 0, 1, 4, 1, 96, 0, 0, 3, 2, 1, 0, 10, 8, 1, 6, 0, 6, 64, 25, 11, 11];
const checkBrowser = () => {
  if (
    typeof DecompressionStream === "undefined" ||
    typeof WebAssembly === "undefined" ||
    !WebAssembly.validate(new Uint8Array(CATCHES))
  ) {
    throw new NoAnswer(
      "This browser cannot run the simulation. It needs WebAssembly and at least Chrome 97, Edge 97, " +
        "Firefox 113 or Safari 16.4.",
    );
  }
};

const file = async (name: string): Promise<Response> => {
  // An old engine from the cache would not fit a new page.
  const response = await fetch(name, { cache: "no-cache" }).catch(() => undefined);
  if (!response?.ok)
    throw new NoAnswer(
      `The simulation cannot start, because ${name} is missing. It must be in the same directory as this HTML file.`,
    );
  return response;
};

/** The parts are elements of the page (etcdlab.html), or files beside it. */
const load = async (): Promise<Parts> => {
  checkBrowser();
  if (document.readyState === "loading")
    await new Promise((loaded) => document.addEventListener("DOMContentLoaded", loaded));
  const element = (id: string) => document.getElementById(id)?.textContent;
  const packed = element("engine-wasm");
  // Web servers need not know the type.
  const wasm = packed
    ? through(new DecompressionStream("gzip"), fromBase64(packed), WASM)
    : file("engine.wasm").then(({ body }) => new Response(body, { headers: { "content-type": WASM } }));
  const engine = element("engine-code") ?? file("engine.js").then((code) => code.text());
  const [module, text] = await Promise.all([WebAssembly.compileStreaming(wasm), engine]);
  const code = new Blob([text, `\n(${answerQuestions})(self);\n`], { type: "text/javascript" });
  return { code: URL.createObjectURL(code), module, labs: JSON.parse(element("labs") ?? "{}") };
};

const answerOf = (
  worker: Worker,
  question: [string, string],
  tell: (partial: object) => void,
  signal?: AbortSignal,
): Promise<Answer> =>
  new Promise((resolve, reject) => {
    const lose = (reason: string) =>
      reject(
        new NoAnswer(
          `The simulation failed in this browser (${reason}). Reduce the request count, or use the command line.`,
        ),
      );
    worker.onerror = ({ message }) => lose(message);
    worker.onmessage = ({ data }) => {
      const told = JSON.parse(data);
      if ("partial" in told) tell(told.partial);
      else if ("died" in told) lose(told.died);
      else resolve(told);
    };
    signal?.addEventListener("abort", () => reject(signal.reason));
    worker.postMessage(question);
  });

/** Begins to load at once, so that the first question finds it ready. */
export const ownEngine = (): Engine => {
  let parts: Promise<Parts> | undefined;
  const start = async (): Promise<Worker> => {
    parts ??= load();
    const { code, ...given } = await parts.catch((error) => {
      parts = undefined; // the next question tries again
      throw error instanceof NoAnswer
        ? error
        : new NoAnswer(
            `The simulation cannot start (${error.message}). The web app may be incomplete, so download or load it again.`,
          );
    });
    const worker = new Worker(code);
    worker.postMessage(given);
    return worker;
  };

  const idle: Promise<Worker>[] = [];
  const keep = (worker: Promise<Worker>) => {
    worker.catch(() => undefined); // whoever asks next hears of it
    idle.push(worker);
  };
  const putBack = (worker: Worker) => (idle.length < MOST_IDLE ? keep(Promise.resolve(worker)) : worker.terminate());
  const end = (worker: Worker) => {
    worker.terminate();
    if (idle.length === 0) keep(start());
  };
  keep(start());

  return async (what, question, tell, signal) => {
    const worker = await (idle.pop() ?? start());
    if (signal?.aborted) {
      putBack(worker);
      throw signal.reason;
    }
    try {
      const answer = await answerOf(worker, [what, question], tell, signal);
      putBack(worker);
      return answer;
    } catch (error) {
      end(worker);
      throw error;
    }
  };
};
