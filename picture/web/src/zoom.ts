// Finds what to zoom in on. Logs are mostly gaps between bursts, so the middle of a view is rarely worth a closer look.
import type { Scene } from "./scene";

/** The time of the drawn message that is nearest to a moment and passes a test, or undefined. */
function nearestMessage(s: Scene, at: number, passes: (i: number) => boolean): number | undefined {
  const { sent, count } = s.messages;
  let before = s.after(at) - 1, after = before + 1;
  while (before >= 0 && !passes(before)) before--;
  while (after < count && !passes(after)) after++;
  if (before < 0) return after < count ? sent[after] : undefined;
  return after < count && sent[after] - at < at - sent[before] ? sent[after] : sent[before];
}

/** The times at which something begins or ends on the lanes, for logs without messages. */
function listEvents(s: Scene): number[] {
  const { nodes, troubles, proof } = s.model;
  return [
    ...nodes.flatMap((n, i) => [...n.roles, ...n.runs].flatMap(period => [s.at(i, period.from), s.at(i, period.to)])),
    ...troubles.map(t => s.at(t.node, t.from)),
    ...proof.flatMap(p => p.at === null ? [] : s.at(p.node, p.at)),
  ];
}

/** The time of the message or event that is nearest to a moment. */
export function nearestContent(s: Scene, at: number): number {
  return nearestMessage(s, at, i => s.visible(i))
    ?? listEvents(s).reduce((best, time) => Math.abs(time - at) < Math.abs(best - at) ? time : best, Infinity);
}

/** What the buttons and keys zoom in on: the start of the selected incident if it is in view, and otherwise the middle. */
export function focus(s: Scene): number {
  const isInView = (at: number) => at >= s.from && at <= s.to, middle = (s.from + s.to) / 2;
  const at = nearestContent(s, s.interest !== null && isInView(s.interest) ? s.interest : middle);
  return isFinite(at) ? at : middle;
}
