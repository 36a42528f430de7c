// Filters the list of known log lines.
const search = document.querySelector<HTMLInputElement>("#search")!;
const dialects = [...document.querySelectorAll("details")].map(box => ({
  box,
  name: box.querySelector("summary")!.textContent.toLowerCase(),
  lines: [...box.querySelectorAll("li")].map(item => ({ item, text: item.textContent.toLowerCase() })),
}));

/** The fixed words of a line must have this length to be looked for in a whole log line. */
const LEAST_FIXED = 12;

/** Reports whether the query is a log line that has all fixed parts of a known text. */
function isInstanceOf(query: string, text: string): boolean {
  const parts = text.split("...").map(part => part.trim());
  return parts.join("").length >= LEAST_FIXED && parts.every(part => query.includes(part));
}

function filter() {
  const query = search.value.trim().toLowerCase(), words = query.split(/\s+/);
  let count = 0;
  for (const { box, name, lines } of dialects) {
    const before = count;
    for (const { item, text } of lines) {
      item.hidden = !words.every(word => text.includes(word) || name.includes(word)) && !isInstanceOf(query, text);
      if (!item.hidden) count++;
    }
    box.hidden = count === before;
  }
  for (const { box } of dialects) box.open = query !== "" && count <= 300;
  document.querySelector("#count")!.textContent = count === 0 ? "No known line has these words. Try fewer, without names and numbers." : count === 1 ? "1 line" : `${count.toLocaleString("en")} lines`;
}

search.addEventListener("input", filter);
filter();
