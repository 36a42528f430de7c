// The report in the layout that all outputs share. report/screen decides its content.
import { sources, stacks } from "./code";
import type { Diagram } from "./diagram";
import type { Hypothesis, Members, Model, Note, Procedure, Screen } from "./model";
import { command, fold, table } from "./panels";
import { type Names, element, prose } from "./text";

const $ = (id: string) => document.getElementById(id)!;

/** Renders everything but the evidence and the incidents, in the place of an earlier answer. */
export function report(model: Model, names: Names) {
  const { screen, label } = model;
  const when = model.end > 0 ? names.extent() : "";
  document.title = `${label}: ${model.headline}`;
  $("verdict").textContent = $("verdict").dataset.label = label;
  $("verdict").className = "badge " + label;
  $("where").textContent = [model.group, when].filter(Boolean).join("  ·  ");
  $("headline").textContent = model.headline;
  for (const id of ["lines", "status", "notes", "procedures"]) $(id).replaceChildren();
  $("command").hidden = !model.command;
  $("command").replaceChildren("In a terminal:", command(model.command));
  if (model.unread) $("lines").append(element("pre", model.unread.join("\n"), "unread"));
  if (!screen) return;
  $("lines").append(...(screen.lines ?? []).map(line => element("p", line)));
  if (screen.code) $("lines").append(sources(screen.code));
  if (screen.code?.stacks?.length) $("notes").append(stacks(screen.code.stacks));
  if (screen.hypotheses) $("status").append(hypotheses(screen.hypotheses));
  if (screen.members) $("status").append(members(screen.members));
  const slowdowns = screen.notes.filter(note => note.kind === "Slowdown"); // the headline alone may say that all is well
  $("lines").append(...slowdowns.map(note => element("p", note.text, "slowdown")));
  $("notes").append(...notes(screen.notes.filter(note => !slowdowns.includes(note))));
  nextStep(screen);
  const others = screen.procedures.filter(p => p.number !== screen.next?.number);
  const aboutData = others.length ? screen.details.filter(note => note.kind === "Data") : []; // to be read before any repair
  const details = screen.details.filter(note => !aboutData.includes(note));
  const title = `${screen.next ? "Other procedures" : "Procedures"} (${others.length})`;
  if (others.length) $("procedures").append(fold(title, ...notes(aboutData), ...others.map(numbered)));
  const folded = [...(screen.all_members ? [members(screen.all_members)] : []), ...notes(details)];
  if (folded.length) $("procedures").append(fold("Details", ...folded));
}

const GLYPHS = { "passed": "✓", "failed": "✗", "not reached": "–", "not logged": "?" };

function hypotheses(list: Hypothesis[]): HTMLElement {
  const box = table([], list.map(h => [GLYPHS[h.mark], `${h.id} ${h.name}`, h.counts]));
  box.className = "hypotheses";
  list.forEach((h, i) => {
    box.rows[i].dataset.status = h.mark;
    box.rows[i].cells[0].title = box.rows[i].cells[0].ariaLabel = h.mark;
  });
  return box;
}

function members({ columns, rows, folded }: Members): HTMLElement {
  const box = table(columns, rows.map(row => row.cells));
  box.className = "members";
  rows.forEach((row, i) => { box.rows[i + 1].dataset.status = row.status; });
  if (folded) box.createCaption().textContent = folded;
  return box;
}

/** Lists labelled texts. It leaves out those that are empty, and a label that repeats. */
function notes(list: Partial<Note>[]): HTMLElement[] {
  const box = element("dl"), shown = list.filter(note => note.text);
  shown.forEach(({ kind, text, line }, i) => {
    const term = element("dt", shown[i - 1]?.kind === kind ? "" : kind);
    term.dataset.kind = kind;
    const value = kind === "Repeat" ? element("dd") : prose("dd", text);
    if (kind === "Repeat") value.append(command(text!)); // as prose, it would lose its backticks
    if (line) value.append(element("br"), element("code", `${line.file}:${line.line}  ${line.text}`));
    box.append(term, value);
  });
  return shown.length ? [box] : [];
}

function nextStep({ next, pointers }: Screen) {
  $("next").hidden = !next && !pointers.length;
  $("next").replaceChildren(element("h2", "Next step"));
  if (next) $("next").append(...procedure(next, prose("p", next.title, "title")));
  for (const pointer of pointers) {
    const line = prose("p", pointer.text + " ", pointer.destructive ? "pointer risk" : "pointer");
    const link = line.appendChild(element("button", `Show procedure ${pointer.procedure}`, "link"));
    link.onclick = () => { // the fragment of the address holds the diagram's view, so this is not a link
      const target = $("procedure-" + pointer.procedure);
      target.closest("details")!.open = true;
      target.scrollIntoView();
      target.focus({ preventScroll: true });
    };
    $("next").append(line);
  }
}

function numbered(p: Procedure): HTMLElement {
  const box = element("div", undefined, "procedure");
  box.id = "procedure-" + p.number;
  box.tabIndex = -1;
  box.append(...procedure(p, prose("h3", `Procedure ${p.number}. ${p.title}`, p.destructive ? "risk" : undefined)));
  return box;
}

/** Renders a whole procedure. Its risks come before its commands. */
function procedure(p: Procedure, title: HTMLElement): HTMLElement[] {
  const steps = element("ol");
  for (const step of p.steps) steps.appendChild(element("li")).append(prose("p", step.text), ...step.run.map(command));
  const risks = notes([{ kind: "Loses", text: p.destroys }, { kind: "Do not use if", text: p.not_when }, { kind: "Keep", text: p.keep }, { kind: "Versions", text: p.versions }]);
  return [title, ...risks, ...p.run.map(command), steps, element("small", [p.origin, p.source].filter(Boolean).join("  ·  "))];
}

/** How many lines of evidence are shown at first, so that the next step and the diagram stay in view. */
const FIRST_LINES = 3;

/** Quotes the evidence. Each line leads to its place in the diagram, if there is one. */
export function evidence({ screen, proof }: Model, names: Names, diagram: Diagram | null) {
  $("evidence").hidden = !screen?.evidence.length;
  $("evidence").querySelector("h2")!.textContent = screen?.evidence_title ?? "";
  $("evidence").querySelector(":scope > button")?.remove();
  $("proof").replaceChildren();
  $("proof").classList.remove("all");
  screen?.evidence.forEach((line, k) => {
    const { at, text } = proof[k], item = element("li"), whole = element("code", text, "whole");
    const place = element("button", String(k + 1), "n"), about = [`${line.file}:${line.line}`, at === null ? "" : names.moment(at, 3), line.note];
    place.dataset.key = proof[k].place;
    place.ariaLabel = `Show line ${k + 1} in full` + (diagram ? " and in the timeline" : "");
    item.append(place, element("code", line.text), element("small", about.filter(Boolean).join("  ·  ")), whole);
    item.onclick = () => {
      if (getSelection()?.isCollapsed === false) return; // the reader is selecting text
      if (diagram) diagram.pick(k, true);
      else item.classList.toggle("on");
    };
    item.classList.toggle("extra", k >= FIRST_LINES);
    $("proof").append(item);
  });
  if (proof.length <= FIRST_LINES) return;
  const more = $("evidence").appendChild(element("button", `Show all ${proof.length} lines`, "link"));
  more.onclick = () => { $("proof").classList.add("all"); more.remove(); $("proof").querySelector<HTMLElement>(".extra .n")!.focus(); };
}
