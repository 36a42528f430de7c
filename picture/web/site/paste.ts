// The paste page: takes text and files, and passes them to the engine.
import { element } from "../src/text";
import { find, hideResult, showResult, showUnread } from "./answer";
import { Engine } from "./engine";
import { showExplanation } from "./explanation";
import { addFile, formatSize, listDropped } from "./files";

/** Set by the build from recordings in fixtures/. The files are in base64. */
declare const EXAMPLES: { title: string; text: string; files: Record<string, string> }[];

const settings = find("main").dataset, maxBytes = Number(settings.megabytes) * 1e6;
const text = find<HTMLTextAreaElement>("#text"), chooser = find<HTMLInputElement>("#chooser");
const files = new Map<string, File>();
const LISTED_FILES = 12;
/** A text area takes seconds to lay out more than this, so a longer paste becomes a file. */
const LONG_PASTE = 1e6;

let runs = 0; // a run that is no longer the newest shows nothing
let loaded: Engine | undefined;
let isExample = false; // the input is an example, which the user's own logs replace

function showProgress(status: string, share?: number) {
  find("#busy").hidden = status === "";
  find("#status").textContent = status;
  if (share === undefined) find("#progress").removeAttribute("value");
  else find<HTMLProgressElement>("#progress").value = share;
}

function showProblem(problem: string) {
  if (loaded) showProgress("");
  find("#problem").hidden = problem === "";
  find("#problem").textContent = problem;
}

function refuseSize(size: string) {
  showProblem(`${size}, and this page accepts at most ${settings.megabytes} MB. `
    + "Trim them to the minutes around the incident, or use the command-line tool below.");
}

const engine = Engine.load(
  { program: settings.program!, programBytes: Number(settings.programBytes), offlinePolicy: settings.offlinePolicy!, warmUp: EXAMPLES[0].text },
  share => share < 1 ? showProgress("Loading raftdiag", share) : showProgress("Starting raftdiag"));
showProgress("Loading raftdiag", 0);
engine.then(ready => {
  loaded = ready;
  showProgress("");
  settings.loaded = "true";
}, showLoadFailure);

function showLoadFailure(error: unknown) {
  showProgress("");
  showProblem(`raftdiag could not be loaded (${error}). Reload the page, or use the command-line tool.`);
}

/** Cancels the current run, and removes its output. */
function reset() {
  runs++;
  loaded?.cancel();
  hideResult();
  showProblem("");
  listFiles();
}

function clear() {
  text.value = "";
  files.clear();
  isExample = false;
  reset();
}

async function diagnose() {
  reset();
  const run = runs, inputs = [...files.values()];
  if (text.value.trim()) inputs.push(new File([text.value], files.has("pasted.log") ? "typed.log" : "pasted.log"));
  const size = inputs.reduce((sum, file) => sum + file.size, 0);
  if (!inputs.length) return showProblem("Paste some log lines, add a file, or choose an example.");
  if (size > maxBytes) return refuseSize("These logs total " + formatSize(size));
  const ready = await engine.catch(showLoadFailure);
  if (!ready || run !== runs) return;
  showProgress("Reading the logs");
  try {
    const logs = await Promise.all(inputs.map(async file => ({ name: file.name, written: file.lastModified, data: new Uint8Array(await file.arrayBuffer()) })));
    if (run !== runs) return;
    const outcome = await ready.analyze(logs, share => share < 1 ? showProgress("Reading the logs", share) : showProgress("Finding the cause"));
    if (!outcome) return;
    showProgress("");
    if (outcome.kind === "result") showResult(outcome);
    else if (outcome.kind === "explanation") showExplanation(JSON.parse(outcome.text));
    else if (outcome.kind === "unread") showUnread(outcome.text);
    else if (outcome.kind === "too-large") refuseSize("These logs are too large once they are unpacked");
    else showProblem(`raftdiag could not diagnose these logs: ${outcome.text}.`);
  } catch (error) {
    if (run === runs) showProblem(`A file could not be read. Remove it and add it again. (${error})`);
  }
}

function listFiles() {
  const items = [...files.values()].slice(0, LISTED_FILES).map(file => {
    const item = element("li"), remove = element("button", "×");
    remove.ariaLabel = "Remove " + file.name;
    remove.addEventListener("click", () => {
      files.delete(file.name);
      if (files.size || text.value.trim()) void diagnose();
      else clear();
    });
    item.append(element("span", file.name), element("small", formatSize(file.size)), remove);
    return item;
  });
  if (files.size > LISTED_FILES) items.push(element("li", `and ${files.size - LISTED_FILES} more`));
  find("#files").replaceChildren(...items);
  find("#files").hidden = !files.size;
}

function addFiles(added: Iterable<File>) {
  if (isExample) clear();
  for (const file of added) addFile(files, file);
  void diagnose();
}

for (const example of EXAMPLES) {
  const button = element("button", example.title);
  button.addEventListener("click", () => {
    clear();
    text.value = example.text;
    addFiles(Object.entries(example.files).map(([name, data]) => new File([Uint8Array.from(atob(data), c => c.charCodeAt(0))], name)));
    isExample = true;
  });
  find("#examples").append(button);
}

find("#diagnose").addEventListener("click", diagnose);
find("#clear").addEventListener("click", clear);
find("#choose").addEventListener("click", () => chooser.click());
chooser.addEventListener("change", () => {
  addFiles(chooser.files ?? []);
  chooser.value = "";
});
text.addEventListener("paste", event => {
  const pasted = event.clipboardData?.getData("text") ?? "";
  if (isExample) clear();
  if (pasted.length <= LONG_PASTE) return;
  event.preventDefault();
  addFiles([new File([pasted], "pasted.log")]);
});
text.addEventListener("input", event => {
  if ((event as InputEvent).inputType?.startsWith("insertFrom")) void diagnose(); // pasted or dropped
  else reset(); // the answer was about another text
});
text.addEventListener("keydown", event => {
  if (event.key === "Enter" && (event.ctrlKey || event.metaKey)) void diagnose();
});

for (const type of ["dragover", "dragleave", "drop"] as const) {
  addEventListener(type, event => {
    if (!event.dataTransfer?.types.includes("Files")) return;
    event.preventDefault();
    find("#input").classList.toggle("dropping", type === "dragover");
    if (type === "drop") listDropped(event.dataTransfer).then(addFiles, error => showProblem(`The folder could not be read. (${error})`));
  });
}
