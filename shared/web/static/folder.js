// Brings in a folder: asks whose each folder inside it is, announces every file, and sends those that are wanted.
// All are announced first, so that the account names every file that an interruption left behind.
import { findFolder, readChoices, showChoices } from "./folder_choices.js";
import { Failure, ask, explain, fingerprint, patiently, sendChunks, showFailures } from "./lockgate.js";

const [form, input, choices, status] = ["-form", "", "-choices", "-status"]
  .map((part) => document.getElementById(`folder${part}`));
const bar = form.querySelector("progress");
const say = (text) => { status.textContent = text; };
let entries = []; // each has a path, and a file unless it is an empty folder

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

async function askWhose(found) {
  const account = await fetchJson(form.dataset.create);
  entries = found.sort((first, second) => first.path.localeCompare(second.path, "en", { numeric: true }));
  const paths = entries.filter((entry) => entry.file).map((entry) => entry.path);
  showChoices(paths, account);
  choices.hidden = !paths.length;
  say(paths.length ? `Files found: ${paths.length}. Nothing is sent until you confirm.` : "That folder holds no files.");
}

async function findOrAddAgency(wanted) {
  const known = (await fetchJson("/api/v1/agencies")).find((agency) => agency.name === wanted.name);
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

async function sendFolder(answers) {
  const [agencies, wanted, failures] = [new Map(), [], []];
  for (const { folder, agency, newAgency } of answers) agencies.set(folder, agency ?? await findOrAddAgency(newAgency));
  await forEachFile("Listing", entries, failures, async ({ path, file }) => {
    const about = { path, size: file?.size ?? 0, agency: agencies.get(findFolder(path)) ?? "" };
    const upload = await fetchJson(form.dataset.create, about, file ? await fingerprint(form, file) : "folder");
    if (upload.state === "open") wanted.push({ path, file, url: `/api/v1/uploads/${upload.id}` });
  });
  await forEachFile("Sending", wanted, failures, async ({ file, url }) => {
    await sendChunks(file, url, (_, text) => text && say(text));
    await fetchJson(`${url}/complete`, {});
  });
  showFailures(failures, input);
  if (failures.length) say("The other files arrived. Press the button to try again, or reload the page to see what was accepted.");
  else window.location.assign(window.location.pathname);
}

async function runAlone(work) {
  input.disabled = choices.disabled = true;
  await work().catch((error) => say(error instanceof Failure ? error.message : "That was interrupted. Add the same folder again to carry on."));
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
  const answers = readChoices();
  if (answers) runAlone(() => sendFolder(answers));
});
form.hidden = false;
