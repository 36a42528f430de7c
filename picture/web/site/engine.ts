// Loads the program, takes the page offline, and runs the program in a worker.
import { decompress } from "fzstd";
import type { Log, Outcome, Reply, Request } from "./protocol";

/** Set by the build. */
declare const WORKER_SOURCE: string;

type OnProgress = (share: number) => void;

export interface Settings {
  program: string;
  programBytes: number;
  offlinePolicy: string;
  /** A log that is diagnosed while the page loads. The first run compiles code and builds tables, and takes five times as long as later ones. */
  warmUp: string;
}

async function download({ program, programBytes }: Settings, onProgress: OnProgress): Promise<WebAssembly.Module> {
  const response = await fetch(program);
  if (!response.ok || !response.body) throw new Error(`${program}: status ${response.status}`);
  let done = 0;
  const counter = new TransformStream({
    transform(chunk, next) {
      onProgress((done += chunk.length) / programBytes);
      next.enqueue(chunk);
    },
  });
  const packed = await new Response(response.body.pipeThrough(counter)).arrayBuffer();
  return WebAssembly.compile(decompress(new Uint8Array(packed)) as Uint8Array<ArrayBuffer>);
}

/** Adds a content security policy, which no script can revoke. */
function addPolicy(policy: string) {
  document.head.append(Object.assign(document.createElement("meta"), { httpEquiv: "Content-Security-Policy", content: policy }));
}

export class Engine {
  private worker!: Worker;
  private finish?: (outcome: Outcome | null) => void;
  private onProgress?: OnProgress;
  // A worker from a blob inherits the page's policies. One from a file would have none.
  private readonly source = URL.createObjectURL(new Blob([WORKER_SOURCE], { type: "text/javascript" }));

  private constructor(private readonly program: WebAssembly.Module) {
    this.startWorker();
  }

  /** Returns an engine once the offline policy is in force. */
  static async load(settings: Settings, onProgress: OnProgress): Promise<Engine> {
    const program = await download(settings, onProgress);
    addPolicy(settings.offlinePolicy);
    const engine = new Engine(program);
    const outcome = await engine.analyze([{ name: "warm-up.log", written: Date.now(), data: new TextEncoder().encode(settings.warmUp) }], () => {});
    if (outcome?.kind === "error") throw new Error(outcome.text);
    return engine;
  }

  /** Diagnoses logs, taking ownership of their buffers. The outcome is null if the run was cancelled. */
  analyze(logs: Log[], onProgress: OnProgress): Promise<Outcome | null> {
    this.cancel();
    this.onProgress = onProgress;
    this.worker.postMessage(logs satisfies Request, logs.map(log => log.data.buffer));
    return new Promise(resolve => { this.finish = resolve; });
  }

  cancel() {
    if (this.finish) this.end(null);
  }

  private startWorker() {
    const worker = this.worker = new Worker(this.source);
    const receive = (reply: Reply) => {
      if (worker !== this.worker) return;
      if (reply.kind !== "progress") this.end(reply);
      else if (reply.total > 0) this.onProgress?.(reply.done / reply.total);
    };
    worker.addEventListener("message", event => receive(event.data));
    worker.addEventListener("error", event => receive({ kind: "error", text: event.message ?? "the browser does not start its worker" }));
    worker.postMessage(this.program satisfies Request);
  }

  /** Ends the current run. A worker that is still busy or has failed is replaced. */
  private end(outcome: Outcome | null) {
    const finish = this.finish;
    this.finish = undefined;
    if (finish && (!outcome || outcome.kind === "error")) {
      this.worker.terminate();
      this.startWorker();
    }
    finish?.(outcome);
  }
}
