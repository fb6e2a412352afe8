// Brings in a folder: asks whose each subfolder is, announces every file, and sends those that are wanted.
// All are announced first, so that the account names every file that an interruption left behind.
import { Failure, ask, explain, fingerprint, patiently, sendChunks, showFailures } from "./lockgate.js";

const [form, input, choices, rows, status, template] = ["-form", "", "-choices", "-rows", "-status", "-row"]
  .map((part) => document.getElementById(`folder${part}`));
const bar = form.querySelector("progress");
const say = (text) => { status.textContent = text; };
const findTop = (path) => (path.includes("/") ? path.split("/")[0] : "");
let entries = []; // each has a path, and a file unless it is an empty folder
const rowOf = new Map();

async function fetchJson(url, body, key) {
  const headers = { "Content-Type": "application/json", ...(key && { "Idempotency-Key": key }) };
  const response = await patiently(() => ask(url, body && { method: "POST", headers, body: JSON.stringify(body) }), say);
  if (!response.ok) throw await explain(response);
  return response.json();
}

async function listDropped(entry, path) {
  if (entry.isFile) return [{ path, file: await new Promise((...ends) => entry.file(...ends)) }];
  const [reader, found] = [entry.createReader(), []];
  for (;;) { // a reader gives a hundred at a time
    const some = await new Promise((...ends) => reader.readEntries(...ends));
    if (!some.length) return found.length ? found : [{ path: `${path || entry.name}/` }];
    for (const one of some) found.push(...await listDropped(one, path ? `${path}/${one.name}` : one.name));
  }
}

function addRow(top, count, earlier) {
  const row = rows.appendChild(template.content.firstElementChild.cloneNode(true));
  const [select, name] = row.querySelectorAll("select, input");
  row.querySelector("strong").textContent = `${top || "In no subfolder"} (${count} file${count > 1 ? "s" : ""})`;
  const alike = [...select.querySelectorAll("[data-kind]")]
    .filter((one) => top && `${one.text} ${one.dataset.kind}`.toLowerCase().includes(top.toLowerCase()));
  select.value = earlier ?? (alike.length === 1 ? alike[0].value : "unknown");
  select.addEventListener("change", () => { name.closest("div").hidden = !select.value.startsWith("new:"); });
  name.value = top;
  rowOf.set(top, { select, name });
}

async function askWhose(found) {
  const account = await fetchJson(form.dataset.create);
  const earlier = new Map(account.filter((one) => one.agency).map((one) => [findTop(one.path), one.agency]));
  entries = found.sort((one, other) => one.path.localeCompare(other.path, "en", { numeric: true }));
  const tops = entries.filter((one) => one.file).map((one) => findTop(one.path));
  rows.replaceChildren();
  rowOf.clear();
  for (const top of new Set(tops)) addRow(top, tops.filter((one) => one === top).length, earlier.get(top));
  choices.hidden = !tops.length;
  say(tops.length ? `Files found: ${tops.length}. Nothing is sent until you confirm.` : "That folder holds no files.");
}

async function findAgency({ select, name }) {
  if (!select.value.startsWith("new:")) return select.value;
  const wanted = { name: name.value.trim(), kind: select.value.slice("new:".length) };
  const known = (await fetchJson("/api/v1/agencies")).find((one) => one.name === wanted.name);
  return (known ?? await fetchJson("/api/v1/agencies", wanted)).id;
}

// A file that is refused or cannot be read stops no other; a lost connection stops all.
async function forEachFile(verb, some, failures, step) {
  Object.assign(bar, { hidden: false, max: some.length, value: 0 });
  for (const entry of some) {
    if (bar.value % 10 === 0) say(`${verb}: ${bar.value} of ${some.length}. Keep this page open.`);
    await step(entry).catch((error) => {
      if (!(error instanceof Failure)) throw error;
      failures.push([entry.path, error.message]);
    });
    bar.value += 1;
  }
}

async function sendFolder() {
  const [agencies, wanted, failures] = [new Map(), [], []];
  for (const [top, row] of rowOf) agencies.set(top, await findAgency(row));
  await forEachFile("Listing", entries, failures, async ({ path, file }) => {
    const about = { path, size: file?.size ?? 0, agency: agencies.get(findTop(path)) ?? "" };
    const upload = await fetchJson(form.dataset.create, about, file ? await fingerprint(form, file) : "folder");
    if (upload.state === "open") wanted.push({ path, file, url: `/api/v1/uploads/${upload.id}` });
  });
  await forEachFile("Sending", wanted, failures, async ({ file, url }) => {
    await sendChunks(file, url, (_, text) => text && say(text));
    await fetchJson(`${url}/complete`, {});
  });
  showFailures(failures, input);
  if (failures.length) say("The other files arrived. Press the button to try again, or reload the page to see the account.");
  else window.location.assign(window.location.pathname);
}

async function runAlone(work) {
  input.disabled = choices.disabled = true;
  await work().catch((error) => say(error instanceof Failure ? error.message : "That was interrupted. Give the same folder again to go on."));
  input.disabled = choices.disabled = false;
}

input.addEventListener("change", () => runAlone(() =>
  askWhose([...input.files].map((file) => ({ file, path: file.webkitRelativePath.replace(/^[^/]*\//, "") || file.name })))));
input.addEventListener("drop", (event) => {
  event.preventDefault();
  const dropped = [...event.dataTransfer.items].map((one) => one.webkitGetAsEntry()).filter(Boolean);
  const list = (one) => listDropped(one, dropped.length === 1 && one.isDirectory ? "" : one.name);
  runAlone(async () => askWhose((await Promise.all(dropped.map(list))).flat()));
});
form.addEventListener("submit", (event) => {
  event.preventDefault();
  const unknown = [...rowOf.values()].find((one) => one.select.value === "unknown");
  if (!unknown) return runAlone(sendFolder);
  say("Choose an agency for each folder, or leave it out.");
  return unknown.select.focus();
});
form.hidden = false;
