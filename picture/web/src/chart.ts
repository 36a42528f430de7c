// The scenes of report/chart: the messages around a finding with each node's log, and the stuck write beside a committed one.
import type { Lines } from "./lines";
import type { Model, SceneData, SceneNode, SceneStep, Sequence } from "./model";
import { element, shorten } from "./text";
import { drawTimes } from "./times";

const $ = (id: string) => document.getElementById(id)!;

/** Draws the diagram of a write in the place of the previous one. Without one, the section is hidden. */
export function drawSequence(diagram: Sequence | undefined, lines: Lines, title?: string) {
  const isStuck = diagram?.writes.some(w => w.stuck);
  $("sequence").hidden = !diagram;
  $("sequence").querySelector("h2")!.textContent = title ?? (isStuck ? "Where the write stops" : "The last committed write");
  $("finding").textContent = diagram?.finding ?? "";
  $("finding").className = diagram && !diagram.open ? "decided" : "";
  $("legend").textContent = diagram ? ["Select a row to see its log lines.", ...diagram.notes].join(" ") : "";

  $("writes").replaceChildren(...(diagram?.writes ?? []).map(write => {
    const figure = element("figure", undefined, write.stuck ? "write stuck" : "write");
    figure.append(element("figcaption", write.title), drawSteps(write, lines), ...write.times ? [drawTimes(write.times)] : []);
    return figure;
  }));
}

/** Draws the findings in the place of the previous ones. The style sheet lays them out, so they need no redrawing. */
export function drawFindings({ deviation, scenes = [] }: Model, lines: Lines) {
  const box = $("deviation"), main = scenes[0]?.secondary ? undefined : scenes[0];
  box.replaceChildren();
  if (deviation) {
    const steps = deviation.scene.steps?.map(step => step.offending ? { ...step, caption: deviation.summary } : step) ?? [];
    box.append(drawScene({ ...deviation.scene, steps }, lines, `Messages of node ${deviation.node} around the deviation`, deviation.node));
  }
  if (main) box.append(drawScene(main, lines, "Messages around the evidence"));
  for (const scene of scenes.slice(main ? 1 : 0)) {
    const picture = drawScene({ ...scene, title: undefined }, lines, "Messages around its evidence");
    box.appendChild(element("details")).append(element("summary", "Also: " + scene.title), picture);
  }
  box.hidden = !box.childElementCount;

  const scroller = box.querySelector(".scroll"), focus = [...box.querySelectorAll<HTMLElement>(".offending .committed")].pop();
  if (scroller) scroller.scrollLeft = focus ? focus.offsetLeft - scroller.clientWidth / 2 : scroller.scrollWidth;
}

/** offender is the node that broke a rule in a trace. */
function drawScene(scene: SceneData, lines: Lines, heading: string, offender?: string): HTMLElement {
  const box = element("div", undefined, "scene"), nodes = [...scene.nodes ?? [], ...scene.before ?? []];
  if (scene.steps?.length) box.append(sequence(scene, lines, heading, offender));
  if (offender === undefined ? nodes.some(n => n.log?.length) : nodes.length) box.append(logs(scene, offender));
  return box;
}

const STROKES = { lost: "Dashed: not received.", unconfirmed: "Dotted: delivery unknown.", gap: "Broken lifelines: lines skipped." };

function sequence(scene: SceneData, lines: Lines, heading: string, offender?: string): HTMLElement {
  const box = element("div", undefined, "sequence"), steps = drawSteps(scene, lines, offender);
  const strokes = Object.entries(STROKES).filter(([name]) => steps.querySelector("." + name)).map(([, text]) => text);
  box.append(element("h2", heading));
  if (scene.title) box.append(element("p", scene.title, "title"));
  box.append(steps, element("p", ["Select a row to see its log line.", ...strokes, ...scene.notes ?? []].join(" "), "legend"));
  return box;
}

const FAULTS = new Set(["blocked", "lost", "unavailable", "rejected", "late"]);

