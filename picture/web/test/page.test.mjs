// Opens the page of recorded incidents in headless Chromium: no error, no request,
// no horizontal scrolling, no overlapping labels, and working keyboard and pointer input.
// RAFTDIAG is the program; CHROMIUM the browser, if it has another name.
// FIXTURES=all opens every fixture, not only one of each kind.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { after, before, test } from "node:test";
import { fileURLToPath, pathToFileURL } from "node:url";
import { chromium } from "playwright-core";

const program = process.env.RAFTDIAG, browserPath = process.env.CHROMIUM ?? "/usr/bin/chromium";
const fixtures = fileURLToPath(new URL("../../../fixtures/", import.meta.url));
const every = [...new Set(readdirSync(fixtures, { recursive: true }).filter(f => f.includes(".log")).map(dirname))].sort();
const incidents = process.env.FIXTURES === "all" ? every : ["addresses-of-followers-lost", "all-well", "answers-lost-text", "appends-dropped-before-send", "appends-lost", "appends-rejected", "elections-never-end", "follower-down",
  "leadership-handed-over", "quorum-stopped", "state-machine-blocked", "real/etcd-leader-paused", "real/etcd-two-of-five-partitioned", "real/hraft-crash-loop", "real/nats-two-killed"];
const skip = !program ? "RAFTDIAG names no program" : !existsSync(browserPath) ? "no Chromium" : false;

let browser, folder;
before(async () => {
  if (skip) return;
  folder = mkdtempSync(join(tmpdir(), "picture-"));
  browser = await chromium.launch({ executablePath: browserPath, args: ["--no-sandbox"] });
});
after(async () => {
  await browser?.close();
  if (folder) rmSync(folder, { recursive: true });
});

/** Writes the page of an incident, and returns its address. */
function write(incident) {
  const file = join(folder, incident.replaceAll("/", "-") + ".html"), logs = readdirSync(join(fixtures, incident)).filter(f => f.includes(".log"));
  try {
    execFileSync(program, ["analyze", "-q", "-o", "html=" + file, ...logs], { cwd: join(fixtures, incident), stdio: ["ignore", "pipe", "pipe"] });
  } catch (e) {
    assert.ok([1, 2, 3].includes(e.status), `${incident}: exit code ${e.status}: ${e.stderr}`); // a verdict
  }
  return pathToFileURL(file).href;
}

async function open(address, width, colorScheme) {
  const page = await browser.newPage({ viewport: { width, height: 900 }, colorScheme }), wrong = [];
  page.on("pageerror", e => wrong.push(e.message));
  page.on("request", r => { if (!r.url().startsWith("file:")) wrong.push("request " + r.url()); });
  await page.goto(address);
  await page.waitForFunction(() => globalThis.picture);
  return { page, wrong };
}

/** The diagram's overlapping labels. */
const collisions = page => page.evaluate(() => {
  const { texts } = globalThis.picture, found = [];
  texts.forEach((a, i) => texts.slice(i + 1).forEach(b => {
    if (Math.abs(a.y - b.y) < 11 && a.x < b.x + b.width - 1 && b.x < a.x + a.width - 1) found.push(`${a.text} | ${b.text}`);
  }));
  return found;
});

for (const incident of incidents) test(incident, { skip }, async () => {
  const { page, wrong } = await open(write(incident), 1440, "light");
  try {
    for (const width of [1440, 820, 390]) for (const colorScheme of ["light", "dark"]) {
      await page.setViewportSize({ width, height: 900 });
      await page.emulateMedia({ colorScheme });
      await page.evaluate(() => new Promise(drawn => requestAnimationFrame(() => requestAnimationFrame(drawn))));
      assert.deepEqual(wrong, []);
      assert.deepEqual(await collisions(page), [], `words at ${width} pixels`);
      assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), `sideways scroll at ${width} pixels`);
    }
  } finally {
    await page.close();
  }
});

test("keys, pointer and filters", { skip }, async () => {
  const { page, wrong } = await open(write("answers-lost"), 1200, "light");
  const span = () => page.evaluate(() => globalThis.picture.to - globalThis.picture.from);
  const whole = await span();
  await page.focus("canvas");
  await page.keyboard.press("+");
  assert.ok(await span() < whole, "+ zooms in");
  await page.keyboard.press("0");
  assert.equal(await span(), whole, "0 shows the whole log");
  await page.keyboard.press("n");
  assert.equal(await page.locator("#proof li.on").count(), 1, "n chooses a line of proof");
  assert.match(await page.locator("#line").textContent(), /^1 of /);
  await page.keyboard.press("0");
  const leads = await page.evaluate(() => { const s = globalThis.picture.spots.find(x => / is leader/.test(x.text)), b = document.querySelector("canvas").getBoundingClientRect(); return [b.x + s.x + s.width / 2, b.y + s.y + s.height / 2]; });
  await page.mouse.move(...leads);
  assert.match(await page.locator("#tip").textContent(), /is leader, term/);
  const heartbeats = page.getByRole("button", { name: /^heartbeats/ });
  assert.equal(await heartbeats.getAttribute("aria-pressed"), "false");
  await heartbeats.click();
  assert.equal(await page.getByRole("button", { name: /^heartbeats/ }).getAttribute("aria-pressed"), "true");
  await page.emulateMedia({ media: "print" });
  assert.deepEqual(wrong, []);
  await page.close();
});

