// Draws messages: a full line if delivered, and a broken one if lost.
import { NOT_SENT } from "./model";
import type { Scene } from "./scene";
import { clamp } from "./text";

/** How much is in view, which decides how messages are drawn. */
export type Density = "none" | "few" | "near" | "lines" | "fields";

/** The side of a lane from which messages to another node leave. */
const edge = (s: Scene, node: number, to: number) => s.middle(node) + (s.middle(to) > s.middle(node) ? 9 : -9);

/** The fraction of its path that a lost message is drawn with. It is a convention, since no log shows where it was lost. */
function reach(s: Scene, row: number, from: number, to: number): number {
  const lanes = s.lanes.slice(Math.min(from, to), Math.max(from, to)).filter(Boolean).length || 1;
  return (row >= 0 && s.model.messages.fate[row] === NOT_SENT ? .14 : .6) / lanes;
}

function inView(s: Scene): [number, number] { return [s.after(s.from - s.slow - 1), s.after(s.to)]; }

export function drawMessages(s: Scene): Density {
  const { g, messages: m } = s, c = s.model.messages, [begin, end] = inView(s);
  const shown: number[] = [], room = (s.width - s.gutter) * 1.2;
  for (let i = begin; i < end && shown.length <= room; i++) if (s.visible(i)) shown.push(i);
  g.lineCap = "round";
  if (shown.length > room) { drawFields(s, begin, end); return "fields"; }
  const near = shown.length < 60;
  const ends = (i: number) => { const r = m.row[i]; return [edge(s, c.from[r], c.to[r]), edge(s, c.to[r], c.from[r])] as const; };

  g.strokeStyle = s.colour.quiet; g.globalAlpha = near ? 1 : .75; g.lineWidth = near ? 1.5 : 1;
  g.beginPath();
  for (const i of shown) if (!s.broken(i) && !isNaN(m.received[i])) { const [a, b] = ends(i); g.moveTo(s.x(m.sent[i]), a); g.lineTo(s.x(m.received[i]), b); }
  g.stroke();
  g.globalAlpha = 1;
  if (near) for (const i of shown) if (!s.broken(i) && !isNaN(m.received[i])) { g.fillStyle = s.colour.life; g.beginPath(); g.arc(s.x(m.received[i]), ends(i)[1], 3, 0, 7); g.fill(); }

  g.lineWidth = 1.5; g.setLineDash([1, 4]); g.beginPath(); // fate unknown
  for (const i of shown) if (!s.broken(i) && isNaN(m.received[i])) { const [a, b] = ends(i); g.moveTo(s.x(m.sent[i]), a); g.lineTo(s.x(m.sent[i] + s.usual * .5), a + (b - a) * .5); }
  g.stroke(); g.setLineDash([]);

  g.strokeStyle = s.colour.bad; g.lineWidth = 1.75; g.beginPath();
  for (const i of shown) if (s.broken(i)) breakOff(s, i, near ? 5 : 3);
  g.stroke();
  return shown.length < 25 ? "few" : near ? "near" : "lines";
}

/** Adds a line to the path that stops midway, with a cross. */
function breakOff(s: Scene, i: number, size: number) {
  const { g, messages: m } = s, c = s.model.messages, r = m.row[i], from = c.from[r], to = c.to[r], share = reach(s, r, from, to);
  const x = s.x(m.sent[i]), a = edge(s, from, to), b = a + (edge(s, to, from) - a) * share, e = x + (s.x(m.sent[i] + s.usual) - x) * share;
  g.moveTo(x, a); g.lineTo(e, b);
  g.moveTo(e - size, b - size); g.lineTo(e + size, b + size); g.moveTo(e + size, b - size); g.lineTo(e - size, b + size);
}

/** Draws counts for each pair of nodes, where there are more messages than pixels. Never sampled: one loss in a million stays visible. */
function drawFields(s: Scene, begin: number, end: number) {
  const { g, messages: m } = s, c = s.model.messages, nodes = s.model.nodes.length, step = 2, bins = Math.ceil(Math.max(s.width - s.gutter, 0) / step) + 1;
  const fine = new Uint32Array(nodes * nodes * bins), lost = new Uint32Array(nodes * nodes * bins), scale = (s.width - s.gutter) / (s.to - s.from) / step;
  let most = 1;
  for (let i = begin; i < end; i++) {
    const bin = (m.sent[i] - s.from) * scale | 0;
    if (bin < 0 || bin >= bins || !s.visible(i)) continue;
    const r = m.row[i], at = (c.from[r] * nodes + c.to[r]) * bins + bin;
    if (s.broken(i)) lost[at]++; else if (++fine[at] > most) most = fine[at];
  }
  for (let from = 0; from < nodes; from++) for (let to = 0; to < nodes; to++) {
    if (from === to || !s.lanes[from] || !s.lanes[to]) continue;
    const a = edge(s, from, to), b = edge(s, to, from), stop = a + (b - a) * reach(s, -1, from, to);
    for (let bin = 0; bin < bins; bin++) {
      const at = (from * nodes + to) * bins + bin, x = s.gutter + bin * step;
      if (fine[at]) { g.fillStyle = s.colour.quiet; g.globalAlpha = .1 + .3 * Math.sqrt(fine[at] / most); g.fillRect(x, a, step, b - a); }
      if (lost[at]) { g.fillStyle = s.colour.bad; g.globalAlpha = .5; g.fillRect(x, a, step, stop - a); g.globalAlpha = 1; g.fillRect(x, stop - 2, step, 4); }
    }
  }
  g.globalAlpha = 1;
}

