// The picture of a deviation: the messages around the offending step, and each node's log right after it.
import type { Deviation, SceneNode, SceneStep } from "./model";
import { element, shorten } from "./text";

/** Renders the picture. It is laid out by the style sheet, so it needs no redrawing. */
export function drawDeviation(deviation?: Deviation) {
  if (!deviation) return;
  const nodes = deviation.scene.nodes ?? [], steps = deviation.scene.steps ?? [], box = document.getElementById("deviation")!;
  box.hidden = false;
  if (steps.length) box.append(sequence(nodes, steps, deviation));
  if (nodes.length) box.append(logs(nodes, deviation.node));
  const scroller = box.querySelector(".scroll"), focus = [...box.querySelectorAll<HTMLElement>(".offending .committed")].pop();
  if (scroller && focus) scroller.scrollLeft = focus.offsetLeft - scroller.clientWidth / 2;
}

function sequence(nodes: SceneNode[], steps: SceneStep[], { node, summary }: Deviation): HTMLElement {
  const lanes = [...new Set([...nodes.map(n => n.node), ...steps.flatMap(s => [s.from, s.to ?? ""])])].filter(Boolean);
  const box = element("div", undefined, "sequence"), head = element("div", undefined, "step"), names = element("div", undefined, "names");
  const rows = element("ol");
  box.style.setProperty("--lanes", String(lanes.length));
  // A lane has room for about eight letters, and addresses differ only at their end.
  const brief = shorten(lanes, 9);
  lanes.forEach((name, i) => {
    const isNumber = lanes.length <= 5 && /^\d{1,3}$/.test(name);
    names.appendChild(element("b", isNumber ? "node " + name : brief[i], name === node ? "risk" : undefined)).title = name;
  });
  head.append(element("small", "line"), names);
  for (const step of steps) {
    const row = rows.appendChild(element("li", undefined, "step")), line = element("small", String(step.at.line || ""));
    const label = element("div", undefined, "label"), [type] = step.label.split(/ \w+=/);
    line.title = step.at.source;
    label.append(element("b", type), step.label.slice(type.length));
    if (step.offending) label.append(element("p", summary));
    for (const flag of ["offending", "rejection", "lost"] as const) row.classList.toggle(flag, !!step[flag]);
    row.append(line, arrow(step, lanes), label);
  }
  box.append(element("h2", `Messages of node ${node} around the deviation`), head, rows, element("p", "Dashed: not received.", "legend"));
  return box;
}

/** Draws a message as an arrow between two lanes, and an action as a dot on one. */
function arrow(step: SceneStep, lanes: string[]): HTMLElement {
  const from = lanes.indexOf(step.from), to = step.to ? lanes.indexOf(step.to) : from, box = element("div", undefined, "lanes");
  const mark = box.appendChild(element("span", undefined, from === to ? "action" : from < to ? "arrow" : "arrow back"));
  mark.style.left = 100 * (Math.min(from, to) + .5) / lanes.length + "%";
  mark.style.width = 100 * Math.abs(to - from) / lanes.length + "%";
  box.role = "img";
  box.ariaLabel = step.to ? `node ${step.from} to node ${step.to}${step.lost ? ", not received" : ""}` : `node ${step.from}`;
  return box;
}

/** Logs up to this length have a column for each entry. */
const SHORT_LOG = 12;

/** Splits the indexes into ranges in which no node's term or commit state changes. */
function columns(nodes: SceneNode[]): [number, number][] {
  const ends = nodes.flatMap(n => [n.commit, n.commit_before, ...(n.log ?? []).flatMap(run => [run.first - 1, run.last])]);
  const last = ends.reduce((a, b) => Math.max(a, b), 0);
  const sorted = last <= SHORT_LOG ? Array.from({ length: last }, (_, i) => i + 1) : [...new Set(ends)].filter(i => i > 0).sort((a, b) => a - b);
  return sorted.map((end, i) => [(sorted[i - 1] ?? 0) + 1, end]);
}

/** The term of an entry: null if the trace does not show it, undefined if the node has no such entry. */
const termAt = (n: SceneNode, index: number) => n.log ? n.log.find(run => run.first <= index && index <= run.last)?.term : null;

const LEGEND = { committed: "committed", changed: "commit changed in this step", conflict: "terms differ", missing: "committed, but not in the log" };

function logs(nodes: SceneNode[], offender: string): HTMLElement {
  const box = element("div", undefined, "logs"), table = element("table"), ranges = columns(nodes);
  const conflicts = ranges.map(([index]) => new Set(nodes.map(n => termAt(n, index)).filter(term => typeof term === "number")).size > 1);
  if (ranges.length) table.insertRow().append(element("th", "index"), ...ranges.map(([a, b]) => element("th", a === b ? String(a) : `${a}–${b}`)));
  for (const n of nodes) {
    const row = table.insertRow(), name = row.appendChild(element("th", "node " + n.node));
    row.classList.toggle("offending", n.node === offender);
    name.append(element("small", `${n.role}, term ${n.term}`));
    if (n.injected) name.append(element("small", n.injected + " by the test"));
    if (!ranges.length) row.append(element("td", n.log ? "empty" : "not traced", "none"));
    ranges.forEach(([index], k) => {
      const term = termAt(n, index), cell = row.appendChild(element("td", term === undefined ? "" : String(term ?? "?")));
      cell.classList.toggle("entry", term !== undefined);
      cell.classList.toggle("committed", index <= n.commit);
      cell.classList.toggle("missing", index <= n.commit && term === undefined);
      cell.classList.toggle("changed", (index <= n.commit) !== (index <= n.commit_before));
      cell.classList.toggle("conflict", conflicts[k] && typeof term === "number");
    });
  }
  const scroller = element("div", undefined, "scroll"), legend = element("p", undefined, "legend");
  scroller.append(table);
  for (const [name, text] of Object.entries(LEGEND)) {
    if (table.querySelector("." + name)) legend.appendChild(element("span")).append(element("i", "", "entry " + name), text);
  }
  box.append(element("h2", "Logs after that step: the term of each entry"), scroller, legend);
  return box;
}
