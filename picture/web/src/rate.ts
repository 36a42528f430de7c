// Draws traffic that is too dense for arrows as a rate: above each node's lane, the messages that it sends.
import { RATE_HEIGHT, type Scene } from "./scene";
import { duration } from "./text";

const BINS = [1, 10, 100, 1e3, 1e4, 1e5, 1e6].flatMap(unit => [unit, 2 * unit, 5 * unit]).concat([1e7, 3e7, 6e7, 3e8, 6e8, 36e8, 216e8, 864e8]);

/** The messages that one node sent in each bin. The failed ones are among all. */
interface Counts { all: Uint32Array; failed: Uint32Array }

/** Chooses a bin that holds several of a node's messages, since a narrower one would draw each burst as a line of its own. */
function chooseBin(s: Scene, messages: number): number {
  const span = s.to - s.from, senders = s.lanes.filter(Boolean).length;
  const bins = Math.max(12, Math.min((s.width - s.gutter) / 12, messages / senders / 6));
  return BINS.find(bin => bin >= span / bins && bin >= s.names.resolution) ?? span / bins;
}

export function drawRates(s: Scene, shown: number) {
  const m = s.messages, c = s.model.messages, bin = chooseBin(s, shown);
  const first = Math.floor((s.model.start + s.from) / bin) * bin - s.model.start, bins = Math.ceil((s.to - first) / bin);
  const counts: Counts[] = s.lanes.map(() => ({ all: new Uint32Array(bins), failed: new Uint32Array(bins) }));

  // Nothing is sampled, so one loss in a million stays visible.
  let most = 1;
  for (let i = s.after(first), end = s.after(first + bins * bin); i < end; i++) {
    if (!s.visible(i)) continue;
    const own = counts[c.from[m.row[i]]], k = Math.floor((m.sent[i] - first) / bin);
    most = Math.max(most, ++own.all[k]);
    if (s.broken(i)) own.failed[k]++;
  }

  counts.forEach((own, node) => { if (s.lanes[node]) drawBars(s, node, own, first, bin, most); });
  s.caption = `Bars: the messages that each node sends per ${duration(bin)}; the tallest is ${most.toLocaleString("en")}. `
    + "Those that were lost or never sent are coloured. Zoom in for single messages.";
}

function drawBars(s: Scene, node: number, { all, failed }: Counts, first: number, bin: number, most: number) {
  const { g } = s, base = s.lanes[node]!.y - 2, tall = s.rateHeight;
  const heightOf = (count: number) => count && Math.max(count / most * tall, 2);
  let total = 0;
  all.forEach((count, k) => {
    if (!count) return;
    const from = first + k * bin, x = s.x(Math.max(from, 0)), width = Math.max(s.x(Math.min(from + bin, s.model.end)) - x - 1, 2);
    g.fillStyle = s.colour.quiet;
    g.globalAlpha = .5;
    g.fillRect(x, base - heightOf(count), width, heightOf(count));
    g.globalAlpha = 1;
    g.fillStyle = s.colour.bad;
    g.fillRect(x, base - heightOf(failed[k]), width, heightOf(failed[k]));

    total += count;
    const text = `${s.names.node(node)} sent ${count.toLocaleString("en")} in ${duration(bin)}`;
    s.spots.push({ x, y: base - tall, width, height: tall, text, more: failed[k] ? `${failed[k]} lost or never sent` : undefined });
  });

  // The mean over less than a second would be an extrapolation.
  const seconds = (Math.min(first + all.length * bin, s.model.end) - Math.max(first, 0)) / 1e6;
  if (tall < RATE_HEIGHT) return;
  const text = seconds >= 1 && total ? `sends ${Number((total / seconds).toPrecision(2)).toLocaleString("en")}/s` : `${total} sent`;
  s.font(12);
  if (s.free(s.gutter + 4, base - tall - 9, s.measure(text))) s.write(text, s.gutter + 4, base - tall - 9, "dim", "paper");
}
