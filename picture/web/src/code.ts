// The user's source around a deviation, and the stacks of a hang or a data race.
import type { Code, Stack } from "./model";
import { element } from "./text";

export function sources(main: Code): HTMLElement {
  const box = element("div", undefined, "sources");
  box.append(...[main, ...main.others ?? []].map(source));
  return box;
}

function source(code: Code): HTMLElement {
  const box = element("div", code.place, "source");
  if (!code.source) return box;
  const lines = code.around ?? [code.source], listing = box.appendChild(element("div", undefined, "listing"));
  const indent = Math.min(...lines.filter(Boolean).map(line => line.search(/\S/)));
  lines.forEach((line, i) => {
    const number = code.first && code.first + i;
    const row = listing.appendChild(element("code", line.slice(indent), number === code.line ? "marked" : undefined));
    row.dataset.line = String(number ?? "");
  });
  return box;
}

export function stacks(all: Stack[]): HTMLElement {
  const box = element("div", undefined, "stacks");
  for (const s of all) {
    const stack = box.appendChild(element("div"));
    stack.append(element("b", `${s.count} ${s.count === 1 ? "goroutine" : "goroutines"} [${s.state}]: ${s.label}`));
    stack.append(...(s.frames ?? []).map(f => element("code", `${f.file}:${f.line}, in ${f.function}`)));
  }
  return box;
}
