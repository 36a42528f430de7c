// Pointer and keyboard interaction with the diagram.
import { messageAt } from "./arrows";
import type { LatencyPoint } from "./model";
import { paint } from "./paint";
import type { Scene, Spot } from "./scene";
import { clamp } from "./text";
import { total } from "./times";
import { focus, nearestContent } from "./zoom";

const FATES: Record<string, string> = {
  lost: "never arrived", not_sent: "created but never sent", superseded: "superseded by a later message", unseen_send: "arrived, but the send was not logged",
  in_flight: "in flight when the logs end", duplicated: "arrived more than once", reordered: "arrived out of order",
};

/** The time, in microseconds, that is shown before and after a moment of a long log. */
export const LEAST_ROOM = 3e7;

/** The same for the witness of a stress run. */
const WITNESS_ROOM = 3e6;

export class Diagram {
  private frame = 0;
  private pinned = false;
  private period?: [number, number]; // of the incident that the reader has selected
  private readonly tip = document.getElementById("tip")!;
  private readonly cursor = document.getElementById("cursor")!;
  private readonly plot = document.getElementById("plot")!;

  /** moved is called with the time under the pointer, or null; followed when another entry is followed. */
  constructor(readonly scene: Scene, private readonly moved: (at: number | null) => void, private readonly followed: () => void) {
    this.pointer();
    scene.canvas.addEventListener("keydown", e => this.key(e));
    const on = (id: string, act: () => void) => { document.getElementById(id)!.onclick = act; };
    on("in", () => this.zoom(.5));
    on("out", () => this.zoom(2));
    on("whole", () => this.view(...scene.whole));
    on("trouble", () => this.trouble());
    document.getElementById("trouble")!.hidden = !scene.model.episodes.length;
    scene.interest = scene.model.episodes.find(e => e.main)?.from ?? null;
    this.view(...(fromAddress(scene) ?? this.opening()));
  }

  draw() { if (!this.frame) this.frame = requestAnimationFrame(() => { this.frame = 0; paint(this.scene); }); }

  resize() {
    this.scene.width = this.plot.clientWidth;
    this.scene.layout();
    paint(this.scene);
  }

  view(from: number, to: number) {
    this.scene.look(from, to);
    this.release();
    this.draw();
  }

  /** Scales the view around a moment, or without one around what matters most. Zooming in always keeps something in view. */
  zoom(by: number, at?: number) {
    const s = this.scene, span = Math.max((s.to - s.from) * by, s.leastSpan);
    if (at === undefined && by < 1) return this.showMoment(focus(s), span);

    const fixed = at ?? (s.from + s.to) / 2, from = fixed - (fixed - s.from) * span / (s.to - s.from);
    const nearest = nearestContent(s, from + span / 2);
    if (by < 1 && isFinite(nearest) && Math.abs(nearest - from - span / 2) > span * .45) return this.showMoment(nearest, span);
    this.view(from, from + span);
  }

  /** Shows a moment, with more room after it for the responses. */
  private showMoment(at: number, span: number) { this.view(at - span * .3, at + span * .7); }

  /** Shows an incident with a margin. Zooming in then goes to its start. */
  showPeriod(from: number, to: number) {
    const s = this.scene, room = Math.max((to - from) * .25, Math.min(s.model.end * .01, LEAST_ROOM));
    s.interest = from;
    this.period = [from, to];
    this.view(from - room, to + room);
  }

  /** Shows the messages of a committed write. */
  showWrite({ at, sequence }: LatencyPoint) {
    const s = this.scene, { index, times } = sequence.writes[0];
    s.interest = at;
    this.follow(index);
    this.showMoment(at, Math.max(total(times!) / 1e3 * 2, s.leastSpan));
  }

  private pan(by: number) { const s = this.scene, d = (s.to - s.from) * by; this.view(s.from + d, s.to + d); }
  private release() { this.pinned = false; this.tip.hidden = true; this.tip.className = ""; }

  /** Opens a short incident in a long log with a margin around it. */
  private opening(): [number, number] {
    const s = this.scene, e = s.model.episodes.find(x => x.main && (x.impact !== "none" || s.model.history.length));
    const calls = s.model.calls?.flatMap(c => [c.from, c.to]);
    if (calls) return [Math.min(...calls) - WITNESS_ROOM, Math.max(...calls) + WITNESS_ROOM];
    if (!e) return s.whole;
    const times = s.model.proof.flatMap(p => p.at ?? []).concat(e.from, e.to), from = Math.min(...times), to = Math.max(...times);
    const room = Math.max((to - from) * .6, Math.min(s.model.end * .02, LEAST_ROOM));
    return to - from > s.model.end * .12 ? s.whole : [from - room, to + room];
  }

