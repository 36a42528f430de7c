// The search, the keyboard, the filter of nodes and the links, on the page of a stress run that has lost a write.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { pathToFileURL } from "node:url";
import { chromium } from "playwright-core";

const program = process.env.RAFTDIAG, browserPath = process.env.CHROMIUM ?? "/usr/bin/chromium";
const skip = !program ? "RAFTDIAG names no program" : !existsSync(browserPath) ? "no Chromium" : false;

const IDS = { a: "3426564776933086093", b: "3426564776933086094", c: "3426564776933086095" };

/** Writes a run of 20 seconds in which c is paused, and write 9 is acknowledged without an entry. */
function writeRun(dir) {
  const time = ms => new Date(17e11 + ms).toISOString(), logs = { a: [], b: [], c: [] }, journal = [];
  const log = (ms, node, text) => logs[node].push(`${time(ms)} INFO ${text.replace("$", "node=" + IDS[node])}\n`);
  const record = (ms, what, fields) => journal.push(JSON.stringify({ time: time(ms), what, ...fields }) + "\n");

  record(0, "began", { schema: "raftdiag/stress/v1", processes: ["a", "b", "c"], arguments: ["Procfile"] });
  record(0, "step", { step: "follower-pause" });
  record(0, "started", { processes: ["a", "b", "c"] });
  for (const node of "abc") log(101, node, `starting node $ term=0 last_index=0 voters=[${Object.values(IDS)}]`);
  log(502, "a", "role changed $ role=leader term=1");

  for (let n = 1, index = 0; n < 20; n++) {
    const at = 1000 * n;
    if (n === 8) record(at - 500, "paused", { processes: ["c"] });
    if (n === 12) record(at - 500, "resumed", { processes: ["c"] });

    log(at + 1, "a", "proposing $");
    if (n !== 9) log(at + 2, "a", `proposed $ index=${++index} term=1`);
    for (const peer of n === 9 ? "" : n >= 8 && n < 12 ? "b" : "bc") {
      const previous = peer === "c" && n === 12 ? 7 : index - 1;
      const append = `type=AppendEntries term=1 prev_log_index=${previous} prev_log_term=${Math.min(previous, 1)} entries=${index - previous} commit=${index - 1}`;
      const reply = `type=AppendEntriesReply term=1 success=true match=${index}`, start = at + (peer === "b" ? 3 : 13);
      log(start, "a", `sending message $ peer=${IDS[peer]} ${append}`);
      log(start + 2, peer, `received message $ peer=${IDS.a} ${append}`);
      log(start + 3, peer, `sending message $ peer=${IDS.a} ${reply}`);
      log(start + 5, "a", `received message $ peer=${IDS[peer]} ${reply}`);
    }
    if (n !== 9) log(at + 21, "a", `committed $ commit=${index}`);
    log(at + 22, "a", "proposal done $");
    record(at + 50, "write", { processes: ["a"], n, key: "k" + n, since: time(at), ok: true, exit: 0 });
    if (n === 14) record(at + 400, "read", { processes: ["b"], n: 9, key: "k9", since: time(at + 300), exit: 0 });
  }
  record(20_000, "ended", { outcome: "lost", summary: "1 acknowledged write was lost.", processes: ["b"], writes: [9] });

  mkdirSync(dir);
  writeFileSync(join(dir, "journal.jsonl"), journal.join(""));
  for (const node of "abc") writeFileSync(join(dir, node + ".log"), logs[node].join(""));
}

let browser, folder, address;
before(async () => {
  if (skip) return;
  folder = mkdtempSync(join(tmpdir(), "explore-"));
  writeRun(join(folder, "run"));
  execFileSync(program, ["analyze", "-q", "--fail-on", "never", "-o", "html=run.html", "run"], { cwd: folder });
  address = pathToFileURL(join(folder, "run.html")).href;
  browser = await chromium.launch({ executablePath: browserPath, args: ["--no-sandbox"] });
});
after(async () => {
  await browser?.close();
  if (folder) rmSync(folder, { recursive: true });
});

async function open(t, url = address) {
  const page = await browser.newPage({ viewport: { width: 1280, height: 900 } }), errors = [];
  page.on("pageerror", e => errors.push(e.message));
  t.after(async () => {
    if (process.env.SCREENSHOTS) await page.screenshot({ path: join(process.env.SCREENSHOTS, t.name.replace(/\W+/g, "-") + ".png"), fullPage: true });
    await page.close();
    assert.deepEqual(errors, []);
  });
  await page.goto(url);
  await page.waitForSelector("[data-drawn]");
  return page;
}

