// The changes that Lockgate has not confirmed yet, and undo and redo.
//
// A change waits in localStorage, under its person and document, until it is answered; its key makes
// sending it twice harmless. It holds ids, offsets and labels, never words of the document.

import { call, isFailure, person, Refused, SignedOut, Unreachable } from "./api.js";

const BATCH = 50;
const RETRY = 3000;
const POLL = 5000;
const IDLE = 15; // times as long as the last whole answer took, before colleagues' changes are asked for again

export const newKey = () => Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) => byte.toString(16).padStart(2, "0")).join("");

const LOOKS = ["seen", "visit"]; // the changes that are no decisions
// Lockgate has told the outcome of such a change beforehand, and laying it over twice does no harm.
const isForeseen = ({ op, everywhere, scope }) => LOOKS.includes(op) || (op === "decide" && !everywhere && scope !== "case");
const wouldWithdraw = ({ error }) => Boolean(error?.code?.endsWith("-withdraws"));
const looksOf = (entry) => entry.looks ?? entry.change;
const opposite = (change) => (change.op === "undone" ? change.change : { op: "undone", change });

/** Events: "change" (`saved`, `overlay` or `trouble` is new), "conflict" (detail: mark ids), "refused" (detail: why),
 * "reach" (detail: where in the case a new secret was found), "withdraws" (detail: {entry, error}),
 * "dropped" (detail: the entry of such a change, which waits no longer),
 * "notes" (detail: what an Undo left, and who must act), "not-undone" (an Undo was refused),
 * "decided" (Lockgate has answered a decision). */
export class Changes extends EventTarget {
  saved = null; // the workbench as Lockgate last gave it
  trouble = ""; // "unreachable" or "signed-out"
  stored = true; // whether what waits would survive this page
  done = [];
  undone = [];
  #queue = []; // {change, at, tried, cancelled, looks: what an undo stands for}; once answered, also {undo}
  #asked = new Set(); // entries that wait for her to agree to the closing of copies; they stay stored, so a reload asks again
  #applied = []; // confirmed, and not yet in `saved`
  #prefix;
  #base;
  #closed = false;
  #tag;
  #busy = false;
  #awaitsOutcomes = false;
  #outdated; // a `saved` that stays until a newer one comes with its outcomes
  #timer;
  #at = 0;
  #interval = POLL;

  constructor(documentId, base) {
    super();
    this.#base = base;
    this.#prefix = `lockgate-changes:${person}:${documentId}:`;
    this.#storage((storage) => {
      const keys = Object.keys(storage).filter((key) => key.startsWith(this.#prefix));
      this.#queue = keys.map((key) => ({ ...JSON.parse(storage[key]), tried: true })).sort((a, b) => a.at - b.at);
    });
  }

