import type { Model } from "./model";

/** A day in microseconds. */
export const DAY = 864e8;

export const clamp = (x: number, low: number, high: number) => Math.max(low, Math.min(high, x));

/** Joins words as a sentence does. */
export const list = (words: string[]) => words.length < 2 ? words.join("") : words.slice(0, -1).join(", ") + " and " + words[words.length - 1];

/** A duration in microseconds, for people. */
export function duration(us: number): string {
  const short = (x: number) => x.toFixed(1).replace(/\.0$/, "");
  if (us >= 2 * DAY) return short(us / DAY) + " days";
  if (us >= 3.6e9) return short(us / 3.6e9) + " h";
  if (us >= 6e7) return short(us / 6e7) + " min";
  if (us >= 995e3) return short(us / 1e6) + " s";
  return us >= 1e3 ? +(us / 1e3).toPrecision(3) + " ms" : Math.round(us) + " µs";
}

/** Makes an element with text. Log text only ever becomes text. */
export function element<K extends keyof HTMLElementTagNameMap>(tag: K, text?: string, name?: string): HTMLElementTagNameMap[K] {
  const e = document.createElement(tag);
  if (text !== undefined) e.textContent = text;
  if (name) e.className = name;
  return e;
}

/** Makes an element with a sentence, in which `backticks` mark code. */
export function prose<K extends keyof HTMLElementTagNameMap>(tag: K, text = "", name?: string): HTMLElementTagNameMap[K] {
  const e = element(tag, undefined, name);
  e.append(...text.split(/`([^`]+)`/).map((part, i) => i % 2 ? element("code", part) : part));
  return e;
}

/** Makes SVG elements inside one picture. */
export function pencil(svg: SVGSVGElement) {
  svg.textContent = "";
  const put = (tag: string, attributes: Record<string, string | number>, text?: string) => {
    const e = document.createElementNS("http://www.w3.org/2000/svg", tag);
    for (const [k, v] of Object.entries(attributes)) e.setAttribute(k, String(v));
    if (text !== undefined) e.textContent = text;
    svg.append(e);
  };
  const line = (x1: number, y1: number, x2: number, y2: number, colour: string, width: number, dash = "none") =>
    put("line", { x1, y1, x2, y2, stroke: `var(--${colour})`, "stroke-width": width, "stroke-linecap": "round", "stroke-dasharray": dash });
  const cross = (x: number, y: number, size = 6) => { for (const d of [-1, 1]) line(x - size, y - size * d, x + size, y + size * d, "bad", 3.5); };
  return { put, line, cross };
}

/** Formats node names and times. */
export class Names {
  readonly brief: string[];

  /** The smallest difference, in microseconds, that the timestamps can show. */
  readonly resolution: number;

  constructor(readonly model: Model) {
    this.brief = shorten(model.nodes.map(n => n.name));
    const times = [[model.start, model.end], model.messages.sent ?? [], model.proof.map(p => p.at ?? 0), model.troubles.map(t => t.from)];
    this.resolution = model.count_scale?.length ?? [1e6, 1e3].find(unit => times.every(list => list.every(at => at % unit === 0))) ?? 1;
  }

  /** Formats the difference of two timestamps with no more precision than they have. */
  span(us: number): string {
    const unit = this.resolution;
    return us < unit ? "less than " + duration(unit) : duration(Math.round(us / unit) * unit);
  }

  node(i: number): string { return /^\d{1,9}$/.test(this.model.nodes[i].name) ? "node " + this.model.nodes[i].name : this.brief[i]; }

  /** Formats a logged time, with at most the given number of fractional digits. */
  stamp(at: number, most = 0): string { return this.count(at) ?? this.timeOfDay(at, most); }

  /** The same, with its date where the logs last for longer than a day. */
  moment(at: number, digits = 0): string { return this.count(at) ?? this.utc(at, digits); }

  day(at: number): string { return this.count(at) ?? this.date(at); }

  /** What the logs cover. */
  extent(): string {
    const { count_scale, end } = this.model;
    return count_scale ? `${this.stamp(0)} to ${this.stamp(end)}` : `${this.day(0)} ${this.stamp(0)} to ${this.moment(end)} UTC`;
  }

  /** The value of the counter, if the logs have one in place of a clock. */
  private count(at: number): string | undefined {
    const scale = this.model.count_scale;
    return scale && "count " + Math.max(0, Math.round((at - scale.origin) / scale.length));
  }

  /** Like moment, but a time even if it only stands for a count. */
  utc(at: number, digits: number): string { return (this.model.end > DAY ? this.date(at) + " " : "") + this.timeOfDay(at, digits); }

  date(at: number): string { return new Date((this.model.start + at) / 1000).toISOString().slice(0, 10); }

  private timeOfDay(at: number, most: number): string {
    const digits = Math.min(most, 6 - Math.round(Math.log10(this.resolution)));
    const us = this.model.start + at, part = String(((us % 1e6) + 1e6) % 1e6 | 0).padStart(6, "0");
    return new Date(Math.floor(us / 1000)).toISOString().slice(11, 19) + (digits ? "." + part.slice(0, digits) : "");
  }
}

/** Shortens long names to the part that differs, with the word before it. Names that are shorter than `long` are kept. */
export function shorten(names: string[], long = 17): string[] {
  if (names.length < 2 || Math.max(...names.map(n => n.length)) < long) return names;
  const common = (words: string[]) => words.reduce((a, b) => { let k = 0; while (k < a.length && a[k] === b[k]) k++; return a.slice(0, k); });
  const head = common(names), tail = common(names.map(n => [...n.slice(head.length)].reverse().join(""))).length;
  const from = Math.max(head.slice(0, -1).lastIndexOf("-"), head.slice(0, -1).lastIndexOf("."), head.slice(0, -1).lastIndexOf(":")) + 1;

  // A long ID has no words. It keeps the characters that differ, and a few before them.
  const cut = head.length - from >= long ? head.length - 4 : from;
  return names.map(n => (cut > from ? "…" : "") + (n.slice(cut, n.length - tail) || n));
}
