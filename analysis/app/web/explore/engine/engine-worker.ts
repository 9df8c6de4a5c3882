// SPDX-License-Identifier: GPL-2.0-only
// What runs in a Web Worker beside the engine's code.

/** What emscripten makes of web-engine.cc. */
interface Program {
  ccall(name: "Answer", result: null, types: ["string", "string"], values: [string, string]): void;
}
type Made = (instance: WebAssembly.Instance, module: WebAssembly.Module) => void;
declare const Engine: (options: {
  tell: (line: string) => void;
  instantiateWasm: (imports: WebAssembly.Imports, made: Made) => object;
}) => Promise<Program>;

interface Scope {
  postMessage(message: string): void;
  onmessage: ((event: { data: WebAssembly.Module | [string, string] }) => void) | null;
}

/**
 * Gets the compiled module first, then questions, one at a time: path and JSON. Sends lines as explorer.h has them, or
 * `died` with the reason. own-engine.ts makes a text of this function, so it names nothing from outside.
 */
export const answerQuestions = (worker: Scope): void => {
  const LARGE = 500e6; // bytes; WebAssembly never gives memory back
  let module: WebAssembly.Module;
  let memory: WebAssembly.Memory | undefined;
  let program: Promise<Program>;
  const start = () => {
    program = new Promise((resolve, reject) => {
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
    });
    program.catch(() => undefined); // whoever asks hears of it
  };
  worker.onmessage = async ({ data }) => {
    if (data instanceof WebAssembly.Module) {
      module = data;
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
