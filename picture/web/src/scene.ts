import type { Lines } from "./lines";
import { type Messages, type Model, type Trouble, LOST, NOT_SENT, arrange, offset } from "./model";
import { type Names, clamp, element } from "./text";

/** A region of the canvas with a tooltip. One that has lines is a mark, which the reader can open. */
export interface Spot {
  x: number; y: number; width: number; height: number; text: string; more?: string; proof?: number;
  lines?: () => string[]; // their places
}

/** A message, with the equal ones that would be drawn on top of it. */
export interface Arrow {
  message: number; count: number;
  isMixed?: boolean; // the messages differ in their indexes
  x1: number; y1: number; x2: number; y2: number;
  text: string;
  label?: { x: number; y: number; width: number };
}

/** Where a lane lies on the canvas. */
export interface Lane { y: number; height: number; rows: number; bottom: number }

export type Colour = "paper" | "card" | "ink" | "dim" | "hair" | "quiet" | "lead" | "onlead" | "bad" | "soft" | "life";
const COLOURS: Colour[] = ["paper", "card", "ink", "dim", "hair", "quiet", "lead", "onlead", "bad", "soft", "life"];

const FONT = 'system-ui, -apple-system, "Segoe UI", Roboto, "Liberation Sans", "DejaVu Sans", sans-serif';

/** The height of the bars above a lane, unless there are many lanes. */
export const RATE_HEIGHT = 34;

/** Lanes that are shown unless all are asked for. */
const FEW_LANES = 9;

/** The longest view, in microseconds, that shows the errors outside of episodes. */
const CLOSE_VIEW = 6e8;

/** How many of a node's errors are considered for one view. */
const MOST_TROUBLES = 200;

/** The state of the diagram: what is in view, and how it is laid out. Times are microseconds of the model. */
export class Scene {
  readonly g: CanvasRenderingContext2D;
  messages!: Messages;
  width = 0; height = 0; gutter = 0;
  from = 0; to = 0;
  readonly whole: [number, number];
  lanes: (Lane | null)[] = []; // null: the lane is collapsed
  hidden = new Set<number>();  // the nodes whose lanes are collapsed
  readonly folds: boolean;     // some are at first
  rows = new Map<Trouble, number>();
  readonly serious: Set<Trouble>; // those of an episode; the others come with starts and stops
  spots: Spot[] = [];
  texts: { x: number; y: number; width: number; text: string }[] = []; // of one drawing, for the test that none overlap
  reserved: { x: number; y: number; width: number }[] = []; // for texts that are written later
  arrows: Arrow[] = []; // of one drawing; none while the messages are drawn as a rate
  caption = "";         // says how they are drawn
  rateHeight = RATE_HEIGHT;
  interest: number | null = null; // when the selected incident began
  colour = {} as Record<Colour, string>;
  current: Spot | null = null; // the mark that is open
  entry: number;      // the index that is followed
  picked = -1;        // a line of proof
  asLogged = false;
  shown: boolean[];   // by type of message
  usual = 0; slow = 0; // latencies: the median, and one that few exceed

  constructor(readonly model: Model, readonly names: Names, readonly lines: Lines, readonly canvas: HTMLCanvasElement) {
    this.g = canvas.getContext("2d")!;
    const margin = model.end * .012 + 1;
    this.whole = [-margin, model.end + margin];
    [this.from, this.to] = this.whole;
    this.entry = model.stuck?.index ?? 0;
    this.shown = model.messages.labels.map((_, i) => i !== 2 && i !== 3); // delivered heartbeats are noise
    this.serious = new Set(model.troubles.filter(t => t.kind !== "request_slow" && model.episodes.some(e => t.until >= e.from - 2e6 && t.from <= e.to + 2e6)));
    this.clocks(false);
    this.folds = model.nodes.length > FEW_LANES;
    if (this.folds) this.fold();
  }

  /** Aligns all timestamps to one clock, or shows them as logged. */
  clocks(asLogged: boolean) {
    this.asLogged = asLogged;
    this.messages = arrange(this.model, asLogged);
    const took: number[] = [], m = this.messages;
    for (let i = 0; i < m.count && took.length < 2000; i++) if (m.received[i] >= m.sent[i]) took.push(m.received[i] - m.sent[i]);
    took.sort((a, b) => a - b);
    this.usual = took[took.length >> 1] ?? 0;
    this.slow = took[took.length * .99 | 0] ?? 0;
  }

