// Shows what raftdiag explain prints for a single line.
import { element, prose } from "../src/text";
import { find } from "./answer";
import type { Card, Explanation, Procedure, Row } from "./protocol";

function renderRows(rows: Row[]): HTMLElement {
  const list = element("dl");
  for (const { label, text, run = [] } of rows) {
    const term = element("dt", label), value = prose("dd", text);
    term.dataset.label = label;
    value.append(...run.map(command => element("pre", command)));
    list.append(term, value);
  }
  return list;
}

function renderProcedure({ title, notes, steps }: Procedure): HTMLElement[] {
  const list = element("ol");
  for (const { text, warning, run } of steps) {
    const item = list.appendChild(prose("li", text + " "));
    if (warning) item.append(element("span", warning, "risk"));
    if (run) item.append(element("pre", run));
  }
  return [element("h3", "Recovery: " + title), renderRows(notes), list];
}

function renderCard({ title, rows, procedure, cause }: Card): HTMLElement[] {
  const parts = [element("h2", title), renderRows(rows), ...procedure ? renderProcedure(procedure) : []];
  if (!cause) return parts;
  const more = element("p", "Details and all recovery procedures: ");
  more.append(Object.assign(element("a", cause), { href: `causes/${cause}.html` }));
  return [...parts, more];
}

export function showExplanation({ cards, others }: Explanation) {
  const section = find("#explanation"), list = element("ul", "", "lines");
  section.replaceChildren(...cards.flatMap(renderCard));
  list.append(...(others ?? []).map(text => element("li", text)));
  if (others) section.append(element("h3", "Other matching lines"), list);
  section.append(element("p", "One line does not show the state of the cluster. Paste the logs of all nodes for a diagnosis.", "kind"));
  section.hidden = false;
  section.scrollIntoView({ block: "nearest" });
}
