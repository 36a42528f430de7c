// The steps of one write as a waterfall, in the colours that the plot of latencies uses too.
import type { Part, Times } from "./model";
import { element } from "./text";

export const total = ({ parts }: Times) => parts.reduce((sum, part) => sum + part.took_ns, 0);

/** Makes a block in the colour of a step. Steps that the logs do not separate share one. */
export function swatch({ step }: Pick<Part, "step">): HTMLElement {
  const block = element("i", undefined, "part");
  block.dataset.step = step;
  return block;
}

export function drawTimes(times: Times): HTMLElement {
  const box = element("div", undefined, "times"), whole = total(times) || 1;
  box.append(element("b", times.title));

  let begin = 0;
  for (const part of times.parts) {
    const lane = element("span", undefined, "lane"), bar = lane.appendChild(swatch(part));
    bar.style.left = `min(${100 * begin / whole}%, 100% - 2px)`;
    bar.style.width = 100 * part.took_ns / whole + "%";
    begin += part.took_ns;

    const weight = 2 * part.took_ns > whole ? "b" : "span";
    box.append(element(weight, part.label), element(weight, part.text, "took"), lane);
  }
  return box;
}
