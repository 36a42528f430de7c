// The log lines that the page has, by their places. A place is file:line.
import type { Line, Model } from "./model";
import { element } from "./text";

export class Lines {
  readonly all: Line[];
  private readonly byPlace = new Map<string, Line>();

  constructor(private readonly model: Model) {
    this.all = model.lines ?? [];
    for (const line of this.all) this.byPlace.set(this.placeOf(line), line);
  }

  placeOf(line: Pick<Line, "s" | "l">): string { return `${this.model.sources![line.s]}:${line.l}`; }
  find(place: string): Line | undefined { return this.byPlace.get(place); }

  /** The places of the lines that were logged at a moment: those of a node if it has any, since a peer may be the one to report it. */
  listAt(node: number, at: number): string[] {
    const MOST = 5, found = this.all.filter(line => line.t === at), own = found.filter(line => line.n === node);
    return (own.length ? own : found).slice(0, MOST).map(line => this.placeOf(line));
  }

  /** The places of a message's send and receipt. */
  listOfMessage(row: number): string[] {
    const c = this.model.messages, ends = [{ s: c.sent_in[row], l: c.sent_line[row] }, { s: c.read_in[row], l: c.read_line[row] }];
    return ends.filter(end => end.l).map(end => this.placeOf(end));
  }

  /** Renders a line below its place. text is the line, if the caller has it. */
  render(place: string, text?: string, says?: string): HTMLElement[] {
    const shown = text || this.find(place)?.x || this.model.proof.find(p => p.place === place)?.text;
    const body = shown ? element("code", shown) : element("p", "This page does not have the text of that line.");
    return [element("small", [place, says].filter(Boolean).join("  ·  ")), body];
  }
}