test("the five hypotheses or the members, quoted evidence, and a pointer to a whole procedure", { skip }, async () => {
  const { page, wrong } = await open(write("answers-lost"), 1200, "light");
  assert.deepEqual(await page.locator(".hypotheses td:nth-child(2)").allTextContents(), ["H1 broadcast", "H2 response", "H3 delivery", "H4 quorum", "H5 commit"]);
  assert.match(await page.locator(".hypotheses [data-status=failed]").textContent(), /H3 delivery.*\d/);
  assert.match(await page.locator("#proof").innerText(), /MsgApp/);

  await page.goto(write("real/etcd-two-killed"));
  await page.locator(".members").waitFor();
  assert.equal(await page.locator(".members [data-status=down]").count(), 2);
  assert.doesNotMatch(await page.locator("main").innerText(), /systemctl stop|force-new-cluster/);
  await page.locator(".pointer.risk button").click();
  const shown = await page.locator(".procedure:focus").innerText();
  assert.match(shown, /Loses.*force-new-cluster.*endpoint health/s);
  assert.match(await page.locator("#procedure-3").innerText(), /^Procedure 3\. Restore/, "the page has the procedures of --full");
  assert.deepEqual(wrong, []);
  await page.close();
});

test("what prints no time has its proof and no diagram", { skip }, async () => {
  const status = (last, match) => `{"id":"7c1d09e2b4a86f35","term":7,"vote":"7c1d09e2b4a86f35","commit":51,"lead":"7c1d09e2b4a86f35","raftState":"StateLeader","applied":51,"progress":{` +
    `"7c1d09e2b4a86f35":{"match":${last},"next":${last + 1},"state":"StateReplicate"},"3b9f60c2d7e1a84":{"match":${match},"next":55,"state":"StateReplicate"},"e05a7714c9d2f688":{"match":46,"next":55,"state":"StateReplicate"}},"leadtransferee":"0"}`;
  const prompt = "root@n1:~# curl -s http://127.0.0.1:2379/debug/vars | jq '.\"raft.status\"'", file = join(folder, "status.txt"), out = join(folder, "status.html");
  writeFileSync(file, [prompt, status(54, 51), prompt, status(56, 51), ""].join("\n"));
  try { execFileSync(program, ["analyze", "-q", "-o", "html=" + out, file], { stdio: "pipe" }); } catch (e) { assert.ok([1, 2].includes(e.status), `exit code ${e.status}`); }
  const page = await browser.newPage({ viewport: { width: 390, height: 900 } }), wrong = [];
  page.on("pageerror", e => wrong.push(e.message));
  await page.goto(pathToFileURL(out).href);
  await page.locator("#proof li").first().waitFor();
  assert.equal(await page.locator("canvas").isVisible(), false);
  assert.match(await page.locator(".write figcaption").textContent(), /Entry 52/);
  assert.equal(await page.locator("[data-state=not_logged] .arrow").count(), 4, "a status output shows no message");
  assert.match(await page.locator("#next").textContent(), /^Next stepOn .* run this read-only command/);
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), "sideways scroll");
  assert.deepEqual(wrong, []);
  await page.close();
});

