// Lists of places: the hits of a search in the case, to tick and take out, or those of a secret, to go through.

import { call, Refused, SignedOut, Unreachable } from "./api.js";
import { newKey } from "./changes.js";
import { counted, el, part, write } from "./dom.js";
import { checkSearch } from "./search.js";

export class Places {
  #places = [];
  #notice = null;
  #shownCopies = ""; // those that she was told taking out in the whole case withdraws

  constructor(bench) {
    this.bench = bench;
    part("case").addEventListener("click", () => this.#search(part("words").value.trim()));
    part("doubts").querySelector("button").addEventListener("click", () => this.#open("Places that may give away something withheld", "/places", {}));
    part("places-all").addEventListener("click", () => part("places-list").querySelectorAll("input").forEach((box) => (box.checked = true)));
    part("places-take").addEventListener("click", () => this.#takeOut(false));
    part("places-list").addEventListener("keydown", (event) => {
      if (event.key !== "Enter" || !event.target.matches("input")) return;
      event.preventDefault();
      this.#takeOut(false);
    });
    part("places-everywhere").addEventListener("click", () => this.#takeOut(true));
  }

  draw({ doubts }) {
    part("doubts").hidden = !doubts;
    write(part("doubts").firstElementChild, `${counted(doubts, "place")} here may give away something that is withheld.`);
  }

  /** Chooses the mark or passage at a place of this document, or else selects its words. */
  choose({ item, start, end }) {
    const { ordered, pages } = this.bench.view;
    const thing = ordered.find((one) => ["mark", "passage"].includes(one.type) && one.added_by !== "sender" && one.item === item && one.start <= start && end <= one.end);
    const page = pages.find((one) => one.item === item && one.start <= start && start < one.end);
    return page && this.bench.choose(thing ?? { type: "words", item, start, end, page: page.number, sheet: page.sheet, anchor: start, head: start, from: [start, end] });
  }

  /** Says how far in the case a new secret was found. */
  tellReach({ secrets, said }) {
    this.#notice?.remove();
    const onclick = () => this.#open("Places in this case", "/places", { secrets });
    this.#notice = this.bench.warn(said, el("button", { type: "button", onclick }, "Go through them"));
    this.#notice.classList.add("workbench-alert--notice");
  }

  #search(words) {
    const fault = words ? checkSearch(words) : "Enter the words to find";
    if (!fault) return this.#open(`“${words}” in this case`, "/case-search", { words });
    write(part("found"), fault);
    part("words").focus();
  }

  async #open(heading, path, body) {
    this.#shownCopies = "";
    write(part("places-heading"), heading);
    write(part("places-status"), "Searching…");
    part("places-list").replaceChildren();
    part("places-actions").hidden = true;
    part("places").showModal();
    const found = await this.#ask(path, body);
    if (!found) return;
    const ticks = Boolean(body.words) && this.bench.view.may_decide;
    const places = (this.#places = found.places);
    const documents = counted(new Set(places.map((one) => one.document)).size, "document");
    write(part("places-status"), places.length ? `${found.more ? "The first " : ""}${counted(places.length, "place")} in ${documents}.` : "Nothing was found.");
    part("places-list").replaceChildren(
      ...places.flatMap((place, at) => {
        const name = place.item !== places[at - 1]?.item && el("h3", { class: "govuk-heading-s" }, place.name, ticks && !place.open && " (with the second reader or approved: only “Redact everywhere” changes it)");
        return [name, this.#row(place, at, ticks)].filter(Boolean);
      }),
    );
    part("places-actions").hidden = !ticks || !places.some((one) => one.open);
  }

  #row(place, at, ticks) {
    const id = `workbench-place-${at}`;
    const box = ticks && place.open && !place.taken_out && el("input", { type: "checkbox", id, value: at });
    const words = el(box ? "label" : "span", { for: box && id, id: `${id}-words` }, "…" + place.before, el("mark", {}, place.words), place.after + "…");
    const onclick = (event) => {
      if (place.document !== this.bench.root.dataset.document || !place.end) return;
      event.preventDefault();
      part("places").close();
      part("pages").focus({ preventScroll: true });
      this.choose(place);
    };
    const href = `${place.document}?item=${place.item}${place.end ? `#at-${place.start}-${place.end}` : ""}`;
    const link = el("a", { class: "govuk-link", href, onclick, "aria-describedby": words.id }, "Show");
    return el("div", { class: "workbench-place" }, box, words, place.state && el("span", { class: "workbench-state" }, place.state), link);
  }

  async #takeOut(everywhere) {
    const here = this.bench.root.dataset.document;
    const ticked = [...part("places-list").querySelectorAll(":checked")].map((box) => this.#places[box.value]);
    const open = this.#places.filter((one) => one.open);
    const chosen = everywhere ? [open.find((one) => one.document === here) ?? open[0]] : ticked;
    if (!chosen.length) return write(part("places-status"), "Tick the places to redact.");
    const changesIn = (id) => chosen.filter((one) => one.document === id).map(({ item, start, end }) => ({ op: "select", item, start, end, everywhere, ask_first: everywhere, shown_copies: this.#shownCopies }));
    for (const id of new Set(chosen.map((one) => one.document).filter((one) => one !== here))) {
      const changes = changesIn(id).map((change) => ({ ...change, key: newKey() }));
      const done = await this.#ask(`/../${id}/changes`, { changes, workbench: false });
      const refused = done?.results.find((result) => result.error);
      this.#shownCopies = refused?.error.facts?.shown_copies ?? "";
      if (refused) write(part("places-status"), this.#shownCopies ? `${refused.error.message} Press the button again to go on.` : `Not all were redacted. ${refused.error.message}`);
      if (!done || refused) return;
      if (done.results[0].reach) this.tellReach(done.results[0].reach);
    }
    part("places").close();
    if (changesIn(here).length) this.bench.changes.perform(...changesIn(here));
    this.bench.say(everywhere ? "Redacted everywhere." : `Redacted: ${counted(chosen.length, "place")}.`);
  }

  async #ask(path, body) {
    try {
      return (await call(path, { body })).data;
    } catch (error) {
      if (![Unreachable, SignedOut, Refused].some((kind) => error instanceof kind)) throw error;
      write(part("places-status"), error instanceof Refused ? error.message : "Lockgate did not answer. Try again.");
      return null;
    }
  }
}
