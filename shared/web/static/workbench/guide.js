// Leads the officer through what is left, in the order of the document: each screen that nobody has
// seen, and on it whatever waits for a decision. From the end it goes round to the beginning.

import { counted } from "./dom.js";
import { inOrder } from "./model.js";

export class Guide {
  #busy = false;

  constructor(bench) {
    this.bench = bench;
    this.viewer = bench.viewer;
  }

  /** What is left, in words; empty when the document can be sent on. */
  get left() {
    const { open, unseen } = this.bench.view;
    const faults = open.filter((thing) => thing.type === "fault").length;
    const { size: held } = this.bench.held;
    const parts = [held && `${counted(held, "message")} about a change that is not saved`, faults && `${counted(faults, "place")} to look at`, open.length > faults && `${open.length - faults} to decide`, unseen.length && `${counted(unseen.length, "page")} to see`];
    return new Intl.ListFormat("en-GB").format(parts.filter(Boolean));
  }

  /** Chooses what waits on this screen, if anything does. The page does not move: it may not be read yet. */
  stay(after = null) {
    const here = this.bench.view.open.filter((thing) => this.viewer.sheets[thing.sheet].shown && !this.viewer.side(thing));
    this.bench.choose(here.find((thing) => after?.id && inOrder(thing, after) > 0) ?? here[0] ?? null, { reveal: false });
  }

  async next() {
    if (this.#busy || this.bench.view.loading) return;
    this.#busy = true;
    this.viewer.element.setAttribute("aria-busy", "true");
    try {
      await this.#next();
    } finally {
      this.#busy = false;
      this.viewer.element.removeAttribute("aria-busy");
    }
  }

  async #next() {
    const { bench, viewer } = this;
    const from = bench.current?.id && !viewer.side(bench.current) ? bench.current : null;
    const ahead = (thing) => (from ? inOrder(thing, from) > 0 : thing.sheet >= viewer.top.page.sheet && viewer.side(thing) >= 0);
    let thing = bench.view.open.find(ahead);
    if (thing && !viewer.side(thing)) return bench.choose(thing);
    await viewer.settled();
    thing = bench.view.open.find(ahead);
    let unseen = this.#unseen(viewer.top.page.sheet);
    if (!thing && !unseen) [thing, unseen] = [bench.view.open[0], this.#unseen(0)];
    if (!thing && !unseen) return bench.finished();
    if (thing && (!unseen || this.#before(thing, unseen))) return bench.choose(thing);
    bench.choose(null);
    await viewer.goTo(unseen.sheet, unseen.share);
    await viewer.settled();
    bench.say(`${unseen.sheet.name}${unseen.share ? ", further down" : ""}. ${this.left || "Nothing is left to check"}.`);
    if (!bench.current) this.stay();
  }

  #unseen(first) {
    const page = this.bench.view.unseen.find((one) => one.sheet >= first);
    const sheet = page && this.viewer.sheets[page.sheet];
    return sheet && { sheet, share: this.viewer.firstUnseen(sheet) ?? 0 };
  }

  #before(thing, { sheet, share }) {
    if (thing.sheet !== sheet.page.sheet) return thing.sheet < sheet.page.sheet;
    if (thing.type === "fault" && !thing.end) return true; // what to look for comes before the page
    const page = sheet.element.getBoundingClientRect();
    return this.viewer.elementOf(thing)?.getBoundingClientRect().bottom < page.top + share * page.height;
  }

  /** The next or the previous thing, decided or not. */
  step(by, things = this.bench.view.ordered) {
    const { current } = this.bench;
    const beyond = (thing) => (current?.id ? inOrder(thing, current) * by > 0 : this.viewer.side(thing) * by >= 0);
    const inTurn = by > 0 ? things : [...things].reverse();
    if (things.length) this.bench.choose(inTurn.find(beyond) ?? inTurn[0]);
  }
}
