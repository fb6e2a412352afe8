// The second reader's page: the workbench's viewer, one question at a time, and no page loads.
// The form works without any of this.
//
// Answers and pages are saved as they come. Anything else sends the form as it stands, and parts of
// the answer take the place of those on the page; after a decision they are the next document's.

import { fetchPage } from "./approval/fetching.js";
import { makeCheckbox, Questions } from "./approval/questions.js";
import { Saver, showTrouble } from "./approval/saving.js";
import { isScreenKey, readKey, TYPING } from "./frame/keys.js";
import { inUse, SignedOut, Unreachable } from "./workbench/api.js";
import { counted, el, part, shortened, write } from "./workbench/dom.js";
import { ReadOnlyBench } from "./workbench/read-only.js";

const BANNERS = "main > :is(.govuk-error-summary, .govuk-notification-banner)";
const MENUS = ["read-as", "more-items"];
const COPY = ["sides", "about", "differences", ...MENUS];
const ASKED = [...COPY, "questions", "whom"];
const WHOLE = ["approval-title", "sides", "approval", ...MENUS];

const byId = (id) => document.getElementById(id);
const findPressed = (name) => document.querySelector(`[name="${name}"][aria-pressed="true"]`);
const announce = (words) => write(byId("approval-status"), words);
const isBusy = () => root.hasAttribute("data-busy");

const root = byId("workbench");
const saver = new Saver(showRefusal);
const bench = new ReadOnlyBench({ openFile, chosen: showQuestion, seen: notePage, finished: leaveFile, describeLeft });
const questions = new Questions({ goTo, showPlace: (place) => bench.choose(place), save, withhold, sendBack: namePlace, close: closeQuestion, isBusy });
let unseen = new Set(); // "item:page" of the whole document
let address = window.location.pathname; // of the document that is shown
let last = null; // the id of the question that was shown last
let turns = Promise.resolve();
let waiting = 0;

// --- showing -----------------------------------------------------------------------------------
function listFiles() {
  const buttons = [...document.getElementsByName("to-item")];
  return buttons.length ? buttons.map((one) => one.value) : [document.querySelector('#sides [name="item"]').value];
}

function loadQuestions() {
  const cards = JSON.parse(byId("questions")?.dataset.cards ?? '{"questions": [], "unseen": []}');
  unseen = new Set(cards.unseen.map((page) => page.join(":")));
  for (const { item, page } of saver.pages) unseen.delete(`${item}:${page}`);
  questions.load(cards, listFiles());
}

function showFile() {
  const { file, copy } = byId("sides").dataset;
  bench.show(JSON.parse(file), questions.all, unseen, copy);
  showLeft();
}

function describeLeft() {
  const { length } = questions.open;
  return [length && `${counted(length, "question")} to answer`, unseen.size && `${counted(unseen.size, "page")} to see`].filter(Boolean).join(" and ");
}

function showLeft() {
  if (byId("left")) write(byId("left"), describeLeft() || "Nothing is left to check");
}

// Choosing a mark or a match leaves the question open.
function showQuestion(thing) {
  if (thing && !thing.question) return;
  if ((thing?.question ?? null) !== questions.current) questions.show(thing?.question ?? null);
  if (!thing) return;
  last = thing.question.id;
  announce(questions.describe());
}

// --- asking the server -------------------------------------------------------------------------
// One request at a time, each after all that was answered before it is saved.
function inTurn(run) {
  waiting += 1;
  root.setAttribute("data-busy", "");
  byId("sides").setAttribute("aria-busy", "true");
  const turn = turns.then(async () => {
    try {
      if (await saver.flush()) await run();
    } catch (error) {
      if (!(error instanceof SignedOut || error instanceof Unreachable)) throw error;
      showTrouble(error instanceof SignedOut ? "signed-out" : "unreachable");
    } finally {
      waiting -= 1;
      root.toggleAttribute("data-busy", waiting > 0);
      if (waiting) byId("sides").setAttribute("aria-busy", "true");
      else byId("sides").removeAttribute("aria-busy");
      if (!waiting && !root.dataset.trouble) saver.flush();
    }
  });
  turns = Promise.allSettled([turn]);
  return turn;
}

// Sends the form, and answers the page that came back; null if the browser is leaving for another.
async function send(action, more = []) {
  const form = byId("approval");
  const { page, elsewhere } = await fetchPage(action ?? form.action, new URLSearchParams([...new FormData(form), ...more]));
  showTrouble();
  if (page) return page;
  if (elsewhere) window.location.assign(elsewhere);
  else {
    // The browser's own way says what is wrong.
    form.append(...more.map(([name, value]) => el("input", { type: "hidden", name, value })));
    form.action = action ?? form.action;
    form.submit();
  }
  return null;
}

