// The workbench's viewer without its changes: one file, marked as one recipient will read it.

import { connectControls } from "./controls.js";
import { part, shortened, write } from "./dom.js";
import { Guide } from "./guide.js";
import { inOrder } from "./model.js";
import { Search } from "./search.js";
import { Viewer } from "./viewer.js";

const SCREEN = 0.9; // the share of a screen by which Next goes on
const SAID = { box: "This is covered.", spot: "This was left to be seen." };

const findSheet = (pages, { start }) => Math.max(0, pages.findIndex((page) => page.start <= start && start < page.end));

// From what web/pages/sides.py describes, and the places that questions are about.
function buildView({ item, ...file }, questions) {
  const pages = file.pages.map(([start, end, width, height], sheet) => ({ item, start, end, width, height, sheet, number: sheet + 1, seen: true, handwritten: file.handwritten.includes(sheet + 1) }));
  const area = (type, state) => ([page, x0, y0, x1, y1, label]) => ({ type, state, sheet: page - 1, start: pages[page - 1].start, x0, y0, x1, y1, label });
  const mark = ([page, start, end, written, differs]) => ({
    type: written?.startsWith("[Withheld") ? "passage" : "mark",
    state: written === null ? "rejected" : "accepted",
    label: written?.replace(/^\[|\]$/g, ""),
    sheet: page - 1, start, end, written, differs,
  });
  const ordered = [
    ...file.marks.map(mark),
    ...file.boxes.map(area("box")),
    ...file.spots.map(area("spot", "left")),
    ...[...file.unread, ...file.handwritten].map((page) => ({ type: "check", id: `${item}/${page}`, sheet: page - 1, start: Infinity, state: file.checked.includes(page) ? "checked" : "open" })),
    ...questions.filter((place) => place.item === item).map((place) => ({ ...place, type: "question", sheet: findSheet(pages, place) })),
  ].map((thing, at) => ({ id: `${at}`, item, ...thing })).sort(inOrder);
  return { item, items: [item], pages, ordered, things: new Map(ordered.map((thing) => [thing.id, thing])) };
}

export class ReadOnlyBench {
  view = null;
  current = null;
  #copy;
  #openFile;

  /** `openFile` is asked to show another file of the document, by its id. */
  constructor(openFile) {
    this.#openFile = openFile;
    this.viewer = new Viewer(part("pages"));
    this.guide = new Guide(this);
    this.search = new Search(this);
    this.keys = connectControls(this);
    this.viewer.addEventListener("signed-out", () => this.say("You were signed out. Sign in again in another tab, then carry on here."));
    part("pages").addEventListener("click", ({ target }) => {
      this.choose(this.view.things.get(target.closest("[data-thing]:not([data-inside])")?.dataset.thing), { reveal: false });
    });
  }

  /** `copy` is the address of the first page of the recipient's copy, if that is made of pictures. */
  show(file, questions, copy) {
    if (file.item !== this.view?.item) part("pages").scrollTop = 0;
    [this.view, this.#copy] = [buildView(file, questions), copy];
    this.choose(null);
  }

  draw() {
    const copy = part("pages").hasAttribute("data-result") ? this.#copy : undefined;
    for (const page of this.view.pages) page.copy = copy?.replace("/1.png", `/${page.number}.png`);
    this.viewer.show(this.view, this.current, this.search.hits);
  }

  /** Goes to a thing, or to any `{item, start, end}` of the document, and says what becomes of it. */
  async choose(thing, { reveal = true } = {}) {
    if (thing && thing.item !== this.view.item) await this.#openFile(thing.item);
    if (thing?.item !== this.view.item) thing = null;
    if (thing && !thing.id) thing = { ...thing, type: "words", sheet: findSheet(this.view.pages, thing) };
    this.current = thing;
    this.draw();
    if (thing && reveal) await this.viewer.reveal(thing);
    if (thing === this.current) this.say(thing ? this.#describe(thing) : "");
  }

  #describe(thing) {
    if (!thing.end) return SAID[thing.type] ?? "";
    const words = `“${shortened(this.viewer.textOf(thing), 60)}”`;
    if (thing.state === "accepted") return `${words} becomes ${thing.written || "nothing"}.`;
    return `${words} ${thing.state ? "is kept" : `is on page ${thing.sheet + 1}`}.`;
  }

  /** Goes on by a screen; false at the end of the file. */
  scrollOn() {
    const { element } = this.viewer;
    const before = element.scrollTop;
    element.scrollTop += SCREEN * element.clientHeight;
    return element.scrollTop > before;
  }

  say(text) {
    write(part("said"), text);
  }
}
