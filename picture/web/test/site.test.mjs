// Opens the built site in headless Chromium. SITE is its folder, RAFTDIAG the program, and CHROMIUM
// the browser. SCREENSHOTS is a folder for pictures of each view.
import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, statSync, truncateSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, describe, test } from "node:test";
import { fileURLToPath } from "node:url";
import { gzipSync } from "node:zlib";
import { chromium } from "playwright-core";
import { examples } from "../site/examples.mjs";
import { serve } from "../site/serve.mjs";

const { SITE: site, RAFTDIAG: program, SCREENSHOTS: screenshots, CHROMIUM: browserPath = "/usr/bin/chromium" } = process.env;
const skip = !site || !program ? "SITE or RAFTDIAG is not set" : !existsSync(browserPath) ? "no Chromium" : false;
const fixtures = fileURLToPath(new URL("../../../fixtures/", import.meta.url));
const DESKTOP = { width: 1280, height: 900 }, PHONE = { width: 390, height: 800 };

describe("site", { skip }, () => {
  let browser, context, server, address, folder, page;
  const requests = [], errors = []; // since the paste page was loaded

  before(async () => {
    folder = mkdtempSync(join(tmpdir(), "site-"));
    server = await serve(site, 0);
    address = `http://127.0.0.1:${server.address().port}/`;
    browser = await chromium.launch({ executablePath: browserPath });
    context = await browser.newContext({ viewport: DESKTOP, permissions: ["clipboard-read", "clipboard-write"] });
    context.setDefaultTimeout(60_000);
    page = await context.newPage();
    page.on("pageerror", error => errors.push(error.message));
    page.on("console", message => { if (message.type() === "error") errors.push(message.text()); });
    await page.goto(address);
    await page.locator("main[data-loaded]").waitFor();
    server.on("request", request => requests.push(request.url));
    page.on("request", request => { if (!/^(blob|data):/.test(request.url())) requests.push(request.url()); });
  });
  after(async () => {
    await browser?.close();
    server?.close();
    if (folder) rmSync(folder, { recursive: true });
  });

  /** Checks at both widths that nothing scrolls sideways, and that the frame shows all of the answer. */
  async function checkLayout(view, name) {
    for (const size of [PHONE, DESKTOP]) {
      await view.setViewportSize(size);
      for (const frame of view.frames()) {
        await frame.waitForFunction(() => document.documentElement.scrollWidth <= innerWidth && (self === top || document.documentElement.scrollHeight <= innerHeight));
      }
      if (screenshots) await view.screenshot({ path: join(screenshots, `${name}-${size.width}.png`), fullPage: true });
    }
  }

  async function copy(button) {
    await page.evaluate(() => navigator.clipboard.writeText(""));
    await page.getByRole("button", { name: button, exact: true }).click();
    await page.locator("#copied").waitFor();
    return page.evaluate(() => navigator.clipboard.readText());
  }

  async function paste(text) {
    await page.evaluate(copied => navigator.clipboard.writeText(copied), text);
    await page.focus("#text");
    await page.keyboard.press("ControlOrMeta+V");
  }

  const waitForAnswer = () => page.frameLocator("#answer iframe").locator("#headline:not(:empty)").waitFor();

  /** Checks that the page shows and copies what raftdiag analyze writes for the same input. */
  async function checkAnswer(cwd, names, pasted) {
    if (pasted) writeFileSync(join(cwd, "pasted.log"), pasted);
    const analyze = output => spawnSync(program, ["analyze", "-q", "-o", output, ...names], { cwd, encoding: "utf8", env: { COLUMNS: "80" }, maxBuffer: 1e8 }).stdout;
    await waitForAnswer();
    assert.ok(await page.locator("#answer iframe").getAttribute("srcdoc") === analyze("html"), "the page differs from that of -o html");
    assert.equal(await copy("Copy"), analyze("text"));
    assert.deepEqual([...requests, ...errors], []);
  }

  test("the paste page has less than 8 MB", async t => {
    const names = readdirSync(site).filter(name => /^(index\.html|paste\.js|site\.css|raftdiag-.*\.bin)$/.test(name));
    const size = names.reduce((sum, name) => sum + (name.endsWith(".bin") ? statSync(join(site, name)).size : gzipSync(readFileSync(join(site, name))).length), 0);
    t.diagnostic(`${size} bytes, compressed`);
    assert.ok(names.length === 4 && size < 8e6, `${names}: ${size} bytes`);
    await checkLayout(page, "empty");
  });

  test("20 pasted lines", async t => {
    const { text } = examples[0], start = performance.now();
    await paste(text);
    await waitForAnswer();
    t.diagnostic(`${Math.round(performance.now() - start)} ms from the paste to the answer`);
    await checkAnswer(folder, ["pasted.log"], text);
    assert.equal(await page.frameLocator("#answer iframe").getByRole("button", { name: /^(Dark|Copy link)/ }).count(), 0);
  });

  for (const [i, { title, text, files }] of examples.entries()) {
    test(title, async () => {
      for (const [name, data] of Object.entries(files)) writeFileSync(join(folder, name), data, "base64");
      await page.getByRole("button", { name: title }).click();
      await waitForAnswer();
      await checkLayout(page, "example-" + (i + 1));
      await checkAnswer(folder, text ? ["pasted.log"] : Object.keys(files), text);
    });
  }

  test("an archive, and a redacted copy", async () => {
    execFileSync("tar", ["-czf", join(folder, "logs.tar.gz"), "-C", join(fixtures, "real"), "consul-two-killed"]);
    await page.setInputFiles("#chooser", join(folder, "logs.tar.gz")); // replaces the example
    await checkAnswer(folder, ["logs.tar.gz"]);
    const names = /consul-[012]\b|10\.67\./;
    assert.match(await copy("Copy"), names);
    const redacted = await copy("Copy redacted");
    assert.match(redacted, /^DOWN +No quorum/);
    assert.doesNotMatch(redacted, names);
    await checkLayout(page, "redacted");
  });

  test("a very narrow window does not stop the page", async () => {
    await page.setViewportSize({ width: 40, height: 400 });
    assert.ok(await page.frames()[1].evaluate(() => new Promise(drawn => requestAnimationFrame(() => drawn(innerWidth)))) >= 280);
    await page.setViewportSize(DESKTOP);
  });

  test("a dropped folder", async () => {
    await page.click("#clear");
    await page.locator("#text").scrollIntoViewIfNeeded();
    const { x, y } = await page.locator("#text").boundingBox(), input = await context.newCDPSession(page);
    const data = { items: [], files: [join(fixtures, "answers-lost")], dragOperationsMask: 1 };
    for (const type of ["dragEnter", "dragOver", "drop"]) await input.send("Input.dispatchDragEvent", { type, x: x + 20, y: y + 20, data });
    await checkAnswer(fixtures, ["answers-lost"]);
  });

  test("two files of the same name are both read", async () => {
    await page.click("#clear");
    for (const node of ["node2", "node3"]) {
      mkdirSync(join(folder, node));
      writeFileSync(join(folder, node, "raft.log"), readFileSync(join(fixtures, "answers-lost", node + ".log")));
      await page.setInputFiles("#chooser", join(folder, node, "raft.log"));
    }
    assert.deepEqual(await page.locator("#files span").allTextContents(), ["raft.log", "other/raft.log"]);
    await waitForAnswer();
  });

  test("text that is no log", async () => {
    await page.click("#clear");
    await paste("<b>hello</b>\nworld\n");
    await page.locator("#unread").waitFor();
    assert.match(await page.textContent("#unread .reasons"), /^pasted.log.* not recognised/);
    await checkLayout(page, "nothing");
  });

  test("a single line is explained as by raftdiag explain", async () => {
    const line = "Error from server: etcdserver: mvcc: database space exceeded", squeeze = text => text.replace(/[\s`]+/g, "");
    await page.click("#clear");
    await paste(line + "\n");
    await page.locator("#explanation").getByText("etcdctl alarm disarm").waitFor();
    const printed = squeeze(execFileSync(program, ["explain", line], { encoding: "utf8" }));
    for (const text of await page.locator("#explanation :is(h2, dt, dd, li)").allTextContents()) assert.ok(printed.includes(squeeze(text)), text);
    await checkLayout(page, "explanation");
  });

  test("too much text is refused, packed or not", async () => {
    const large = join(folder, "large.log");
    writeFileSync(large, "");
    truncateSync(large, 101e6);
    writeFileSync(large + ".gz", Buffer.concat(Array(101).fill(gzipSync(Buffer.alloc(1e6, "a line\n")))));
    for (const [file, reason] of [[large, "total 101 MB"], [large + ".gz", "once they are unpacked"]]) {
      await page.click("#clear");
      await page.setInputFiles("#chooser", file);
      await page.getByRole("alert").filter({ hasText: `${reason}, and this page accepts at most 100 MB` }).waitFor();
    }
    await checkLayout(page, "refused");
  });

  test("a long run shows its progress, and can be cancelled", async () => {
    const log = readFileSync(join(fixtures, "answers-lost/node2.log"));
    writeFileSync(join(folder, "long.log"), Buffer.concat(Array(700).fill(log)));
    await page.click("#clear");
    await page.setInputFiles("#chooser", join(folder, "long.log"));
    await page.locator("#progress[value]").waitFor();
    await page.getByRole("button", { name: examples[0].title }).click();
    await checkAnswer(folder, ["pasted.log"], examples[0].text);
  });

  test("the policy stops requests of the page, its frame and its worker", async () => {
    const request = url => fetch(url, { mode: "no-cors" }).then(() => "sent", () => "stopped");
    // A worker that was cancelled takes a moment to end.
    for (let tries = 0; tries < 300 && page.workers().length !== 1; tries++) await page.waitForTimeout(100);
    assert.equal(page.workers().length, 1);
    for (const place of [...page.frames(), ...page.workers()]) assert.equal(await place.evaluate(request, address + "site.css"), "stopped");
    assert.deepEqual(requests, []);
  });

  test("a line is found by its words, and leads to the commands for its cause", async () => {
    const view = await context.newPage(), failures = [];
    view.on("console", message => { if (message.type() === "error") failures.push(message.text()); });
    await view.goto(address + "lines/");
    await view.fill("#search", "etcd database space exceeded");
    await checkLayout(view, "lines");
    await view.locator("#matches a").first().click();
    await view.locator("#etcd").getByText("alarm disarm").first().waitFor();
    await checkLayout(view, "line");
    await view.getByRole("link", { name: /^quota-exceeded/ }).click();
    await view.getByRole("heading", { name: "Recovery procedures" }).waitFor();
    await checkLayout(view, "cause");
    await view.goto(address + "states/");
    await checkLayout(view, "states");
    await view.goto(address + "causes/");
    await checkLayout(view, "causes");
    assert.deepEqual(failures, []);
  });

  test("an address of an earlier release leads to the explanation of its line", async () => {
    const view = await context.newPage();
    await view.goto(address + "lines/clients-of-etcd/etcdserver-mvcc-database-space-exceeded.html", { waitUntil: "commit" });
    await view.waitForURL(address + "lines/etcd/mvcc-database-space-exceeded.html");
    await view.goto(address + "lines/etcd/ready-to-serve-client-requests.html", { waitUntil: "commit" });
    await view.locator("#matches").getByText("ready to serve clients").first().waitFor();
    await checkLayout(view, "old-address");
  });
});
