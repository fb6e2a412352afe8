// Selecting words and drawing boxes, with a pointer or with the arrow keys.
//
// What is being made is the bench's current thing, without an id:
//   {type: "words", item, sheet, start, end, anchor, head, from: the word it began with}
//   {type: "frame", item, page, sheet, x0, y0, x1, y1}
// A finished box that is being dragged shows as a frame until it is let go.

import { PicturePage } from "./page.js";

const DRAG = 4; // pixels before a press becomes a drag
const STEP = 8; // points that an arrow key moves a frame
const LEAST = 3; // points: a smaller box is a slip of the hand
const GRIP = 8; // pixels inside a box's edge within which a drag changes its size
const SCROLL = 30; // pixels from the screen's edge within which a drag scrolls

const words = (sheet, from, word) => ({
  type: "words",
  item: sheet.page.item,
  sheet: sheet.page.sheet,
  start: Math.min(from[0], word[0]),
  end: Math.max(from[1], word[1]),
  anchor: from[0],
  head: word[0],
  from,
});

function frame({ page }, [ax, ay], [bx, by]) {
  const [x0, x1, y0, y1] = [Math.min(ax, bx), Math.max(ax, bx), Math.min(ay, by), Math.max(ay, by)];
  return { type: "frame", item: page.item, page: page.number, sheet: page.sheet, x0, y0, x1, y1 };
}

// The edges of a box that a press takes hold of; none in its middle.
function findEdges({ target, clientX, clientY }) {
  const { left, top, right, bottom, width, height } = target.getBoundingClientRect();
  const [across, down] = [Math.min(GRIP, width / 3), Math.min(GRIP, height / 3)];
  const near = { y0: clientY - top < down, y1: bottom - clientY < down, x0: clientX - left < across, x1: right - clientX < across };
  return Object.keys(near).filter((edge) => near[edge]);
}

// The frame of a box after these edges, or without any all of it, moved. It stays on its page.
function shiftBox(sheet, box, edges, dx, dy) {
  const shift = (low, high, by, most) => {
    const within = (least, greatest) => Math.min(greatest, Math.max(least, by));
    const spare = Math.max(0, box[high] - box[low] - STEP);
    if (edges.includes(low)) return [box[low] + within(-box[low], spare), box[high]];
    if (edges.includes(high)) return [box[low], box[high] + within(-spare, most - box[high])];
    const moved = edges.length ? 0 : within(-box[low], most - box[high]);
    return [box[low] + moved, box[high] + moved];
  };
  const [[x0, x1], [y0, y1]] = [shift("x0", "x1", dx, sheet.page.width), shift("y0", "y1", dy, sheet.page.height)];
  return frame(sheet, [x0, y0], [x1, y1]);
}

export class Selecting {
  covering = false; // whether the pointer draws boxes also where it begins on a word
  #press = null;
  #corner = null; // of a box that is made with two clicks

