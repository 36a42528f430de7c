// The reader's view as the fragment of a URL, such as #12:00:00.5/12:00:03&hide=n2&q=term:3. Its times are in UTC.
import type { Diagram } from "./diagram";
import type { Scene } from "./scene";

const $ = (id: string) => document.getElementById(id)!;

/** The parts of the fragment. Its time range has no name, so it is the key without a value. A damaged part is ignored. */
export const readAddress = () => new URLSearchParams(location.hash.slice(1));

const formatTime = (s: Scene, at: number) => s.names.utc(at, 6).replace(" ", "T");

/** Names an incident by its start, since a live report drops the oldest. */
export const nameIncident = (s: Scene, from: number) => formatTime(s, from);

/** The time range of an address, or null. A date and a T may precede each time. */
export function findRange(s: Scene, address: URLSearchParams): [number, number] | null {
  const moment = (text: string) => {
    const [seconds, fraction = "0"] = text.split(".");
    const whole = Date.parse(text.includes("T") ? seconds + "Z" : `${s.names.date(0)}T${seconds}Z`);
    const at = whole * 1000 - s.model.start + Number("0." + fraction) * 1e6;
    return at < s.whole[0] - 1e6 && s.whole[1] >= at + 864e8 ? at + 864e8 : at; // the logs pass midnight
  };
  const times = [...address.keys()][0]?.split("/").map(moment) ?? [];
  return times.length === 2 && times[1] > times[0] ? [times[0], times[1]] : null;
}

/** The fragment that opens the present view. Without hasRange, the page chooses the time range unless the reader has moved. */
export function writeAddress(diagram: Diagram, hasRange: boolean): string {
  const s = diagram.scene, parts = new URLSearchParams(), set = (key: string, value: string) => { if (value) parts.set(key, value); };
  set("incident", diagram.incident);
  set("q", ($("search") as HTMLInputElement).value);
  for (const node of s.hidden) parts.append("hide", s.model.nodes[node].name);
  if (s.folds && !s.hidden.size) parts.append("hide", "");
  if (s.messages.count) set("types", s.shown.map(Number).join(""));
  set("entry", s.entry === (s.model.stuck?.index ?? 0) ? "" : String(s.entry));
  set("clocks", s.asLogged ? "logged" : "");
  for (const place of diagram.opened) parts.append("line", place);

  const range = hasRange || diagram.hasMoved ? [s.from, s.to].map(at => formatTime(s, at)).join("/") : "";
  return "#" + [range, parts.toString()].filter(Boolean).join("&");
}

/** Restores what writeAddress has written, apart from the incident. */
export function applyAddress(diagram: Diagram, address: URLSearchParams) {
  const s = diagram.scene, hidden = address.getAll("hide"), types = address.get("types") ?? "";
  const nodes = s.model.nodes.flatMap((n, i) => hidden.includes(n.name) ? i : []);
  if (hidden.length && nodes.length < s.model.nodes.length) s.hidden = new Set(nodes);
  if (types.length === s.shown.length) s.shown = [...types].map(digit => digit === "1");
  if (address.has("entry")) s.entry = Number(address.get("entry")) || 0;
  if (address.get("clocks") === "logged") s.clocks(true);
  ($("search") as HTMLInputElement).value = address.get("q") ?? "";

  const range = findRange(s, address), places = address.getAll("line");
  if (range) diagram.view(...range);
  if (places.length) diagram.open("", places);
}
