import { applyAddress, readAddress, writeAddress } from "./address";
import { drawFindings, drawSequence } from "./chart";
import { Diagram } from "./diagram";
import { guard } from "./guard";
import { drawHistory } from "./history";
import { drawIncidents } from "./incidents";
import { clearSelection, drawLatency } from "./latency";
import { Lines } from "./lines";
import { type Model, load } from "./model";
import { filters, sections } from "./panels";
import { drawReach } from "./reach";
import { evidence, report } from "./report";
import { Scene } from "./scene";
import { connectSearch, search } from "./search";
import { Names, duration } from "./text";
import { drawWitness } from "./witness";

declare global {
  /** For tests: what is drawn. */
  var picture: Scene | undefined;

  /** For the live page: the fragment that restores the reader's view in the next report. */
  var describeView: (() => string) | undefined;
}

type Reach = ReturnType<typeof drawReach>;

const $ = (id: string) => document.getElementById(id)!;

function setTheme(isDark: boolean) {
  document.documentElement.dataset.theme = isDark ? "dark" : "light";
  $("theme").textContent = isDark ? "Light" : "Dark";
}

function drawTimeline(model: Model, names: Names, lines: Lines, moved: NonNullable<Reach>): Diagram {
  const canvas = $("canvas") as HTMLCanvasElement, scene = new Scene(model, names, lines, canvas);
  scene.readColours();
  const diagram: Diagram = new Diagram(scene, moved, () => filters(diagram));
  diagram.resize();
  filters(diagram);
  connectSearch(diagram);
  canvas.ariaLabel = `${model.headline} ${model.nodes.length} nodes over ${duration(model.end)}. Arrow keys pan, plus and minus zoom, ` +
    "j and k open each mark in view, n and p step through the evidence. The timeline is also available as a table below.";
  return diagram;
}

async function start() {
  const model = await load(), names = new Names(model), lines = new Lines(model);
  const dark = matchMedia("(prefers-color-scheme: dark)");
  let night = dark.matches, reach: Reach | undefined;
  setTheme(night);

  const hasTimes = model.nodes.length > 0 && model.end > 0;
  $("diagram").hidden = !hasTimes;
  const diagram = hasTimes ? guard("diagram", "timeline", () => drawTimeline(model, names, lines, at => reach?.(at))) ?? null : null;

  const size = () => {
    // Links and roles at the end of the logs would contradict a table of nodes at the moment of a deviation.
    const hasRing = hasTimes && !model.deviation && !model.stuck && !model.scenes?.[0]?.moment && !model.screen?.witness;
    $("reach").hidden = true;
    reach = hasRing ? guard("reach", "ring of nodes", () => drawReach(model, names)) : null;
    if (diagram) guard("diagram", "timeline", () => diagram.resize());
  };
  const drawAnswer = () => {
    guard("status", "answer", () => report(model, names));
    guard("witness", "witness", () => drawWitness(model.screen?.witness));
    guard("evidence", "evidence", () => evidence(model, names, diagram));
    guard("deviation", "diagram of the finding", () => drawFindings(model, lines));
    guard("sequence", "diagram of the write", () => drawSequence(model.sequence, lines));
    clearSelection();
  };

  drawAnswer();
  if (hasTimes) guard("history", "history", () => drawHistory(model, names, diagram));
  guard("incidents", "list of incidents", () => drawIncidents(model, diagram, readAddress().get("incident"), () => {
    drawAnswer();
    diagram?.open("", []);
    size();
  }));
  guard("latency", "plot of latencies", () => drawLatency(model, names, lines, point => diagram?.showWrite(point)));
  if (diagram) {
    guard("diagram", "timeline", () => {
      applyAddress(diagram, readAddress());
      filters(diagram);
      search(diagram);
    });
    globalThis.describeView = () => writeAddress(diagram, false);
    addEventListener("hashchange", () => location.reload()); // a link that is pasted into an open page
  }
  size();
  guard("more", "full report", () => sections(model, names));

  const restyle = (isDark: boolean, isPaper = false) => {
    setTheme(isDark);
    document.documentElement.classList.toggle("paper", isPaper);
    diagram?.scene.readColours();
    size();
  };
  $("theme").onclick = () => restyle(night = !night);
  dark.onchange = () => restyle(night = dark.matches);
  addEventListener("resize", size);
  addEventListener("beforeprint", () => restyle(false, true));
  addEventListener("afterprint", () => restyle(night));
  globalThis.picture = diagram?.scene;
  document.body.dataset.drawn = "";
}

start().catch(error => guard("diagram", "report", () => { throw error; }));
