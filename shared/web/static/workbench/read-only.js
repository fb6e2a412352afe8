// The workbench's viewer without its changes: one file, marked as one recipient will read it.

import { connectControls } from "./controls.js";
import { part, shortened, write } from "./dom.js";
import { Guide } from "./guide.js";
import { inOrder } from "./model.js";
import { Search } from "./search.js";
import { Viewer } from "./viewer.js";

const SCREEN = 0.9; // the share of a screen by which Next goes on
const BAND = 8; // points
const SAID = { box: "This is covered.", spot: "This was left visible." };

const findSheet = (pages, { start }) => Math.max(0, pages.findIndex((page) => page.start <= start && start < page.end));

// A thing for each place of a question. One about a whole page or file is a band at the top of it.
function placeQuestion(question, pages) {
  const whole = question.page || question.file;
  const { start, width, sheet } = pages[Math.max(0, question.page - 1)];
  const places = whole ? [{ sheet, start, end: start + 1, x0: 0, y0: 0, x1: width, y1: BAND }] : question.places.map(([start, end]) => ({ start, end, sheet: findSheet(pages, { start }) }));
  return places.map((place, at) => ({ ...place, type: "question", question, first: !at }));
}

// From what web/second_reading/sides.py describes, the document's questions, and its pages that are `unseen`.
function buildView({ item, ...file }, questions, unseen) {
  const pages = file.pages.map(([start, end, width, height], sheet) => ({
    item, start, end, width, height, sheet, number: sheet + 1, seen: !unseen.has(`${item}:${sheet + 1}`), handwritten: file.handwritten.includes(sheet + 1),
  }));
  const area = (type, look, state) => ([page, x0, y0, x1, y1, label]) => ({ type, look, state, sheet: page - 1, start: pages[page - 1].start, x0, y0, x1, y1, label });
  const mark = ([page, start, end, written, differs, look]) => ({
    type: written?.startsWith("[Withheld") ? "passage" : "mark",
    state: written === null ? "rejected" : "accepted",
    label: written?.replace(/^\[|\]$/g, ""),
    sheet: page - 1, start, end, written, differs, look,
  });
  const ordered = [
    ...file.marks.map(mark),
    ...file.boxes.map(area("box", "hidden")),
    ...file.spots.map(area("spot", "kept", "left")),
    ...[...file.unread, ...file.handwritten].map((page) => ({ type: "check", id: `${item}/${page}`, sheet: page - 1, start: Infinity, state: file.checked.includes(page) ? "checked" : "open" })),
    ...questions.filter((question) => question.item === item).flatMap((question) => placeQuestion(question, pages)),
  ].map((thing, at) => ({ id: `${at}`, item, ...thing })).sort(inOrder);
  return {
    item, items: [item], pages, ordered, things: new Map(ordered.map((thing) => [thing.id, thing])),
    get open() {
      return ordered.filter(({ first, question }) => first && question.open && question.counts);
    },
    get unseen() {
      return pages.filter((page) => !page.seen);
    },
  };
}

class ReadersGuide extends Guide {
  get left() {
    return this.bench.owner.describeLeft();
  }
}

export class ReadOnlyBench {
  view = null;
  current = null;
  #copy;

  /** `owner` shows another file (`openFile`), says what is left (`describeLeft`), and is told what was
   * `chosen`, which page was `seen`, and that Next has `finished` with the file. */
  constructor(owner) {
    this.owner = owner;
    this.viewer = new Viewer(part("pages"));
    this.guide = new ReadersGuide(this);
    this.search = new Search(this);
    this.keys = connectControls(this);
    this.viewer.addEventListener("signed-out", () => this.say("You were signed out. Sign in again in another tab, then carry on here."));
    this.viewer.addEventListener("seen", ({ detail: page }) => {
      page.seen = true;
      this.draw();
      owner.seen(page);
    });
    part("pages").addEventListener("click", ({ target }) => {
      this.choose(this.view.things.get(target.closest("[data-thing]:not([data-inside])")?.dataset.thing), { reveal: false });
    });
  }

  /** `copy` is the address of the first page of the recipient's copy, if that is made of pictures. */
  show(file, questions, unseen, copy) {
    if (file.item !== this.view?.item) part("pages").scrollTop = 0;
    [this.view, this.#copy] = [buildView(file, questions, unseen), copy];
    this.choose(null);
  }

  draw() {
    const copy = part("pages").hasAttribute("data-result") ? this.#copy : undefined;
    for (const thing of this.view.ordered) if (thing.question) thing.state = thing.question.open ? "open" : "answered";
    for (const page of this.view.pages) page.copy = copy?.replace("/1.png", `/${page.number}.png`);
    this.viewer.show(this.view, this.current, this.search.hits);
  }

  /** Goes to a thing, or to any `{item, start, end}` of the document, and says what becomes of it. */
  async choose(thing, { reveal = true } = {}) {
    if (thing && thing.item !== this.view.item) await this.owner.openFile(thing.item);
    if (thing?.item !== this.view.item) thing = null;
    if (thing && !thing.id) thing = { ...thing, type: "words", sheet: findSheet(this.view.pages, thing) };
    this.current = thing;
    this.draw();
    this.owner.chosen(thing);
    if (thing && reveal) await this.viewer.reveal(thing);
    if (thing === this.current) this.say(thing ? this.#describe(thing) : "");
  }

  #describe(thing) {
    if (thing.question) return `The question is about page ${thing.sheet + 1}.`;
    if (!thing.end) return SAID[thing.type] ?? "";
    const words = `“${shortened(this.viewer.textOf(thing), 60)}”`;
    if (thing.state === "accepted") return `${words} becomes ${thing.written || "nothing"}.`;
    return `${words} ${thing.state ? "stays readable" : `is on page ${thing.sheet + 1}`}.`;
  }

  /** The thing at the first place of a question of this file. */
  findQuestion(question) {
    return this.view.ordered.find((thing) => thing.question === question && thing.first);
  }

  finished() {
    return this.owner.finished();
  }

  /** What has stood on the screen no longer counts towards seeing a page. */
  forgetShown() {
    for (const sheet of this.viewer.sheets) sheet.covered = [];
  }

  clearSearch() {
    part("words").value = "";
    part("words").dispatchEvent(new Event("input"));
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
