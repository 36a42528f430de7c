// The strip of incidents. Selecting one shows its write and its period.
import type { Diagram } from "./diagram";
import type { Model } from "./model";
import { drawSequence } from "./sequence";
import { element } from "./text";

const $ = (id: string) => document.getElementById(id)!;

/** Draws the strip, if there are several incidents. diagram is null if the logs print no time. */
export function drawIncidents(model: Model, diagram: Diagram | null) {
  const list = model.incidents ?? [], table = model.screen?.incidents;
  if (!list.length || !table) return;

  const track = element("div", undefined, "track"), cards = element("div", undefined, "cards");
  const mark = (k: number) => {
    for (const box of [track, cards]) [...box.children].forEach((button, i) => { button.ariaCurrent = String(i === k); });
    $("chosen").textContent = k < 0 ? "" : `Incident ${k + 1}: ${table.rows[k].cells.at(-1)}`;
  };
  const select = (k: number) => {
    mark(k);
    drawSequence(list[k].sequence, "The logs do not follow a single write through this incident.");
    const isReplaced = (index: number) => model.entries.filter(e => e.index === index).length > 1;
    const index = list[k].sequence?.writes.at(-1)?.index ?? 0;
    diagram?.follow(isReplaced(index) ? 0 : index); // the index alone would not tell the two entries apart
    diagram?.showPeriod(list[k].from, list[k].to);
  };

  list.forEach((incident, k) => {
    const [start, length, state, hypothesis] = table.rows[k].cells, share = (us: number) => 100 * us / Math.max(model.end, 1);
    const bar = element("button", share(incident.to - incident.from) > 1.5 ? String(k + 1) : "", state);
    bar.style.left = `min(${share(incident.from)}%, 100% - 4px)`;
    bar.style.width = share(incident.to - incident.from) + "%";
    bar.tabIndex = -1; // its card does the same
    bar.title = bar.ariaLabel = `Incident ${k + 1}`;

    const card = element("button", undefined, state);
    card.append(element("b", `${k + 1}. ${state}${hypothesis === "-" ? "" : " " + hypothesis}`), element("small", `${start}, ${length}`));
    bar.onclick = card.onclick = () => select(k);
    track.append(bar);
    cards.append(card);
  });

  track.hidden = !diagram;
  $("strip").append(track, cards);
  mark(list.findIndex(incident => incident.main));
}