const focused = page => page.evaluate(() => document.activeElement.textContent);
const places = page => page.locator("#results button").evaluateAll(list => list.map(button => button.dataset.key));

/** Steps through the marks in view by keyboard, and returns what each opens. */
async function listMarks(page) {
  const marks = [];
  await page.focus("canvas");
  for (;;) {
    await page.keyboard.press("j");
    const text = await page.locator("#line").innerText();
    if (text === marks[0]) return marks;
    marks.push(text);
  }
}

test("a lost write, its read and the pause are on the time axis, and each opens its line", { skip }, async t => {
  const page = await open(t), marks = await listMarks(page);
  for (const want of [/was paused for 4 s.*journal\.jsonl:\d+.*"what":"paused"/s, /put 9 was acknowledged.*"key":"k9"/s,
    /read did not find 9.*"what":"read"/s, /is leader, term 1.*a\.log:2.*role changed/s]) {
    assert.ok(marks.some(text => want.test(text)), `no mark matches ${want}: ${marks.join("\n")}`);
  }

  await page.locator("#deviation .step.client button").last().press("Enter");
  assert.match(await page.locator("#deviation .raw").innerText(), /"what":"read"/);
  assert.deepEqual(await page.locator("#deviation .names").first().locator("b").allTextContents(), ["…86093", "…86094", "…86095"]);
  assert.match(await page.locator("#command").innerText(), /raftdiag timeline run\//);
});

test("the search finds text, an index, a term and a key, and leads to the message", { skip }, async t => {
  const page = await open(t), find = async text => { await page.fill("#search", text); return places(page); };
  assert.deepEqual(await find("ROLE changed"), ["a.log:2"]);
  assert.deepEqual(await find("term:0"), ["a.log:1", "b.log:1", "c.log:1"]);
  assert.equal((await find("key:k9")).length, 2);
  assert.equal((await find("key:k1")).length, 1, "a key is no prefix");
  assert.deepEqual(await find("<b>"), []);
  assert.match(await page.locator("#found").textContent(), /^0 found/);

  // Entry 8 reaches c among others, in an append whose line does not have that number.
  await page.fill("#search", "");
  await page.focus("canvas");
  await page.keyboard.press("/");
  await page.keyboard.type("index:8 c.log received");
  await page.keyboard.press("Enter");
  assert.match(await page.locator("#line").innerText(), /^c\.log:\d+\n.*prev_log_index=7 .*entries=4/);
  await page.keyboard.press("Escape");
  assert.equal(await page.evaluate(() => document.activeElement.id), "search");

  const marks = await listMarks(page);
  assert.ok(marks.some(text => /with 4 entries from 8: arrived.*a\.log:\d+\n.*sending message.*c\.log:\d+\n.*received message/s.test(text)), marks.join("\n"));
});

test("the keyboard keeps its place after a filter and after Copy, and a link keeps the view", { skip }, async t => {
  const page = await open(t);
  await page.fill("#search", "starting");
  await page.getByRole("button", { name: /86095$/ }).first().press("Enter");
  assert.match(await focused(page), /86095$/);
  assert.deepEqual(await places(page), ["a.log:1", "b.log:1"]);
  await page.locator("#results button").last().press("Enter");
  await page.getByRole("button", { name: /^appends/ }).press("Enter");
  assert.match(await focused(page), /^appends/);
  await page.getByRole("button", { name: "Copy link to this view" }).press("Enter");
  assert.equal(await page.evaluate(() => document.activeElement.dataset.key), "link");

  const look = async p => [await p.locator("#line").innerText(), await places(p),
    await p.evaluate(() => [Math.round(picture.from / 2000), picture.shown, picture.lanes.map(Boolean)])];
  const [got, want] = [await look(await open(t, page.url())), await look(page)];
  assert.ok(Math.abs(got[2].shift() - want[2].shift()) <= 1, "the time range differs");
  assert.deepEqual(got, want);
});

test("a damaged link opens the page as it is", { skip }, async t => {
  for (const fragment of ["#100%", "#x/y&types=9&entry=z&hide=nobody&incident=%"]) {
    const page = await open(t, address + fragment);
    assert.equal(await page.locator(".failure").count(), 0);
    assert.ok(await page.evaluate(() => picture.to > picture.from && picture.lanes.every(Boolean)));
  }
});
