// The sequence diagram of the stuck write, beside the last committed one. report/sequence decides its content.
import type { Sequence, SequenceStep, Write } from "./model";
import { element, shorten } from "./text";
import { drawTimes } from "./times";

const $ = (id: string) => document.getElementById(id)!;

const FAULTS = new Set(["blocked", "lost", "unavailable", "rejected", "late"]);

/** Draws a diagram in the place of the previous one. Without one, the section is hidden. */
export function drawSequence(sequence: Sequence | undefined, title?: string) {
  const box = $("sequence"), isStuck = sequence?.writes.some(w => w.stuck);
  box.hidden = !sequence;
  box.querySelector("h2")!.textContent = title ?? (isStuck ? "Where the write stops" : "The last committed write");
  $("finding").textContent = sequence?.finding ?? "";
  $("finding").className = sequence && !sequence.open ? "decided" : "";
  $("writes").replaceChildren(...(sequence?.writes ?? []).map(drawWrite));
  $("legend").textContent = sequence ? ["Select an arrow to see its log lines.", ...sequence.notes].join(" ") : "";
  $("raw").hidden = true;
}

function drawWrite(write: Write): HTMLElement {
  const figure = element("figure", undefined, write.stuck ? "write stuck" : "write"), names = element("div", undefined, "names");
  figure.style.setProperty("--nodes", String(write.nodes.length));
  shorten(write.nodes, 14).forEach((name, i) => {
    const role = i === 0 ? "leader " : /^\d+$/.test(name) ? "node " : "";
    names.appendChild(element("b", role + name)).title = write.nodes[i];
  });
  figure.append(element("figcaption", write.title), names, ...write.steps.map(step => drawStep(write, step)));
  if (write.times) figure.append(drawTimes(write.times));
  return figure;
}

function drawStep(write: Write, step: SequenceStep): HTMLElement {
  const isMessage = step.from !== step.to, kind = isMessage ? "message" : "local";
  if (step.state === "omitted") return element("div", undefined, `row ${kind}`);

  const row = element("button", undefined, `row ${kind}`), label = element("span", undefined, "label");
  row.dataset.state = step.state;
  row.classList.toggle("fault", FAULTS.has(step.state));
  row.classList.toggle("back", step.from > step.to);
  row.classList.toggle("follower", !isMessage && step.from > 0);
  row.style.setProperty("--first", String(Math.min(step.from, step.to)));
  row.style.setProperty("--span", String(Math.abs(step.from - step.to)));
  label.append(element("b", step.name), " " + step.detail);
  row.append(label, element("i", undefined, "shaft"));
  if (FAULTS.has(step.state) && step.state !== "late") row.append(element("i", undefined, "cross"));

  const ends = isMessage ? `from ${write.nodes[step.from]} to ${write.nodes[step.to]}` : `on ${write.nodes[step.from]}`;
  row.ariaLabel = `${step.name} ${ends} ${step.detail}`.trim();
  row.ariaExpanded = "false";
  row.setAttribute("aria-controls", "raw");
  row.onclick = () => select(row, `${write.title}: ${step.name} ${ends}`, step);
  return row;
}

/** Shows the log lines of a step, or hides them if they are shown. */
function select(row: HTMLElement, title: string, step: SequenceStep) {
  const wasSelected = row.ariaExpanded === "true", raw = $("raw");
  for (const other of $("writes").querySelectorAll("button")) other.ariaExpanded = String(other === row && !wasSelected);
  raw.hidden = wasSelected;
  raw.replaceChildren(element("h3", title));
  for (const line of step.lines ?? []) {
    raw.append(element("small", [`${line.source}:${line.line}`, line.says].filter(Boolean).join("  ·  ")));
    raw.append(element("code", line.text || "This line can no longer be read from the input."));
  }
  if (!step.lines?.length) raw.append(element("p", explainAbsence(step)));
  raw.scrollIntoView({ block: "nearest" });
}

function explainAbsence(step: SequenceStep): string {
  if (step.state === "expected") return "The write does not get this far.";
  if (step.state === "not_logged") return "No log line shows this step, which does not mean that it failed.";
  return "This step follows from the others, and has no log line of its own in this report.";
}
