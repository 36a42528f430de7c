// The witness of a stress run: its table, and a row for each node with its faults and the clients' operations on the key.
import type { Witness, WitnessSpan } from "./model";
import { table } from "./panels";
import { clamp, element } from "./text";

export function drawWitness(witness: Witness | undefined) {
  const section = document.getElementById("witness")!;
  section.hidden = !witness;
  if (!witness) return;

  const rows = table([], witness.rows.map(row => [row.time, row.node, row.says]));
  witness.rows.forEach((row, i) => { rows.rows[i].className = row.wrong ? "wrong" : row.fault ? "staged" : ""; });
  const legend = "A bar lasts from a command's start to its exit. Puts are above the line, and gets below it. " +
    "Grey bars are the other operations on the key. Failed gets are left out, and a put that was not acknowledged is a hollow mark.";
  section.replaceChildren(element("h2", witness.title), rows, chart(witness), element("p", legend, "legend"));
}

function chart({ nodes, calls, faults }: Witness): HTMLElement {
  const first = Math.min(...calls.map(c => c.from)), last = Math.max(...calls.map(c => c.to ?? c.from));
  const margin = (last - first) * .02 + .001, from = first - margin, to = last + margin;
  const share = (at: number) => clamp((at - from) / (to - from), 0, 1) * 100;

  const place = (span: WitnessSpan, end: number, name: string) => {
    const bar = element("div", undefined, name);
    bar.style.left = share(span.from) + "%";
    bar.style.width = share(end) - share(span.from) + "%";
    bar.title = `${span.node}: ${span.says}`;
    return bar;
  };

  const box = element("div", undefined, "operations");
  for (const node of nodes) {
    const track = element("div", undefined, "track");
    for (const fault of faults.filter(f => f.node === node && f.from < to && (f.to ?? to) > from)) {
      track.appendChild(place(fault, fault.to ?? to, "staged")).append(element("span", fault.says));
    }
    for (const call of calls.filter(c => c.node === node)) {
      const bar = track.appendChild(place(call, call.to ?? call.from, call.put ? "call put" : "call get"));
      bar.classList.toggle("open", call.to === null);
      bar.classList.toggle("wrong", !!call.wrong);
      if (call.label) bar.append(element("span", call.label, share(call.from) > 50 ? "before" : undefined));
    }
    box.append(element("b", node), track);
  }

  const axis = element("div", undefined, "axis");
  axis.append(...[0, .5, 1].map(part => element("span", (from + part * (to - from)).toFixed(2) + " s")));
  box.append(element("span"), axis);
  return box;
}
