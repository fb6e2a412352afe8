// Words that are hidden in this document and readable in a near copy of it, or the other way round.
// They are asked for once a decision is saved, so that no decision waits for them.

import { call, isFailure } from "./api.js";
import { askKeeping } from "./dialogs.js";

export class Differences {
  list = []; // the newest first
  #copies = true; // whether the document may have any
  #due = false;
  #busy = false;

  constructor(bench) {
    this.bench = bench;
  }

  reset() {
    [this.list, this.#copies] = [[], true];
  }

  /** Asks Lockgate, and fails as a call does. */
  async load() {
    const { changes } = this.bench;
    const { data } = await call("/differences");
    if (changes !== this.bench.changes) return;
    const known = new Map(this.list.map((one, at) => [one.id, at]));
    this.#copies = data.copies > 0;
    this.list = data.differences.sort((a, b) => (known.get(a.id) ?? -1) - (known.get(b.id) ?? -1));
    this.bench.draw();
  }

  /** Asks in the background, one call at a time. If that fails, sending on asks again. */
  async refresh() {
    this.#due = true;
    if (this.#busy) return;
    this.#busy = true;
    try {
      while (this.#due && this.#copies) {
        this.#due = false;
        await this.load();
      }
    } catch (error) {
      if (!isFailure(error)) throw error;
    } finally {
      this.#busy = false;
    }
  }

  /** `{facts, actions}` of the one at what is chosen, or else of the newest; null if there is none. */
  describe() {
    const { current, view } = this.bench;
    const one = this.list.find(({ item, start, end }) => item === current?.item && start < current.end && current.start < end) ?? this.list[0];
    if (!one || !view.may_decide) return null;
    const decide = (state, said) => {
      this.list = this.list.filter((other) => other.id !== one.id);
      this.bench.perform(said, { op: "alike", difference: one.id, state });
      this.bench.draw();
    };
    const keep = async () => (one.registered && !(await askKeeping(one.words)) ? this.bench.say("Not kept.") : decide("rejected", "Kept in both."));
    const reopens = one.sent_on && (one.hidden_here || one.may_keep) && "That document was sent on: changing it opens it again.";
    return {
      facts: [one.said, reopens, this.list.length > 1 && `${this.list.length - 1} more after this.`].filter(Boolean),
      actions: [["d", "Redact in both", () => decide("accepted", "Redacted in both.")], one.may_keep && ["D", "Keep in both", keep]].filter(Boolean),
    };
  }

  /** Does what a key stands for; false if it stands for nothing. */
  act(key) {
    const action = this.describe()?.actions.find((one) => one[0] === key);
    action?.[2]();
    return Boolean(action);
  }
}
