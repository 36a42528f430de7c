import type { Follower, Model } from "./model";
import { type Names, pencil } from "./text";

const STATIONS = ["sent", "received", "answered", "heard", "matched", "committed"];

/** Draws how far the stuck entry got with each follower: the diagram's lanes, with evenly spaced stages instead of time. */
export function drawWay(model: Model, names: Names): boolean {
  const box = document.getElementById("way")!, stuck = model.stuck;
  if (!stuck || !stuck.followers.length) return false;
  box.hidden = false;
  const followers = stuck.followers.slice(0, 8), svg = box.querySelector("svg")!, width = box.clientWidth, small = width < 700;
  const blocked = followers.some(f => f.status === "blocked" || f.status === "down"), late = !blocked && followers.some(f => f.status === "late");
  box.querySelector("h2")!.textContent = (stuck.index ? "Where entry " + stuck.index : "Where the write") + (late ? " was delayed" : " is stuck");

  const order = model.nodes.map((_, i) => i).filter(i => i === stuck.leader || followers.some(f => f.node === i));
  const short = (name: string) => name.length > 10 ? "…" + name.slice(-8) : name;
  const label = (i: number) => small ? short(names.brief[i]) : i === stuck.leader ? "leader " + names.brief[i] : names.node(i);
  const left = (small ? 8 : 24) + Math.max(...order.map(i => label(i).length)) * (small ? 8 : 9), height = 42 + (order.length - 1) * 50;
  const y = (i: number) => 20 + order.indexOf(i) * 50, x = (k: number) => left + (small ? 26 : 34) + k * (width - left - (small ? 50 : 90)) / 6;
  const { put, line, cross } = pencil(svg);
  svg.setAttribute("viewBox", `0 0 ${width} ${height}`);
  svg.setAttribute("height", String(height));
  const dot = (at: number, row: number, reached: boolean) =>
    put("circle", { cx: at, cy: row, r: 5.5, fill: reached ? "var(--ink)" : "var(--paper)", stroke: reached ? "var(--ink)" : "var(--quiet)", "stroke-width": 2 });
  const anchors = small ? ["middle", "middle", "end", "start", "start", "middle", "middle"] : Array(7).fill("middle");
  const stopped = new Set<number>(); // stages at which the write stops
  const clear = (k: number) => k === 4 && stopped.has(4); // of the crosses before that stage
  const say = (k: number, row: number, text: string, reached: boolean, wrong: boolean) => put("text", {
    x: x(k) + (clear(k) ? (small ? 0 : -6) : small ? [0, 0, 6, -6, -8, 0, 0][k] : 0), y: small && k === 5 ? row - 32 : row, fill: `var(--${wrong ? "bad" : reached ? "ink" : "dim"})`, "font-size": small ? 11 : 13,
    "text-anchor": k === 1 && wrong ? "end" : clear(k) ? "start" : anchors[k], "font-weight": wrong ? 700 : 400, stroke: "var(--paper)", "stroke-width": 4, "paint-order": "stroke",
  }, wrong ? (late ? text + " late" : "not " + text) : text);

  const middle = y(stuck.leader);
  for (const i of order) {
    line(left, y(i), width, y(i), "hair", 1);
    put("text", { x: 0, y: y(i) + 5, fill: "var(--ink)", "font-size": small ? 12 : 14, "font-weight": 600 }, label(i));
  }
  let sent = false, heard = false;
  for (const f of followers) {
    const way = progress(f), row = y(f.node), above = row < middle, halted = f.status !== "passed" && f.status !== "unknown";
    const legs = [[x(1), middle, x(2), row], [x(2), row, x(3), row], [x(3), row, x(4), middle]] as const;
    legs.forEach((leg, k) => {
      const waited = f.status === "late" && k + 1 === Math.min(way.stop, 3);
      if (waited) return line(...leg, "bad", 3, "10 7");
      if (way.reached(k + 1)) return line(...leg, "ink", 3);
      if (k + 1 !== way.stop) return line(...leg, "hair", 2, "1 6");
      const end = [leg[0] + (leg[2] - leg[0]) * .6, leg[1] + (leg[3] - leg[1]) * .6] as const;
      line(leg[0], leg[1], ...end, halted ? "bad" : "quiet", 3, halted ? "none" : "1 6");
      if (halted) cross(...end);
      else put("text", { x: end[0] + 8, y: end[1] + 4, fill: "var(--dim)", "font-size": 13, "font-weight": 700 }, "?");
    });
    if (halted && f.status !== "late" && (way.stop === 0 || way.stop === 4)) { // never sent, or acknowledged but not counted
      const share = way.stop === 0 ? (small ? .4 : .24) : .8, leg = legs[way.stop === 0 ? 0 : 2];
      const end = [leg[0] + (leg[2] - leg[0]) * share, leg[1] + (leg[3] - leg[1]) * share] as const;
      if (way.stop === 0) line(leg[0], leg[1], ...end, "bad", 3);
      cross(...end);
    }
    sent ||= way.reached(0);
    heard ||= way.reached(3);
    if (halted) stopped.add(way.stop);
    dot(x(2), row, way.reached(1));
    dot(x(3), row, way.reached(2));
    say(2, row + (above ? -11 : 20), "received", way.reached(1), halted && way.stop === 1);
    say(3, row + (above ? -11 : 20), "responded", way.reached(2), halted && way.stop === 2);
  }
  line(x(0), middle, x(1), middle, "ink", 3);
  const applied = stuck.gate === "applied", committed = stuck.gate === "committed";
  if (late || applied) line(x(4), middle, x(late ? 6 : 5), middle, "ink", 3);
  if (committed || applied) {
    const k = committed ? 4 : 5;
    line(x(k), middle, x(k + .5), middle, "bad", 3);
    cross(x(k + .5), middle);
    stopped.add(k + 1);
  }
  dot(x(0), middle, true);
  if (!small || !stopped.has(0)) say(0, middle + 20, "proposed", true, false);
  const refused = stopped.has(4);
  const stations: [number, string, boolean, boolean][] = [[1, "sent", sent, stopped.has(0)], [4, refused ? "accepted" : "delivered", late || heard && !refused, stopped.has(3) || refused],
    [5, "committed", late || applied, committed], [6, "applied", late, applied]];
  for (const [k, text, reached, wrong] of stations) {
    dot(x(k), middle, reached);
    if (!small || k < 6 || !refused) say(k, middle + 20, text, reached, wrong); // there is no room for both
  }
  svg.setAttribute("aria-label", followers.map(f => names.node(f.node) + ": " + f.says).join("; "));
  return true;
}

/** How far an entry got with a follower: the stage at which it stopped, and whether it passed a given one. */
function progress(f: Follower) {
  const stop = STATIONS.indexOf(f.status === "passed" ? "committed" : f.gate);
  // A status output shows what the leader accepted, but not the preceding messages.
  const seen = f.gate !== "matched" || f.passed.length > 0;
  return { stop, reached: (k: number) => seen && stop > k || f.passed.includes(STATIONS[k]) };
}