  /** Goes to the stuck entry's own messages, or to the episode of the answer. */
  private trouble() {
    const s = this.scene, e = s.model.episodes.find(x => x.main) ?? s.model.episodes.at(-1);
    if (this.period) return this.showPeriod(...this.period);
    if (!e) return;
    const entry = s.messages.count ? s.model.entries.find(x => x.index === s.model.stuck?.index) : undefined, times = entry?.steps.map(x => x.at) ?? [];
    if (times.length > 1) {
      const from = Math.min(...times), span = clamp(Math.max(...times) - from, s.usual, s.usual * 12 + 1e3) * 2.4;
      return this.showMoment(nearestContent(s, from), Math.max(span, s.leastSpan));
    }
    const room = Math.max((e.to - e.from) * .25, Math.min(s.model.end * .01, LEAST_ROOM));
    this.view(e.from - room, e.to + room);
  }

  /** Selects a line of evidence, and optionally moves the view to it. */
  pick(k: number, go: boolean) {
    const s = this.scene, proof = s.model.proof;
    if (!proof.length) return;
    s.picked = clamp(k, 0, proof.length - 1);
    const p = proof[s.picked];
    [...document.getElementById("proof")!.children].forEach((li, i) => li.classList.toggle("on", i === s.picked));
    document.getElementById("live")!.textContent = `${s.picked + 1} of ${proof.length}: ${p.says}, ${p.place}`;
    if (!go || p.at === null) return this.draw();
    const span = s.messages.count ? Math.max(s.usual * 8, 4e4) : Math.min(s.model.end / 6, 4 * LEAST_ROOM), at = s.at(p.node, p.at);
    s.interest = at;
    this.showMoment(at, Math.max(span, s.leastSpan));
  }

  private key(e: KeyboardEvent) {
    const s = this.scene, keys: Record<string, () => void> = {
      ArrowLeft: () => this.pan(-.2), ArrowRight: () => this.pan(.2), "+": () => this.zoom(.6), "=": () => this.zoom(.6), "-": () => this.zoom(1.6),
      0: () => this.view(...s.whole), t: () => this.trouble(), n: () => this.pick(s.picked + 1, true), p: () => this.pick(s.picked - 1, true),
      Escape: () => { this.release(); s.only = -1; this.draw(); },
    };
    if (!keys[e.key] || e.ctrlKey || e.metaKey || e.altKey) return;
    e.preventDefault();
    keys[e.key]();
  }

  /** Describes the mark, message or message count at a point. */
  private under(x: number, y: number): Spot | undefined {
    const s = this.scene, spot = s.spotAt(x, y);
    if (spot || !s.messages.count || x < s.gutter) return spot;
    const i = messageAt(s, x, y);
    return i < 0 ? undefined : { x, y, width: 0, height: 0, ...this.message(i) };
  }

  private message(i: number): { text: string; more: string } {
    const s = this.scene, m = s.messages, c = s.model.messages, r = m.row[i], type = c.names[c.type[r]], fate = c.fates[c.fate[r]], n = c.entries[r];
    const what = n > 1 ? ` with ${n} entries from ${c.index[r] + 1}` : n ? ` with entry ${c.index[r] + 1}` : c.type[r] === 1 && c.index[r] > 0 ? ` up to entry ${c.index[r]}` : "";
    const became = fate === "delivered" ? isNaN(m.received[i]) ? "arrived" : "arrived after " + s.names.span(Math.abs(m.received[i] - m.sent[i])) : FATES[fate] ?? "delivery unknown";
    return {
      text: `${type[0].toUpperCase()}${type.slice(1)} from ${s.names.node(c.from[r])} to ${s.names.node(c.to[r])}${what}: ${became}`,
      more: [s.names.stamp(m.sent[i], 6), "term " + c.term[r], c.sent_line[r] ? "sent at line " + c.sent_line[r] : "", c.read_line[r] ? "received at line " + c.read_line[r] : "", c.whys[c.why[r]]].filter(Boolean).join("  ·  "),
    };
  }

  private point(x: number | null) {
    const s = this.scene;
    this.cursor.hidden = x === null || x < s.gutter || x > s.width;
    if (this.cursor.hidden) return;
    this.cursor.style.left = x + "px";
    this.cursor.style.height = s.height - 40 + "px";
    this.cursor.firstElementChild!.textContent = s.names.moment(s.time(x!), s.to - s.from > 6e7 ? 0 : s.to - s.from > 1e5 ? 3 : 6);
  }