function swap(page, ids) {
  const focused = document.activeElement.id;
  for (const id of ids) {
    const [old, fresh] = [byId(id), page.getElementById(id)];
    if (old?.querySelector(":scope > details[open]") && id === "differences") fresh.querySelector("details")?.setAttribute("open", "");
    if (old && fresh) old.replaceWith(fresh);
  }
  if (ids !== COPY) loadQuestions();
  showFile();
  if (focused && document.activeElement === document.body) byId(focused)?.focus({ preventScroll: true });
}

// Shows a page in the place of this one, with its banners.
// Its `own` withholding is the only change after which what stood on the screen still counts as seen.
function replacePage(page, { own = false } = {}) {
  const fresh = new URL(page.getElementById("approval").getAttribute("action"), window.location.href).pathname;
  const moved = fresh !== address;
  if (!moved && byId("places")) page.getElementById("places")?.replaceWith(byId("places"));
  address = fresh;
  if (address !== window.location.pathname) window.history.pushState(null, "", address);
  document.title = page.title;
  root.dataset.api = page.getElementById("workbench").dataset.api;
  for (const old of document.querySelectorAll(BANNERS)) old.remove();
  root.before(...page.querySelectorAll(BANNERS));
  if (moved) last = null;
  const problem = document.querySelector(".govuk-error-summary");
  if (moved || (!own && byId("approval").seen.value !== page.getElementById("approval").seen.value)) {
    saver.pages = [];
    bench.forgetShown();
  }
  swap(page, WHOLE);
  if (problem) Object.assign(problem, { tabIndex: -1 }).focus();
  else if (moved) document.querySelector("h1").focus();
  if (moved) {
    bench.clearSearch();
    announce(`Second reading of ${document.querySelector("h1").textContent}. ${describeLeft() || "Nothing is new"}.`);
  }
}

function openDocument(url) {
  return inTurn(async () => {
    const { page } = await fetchPage(url);
    if (page) replacePage(page);
    else window.location.assign(url);
  });
}

// Shows another file, or the copy of another recipient.
function choose(name, value) {
  return inTurn(async () => {
    const [question, page] = [questions.current, await send(null, [[name, value]])];
    if (!page) return;
    swap(page, COPY);
    if (document.activeElement === document.body) findPressed(name).focus({ preventScroll: true });
    if (question?.item === bench.view.item) await bench.choose(bench.findQuestion(question), { reveal: false });
    announce(byId("sides-heading").textContent);
  });
}

function openFile(item) {
  return choose("to-item", item);
}

function submit(event) {
  if (event.target.id !== "approval") return;
  const { name, value, formAction } = event.submitter;
  if (name === "to-view") return;
  event.preventDefault();
  if (name) choose(name, value);
  else if (!isBusy()) inTurn(() => send(formAction).then((page) => page && replacePage(page)));
}

// The server did not take what was answered: the page is shown as it is now, with the reason.
function showRefusal(reason) {
  inTurn(async () => {
    const page = await send(byId("approval").dataset.answers);
    if (!page) return;
    page.querySelector(".govuk-notification-banner--success")?.remove();
    replacePage(page);
    bench.say(`Your last answer or page was not saved. ${reason}`);
  });
}

// --- going through -----------------------------------------------------------------------------
function notePage({ item, number }) {
  unseen.delete(`${item}:${number}`);
  saver.pages.push({ item, page: number });
  if (!isBusy()) saver.flush(); // else once it is known with which decisions
  showLeft();
}

async function goTo(question) {
  if (question.item !== bench.view.item) await openFile(question.item);
  const asked = questions.all.find((one) => one.id === question.id);
  if (asked?.item === bench.view.item) await bench.choose(bench.findQuestion(asked));
  if (document.activeElement === document.body || !document.activeElement.offsetParent) part("pages").focus({ preventScroll: true });
}

function goToDecision() {
  if (questions.open.length) return goTo(questions.open[0]);
  bench.choose(null);
  const ticked = document.querySelector('[name="audience"]:checked');
  if (!ticked) byId("audience")?.closest("details").setAttribute("open", "");
  byId(ticked ? "approve" : "audience")?.focus();
  bench.say(`${describeLeft() || "Nothing is left to check"}.`);
}

// Nothing is new in this file: on to the next in which something is, or to the decision.
async function leaveFile() {
  const files = listFiles();
  const at = files.indexOf(bench.view.item);
  const isNew = (item) => questions.open.some((one) => one.item === item) || [...unseen].some((page) => page.startsWith(`${item}:`));
  const next = [...files.slice(at + 1), ...files.slice(0, at)].find(isNew);
  if (!next) return goToDecision();
  await openFile(next);
  await bench.viewer.settled();
  bench.guide.stay();
}

function goOn() {
  if (isBusy()) return;
  if (byId("next")) return bench.guide.next();
  const file = findPressed("to-item")?.nextElementSibling; // to whoever cannot approve, nothing is new
  if (!bench.scrollOn() && file) openFile(file.value);
}

