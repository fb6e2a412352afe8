// One loaded page: a picture with boxes for its words, or blocks of text; and what is drawn on either.
// Offsets count code points, as the API's do, so the text is kept as a list of them.

import { el, refill } from "./dom.js";
import { Margin } from "./margin.js";
import { shownState } from "./model.js";

const OWN_MARKER = /^\s*(?:[•‣▪◦·*–—-]|\(?(?:\d{1,3}|[a-z]|[ivx]{2,4})[.)]|\d{1,3}(?:\.\d{1,3})+[.)]?)\s/i; // of a list item

function placed(element, page, [x0, y0, x1, y1]) {
  const share = (length, whole) => `${(100 * length) / whole}%`;
  Object.assign(element.style, {
    left: share(x0, page.width),
    top: share(y0, page.height),
    width: share(x1 - x0, page.width),
    height: share(y1 - y0, page.height),
  });
  return element;
}

const NAMED = /^(?!Day 0|Year \d|Removed)\p{Lu}(?!.* number$)|^not sure/u; // the label of a person, a place or a body

const UNBROKEN = /(\d{1,4}[-./](?:\d{1,2}|\p{L}{3})[-./]\d{2,4}|(?<!\d)\d{4}(?!\d))/u; // a date without spaces, or a year

const isNamed = (thing) => thing.type === "mark" && thing.state !== "rejected" && NAMED.test(thing.label ?? "");

const about = (thing, current) => ({
  [`data-${thing.type}`]: thing.id ?? true,
  "data-thing": thing.id,
  "data-state": shownState(thing),
  "data-look": thing.look,
  "data-named": isNamed(thing),
  "data-inside": thing.inside,
  "data-differs": thing.differs,
  "data-current": thing.id && thing.id === current?.id,
});

const looks = (things, current) =>
  things.map((one) => [one.type, one.id, shownState(one), one.look, one.label, one.inside, one.differs, one.start, one.end, one.x0, one.y0, one.x1, one.y1, one.id === current?.id]).join();

class Page {
  constructor(page, content) {
    this.page = page;
    this.content = content;
    this.letters = Array.from(content.text);
  }

  text(start, end) {
    return this.letters.slice(Math.max(0, start - this.content.start), Math.max(0, end - this.content.start)).join("");
  }

  /** The range of the paragraph or cell that a word is in. */
  findParagraph(word) {
    return this.content.paragraphs.find(([start, end]) => start <= word[0] && word[0] < end) ?? word;
  }
}

export class PicturePage extends Page {
  #drawn = new Map(); // the elements of each thing, by how it looks
  #copy = null;

  constructor(page, content, picture) {
    super(page, content);
    this.picture = picture;
    this.words = content.words;
    this.margin = new Margin(page.width);
    this.layer = el("div", { class: "frame-layer workbench-layer" });
    this.shade = el("div", { class: "frame-layer workbench-shade" });
    this.element = el("div", { class: "frame-picture workbench-picture", "data-handwritten": page.handwritten }, picture, el("p", { class: "govuk-visually-hidden" }, page.handwritten && "A machine’s guess at this page: ", content.text), this.shade, this.layer);
    this.parts = [this.element, this.margin.element];
  }

