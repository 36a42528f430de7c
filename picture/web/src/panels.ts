// The diagram's filters, and the collapsed sections below it.
import { writeAddress } from "./address";
import type { Diagram } from "./diagram";
import type { Model } from "./model";
import { search as searchLines } from "./search";
import { type Names, duration, element } from "./text";
import { countLosses } from "./traffic";

const $ = (id: string) => document.getElementById(id)!;

export function command(text: string): HTMLElement {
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
  button.focus();
  button.textContent = "Copied";
  setTimeout(() => { button.textContent = label; }, 1200);
}

const TOPICS: [number, string][] = [[0, "appends"], [2, "heartbeats"], [4, "votes"], [6, "proposals"], [7, "others"]];

/** Makes a button that is on or off. Its key identifies it among those of the next drawing. */
function toggle(key: string, name: string, isOn: boolean, act: () => void): HTMLElement {
  const button = element("button", name);
  button.dataset.key = key;
  button.ariaPressed = String(isOn);
  button.onclick = act;
  return button;
}

/** A button for each node, which hides its lane, its messages and its lines. The last one that is shown stays. */
function nodeButtons(diagram: Diagram): HTMLElement[] {
  const s = diagram.scene, { nodes } = s.model;
  const again = () => { diagram.resize(); filters(diagram); searchLines(diagram); };
  const buttons = nodes.map((n, i) => toggle("node " + n.name, s.names.node(i), !s.hidden.has(i), () => {
    if (!s.hidden.delete(i) && s.hidden.size + 1 < nodes.length) s.hidden.add(i);
    s.current = null;
    again();
  }));

  const all = element("button", "Show all");
  all.dataset.key = "all nodes";
  all.onclick = () => { s.hidden.clear(); again(); };
  return nodes.length > 1 ? [element("span", "Nodes"), ...buttons, all] : [];
}

/** Draws the buttons around the diagram, and keeps the focus on the one that has it. */
export function filters(diagram: Diagram) {
  const s = diagram.scene, { model } = s, box = $("filters"), again = () => { filters(diagram); diagram.draw(); };
  const focused = (document.activeElement as HTMLElement | null)?.dataset.key;
  $("nodes").replaceChildren(...nodeButtons(diagram));
  box.replaceChildren();
  if (s.messages.count) {
    const counts = new Map<number, number>();
    for (const type of model.messages.type) { const topic = type < 6 ? type & ~1 : type; counts.set(topic, (counts.get(topic) ?? 0) + 1); }
    box.append(element("span", "Messages"));
    for (const [topic, name] of TOPICS) if (counts.has(topic)) {
      box.append(toggle(name, `${name} ${counts.get(topic)!.toLocaleString("en")}`, s.shown[topic], () => {
        s.shown[topic] = !s.shown[topic];
        if (topic < 6) s.shown[topic + 1] = s.shown[topic];
        again();
      }));
    }
    if (model.messages.left) box.append(element("span", `${model.messages.left.toLocaleString("en")} more outside the incident are omitted`));
    box.append(...entryButtons(diagram, again));
  }
  if (model.clock >= 0) box.append(toggle("clocks", "uncorrected clocks", s.asLogged, () => { s.clocks(!s.asLogged); again(); }));

  const link = element("button", "Copy link to this view");
  link.dataset.key = "link";
  link.onclick = () => { history.replaceState(null, "", writeAddress(diagram, true)); copyText(location.href, link); };
  const hint = "Drag to pan, Ctrl+scroll to zoom. Keys: ← → + −, j k for marks, n p for evidence, / to search";
  box.append(link, element("span", hint, "hint"));
  [...$("diagram").querySelectorAll<HTMLElement>(".filters [data-key]")].find(button => button.dataset.key === focused)?.focus();
}

function entryButtons(diagram: Diagram, again: () => void): HTMLElement[] {
  const s = diagram.scene, { entries } = s.model, at = entries.findIndex(e => e.index === s.entry);
  if (at < 0) return [];
  const step = (by: number, text: string, name: string) => {
    const button = element("button", text);
    button.ariaLabel = button.dataset.key = name;
    button.onclick = () => {
      const next = entries[Math.max(0, Math.min(entries.length - 1, at + by))], first = Math.min(...next.steps.map(x => x.at)), span = s.to - s.from;
      s.entry = next.index;
      if (first < s.from || first > s.to) diagram.view(first - span * .3, first + span * .7);
      again();
    };
    return button;
  };
  const box = element("span", undefined, "one");
  box.append("Entry", step(-1, "‹", "Previous entry"), element("b", `${entries[at].index} ${entries[at].fate}`), step(1, "›", "Next entry"));
  return [box];
}

