// The plot of write latency over time: a bar for the median write of each period, stacked by step. Selecting one draws that write.
import { drawSequence } from "./chart";
import type { Lines } from "./lines";
import type { LatencyPoint, Model } from "./model";
import { type Names, duration, element } from "./text";
import { swatch, total } from "./times";

const $ = (id: string) => document.getElementById(id)!;

const timesOf = (point: LatencyPoint) => point.sequence.writes[0].times!;

/** The microseconds of a point. */
const heightOf = (point: LatencyPoint) => total(timesOf(point)) / 1e3;

/** The top of the scale, in microseconds. It leaves out the highest twentieth of the bars, so that one stall does not flatten the rest. */
function chooseTop(bars: LatencyPoint[], resolution: number): number {
  const heights = bars.map(heightOf).sort((a, b) => a - b), usual = Math.max(heights[Math.floor((heights.length - 1) * .95)], resolution);
  const needed = Math.min(heights.at(-1)!, 2 * usual) || usual, unit = 10 ** Math.floor(Math.log10(needed));
  return [1, 2, 3, 4, 6, 8, 10].map(factor => factor * unit).find(top => top >= needed)!;
}

/** Draws the plot. chosen is called with the point that the reader selects. */
export function drawLatency(model: Model, names: Names, lines: Lines, chosen: (point: LatencyPoint) => void) {
  const points = model.latency?.points ?? [], bars = points.filter(point => !point.outlier);
  if (!bars.length || model.end <= 0) return;

  const top = chooseTop(bars, names.resolution), left = (at: number) => 100 * Math.min(Math.max(at / model.end, 0), 1) + "%";

  for (const point of points) {
    const times = timesOf(point), button = element("button", undefined, point.outlier ? "outlier" : "median");
    button.style.left = left(point.outlier ? (point.from + point.to) / 2 : point.from);
    if (!point.outlier) button.style.width = `calc(${left(point.to - point.from)} - 1px)`;
    button.style.setProperty("--height", 100 * Math.min(heightOf(point) / top, 1) + "%");
    button.classList.toggle("clipped", heightOf(point) > top);
    button.title = button.ariaLabel = `${names.moment(point.at, 3)}  ${times.title}`;

    const stack = button.appendChild(element("span"));
    for (const part of point.outlier ? [] : times.parts) stack.appendChild(swatch(part)).style.flexGrow = String(part.took_ns);
    button.onclick = () => select(model, lines, button, point, chosen);
    $("bars").append(button);
  }

  const since = model.latency!.since;
  if (since !== null) {
    const mark = element("span", "slow since " + names.stamp(since), "since");
    $("bars").appendChild(mark).style.right = left(model.end - since);
  }
  $("scale").append(...[top, top / 2, 0].map(us => element("span", us ? duration(us) : "0")));
  $("span").append(...[0, model.end / 2, model.end].map(at => element("span", names.moment(at))));
  drawLegend(bars, points.length > bars.length);

  // A stuck write matters more than the latency before it.
  if (since === null && model.sequence?.writes.some(w => w.stuck)) $("sequence").after($("latency"));
  $("latency").hidden = false;
}

/** Draws the write of a point. Selecting it again brings back the write of the answer. */
function select(model: Model, lines: Lines, button: HTMLElement, point: LatencyPoint, chosen: (point: LatencyPoint) => void) {
  const wasSelected = button.ariaCurrent === "true";
  clearSelection();
  if (wasSelected) return drawSequence(model.sequence, lines);

  button.ariaCurrent = "true";
  drawSequence(point.sequence, lines, "The selected write");
  chosen(point);
  $("sequence").scrollIntoView({ block: "nearest" });
}

export function clearSelection() {
  for (const button of $("bars").querySelectorAll("button")) button.ariaCurrent = "false";
}

function drawLegend(bars: LatencyPoint[], hasOutliers: boolean) {
  const legend = $("latency").querySelector(".legend")!;
  for (const step of new Set(bars.flatMap(bar => timesOf(bar).parts.map(part => part.step)))) {
    legend.appendChild(element("span")).append(swatch({ step }), step.replaceAll("+", " + "));
  }
  const marks = "A bar is the median write of its period" + (hasOutliers ? ", and a ring a much slower one." : ".");
  legend.append(element("span", marks + " Select one to draw it."));
}