  /** A node's timestamp on the reference clock. */
  at(node: number, time: number): number { return node < 0 ? time : time + offset(this.model, node, time, this.asLogged); }

  x(time: number): number { return this.gutter + (time - this.from) / (this.to - this.from) * (this.width - this.gutter); }
  time(x: number): number { return this.from + (x - this.gutter) / (this.width - this.gutter) * (this.to - this.from); }
  middle(node: number): number { return this.lanes[node]!.y + 9; }
  get zoomed(): boolean { return this.to - this.from < (this.whole[1] - this.whole[0]) * .999; }

  /** The shortest view. A closer one would show a part of one arrow, or the gap between two timestamps. */
  get leastSpan(): number { return Math.min(Math.max(200, 4 * this.usual, 3 * this.names.resolution), this.whole[1] - this.whole[0]); }
  get isClosest(): boolean { return this.to - this.from < this.leastSpan * 1.001; }

  /** Shows a time range. */
  look(from: number, to: number) {
    const full = this.whole[1] - this.whole[0], span = clamp(to - from, this.leastSpan, full), start = clamp((from + to - span) / 2, this.whole[0], this.whole[1] - span);
    this.from = start;
    this.to = start + span;
  }

  broken(i: number): boolean { const f = this.model.messages.fate[this.messages.row[i]]; return f === LOST || f === NOT_SENT; }

  /** Whether a message is drawn. Failed messages ignore the filter. */
  visible(i: number): boolean {
    const c = this.model.messages, r = this.messages.row[i], from = c.from[r], to = c.to[r];
    return (this.shown[c.type[r]] || this.broken(i)) && !!this.lanes[from] && !!this.lanes[to];
  }

  /** The first message sent at a time or later. */
  after(time: number): number {
    const a = this.messages.sent;
    let low = 0, high = a.length;
    while (low < high) { const mid = low + high >> 1; if (a[mid] < time) low = mid + 1; else high = mid; }
    return low;
  }

  font(size: number, weight = 400) { this.g.font = `${weight} ${size}px ${FONT}`; }
  measure(text: string): number { return this.g.measureText(text).width; }

  /** Writes on the canvas, in the present font; y is the middle of the line. */
  write(text: string, x: number, y: number, colour: Colour, ground?: Colour) {
    const g = this.g, width = this.measure(text);
    g.textAlign = "left";
    g.textBaseline = "middle";
    if (ground) { g.fillStyle = this.colour[ground]; g.fillRect(x - 4, y - 9, width + 8, 17); }
    g.fillStyle = this.colour[colour];
    g.fillText(text, x, y);
    this.texts.push({ x, y, width, text });
  }

  /** Whether a label would overlap no other. */
  free(x: number, y: number, width: number): boolean {
    return ![...this.texts, ...this.reserved].some(t => Math.abs(t.y - y) < 17 && x < t.x + t.width + 8 && t.x < x + width + 8);
  }

  readColours() {
    const style = getComputedStyle(document.documentElement);
    for (const c of COLOURS) this.colour[c] = style.getPropertyValue("--" + c).trim();
  }

  /** Lays out the lanes, each with its errors below it. */
  layout() {
    const { model } = this;
    this.font(13, 600);
    const open = model.nodes.map((_, i) => i).filter(i => !this.hidden.has(i));
    this.gutter = Math.min(Math.max(...open.map(i => this.measure(this.names.node(i)))) + 16, this.width < 600 ? 74 : 190);
    const view = [this.from, this.to];
    [this.from, this.to] = this.whole;
    this.rows.clear();
    const crowded = open.length > FEW_LANES;
    this.rateHeight = crowded ? 12 : RATE_HEIGHT;
    let y = 40 + (model.episodes.length ? 20 : 0) + (this.messages.count ? this.rateHeight + 10 : model.faults ? 20 : 0), last = y;
    this.lanes = model.nodes.map((_, i) => {
      if (this.hidden.has(i)) return null;
      const most = crowded ? 1 : 3, isLong = model.end > CLOSE_VIEW; // zooming in then reveals other errors
      const rows = isLong ? Math.min(most, model.troubles.filter(t => t.node === i).length) : this.stack(i, most);
      const lane = { y, height: 18, rows, bottom: y + 18 + rows * 20 + (rows ? 4 : 0) + (model.calls ? 26 : 0) };
      last = lane.bottom;
      y = last + (this.messages.count ? crowded ? 36 : 76 : crowded ? 8 : model.faults || model.calls ? 52 : 26);
      return lane;
    });
    this.height = last + 42;
    const gaps = Math.max(open.length - 1, 1), top = this.canvas.getBoundingClientRect().top + scrollY;
    const spare = this.width < 600 || crowded ? 0 : clamp((innerHeight - top - this.height - 64) / gaps, 0, this.messages.count ? 70 : 44);
    let k = 0;
    for (const lane of this.lanes) if (lane) { lane.y += spare * k; lane.bottom += spare * k++; }
    this.height += spare * (open.length - 1);
    [this.from, this.to] = view;
  }

