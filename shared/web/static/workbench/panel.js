// The side panel: the card of what is chosen, and the list by person and value, which follows the document.

import { nameKey } from "../frame/keys.js";
import { described, STATES } from "./actions.js";
import { counted, el, part, refill, shortened } from "./dom.js";
import { inOrder, shownState } from "./model.js";

const MOST_VALUES = 60; // of one group; the keys reach the rest

const MORE = 100; // groups of a section that are listed at first, and that each press adds
let listed = MORE;
let showsOtherAnswers = false; // Once opened they stay open, so that somebody who needs them often pays for one click.

const button = ([key, words, run], usual) =>
  el(
    "button",
    { type: "button", class: `govuk-button${usual ? "" : " govuk-button--secondary"}`, "data-key": key, "aria-keyshortcuts": key.length === 1 && nameKey(key), onclick: run },
    words,
    key.length === 1 && el("kbd", { "aria-hidden": "true" }, nameKey(key).replace("Shift+", "⇧")),
  );

// Rebuilt only if it would look different: a button that is replaced under the pointer loses its click.
function show(holder, looks, children) {
  const shows = JSON.stringify(looks);
  if (holder.shows !== shows) refill(holder, children());
  holder.shows = shows;
}

function resting({ view, guide, paging, held }) {
  if (view.loading) return { title: "Loading the suggestions", facts: ["This is a long document. You can start to read."], actions: [] };
  if (!view.may_decide) return { title: "Nothing can be changed now", facts: ["This document is no longer open for decisions."], actions: [] };
  if (held.size) return { title: "A change is not saved", facts: ["Answer the message above the document. You cannot send it on until you have."], actions: [] };
  if (!guide.left) return { title: "Ready to send", facts: ["Everything is decided, and every page was seen. When you send it, the next document to redact opens."], actions: [["o", "Send it on", () => paging.send()]] };
  return { title: "Read the page, then go on", facts: ["Select any words that were missed. Click a mark to see who reads it, or to change it."], actions: [] };
}

function drawAnswers(buttons, usualKeys) {
  const isUsual = (answer) => !usualKeys || usualKeys.includes(answer.dataset.key);
  const others = buttons.filter((answer) => !isUsual(answer));
  const drawn = [el("div", { class: "workbench-card__actions" }, buttons.filter(isUsual))];
  if (!others.length) return drawn;
  const summary = el("summary", { class: "govuk-details__summary", "data-key": "others" }, el("span", { class: "govuk-details__summary-text" }, "Other answers"));
  const ontoggle = ({ target }) => (showsOtherAnswers = target.open);
  drawn.push(el("details", { class: "govuk-details", open: showsOtherAnswers, ontoggle }, summary, el("div", { class: "workbench-card__actions" }, others)));
  return drawn;
}

export function showCard(bench) {
  const { current } = bench;
  const { title, state, facts, actions, usual: usualKeys, asks } = current ? described(bench, current) : resting(bench);
  const usual = ["open", "unvisited"].includes(shownState(current)) || !current?.id;
  const drawButton = ([key, words, run], index) => button([key, words, current ? () => bench.act(key) : run], usual && !asks && index === 0);
  show(part("card"), [title, state, facts, actions, usual, current?.look, current?.said], () => [
    el(
      "div",
      { class: "workbench-card__head" },
      el("h2", {}, shortened(title, 48)),
      state && el("span", { class: "workbench-state", "data-state": shownState(current) ?? current.type, "data-look": current.look }, state),
    ),
    ...(current?.said ? [el("p", { class: "workbench-outcome" }, current.said)] : []),
    el("p", {}, facts.join(" ")),
    ...drawAnswers(actions.map(drawButton), usualKeys),
  ]);
  const differs = bench.differences.describe();
  const offer = ([key, words]) => button([key, words, () => bench.differences.act(key)]);
  show(part("differs"), differs, () => (differs ? [el("p", {}, el("b", {}, "Copies differ. "), differs.facts.join(" ")), el("div", { class: "workbench-card__actions" }, differs.actions.map(offer))] : []));
  part("next").classList.toggle("govuk-button--secondary", Boolean(current && usual) || !bench.guide.left);
}

function standing(view, values, wanted) {
  const count = { open: 0, needless: 0, accepted: 0, rejected: 0 };
  for (const value of values) for (const id of value.marks) count[shownState(view.things.get(id))] += 1;
  if (wanted && !count[wanted]) return null;
  if (count.open && !wanted) return ["open", `${count.open} to decide`];
  if (count.needless && !count.accepted && !count.rejected && !wanted) return ["needless", STATES.needless];
  if (count.rejected && count.accepted && !wanted) return ["rejected", `${count.accepted} redacted, ${count.rejected} kept`];
  const state = wanted || (count.accepted ? "accepted" : "rejected");
  return [state, `${count[state]} ${STATES[state].toLowerCase()}`];
}

