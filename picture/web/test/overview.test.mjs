// The sequence diagram, the strip of incidents, and the timeline's rates, arrows and zoom, in headless Chromium.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { pathToFileURL } from "node:url";
import { chromium } from "playwright-core";

const program = process.env.RAFTDIAG, browserPath = process.env.CHROMIUM ?? "/usr/bin/chromium";
const skip = !program ? "RAFTDIAG names no program" : !existsSync(browserPath) ? "no Chromium" : false;

let browser, folder;
before(async () => {
  if (skip) return;
  folder = mkdtempSync(join(tmpdir(), "overview-"));
  browser = await chromium.launch({ executablePath: browserPath, args: ["--no-sandbox"] });
});
after(async () => {
  await browser?.close();
  if (folder) rmSync(folder, { recursive: true });
});

/**
 * One merged log with a write every 200 ms. In each outage, a pair of rounds, the responses are lost. From round slowFrom on,
 * followers are slow.
 */
function mergedLog({ nodes, rounds, outages, isInSeconds, hasCounter, slowFrom = Infinity }) {
  const lines = [];
  let now = 0, commit = 0;
  const log = (node, text) => {
    const time = new Date(17e11 + ++now).toISOString();
    const stamp = hasCounter ? String(10 * now).padStart(6, "0") : "time=" + (isInSeconds ? time.replace(/\.\d+/, "") : time);
    lines.push(`${stamp} level=INFO node=${node} ${text}`);
  };
  log(1, `msg="became leader" term=1`);
  for (let round = 1; round <= rounds; round++) {
    const isLost = outages.some(([from, to]) => round >= from && round < to);
    now = 200 * round;
    log(1, `msg=proposed index=${round} term=1`);
    for (let peer = 2; peer <= nodes; peer++) {
      const request = `type=MsgApp from=1 to=${peer} term=1 index=${round - 1} entries=1 commit=${commit}`;
      const response = `type=MsgAppResp from=${peer} to=1 term=1 index=${round} reject=false`;
      log(1, `msg="sending message" ${request}`);
      log(peer, `msg="received message" ${request}`);
      if (round >= slowFrom) now += 80;
      log(peer, `msg="sending message" ${response}`);
      if (!isLost) log(1, `msg="received message" ${response}`);
      if (round >= slowFrom && peer === 2) log(1, `msg=committed index=${commit = round}`);
    }
    if (!isLost) log(1, `msg=committed index=${commit = round}`);
  }
  return lines.join("\n") + "\n";
}

async function open(t, cluster) {
  const file = join(folder, "report.html"), page = await browser.newPage({ viewport: { width: 1280, height: 900 } }), errors = [];
  execFileSync(program, ["analyze", "-q", "--fail-on", "never", "-o", "html=" + file, "-"], { input: mergedLog(cluster) });
  page.on("pageerror", e => errors.push(e.message));
  t.after(async () => { await page.close(); assert.deepEqual(errors, []); });
  await page.goto(pathToFileURL(file).href);
  await page.waitForFunction(() => globalThis.picture);
  return page;
}

/** What the timeline shows after its next drawing. */
const look = page => page.evaluate(async () => {
  await new Promise(drawn => requestAnimationFrame(() => requestAnimationFrame(drawn)));
  const s = globalThis.picture;
  return {
    from: s.from, to: s.to, caption: s.caption, texts: s.texts.map(x => x.text), labels: s.arrows.map(a => a.label && a.text),
    messages: s.after(s.to) - s.after(s.from), discs: s.spots.filter(spot => spot.proof !== undefined).length,
  };
});

const stuck = { nodes: 3, rounds: 120, outages: [[60, Infinity]] };

test("the stuck write is beside the committed one, and an arrow shows its lines", { skip }, async t => {
  const page = await open(t, stuck);
  assert.deepEqual(await page.locator(".write figcaption").allTextContents(), ["Entry 59 committed", "Entry 60 is stuck"]);
  const [good, bad] = await Promise.all([0, 1].map(k => page.locator(".write").nth(k).boundingBox()));
  assert.ok(good.y === bad.y && good.x + good.width < bad.x);
  const isWhole = name => { name.textContent = "leader 127.0.0.1:32416"; return name.scrollWidth <= name.clientWidth; };
  assert.ok(await page.locator(".write .names b").first().evaluate(isWhole), "a long name is cut off");
  assert.match(await page.locator("#finding").textContent(), /^H3 .* not received by leader 1 from nodes 2 and 3/);

  await page.locator(".write [data-state=lost] button").first().click();
  assert.match(await page.locator(".stuck .raw").innerText(), /responded\n.*node=2 msg="sending message" type=MsgAppResp .*index=60 /);
  await page.locator(".write button").first().press("Enter");
  assert.match(await page.locator(".write .raw").first().innerText(), /sent\n.*node=1 .*index=58 .*\n.*received\n.*node=2 .*index=58 /);
});

