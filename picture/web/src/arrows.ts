// Draws single messages as labelled arrows, if all labels fit.
import { NOT_SENT } from "./model";
import type { Arrow, Scene } from "./scene";

/** More arrows than this are not laid out at all. */
const MOST_ARROWS = 60;

/** The distance in pixels below which equal messages share an arrow. */
const SAME_PLACE = 4;

/** The side of a lane from which messages to another node leave. */
const edge = (s: Scene, node: number, to: number) => s.middle(node) + (s.middle(to) > s.middle(node) ? 9 : -9);

/** The fraction of its path that a message without a receipt is drawn with. It is a convention, since no log shows where it ends. */
function reach(s: Scene, row: number): number {
  const c = s.model.messages, from = c.from[row], to = c.to[row];
  const lanes = s.lanes.slice(Math.min(from, to), Math.max(from, to)).filter(Boolean).length || 1;
  return 1 - (c.fate[row] === NOT_SENT ? .7 * lanes + .3 * (lanes - 1) : .35) / lanes;
}

/** Whether a message arrives soon enough for a whole arrow. One that takes many widths of the view would run along its lane. */
const arrivesNearby = (s: Scene, i: number) => s.messages.received[i] - s.messages.sent[i] < s.to - s.from;

function newArrow(s: Scene, i: number): Arrow {
  const m = s.messages, c = s.model.messages, r = m.row[i], hasArrived = arrivesNearby(s, i);
  const x1 = s.x(m.sent[i]), y1 = edge(s, c.from[r], c.to[r]), share = hasArrived ? 1 : reach(s, r);
  const x2 = s.x(hasArrived ? m.received[i] : m.sent[i] + s.usual * share);
  return { message: i, count: 1, x1, y1, x2, y2: y1 + (edge(s, c.to[r], c.from[r]) - y1) * share, text: "" };
}

function describe(s: Scene, { message, count, isMixed }: Arrow): string {
  const c = s.model.messages, r = s.messages.row[message], index = c.index[r], entries = c.entries[r];
  let about = "";
  if (c.type[r] === 0 && entries && index) about = entries > 1 ? `#${index + 1}-${index + entries}` : `#${index + 1}`;
  if (c.type[r] === 1 && index > 0) about = `#${index}`;
  const took = s.messages.received[message] - s.messages.sent[message];
  let fate = isNaN(took) || arrivesNearby(s, message) ? "" : "takes " + s.names.span(took);
  if (s.broken(message)) fate = c.fate[r] === NOT_SENT ? "not sent" : "lost";
  return [c.names[c.type[r]], isMixed ? "" : about, count > 1 ? `×${count}` : "", fate].filter(Boolean).join(" ");
}

/** Returns the arrows of the given messages, or null if there are too many. Those whose label finds no room have none. */
export function layOutArrows(s: Scene, messages: number[]): Arrow[] | null {
  const c = s.model.messages, arrows: Arrow[] = [], latest = new Map<string, Arrow>();
  for (const i of messages) {
    const r = s.messages.row[i], key = [c.from[r], c.to[r], c.type[r], s.broken(i), arrivesNearby(s, i)].join();
    const arrow = newArrow(s, i), same = latest.get(key);
    if (Math.max(arrow.x1, arrow.x2) < s.gutter) continue;
    if (same && arrow.x1 - same.x1 < SAME_PLACE) {
      const first = s.messages.row[same.message];
      same.isMixed ||= c.index[first] !== c.index[r] || c.entries[first] !== c.entries[r];
      same.count++;
      continue;
    }
    latest.set(key, arrow);
    if (arrows.push(arrow) > MOST_ARROWS) return null;
  }

  for (const arrow of arrows.toSorted((a, b) => +s.broken(b.message) - +s.broken(a.message))) placeLabel(s, arrow, arrows);
  return arrows;
}