// The list, flat: {key, heading} or {key, name, hint, standing, values or id, ...}.
function rows(bench) {
  const { view, current } = bench;
  const wanted = part("filter").value;
  const ofGroup = (group) => {
    const open = group === current?.group;
    const hint = !open && shortened(group.values.slice(0, 4).map((value) => value.text).join(", "), 36);
    const values = open ? group.values.filter((value, at) => at < MOST_VALUES || value === current.value) : [];
    return [
      { key: group.id, name: group.label, hint, open, values: group.values },
      ...values.map((value) => ({ key: `${group.id}/${value.id}`, name: shortened(value.text), open, inner: true, current: value === current.value, values: [value] })),
    ]
      .map((row) => Object.assign(row, { standing: standing(view, row.values, wanted) }))
      .filter((row) => row.standing);
  };
  const ofGroups = (doubt) => {
    const groups = view.groups.filter((group) => group.doubt === doubt && (!wanted || standing(view, group.values, wanted)));
    const some = groups.filter((group, at) => at < listed || group === current?.group);
    const more = some.length < groups.length ? [{ key: `more/${doubt}`, name: "Show more", standing: ["", `${groups.length - some.length} not listed`] }] : [];
    return [...some.flatMap(ofGroup), ...more];
  };
  const others = view.ordered.filter((thing) => thing.type !== "mark" && (!wanted || thing.state === wanted));
  const ofThing = (thing) => {
    const { title, state } = described(bench, thing);
    const values = [{ marks: [thing.id] }];
    return { key: thing.id, name: shortened(title, 44), standing: [thing.state ?? (thing.look ? "accepted" : thing.type), state], current: thing === current, values };
  };
  const sections = [
    ["Why it came back", others.filter((thing) => thing.type === "fault").map(ofThing)],
    ["Not sure", ofGroups(true)],
    ["People and details", ofGroups(false)],
    ["Pictures, boxes and passages", others.filter((thing) => thing.type !== "fault").map(ofThing)],
  ];
  const all = sections.flatMap(([heading, some]) => (some.length ? [{ key: heading, heading }, ...some] : []));
  return all.length || view.loading ? all : [{ key: "none", heading: "Nothing to show" }];
}

// Each press goes to the next of its places, those that wait first.
function visit(bench, values) {
  if (!values) {
    listed += MORE;
    return showList(bench);
  }
  const wanted = part("filter").value;
  const marks = values.flatMap((value) => value.marks.map((id) => bench.view.things.get(id)));
  const things = marks.filter((thing) => thing && (!wanted || shownState(thing) === wanted)).sort(inOrder);
  if (things.includes(bench.current)) bench.guide.step(1, things);
  else bench.choose(things.find((thing) => shownState(thing) === "open") ?? things[0] ?? null);
}

function lineOf(bench, { key, heading, name, hint, standing: [state, words] = [], open, inner, current }) {
  if (heading) return el("h3", { "data-key": key }, heading);
  const onclick = (event) => visit(bench, event.currentTarget.values);
  return el(
    "button",
    { type: "button", "data-key": key, "data-open": open, "data-inner": inner, "aria-current": current && "true", onclick },
    el("span", {}, el("b", {}, name), hint && el("small", {}, hint)),
    el("span", { class: "workbench-state", "data-state": state, "data-look": state === "open" && "open" }, words),
  );
}

// Only the lines that changed are made anew.
export function showList(bench) {
  const list = part("list");
  const known = new Map([...list.children].map((line) => [line.shows, line]));
  const lines = rows(bench).map((row) => {
    const shows = [row.key, row.name, row.hint, row.standing, row.open, row.current].join("\n");
    return Object.assign(known.get(shows) ?? lineOf(bench, row), { shows, values: row.values });
  });
  refill(list, lines);
  const sure = bench.view.open.filter((thing) => thing.type === "mark" && !thing.doubt).length;
  part("rest").hidden = !sure || !bench.view.may_decide;
  part("rest").textContent = `Redact ${counted(sure, "clear match", "clear matches")}`;
}

/** Scrolls the list, and nothing else, to what is chosen. */
export function followList() {
  const list = part("list");
  const chosen = list.querySelector("[aria-current]")?.getBoundingClientRect();
  const frame = list.getBoundingClientRect();
  if (chosen && (chosen.top < frame.top || chosen.bottom > frame.bottom)) list.scrollTop += chosen.top - frame.top - frame.height / 2;
}