  /** Lays out the errors of a long log again for the visible range. */
  restack() {
    if (this.model.end <= CLOSE_VIEW) return;
    this.rows.clear();
    this.lanes.forEach((lane, i) => lane && this.stack(i, lane.rows));
  }

  /** A node's visible errors, by priority: in a long log, the serious and the recent ones first. */
  private troublesInView(node: number): Trouble[] {
    const own = this.model.troubles.filter(t => t.node === node && t.kind !== "lost");
    if (this.model.end <= CLOSE_VIEW) return own;
    const isClose = this.to - this.from <= CLOSE_VIEW, seen = own.filter(t => t.until >= this.from && t.from <= this.to && (isClose || this.serious.has(t)));
    return seen.sort((a, b) => +this.serious.has(b) - +this.serious.has(a) || b.to - a.to).slice(0, MOST_TROUBLES);
  }

  /** Collapses the least informative lanes. */
  private fold() {
    const { model } = this, all = model.nodes.map((_, i) => i);
    const weight = all.map(i => {
      const n = model.nodes[i], said = model.troubles.filter(t => t.node === i || t.peers.includes(i)).length;
      return (model.culprits.includes(i) ? 1e6 : 0) + (i === model.stuck?.leader ? 1e6 : 0) + (model.proof.some(p => p.node === i) ? 1e5 : 0) + n.roles.length * 100 + said + (n.runs.length > 1 ? 50 : 0);
    });
    this.hidden = new Set(all.sort((a, b) => weight[b] - weight[a] || a - b).slice(FEW_LANES));
  }

  /** Puts each error of a node into the first row with room for its label. Returns the number of rows. */
  private stack(node: number, most: number): number {
    const rows: [number, number][][] = [];
    this.font(12);
    for (const t of this.troublesInView(node)) {
      const p = this.place(t), from = Math.min(p.from, p.x) - 6, to = Math.max(p.to, p.x + p.width) + 6;
      let row = rows.findIndex(taken => taken.every(q => to < q[0] || from > q[1]));
      if (row < 0) row = rows.length;
      if (row >= most) { this.rows.set(t, -1); continue; }
      (rows[row] ??= []).push([from, to]);
      this.rows.set(t, row);
    }
    return rows.length;
  }

  /** Positions an error's label after its start, or else before it, and shortens it if there is no room. */
  place(t: Trouble) {
    const from = this.x(this.at(t.node, t.from)), to = Math.max(this.x(this.at(t.node, t.to)), from + 3), start = Math.max(from, this.gutter) + 7;
    const brief = t.says.split(": ")[0];
    for (const text of [t.times > 1 ? `${t.says}, ${t.times} times` : t.says, t.says, brief]) {
      const width = this.measure(text);
      if (start + width < this.width - 2) return { from, to, text, width, x: start };
    }
    const width = this.measure(brief);
    return { from, to, text: brief, width, x: from - width - 6 > this.gutter ? from - width - 6 : Math.max(this.width - width - 4, this.gutter + 4) };
  }

  /** What is at a point of the canvas, the topmost first. */
  spotAt(x: number, y: number): Spot | undefined {
    return this.spots.findLast(s => x >= s.x - 2 && x <= s.x + s.width + 2 && y >= s.y && y <= s.y + s.height);
  }

  /** Shows a spot's text in the tooltip. */
  tell(tip: HTMLElement, spot: Spot | undefined, x: number, y: number) {
    tip.hidden = !spot;
    if (!spot) return;
    tip.replaceChildren(element("span", spot.text), ...(spot.more ? [element("small", spot.more)] : []));
    tip.style.left = clamp(x + 14, 0, Math.max(0, this.width - tip.offsetWidth - 2)) + "px";
    tip.style.top = (y + 18 + tip.offsetHeight > this.height + 40 ? y - tip.offsetHeight - 12 : y + 18) + "px";
  }
}
