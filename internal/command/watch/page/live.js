// Shows the newest report, and keeps the reader's place in it: a new report is loaded
// out of sight, brought to where the old one was, and then takes its place.
"use strict";

const state = document.getElementById("state"), pause = document.getElementById("pause"), reports = document.getElementById("reports");
const every = 2000;
let shown = null, version = "", paused = false;

const wait = ms => new Promise(done => setTimeout(done, ms));

/** The report's page has drawn itself. */
async function drawn(frame) {
  for (let i = 0; i < 200 && !frame.contentDocument.getElementById("headline")?.textContent; i++) await wait(50);
  await wait(0);
}

/** What a reader may have changed in a report: the stretch of time, the colours, what is open, what is searched for. */
function place(frame) {
  const { document: page, picture, scrollX, scrollY } = frame.contentWindow;
  return {
    view: picture ? `#${picture.names.stamp(picture.from, 6)}/${picture.names.stamp(picture.to, 6)}` : "",
    theme: page.documentElement.dataset.theme,
    open: [...page.querySelectorAll("details")].map(d => d.open),
    typed: [...page.querySelectorAll("input")].map(i => i.value),
    scroll: [scrollX, scrollY],
  };
}

function restore(frame, old) {
  const page = frame.contentDocument;
  if (old.theme !== page.documentElement.dataset.theme) page.getElementById("theme")?.click();
  page.querySelectorAll("details").forEach((d, i) => { d.open = old.open[i] ?? d.open; });
  page.querySelectorAll("input").forEach((input, i) => {
    if (!old.typed[i] || input.value === old.typed[i]) return;
    input.value = old.typed[i];
    input.dispatchEvent(new Event("input", { bubbles: true }));
  });
  frame.contentWindow.scrollTo(...old.scroll);
}

/** Replaces the report with the newest one, unless the reader has paused or moved while it loaded. Returns whether it did. */
async function load() {
  const old = shown && place(shown), next = document.createElement("iframe");
  next.className = "next";
  next.title = "The report";
  // Where the reader has not moved, the new report chooses what it shows.
  next.src = "/report" + (old && old.view !== shown.dataset.view ? old.view : "");
  const loaded = new Promise(done => { next.onload = done; });
  reports.append(next);
  await loaded;
  await drawn(next);
  if (old && (paused || place(shown).view !== old.view)) {
    next.remove();
    return false;
  }
  next.dataset.view = next.src.includes("#") ? "moved" : place(next).view;
  if (old) restore(next, place(shown));
  const focused = document.activeElement === shown;
  next.className = "";
  shown?.remove();
  shown = next;
  if (focused) next.focus();
  document.title = `${next.contentDocument.getElementById("verdict")?.textContent ?? ""} ${next.contentDocument.getElementById("headline")?.textContent ?? ""}`.trim() || "raftdiag watch";
  return true;
}

async function look() {
  if (shown) document.documentElement.style.colorScheme = shown.contentDocument.documentElement.dataset.theme ?? "";
  if (paused || document.hidden) return;
  try {
    const answer = await fetch("/version", { cache: "no-store" });
    if (!answer.ok) throw new Error(await answer.text());
    const [now, text] = (await answer.text()).split("\n");
    if (now && now !== version && !paused && await load()) version = now;
    if (!paused) state.textContent = text;
  } catch {
    state.textContent = "raftdiag watch does not answer: it has ended, or cannot be reached. This is its last report.";
  }
}

pause.onclick = () => {
  paused = !paused;
  pause.setAttribute("aria-pressed", String(paused));
  pause.textContent = paused ? "Go on" : "Pause";
  if (paused) state.textContent = "Paused: the report stays as it is";
};

(async () => {
  for (;;) {
    await look();
    await wait(every);
  }
})();
