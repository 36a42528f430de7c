// Searches all known log lines, and resolves the addresses that 404.html forwards.
import { element } from "../src/text";

/** From lines/known.js, which internal/dev/site writes. Each line is a list of indexes into strings. */
declare const KNOWN_LINES: { strings: string[]; lines: number[][] };

const lines = KNOWN_LINES.lines.map(indexes => {
  const [text, printer, means, impact, step, path] = indexes.map(i => KNOWN_LINES.strings[i]);
  return { text, printer, means, impact, step, path, words: text.toLowerCase() };
});
type Line = typeof lines[number];

const find = <T extends HTMLElement>(selector: string) => document.querySelector<T>(selector)!;
const search = find<HTMLInputElement>("#search");
const MOST_SHOWN = 50;
/** The fixed words of a line must have this length to be looked for in a whole log line. */
const LEAST_FIXED = 12;

/** Reports whether the query is a log line that has all fixed parts of a known text. */
function isInstanceOf(query: string, text: string): boolean {
  const parts = text.split("...").map(part => part.trim());
  return parts.join("").length >= LEAST_FIXED && parts.every(part => query.includes(part));
}

function render({ text, printer, means, impact, step, path }: Line): HTMLElement {
  const item = element("li");
  item.append(path ? Object.assign(element("a", text), { href: "../" + path }) : text, element("small", printer),
    element("p", `${means} Impact: ${impact} ${path ? "" : step}`));
  return item;
}

function show(matches: Line[]) {
  const count = matches.length;
  find("#matches").replaceChildren(...matches.slice(0, MOST_SHOWN).map(render));
  find("#sections").hidden = count > 0;
  find("#count").textContent = search.value.trim() === "" ? ""
    : count === 0 ? "No known line matches. Try fewer words, without names and numbers."
    : count === 1 ? "1 match"
    : `${count.toLocaleString("en")} matches` + (count > MOST_SHOWN ? `; showing the first ${MOST_SHOWN}` : "");
}

function filter() {
  const query = search.value.trim().toLowerCase(), words = query.split(/\s+/);
  const matches = query === "" ? [] : lines.filter(line =>
    words.every(word => line.words.includes(word) || line.printer.toLowerCase().includes(word)) || isInstanceOf(query, line.words));
  show(matches.sort((a, b) => Number(!a.path) - Number(!b.path)));
}

/** The same as makeSlug in internal/dev/site. */
const makeSlug = (text: string) => text.toLowerCase().replace(/[^a-z0-9]+/g, "-").replace(/^-/, "").slice(0, 80).replace(/-$/, "") || "line";

/** Shows the line that had its own page at lines/FOLDER/NAME.html, or opens the page that covers it now. */
function resolve(folder: string, name: string) {
  const named = [name, name.replace(/-\d+$/, "")].map(slug => lines.filter(line => makeSlug(line.text) === slug)).find(list => list.length) ?? [];
  const exact = named.filter(line => makeSlug(line.printer) === folder), matches = exact.length ? exact : named;
  if (matches[0]?.path && matches.every(line => line.path === matches[0].path)) return location.replace("../" + matches[0].path);
  search.value = matches[0]?.text ?? name.replaceAll("-", " ");
  if (matches.length) show(matches);
  else filter();
}

search.addEventListener("input", filter);
const [folder, name] = location.hash.slice(1).split("/");
if (name) resolve(folder, name);
else filter();
