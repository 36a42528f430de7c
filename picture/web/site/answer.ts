// Shows a result: the page of -o html in a frame, and the buttons that copy the first screen.
import { element } from "../src/text";
import type { Result } from "./protocol";

export const find = <T extends HTMLElement>(selector: string) => document.querySelector<T>(selector)!;

let shown: Result | undefined;

export function hideResult() {
  shown = undefined;
  find("#result").hidden = find("#copied").hidden = find("#unread").hidden = find("#explanation").hidden = true;
  find("#answer").replaceChildren();
}

export function showUnread(reasons: string) {
  find("#unread .reasons").textContent = reasons;
  find("#unread").hidden = false;
  find("#unread").scrollIntoView({ block: "nearest" });
}

/** Adapts the page of -o html to this one, which has its own margins and theme, and no URL for a view. */
const FRAMED_STYLE = `main { padding: 4px } #theme, #filters > button:has(+ .hint) { display: none }`;

export function showResult(result: Result) {
  shown = result;
  find("#result").hidden = false;
  const frame = element("iframe");
  frame.title = "The diagnosis and the timeline";
  frame.srcdoc = result.page;
  frame.addEventListener("load", () => {
    const { body } = frame.contentDocument!;
    const sheet = new (frame.contentWindow as typeof window).CSSStyleSheet();
    sheet.replaceSync(FRAMED_STYLE);
    body.ownerDocument.adoptedStyleSheets = [sheet];
    new ResizeObserver(() => { frame.style.height = body.offsetHeight + 16 + "px"; }).observe(body);
    find("#result").scrollIntoView();
  });
  find("#answer").replaceChildren(frame);
}

/** Copies a text and shows it, so that it can be read before it is posted. */
async function copy(text: string, advice: string) {
  let outcome = "Copied.";
  try {
    await navigator.clipboard.writeText(text);
  } catch {
    outcome = "The browser blocked access to the clipboard. Select the text below.";
  }
  find("#copied p").textContent = `${outcome} ${advice}`;
  find("#copied pre").textContent = text;
  find("#copied").hidden = false;
}

find("#copy").addEventListener("click", () => shown && copy(shown.screen, "It contains real names and addresses."));
find("#copy-redacted").addEventListener("click", () => shown && copy(shown.redacted,
  "Names, addresses, IDs and keys are replaced. Free-form application messages are not, so review the text before you share it."));