/** Puts a label beside its arrow, clear of the lanes and of other labels, and if possible of other arrows. */
function placeLabel(s: Scene, arrow: Arrow, all: Arrow[]) {
  s.font(12, s.broken(arrow.message) ? 600 : 400);
  arrow.text = describe(s, arrow);
  const width = s.measure(arrow.text), xAt = (a: Arrow, y: number) => a.x1 + (a.x2 - a.x1) * (y - a.y1) / (a.y2 - a.y1);

  let fewest = Infinity;
  for (const share of [.5, .7, .3, .85, .15, .6, .4, .78, .22, 1]) for (const side of [1, -1]) {
    const y = arrow.y1 + (arrow.y2 - arrow.y1) * share, ends = [xAt(arrow, y - 6), xAt(arrow, y + 6)];
    const x = side > 0 ? Math.max(...ends) + 8 : Math.min(...ends) - 8 - width;
    const isOnLane = s.lanes.some(lane => lane && y > lane.y - 9 && y < lane.bottom + 8);
    const isTaken = all.some(({ label: l }) => l && Math.abs(l.y - y) < 14 && x < l.x + l.width + 8 && l.x < x + width + 8);
    if (x < s.gutter || x + width > s.width || isOnLane || isTaken || !s.free(x, y, width)) continue;

    const reaches = (a: Arrow) => y > Math.min(a.y1, a.y2) - 12 && y < Math.max(a.y1, a.y2) + 12; // with its head or its cross
    const crossed = all.filter(a => a !== arrow && reaches(a) && xAt(a, y) > x - 6 && xAt(a, y) < x + width + 6).length;
    if (crossed >= fewest) continue;
    fewest = crossed;
    arrow.label = { x, y, width };
  }
}

/** Draws the lines. The followed entry's are thick. */
export function drawArrows(s: Scene, arrows: Arrow[]) {
  const { g, messages: m } = s, c = s.model.messages;
  g.lineCap = "round";
  for (const { message, x1, y1, x2, y2 } of arrows) {
    const r = m.row[message], isBroken = s.broken(message), hasArrived = arrivesNearby(s, message);
    const isFollowed = s.entry > 0 && (c.type[r] === 0 && c.index[r] < s.entry && s.entry <= c.index[r] + c.entries[r]
      || c.type[r] === 1 && c.index[r] === s.entry);
    g.strokeStyle = g.fillStyle = isBroken ? s.colour.bad : isFollowed ? s.colour.ink : s.colour.life;
    g.lineWidth = isFollowed ? 2.5 : 1.5;
    g.setLineDash(hasArrived || isBroken ? [] : [1, 5]);
    g.beginPath(); g.moveTo(x1, y1); g.lineTo(x2, y2); g.stroke();
    g.setLineDash([]);

    g.beginPath();
    if (isBroken) {
      for (const d of [-5, 5]) { g.moveTo(x2 - 5, y2 - d); g.lineTo(x2 + 5, y2 + d); }
      g.stroke();
    } else if (hasArrived) {
      const angle = Math.atan2(y2 - y1, x2 - x1);
      g.moveTo(x2, y2);
      for (const d of [-.4, .4]) g.lineTo(x2 - 11 * Math.cos(angle + d), y2 - 11 * Math.sin(angle + d));
      g.fill();
    }
  }

  for (const { message, text, label } of arrows) {
    if (!label) continue;
    s.font(12, s.broken(message) ? 600 : 400);
    g.strokeStyle = s.colour.paper; g.lineWidth = 3; g.lineJoin = "round"; g.textAlign = "left"; g.textBaseline = "middle";
    g.strokeText(text, label.x, label.y);
    s.write(text, label.x, label.y, s.broken(message) ? "bad" : "ink");
  }
  s.caption = "Arrows: single messages. A cross marks a loss, and a dotted line a receipt that is not logged or comes much later.";
}

/** The message whose arrow or label is nearest to a point of the canvas, or -1. */
export function messageAt(s: Scene, x: number, y: number): number {
  let best = -1, nearest = 7;
  for (const { message, x1, y1, x2, y2, label } of s.arrows) {
    if (label && Math.abs(y - label.y) < 7 && x >= label.x && x <= label.x + label.width) return message;
    const share = Math.max(0, Math.min(1, ((x - x1) * (x2 - x1) + (y - y1) * (y2 - y1)) / ((x2 - x1) ** 2 + (y2 - y1) ** 2)));
    const distance = Math.hypot(x - x1 - (x2 - x1) * share, y - y1 - (y2 - y1) * share);
    if (distance < nearest) { nearest = distance; best = message; }
  }
  return best;
}