type Cell = string | number;

export function table(head: Cell[], rows: Cell[][]): HTMLTableElement {
  const t = element("table"), line = (cells: Cell[], tag: "th" | "td") => { const tr = element("tr"); for (const c of cells) tr.append(element(tag, String(c))); return tr; };
  if (head.length) t.append(line(head, "th"));
  t.append(...rows.map(r => line(r, "td")));
  return t;
}

/** Makes a collapsed section. */
export function fold(title: string, ...content: HTMLElement[]): HTMLElement {
  const box = element("details"), scroll = element("div", undefined, "scroll");
  scroll.append(...content);
  box.append(element("summary", title), scroll);
  return box;
}

function section(title: string, ...content: HTMLElement[]) { $("more").append(fold(title, ...content)); }

/** The collapsed sections below the diagram. */
export function sections(model: Model, names: Names) {
  const latency = model.screen?.latency;
  if (latency) section(latency.title, table(latency.columns, latency.rows), element("small", latency.note));
  if (model.groups.length > 1) groups(model);
  const rows = chronicle(model, names);
  if (rows.length) section("Timeline as a table", table(["time", "node", "event"], rows));
}

/** The maximum number of groups that the table shows at once. The filter finds the rest. */
const SHOWN = 200;

function groups(model: Model) {
  const search = element("input"), place = element("div"), count = element("p");
  search.type = "search";
  search.id = "groups";
  search.placeholder = "name, verdict or cause";
  search.setAttribute("aria-label", "Search the groups");
  const all = model.groups.map(g => `${g.name} ${g.verdict} ${g.says}`.toLowerCase());
  const fill = () => {
    const wanted = search.value.toLowerCase().split(/\s+/).filter(Boolean), found = model.groups.filter((_, i) => wanted.every(w => all[i].includes(w)));
    count.textContent = found.length > SHOWN ? `the first ${SHOWN} of ${found.length.toLocaleString("en")}` : `${found.length} of ${model.groups.length}`;
    place.replaceChildren(table(["group", "verdict", ""], found.slice(0, SHOWN).map(g => [(g.name || "(unnamed)") + (g.alike > 1 ? ` and ${g.alike - 1} similar` : ""), g.verdict, g.says])));
  };
  search.oninput = fill;
  fill();
  section(`All groups (${model.groups.length.toLocaleString("en")})`, search, count, place);
}

/** The diagram as rows, for screen readers. */
function chronicle(model: Model, names: Names): Cell[][] {
  const rows: [number, number, string][] = [];
  model.nodes.forEach((n, i) => {
    for (const r of n.roles) {
      const says = r.role === "leader" ? "is the leader" : "campaigns" + (r.times > 1 ? `, ${r.times} times` : "");
      rows.push([r.from, i, says + (r.term ? " in term " + r.term : "")]);
    }
    n.runs.forEach((r, k) => {
      if (k) rows.push([r.from, i, "restarts"]);
      if (r.end !== "runs") rows.push([r.to, i, r.end === "died" ? "goes down" : "shuts down"]);
    });
    if (n.pause) rows.push([n.pause[0], i, "is paused for " + duration(n.pause[1] - n.pause[0])]);
  });
  for (const t of model.troubles) {
    const says = t.kind === "lost" ? countLosses(t) : t.says + (t.times > 1 ? `, ${t.times} times` : "");
    rows.push([t.from, t.node, says + (t.to > t.from ? ", until " + names.stamp(t.to, 3) : "")]);
  }
  for (const p of model.faults ?? []) rows.push([p.from, p.node, `is ${p.says} by raftdiag stress, for ${duration(p.to - p.from)}`]);
  for (const p of model.calls?.filter(call => call.marked) ?? []) rows.push([p.to, p.node, "client: " + p.says]);
  return rows.sort((a, b) => a[0] - b[0] || a[1] - b[1]).slice(-400).map(([at, node, says]) => [names.moment(at, 3), names.node(node), says]);
}
