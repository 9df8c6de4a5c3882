// SPDX-License-Identifier: GPL-2.0-only
// What runs in a Web Worker beside the engine's code.

/** What emscripten makes of web-engine.cc. */
interface Program {
  ccall(name: "Answer" | "InstallLab", result: null, types: ["string", "string"], values: [string, string]): void;
}
type Made = (instance: WebAssembly.Instance, module: WebAssembly.Module) => void;
declare const Engine: (options: {
  tell: (line: string) => void;
  instantiateWasm: (imports: WebAssembly.Imports, made: Made) => object;
}) => Promise<Program>;

export interface Start {
  module: WebAssembly.Module;
  labs: Record<string, string>; // each one's lab.json, by name
}

interface Scope {
  postMessage(message: string): void;
  onmessage: ((event: { data: Start | [string, string] }) => void) | null;
}

/**
 * Gets its `Start` first, then questions, one at a time: path and JSON. Sends lines as explorer.h has them, or
 * `died` with the reason. own-engine.ts makes a text of this function, so it names nothing from outside.
 */
export const answerQuestions = (worker: Scope): void => {
  const LARGE = 500e6; // bytes; WebAssembly never gives memory back
  let given: Start;
  let memory: WebAssembly.Memory | undefined;
  let program: Promise<Program>;
  const start = () => {
    const { module, labs } = given;
    program = new Promise<Program>((resolve, reject) => {
      const instantiateWasm = (imports: WebAssembly.Imports, made: Made) => {
        WebAssembly.instantiate(module, imports)
          .then((instance) => {
            memory = Object.values(instance.exports).find((each) => each instanceof WebAssembly.Memory);
            made(instance, module);
          })
          .catch(reject);
        return {};
      };
      Engine({ tell: (line) => worker.postMessage(line), instantiateWasm }).then(resolve, reject);
    }).then((made) => {
      for (const lab of Object.entries(labs)) made.ccall("InstallLab", null, ["string", "string"], lab);
      return made;
    });
    program.catch(() => undefined); // whoever asks hears of it
  };
  worker.onmessage = async ({ data }) => {
    if (!Array.isArray(data)) {
      given = data;
      start();
      return;
    }
    try {
      (await program).ccall("Answer", null, ["string", "string"], data);
      if (memory && memory.buffer.byteLength > LARGE) start();
    } catch (error) {
      worker.postMessage(JSON.stringify({ died: String(error) }));
    }
  };
};