function goBack() {
  const at = questions.all.findIndex((one) => one.id === last);
  const before = questions.all.slice(0, questions.current ? at : at + 1).findLast((one) => one.counts);
  if (before) goTo(before);
  else bench.say("There is no question before this.");
}

function closeQuestion() {
  bench.choose(null);
}

// --- deciding ----------------------------------------------------------------------------------
// While a page is unseen, nothing moves after an answer: the rest of the screen may not be read yet.
// An answer never leads to Approve, where a key that was meant to go on would approve.
function save(answers) {
  saver.answers.push(...answers);
  saver.flush();
  const answered = bench.findQuestion(questions.current);
  questions.show(null);
  showLeft();
  bench.guide.stay(answered);
  if (questions.current) return;
  announce(`Answered. ${describeLeft() || "Nothing is left to check"}.`);
  if (!unseen.size && questions.open.length) goOn();
}

function withhold(fields) {
  if (isBusy()) return;
  inTurn(async () => {
    const page = await send(byId("approval").dataset.answers, fields);
    if (!page) return;
    const own = !page.querySelector(".govuk-error-summary");
    replacePage(page, { own });
    if (!own) return;
    part("pages").focus({ preventScroll: true });
    bench.guide.stay();
  });
}

// Adds the question, mark, match or page that the second reader is at to what the officer will be shown.
function namePlace() {
  const places = byId("places");
  if (!places) return;
  const { current, viewer } = bench;
  const thing = current && !viewer.side(current) ? current : null;
  const { item, number } = (thing ? viewer.sheets[thing.sheet] : viewer.sheet).page;
  const words = thing && thing.x0 === undefined && thing.end && viewer.textOf(thing);
  const value = (words ? [item, thing.start, thing.end, 0] : [item, 0, 0, number]).join(":");
  const said = words ? `“${shortened(words, 50)}”, page ${number}` : `Page ${number}`;
  if (![...places.querySelectorAll("input")].some((one) => one.value === value)) {
    places.append(el("div", { class: "govuk-checkboxes--small" }, makeCheckbox(`place-${places.children.length}`, said, { name: "place", value, checked: true })));
  }
  closeQuestion();
  byId("send-back").open = true;
  byId("note").focus();
  announce(`The officer will be shown: ${said}.`);
}

const KEYS = {
  ...bench.keys,
  n: goOn,
  p: goBack,
  o: goToDecision,
  q: namePlace,
  V: () => choose("to-recipient", (findPressed("to-recipient").nextElementSibling ?? document.querySelector('[name="to-recipient"]')).value),
};
const BUTTONS = { next: goOn, previous: goBack, "name-place": namePlace };

// What a key press means, if anything.
function findAction(event) {
  const { target } = event;
  const key = readKey(event);
  if (event.repeat && key === "Enter") return () => null; // held down, it would approve what comes next
  if (event.altKey || document.querySelector("dialog[open]") || root.dataset.trouble === "signed-out") return null;
  if (target.matches(TYPING)) return (key === "Escape" || (key === "Enter" && target.id === "answer-note")) && (() => part("pages").focus());
  if (event.ctrlKey || event.metaKey) return key === "f" && KEYS["/"];
  if (key === "Escape") return closeQuestion;
  if (key === "Enter" && target === part("pages")) return goOn;
  if (!isScreenKey(event)) return null;
  return /^[1-9wa]$/.test(key) ? () => questions.press(key) : KEYS[key];
}

document.addEventListener("submit", submit);
root.addEventListener("change", ({ target }) => {
  if (target.name === "audience") inTurn(() => send().then((page) => page && swap(page, ASKED)));
});
root.addEventListener("click", (event) => {
  const { id, dataset, href } = event.target.closest("button, a") ?? {};
  if (dataset?.end) bench.choose({ item: dataset.item, start: Number(dataset.start), end: Number(dataset.end) });
  if (Object.hasOwn(BUTTONS, id)) BUTTONS[id]();
  if (dataset?.passages) {
    event.preventDefault();
    inTurn(() => window.location.assign(href)); // once all that was answered is saved
  }
  if (id !== "following" || event.ctrlKey || event.metaKey || event.shiftKey) return;
  event.preventDefault();
  if (!isBusy()) openDocument(href);
});
window.addEventListener("popstate", () => window.location.pathname === address || openDocument(window.location.pathname));
document.addEventListener("keydown", (event) => {
  const run = findAction(event);
  if (!run) return;
  event.preventDefault();
  run();
});
for (const type of ["keydown", "pointerdown", "wheel"]) document.addEventListener(type, inUse, { passive: true });

for (const style of document.querySelectorAll("link[media*=scripting]")) style.media = "all"; // for browsers whose style sheets cannot tell that scripts run
// A form that was sent without the script leaves its own address behind.
if (address !== new URL(byId("approval").action).pathname) window.history.replaceState(null, "", (address = new URL(byId("approval").action).pathname));
loadQuestions();
showFile();
if (document.activeElement === document.body) part("pages").focus({ preventScroll: true });
