// The model that picture/model.go writes and documents.

export interface Model {
  version: number; start: number; end: number; count_scale?: { origin: number; length: number };
  screen: Screen | null; label: string; unread?: string[]; group: string; headline: string; command: string;
  nodes: Node[]; clock: number; culprits: number[]; episodes: Episode[]; history: HistoryRow[]; stuck: Stuck | null; deviation?: Deviation;
  scenes?: SceneData[]; sequence?: Sequence; incidents?: Incident[]; latency?: Latency;
  proof: Proof[]; troubles: Trouble[]; messages: Columns; entries: Entry[]; faults?: Period[]; calls?: Period[];
  sources: string[] | null; lines: Line[] | null; left_lines: number;
  groups: { name: string; verdict: string; says: string; alike: number }[];
}

// These are the types of report/screen.
export interface Screen {
  label: string; headline: string; lines: string[] | null; code?: Code; hypotheses?: Hypothesis[]; members?: Members; all_members?: Members;
  witness?: Witness;
  evidence_title: string; evidence: { file: string; line: number; text: string; note?: string }[];
  notes: Note[]; details: Note[]; incidents?: Incidents; latency?: LatencyTable;
  next: Procedure | null; pointers: { procedure: number; text: string; destructive: boolean }[]; procedures: Procedure[];
}
export interface Hypothesis { id: string; name: string; mark: "passed" | "failed" | "not reached" | "not logged"; counts: string }
export interface Members { columns: string[]; rows: { status: string; cells: string[] }[]; folded?: string }
export interface Incidents { title: string; columns: string[]; rows: { cells: string[]; main?: boolean }[] }
export interface LatencyTable { title: string; columns: string[]; rows: string[][]; note: string }
export interface Witness {
  title: string; rows: { time: string; node: string; says: string; fault?: boolean; wrong?: boolean }[];
}
export interface Note { kind: string; text: string; line?: { file: string; line: number; text: string } }
export interface Procedure {
  number: number; title: string; run: string[]; steps: { text: string; run: string[] }[];
  destructive: boolean; destroys?: string; not_when?: string; keep?: string; versions?: string; origin?: string; source?: string;
}

// These are the types of report/chart.
export interface Sequence { writes: Write[]; finding: string; open: boolean; notes: string[] }
export interface Write extends SceneData { index: number; stuck: boolean; times?: Times }
export interface Times { title: string; parts: Part[] }
export interface Part { step: string; label: string; text: string; took_ns: number }

export interface Node {
  name: string; says: string; logged: boolean; shift: number; drift: number;
  runs: { from: number; to: number; last: number; end: "runs" | "stopped" | "died" }[];
  roles: { from: number; to: number; role: "leader" | "candidate"; term: number; times: number }[];
  pause: [number, number] | null;
}

export interface Deviation { node: string; summary: string; scene: SceneData }
export interface SceneData {
  nodes: SceneNode[] | null; steps: SceneStep[] | null; title?: string; moment?: string; before?: SceneNode[]; notes?: string[];
  secondary?: boolean;
}
export interface SceneNode {
  node: string; role: string; term: number; commit: number; commit_before: number; injected?: string;
  log?: { first: number; last: number; term: number | null }[]; term_unknown?: boolean; commit_unknown?: boolean; end_unknown?: boolean;
}
export interface Code { place: string; source?: string; line?: number; first?: number; around?: string[]; others?: Code[]; stacks?: Stack[] }
export interface Stack { label: string; state: string; count: number; frames: { file: string; line: number; function: string }[] | null }
export interface SceneStep {
  from: string; to?: string; label: string; at: { source: string; line: number }; rejection?: boolean; lost?: boolean; offending?: boolean;
  time?: string; text?: string; caption?: string; wrong?: string; count?: number;
  evidence?: boolean; unconfirmed?: boolean; process?: boolean; client?: boolean; gap?: boolean; lines?: Quote[];
  state?: "done" | "not_logged" | "expected" | "omitted" | "blocked" | "lost" | "unavailable" | "rejected" | "late";
}
export interface Quote { source: string; line: number; text: string; says?: string }