  constructor(bench) {
    this.bench = bench;
    this.viewer = bench.viewer;
    this.viewer.element.addEventListener("pointerdown", (event) => this.#down(event));
    this.viewer.element.addEventListener("mousedown", (event) => this.#press && (this.#press.clicks = event.detail)); // pointer events count no clicks
    window.addEventListener("pointermove", (event) => this.#move(event));
    window.addEventListener("pointerup", (event) => this.#up(event));
    window.addEventListener("pointercancel", () => (this.#press = null));
  }

  setCovering(on) {
    [this.covering, this.#corner] = [on, null];
    this.viewer.element.toggleAttribute("data-covering", on);
  }

  #down(event) {
    const sheet = this.viewer.sheetOf(event.target);
    if (event.button || !sheet?.shown) return;
    const picture = sheet.shown instanceof PicturePage;
    this.#press = {
      sheet,
      at: [event.clientX, event.clientY],
      thing: event.target.closest("[data-thing]")?.dataset.thing,
      word: picture && this.covering ? null : sheet.shown.wordAt(event, picture ? 3 : 0),
      box: !this.covering && this.bench.view.may_decide && this.#findMovable(sheet, event.target.dataset),
      edges: findEdges(event),
      point: picture && sheet.shown.pointAt(event),
    };
  }

  // A box; or the chosen mark on handwriting, as the box that would take its place.
  #findMovable(sheet, { box, mark }) {
    const { view, current } = this.bench;
    return mark && mark === current?.id && current.handwritten ? this.#asBox(sheet, current) : view.things.get(box);
  }

  #asBox(sheet, mark) {
    return { item: mark.item, page: mark.page, mark: mark.id, ...sheet.shown.findEdges(mark) };
  }

  #move(event) {
    const press = this.#press;
    if (!press) {
      const shown = this.viewer.sheetOf(event.target instanceof Element ? event.target : null)?.shown;
      if (shown instanceof PicturePage) shown.element.toggleAttribute("data-on-word", !this.covering && Boolean(shown.wordAt(event, 3)));
      if (event.target.dataset?.box) event.target.dataset.edges = findEdges(event).join("");
      return;
    }
    press.dragged ||= Math.hypot(event.clientX - press.at[0], event.clientY - press.at[1]) > DRAG;
    if (!press.dragged || !press.sheet.shown) return;
    const { top, bottom } = this.viewer.window;
    this.viewer.element.scrollTop += Math.max(0, event.clientY - bottom + SCROLL) - Math.max(0, top + SCROLL - event.clientY);
    if (press.box) {
      const [x, y] = press.sheet.shown.pointAt(event);
      return this.#show(shiftBox(press.sheet, press.box, press.edges, x - press.point[0], y - press.point[1]));
    }
    if (press.point && (!press.word || press.sheet.shown.isHandwritten(press.word))) return this.#show(frame(press.sheet, press.point, press.sheet.shown.pointAt(event)));
    const over = this.viewer.sheetOf(document.elementFromPoint(event.clientX, event.clientY));
    const word = over?.page.item === press.sheet.page.item && over.shown?.wordAt(event, Infinity);
    if (!word) return;
    press.word ??= word;
    if (word[0] !== this.bench.current?.head || press.word !== this.bench.current.from) this.#show(words(over, press.word, word));
  }

  #up(event) {
    const press = this.#press;
    this.#press = null;
    if (!press) return;
    const { current, view } = this.bench;
    if (press.dragged) {
      if (current?.type !== "frame") return;
      if (press.box) this.#moveBox(press.box, current);
      else this.cover(current);
    } else if (this.covering && press.point) {
      this.#clickCorner(press);
    } else if (press.word && press.clicks >= 3) {
      const paragraph = press.sheet.shown.findParagraph(press.word);
      this.#show(words(press.sheet, paragraph, paragraph));
    } else if (press.word && current?.item === press.sheet.page.item && current.end && this.#extends(event, press)) {
      this.#show(words(press.sheet, current.from ?? [current.start, current.end], press.word));
    } else {
      this.#show(view.things.get(press.thing) ?? (press.word && words(press.sheet, press.word, press.word)));
    }
  }

  // A finger has no Shift key, and its drag scrolls: a second tap ends the selection.
  #extends(event, press) {
    const { type, anchor, head } = this.bench.current;
    return event.shiftKey || (event.pointerType === "touch" && type === "words" && anchor === head && press.word[0] !== head);
  }

  #clickCorner({ sheet, point }) {
    if (this.#corner?.sheet === sheet) return this.cover(frame(sheet, this.#corner.point, point));
    this.#corner = { sheet, point };
    this.#show(frame(sheet, point, [point[0] + 1, point[1] + 1]));
    this.bench.say("Now click the opposite corner.");
  }

