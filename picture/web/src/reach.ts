import type { Model, Trouble } from "./model";
import { type Names, duration, element, list, pencil } from "./text";

/** The most nodes that a ring shows. */
const MOST = 9;

/** How wide a letter of a name is, at most. */
const LETTER = 9;

/** Drops the middle of a long name, or its beginning if there is little room, since names differ at the end. */
const middled = (name: string, most: number) => name.length <= most ? name : most < 12 ? "…" + name.slice(-Math.max(Math.floor(most) - 1, 3)) : name.slice(0, Math.floor(most / 2) - 1) + "…" + name.slice(-Math.max(Math.ceil(most / 2) - 2, 1));

const during = (from: number, to: number, at: number) => at >= from && at <= to;

/** Draws the logged connectivity at one moment. Returns a function that changes the moment. */
export function drawReach(model: Model, names: Names): ((at: number | null) => void) | null {
  const figure = document.getElementById("reach")!, count = model.nodes.length;
  if (count < 2 || count > MOST) return null;
  figure.hidden = false;
  const links = model.troubles.filter(t => t.peers.length > 0), rest = worstMoment(model, links);
  const show = (at: number | null) => ring(model, names, links, at ?? rest, at === null);
  show(null);
  return show;
}

/** The moment at which most links are known to be broken. */
function worstMoment(model: Model, links: Trouble[]): number {
  const hasSeveral = model.history.length > 0 || model.incidents !== undefined;
  const main = hasSeveral ? model.episodes.find(e => e.main) : undefined; // only the incident of the answer counts
  const episode = main ?? model.episodes.find(e => e.to - e.from > model.end / 100);
  if (hasSeveral && !main && model.episodes.length) return model.end;
  let best = episode ? (episode.from + episode.to) / 2 : Math.min(...model.nodes.map(n => n.runs.at(-1)?.to ?? model.end)), most = 0;
  if (!model.episodes.length) return best; // links fail at every start
  for (const t of links) {
    const at = ((main ? Math.max(t.from, main.from) : t.from) + t.until) / 2;
    if (episode && t.until < episode.from || main && t.from > main.to) continue;
    const broken = links.filter(o => during(o.from, o.until, at)).reduce((n, o) => n + o.peers.length, 0) + (t.until - t.from) / model.end;
    if (broken > most) { most = broken; best = at; }
  }
  return best;
}

function ring(model: Model, names: Names, links: Trouble[], at: number, worst: boolean) {
  const figure = document.getElementById("reach")!, svg = figure.querySelector("svg")!, caption = figure.querySelector("figcaption")!;
  const count = model.nodes.length, width = Math.min(figure.clientWidth || 330, 360), height = count > 3 ? 190 : 128, radius = 15;
  const { put, line, cross } = pencil(svg);
  svg.setAttribute("viewBox", `0 0 ${width} ${height}`);
  svg.setAttribute("height", String(height));
  const place = model.nodes.map((_, i) => {
    const angle = -Math.PI / 2 + i * 2 * Math.PI / count;
    return count === 2 ? [width * (.22 + i * .46), height / 2 - 10] : [width / 2 + Math.cos(angle) * width * .275, (count > 3 ? 88 : 64) + Math.sin(angle) * (count > 3 ? 68 : 44)];
  });
  const told = (i: number) => model.nodes[i].runs.length > 0;
  const runs = (i: number) => !told(i) || model.nodes[i].runs.some(r => during(r.from, r.to, at)) && !(model.nodes[i].pause && during(...model.nodes[i].pause!, at));
  const cut = (i: number, j: number) => links.some(t => t.node === i && t.peers.includes(j) && during(t.from, t.until, at));
  let leader = -1, term = -1;
  model.nodes.forEach((n, i) => n.roles.forEach(r => { if (r.role === "leader" && during(r.from, r.to, at) && runs(i) && r.term >= term) { leader = i; term = r.term; } }));

  for (let i = 0; i < count; i++) for (let j = i + 1; j < count; j++) {
    const [ax, ay] = place[i], [bx, by] = place[j], length = Math.hypot(bx - ax, by - ay);
    const on = (d: number): [number, number] => [ax + (bx - ax) / length * d, ay + (by - ay) / length * d];
    const there = cut(i, j) && runs(i), back = cut(j, i) && runs(j);
    if (!there && !back) {
      if (runs(i) && runs(j) && (told(i) || told(j))) line(...on(radius + 4), ...on(length - radius - 4), i === leader || j === leader ? "life" : "hair", i === leader || j === leader ? 2.5 : 1.5);
      continue;
    }
    if (there) { const end = on(length * (back ? .38 : .6)); line(...on(radius + 4), ...end, "bad", 2.5); cross(...end, 4); }
    if (back) { const end = on(length * (there ? .62 : .4)); line(...on(length - radius - 4), ...end, "bad", 2.5); cross(...end, 4); }
  }
  const whole = model.nodes.map((_, i) => names.node(i)), portless = whole.map(w => w.replace(/:\d+$/, "")), words = new Set(portless).size === count ? portless : whole;
  model.nodes.forEach((_, i) => {
    const [x, y] = place[i], on = runs(i), side = count === 2 || Math.abs(x - width / 2) < 5 ? 0 : Math.sign(x - width / 2);
    const stroke = !on || worst && model.culprits.includes(i) && told(i) ? "bad" : i === leader ? "lead" : "life";
    put("circle", { cx: x, cy: y, r: radius, fill: on && i === leader ? "var(--lead)" : "var(--paper)", stroke: `var(--${stroke})`, "stroke-width": 2.5, "stroke-dasharray": on && told(i) ? "none" : "3 4" });
    if (!told(i)) put("text", { x, y: y + 5, fill: "var(--dim)", "font-size": 14, "font-weight": 700, "text-anchor": "middle" }, "?");
    if (!on) cross(x, y);
    const beside = x + (side || 1) * (radius + 7), room = side < 0 ? beside : width - beside;
    const fits = count > 2 && (words[i].length * LETTER < room || count > 5), name = middled(words[i], (fits ? room : width * .43) / LETTER);
    const [at, anchor] = fits ? [beside, side < 0 ? "end" : "start"] : count === 2 ? [x, "middle"] : side < 0 ? [0, "start"] : [width, "end"];
    put("text", { x: at, y: fits ? y + 5 : y + radius + 17, fill: "var(--ink)", "font-size": 13, "font-weight": 600, "text-anchor": anchor }, name);
  });

  const all = model.nodes.map((_, i) => i), down = all.filter(i => !runs(i)), suffering = all.filter(i => runs(i) && all.some(j => cut(i, j)));
  const speaker = suffering.includes(leader) ? leader : suffering[0], lost = speaker === undefined ? [] : all.filter(j => cut(speaker, j)).map(j => names.node(j));
  let says = leader < 0 ? "No known leader" : names.node(leader) + " is leader";
  const isUnproven = links.some(t => t.node === speaker && during(t.from, t.until, at) && !t.unreachable);
  const trouble = (isUnproven ? " has link errors with " : " cannot reach ") + list(lost);
  if (lost.length) says += speaker === leader ? " but" + trouble : "; " + names.node(speaker) + trouble;
  else if (down.length) says += "; " + list(down.map(i => names.node(i))) + (down.length > 1 ? " are" : " is") + " down";
  caption.replaceChildren(element("b", says), " at " + names.moment(at, model.end < 2e7 ? 1 : 0));
  svg.setAttribute("aria-label", caption.textContent + " (log of " + duration(model.end) + ")");
}
