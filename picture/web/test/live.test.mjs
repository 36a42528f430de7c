// Opens the live page of `raftdiag watch --serve` in headless Chromium while a log
// grows: the page updates and keeps the reader's position.
// RAFTDIAG is the program; CHROMIUM the browser, if it has another name.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { appendFileSync, cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { chromium } from "playwright-core";

const program = process.env.RAFTDIAG, browserPath = process.env.CHROMIUM ?? "/usr/bin/chromium";
const skip = !program ? "RAFTDIAG names no program" : !existsSync(browserPath) ? "no Chromium" : false;

/** Starts the program and returns it with the URL that it prints. */
async function serve(input) {
  const watch = spawn(program, ["watch", "--plain", "--serve", "127.0.0.1:0", input], { stdio: ["pipe", "ignore", "pipe"] });
  let said = "";
  for await (const part of watch.stderr.setEncoding("utf8").iterator({ destroyOnReturn: false })) {
    const address = (said += part).match(/http:\/\/127\.0\.0\.1:\d+\//);
    if (address) return { watch, address: address[0] };
  }
  throw new Error("no address: " + said);
}

test("the live page follows the logs", { skip, timeout: 120_000 }, async t => {
  const folder = mkdtempSync(join(tmpdir(), "live-"));
  t.after(() => rmSync(folder, { recursive: true }));
  cpSync(fileURLToPath(new URL("../../../fixtures/two-of-three-dead/", import.meta.url)), folder, { recursive: true });
  const log = join(folder, "node2.log"), lines = readFileSync(log, "utf8").split("\n"), half = lines.length >> 1;
  writeFileSync(log, lines.slice(0, half).join("\n") + "\n");
  const { watch, address } = await serve(folder);
  t.after(() => watch.kill());
  const browser = await chromium.launch({ executablePath: browserPath, args: ["--no-sandbox"] });
  t.after(() => browser.close());

  const page = await browser.newPage({ viewport: { width: 1200, height: 600 } }), wrong = [];
  page.on("pageerror", e => wrong.push(e.message));
  page.on("console", m => { if (m.type() === "error") wrong.push(m.text()); });
  page.on("request", r => { if (!r.url().startsWith(address)) wrong.push("request " + r.url()); });
  await page.goto(address);
  // The report is also replaced as time passes, so the test pauses the page while it uses one.
  const pause = async () => {
    await page.waitForSelector("iframe:not(.next)", { timeout: 60_000 });
    await page.click("#pause");
    return page.locator("iframe:not(.next)").elementHandle();
  };
  const first = await pause(), report = await first.contentFrame();
  await report.click("#in");
  await report.click("#theme");
  await report.fill("#search", "term:2");
  await report.locator("#results button").nth(1).click();
  await report.locator("#nodes button").first().click();
  await report.locator(".write button").first().click();
  await report.evaluate(() => scrollTo(0, 90));
  const place = frame => frame.evaluate(() => [Math.round(picture.from / 2000), Math.round(picture.to / 2000), scrollY, document.documentElement.dataset.theme,
    document.activeElement.dataset.key, [...picture.hidden].join(), document.querySelectorAll(".write .raw").length,
    document.getElementById("search").value, document.getElementById("line").textContent]);
  const was = await place(report);

  appendFileSync(log, lines.slice(half).join("\n"));

  // A report that is still loading is dropped if the reader pauses.
  let hold;
  const request = new Promise(resolve => { hold = resolve; });
  await page.route("**/report", route => hold(route), { times: 1 });
  await page.click("#pause");
  const held = await request;
  await page.click("#pause");
  await held.continue();
  await page.waitForSelector("iframe.next", { state: "detached", timeout: 60_000 });
  assert.ok(await first.evaluate(frame => frame.isConnected), "the report was replaced during a pause");

  // A real click on the button would take the focus from the report.
  const toggle = () => page.evaluate(() => document.getElementById("pause").click());
  await report.locator(".write button").first().evaluate(button => button.focus({ preventScroll: true }));
  await toggle();
  await page.waitForFunction(old => !old.isConnected, first, { timeout: 60_000 });
  await toggle();
  const now = await place(await (await page.locator("iframe:not(.next)").elementHandle()).contentFrame());
  now.forEach((value, i) => assert.ok(value === was[i] || Math.abs(value - was[i]) <= 1, `the place was ${was}, and is ${now}`));
  assert.deepEqual(wrong, []);
});

test("the live page does not say OK for a frozen cluster, or after the input has ended", { skip, timeout: 180_000 }, async t => {
  const { watch, address } = await serve("-");
  t.after(() => watch.kill());
  const browser = await chromium.launch({ executablePath: browserPath, args: ["--no-sandbox"] });
  t.after(() => browser.close());

  const lines = ["role changed node=1 role=leader term=1"];
  for (let index = 1; index <= 100; index++) {
    const append = `type=AppendEntries term=1 prev_log_index=${index - 1} entries=1 commit=${index - 1}`, reply = "type=AppendEntriesReply term=1 success=true";
    lines.push(`proposed node=1 index=${index} term=1`, ...[2, 3].flatMap(peer => [`sending message node=1 peer=${peer} ${append}`,
      `received message node=${peer} peer=1 ${append}`, `sending message node=${peer} peer=1 ${reply}`, `received message node=1 peer=${peer} ${reply}`]),
    `committed node=1 commit=${index}`);
  }
  watch.stdin.write(lines.map((line, i) => `${new Date(17e11 + 7 * i).toISOString()} INFO ${line}\n`).join(""));

  const page = await browser.newPage(), badge = page.frameLocator("iframe:not(.next)").locator("#verdict");
  await page.goto(address);
  await page.locator("#warning", { hasText: /^UNKNOWN No new line/ }).waitFor({ timeout: 90_000 });
  assert.equal(await badge.textContent(), "UNKNOWN · last known: OK");

  watch.stdin.end();
  await page.locator("#warning", { hasText: /^ENDED The input has ended/ }).waitFor({ timeout: 60_000 });
  assert.match(await badge.textContent(), /^ENDED/);
  assert.match(await page.title(), /^ENDED/);
  if (process.env.SCREENSHOTS) await page.screenshot({ path: join(process.env.SCREENSHOTS, "live-ended.png") });
});
