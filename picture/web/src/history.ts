// What happened over the whole logs: a row for each kind, with its count by day and by node.
import { type Diagram, LEAST_ROOM } from "./diagram";
import type { HistoryRow, Model } from "./model";
import { DAY, type Names, element } from "./text";

/** The maximum number of cells in a row. In longer logs, a cell covers several days. */
const MOST_CELLS = 92;

/** Whether the logs contain more than the reported incident. */
const hasHistory = ({ history, screen }: Model) =>
  history.length > 0 && !!screen && [...screen.notes, ...screen.details].some(note => note.kind === "Earlier" || note.kind === "Routine");

export function drawHistory(model: Model, names: Names, diagram: Diagram | null) {
  if (!hasHistory(model)) return;
  const first = -(model.start % DAY), days = Math.floor((model.end - first) / DAY) + 1, step = Math.ceil(days / MOST_CELLS) * DAY;
  const show = (from: number, to: number) => { diagram?.view(from, to); diagram?.scene.canvas.scrollIntoView({ block: "nearest" }); };

  /** The days of a row, each as dark as its share of the worst day. */
  const strip = (row: HistoryRow) => {
    const counts = Array.from({ length: Math.ceil(days * DAY / step) }, () => 0), box = element("div", undefined, "days");
    for (const d of row.days) {
      const k = Math.floor((Date.parse(d.day) * 1000 - model.start - first) / step);
      if (k in counts) counts[k] += d.count;
    }
    const most = Math.max(...counts);
    counts.forEach((n, k) => {
      if (!n) return box.append(element("i"));
      const cell = element("button"), from = first + k * step;
      cell.title = cell.ariaLabel = `${names.day(from)}${step > DAY ? " to " + names.day(from + step - 1) : ""}: ${n.toLocaleString("en")}`;
      cell.style.opacity = String(.3 + .7 * Math.sqrt(n / most));
      cell.onclick = () => show(from, from + step);
      box.append(cell);
    });
    return box;
  };

  const table = element("table"), addRow = (tag: "th" | "td", name: string, count: string, byDay: HTMLElement, last: Node | string, nodes: string) => {
    const tr = element("tr"), cells = [element(tag, name), element(tag, count, "count"), element(tag), element(tag), element(tag, nodes, "nodes")];
    cells[2].append(byDay);
    cells[2].style.width = "45%";
    cells[2].hidden = days < 2;
    cells[3].append(last);
    tr.append(...cells);
    table.append(tr);
    return tr;
  };
  const ends = element("div", undefined, "days");
  ends.append(element("span", names.day(0)), element("span", names.day(model.end)));
  addRow("th", "", "count", ends, "last", "by node");
  for (const row of [...model.history.filter(r => !r.routine), ...model.history.filter(r => r.routine)]) {
    const last = element("button", names.moment(row.last), "link");
    last.onclick = () => show(row.last - LEAST_ROOM, row.last + LEAST_ROOM);
    const tr = addRow("td", row.name, row.count.toLocaleString("en"), strip(row), last, row.nodes);
    tr.title = row.says;
    tr.className = row.routine ? "routine" : "";
  }
  const box = document.getElementById("history")!;
  box.querySelector(".scroll")!.append(table);
  box.hidden = false;
}
