import { drawDeviation } from "./deviation";
import { Diagram } from "./diagram";
import { drawHistory } from "./history";
import { drawIncidents } from "./incidents";
import { clearSelection, drawLatency } from "./latency";
import { load } from "./model";
import { filters, sections } from "./panels";
import { drawReach } from "./reach";
import { evidence, report } from "./report";
import { Scene } from "./scene";
import { drawSequence } from "./sequence";
import { Names, duration } from "./text";

declare global {
  /** For tests: what is drawn. */
  var picture: Scene | undefined;
}

async function start() {
  const model = await load(), names = new Names(model);
  const button = document.getElementById("theme")!, dark = matchMedia("(prefers-color-scheme: dark)");
  let night = dark.matches;
  const drawAnswer = (diagram: Diagram | null) => {
    report(model, names);
    evidence(model, names, diagram);
    drawSequence(model.sequence);
    clearSelection();
  };
  drawDeviation(model.deviation);
  if (!model.nodes.length || model.end <= 0) { // the logs print no time
    const theme = (on: boolean) => { document.documentElement.dataset.theme = on ? "dark" : "light"; button.textContent = on ? "Light" : "Dark"; };
    theme(night);
    button.onclick = () => theme(night = !night);
    document.getElementById("diagram")!.hidden = true;
    drawAnswer(null);
    drawIncidents(model, null, () => drawAnswer(null));
    sections(model, names);
    return;
  }
  const canvas = document.getElementById("canvas") as HTMLCanvasElement, scene = new Scene(model, names, canvas);
  const theme = (on: boolean) => { document.documentElement.dataset.theme = on ? "dark" : "light"; button.textContent = on ? "Light" : "Dark"; scene.readColours(); };
  theme(night);
  let reach: ReturnType<typeof drawReach> = null;
  const diagram = new Diagram(scene, at => reach?.(at), () => filters(diagram));
  // Links and roles at the end of a trace would contradict the table of nodes, which shows the moment of the deviation.
  const size = () => {
    document.getElementById("reach")!.hidden = true;
    reach = model.deviation || model.stuck ? null : drawReach(model, names);
    diagram.resize();
  };
  drawAnswer(diagram);
  drawHistory(model, names, diagram);
  drawIncidents(model, diagram, () => {
    scene.picked = -1;
    drawAnswer(diagram);
    size();
  });
  drawLatency(model, names, point => diagram.showWrite(point));
  size();
  filters(diagram);
  sections(model, names);
  canvas.setAttribute("aria-label", `${model.headline} ${model.nodes.length} nodes over ${duration(model.end)}. Arrow keys pan, plus and minus zoom, n and p step through the evidence. The timeline is also available as a table below.`);
  button.onclick = () => { theme(night = !night); diagram.draw(); };
  dark.onchange = () => { theme(night = dark.matches); diagram.draw(); };
  addEventListener("resize", size);
  addEventListener("beforeprint", () => { theme(false); document.documentElement.classList.add("paper"); size(); });
  addEventListener("afterprint", () => { document.documentElement.classList.remove("paper"); theme(night); size(); });
  globalThis.picture = scene;
}

void start();
