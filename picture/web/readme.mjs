// Draws the README's screenshot, light and dark: the HTML report of raftdiag demo, down to the diagram of the stuck write.
// RAFTDIAG is the program; CHROMIUM the browser, if it has another name. pngquant must
// be installed.
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { chromium } from "playwright-core";

const WIDTH = 1160;
const at = path => fileURLToPath(new URL("../../" + path, import.meta.url));
const folder = mkdtempSync(join(tmpdir(), "readme-")), file = join(folder, "incident.html");
// The demo exits with 1 if its diagnosis is wrong, which stops this script.
execFileSync(process.env.RAFTDIAG ?? at("bin/raftdiag"), ["demo", "-o", "html=" + file]);
const browser = await chromium.launch({ executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium" });
for (const colorScheme of ["light", "dark"]) {
  const page = await browser.newPage({ viewport: { width: WIDTH, height: 800 }, deviceScaleFactor: 2, colorScheme });
  await page.goto(pathToFileURL(file).href);
  await page.waitForFunction(() => globalThis.picture);
  const { y, height } = await page.locator("#sequence").boundingBox();
  const image = await page.screenshot({ fullPage: true, clip: { x: 0, y: 0, width: WIDTH, height: y + height }, timeout: 120_000 });
  writeFileSync(at(`docs/incident-${colorScheme}.png`), execFileSync("pngquant", ["--strip", "--speed", "1", "64", "-"], { input: image, maxBuffer: 1 << 26 }));
}
await browser.close();
rmSync(folder, { recursive: true });
