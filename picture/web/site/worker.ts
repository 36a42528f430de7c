// Runs the Go program. The build puts Go's wasm_exec.js before this file.
import type { Log, Reply, Request } from "./protocol";

declare class Go {
  importObject: WebAssembly.Imports;
  run(instance: WebAssembly.Instance): Promise<void>;
}
/** Set by the Go program when it starts. */
declare function analyze(logs: Log[], send: (reply: Reply) => void): void;

const send = (reply: Reply) => postMessage(reply);
const fail = (error: unknown) => send({ kind: "error", text: String(error) });
let started: Promise<void>;

async function start(program: WebAssembly.Module) {
  const go = new Go();
  go.run(await WebAssembly.instantiate(program, go.importObject)).then(() => fail("it ran out of memory or crashed"), fail);
}

addEventListener("message", ({ data }: MessageEvent<Request>) => {
  if (Array.isArray(data)) started.then(() => analyze(data, send)).catch(fail);
  else started = start(data);
});
