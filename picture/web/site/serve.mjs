// Serves a built site on loopback: node site/serve.mjs FOLDER PORT.
import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import { extname, join } from "node:path";
import { fileURLToPath } from "node:url";

const TYPES = { ".html": "text/html; charset=utf-8", ".js": "text/javascript", ".css": "text/css", ".xml": "application/xml" };

/** Returns a server that listens. Port 0 takes a free one. */
export function serve(folder, port) {
  const server = createServer(async (request, response) => {
    try {
      // URL removes "..", and the path is not decoded, so it stays below the folder.
      const path = new URL(request.url, "http://localhost").pathname.replace(/\/$/, "/index.html");
      const content = await readFile(join(folder, path));
      response.writeHead(200, { "Content-Type": TYPES[extname(path)] ?? "application/octet-stream" }).end(content);
    } catch {
      // Like GitHub Pages and most other hosts, respond with the site's own page.
      response.writeHead(404, { "Content-Type": TYPES[".html"] }).end(await readFile(join(folder, "404.html")).catch(() => "not found\n"));
    }
  });
  return new Promise((resolve, reject) => server.once("error", reject).listen(port, "127.0.0.1", () => resolve(server)));
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const server = await serve(process.argv[2], Number(process.argv[3]));
  console.log(`http://127.0.0.1:${server.address().port}/`);
}
