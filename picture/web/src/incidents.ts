// The strip of incidents. Selecting one makes the whole page describe it.
import { nameIncident } from "./address";
import type { Diagram } from "./diagram";
import type { Model, View } from "./model";
import { table as tabulate } from "./panels";
import { element } from "./text";

const $ = (id: string) => document.getElementById(id)!;

/** Makes the model describe another incident. */
function adopt(model: Model, { screen, proof, culprits, stuck, command, scenes, episode }: View) {
  Object.assign(model, { screen, proof, culprits, stuck, command, scenes, label: screen.label, headline: screen.headline });
  model.episodes.forEach((e, i) => { e.main = i === episode; });
}

/**
 * Draws the strip, if there are several incidents, and selects the one with the name of an address. diagram is null if the logs print no
 * time. redraw renders the changed model.
 */
export function drawIncidents(model: Model, diagram: Diagram | null, chosen: string | null, redraw: () => void) {
  const list = model.incidents ?? [], table = model.screen?.incidents;
  if (!list.length || !table) return;

  const { screen, proof, culprits, stuck, command, scenes } = model;
  const own: View = { screen: screen!, proof, culprits, stuck, command, scenes, episode: model.episodes.findIndex(e => e.main) };
  const ownSequence = model.sequence, main = list.findIndex(incident => incident.main);

  const track = element("div", undefined, "track"), cards = element("div", undefined, "cards");
  const rows = tabulate(table.columns, table.rows.map(row => row.cells)), back = element("button", "Back to the answer", "link");
  const mark = (k: number) => {
    for (const box of [track, cards]) [...box.children].forEach((button, i) => { button.ariaCurrent = String(i === k); });
    [...rows.rows].forEach((row, i) => row.classList.toggle("main", i === k + 1 && k >= 0));
    $("chosen").replaceChildren(...(k === main ? [] : [`The page describes incident ${k + 1}. `, back]));
  };

  /** Selects an incident, or for -1 an answer that is about none. */
  const select = (k: number) => {
    const incident = list[k];
    adopt(model, incident?.view ?? own);
    model.sequence = incident ? incident.sequence : ownSequence;
    if (diagram) diagram.incident = k === main ? "" : nameIncident(diagram.scene, incident.from);
    mark(k);
    redraw();
    if (!incident) return diagram?.view(...diagram.scene.whole);

    const isReplaced = (index: number) => model.entries.filter(e => e.index === index).length > 1;
    const index = incident.sequence?.writes.at(-1)?.index ?? 0;
    diagram?.follow(isReplaced(index) ? 0 : index); // the index alone would not tell the two entries apart
    diagram?.showPeriod(incident.from, incident.to);
  };
  back.onclick = () => { select(main); (cards.children[Math.max(main, 0)] as HTMLElement).focus(); };

  list.forEach((incident, k) => {
    const [start, length, state, hypothesis] = table.rows[k].cells, share = (us: number) => 100 * us / Math.max(model.end, 1);
    const bar = element("button", share(incident.to - incident.from) > 1.5 ? String(k + 1) : "", state);
    bar.style.left = `min(${share(incident.from)}%, 100% - 4px)`;
    bar.style.width = share(incident.to - incident.from) + "%";
    bar.tabIndex = -1; // its card does the same
    bar.title = bar.ariaLabel = `Incident ${k + 1}`;

    const card = element("button", undefined, state);
    card.append(element("b", `${k + 1}. ${state}${hypothesis === "-" ? "" : " " + hypothesis}`), element("small", `${start}, ${length}`));
    card.dataset.key = start;
    bar.onclick = card.onclick = () => select(k);
    track.append(bar);
    cards.append(card);
  });

  track.hidden = !diagram;
  $("strip").append(track, cards);
  rows.className = "incidents";
  $("incidents").querySelector("h2")!.textContent = table.title;
  $("incidents").querySelector(".scroll")!.append(rows);
  $("incidents").hidden = false;
  mark(main);

  const linked = list.findIndex(incident => diagram && nameIncident(diagram.scene, incident.from) === chosen);
  if (linked >= 0) select(linked);
}
