// Shows the newest report, and keeps the reader's place in it: a new report is loaded
// out of sight, brought to where the old one was, and then takes its place.
"use strict";

const [state, pause, warning, reports] = ["state", "pause", "warning", "reports"].map(id => document.getElementById(id));
const every = 2000;
let shown = null, version = "", paused = false;

const wait = ms => new Promise(done => setTimeout(done, ms));

/** The report's page has drawn itself. */
async function drawn(frame) {
  for (let i = 0; i < 200 && !frame.contentDocument.querySelector("[data-drawn], .failure"); i++) await wait(50);
}

/** The fragment of an address with the incident, the time range, the filters, the search and the open lines of a report. */
const viewOf = frame => frame?.contentWindow.describeView?.() ?? "";

/** Returns a function that finds an element again in the next report: by its key in its section, or else by its position there. */
function remember(element) {
  const section = element.closest("[id]"), key = element.dataset.key;
  const listAlike = box => [box, ...box.querySelectorAll("*")].filter(e => e.tagName === element.tagName && e.dataset.key === key);
  const position = section ? listAlike(section).indexOf(element) : -1;
  return page => {
    const box = section && page.getElementById(section.id);
    return box ? listAlike(box)[position] : undefined;
  };
}

/** Gives the next report what an address does not hold: the colours, what is open, what is typed, and the scroll positions. */
function restore(next, old) {
  const page = next.contentDocument, before = old.contentDocument;
  const each = (selector, act) => before.querySelectorAll(selector).forEach(was => {
    const now = remember(was)(page);
    if (now) act(now, was);
  });

  if (before.documentElement.dataset.theme !== page.documentElement.dataset.theme) page.getElementById("theme").click();
  if (before.querySelector("#proof.all")) page.querySelector("#evidence > button")?.click();
  each("details[open]", now => { now.open = true; });
  each("[aria-expanded=true]", now => now.click());
  each("input", (now, was) => {
    now.value = was.value;
    now.dispatchEvent(new Event("input", { bubbles: true }));
    now.setSelectionRange(was.selectionStart, was.selectionEnd);
  });

  const results = page.getElementById("results"), listed = before.getElementById("results").childElementCount;
  while (results.childElementCount < listed && results.querySelector(".more")) results.querySelector(".more").click();
  each("#results, #nodes, .scroll", (now, was) => now.scrollTo(was.scrollLeft, was.scrollTop));
  next.contentWindow.scrollTo(old.contentWindow.scrollX, old.contentWindow.scrollY);
}

const hasSelectedText = () => shown?.contentDocument.getSelection().isCollapsed === false;

/** Replaces the report with the newest one, unless the reader has paused or moved while it loaded. Returns whether it did. */
async function load() {
  const view = viewOf(shown), next = document.createElement("iframe");
  next.className = "next";
  next.title = "The report";
  next.src = "/report" + view;
  const loaded = new Promise(done => { next.onload = done; });
  reports.append(next);
  await loaded;
  await drawn(next);
  if (shown && (paused || hasSelectedText() || viewOf(shown) !== view)) {
    next.remove();
    return false;
  }

  const findFocused = shown && document.activeElement === shown ? remember(shown.contentDocument.activeElement) : null;
  if (shown) restore(next, shown);
  next.className = "";
  shown?.remove();
  shown = next;
  if (findFocused) (findFocused(next.contentDocument) ?? next).focus({ preventScroll: true });
  return true;
}

/** Shows a warning above the report, and its label in the place of the report's own. Without a label, it restores that. */
function warn(label = "", sentence = "") {
  const page = shown?.contentDocument, badge = page?.getElementById("verdict");
  warning.hidden = !label;
  for (const [part, text] of [[warning.firstElementChild, label], [warning.lastElementChild, sentence]]) {
    if (part.textContent !== text) part.textContent = text; // a screen reader announces each change
  }
  if (!badge) return;

  const own = badge.dataset.label;
  badge.textContent = label ? `${label} · last known: ${own}` : own;
  badge.className = "badge " + (label ? "UNKNOWN" : own);
  document.title = label ? `${label} ${sentence}` : `${own} ${page.getElementById("headline").textContent}`;
}

async function look() {
  if (shown) document.documentElement.style.colorScheme = shown.contentDocument.documentElement.dataset.theme ?? "";
  if (document.hidden) return;
  try {
    const answer = await fetch("/version", { cache: "no-store" });
    if (!answer.ok) throw new Error(await answer.text());
    const [now, text, label, sentence] = (await answer.text()).split("\n");
    if (now && now !== version && !paused && !hasSelectedText() && await load()) version = now;
    if (!paused) state.textContent = hasSelectedText() ? "Paused while text is selected" : text;
    warn(label, sentence);
  } catch {
    state.textContent = "Not connected";
    warn("ENDED", "raftdiag watch does not answer: it has ended, or cannot be reached. This is its last report.");
  }
}

pause.onclick = () => {
  paused = !paused;
  pause.setAttribute("aria-pressed", String(paused));
  pause.textContent = paused ? "Resume" : "Pause";
  if (paused) state.textContent = "Paused: the report stays as it is";
};

(async () => {
  for (;;) {
    await look();
    await wait(every);
  }
})();
