// The side panel: the card of what is chosen, and the list by person and value, which follows the document.

import { described, STATES } from "./actions.js";
import { counted, el, part, refill, shortened } from "./dom.js";
import { marksOf } from "./model.js";

const MOST_VALUES = 60; // of one group; the keys reach the rest

const keyName = (key) => (key === key.toLowerCase() ? key.toUpperCase() : `Shift+${key}`);

const button = ([key, words, run], usual) =>
  el(
    "button",
    { type: "button", class: `govuk-button${usual ? "" : " govuk-button--secondary"}`, "data-key": key, "aria-keyshortcuts": keyName(key), onclick: run },
    words,
    el("kbd", { "aria-hidden": "true" }, keyName(key).replace("Shift+", "⇧")),
  );

// Rebuilt only if it would look different: a button that is replaced under the pointer loses its click.
function show(holder, looks, children) {
  const shows = JSON.stringify(looks);
  if (holder.shows !== shows) refill(holder, children());
  holder.shows = shows;
}

function resting({ view, guide }) {
  if (!view.may_decide) return { title: "Nothing can be changed now", facts: ["This document is no longer open for decisions."], actions: [] };
  if (!guide.left) return { title: "Ready to send", facts: ["Everything is decided, and every page was seen."], actions: [] };
  return { title: "Read the page, then go on", facts: ["Select any words that were missed. Click a mark to change it."], actions: [] };
}

export function showCard(bench) {
  const { current } = bench;
  const { title, state, facts, actions } = current ? described(bench, current) : resting(bench);
  const usual = current?.state === "open" || !current?.id;
  show(part("card"), [title, state, facts, actions, usual], () => [
    el(
      "div",
      { class: "workbench-card__head" },
      el("h2", {}, shortened(title)),
      state && el("span", { class: "workbench-state", "data-state": current.state ?? current.type }, state),
    ),
    el("p", {}, facts.join(" ")),
    el("div", { class: "workbench-card__actions" }, actions.map(([key, words], at) => button([key, words, () => bench.act(key)], usual && !at))),
  ]);
  part("next").classList.toggle("govuk-button--secondary", Boolean(current && usual) || !bench.guide.left);
}

function standing(marks) {
  const count = (state) => marks.filter((mark) => mark.state === state).length;
  if (count("open")) return ["open", `${count("open")} to decide`];
  if (count("rejected") && count("accepted")) return ["rejected", `${count("accepted")} out, ${count("rejected")} kept`];
  return [marks[0].state, `${marks.length} ${STATES[marks[0].state].toLowerCase()}`];
}

function rows(bench) {
  const { view, current } = bench;
  const wanted = part("filter").value;
  const row = (key, name, values, more) => {
    const marks = marksOf(view, values).filter((mark) => !wanted || mark.state === wanted);
    return marks.length ? [{ key, name, standing: standing(marks), ids: marks.map((mark) => mark.id), ...more }] : [];
  };
  const groups = (doubt) =>
    view.groups
      .filter((group) => Boolean(group.doubt) === doubt)
      .flatMap((group) => {
        const chosen = group === current?.group;
        const values = chosen ? group.values.filter((value, at) => at < MOST_VALUES || value === current.value) : [];
        return row(group.id, group.label, group.values, {
          hint: !chosen && shortened(group.values.slice(0, 4).map((value) => value.text).join(", "), 44),
          expanded: chosen,
          inner: values.flatMap((value) => row(`${group.id}/${value.id}`, shortened(value.text), [value], { current: value === current.value })),
        });
      });
  const others = view.ordered
    .filter((thing) => thing.type !== "mark" && (!wanted || (thing.state === "open" && wanted === "open")))
    .map((thing) => {
      const { title, state } = described(bench, thing);
      return { key: thing.id, name: shortened(title, 44), standing: [thing.state ?? thing.type, state], ids: [thing.id], current: thing === current };
    });
  return [["Not sure", groups(true)], ["People and details", groups(false)], ["Pictures, boxes and passages", others]].filter(([, some]) => some.length);
}

// Each press goes to the next of its places, those that wait first.
function visit(bench, ids) {
  const things = ids.map((id) => bench.view.things.get(id)).filter(Boolean);
  if (things.includes(bench.current)) bench.guide.step(1, things);
  else bench.choose(things.find((thing) => thing.state === "open") ?? things[0] ?? null);
}

function item(bench, { key, name, hint, standing: [state, words], ids, expanded, current, inner }) {
  const attributes = { type: "button", "data-key": key, "aria-current": current && "true", onclick: () => visit(bench, ids) };
  return el(
    "li",
    { "data-expanded": expanded },
    el("button", attributes, el("span", {}, el("b", {}, name), hint && el("small", {}, hint)), el("span", { class: "workbench-state", "data-state": state }, words)),
    inner?.length && el("ul", {}, inner.map((one) => item(bench, one))),
  );
}

export function showList(bench) {
  const list = part("list");
  const sections = rows(bench);
  show(list, sections, () =>
    sections.length
      ? sections.flatMap(([heading, some]) => [el("h3", {}, heading), el("ul", {}, some.map((one) => item(bench, one)))])
      : [el("p", {}, "Nothing here.")],
  );
  const sure = bench.view.open.filter((thing) => thing.type === "mark" && !thing.doubt).length;
  part("rest").hidden = !sure || !bench.view.may_decide;
  part("rest").textContent = `Take out ${counted(sure, "sure proposal")}`;
}

/** Scrolls the list, and nothing else, to what is chosen. */
export function followList() {
  const list = part("list");
  const chosen = list.querySelector("[aria-current]")?.getBoundingClientRect();
  const frame = list.getBoundingClientRect();
  if (chosen && (chosen.top < frame.top || chosen.bottom > frame.bottom)) list.scrollTop += chosen.top - frame.top - frame.height / 2;
}