for (const nodes of [3, 5]) test(`${nodes} nodes: a rate gives way to labelled arrows, and zooming keeps messages in view`, { skip }, async t => {
  const page = await open(t, { ...stuck, nodes });
  let view = await look(page);
  assert.match(view.caption, /^Bars/);
  assert.equal(view.texts.filter(text => /^sends [\d.]+\/s$/.test(text)).length, nodes);
  assert.ok(view.discs > 0, "the evidence of a merged log is on the lanes");

  for (let step = 0; step < 20; step++) {
    await page.click("#in");
    view = await look(page);
    assert.ok(view.messages > 0, `no message after ${step + 1} steps`);
  }
  assert.match(view.caption, /^Arrows/);
  assert.ok(view.labels.includes("MsgApp #60"), view.labels.join());

  // The same with the pointer, between two writes.
  await page.click("#whole");
  await page.locator("canvas").scrollIntoViewIfNeeded();
  for (let step = 0; step < 8; step++) {
    await page.locator("canvas").dblclick({ position: { x: 411, y: 12 } });
    assert.ok((await look(page)).messages > 0, `no message after ${step + 1} double clicks`);
  }
});

test("the strip selects one of five incidents", { skip }, async t => {
  const outages = [[50, 110], [200, 260], [350, 410], [500, 560], [650, Infinity]], page = await open(t, { nodes: 3, rounds: 720, outages });
  assert.equal(await page.locator(".cards button").count(), 5);
  assert.match(await page.locator(".cards [aria-current=true]").textContent(), /^5\. DOWN H3/);

  const parts = () => Promise.all(["#verdict", "#lines", "#status", "#proof", "#command"].map(part => page.locator(part).innerText()));
  const ofAnswer = await parts();

  await page.locator(".track button").nth(1).click();
  (await parts()).forEach((text, k) => assert.notEqual(text, ofAnswer[k]));
  assert.equal(await page.locator("#verdict").textContent(), "RECOVERED");
  assert.match(await page.locator("#proof").textContent(), /index=2\d\d/);
  assert.doesNotMatch(await page.locator("#proof").textContent(), /index=[67]\d\d/);
  assert.match(await page.locator("#command").innerText(), /--index 200/);
  assert.match(await page.locator(".cards [aria-current=true]").textContent(), /^2\. /);
  assert.deepEqual(await page.locator(".write figcaption").allTextContents(), ["Entry 199 committed", "Entry 200 was delayed"]);
  const { from, to } = await look(page);
  assert.ok(from > 22e6 && from < 40e6 && to > 52e6 && to < 70e6, `the view is from ${from} to ${to}`);

  await page.getByRole("button", { name: "Copy link to this view" }).click();
  const ofIncident = await parts();
  await page.reload();
  await page.waitForSelector("[data-drawn]");
  assert.deepEqual(await parts(), ofIncident, "the link has lost the incident");

  await page.locator("#chosen button").click();
  assert.deepEqual(await parts(), ofAnswer);
});

test("the plot shows a slow follower, and a point draws its write", { skip }, async t => {
  const page = await open(t, { nodes: 3, rounds: 120, outages: [], slowFrom: 80 }), bars = page.locator("#bars .median");
  assert.match(await page.locator(".slowdown").textContent(), /follower's time to respond on nodes 2 and 3/);
  const heightOf = async bar => (await bar.locator("[data-step=follower]").boundingBox()).height;
  assert.ok(await heightOf(bars.last()) > 20 * await heightOf(bars.first()));

  await bars.first().click();
  assert.match(await page.locator(".write figcaption").textContent(), /^Entry [1-3] committed$/);
  assert.match(await page.locator(".write .times").innerText(), /follower 2\s+1 ms/);
  await page.locator(".write button").first().click();
  assert.match(await page.locator(".write .raw").first().innerText(), /node=1 msg="sending message" type=MsgApp /);

  await bars.first().click();
  assert.equal(await page.locator(".write figcaption").textContent(), "Entry 120 committed");
  assert.match(await page.locator(".write .times").innerText(), /follower 2\s+81 ms/);
});

test("whole seconds get no fractions", { skip }, async t => {
  const page = await open(t, { ...stuck, isInSeconds: true });
  for (let step = 0; step < 10; step++) await page.click("#in");
  const { texts, labels } = await look(page);
  assert.ok(labels.length > 0 && labels.every(Boolean));
  assert.doesNotMatch(texts.join("\n") + await page.locator("main").textContent(), /:\d\d\.\d|\d (ms|µs)\b/);
});

test("a log with a counter shows counts, and no time of day", { skip }, async t => {
  const page = await open(t, { ...stuck, hasCounter: true }), { texts } = await look(page);
  assert.equal(await page.locator("#where").textContent(), "count 10 to count 240070");
  assert.ok(texts.includes("count 100000"), texts.join("|"));
  assert.doesNotMatch(texts.join("|") + await page.locator("body").innerText(), /1985|\d\d:\d\d:\d\d/);
});