/** Draws the names of the nodes, and a row for each step. */
function drawSteps(scene: SceneData, lines: Lines, offender?: string): HTMLElement {
  const nodes = scene.nodes ?? [], steps = scene.steps ?? [], hasTimes = steps.some(step => step.time), isOfWrite = !!steps[0]?.state;
  const lanes = [...new Set([...nodes.map(n => n.node), ...steps.flatMap(s => [s.from, s.to ?? ""])])].filter(Boolean);
  if (!isOfWrite) lanes.sort((a, b) => a.length - b.length || (a < b ? -1 : 1));

  const box = element("div"), head = element("div", undefined, "step"), names = element("div", undefined, "names");
  box.style.setProperty("--lanes", String(lanes.length));
  box.classList.toggle("timed", hasTimes);

  // A lane has room for about eight letters, and addresses differ only at their end.
  const brief = shorten(lanes, 9);
  lanes.forEach((name, i) => {
    const role = isOfWrite && i === 0 ? "leader " : lanes.length <= 5 && /^\d{1,3}$/.test(name) ? "node " : "";
    names.appendChild(element("b", role + brief[i], name === offender ? "risk" : undefined)).title = name;
  });
  head.append(element("small", hasTimes ? "time" : "line"), names);

  const rows = element("ol");
  steps.forEach((step, i) => {
    if (step.gap) {
      const gap = rows.appendChild(element("li", undefined, "step gap"));
      gap.append(element("small"), element("div", undefined, "lanes"));
      gap.title = gap.ariaLabel = "lines skipped";
    }

    const row = rows.appendChild(element("li", undefined, "step")), time = step.time === steps[i - 1]?.time ? "" : step.time;
    for (const flag of ["offending", "evidence", "rejection", "lost", "unconfirmed", "process", "client"] as const) {
      row.classList.toggle(flag, !!step[flag]);
    }
    if (step.state) row.dataset.state = step.state;
    if (FAULTS.has(step.state!)) row.classList.add("offending");

    row.append(element("small", hasTimes ? time : String(step.at.line || "")), arrow(step, lanes));
    if (step.state !== "omitted") addLabel(row, step, lines);
  });
  box.append(head, rows);
  return box;
}

const placeOf = (at: { source: string; line: number }) => `${at.source}:${at.line}`;

/** Adds the label of a step, as a button that shows its lines below the row. */
function addLabel(row: HTMLElement, step: SceneStep, lines: Lines) {
  const box = row.appendChild(element("button", undefined, "label")), [type] = step.label.split(/ \w+=/);
  box.append(element("b", type));
  for (const word of step.label.slice(type.length).split(" ").slice(1)) box.append(" ", word === step.wrong ? element("mark", word) : word);
  if (step.text) box.append(" " + step.text);
  if (step.count) box.append(" ", element("span", "×" + step.count.toLocaleString("en"), "count"));
  if (step.evidence) box.append(" ", element("small", placeOf(step.at)));
  if (step.caption) box.append(element("span", step.caption, "caption"));

  box.ariaExpanded = "false";
  box.dataset.key = step.state ? [step.from, step.to, step.label].join() : placeOf(step.at) + step.label;
  row.querySelector<HTMLElement>(".lanes")!.onclick = box.onclick = () => {
    const shown = row.querySelector(".raw");
    box.ariaExpanded = String(!shown);
    if (shown) shown.remove();
    else row.appendChild(element("div", undefined, "raw")).append(...renderLines(step, lines));
  };
}

function renderLines(step: SceneStep, lines: Lines): HTMLElement[] {
  if (step.lines?.length) return step.lines.flatMap(q => lines.render(placeOf(q), q.text, q.says));
  if (step.at.line) return lines.render(placeOf(step.at));
  if (step.state === "expected") return [element("p", "The write does not get this far.")];
  if (step.state === "not_logged") return [element("p", "No log line shows this step, which does not mean that it failed.")];
  return [element("p", "This step follows from the others, and has no log line of its own in this report.")];
}

/** Draws a message as an arrow between two lanes, and an action as a dot on one. */
function arrow(step: SceneStep, lanes: string[]): HTMLElement {
  const from = lanes.indexOf(step.from), to = step.to ? lanes.indexOf(step.to) : from, box = element("div", undefined, "lanes");
  if (from < 0 || step.state === "omitted") return box; // the line names no node, or only the row is kept

  const mark = box.appendChild(element("span", undefined, from === to ? "action" : from < to ? "arrow" : "arrow back"));
  mark.style.left = 100 * (Math.min(from, to) + .5) / lanes.length + "%";
  mark.style.width = 100 * Math.abs(to - from) / lanes.length + "%";
  box.role = "img";
  box.ariaLabel = step.to ? `node ${step.from} to node ${step.to}${step.lost ? ", not received" : ""}` : `node ${step.from}`;
  return box;
}

