// The workbench's state: the view, the thing that is chosen, and what the officer is told.

import { described, STATES } from "./actions.js";
import { Changes } from "./changes.js";
import { Differences } from "./differences.js";
import { counted, el, part, shortened, write } from "./dom.js";
import { Guide } from "./guide.js";
import { PENDING, viewOf } from "./model.js";
import { Paging } from "./paging.js";
import { followList, showCard, showList } from "./panel.js";
import { Places } from "./places.js";
import { Search } from "./search.js";
import { Selecting } from "./selecting.js";
import { Viewer } from "./viewer.js";

export class Bench {
  view = null;
  current = null;
  warnings = 0; // how many there have been
  held = new Map(); // the messages about changes that Lockgate did not save; the document is not sent on while one stands
  #sent = false;
  #stale = false;
  #from = [];
  #listDue = false;
  #follow = false;
  #asked = new Set();

  constructor(root) {
    this.root = root;
    this.viewer = new Viewer(part("pages"));
    this.guide = new Guide(this);
    this.selecting = new Selecting(this);
    this.search = new Search(this);
    this.places = new Places(this);
    this.differences = new Differences(this);
    this.paging = new Paging(this);
    this.#listenTo(new Changes(root.dataset.document, root.dataset.api));
    this.viewer.addEventListener("signed-out", () => this.changes.sync());
    this.viewer.addEventListener("seen", ({ detail: page }) => {
      if (!this.view.may_decide || this.#asked.has(page.sheet)) return;
      if (root.dataset.early === `${page.item}/${page.number}`) delete root.dataset.early;
      this.changes.record({ op: "seen", item: page.item, pages: [page.number] });
      this.#asked.add(page.sheet);
      setTimeout(() => this.#asked.delete(page.sheet), 5000); // should it be refused, not again at every look
    });
  }

  #listenTo(changes) {
    this.changes = changes;
    changes.addEventListener("change", () => this.#update());
    changes.addEventListener("conflict", ({ detail }) => this.#conflict(detail));
    changes.addEventListener("refused", ({ detail }) => this.#tellRefused(detail));
    changes.addEventListener("dropped", ({ detail }) => this.#release(detail));
    changes.addEventListener("notes", ({ detail }) => {
      this.say(""); // "Undone." was said before Lockgate answered
      this.warn(detail.join(" "));
    });
    changes.addEventListener("not-undone", () => this.say("Nothing was undone."));
    changes.addEventListener("withdraws", ({ detail }) => this.#confirmWithdrawal(detail));
    changes.addEventListener("reach", ({ detail }) => this.places.tellReach(detail));
    changes.addEventListener("decided", () => this.differences.refresh());
  }

  /** Shows another document, whose `changes` are loaded, and forgets all about the one before. */
  async open(changes) {
    this.changes.close();
    this.#listenTo(changes);
    [this.current, this.#sent] = [null, false];
    this.#asked.clear();
    this.held.clear();
    this.search.reset();
    this.differences.reset();
    this.selecting.setCovering(this.selecting.covering);
    part("filter").value = "";
    write(part("chosen"), "");
    for (const message of part("alerts").querySelectorAll("[data-passing]")) message.remove();
    this.#update();
    changes.sync();
    await this.#arrive();
  }

  /** Whether a decision can be made at this moment. */
  get deciding() {
    return this.view.may_decide && !this.paging.busy;
  }

  #update() {
    const { saved, overlay, trouble, unsaved, decisions, stored } = this.changes;
    const first = !this.view;
    this.root.dataset.trouble = trouble;
    this.root.dataset.unsaved = unsaved;
    if (trouble === "signed-out") this.root.querySelector("dialog[open]")?.close();
    const kept = stored ? "kept in this browser" : "kept only while this page is open";
    for (const line of this.root.querySelectorAll("[data-kept]")) {
      write(line, decisions ? `${counted(decisions, "decision is", "decisions are")} ${kept}, and will be saved.` : "Nothing is lost.");
    }
    write(part("saved"), this.held.size || (unsaved && trouble) ? "Not saved yet" : unsaved ? "Saving…" : "Saved");
    // A confirmation of what is shown already changes nothing.
    const from = [saved, this.#sent, this.held.size, ...overlay];
    if (!saved || (from.length === this.#from.length && from.every((one, at) => one === this.#from[at]))) return;
    this.#from = from;
    this.view = viewOf(saved, overlay, this.root.dataset.early);
    if (this.#sent) this.view.may_decide = false;
    const wasPending = this.current?.said === PENDING.said;
    if (this.current?.id) this.current = this.#findAgain(this.current) ?? null;
    if (wasPending && this.current && !saved.outcomes_pending) this.#announceCurrent();
    this.#stale = true;
    if (first) this.#arrive({ first }).then(() => (this.root.dataset.ready = ""));
    else queueMicrotask(() => this.#stale && this.draw()); // once, also if the next thing is chosen meanwhile
  }

  // A mark gets its lasting id when it is saved.
  #findAgain(old) {
    const same = (thing) => ["type", "item", "start", "end", "category"].every((name) => thing[name] === old[name]);
    return this.view.things.get(old.id) ?? (old.unsaved && old.type === "mark" ? this.view.ordered.find(same) : null);
  }

  async #arrive({ first = false } = {}) {
    this.draw();
    const { item, page } = this.root.dataset;
    const sheet = this.viewer.sheets.find((one) => one.page.item === item && String(one.page.number) === page) ?? this.viewer.sheets[0];
    if (first) this.root.dispatchEvent(new Event("ready"));
    await this.viewer.goTo(sheet);
    if (this.view.loading) this.changes.sync();
    while (this.view.loading) await new Promise((resolve) => this.changes.addEventListener("change", resolve, { once: true }));
    const linked = this.view.things.get(window.location.hash.slice(1));
    const [, start, end] = window.location.hash.match(/^#at-(\d+)-(\d+)$/)?.map(Number) ?? [];
    const fault = this.view.open.find((thing) => thing.type === "fault");
    if (linked) await this.choose(linked);
    else if (end) await this.places.choose({ item, start, end });
    else if (!this.current && fault) await this.choose(fault);
    else if (!this.current) this.guide.stay();
    this.differences.refresh();
  }

  draw() {
    const { view, changes } = this;
    const { open, pages, unseen } = view;
    this.#stale = false;
    this.viewer.show(view, this.current, this.search.hits);
    showCard(this);
    this.#drawList();
    this.places.draw(view);
    const decided = view.loading ? "Loading" : open.length ? `${open.length} to ${open.every(({ type }) => type === "fault") ? "look at" : "decide"}` : this.held.size ? "Not all saved" : "All decided";
    write(part("progress"), `${decided} · ${pages.length - unseen.length} of ${counted(pages.length, "page")} seen`);
    Object.assign(part("bar"), { max: view.things.size + pages.length, value: view.things.size + pages.length - open.length - unseen.length });
    part("send").classList.toggle("govuk-button--secondary", Boolean(this.guide.left));
    for (const control of this.root.querySelectorAll("[data-deciding]")) control.hidden = !view.may_decide;
    part("undo").setAttribute("aria-disabled", !changes.done.length);
    part("redo").setAttribute("aria-disabled", !changes.undone.length);
  }

  // After the page and the card have been painted: the list may be long.
  #drawList() {
    if (this.#listDue) return;
    this.#listDue = true;
    const draw = () => {
      showList(this);
      if (this.#follow) followList();
      this.#listDue = this.#follow = false;
    };
    requestAnimationFrame(() => requestAnimationFrame(draw));
  }

  /** Makes a thing the current one, or nothing, and brings it onto the screen. */
  async choose(thing, { reveal = true } = {}) {
    this.current = thing;
    this.#follow = true;
    this.draw();
    if (!thing) return;
    if (reveal && !thing.whole) {
      await this.viewer.reveal(thing);
      showCard(this); // its words may have come only with its page
    }
    if (this.current) this.#announceCurrent();
  }

  #announceCurrent() {
    const thing = this.current;
    const { title, state, facts } = described(this, thing);
    write(part("chosen"), `${shortened(title, 200)}. ${state}. ${thing.said ?? ""} ${thing.type === "mark" ? `${facts[0]} ${this.#around(thing)}` : thing.type === "fault" ? facts.join(" ") : ""}`);
  }

  #around({ item, start, end }) {
    return `In: ${this.textOf({ item, start: start - 50, end: end + 50 })}`;
  }

  /** The words of a range, as far as their pages are loaded. */
  textOf({ item, start, end, value }) {
    return this.viewer.textOf({ item, start, end }) || value?.text || "";
  }

  /** Does what a key stands for with the current thing; false if it stands for nothing. */
  act(key) {
    if (!this.current) return false;
    const { actions, also } = described(this, this.current);
    const action = actions.find((one) => one[0] === key) ?? actions.find((one) => one[0] === also?.[key]);
    action?.[2]();
    return Boolean(action);
  }

  perform(said, ...changes) {
    if (!this.deciding) return;
    this.changes.perform(...changes);
    this.say(said);
  }

  /** Performs a change that makes a mark or a box, and chooses that. */
  create(said, change, { reveal = false } = {}) {
    if (!this.deciding) return;
    const key = this.changes.perform(change);
    this.choose(this.view.things.get(key) ?? null, { reveal });
    this.say(said);
  }

  /** Performs a change, and goes on to what waits on this screen. Who corrects a decision stays with it. */
  decide(said, change) {
    const decided = this.current;
    this.perform(said, change);
    if (decided?.state === "open" || !this.current) this.guide.stay(decided);
  }

  /** Undoes or redoes, and shows where. */
  reverse(which) {
    if (!this.view.may_decide && this.changes.done.length + this.changes.undone.length) {
      return this.say("This document is not open, so nothing is undone. If it was sent on, ask the second reader to send it back.");
    }
    const step = this.deciding && this.changes[which]();
    this.say(step ? { undo: "Undone.", redo: "Done again." }[which] : `There is nothing to ${which}.`);
    if (!step) return;
    const ids = step.flatMap(({ marks = [], spots = [] }) => [...(Array.isArray(marks) ? marks : Object.keys(marks)), ...spots]);
    const things = ids.map((id) => this.view.things.get(id)).filter(Boolean);
    if (things.length) this.choose(things.find((thing) => !this.viewer.side(thing)) ?? things[0]);
  }

  say(text) {
    part("said").textContent = text;
  }

  /** A message that stays until it is closed. */
  warn(text, ...more) {
    const close = () => {
      message.remove();
      part("pages").focus();
    };
    const message = el("p", { class: "workbench-alert", "data-passing": true }, `${text} `, more, el("button", { type: "button", onclick: close }, "Close"));
    part("alerts").append(message);
    this.warnings += 1;
    return message;
  }

  // `answers` are the message's buttons, each as [words, what to do]. Every one of them must release it.
  #hold(about, text, answers) {
    const drawButton = ([words, run]) => {
      const onclick = () => {
        if (this.paging.busy) return;
        part("pages").focus();
        run();
      };
      return el("button", { type: "button", onclick }, words);
    };
    const message = el("p", { class: "workbench-alert", "data-passing": true }, `${text} `, answers.map(drawButton));
    part("alerts").append(message);
    this.held.set(about, message);
    this.#update();
  }

  #release(about) {
    this.held.get(about)?.remove();
    this.held.delete(about);
    this.#update();
  }

  /** Brings her to the first message about a change that is not saved. */
  goToHeld() {
    const [message] = this.held.values();
    message.tabIndex = -1;
    message.focus(); // not its button, which the next Enter would press unread
  }

  #tellRefused(reasons) {
    const text = `${counted(reasons.length, "change was", "changes were")} not saved. ${reasons[0]}`;
    this.#hold(reasons, text, [["Close", () => this.#release(reasons)]]);
  }

  #confirmWithdrawal({ entry, error: { message, facts } }) {
    const { change } = entry;
    const isLabel = change.op === "label";
    const agree = () => {
      this.perform(isLabel ? `The label is now ${change.label}.` : "Saved. The copies are withdrawn.", { ...change, shown_copies: facts.shown_copies });
      this.changes.drop(entry);
    };
    const cancel = () => {
      this.changes.drop(entry);
      this.say("Nothing was changed.");
    };
    this.say(isLabel ? "The label is not changed yet." : "This is not hidden yet.");
    this.#hold(entry, `${isLabel ? "Not changed yet." : "Not hidden yet."} ${message}`, [
      [isLabel ? "Withdraw and change the label" : "Withdraw them and hide it", agree],
      ["Cancel this change", cancel],
    ]);
    if (!isLabel) this.held.get(entry).querySelector("button").focus(); // whoever goes on by keys must not miss it
  }

  #conflict(ids) {
    const { things } = viewOf(this.changes.saved, []);
    const mark = ids.map((id) => things.get(id)).find(Boolean);
    if (!mark) return this.warn(`A colleague decided differently in ${counted(ids.length, "place")} of other documents. Their decision stands.`);
    const first = `“${shortened(mark.value?.text ?? described(this, mark).title, 40)}”: ${STATES[mark.state].toLowerCase()}`;
    const rest = ids.length > 1 ? `, and ${ids.length - 1} more` : "";
    const onclick = () => this.guide.step(1, this.view.ordered.filter((thing) => ids.includes(thing.id)));
    const isNewDoubt = mark.state === "open" && mark.candidates;
    const why = isNewDoubt ? "This name now fits more than one person, so say who is meant." : "A colleague decided differently, and their decision stands.";
    this.warn(`${why} ${first}${rest}.`, el("button", { type: "button", onclick }, "Show"));
  }

  /** Goes on. A place that was to be looked at has been, once the officer goes on from it. */
  next() {
    if (this.paging.busy || this.viewer.element.hasAttribute("aria-busy")) return;
    this.visit(this.current);
    this.guide.next();
  }

  visit(thing) {
    if (thing?.state === "unvisited" && this.deciding) this.changes.record({ op: "visit", faults: [thing.id] });
  }

  // The focus stays where it is: no key that goes on may come to send.
  finished() {
    this.choose(null);
    if (this.held.size) return this.goToHeld();
    this.say(this.view.may_decide ? "Nothing is left to check. Press O to send it to the second reader." : "");
  }

  /** After the document was sent on. */
  close() {
    [this.#sent, this.current] = [true, null];
    this.#update();
  }
}