  /** Lays the picture of a recipient's copy over the page, or without an address takes it away. */
  showCopy(address) {
    if (address === this.#copy?.getAttribute("src")) return;
    this.#copy?.remove();
    const onerror = ({ target }) => (target.alt = "The recipient’s page cannot be shown just now. These are its redactions.");
    this.#copy = address && el("img", { class: "workbench-copy", alt: true, loading: "lazy", src: address, onerror });
    if (address) this.element.append(this.#copy);
  }

  /** A pointer's place, in points. */
  pointAt({ clientX, clientY }) {
    const { left, top, width, height } = this.element.getBoundingClientRect();
    const within = (share) => Math.min(1, Math.max(0, share));
    return [within((clientX - left) / width) * this.page.width, within((clientY - top) / height) * this.page.height];
  }

  /** The word nearest to a pointer, if it is within so many points; a line counts for more than a column. */
  wordAt(event, reach = 2) {
    const [x, y] = this.pointAt(event);
    let nearest = null;
    for (const word of this.words) {
      const far = Math.max(0, word[2] - x, x - word[4]) + 8 * Math.max(0, word[3] - y, y - word[5]);
      if (far <= reach) [nearest, reach] = [word, far];
    }
    return nearest;
  }

  firstWordBelow(clientY) {
    const [, y] = this.pointAt({ clientX: 0, clientY });
    return this.words.find((word) => word[3] >= y);
  }

  // One box for each line of a range.
  #lines({ start, end }) {
    const lines = [];
    for (const [from, to, x0, y0, x1, y1] of this.words) {
      if (from >= end || to <= start) continue;
      const last = lines.at(-1);
      if (last && y0 < last[3] - (y1 - y0) / 2 && y1 > last[1] && x0 >= last[0]) last.splice(1, 3, Math.min(last[1], y0), x1 + 1, Math.max(last[3], y1));
      else lines.push([x0 - 1, y0, x1 + 1, y1]);
    }
    return lines.map(([x0, y0, x1, y1]) => [x0, y0 - 1.5, x1, y1 + 1.5]);
  }

  isHandwritten([start]) {
    return this.content.handwritten.some(([from, to]) => from <= start && start < to);
  }

  /** The edges of the smallest box around a range of words. */
  findEdges(range) {
    const lines = this.#lines(range);
    const edge = (choose, at) => choose(...lines.map((line) => line[at]));
    return { x0: edge(Math.min, 0), y0: edge(Math.min, 1), x1: edge(Math.max, 2), y1: edge(Math.max, 3) };
  }

  paint(things, current) {
    const before = this.#drawn;
    this.#drawn = new Map(things.map((thing) => looks([thing], current)).map((shows, at) => [shows, before.get(shows) ?? this.#draw(things[at], current)]));
    refill(this.layer, [...this.#drawn.values()].flat());
    this.#shadeHidden(things);
    this.margin.show(things.filter((thing) => this.#needsLabel(thing)).flatMap((thing) => this.#describeLabel(thing, current)));
  }

  // All in one layer, which is blended once: where two overlap, the page would otherwise turn white again.
  #shadeHidden(things) {
    const hidden = things.filter((thing) => thing.look === "hidden");
    const shows = looks(hidden);
    if (this.shade.shows === shows) return;
    this.shade.shows = shows;
    refill(this.shade, hidden.flatMap((thing) => this.#listBoxes(thing)).map((box) => placed(el("span"), this.page, box)));
  }

  // In print, a date or a number speaks for itself. On handwriting, what the machine took it for is a guess too.
  #needsLabel(thing) {
    if (!thing.label || thing.inside) return false;
    if (thing.type === "box" || isNamed(thing)) return true;
    return this.page.handwritten && thing.type === "mark" && thing.state !== "rejected";
  }

  // A list of one label for the margin, or an empty list if none of the thing's words is on the picture.
  #describeLabel(thing, current) {
    return this.#listBoxes(thing).slice(0, 1).map(([left, top, , bottom]) => ({
      id: thing.id,
      text: thing.label,
      words: thing.type === "box" ? "a box" : this.text(thing.start, thing.end),
      isChosen: thing.id === current?.id,
      left,
      top,
      bottom,
    }));
  }

  #listBoxes(thing) {
    return thing.x0 === undefined ? this.#lines(thing) : [[thing.x0, thing.y0, thing.x1, thing.y1]];
  }

  #draw(thing, current) {
    return this.#listBoxes(thing).map((box, line) => {
      const made = el("span", { ...about(thing, current), "data-label": !line && thing.label });
      made.style.setProperty("--letters", thing.label?.length || 1);
      return placed(made, this.page, box);
    });
  }
}

export class TextPage extends Page {
  #runs = []; // [element, start, end] of each paragraph and cell

