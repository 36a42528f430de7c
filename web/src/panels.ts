// What stands around the diagram, in words.
import { type Diagram, address } from "./diagram";
import { hasHistory } from "./history";
import type { Model, Remedy, Row } from "./model";
import { type Names, duration, element } from "./text";

const $ = (id: string) => document.getElementById(id)!;

export function header(model: Model, names: Names) {
  document.title = "raftdiag: " + model.headline;
  $("verdict").textContent = (model.state || "nothing read").toUpperCase();
  $("verdict").className = "badge " + model.state;
  const when = model.end > 0 ? `${names.day(0)} ${names.stamp(0)} to ${names.moment(model.end)} UTC` : "";
  $("where").textContent = [model.group, model.cause, when].filter(Boolean).join("  ·  ");
  $("headline").textContent = model.headline;
  const earlier = model.rows.filter(r => r.label === "earlier"), later = model.rows.filter(r => r.step).slice(FIRST_STEPS), folded = (r: Row) => later.includes(r) || r.label === "harmless" && model.state !== "fine" || hasHistory(model) && earlier.indexOf(r) > 0;
  addRows($("do"), model.rows.filter(r => !folded(r)));
  if (later.length) {
    const rest = element("details"), list = element("div", undefined, "do");
    addRows(list, later);
    rest.append(element("summary", later.length === 1 ? "1 more step" : `${later.length} more steps`), list);
    [...$("do").querySelectorAll(".step")].pop()!.append(rest);
  }
  if (model.command) $("do").append(element("b", "more"), command(model.command));
}

/** How many steps stand open; the diagram should stay in sight. */
const FIRST_STEPS = 4;

function addRows(box: HTMLElement, rows: Row[]) {
  rows.forEach((r, i) => {
    const body = element("div", undefined, r.step ? "step" : undefined);
    body.append(element("p", r.text, r.destroys && !r.run.length ? "risk" : r.label === "do first" ? "first" : undefined), ...r.run.map(command));
    box.append(element("b", r.step || rows[i - 1]?.label !== r.label ? r.label : ""), body);
  });
}

function command(text: string): HTMLElement {
  const box = element("div", undefined, "cmd"), code = element("code", text), copy = element("button", "Copy");
  copy.onclick = () => copyText(text, copy);
  box.append(code, copy);
  return box;
}

/** Copies text; a page opened from a file may have no clipboard of its own. */
function copyText(text: string, button: HTMLElement) {
  const area = element("textarea", text, "sr"), label = button.textContent;
  document.body.append(area);
  area.select();
  document.execCommand("copy");
  area.remove();
  button.textContent = "Copied";
  setTimeout(() => { button.textContent = label; }, 1200);
}

/** The lines that prove it. Without times there is no diagram to show them in. */
export function proof(model: Model, names: Names, diagram: Diagram | null) {
  model.proof.forEach((p, k) => {
    const item = element("li"), button = element("button"), time = p.at === null ? "" : names.moment(p.at, 3);
    button.append(element("span", String(k + 1), "n"), element("span", p.says), element("small", [time, p.place].filter(Boolean).join("  ")), element("code", p.text));
    if (diagram) {
      button.onclick = () => diagram.pick(k, true);
      button.onmouseenter = () => { diagram.scene.picked = k; diagram.draw(); };
    } else item.className = "on";
    item.append(button);
    $("proof").append(item);
  });
  $("proofbox").hidden = !model.proof.length;
  document.querySelector(".grid")!.classList.toggle("alone", !model.proof.length);
}

const TOPICS: [number, string][] = [[0, "appends and answers"], [2, "heartbeats"], [4, "votes"], [6, "proposals"], [7, "others"]];

/** The buttons below the diagram. */
export function filters(diagram: Diagram) {
  const s = diagram.scene, { model } = s, box = $("filters"), again = () => { filters(diagram); diagram.draw(); };
  box.replaceChildren();
  if (s.messages.count) {
    const counts = new Map<number, number>();
    for (const type of model.messages.type) { const topic = type < 6 ? type & ~1 : type; counts.set(topic, (counts.get(topic) ?? 0) + 1); }
    box.append(element("span", "Messages"));
    for (const [topic, name] of TOPICS) if (counts.has(topic)) {
      const button = element("button", `${name} ${counts.get(topic)!.toLocaleString("en")}`);
      button.setAttribute("aria-pressed", String(s.shown[topic]));
      button.onclick = () => { s.shown[topic] = !s.shown[topic]; if (topic < 6) s.shown[topic + 1] = s.shown[topic]; again(); };
      box.append(button);
    }
    if (model.messages.left) box.append(element("span", `${model.messages.left.toLocaleString("en")} more, outside of the incident, are left out`));
    box.append(...entryButtons(diagram, again));
  }
  const toggle = (name: string, on: boolean, act: () => void) => { const b = element("button", name); b.setAttribute("aria-pressed", String(on)); b.onclick = () => { act(); again(); }; box.append(b); };
  if (model.clock >= 0) toggle("clocks as logged", s.asLogged, () => s.clocks(!s.asLogged));
  if (s.folded.length || s.unfold) toggle(s.unfold ? "all nodes" : `${s.folded.length} more nodes`, true, () => { s.unfold = !s.unfold; diagram.resize(); });
  const link = element("button", "Copy link to this view");
  link.onclick = () => { history.replaceState(null, "", address(s)); copyText(location.href, link); };
  box.append(link, element("span", "Drag to move, Ctrl and wheel to zoom, n and p for the proof", "hint"));
}

