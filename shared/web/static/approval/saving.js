// Saves the second reader's answers and pages in the background, in order, until the server has them.

import { call, Refused, SignedOut, Unreachable } from "../workbench/api.js";

const RETRY = 4000;
const root = document.getElementById("workbench");

/** Shows the alert of this name, "unreachable" or "signed-out"; without a name, neither. */
export function showTrouble(name = "") {
  root.dataset.trouble = name;
}

export class Saver {
  answers = [];
  pages = [];
  #running = null;
  #timer;
  #refused;

  /** `refused` is told why the server did not take what was sent. */
  constructor(refused) {
    this.#refused = refused;
    for (const type of ["online", "focus"]) window.addEventListener(type, () => root.dataset.trouble && this.retry());
    window.addEventListener("beforeunload", (event) => this.answers.length && event.preventDefault());
  }

  get waits() {
    return this.answers.length + this.pages.length > 0;
  }

  /** Whether everything is saved, once that has been tried. */
  async flush() {
    if (!this.waits) return true;
    this.#running ??= this.#send().finally(() => (this.#running = null));
    return this.#running;
  }

  /** Tries again; with nothing to save, only asks whether the trouble is over. */
  retry() {
    return this.waits ? this.flush() : this.#attempt(() => call("/workbench?marks=false"));
  }

  async #send() {
    while (this.waits) {
      const body = { seen: document.querySelector('#approval [name="seen"]').value, answers: [...this.answers], pages: [...this.pages] };
      if (!(await this.#attempt(() => call("/second-reading", { body })))) return false;
      this.answers.splice(0, body.answers.length);
      this.pages.splice(0, body.pages.length);
    }
    return true;
  }

  async #attempt(send) {
    clearTimeout(this.#timer);
    try {
      await send();
      showTrouble();
      return true;
    } catch (error) {
      if (error instanceof Refused) {
        [this.answers, this.pages] = [[], []];
        showTrouble();
        setTimeout(this.#refused, 0, error.message); // after whoever waits for this has given up
      } else if (error instanceof SignedOut || error instanceof Unreachable) {
        showTrouble(error instanceof SignedOut ? "signed-out" : "unreachable");
        this.#timer = setTimeout(() => this.retry(), RETRY);
      } else throw error;
      return false;
    }
  }
}
