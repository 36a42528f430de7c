// What a stress run did, on the lanes of the timeline.
import type { Period } from "./model";
import type { Scene } from "./scene";
import { duration } from "./text";

const isInView = (s: Scene, p: Period) => !!s.lanes[p.node] && p.to >= s.from && p.from <= s.to;

/** Draws each fault as a frame around its node's lane, from its beginning to its end. */
export function drawFaults(s: Scene) {
  const { g } = s;
  for (const fault of s.model.faults?.filter(p => isInView(s, p)) ?? []) {
    const lane = s.lanes[fault.node]!, y = lane.y - 21, height = lane.height + 25;
    const x = Math.max(s.x(fault.from), s.gutter - 4), width = Math.max(Math.min(s.x(fault.to), s.width + 4) - x, 2);

    g.fillStyle = g.strokeStyle = s.colour.dim;
    g.globalAlpha = .12; g.fillRect(x, y, width, height);
    g.globalAlpha = 1; g.lineWidth = 1; g.setLineDash([4, 3]); g.strokeRect(x + .5, y + .5, width, height); g.setLineDash([]);
    s.font(12, 600);
    const text = [fault.says + " by stress", fault.says].find(t => s.measure(t) < width - 10 && s.free(x + 6, y + 10, s.measure(t)));
    if (text) s.write(text, x + 6, y + 10, "ink", "card");
    s.spots.push({
      x, y, width, height: 20, lines: () => fault.place ? [fault.place] : [],
      text: `${s.names.node(fault.node)} was ${fault.says} for ${duration(fault.to - fault.from)}`, more: "staged by raftdiag stress",
    });
  }
}

/** Draws the clients' operations as bars below the lanes. Those that the failure is about get a colour and a label. */
export function drawCalls(s: Scene) {
  const { g } = s, weight = (p: Period) => +!!p.marked + +!!p.wrong, height = 8;
  const calls = s.model.calls?.filter(p => isInView(s, p)).sort((a, b) => weight(a) - weight(b)) ?? [];
  const colourOf = (p: Period) => p.wrong ? "bad" : p.marked ? "lead" : "quiet";
  const place = (p: Period) => ({ x: s.x(p.from), y: s.lanes[p.node]!.bottom - 22, width: Math.max(s.x(p.to) - s.x(p.from), 4) });

  for (const call of calls) {
    const { x, y, width } = place(call);
    g.fillStyle = s.colour[colourOf(call)]; g.strokeStyle = s.colour.paper; g.lineWidth = 2;
    g.beginPath(); g.rect(x, y, width, height); g.stroke(); g.fill();
    const more = `a client's command, from ${s.names.stamp(call.from, 3)} to ${s.names.stamp(call.to, 3)}`;
    s.spots.push({ x, y, width, height, text: `${s.names.node(call.node)}: ${call.says}`, more, lines: () => [call.place] });
  }

  s.font(12, 600);
  for (const call of calls.filter(p => p.marked).reverse()) {
    const { x, y, width } = place(call), long = s.measure(call.says), row = y + height + 10;
    const start = [x, x + width - long].find(at => at > s.gutter && at + long < s.width && s.free(at, row, long));
    if (start !== undefined) s.write(call.says, start, row, colourOf(call), "paper");
  }
}