function entryButtons(diagram: Diagram, again: () => void): HTMLElement[] {
  const s = diagram.scene, { entries } = s.model, at = entries.findIndex(e => e.index === s.entry);
  if (at < 0) return [];
  const step = (by: number, text: string, name: string) => {
    const button = element("button", text);
    button.setAttribute("aria-label", name);
    button.onclick = () => {
      const next = entries[Math.max(0, Math.min(entries.length - 1, at + by))], first = Math.min(...next.steps.map(x => x.at)), span = s.to - s.from;
      s.entry = next.index;
      if (first < s.from || first > s.to) diagram.view(first - span * .3, first + span * .7);
      again();
    };
    return button;
  };
  const box = element("span", undefined, "one");
  box.append("Entry", step(-1, "‹", "Entry before"), element("b", `${entries[at].index} ${entries[at].fate}`), step(1, "›", "Next entry"));
  return [box];
}

type Cell = string | number;

function table(head: Cell[], rows: Cell[][]): HTMLTableElement {
  const t = element("table"), line = (cells: Cell[], tag: "th" | "td") => { const tr = element("tr"); for (const c of cells) tr.append(element(tag, String(c))); return tr; };
  if (head.length) t.append(line(head, "th"));
  t.append(...rows.map(r => line(r, "td")));
  return t;
}

function section(title: string, ...content: HTMLElement[]) {
  const box = element("details"), scroll = element("div", undefined, "scroll");
  scroll.append(...content);
  box.append(element("summary", title), scroll);
  $("more").append(box);
}

/** The folded sections below the diagram. */
export function sections(model: Model, names: Names) {
  if (model.remedies.length) section("What to run, the safest first", ...model.remedies.map(remedy));
  if (model.harmless.length) section(`Alarming lines that are harmless here (${model.harmless.length})`, table(["line", "times", "why", "first"], model.harmless.map(h => [h.kind, h.times, h.why, h.place])));
  if (model.hypotheses.length) section("The hypotheses", table(["", "", ""], model.hypotheses.map(h => [h.verdict.replace("_", " "), h.name, h.says])));
  if (model.stages.length) section("How long writes took", table(["stage", "entries", "median", "99 % within", "longest", "the majority waited for"],
    model.stages.map(s => [s.name, s.entries, duration(s.median), duration(s.p99), duration(s.longest), s.decider < 0 ? "" : names.node(s.decider)])));
  if (model.groups.length > 1) groups(model);
  const rows = chronicle(model, names);
  if (rows.length) section("The same in words", table(["time", "node", "what"], rows));
}

/** A remedy: what it destroys comes before its commands. */
function remedy(r: Remedy): HTMLElement {
  const box = element("div", undefined, "remedy"), say = (name: string, text: string) => { if (text) box.append(element("p", `${name}: ${text}`)); };
  box.append(element("h3", r.title));
  say("Destroys", r.destroys);
  say("Not when", r.not_when);
  say("Keep", r.keep);
  for (const s of r.steps) {
    if (s.run) box.append(command(s.run));
    box.append(element("p", s.does + (s.destroys ? ` Destroys ${s.destroys}.` : "")));
  }
  return box;
}

/** The most groups that the table shows at once: finding is by typing. */
const SHOWN = 200;

function groups(model: Model) {
  const search = element("input"), place = element("div"), count = element("p");
  search.type = "search";
  search.placeholder = "name, verdict or cause";
  search.setAttribute("aria-label", "Search the groups");
  const all = model.groups.map(g => `${g.name} ${g.verdict} ${g.says}`.toLowerCase());
  const fill = () => {
    const wanted = search.value.toLowerCase().split(/\s+/).filter(Boolean), found = model.groups.filter((_, i) => wanted.every(w => all[i].includes(w)));
    count.textContent = found.length > SHOWN ? `the first ${SHOWN} of ${found.length.toLocaleString("en")}` : `${found.length} of ${model.groups.length}`;
    place.replaceChildren(table(["group", "verdict", ""], found.slice(0, SHOWN).map(g => [(g.name || "the cluster") + (g.alike > 1 ? ` and ${g.alike - 1} like it` : ""), g.verdict, g.says])));
  };
  search.oninput = fill;
  fill();
  section(`All groups (${model.groups.length.toLocaleString("en")})`, search, count, place);
}

/** The diagram as rows, for those who do not see it and those who search it. */
function chronicle(model: Model, names: Names): Cell[][] {
  const rows: [number, number, string][] = [];
  model.nodes.forEach((n, i) => {
    for (const r of n.roles) rows.push([r.from, i, (r.role === "leader" ? "leads" : "asks for votes" + (r.times > 1 ? `, ${r.times} times` : "")) + (r.term ? " in term " + r.term : "")]);
    n.runs.forEach((r, k) => {
      if (k) rows.push([r.from, i, "runs again"]);
      if (r.end !== "runs") rows.push([r.to, i, r.end === "died" ? "is gone" : "is stopped"]);
    });
    if (n.pause) rows.push([n.pause[0], i, "is paused for " + duration(n.pause[1] - n.pause[0])]);
  });
  for (const t of model.troubles) rows.push([t.from, t.node, (t.kind === "lost" ? `${t.times} ` : "") + t.says + (t.kind !== "lost" && t.times > 1 ? `, ${t.times} times` : "") + (t.to > t.from ? ", until " + names.stamp(t.to, 3) : "")]);
  return rows.sort((a, b) => a[0] - b[0] || a[1] - b[1]).slice(-400).map(([at, node, says]) => [names.moment(at, 3), names.node(node), says]);
}
