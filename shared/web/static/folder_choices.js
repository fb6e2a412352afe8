// Asks whose records are in each folder, at any depth.
// Each folder that holds files has its own answer. A row for "everything in" a folder only fills in the rows below it.
const list = document.getElementById("folder-rows");
const template = document.getElementById("folder-row");
const [UNANSWERED, EACH, LEFT_OUT, NEW_AGENCY] = ["unknown", "each", "", "new:"];
let rows = [];

// The folder that a file is directly in. It is empty for the case's own folder.
export const findFolder = (path) => path.slice(0, Math.max(0, path.lastIndexOf("/")));
const isWithin = (folder, outer) => !outer || `${folder}/`.startsWith(`${outer}/`);
const countFiles = (count) => `${count} file${count === 1 ? "" : "s"}`;
const splitWords = (text) => ` ${text.toLowerCase().split(/[^\p{L}\p{N}]+/u).filter(Boolean).join(" ")} `;
const listRowsBelow = (group) => rows.filter((row) => row !== group && isWithin(row.folder, group.folder));
const listGroupsAbove = (row) => rows.filter((group) => group.isGroup && group !== row && isWithin(row.folder, group.folder));

// A wrong guess that goes unnoticed misfiles a folder. So a folder inside another, or with others inside it,
// must have an agency's whole name: "School/Health" is not the hospital's.
function guessAgency(row, standsAlone) {
  const folderName = splitWords(row.folder.split("/").pop());
  const matches = [...row.select.querySelectorAll("[data-kind]")].filter((option) => (standsAlone
    ? splitWords(`${option.text} ${option.dataset.kind}`).includes(folderName)
    : splitWords(option.text) === folderName));
  return matches.length === 1 ? matches[0].value : UNANSWERED;
}

// Says what her answer does to the files of this folder that the case already has.
function describeChange(row) {
  const answer = row.select.value;
  if (row.isGroup || answer === UNANSWERED) return "";
  const others = row.known.filter((line) => line.agency !== answer);
  if (!others.length) return "";
  if (answer === LEFT_OUT) return `The case already has ${countFiles(others.length)} from this folder. Leaving the folder out removes nothing.`;
  const names = [...new Set(others.map((line) => line.agency_name))].join(" and ");
  return `${countFiles(others.length)} will be moved from ${names}.`;
}

function showError(row, message) {
  row.error.textContent = message;
  row.element.classList.toggle("govuk-form-group--error", Boolean(message));
}

function refreshRows() {
  for (const row of rows) {
    const followsGroup = listGroupsAbove(row).some((group) => group.select.value !== EACH);
    row.name.closest("div").hidden = followsGroup || !row.select.value.startsWith(NEW_AGENCY);
    const change = describeChange(row);
    if (row.hint.textContent !== change) row.hint.textContent = change;
    if (row.select.value !== UNANSWERED) showError(row, "");
  }
}

function applyAnswer(row) {
  row.hasCopiedName = false;
  for (const group of listGroupsAbove(row)) group.select.value = EACH;
  if (row.isGroup && row.select.value !== EACH) {
    for (const below of listRowsBelow(row)) {
      below.select.value = row.select.value;
      below.name.value = row.name.value;
      below.hasCopiedName = true;
    }
  }
  refreshRows();
}

function addRow(folder, label, isGroup) {
  const element = list.appendChild(template.content.firstElementChild.cloneNode(true));
  const [error, select, name, hint] = element.querySelectorAll(".govuk-error-message, select, input, .govuk-hint");
  const row = { folder, isGroup, element, error, select, name, hint, known: [], hasCopiedName: false };
  select.id = `folder-choice-${rows.length}`;
  error.id = `${select.id}-error`;
  hint.id = `${select.id}-hint`;
  select.setAttribute("aria-describedby", `${error.id} ${hint.id}`);
  select.querySelector(`[value=${isGroup ? UNANSWERED : EACH}]`).remove();
  select.value = isGroup ? EACH : UNANSWERED;
  Object.assign(element.querySelector("label"), { htmlFor: select.id, textContent: label });
  element.querySelector("label").classList.toggle("govuk-label--s", isGroup || !folder.includes("/"));
  if (folder.includes("/")) element.classList.add("govuk-!-margin-left-4");
  name.value = folder.split("/").pop();
  select.addEventListener("change", () => {
    // With the name that it took from a folder above, it would go to that folder's new agency.
    if (row.hasCopiedName) name.value = folder.split("/").pop();
    applyAnswer(row);
  });
  name.addEventListener("input", () => applyAnswer(row));
  rows.push(row);
  return row;
}

// Every folder that holds files, and every folder above one, each before those inside it.
function listFolders(fileFolders) {
  const folders = new Set([""]);
  for (const folder of fileFolders) {
    const parts = folder.split("/");
    parts.forEach((_, depth) => folders.add(parts.slice(0, depth + 1).join("/")));
  }
  const sortKey = (folder) => folder.replaceAll("/", "\t"); // a tab sorts before any other sign
  return [...folders].sort((first, second) => sortKey(first).localeCompare(sortKey(second), "en", { numeric: true }));
}

// `account` is what the case has of earlier folders. A folder that it knows starts with its present agency.
export function showChoices(paths, account) {
  const pathsByFolder = new Map(paths.map((path) => [findFolder(path), new Set()]));
  for (const path of paths) pathsByFolder.get(findFolder(path)).add(path);
  const inCase = account.filter((line) => line.agency && !["WITHDRAWN", "REFUSED"].includes(line.state));
  list.replaceChildren();
  rows = [];
  for (const folder of listFolders(pathsByFolder.keys())) {
    const foldersWithin = [...pathsByFolder.keys()].filter((inner) => isWithin(inner, folder));
    if (foldersWithin.length > 1) {
      const count = foldersWithin.reduce((sum, inner) => sum + pathsByFolder.get(inner).size, 0);
      addRow(folder, `Everything in ${folder || "the case’s folder"} (${countFiles(count)})`, true);
    }
    const ownPaths = pathsByFolder.get(folder);
    if (!ownPaths) continue;
    const hasSubfolders = foldersWithin.length > 1;
    const title = hasSubfolders || !folder ? `Files directly in ${folder || "the case’s folder"}` : folder;
    const row = addRow(folder, `${title} (${countFiles(ownPaths.size)})`, false);
    row.known = inCase.filter((line) => ownPaths.has(line.path));
    const agencies = new Set(row.known.map((line) => line.agency));
    if (agencies.size === 0) row.select.value = guessAgency(row, !hasSubfolders && !folder.includes("/"));
    if (agencies.size === 1) {
      const { agency, agency_name: name } = row.known[0];
      // An agency that was retired since is not among the options, but may keep its files.
      if (![...row.select.options].some((option) => option.value === agency)) row.select.add(new Option(name, agency));
      row.select.value = agency;
    }
  }
}

// Returns her answer for each folder that holds files. If one is missing, it points to that and returns nothing.
export function readChoices() {
  const fileRows = rows.filter((row) => !row.isGroup);
  const unanswered = fileRows.filter((row) => row.select.value === UNANSWERED);
  for (const row of unanswered) showError(row, "Choose whose records these are, or leave them out");
  if (unanswered.length) {
    unanswered[0].select.focus();
    return null;
  }
  return fileRows.map(({ folder, select, name }) => (select.value.startsWith(NEW_AGENCY)
    ? { folder, newAgency: { name: name.value.trim(), kind: select.value.slice(NEW_AGENCY.length) } }
    : { folder, agency: select.value }));
}