/** Labels messages where there is room, lost ones first. */
export function captions(s: Scene) {
  const { g, messages: m } = s, c = s.model.messages, [begin, end] = inView(s), taken: [number, number, number][] = s.texts.map(t => [t.x, t.y, t.width]);
  for (const lost of [true, false]) for (let i = begin; i < end; i++) {
    if (!s.visible(i) || s.broken(i) !== lost) continue;
    const r = m.row[i], from = c.from[r], to = c.to[r], a = edge(s, from, to), share = lost ? reach(s, r, from, to) : .5, arrived = isNaN(m.received[i]) ? m.sent[i] + s.usual : m.received[i];
    s.font(12, lost ? 600 : 400);
    const entry = c.type[r] === 0 && c.entries[r] ? " " + (c.index[r] + 1) : c.type[r] === 1 && c.index[r] ? " " + c.index[r] : "";
    const text = c.labels[c.type[r]] + entry + (lost ? c.fate[r] === NOT_SENT ? " not sent" : " lost" : ""), width = s.measure(text);
    const x = s.x(m.sent[i] + (arrived - m.sent[i]) * share) + (lost ? 11 : 9), y = a + (edge(s, to, from) - a) * share;
    const free = x > s.gutter && x + width < s.width && !taken.some(t => x < t[0] + t[2] + 6 && x + width + 6 > t[0] && Math.abs(y - t[1]) < 15);
    if (lost) taken.push([x - 18, y, 14]);
    if (!free) continue;
    taken.push([x, y, width]);
    g.strokeStyle = s.colour.paper; g.lineWidth = 3; g.textAlign = "left"; g.textBaseline = "middle"; g.strokeText(text, x, y);
    s.write(text, x, y, lost ? "bad" : "dim");
  }
}

/** Labels each sender's lane with its number of lost messages. */
export function lossWords(s: Scene) {
  const many = s.model.troubles.length > 12;
  s.font(12, 600);
  for (const t of s.model.troubles) {
    const to = t.peers[0];
    if (t.kind !== "lost" || s.only >= 0 && t.node !== s.only && to !== s.only || !s.lanes[t.node] || !s.lanes[to] || many && t.times < 2) continue;
    const from = s.at(t.node, t.from), until = s.at(t.node, t.to);
    if (until < s.from || from > s.to) continue;
    const above = s.middle(to) < s.middle(t.node), text = `${t.times} ${t.says}`, width = s.measure(text), slant = s.x(from + s.usual * .6) - s.x(from);
    const x = clamp(s.x(from) + Math.max(20, slant > 12 ? slant + 14 : 0), s.gutter + 4, Math.max(s.gutter + 4, s.width - width - 8));
    const y = (text.endsWith("never sent") ? [42, 62] : [20, 42]).map(d => s.middle(t.node) + (above ? -d : d)).find(row => s.free(x, row, width));
    if (y === undefined) continue;
    s.write(text, x, y, "bad", "soft");
    s.spots.push({ x, y: y - 8, width, height: 16, text: s.names.node(t.node) + ": " + text, more: `${s.names.stamp(t.from, 3)} to ${s.names.stamp(t.to, 3)}` });
  }
}

/** Draws the followed entry's own messages thick: its append, the first response, and the one that reached the leader. */
export function followEntry(s: Scene) {
  const { g, messages: m } = s, c = s.model.messages, e = s.model.entries.find(x => x.index === s.entry);
  if (!e || e.leader < 0 || !s.lanes[e.leader]) return;
  const passed = new Map(e.steps.map(x => [x.node + " " + x.gate, s.at(x.gate === "sent" || x.gate === "heard" ? e.leader : x.node, x.at)]));
  const near = (a: number, b: number | undefined) => b !== undefined && Math.abs(a - b) < 1;
  const times = [...passed.values()], begin = s.after(Math.min(...times) - s.slow), end = s.after(Math.max(...times) + 1);
  g.lineCap = "round"; g.lineWidth = 2.5;
  for (let i = begin; i < end; i++) {
    const r = m.row[i], from = c.from[r], to = c.to[r];
    const append = from === e.leader && c.type[r] === 0 && near(m.sent[i], passed.get(to + " sent"));
    const answer = to === e.leader && c.type[r] === 1 && (near(m.sent[i], passed.get(from + " answered")) || near(m.received[i], passed.get(from + " heard")));
    if (!append && !answer || !s.lanes[from] || !s.lanes[to] || s.only >= 0 && from !== s.only && to !== s.only) continue;
    const lost = s.broken(i);
    g.strokeStyle = lost ? s.colour.bad : s.colour.ink;
    g.beginPath();
    if (lost) breakOff(s, i, 5); else if (!isNaN(m.received[i])) { g.moveTo(s.x(m.sent[i]), edge(s, from, to)); g.lineTo(s.x(m.received[i]), edge(s, to, from)); }
    g.stroke();
  }
}

/** The message nearest to a point of the canvas, or -1. */
export function messageAt(s: Scene, px: number, py: number): number {
  const { messages: m } = s, c = s.model.messages, [begin, end] = inView(s);
  let best = -1, nearest = 7;
  for (let i = begin; i < end; i++) {
    if (!s.visible(i)) continue;
    const r = m.row[i], a = edge(s, c.from[r], c.to[r]), b = edge(s, c.to[r], c.from[r]), lost = s.broken(i), share = (py - a) / (b - a);
    if (share < 0 || share > (lost ? .7 : 1)) continue;
    const from = s.x(m.sent[i]), to = s.x(isNaN(m.received[i]) ? m.sent[i] + s.usual : m.received[i]), distance = Math.abs(px - (from + (to - from) * share));
    if (distance < nearest) { nearest = distance; best = i; }
  }
  return best;
}