/** The trace of three nodes with 40 committed entries, whose new leader commits entry 41 alone. */
function earlyCommit() {
  const lines = [], seq = [0, 0, 0];
  const add = (node, kind, fields) => lines.push(JSON.stringify({ time: new Date(18e11 + lines.length).toISOString(), node, kind, ...fields, seq: ++seq[node] }));
  const exchange = (peer, request, response, between) => {
    const out = { from: 1, to: peer, term: 2, ...request }, back = { from: peer, to: 1, term: 2, reject: false, ...response };
    add(1, "sent", out);
    add(peer, "received", out);
    between?.();
    add(peer, "sent", back);
    add(1, "received", back);
  };
  for (const node of [0, 1, 2]) {
    add(node, "boot", { term: 1, vote: 0, last: 40, commit: 40, config: { voters: [0, 1, 2] }, tracer: "rafttrace" });
    add(node, "appended", { term: 1, index: 40, last: 40 });
  }
  add(1, "hardstate", { term: 2, vote: 1 });
  const append = { type: "MsgApp", log_term: 1, index: 40, entries: 0, commit: 40 };
  for (const peer of [0, 2]) exchange(peer, { type: "MsgVote", log_term: 1, index: 40 }, { type: "MsgVoteResp" }, () => add(peer, "hardstate", { term: 2, vote: 1 }));
  for (const peer of [0, 2]) exchange(peer, append, { type: "MsgAppResp", index: 40 });
  add(1, "proposed", { term: 2, index: 41 });
  add(1, "appended", { term: 2, index: 41, last: 41 });
  add(1, "sent", { ...append, from: 1, to: 0, term: 2, entries: 1 });
  add(1, "entry", { term: 2, index: 41, at: "raft.go:4", func: "commit" });
  for (const node of [0, 1, 2]) add(node, "stop");
  return lines.join("\n") + "\n";
}

test("a hang without Raft logs: its stacks", { skip }, async () => {
  const frames = ["kv/raft.Make()", "\t/kv/raft.go:7", "kv/raft.TestA()", "\t/kv/a_test.go:3", "testing.tRunner()", "\t/go/testing.go:1"];
  const output = ["=== RUN   TestA", "panic: test timed out after 2m0s", "", "goroutine 7 [chan send]:", ...frames, "FAIL\tkv/raft\t120s", ""];
  writeFileSync(join(folder, "hang.txt"), output.join("\n"));
  execFileSync(program, ["analyze", "--fail-on", "never", "-o", "html=hang.html", "hang.txt"], { cwd: folder });
  const page = await browser.newPage();
  await page.goto(pathToFileURL(join(folder, "hang.html")).href);
  await page.locator(".stacks").waitFor();
  assert.deepEqual(await page.locator(".stacks code").allTextContents(), ["/kv/raft.go:7, in Make", "/kv/a_test.go:3, in TestA"]);
  await page.close();
});

test("a deviation: its source line, the messages around it and the logs", { skip }, async () => {
  const source = "index = n // </script><b>";
  writeFileSync(join(folder, "go.mod"), "module kv\n");
  writeFileSync(join(folder, "raft.go"), `package kv\n\nfunc commit() {\n\t${source}\n}\n`);
  writeFileSync(join(folder, "trace.log"), earlyCommit());
  execFileSync(program, ["analyze", "--fail-on", "never", "--test-outcome", "failed", "-o", "html=deviation.html", "trace.log"], { cwd: folder });
  const { page, wrong } = await open(pathToFileURL(join(folder, "deviation.html")).href, 1440, "dark");
  assert.equal(await page.locator(".source .marked[data-line='4']").textContent(), "    " + source);
  assert.equal(await page.locator(".source [data-line='3']").textContent(), "func commit() {");
  assert.equal(await page.locator(".step .arrow").count(), 9);
  assert.match(await page.locator(".step.lost").textContent(), /AppendEntries term=2 prev_index=40 prev_term=1 entries=1/);
  assert.match(await page.locator(".step.offending").textContent(), /commitIndex = 41Leader 1 committed entry 41/);
  assert.deepEqual(await page.locator(".logs tr:first-child th").allTextContents(), ["index", "1–39", "40", "41"]);
  assert.deepEqual(await page.locator(".logs td:last-child").allTextContents(), ["", "2", ""]);
  assert.equal(await page.locator(".logs .offending td.changed").last().textContent(), "2");
  for (const width of [1440, 820, 390]) {
    await page.setViewportSize({ width, height: 900 });
    await page.evaluate(() => new Promise(drawn => requestAnimationFrame(() => requestAnimationFrame(drawn))));
    const arrow = await page.locator(".lost .arrow.back").boundingBox(), lane = await page.locator("#deviation .names b").first().boundingBox();
    assert.ok(Math.abs(arrow.x - lane.x - lane.width / 2) < 2 && Math.abs(arrow.width - lane.width) < 2, `the arrow from node 1 to 0 at ${width} pixels`);
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), `sideways scroll at ${width} pixels`);
  }
  assert.deepEqual(wrong, []);
  await page.close();
});

