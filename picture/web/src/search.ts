// The search over the page's lines, and over the indexes and terms of all its messages.
import type { Diagram } from "./diagram";
import type { Line } from "./model";
import type { Scene } from "./scene";
import { element } from "./text";

const $ = (id: string) => document.getElementById(id)!;

/** How many results are listed at first, and how many more on each request. */
const PAGE = 50;

interface Query { words: string[]; index?: number; term?: number; key?: string }

/** Splits a text into index:N, term:N, key:K and the words that a line must contain. */
function parse(text: string): Query {
  const query: Query = { words: [] };
  for (const word of text.trim().split(/\s+/).filter(Boolean)) {
    const number = /^(index|term):(-?\d+)$/.exec(word), key = /^(?:key:|[KN]=)(.+)$/.exec(word);
    if (number) query[number[1] as "index" | "term"] = Number(number[2]);
    else if (key) query.key = key[1];
    else query.words.push(word.toLowerCase());
  }
  return query;
}

function matches(line: Line, place: string, { words, index, term, key }: Query): boolean {
  const hasIndex = index === undefined || !!line.index && line.index[0] <= index && index <= line.index[1];
  const hasTerm = term === undefined || line.term === term, hasKey = key === undefined || line.key === key;
  return hasIndex && hasTerm && hasKey && words.every(word => `${place} ${line.key ?? ""} ${line.x}`.toLowerCase().includes(word));
}

/** The messages with an index or a term whose lines the page lacks. Each gets its header for a text. */
function findMessages(s: Scene, query: Query): Line[] {
  const found: Line[] = [], c = s.model.messages;
  if (query.words.length || query.key !== undefined) return found;

  for (let i = 0, at = 0; i < s.messages.count; i++) {
    at += c.sent[i];
    const isAppend = c.type[i] === 0;
    const index: [number, number] = isAppend ? [c.index[i] + 1, c.index[i] + c.entries[i]] : [c.index[i], c.index[i]];
    const end = c.sent_line[i] ? { s: c.sent_in[i], l: c.sent_line[i], n: c.from[i] } : { s: c.read_in[i], l: c.read_line[i], n: c.to[i] };
    const line: Line = { ...end, x: "", t: at, term: c.term[i], index: c.type[i] <= 1 ? index : undefined };
    if (!matches(line, "", query) || s.lines.find(s.lines.placeOf(end))) continue;
    found.push({ ...line, x: `${c.names[c.type[i]]} from ${s.names.node(c.from[i])} to ${s.names.node(c.to[i])}, term ${c.term[i]}` });
  }
  return found;
}

/** Lists the results for the text in the search field, among the nodes that are shown. */
export function search(diagram: Diagram, most = PAGE) {
  const s = diagram.scene, text = ($("search") as HTMLInputElement).value, query = parse(text), results = $("results");
  results.replaceChildren();
  results.hidden = !text.trim();
  $("found").textContent = "";
  if (results.hidden) return;

  const found = [...s.lines.all.filter(line => matches(line, s.lines.placeOf(line), query)), ...findMessages(s, query)]
    .filter(line => !s.hidden.has(line.n)).sort((a, b) => (a.t ?? 0) - (b.t ?? 0));
  const count = (n: number) => n.toLocaleString("en"), left = s.model.left_lines;
  const scope = s.hidden.size ? " on the nodes that are shown" : "";
  $("found").textContent = `${count(found.length)} found${scope}, in ${count(s.lines.all.length)} `
    + `recognised lines.${left ? ` The page lacks the text of ${count(left)} more, far from the finding.` : ""}`;

  for (const line of found.slice(0, most)) {
    const place = s.lines.placeOf(line), button = element("button");
    button.dataset.key = place;
    button.append(element("small", [line.t === null ? "" : s.names.moment(line.t, 3), place].join("  ")), element("code", line.x));
    button.onclick = () => diagram.goToLine(place, line);
    results.append(button);
  }

  if (found.length <= most) return;
  results.appendChild(element("button", `Show ${Math.min(PAGE, found.length - most)} more`, "more")).onclick = () => {
    search(diagram, most + PAGE);
    (results.children[most] as HTMLElement).focus();
  };
}

/** Connects the search field. The arrow keys move through its results, and a slash focuses it from anywhere. */
export function connectSearch(diagram: Diagram) {
  const field = $("search") as HTMLInputElement, results = $("results");
  field.oninput = () => search(diagram);

  field.onkeydown = results.onkeydown = e => {
    const stops = [field, ...results.children] as HTMLElement[], at = stops.indexOf(e.target as HTMLElement);
    const ofPlace: Record<string, HTMLElement> = at ? { Escape: field } : { Enter: stops[1] };
    const next = ofPlace[e.key] ?? { ArrowDown: stops[at + 1], ArrowUp: stops[at - 1] }[e.key];
    if (!next) return;
    e.preventDefault();
    next.focus();
    if (e.key === "Enter") next.click();
  };

  addEventListener("keydown", e => {
    if (e.key !== "/" || e.target instanceof HTMLInputElement || e.ctrlKey || e.metaKey || e.altKey) return;
    e.preventDefault();
    field.focus();
  });
}
