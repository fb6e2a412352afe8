// The second reader's page: the workbench's viewer, no page loads, and keys. The form works without any of this.
//
// A button that chooses what is shown, or a tick, sends the form as it stands; of the answer, the
// parts marked data-refreshed take the place of those on the page.

import { inUse } from "./workbench/api.js";
import { readKey, REPEATING, TYPING } from "./workbench/controls.js";
import { part } from "./workbench/dom.js";
import { ReadOnlyBench } from "./workbench/read-only.js";

const form = document.getElementById("approval");
const keys = part("letters");
const KEYS_OFF = "lockgate-approval-keys-off";
const REASONS = 'input[type="radio"][name^="reason"]';
const bench = new ReadOnlyBench(openFile);
let asked = 0;

const findPressed = (name) => document.querySelector(`[name="${name}"][aria-pressed="true"]`);
const readPlace = ({ dataset: { item, start, end } }) => ({ item, start: Number(start), end: Number(end) });

function openFile(item) {
  const button = [...document.getElementsByName("to-item")].find((one) => one.value === item);
  return button && refresh(button);
}

function showFile() {
  const { file, copy } = document.getElementById("sides").dataset;
  bench.show(JSON.parse(file), [...form.querySelectorAll("#questions [data-end]")].map(readPlace), copy);
}

async function refresh(button) {
  const turn = ++asked;
  const parts = button ? ["sides", "differences"] : ["questions", "whom", "differences", "sides"];
  const stale = new Set([...parts, ...(form.dataset.stale?.split(" ") ?? [])]);
  form.dataset.stale = [...stale].join(" ");
  document.getElementById("sides").setAttribute("aria-busy", "true");
  const body = new URLSearchParams(new FormData(form, button));
  const answer = await fetch(form.action, { method: "POST", body }).catch(() => null);
  const page = new DOMParser().parseFromString(answer?.ok ? await answer.text() : "", "text/html");
  if (turn !== asked) return;
  if (!page.getElementById("sides")) {
    // The browser's own way says what is wrong, or leads through signing in.
    form.removeEventListener("submit", choose);
    form.requestSubmit(button);
    return;
  }
  for (const id of stale) swap(document.getElementById(id), page.getElementById(id));
  delete form.dataset.stale;
  showFile();
  if (!button) return;
  if (document.activeElement === document.body) findPressed(button.name).focus({ preventScroll: true });
  document.getElementById("approval-status").textContent = document.getElementById("sides-heading").textContent;
}

// What was typed or opened while the answer was on its way stays as it is.
function swap(old, fresh) {
  if (!old || !fresh) return;
  const focused = old.contains(document.activeElement) ? document.activeElement.id : "";
  const inputs = new Map([...fresh.querySelectorAll("input[id], select[id]")].map((one) => [one.id, one]));
  for (const input of old.querySelectorAll("input[id], select[id]")) {
    const twin = inputs.get(input.id);
    if (twin && !["radio", "checkbox"].includes(input.type)) twin.value = input.value;
    else if (twin && twin.value === input.value) twin.checked = input.checked;
  }
  if (old.querySelector(":scope > details[open]")) fresh.querySelector(":scope > details")?.setAttribute("open", "");
  old.replaceWith(fresh);
  if (focused) document.getElementById(focused)?.focus({ preventScroll: true });
}

function choose(event) {
  if (!["to-item", "to-recipient"].includes(event.submitter?.name)) return;
  event.preventDefault();
  refresh(event.submitter);
}

// Of a requester's questions, the answer for them all is asked for while any of them has none.
function unanswered() {
  const isOpen = (one) => !form.querySelector(`[name="${one.name}"]:checked`);
  const waits = (group) => !group || [...group.querySelectorAll(`[data-single] ${REASONS}`)].some(isOpen) || group.querySelector("[data-unlisted]");
  return [...form.querySelectorAll(REASONS)].find((one) => !one.closest("[data-single]") && isOpen(one) && waits(one.closest("[data-group]")));
}

function goToDecision() {
  const question = unanswered();
  for (const around of ["section", "fieldset"]) question?.closest(around).scrollIntoView({ block: "nearest" });
  const ticked = form.querySelector('[name="audience"]:checked');
  (question ?? document.getElementById(ticked ? "approve" : "audience"))?.focus();
  const place = question?.closest("section").querySelector("[data-end]");
  if (place?.dataset.item === bench.view.item && form.offsetLeft) bench.choose(readPlace(place)); // only while both can be seen
}

