// Chooses how the messages in view are drawn: as labelled arrows if those fit, and otherwise as a rate.
import { drawArrows, layOutArrows } from "./arrows";
import { drawRates } from "./rate";
import type { Trouble } from "./model";
import type { Scene } from "./scene";
import { clamp } from "./text";

/** An arrow at the edge of the view may have no room for its label, which is no reason to hide all others. */
const EDGE = 40;

export function drawTraffic(s: Scene) {
  const shown: number[] = [];
  for (let i = s.after(s.from - s.slow - 1), end = s.after(s.to); i < end; i++) if (s.visible(i)) shown.push(i);

  const arrows = layOutArrows(s, shown);
  const fits = arrows?.every(a => a.label || Math.min(a.x1, a.x2) < s.gutter + EDGE || Math.max(a.x1, a.x2) > s.width - EDGE);
  if (arrows && (fits || s.isClosest)) {
    s.arrows = arrows;
    return drawArrows(s, arrows);
  }
  drawRates(s, shown.length);
  labelLosses(s);
}

/** Writes each run of lost messages above its sender's rate. */
function labelLosses(s: Scene) {
  const many = s.model.troubles.length > 12;
  s.font(12, 600);
  for (const t of s.model.troubles) {
    const to = t.peers[0], isHidden = !s.lanes[t.node] || !s.lanes[to];
    if (t.kind !== "lost" || isHidden || many && t.times < 2) continue;
    const from = s.at(t.node, t.from), until = s.at(t.node, t.to);
    if (until < s.from || from > s.to) continue;

    // Several links of one sender often fail together, and their labels then follow each other.
    const text = t.says, width = s.measure(text), y = s.lanes[t.node]!.y - s.rateHeight - 11;
    const start = clamp(s.x(from), s.gutter + 4, Math.max(s.gutter + 4, s.width - width - 8));
    const after = s.texts.filter(other => other.y === y).map(other => other.x + other.width + 14);
    const x = [start, ...after.filter(at => at > start && at < s.x(until))].find(at => at + width < s.width && s.free(at, y, width));
    if (x === undefined) continue;
    s.write(text, x, y, "bad", "soft");
    const more = `${s.names.stamp(t.from, 3)} to ${s.names.stamp(t.to, 3)}`;
    s.spots.push({ x, y: y - 8, width, height: 16, text: `${s.names.node(t.node)}: ${countLosses(t)}`, more,
      lines: () => s.lines.listAt(t.node, t.from) });
  }
}

/** Counts a run of losses. The answer's rows also count the messages in flight, which have not been received either. */
export const countLosses = (t: Trouble) =>
  `${t.times} ${t.says}` + (t.in_flight ? `, and ${t.in_flight} more in flight when the logs end` : "");
