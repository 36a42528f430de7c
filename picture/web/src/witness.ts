// The table of the operations that no order explains. The timeline has them among the others on their key.
import type { Witness } from "./model";
import { table } from "./panels";
import { element } from "./text";

export function drawWitness(witness: Witness | undefined) {
  const section = document.getElementById("witness")!;
  section.hidden = !witness;
  if (!witness) return;

  const rows = table([], witness.rows.map(row => [row.time, row.node, row.says]));
  witness.rows.forEach((row, i) => { rows.rows[i].className = row.wrong ? "wrong" : row.fault ? "staged" : ""; });
  section.replaceChildren(element("h2", witness.title), rows);
}
