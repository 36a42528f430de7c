// Bundles the sources into picture/page.html: one file without requests.
import { build } from "esbuild";
import { readFile, writeFile } from "node:fs/promises";

const here = new URL(".", import.meta.url);
const read = name => readFile(new URL(name, here), "utf8");
const bundle = await build({
  entryPoints: [new URL("src/main.ts", here).pathname],
  bundle: true, minify: true, write: false, format: "iife", target: "es2022", legalComments: "none", charset: "utf8",
});
const style = await build({ entryPoints: [new URL("src/style.css", here).pathname], minify: true, write: false });
const page = (await read("src/index.html"))
  .replace("<!--style-->", () => `<style>${style.outputFiles[0].text.trim()}</style>`)
  .replace("<!--script-->", () => `<script>${bundle.outputFiles[0].text.trim().replaceAll("</script", "<\\/script")}</script>`);
await writeFile(new URL(process.argv[2] ?? "../page.html", here), page);