/** In a trace, logs up to this length have a column for each entry. */
const SHORT_LOG = 12;

/** Splits the indexes into ranges in which no node's term or commit state changes. */
function columns(nodes: SceneNode[], short: number): [number, number][] {
  const commits = nodes.filter(n => !n.commit_unknown).flatMap(n => [n.commit, n.commit_before]);
  const ends = [...commits, ...nodes.flatMap(n => n.log ?? []).flatMap(run => [run.first - 1, run.last])];
  const empty = ends.includes(-1) ? -1 : 0; // where an empty log ends
  const last = ends.reduce((a, b) => Math.max(a, b), empty);
  const sorted = last <= short ? Array.from({ length: last - empty }, (_, i) => empty + i + 1)
    : [...new Set(ends)].filter(i => i > empty).sort((a, b) => a - b);
  return sorted.map((end, i) => [(sorted[i - 1] ?? empty) + 1, end]);
}

/** The term of an entry: null if the trace does not show it, undefined if the node has no such entry. */
const termAt = (n: SceneNode, index: number) => n.log ? n.log.find(run => run.first <= index && index <= run.last)?.term : null;

const LEGEND = {
  committed: "committed", changed: "commit changed in this step", conflict: "terms differ", missing: "committed, but not in the log",
  absent: "not in its log", unshown: "no line shows that it has the entry",
};

function logs(scene: SceneData, offender?: string): HTMLElement {
  const before = scene.before ?? [], nodes = (scene.nodes ?? []).flatMap(n => [...before.filter(x => x.node === n.node), n]);
  const box = element("div", undefined, "logs"), table = element("table"), ranges = columns(nodes, scene.moment ? 0 : SHORT_LOG);
  const whole = [...new Set(nodes.map(n => n.node))], brief = shorten(whole, 9);
  const conflicts = ranges.map(([index]) => new Set(nodes.map(n => termAt(n, index)).filter(term => typeof term === "number")).size > 1);
  if (ranges.length) table.insertRow().append(element("th", "index"), ...ranges.map(([a, b]) => element("th", a === b ? String(a) : `${a}–${b}`)));
  for (const n of nodes) {
    const row = table.insertRow(), title = "node " + brief[whole.indexOf(n.node)] + (before.includes(n) ? ", before" : "");
    const name = row.appendChild(element("th", title));
    row.classList.toggle("offending", n.node === offender);
    const state = [n.role, n.term_unknown ? "" : `term ${n.term}`, `commit ${n.commit_unknown ? "?" : n.commit}`];
    name.append(element("small", state.filter(Boolean).join(", ")));
    if (n.injected) name.append(element("small", n.injected + " by the test"));
    if (!ranges.length) row.append(element("td", n.log ? "empty" : "not traced", "none"));
    ranges.forEach(([index], k) => {
      const term = termAt(n, index), cell = row.appendChild(element("td", term === undefined ? "" : String(term ?? "?")));
      const isAbsent = term === undefined && !n.end_unknown, isCommitted = !n.commit_unknown && index <= n.commit;
      cell.classList.toggle("entry", term !== undefined);
      cell.classList.toggle("committed", isCommitted);
      cell.classList.toggle("missing", isCommitted && isAbsent);
      cell.classList.toggle("absent", !isCommitted && isAbsent && !!scene.moment);
      cell.classList.toggle("unshown", term === undefined && !isAbsent);
      cell.classList.toggle("changed", (index <= n.commit) !== (index <= n.commit_before));
      cell.classList.toggle("conflict", conflicts[k] && typeof term === "number");
    });
  }
  const scroller = element("div", undefined, "scroll"), legend = element("p", undefined, "legend");
  scroller.append(table);
  for (const [name, text] of Object.entries(LEGEND)) {
    if (table.querySelector("." + name)) legend.appendChild(element("span")).append(element("i", "", "entry " + name), text);
  }
  if (nodes.some(n => n.log?.some(run => run.term === null))) legend.append(element("span", "? term unknown"));
  if (scene.moment) legend.append(element("span", "A log is what its node reports to have appended, sent or accepted."));
  box.append(element("h2", `Logs ${scene.moment ?? "after that step"}: the term of each entry`), scroller, legend);
  return box;
}