  /** What is to be laid over `saved`. */
  get overlay() {
    return [...this.#applied, ...this.#queue.map((entry) => (entry.cancelled ? opposite(looksOf(entry)) : looksOf(entry)))];
  }

  /** How many decisions are not saved. */
  get decisions() {
    return this.#queue.filter((entry) => !LOOKS.includes(entry.change.op)).length + this.#asked.size;
  }

  get unsaved() {
    return this.#queue.length;
  }

  /** One step that can be undone. Answers the key of its first change. */
  perform(...changes) {
    this.done.push(changes.map((change) => this.#add(change)));
    this.undone = [];
    this.#changed();
    return this.done.at(-1)[0].change.key;
  }

  /** A change that is no decision. */
  record(change) {
    this.#add(change);
    this.#changed();
  }

  /** Forgets a change that she was asked about. */
  drop(entry) {
    this.#asked.delete(entry);
    this.#remove(entry);
    this.#tell("dropped", entry);
  }

  undo() {
    return this.#reverse(this.done, this.undone);
  }

  redo() {
    return this.#reverse(this.undone, this.done);
  }

  /** Sends what waits, or else asks what colleagues did; goes on by itself until the sign-in ends. */
  async sync() {
    if (this.#busy || this.#closed) return;
    this.#busy = true;
    clearTimeout(this.#timer);
    const before = [this.saved, this.trouble, this.unsaved];
    try {
      if (this.#queue.length) await this.#send();
      else if (!document.hidden || !this.saved || this.trouble) await this.load({ isIdle: true });
      this.trouble = "";
    } catch (error) {
      if (error instanceof Unreachable) this.trouble = "unreachable";
      else if (error instanceof SignedOut || error instanceof Refused) this.trouble = "signed-out";
      else throw error;
    } finally {
      this.#busy = false;
    }
    if ([this.saved, this.trouble, this.unsaved].some((now, at) => now !== before[at])) this.#tell("change");
    if (this.trouble === "signed-out") return;
    if (!this.trouble) this.#loadOutcomes();
    const due = this.#queue.length || !this.saved;
    this.#timer = setTimeout(() => this.sync(), this.trouble ? RETRY : due ? 0 : this.#interval);
  }

  /** Whether everything is saved, as soon as that is known. */
  async drained() {
    while (this.unsaved && !this.trouble) await new Promise((resolve) => this.addEventListener("change", resolve, { once: true }));
    return !this.unsaved;
  }

  /** Stops asking about a document that is no longer shown. What still waits stays stored. */
  close() {
    this.#closed = true;
  }

  /** Fetches `saved`, and fails as a call does. */
  async load({ isIdle = false } = {}) {
    const began = Date.now();
    // At first without the marks of a long document, so that its first page does not wait for them.
    const { data, tag } = await call(`/workbench?wait_for_outcomes=false&marks=${Boolean(this.saved)}`, { tag: this.#tag, base: this.#base });
    if (data) this.#interval = Math.max(POLL, IDLE * (Date.now() - began));
    // Marks do not turn grey while she does nothing.
    if (isIdle && data?.outcomes_pending && this.saved?.outcomes.length) this.#outdated = this.saved;
    else if (data) [this.saved, this.#tag, this.#applied] = [data, tag, []];
  }

  // It runs beside `sync`, so no decision waits for it. Outcomes come together with their own marks.
  async #loadOutcomes() {
    const [shown, appliedBefore] = [this.saved, this.#applied.length];
    const isDue = shown && (shown.outcomes_pending || shown === this.#outdated);
    const isAboutToChange = () => !this.#queue.every((entry) => isForeseen(entry.change));
    if (!isDue || this.#awaitsOutcomes || this.#closed || isAboutToChange()) return;
    this.#awaitsOutcomes = true;
    let answer;
    try {
      answer = await call("/workbench", { base: this.#base });
    } catch (error) {
      if (isFailure(error)) return; // The next `sync` tells of any trouble, and asks again.
      throw error;
    } finally {
      this.#awaitsOutcomes = false;
    }
    if (this.saved !== shown || isAboutToChange()) return this.#loadOutcomes(); // It came too late.
    this.#applied = this.#applied.slice(appliedBefore); // What was confirmed meanwhile may be missing from it.
    [this.saved, this.#tag] = [answer.data, this.#applied.length ? undefined : answer.tag];
    this.#tell("change");
  }

  async #send() {
    // What may have arrived is settled first, so that its undoing comes before anything later.
    const tried = this.#queue.filter((entry) => entry.tried);
    const batch = (tried.length ? tried : this.#queue).slice(0, BATCH);
    for (const entry of batch) entry.tried = true;
    let results;
    try {
      results = await this.#post(batch.map((entry) => entry.change));
    } catch (error) {
      if (!(error instanceof Refused)) throw error;
      results = batch.map(() => ({ error, undo: [], conflicts: [] }));
    }
    batch.forEach((entry, at) => this.#settle(entry, results[at]));
    // An Undo's notes say why its marks were left, which need not be a colleague.
    const isUndo = (at) => batch[at].change.op === "undo";
    const conflicts = results.flatMap((result, at) => (isUndo(at) ? [] : result.conflicts));
    const notes = results.flatMap((result) => result.notes ?? []);
    batch.forEach((entry, at) => this.#asked.has(entry) && this.#tell("withdraws", { entry, error: results[at].error }));
    const refusals = results.filter((result, at) => result.error && !wouldWithdraw(result) && !LOOKS.includes(batch[at].change.op));
    if (batch.some((entry) => !LOOKS.includes(entry.change.op))) this.#tell("decided");
    for (const { reach } of results) if (reach) this.#tell("reach", reach);
    if (notes.length) this.#tell("notes", [...new Set(notes.map((note) => note.message))]);
    if (results.some((result, at) => isUndo(at) && result.error)) this.#tell("not-undone");
    if (conflicts.length) this.#tell("conflict", conflicts);
    if (refusals.length) this.#tell("refused", refusals.map((result) => result.error.message));
  }

  // The whole workbench of a long document is large: it is not asked for where the outcome is known.
  async #post(changes) {
    const known = changes.every(isForeseen);
    const { data } = await call("/changes", { body: { changes, workbench: !known, wait_for_outcomes: false }, base: this.#base });
    this.#tag = undefined;
    if (data.workbench) [this.saved, this.#applied] = [data.workbench, []];
    else if (data.results.some((result) => result.error || result.conflicts.length || result.notes)) await this.load();
    else this.#applied.push(...changes);
    return data.results;
  }

  #settle(entry, result) {
    entry.undo = result.undo;
    if (entry.cancelled) {
      const first = this.#queue[0].at - entry.undo.length;
      entry.undo.forEach((change, count) => this.#add(change, opposite(looksOf(entry)), first + count));
    }
    this.#remove(entry);
    if (wouldWithdraw(result) && !entry.cancelled) {
      this.#asked.add(entry);
      this.#keep(entry);
    }
  }

  // A step holds entries, and in place of one that was taken back while it waited, {again: that entry}.
  #reverse(from, to) {
    const step = from.pop();
    if (!step) return null;
    to.push(
      [...step].reverse().flatMap((entry) => {
        if (entry.again) return this.#add(entry.again.change, entry.again.looks);
        if (this.#asked.has(entry)) {
          this.drop(entry);
          return { again: entry };
        }
        if (entry.undo) return entry.undo.map((change) => this.#add(change, opposite(looksOf(entry))));
        entry.cancelled = true;
        if (entry.tried) this.#keep(entry);
        else this.#remove(entry);
        return { again: entry };
      }),
    );
    this.#changed();
    return step.map((entry) => looksOf(entry.again ?? entry)).map((change) => change.change ?? change);
  }

  #add(change, looks, at = (this.#at = Math.max(Date.now(), this.#at + 1))) {
    const entry = { change: { ...change, key: newKey() }, looks, at };
    this.#queue.push(entry);
    this.#queue.sort((a, b) => a.at - b.at);
    this.#keep(entry);
    return entry;
  }

  #keep(entry) {
    this.#storage((storage) => storage.setItem(this.#prefix + entry.change.key, JSON.stringify(entry)));
  }

  #remove(entry) {
    this.#queue = this.#queue.filter((one) => one !== entry);
    this.#storage((storage) => storage.removeItem(this.#prefix + entry.change.key));
  }

  #storage(use) {
    try {
      use(window.localStorage);
    } catch (_) {
      this.stored = false; // full or forbidden: the page says that it must stay open
    }
  }

  #changed() {
    this.#tell("change");
    if (!this.trouble) this.sync();
  }

  #tell(type, detail) {
    if (!this.#closed) this.dispatchEvent(new CustomEvent(type, { detail }));
  }
}