/** The fields are the source, the line, its text, its time and its node. */
export interface Line {
  s: number; l: number; x: string; t: number | null; n: number; term?: number; index?: [number, number]; key?: string;
}

export interface Episode { from: number; to: number; main: boolean; open: boolean; impact: string; point: string; says: string }
export interface HistoryRow { name: string; says: string; routine: boolean; count: number; last: number; days: { day: string; count: number }[]; nodes: string }
export interface Incident { from: number; to: number; main: boolean; sequence?: Sequence; view?: View }
export interface View {
  screen: Screen; proof: Proof[]; culprits: number[]; stuck: Stuck | null; command: string; episode: number; scenes?: SceneData[];
}
export interface Period { node: number; from: number; to: number; says: string; place: string; marked?: boolean; wrong?: boolean }
export interface Stuck { index: number; leader: number }
export interface Proof { at: number | null; node: number; says: string; text: string; place: string }
export interface Trouble {
  node: number; peers: number[]; from: number; to: number; until: number; times: number; kind: string; says: string;
  unreachable?: boolean; in_flight?: number;
}
export interface Entry { index: number; term: number; leader: number; fate: string; steps: { node: number; gate: string; at: number }[] }
export interface Latency { points: LatencyPoint[]; since: number | null }
export interface LatencyPoint { at: number; from: number; to: number; outlier: boolean; sequence: Sequence }

interface Columns {
  sent: number[]; latency: number[]; from: number[]; to: number[]; type: number[]; fate: number[]; term: number[]; index: number[];
  entries: number[]; sent_line: number[]; read_line: number[]; sent_in: number[]; read_in: number[]; why: number[];
  labels: string[]; names: string[];
  fates: string[]; whys: string[]; left: number; minus_one?: number[];
}

/** Reads the model out of the page. */
export async function load(): Promise<Model> {
  const model = await decode();
  for (const row of model.messages?.minus_one ?? []) model.messages.index[row] = -1;
  return model;
}

async function decode(): Promise<Model> {
  const element = document.getElementById("model")!;
  const text = element.textContent!;
  if (element.getAttribute("type") !== "application/gzip") return JSON.parse(text);
  const raw = atob(text), bytes = new Uint8Array(raw.length);
  for (let i = 0; i < raw.length; i++) bytes[i] = raw.charCodeAt(i); // Uint8Array.from takes several times as long
  return new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip"))).json();
}

/** The message fates that the diagram distinguishes. */
export const LOST = 1, NOT_SENT = 2;

/** The messages as the diagram uses them: times on one clock, in the order in which they were sent. */
export interface Messages {
  count: number;
  sent: Float64Array;
  received: Float64Array; // NaN where a message is not known to have arrived
  row: Uint32Array;       // its index in the columns
}

const NO_TIME = -(2 ** 40);

/** Returns the offset that aligns a node's timestamp with the reference clock. */
export function offset(m: Model, node: number, at: number, asLogged: boolean): number {
  const n = m.nodes[node];
  return asLogged || !n ? 0 : n.shift + n.drift * (at - m.end / 2) / 1e6;
}

/** Aligns the messages to one clock, or keeps their logged timestamps. */
export function arrange(m: Model, asLogged: boolean): Messages {
  const c = m.messages, count = c.sent.length, sent = new Float64Array(count), received = new Float64Array(count), row = new Uint32Array(count);
  let at = 0, ordered = true;
  for (let i = 0; i < count; i++) {
    at += c.sent[i];
    const arrived = c.latency[i] !== NO_TIME;
    const seenOnly = c.sent_line[i] === 0; // then `sent` is the receiver's timestamp
    sent[i] = at + offset(m, seenOnly ? c.to[i] : c.from[i], at, asLogged);
    received[i] = arrived ? at + c.latency[i] + offset(m, c.to[i], at, asLogged) : NaN;
    row[i] = i;
    if (i > 0 && sent[i] < sent[i - 1]) ordered = false;
  }
  if (ordered) return { count, sent, received, row };
  row.sort((a, b) => sent[a] - sent[b]);
  return { count, sent: sent.map((_, i) => sent[row[i]]), received: received.map((_, i) => received[row[i]]), row };
}
