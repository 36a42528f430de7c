// What a stress run did, on the lanes of the timeline.
import type { Scene } from "./scene";
import { duration } from "./text";

/** Draws each cut as a frame around its node's lane, from the cut to the heal. */
export function drawCuts(s: Scene) {
  const { g } = s;
  for (const cut of s.model.cuts ?? []) {
    const lane = s.lanes[cut.node];
    if (!lane || cut.to < s.from || cut.from > s.to) continue;
    const x = Math.max(s.x(cut.from), s.gutter - 4), width = Math.max(Math.min(s.x(cut.to), s.width + 4) - x, 2);
    const y = lane.y - 21, height = lane.height + 25;

    g.fillStyle = g.strokeStyle = s.colour.dim;
    g.globalAlpha = .12; g.fillRect(x, y, width, height);
    g.globalAlpha = 1; g.lineWidth = 1; g.setLineDash([4, 3]); g.strokeRect(x + .5, y + .5, width, height); g.setLineDash([]);
    s.font(12, 600);
    if (s.measure(cut.says) < width - 14) s.write(cut.says, x + 8, y + 11, "ink");
    s.spots.push({ x, y, width, height: 20, text: `${s.names.node(cut.node)} was ${cut.says} for ${duration(cut.to - cut.from)}`, more: "staged by raftdiag stress" });
  }
}

/** Marks the operations of the witness. */
export function drawCalls(s: Scene) {
  const { g } = s;
  for (const call of s.model.calls ?? []) {
    const lane = s.lanes[call.node];
    if (!lane || call.to < s.from || call.from > s.to) continue;
    const x = s.x(call.from), width = Math.max(s.x(call.to) - x, 4), y = lane.y + lane.height + 1, height = 8;

    g.fillStyle = s.colour.bad; g.strokeStyle = s.colour.paper; g.lineWidth = 2;
    g.beginPath(); g.rect(x, y, width, height); g.stroke(); g.fill();
    s.font(12, 600);
    const long = s.measure(call.says), row = y + height + 11;
    const start = [x, x + width - long].find(at => at > s.gutter && at + long < s.width && s.free(at, row, long));
    if (start !== undefined) s.write(call.says, start, row, "bad", "paper");
    s.spots.push({ x, y, width, height, text: `${s.names.node(call.node)}: ${call.says}`, more: "an operation of the witness" });
  }
}