test("of several incidents, the ring shows the one of the answer", { skip }, async () => {
  const lines = [], file = join(folder, "several.html");
  const log = (tick, node, text) => lines.push(`time=${new Date(17e11 + 100 * tick).toISOString()} level=INFO node=${node} ${text}`);
  log(0, 1, `msg="became leader" term=1`);
  for (let tick = 1; tick < 300; tick++) {
    const lost = tick > 50 && tick < 150 ? 2 : tick > 250 ? 3 : 0;
    log(tick, 1, `msg=proposed index=${tick} term=1`);
    for (const peer of [2, 3]) {
      const request = `type=AppendEntries term=1 prev_log_index=${tick - 1} entries=1 leader_commit=${tick - 1}`, reply = "type=AppendEntriesReply term=1 success=true";
      log(tick, 1, `msg="sending message" peer=${peer} ${request}`);
      if (peer === lost) {
        log(tick, 1, `msg="failed to send message" peer=${peer} error="i/o timeout"`);
        continue;
      }
      log(tick, peer, `msg="received message" peer=1 ${request}`);
      log(tick, peer, `msg="sending message" peer=1 ${reply}`);
      log(tick, 1, `msg="received message" peer=${peer} ${reply}`);
    }
    log(tick, 1, `msg=committed index=${tick}`);
  }
  execFileSync(program, ["analyze", "-q", "--fail-on", "never", "-o", "html=" + file, "-"], { input: lines.join("\n") + "\n" });

  const { page, wrong } = await open(pathToFileURL(file).href, 1440, "light");
  try {
    assert.equal(await page.locator("#incidents h2").textContent(), "2 incidents");
    assert.match(await page.locator("#reach figcaption").textContent(), /node 3/);
    assert.deepEqual(wrong, []);
  } finally {
    await page.close();
  }
});

/** Writes the page of a follower that restarts without an entry that it has accepted, and returns its path. */
function writeLostEntry() {
  const append = "type=AppendEntries term=1 prev_log_index=0 prev_log_term=0 entries=1 commit=0";
  const reply = "type=AppendEntriesReply term=1 success=true", file = join(folder, "lost.html");
  const lines = [
    "starting node node=1 term=0 last_index=0 voters=[1,2,3]", "starting node node=2 term=0 last_index=0 voters=[1,2,3]",
    "role changed node=1 role=leader term=1", "proposed node=1 index=1 term=1", `sending message node=1 peer=3 ${append}`,
    `sending message node=1 peer=2 ${append}`, `received message node=2 peer=1 ${append}`,
    `sending message node=2 peer=1 ${reply}`, `received message node=1 peer=2 ${reply}`,
    "committed node=1 commit=1", "committed node=2 commit=1", "starting node node=2 term=1 last_index=0 voters=[1,2,3]",
  ];
  const input = lines.map((line, i) => `${new Date(17e11 + 101 * i).toISOString()} INFO ${line}\n`).join("");
  execFileSync(program, ["analyze", "-q", "--fail-on", "never", "-o", "html=" + file, "-"], { input });
  return file;
}

test("a finding in logs: its wrong value, and logs that tell a missing entry from an unknown one", { skip }, async () => {
  const { page, wrong } = await open(pathToFileURL(writeLostEntry()).href, 390, "light");
  assert.equal(await page.locator(".step.offending mark").textContent(), "last_index=0");
  const cells = await page.locator(".logs td").evaluateAll(list => list.map(cell => cell.className));
  assert.deepEqual(cells, ["entry committed", "entry committed", "absent", "unshown"]);
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), "sideways scroll");
  assert.deepEqual(wrong, []);
  await page.close();
});

test("a finding that is no stall has no marks, no write, and no other finding's diagram first", { skip }, async () => {
  const file = writeLostEntry();
  const own = await open(pathToFileURL(file).href, 1440, "light");
  assert.doesNotMatch(await own.page.locator("#status").textContent(), /H1/);
  assert.equal(await own.page.locator("#status .hypotheses").count(), 0);
  assert.ok(await own.page.locator("#sequence").isHidden());
  assert.ok(await own.page.locator(".step.offending").isVisible());
  await own.page.close();

  writeFileSync(file, readFileSync(file, "utf8").replace('"scenes":[{', '"scenes":[{"secondary":true,'));
  const other = await open(pathToFileURL(file).href, 1440, "light");
  assert.match(await other.page.locator("#deviation details summary").first().textContent(), /^Also: /);
  assert.ok(!await other.page.locator(".step.offending").first().isVisible());
  assert.deepEqual([...own.wrong, ...other.wrong], []);
  await other.page.close();
});

test("a panel that fails says so, and the others work", { skip }, async () => {
  const file = writeLostEntry();
  writeFileSync(file, readFileSync(file, "utf8").replace('"scenes":[', '"scenes":[{"steps":[null]},'));
  const { page, wrong } = await open(pathToFileURL(file).href, 1440, "light");
  assert.match(await page.locator(".failure").textContent(), /^The diagram of the finding could not be drawn/);
  assert.ok(await page.locator("#canvas").isVisible() && await page.locator("#evidence").isVisible());
  assert.equal(wrong.length, 1);
  await page.close();
});