// A page that is to be confirmed opens large, the original beside the copy. Confirming leads to the next.
function comparePage(section) {
  const [dialog, pictures] = [part("compare"), section.querySelector("[data-pictures]")];
  const choice = section.querySelector(REASONS);
  part("compare-heading").textContent = section.dataset.confirm;
  part("compare-pages").replaceChildren(pictures);
  for (const picture of pictures.querySelectorAll("img")) picture.loading = "eager";
  dialog.returnValue = "";
  dialog.onclose = () => {
    section.querySelector("h2").after(pictures);
    if (dialog.returnValue !== "confirm") return choice.focus();
    document.getElementById(choice.id).checked = true; // the questions may have been fetched anew
    goToDecision();
    const next = unanswered()?.closest("[data-confirm]");
    if (next) comparePage(next);
  };
  dialog.showModal();
  dialog.scrollTop = 0;
}

// A key gives only an answer that can be seen; else it first brings the question into view.
function answer(number) {
  const active = document.activeElement;
  const first = active.matches(REASONS) ? active : unanswered();
  if (!first) return;
  if (first.closest("[data-confirm]")) return comparePage(first.closest("[data-confirm]"));
  const choice = document.getElementsByName(first.name)[number - 1];
  if (!choice) return;
  const box = choice.labels[0].getBoundingClientRect();
  const there = document.elementFromPoint(box.left + 10, box.top + box.height / 2);
  if (first === active || choice.parentElement.contains(there)) choice.checked = true;
  goToDecision();
}

// Whoever was led on from the last document starts at the first question, with the words it is about.
function showFirstQuestion() {
  const question = unanswered()?.closest("fieldset");
  const words = question?.closest("section").querySelector("mark")?.parentElement;
  if (!words || !document.querySelector(".govuk-notification-banner--success")) return;
  const choices = form.querySelector(".approval-choices");
  const hidden = question.getBoundingClientRect().bottom - form.querySelector(".approval-actions").getBoundingClientRect().top;
  const room = words.getBoundingClientRect().top - choices.getBoundingClientRect().top;
  choices.scrollTop += Math.max(0, Math.min(hidden, room));
}

function goOn() {
  if (bench.scrollOn()) return;
  const file = findPressed("to-item")?.nextElementSibling;
  if (file) refresh(file);
  else goToDecision();
}

const KEYS = {
  ...bench.keys,
  n: goOn,
  d: goToDecision,
  r: () => refresh(findPressed("to-recipient").nextElementSibling ?? document.querySelector('[name="to-recipient"]')),
};

// What a key press means, if anything.
function findAction(event) {
  const key = readKey(event);
  if (event.repeat && key === "Enter") return () => null; // held down, it would approve what comes next
  if (event.altKey || document.querySelector("dialog[open]")) return null;
  if (event.target.matches(TYPING)) return key === "Escape" && (() => part("pages").focus());
  if (event.ctrlKey || event.metaKey) return key === "f" && KEYS["/"];
  if (!keys.checked || (event.repeat && !REPEATING.includes(key))) return null;
  return /^[1-9]$/.test(key) ? () => answer(Number(key)) : KEYS[key];
}

form.addEventListener("submit", choose);
form.addEventListener("change", (event) => event.target.name === "audience" && refresh());
form.addEventListener("click", ({ target }) => target.matches("[data-end]") && bench.choose(readPlace(target)));
form.addEventListener("click", (event) => {
  const section = event.target.closest("[data-pictures] a")?.closest("[data-confirm]");
  if (!section) return;
  event.preventDefault();
  comparePage(section);
});
keys.checked = !localStorage.getItem(KEYS_OFF);
keys.addEventListener("change", () => (keys.checked ? localStorage.removeItem(KEYS_OFF) : localStorage.setItem(KEYS_OFF, "1")));
document.addEventListener("keydown", (event) => {
  const run = findAction(event);
  if (!run) return;
  event.preventDefault();
  run();
});
for (const type of ["keydown", "pointerdown", "wheel"]) document.addEventListener(type, inUse, { passive: true });

for (const style of document.querySelectorAll("link[media*=scripting]")) style.media = "all"; // for browsers whose style sheets cannot tell that scripts run
showFile();
showFirstQuestion();
if (document.activeElement === document.body) part("pages").focus({ preventScroll: true });