  #show(thing) {
    this.bench.choose(thing || null, { reveal: false });
  }

  /** Makes a box of a frame. On handwriting it stays chosen, so that one key says whose it is. */
  cover({ item, page, sheet, x0, y0, x1, y1 }, label) {
    this.#corner = null;
    this.#show(null);
    if (x1 - x0 < LEAST || y1 - y0 < LEAST) return;
    const change = { op: "box", item, page, x0, y0, x1, y1, ...(label && { label }) };
    this.bench[this.bench.view.pages[sheet].handwritten ? "create" : "perform"](label ? `Covered as ${label}.` : "Covered.", change);
  }

  /** Chooses the box that covers a mark in place of its words, making one if there is none. */
  boxMark(mark) {
    const sheet = this.viewer.sheets[mark.sheet];
    this.viewer.element.focus({ preventScroll: true });
    if (mark.coveredBy) this.bench.choose(this.bench.view.things.get(mark.coveredBy));
    else if (sheet.shown) this.bench.create("Drag the box, or use the arrow keys.", { op: "box", ...this.#asBox(sheet, mark) });
  }

  #moveBox(box, { x0, y0, x1, y1 }, how) {
    if (x0 === box.x0 && y0 === box.y0 && x1 === box.x1 && y1 === box.y1) return this.#show(box.id ? box : this.bench.view.things.get(box.mark));
    if (!box.id) return this.bench.create("The redaction was moved.", { op: "box", ...box, x0, y0, x1, y1 });
    this.bench.create("The box was changed.", { op: "move-box", box: box.id, x0, y0, x1, y1 }, how);
  }

  // --- by keyboard -----------------------------------------------------------------------------
  /** Selects what is chosen, or else the first word on the screen. */
  startWords() {
    const { current } = this.bench;
    this.viewer.element.focus({ preventScroll: true });
    if (current?.end && !this.viewer.side(current)) {
      const range = [current.start, current.end];
      return this.#show(words(this.viewer.sheets[current.sheet], range, range));
    }
    for (const sheet of this.viewer.sheets.slice(this.viewer.top.page.sheet)) {
      const word = sheet.shown?.firstWordBelow(this.viewer.window.top);
      if (word) return this.bench.choose(words(sheet, word, word));
    }
    this.bench.say("There are no words to select here.");
  }

  /** Puts a frame in the middle of what can be seen of the page. */
  startFrame() {
    const { sheet } = this.viewer;
    if (!(sheet.shown instanceof PicturePage)) return this.bench.say("This page is text. Select words to redact them.");
    const { top, bottom } = this.viewer.window;
    const { width, height } = sheet.page;
    const y = Math.min(sheet.shown.pointAt({ clientX: 0, clientY: top + (bottom - top) / 3 })[1], height * 0.92);
    this.viewer.element.focus({ preventScroll: true });
    this.bench.choose(frame(sheet, [width * 0.35, y], [width * 0.65, y + height * 0.08]));
  }

  /** An arrow key moves a box or what is being made; with Shift it makes it larger or smaller. */
  arrow(across, down, shift) {
    const { current } = this.bench;
    if (current.type === "words") return this.#moveWords(current, across, down, shift);
    const moved = shiftBox(this.viewer.sheets[current.sheet], current, shift ? ["x1", "y1"] : [], across * STEP, down * STEP);
    return current.type === "box" ? this.#moveBox(current, moved, { reveal: true }) : this.bench.choose(moved);
  }

  // Left and right go by words, up and down by sentences.
  #moveWords(current, across, down, extend) {
    const by = across || down;
    const near = this.viewer.sheets.slice(Math.max(0, current.sheet - 1), current.sheet + 2);
    const all = near.flatMap((sheet) => (sheet.page.item === current.item && sheet.shown ? sheet.shown.words.map((word) => ({ sheet, word })) : []));
    const ends = (at) => {
      const [{ sheet, word }, next] = [all[at], all[at + 1]];
      const between = next && sheet.shown.text(word[1] - 1, next.word[0]);
      return !next || /[.!?]\W*\s/.test(between) || (!(sheet.shown instanceof PicturePage) && /[\n\t]/.test(between));
    };
    const stops = (at) => (extend && by > 0 ? ends(at) : at === 0 || ends(at - 1));
    const edge = by > 0 && current.head >= current.anchor ? current.end - 1 : current.head;
    let at = all.findLastIndex(({ word }) => word[0] <= edge) + by;
    while (down && all[at] && !stops(at)) at += by;
    if (all[at]) this.bench.choose(words(all[at].sheet, extend ? current.from : all[at].word, all[at].word));
  }
}
