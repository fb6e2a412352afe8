// Searching the whole document, also the pages that are not loaded. A hit can be taken out like selected words.

import { call, Refused, SignedOut, Unreachable } from "./api.js";
import { part, write } from "./dom.js";

const LONGEST = 100; // characters of a mark that is chosen in place of a hit in it: a longer one would lead away

const LONGEST_SEARCH = 200; // characters, as in SearchSchema

/** What is wrong with the words of a search, or nothing. */
export const checkSearch = (words) => ([...words].length > LONGEST_SEARCH ? `Shorten the search to ${LONGEST_SEARCH} characters or fewer` : "");

export class Search {
  hits = [];
  #words = "";
  #at = -1;
  #more = false;

  constructor(bench) {
    this.bench = bench;
    const field = part("words");
    part("search").addEventListener("submit", (event) => {
      event.preventDefault();
      this.#find(field.value.trim());
    });
    field.addEventListener("input", () => field.value || this.#find(""));
  }

  /** Forgets what was found, for another document. */
  reset() {
    [this.hits, this.#words, part("words").value] = [[], "", ""];
    write(part("found"), "");
  }

  async #find(words) {
    const fault = checkSearch(words);
    if (fault) return write(part("found"), fault);
    if (words && words === this.#words) return this.step(1);
    let hits = [];
    let said = words && "Not found";
    try {
      if (words) ({ hits, more: this.#more } = (await call("/search", { body: { words } })).data);
      this.#words = words;
    } catch (error) {
      if (![Unreachable, SignedOut, Refused].some((kind) => error instanceof kind)) throw error;
      [this.#words, said] = ["", error instanceof Refused ? error.message : "Cannot search just now"];
    }
    const { pages } = this.bench.view;
    this.hits = hits.map((hit) => ({ ...hit, type: "hit", sheet: pages.findIndex((page) => page.item === hit.item && page.number === hit.page) }));
    this.#at = Math.max(0, this.hits.findIndex((hit) => hit.sheet >= this.bench.viewer.top.page.sheet)) - 1;
    write(part("found"), said);
    if (hits.length) this.step(1);
    else this.bench.choose(null);
  }

  /** Goes to the next or the previous hit. The keys then act on it. */
  step(by) {
    if (!this.hits.length) return;
    this.#at = (this.#at + by + this.hits.length) % this.hits.length;
    const hit = this.hits[this.#at];
    const mark = this.bench.view.ordered.find(({ type, item, start, end }) => type === "mark" && item === hit.item && start <= hit.start && hit.end <= end && end - start <= LONGEST);
    write(part("found"), `${this.#at + 1} of ${this.hits.length}${this.#more ? " and more" : ""}`);
    this.bench.choose(mark ?? { ...hit, type: "words", anchor: hit.start, head: hit.start, from: [hit.start, hit.end] });
  }
}
