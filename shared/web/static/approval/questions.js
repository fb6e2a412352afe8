// The second reader's questions, from what web/second_reading/question_cards.py describes: one at a time on a card.

import { person } from "../workbench/api.js";
import { counted, el, part, refill, shortened } from "../workbench/dom.js";

const LONGEST_NOTE = 500; // characters, as in clearance.MAX_NOTE

const byId = (id) => document.getElementById(id);

export const makeCheckbox = (id, words, attributes) =>
  el("div", { class: "govuk-checkboxes__item" }, el("input", { class: "govuk-checkboxes__input", type: "checkbox", id, ...attributes }), el("label", { class: "govuk-label govuk-checkboxes__label", for: id }, words));

// The second half of a double click would answer the next question.
const makeButton = (words, key, run, attributes = {}) =>
  el("button", { type: "button", class: "govuk-button govuk-button--secondary", "data-key": key, "aria-keyshortcuts": key, onclick: ({ detail }) => detail > 1 || run(), ...attributes }, words, el("kbd", { "aria-hidden": "true" }, key));

const makePictures = ({ pictures, page }, onclick) =>
  el("div", { class: "lockgate-pair" }, pictures.map(([href, words]) => el("a", { class: "govuk-link", href, target: "_blank", onclick }, words, el("img", { src: href, alt: `Page ${page}. Opens larger` }))));

let names; // of the case's staff, by id; asked for once

async function findName(id) {
  names ??= fetch(byId("workbench").dataset.names, { headers: { Accept: "application/json" } })
    .then(async (answer) => (answer.ok ? (await answer.json()).names : {}))
    .catch(() => ({})); // the card keeps the words that it has
  return (await names)[id];
}

export class Questions {
  all = []; // in the order of the document
  current = null;
  #choices = {};
  #keys = {};
  #page;

  /** `page` does what a card asks for: `goTo`, `showPlace`, `save`, `withhold`, `sendBack` and `close`.
   * While it `isBusy`, nothing is answered. */
  constructor(page) {
    this.#page = page;
    const dialog = part("withhold");
    dialog.querySelector("[data-close]").addEventListener("click", () => dialog.close());
    dialog.querySelector("form").addEventListener("submit", (event) => this.#withholdAsChosen(event));
  }

  /** `files` are the ids of the document's files, in order. */
  load({ questions, choices }, files) {
    const order = (one) => [files.indexOf(one.item), one.page, one.places[0]?.[0] ?? 0];
    const compare = (a, b) => order(a).map((value, at) => value - order(b)[at]).find(Boolean) ?? 0;
    this.all = questions.map((one) => ({ ...one, counts: one.open ? !one.sameAs : one.given.some((given) => !given.from) })).sort(compare);
    this.#choices = choices;
    this.show(null);
  }

  /** Those that are asked in this document; the others take the answer for the same words. */
  get counted() {
    return this.all.filter((one) => one.counts);
  }

  get open() {
    return this.counted.filter((one) => one.open);
  }

  #number(question) {
    const { counted: asked } = this;
    return question.counts ? `${asked.indexOf(question) + 1} of ${asked.length}` : "Answered elsewhere";
  }

  /** What a screen reader says of the card. */
  describe() {
    const { title, source, readings, whom, open } = this.current;
    const parts = [`Question ${this.#number(this.current)}`, title, source, readings[0]?.[1][0].join(""), `For ${whom.map(([, name]) => name).join(", ")}`, !open && "Answered"];
    return `${parts.filter(Boolean).join(". ")}.`;
  }

