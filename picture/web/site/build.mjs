// Builds the site into a folder: node site/build.mjs FOLDER. SITE_URL is where it will be published.
import { compress, init as loadZstd } from "@bokuweb/zstd-wasm";
import { build } from "esbuild";
import { execFileSync } from "node:child_process";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { examples } from "./examples.mjs";

if (process.argv.length !== 3) throw new Error("usage: node site/build.mjs FOLDER");
const out = resolve(process.argv[2]), here = fileURLToPath(new URL(".", import.meta.url));
const go = (args, env) => execFileSync(process.env.GO ?? "go", args, { cwd: join(here, "../../.."), env: { ...process.env, ...env }, encoding: "utf8", stdio: ["ignore", "pipe", "inherit"] });

const wasm = join(out, "raftdiag.wasm");
// Inlining makes the download larger, and pays only in the packages that split each line.
const coldPackages = [
  ...["hypotheses/...", "internal/...", "diagnose", "parser/intake", "parser/status", "picture", "report/...", "systems", "timeline",
    ...["dialect", "flat", "groupkey", "guess", "kinds", "mapped", "meaning", "messages", "pattern", "record", "rules", "template", "vocabulary"]
      .map(name => `parser/internal/${name}`)]
    .map(path => `./${path}`),
  "github.com/charmbracelet/...", "github.com/muesli/...", "github.com/lucasb-eyer/...", "go.yaml.in/...", "github.com/klauspost/...",
  "archive/...", "encoding/json", "encoding/xml", "image/...", "math/big", "net/...", "os/...", "regexp/syntax", "text/...",
  "crypto/...", "fmt", "reflect", "syscall/...", "compress/bzip2", "github.com/ulikunitz/...", "golang.org/x/...", "github.com/rivo/...",
  "go/...", "compress/zlib", "database/...", "github.com/mattn/...", "github.com/xo/...", "html", "log", "time",
  "encoding/base64", "encoding/csv", "encoding/hex", "go.etcd.io/...", "sort", "io/fs", "math/rand/...", "path/...", "runtime/debug",
];
const withoutInlining = coldPackages.map(pattern => `-gcflags=${pattern}=-l`);
go(["build", "-trimpath", "-ldflags=-s -w", ...withoutInlining, "-o", wasm, "./internal/dev/site/wasm"], { GOOS: "js", GOARCH: "wasm" });

// Many hosts do not compress WebAssembly. zstd's own encoder leaves a tenth less than Go's.
await loadZstd();
writeFileSync(wasm, compress(readFileSync(wasm), 16));
go(["run", "./internal/dev/site", "-url", process.env.SITE_URL ?? "", wasm, out]);
rmSync(wasm);

const goRoot = go(["env", "GOROOT"]).trim();
const options = { absWorkingDir: here, bundle: true, minify: true, format: "iife", target: "es2022", charset: "utf8" };
const licence = `/* This script includes fzstd:\n\n${readFileSync(join(here, "../node_modules/fzstd/LICENSE"), "utf8")}*/`;
const worker = await build({ ...options, entryPoints: ["worker.ts"], write: false, banner: { js: readFileSync(join(goRoot, "lib/wasm/wasm_exec.js"), "utf8") } });
const constants = { WORKER_SOURCE: worker.outputFiles[0].text, EXAMPLES: examples };
const define = Object.fromEntries(Object.entries(constants).map(([name, value]) => [name, JSON.stringify(value)]));
await build({ ...options, entryPoints: ["paste.ts"], outdir: out, define, footer: { js: licence } });
await build({ ...options, entryPoints: ["search.ts", "site.css"], outdir: out });