  constructor(page, content) {
    super(page, content);
    this.element = el("div", { class: "workbench-text" });
    this.parts = [this.element];
    let table = null;
    for (const block of content.blocks) {
      if (block.kind !== "row") {
        table = null;
        const made = this.#run("p", { class: `workbench-${block.kind}` }, block.start, block.end);
        made.style.setProperty("--level", block.level);
        if (block.kind === "list-item") made.toggleAttribute("data-own-marker", OWN_MARKER.test(this.text(block.start, block.end)));
        this.element.append(made);
        continue;
      }
      if (table?.number !== block.table) {
        table = { number: block.table, element: el("div", { role: "table", "aria-label": "Table" }) };
        this.element.append(table.element);
      }
      const cells = block.cells.length ? block.cells : [[block.start, block.end]];
      const role = (start, end) => (block.header && end > start ? "columnheader" : "cell");
      table.element.append(el("div", { role: "row" }, cells.map((cell) => this.#run("div", { role: role(...cell) }, ...cell))));
    }
    if (!this.#runs.length) this.element.append(el("p", { class: "workbench-part" }, "This page has no text."));
    this.words = this.#runs.flatMap(([, start, end]) => this.#wordsOf(start, end));
  }

  #run(tag, attributes, start, end) {
    const made = el(tag, attributes);
    this.#runs.push([made, start, end]);
    return made;
  }

  // Without the punctuation around them, which is no part of a name.
  #wordsOf(start, end) {
    const words = [];
    for (const [piece] of this.text(start, end).matchAll(/[\p{L}\p{N}\p{M}]+(?:[-'’.@/:_][\p{L}\p{N}\p{M}]+)*|\s+|./gsu)) {
      const length = Array.from(piece).length;
      if (!/^[\s\p{P}]+$/u.test(piece)) words.push([start, start + length]);
      start += length;
    }
    return words;
  }

  /** The word at a pointer; with `reach`, the nearest one. */
  wordAt({ clientX, clientY, target }, reach = 0) {
    if (!reach && !target.closest("[data-start]")) return null;
    const caret = document.caretPositionFromPoint?.(clientX, clientY);
    const range = caret ? null : document.caretRangeFromPoint(clientX, clientY);
    const [node, units] = caret ? [caret.offsetNode, caret.offset] : [range?.startContainer, range?.startOffset];
    const piece = node?.parentElement?.closest("[data-start]");
    if (!piece || !this.element.contains(piece)) return null;
    const offset = Number(piece.dataset.start) + Array.from(node.textContent.slice(0, units)).length;
    return this.words.find((word) => word[1] >= offset) ?? this.words.at(-1);
  }

  firstWordBelow(clientY) {
    const run = this.#runs.find(([element]) => element.getBoundingClientRect().top >= clientY);
    return run && this.words.find((word) => word[0] >= run[1]);
  }

  paint(things, current) {
    for (const [element, start, end] of this.#runs) {
      const here = things.filter((thing) => thing.start < end && thing.end > start);
      const shows = looks(here, current);
      if (element.shows === shows) continue;
      element.shows = shows;
      const styles = this.content.styles.filter((style) => style.start < end && style.end > start);
      const edges = [...[...here, ...styles].flatMap((one) => [one.start, one.end]), ...this.content.bold.flat()].filter((edge) => start < edge && edge < end);
      const cuts = [...new Set([start, end, ...edges])].sort((a, b) => a - b);
      element.replaceChildren(...cuts.slice(1).map((to, at) => this.#piece(cuts[at], to, here, current, !at, styles)));
    }
  }

  // A stretch of text inside one element for each thing that lies on it, the last of them innermost.
  // A long mark repeats its label at the start of each paragraph and cell.
  #piece(start, end, things, current, first, styles) {
    const bold = this.content.bold.some(([from, to]) => from <= start && end <= to);
    const here = things.filter((thing) => thing.start < end && thing.end > start);
    const words = drawWords(bold ? "b" : "span", this.text(start, end), start);
    const style = styles.find((one) => one.start <= start && end <= one.end);
    if (style) applyStyle(words, style, here.length > 0);
    return here.reduceRight(
      (inner, thing) => el(thing.type === "mark" ? "mark" : "span", { ...about(thing, current), "data-label": (first || thing.start === start) && thing.label }, inner),
      words,
    );
  }
}

/** Returns an element with this text, which begins at the offset `start`.
 * A narrow cell may break any word, so each date gets an element of its own that does not break. */
function drawWords(tag, text, start) {
  const stretches = text.split(UNBROKEN); // every second one is a date
  if (stretches.length === 1) return el(tag, { "data-start": start }, text);
  const element = el(tag);
  let offset = start;
  for (const [index, stretch] of stretches.entries()) {
    const isDate = index % 2 === 1;
    if (stretch) element.append(el("span", { "data-start": offset, class: isDate && "workbench-date" }, stretch));
    offset += Array.from(stretch).length;
  }
  return element;
}

/** Shows the sender's formatting. A highlight is a band under the words, so that it is not taken for a mark,
 * and marked words keep the mark's colour. */
function applyStyle({ style }, { ink, highlight, italic, underlined, struck }, marked) {
  if (ink && !marked) style.color = `#${ink}`;
  if (highlight) style.boxShadow = `0 0.25em 0 #${highlight}`;
  if (italic) style.fontStyle = "italic";
  style.textDecorationLine = [underlined && "underline", struck && "line-through"].filter(Boolean).join(" ");
}