  show(question) {
    const card = byId("card");
    this.current = question;
    if (!card) return;
    refill(card, question ? [this.#drawHead(question), this.#drawWords(question), ...this.#drawAnswers(question)] : []);
    card.hidden = !question;
    if (!question) this.#list();
  }

  #drawHead(question) {
    const title = question.page ? question.title.replace("A page", `Page ${question.page}`) : question.title;
    return el("div", { class: "approval-card__head" }, el("h2", {}, title), el("span", { class: "workbench-state", "data-state": question.open ? "open" : "checked" }, this.#number(question)));
  }

  #drawWords(question) {
    const { item, places, readings, more, file, type } = question;
    const lead = type === "repeat" ? "Left out for" : "For";
    const whom = question.whom.map(([, name]) => name).join(", ");
    const repeats = this.all.filter((one) => one.sameAs === question.id).length;
    const drawPlace = ([before, words, after], at) => {
      const onclick = () => this.#page.showPlace({ item, start: places[at][0], end: places[at][1] });
      return el("li", {}, before, el("mark", { class: "asked" }, words), after, places.length > 1 && el("button", { type: "button", class: "workbench-link approval-show", onclick }, "Show"));
    };
    const compare = (event) => {
      event.preventDefault();
      this.#comparePage(question);
    };
    return el(
      "div",
      { class: "approval-card__words", role: "group", "aria-label": "What the question is about", tabindex: "0", "data-key": "words" },
      question.given.map((given) => this.#drawGiven(question, given)),
      question.source && el("p", {}, el("strong", {}, `${question.source}.`)),
      type === "page" && [el("p", {}, `No machine can check this. Read all of it for names and details. Your answer applies to ${whom}.`), makePictures(question, compare)],
      type !== "page" && file && el("p", {}, `${lead} ${whom}: ${file}, all of it`),
      readings.flatMap(([readers, found]) => [el("h3", {}, `${lead} ${readers}`), el("ul", {}, found.map(drawPlace))]),
      more > 0 && el("p", {}, `And ${counted(more, "more place")}, highlighted in the document.`),
      repeats > 0 && el("p", {}, `Your answer also applies to ${counted(repeats, "other place")} with the same words in this document.`),
      type === "requester" && el("p", {}, `${whom} has made a subject access request. Weigh their right to what is about them against other people’s privacy and safety.`),
    );
  }

  #drawGiven(question, { reason, note, whom, by, at, from }) {
    const who = el("span", {}, by === person ? "you" : "a second reader");
    if (by !== person) findName(by).then((name) => name && who.replaceChildren(name));
    const where = from && `for the same words in ${from} `;
    return el("p", { class: "approval-given" }, `Answered for ${whom} `, where, "by ", who, at && `, ${at}`, ": ", el("strong", {}, this.#inWords(question, reason)), note && `. ${note}`);
  }

  #inWords(question, reason) {
    const choices = [this.#choices[question.type], ...Object.values(this.#choices)];
    return choices.flatMap((one) => one.answers).find(([value]) => value === reason)?.[1] ?? reason;
  }

  #drawAnswers(question) {
    const { answers, withholdings } = this.#choices[question.type];
    const chosen = (reason) => String(!question.open && question.given.every((given) => given.reason === reason));
    const numbered = [
      ...answers.map(([reason, words]) =>
        question.type === "page" ? ["Compare, then confirm", () => this.#comparePage(question)] : [words, () => this.#answer(question, reason), { "aria-pressed": chosen(reason) }]),
      ...withholdings.map(([why, words]) => [`Withhold: ${words.toLowerCase()}`, () => this.#withhold(question, why), { "data-withhold": true }]),
    ];
    const buttons = numbered.map(([words, run, attributes], at) => makeButton(words, `${at + 1}`, run, attributes));
    if (question.type === "passage") buttons.push(makeButton("Withhold from some, or for another reason", "W", () => this.#askWhom(question), { "data-withhold": true }));
    const rest = this.#listRest(question);
    const all = rest.length > 1 && makeCheckbox("for-all", `Give all ${rest.length} unanswered questions of this kind the same answer`, { "aria-keyshortcuts": "A" });
    this.#keys = { ...Object.fromEntries(buttons.map((button) => [button.dataset.key.toLowerCase(), button])), ...(all && { a: all.firstChild }) };
    const note = el("input", { class: "govuk-input", id: "answer-note", "aria-describedby": "answer-note-error", value: question.open ? "" : question.given[0]?.note });
    const link = (words, key, onclick) => el("button", { type: "button", class: "workbench-link", "data-key": key, "aria-keyshortcuts": key, onclick }, words);
    return [
      all && el("div", { class: "govuk-checkboxes--small" }, all),
      el("div", { class: "approval-card__answers", role: "group", "aria-label": question.type === "repeat" ? "Is it the same?" : "Why recipients may read it" }, buttons),
      el("p", { class: "govuk-error-message govuk-!-margin-0", id: "answer-note-error", role: "alert", hidden: true }),
      el("div", { class: "approval-card__foot" }, el("label", { for: "answer-note" }, "Note (optional)"), note, link("Send back about this", "Q", this.#page.sendBack), link("Close", "Escape", this.#page.close)),
    ].filter(Boolean);
  }

  #listRest(question) {
    return question.group && question.open ? this.open.filter((one) => one.group === question.group) : [];
  }

  /** Presses the card's control with this key, if that can be seen; else first brings it into view. */
  press(key) {
    const control = this.current && this.#keys[key];
    if (!control) return;
    const { top, bottom } = control.getBoundingClientRect();
    if (top >= 0 && bottom <= window.innerHeight) control.click();
    else byId("card").scrollIntoView({ block: "end" });
  }

  #answer(question, reason) {
    if (this.#page.isBusy()) return;
    const note = byId("answer-note").value.trim();
    const { length } = [...note];
    if (length > LONGEST_NOTE) {
      // Lockgate would refuse it only after the card has gone, and the other waiting answers with it.
      Object.assign(byId("answer-note-error"), { hidden: false, textContent: `Shorten the note to ${LONGEST_NOTE} characters or fewer. It has ${length}` });
      byId("answer-note").classList.add("govuk-input--error");
      return byId("answer-note").focus();
    }
    const answered = byId("for-all")?.checked ? this.#listRest(question) : [question];
    const ids = new Set(answered.map((one) => one.id));
    for (const one of this.all) {
      const follows = ids.has(one.sameAs);
      if (!ids.has(one.id) && !follows) continue;
      one.given = [{ reason, note, by: person, whom: one.whom.map(([, name]) => name).join(", "), from: follows && "this document" }];
      one.open = false;
      if (!follows) [one.counts, one.sameAs] = [true, ""];
    }
    this.#page.save(answered.map((one) => ({ risk: one.id, reason, note, audiences: one.whom.map(([value]) => value) })));
  }

  // The fields are those of the form without a script.
  #withhold(question, why, whom = question.whom.map(([value]) => value)) {
    const { id, group } = question;
    if (group) this.#page.withhold([[`reason-${byId("for-all")?.checked ? group : id}`, "withhold"]]);
    else this.#page.withhold([[`why-${id}`, why], ...whom.map((one) => [`withhold-${id}`, one])]);
  }

  #askWhom(question) {
    const dialog = part("withhold");
    dialog.querySelector("[data-quote]").textContent = shortened(question.readings[0]?.[1][0][1] ?? question.file, 200);
    dialog.querySelector("[role=alert]").hidden = true;
    part("withhold-from").replaceChildren(...question.whom.map(([value, name], at) => makeCheckbox(`withhold-from-${at}`, name, { value, checked: true })));
    part("withhold-reason").value = "";
    dialog.showModal();
  }

  #withholdAsChosen(event) {
    event.preventDefault();
    const whom = [...part("withhold-from").querySelectorAll(":checked")].map((one) => one.value);
    const why = part("withhold-reason").value;
    if (whom.length && why) {
      part("withhold").close();
      return this.#withhold(this.current, why, whom);
    }
    const textContent = whom.length ? "Choose why the passage is withheld" : "Choose whom to withhold the passage from";
    Object.assign(part("withhold").querySelector("[role=alert]"), { textContent, hidden: false });
  }

  // A page that is to be confirmed opens large, the original beside the copy.
  #comparePage(question) {
    const dialog = part("compare");
    part("compare-heading").textContent = `${question.file}, page ${question.page}`;
    part("compare-pages").replaceChildren(makePictures(question));
    dialog.returnValue = "";
    dialog.onclose = () => dialog.returnValue === "confirm" && question === this.current && this.#answer(question, this.#choices.page.answers[0][0]);
    dialog.showModal();
    dialog.scrollTop = 0;
  }

  // The questions beside the document, each leading to its card. A list is filled when it is opened.
  #list() {
    const groups = [
      ["to answer", this.open],
      ["answered here", this.counted.filter((one) => !one.open)],
      ["answered for the same words elsewhere", this.all.filter((one) => !one.counts && !one.open)],
    ];
    const drawLine = (one) => {
      const words = [shortened(one.readings[0]?.[1][0][1] ?? one.file), !one.open && this.#inWords(one, one.given[0].reason), !one.open && one.given[0].from];
      return el("button", { type: "button", onclick: () => this.#page.goTo(one) }, el("span", {}, el("b", {}, one.title), el("small", {}, words.filter(Boolean).join(" · "))));
    };
    const drawGroup = ([name, questions]) => {
      const lines = el("div", { class: "workbench-list" });
      const summary = el("summary", { class: "govuk-details__summary", "data-key": name }, el("span", { class: "govuk-details__summary-text" }, `${counted(questions.length, "question")} ${name}`));
      return el("details", { class: "govuk-details", ontoggle: () => lines.replaceChildren(...questions.map(drawLine)) }, summary, lines);
    };
    refill(byId("listed"), groups.filter(([, questions]) => questions.length).map(drawGroup));
  }
}