  private pointer() {
    const s = this.scene, canvas = s.canvas, fingers = new Map<number, [number, number]>();
    const at = (e: MouseEvent): [number, number] => { const box = canvas.getBoundingClientRect(); return [e.clientX - box.left, e.clientY - box.top]; };
    let travelled = 0, scrolls = false;
    const scroll = (x: number) => { const t = s.whole[0] + (x - s.gutter) / (s.width - s.gutter) * (s.whole[1] - s.whole[0]), half = (s.to - s.from) / 2; this.view(t - half, t + half); };
    canvas.addEventListener("pointerdown", e => {
      const p = at(e);
      scrolls = s.zoomed && p[1] > s.height - 18;
      if (scrolls) scroll(p[0]);
      this.point(null);
      fingers.set(e.pointerId, p);
      travelled = 0;
      canvas.setPointerCapture(e.pointerId);
    });
    canvas.addEventListener("pointermove", e => {
      const [x, y] = at(e), was = fingers.get(e.pointerId);
      if (!was) {
        if (this.pinned) return;
        s.tell(this.tip, this.under(x, y), x, y);
        this.point(x);
        this.moved(x > s.gutter ? clamp(s.time(x), 0, s.model.end) : null);
        return;
      }
      fingers.set(e.pointerId, [x, y]);
      if (scrolls) { travelled = 9; return scroll(x); }
      const other = [...fingers].find(f => f[0] !== e.pointerId)?.[1][0];
      if (other !== undefined) return this.zoom(Math.abs(was[0] - other) / Math.max(8, Math.abs(x - other)), s.time(other));
      travelled += Math.abs(x - was[0]);
      if (travelled > 3) this.pan((was[0] - x) / (s.width - s.gutter));
    });
    const lift = (e: PointerEvent) => fingers.delete(e.pointerId);
    canvas.addEventListener("pointerup", e => { lift(e); if (travelled <= 3) this.click(...at(e)); });
    canvas.addEventListener("pointercancel", lift);
    canvas.addEventListener("pointerleave", () => { if (!this.pinned) this.tip.hidden = true; this.point(null); this.moved(null); });
    canvas.addEventListener("dblclick", e => this.zoom(.35, s.time(at(e)[0])));
    canvas.addEventListener("wheel", e => { // without a modifier, the wheel scrolls the page
      if (e.ctrlKey || e.metaKey) { e.preventDefault(); this.zoom(Math.exp(clamp(e.deltaY, -60, 60) * .008), s.time(at(e)[0])); }
      else if (e.shiftKey || Math.abs(e.deltaX) > Math.abs(e.deltaY)) { e.preventDefault(); this.pan((e.deltaX || e.deltaY) / (s.width - s.gutter)); }
    }, { passive: false });
  }

  private click(x: number, y: number) {
    const s = this.scene, spot = this.under(x, y);
    if (spot?.node !== undefined) { s.only = s.only === spot.node ? -1 : spot.node; return this.draw(); }
    this.pinned = !!spot;
    s.tell(this.tip, spot, x, y);
    this.tip.className = spot ? "pinned" : "";
    if (spot?.proof !== undefined) this.pick(spot.proof, false);
    const i = spot ? messageAt(s, x, y) : -1, c = s.model.messages, r = i < 0 ? -1 : s.messages.row[i];
    if (r >= 0 && c.type[r] === 0 && c.entries[r]) this.follow(c.index[r] + 1);
  }

  /** Emphasises the messages of an entry. */
  follow(index: number) {
    this.scene.entry = index;
    this.followed();
    this.draw();
  }
}

/** The time range in the URL's fragment, as in #12:00:00.5/12:00:03, in UTC. A date and a T may precede each time. */
export function fromAddress(s: Scene): [number, number] | null {
  const parts = decodeURIComponent(location.hash.slice(1)).split("/");
  const moment = (text: string) => {
    const at = Date.parse(text.includes("T") ? text + "Z" : `${s.names.date(0)}T${text}Z`) * 1000 - s.model.start;
    return at < -1e6 ? at + 864e8 : at;
  };
  const [from, to] = parts.map(moment);
  return parts.length === 2 && to > from ? [from, to] : null;
}

/** The URL that opens a view. */
export const address = (s: Scene) => "#" + [s.from, s.to].map(at => s.names.utc(at, 6).replace(" ", "T")).join("/");
