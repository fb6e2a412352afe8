// The labels of a page that is a picture. Its lines may be too close for a label to fit between them,
// so the labels are listed in a margin beside it, each level with its words if there is room.

import { el, refill } from "./dom.js";

// As shares of the picture's width, so that the margin zooms with the page. workbench.css draws to them.
const ROW_HEIGHT = 0.018;
const MARGIN_WIDTH = 0.2;
const LETTERS_IN_A_ROW = 20;
const LONGEST_BESIDE_WORDS = 15; // letters; a longer label has its words on a row below it

const isLong = (text) => text.length > LONGEST_BESIDE_WORDS;

const countRows = (text) => (isLong(text) ? Math.ceil(text.length / LETTERS_IN_A_ROW) + 1 : 1);

// Line by line, and from the left within a line.
function sortForReading(labels) {
  const lines = [];
  for (const label of labels.toSorted((a, b) => a.top - b.top)) {
    const line = lines.at(-1);
    if (line && label.top < (line[0].top + line[0].bottom) / 2) line.push(label);
    else lines.push([label]);
  }
  return lines.flatMap((line) => line.sort((a, b) => a.left - b.left));
}

function drawLabel({ id, text, words, isChosen }, gapAbove) {
  const element = el("div", { "data-thing": id, "data-label": text, "data-quoted": words, "data-long": isLong(text), "data-chosen": isChosen });
  // A margin in per cent is a share of the width of the element around it.
  element.style.marginTop = `${(100 * gapAbove) / MARGIN_WIDTH}%`;
  return element;
}

export class Margin {
  // A screen reader is told a label when its words are chosen.
  element = el("div", { class: "workbench-margin", "aria-hidden": "true" });
  #pageWidth;
  #shown = "";

  constructor(pageWidth) {
    this.#pageWidth = pageWidth;
  }

  /** Lists labels, each `{id, text, words, isChosen}` with the `left`, `top` and `bottom` of its words in points.
   * A label whose place is taken moves down, which is why each quotes its words. */
  show(labels) {
    const wanted = JSON.stringify(labels);
    if (wanted === this.#shown) return;
    this.#shown = wanted;
    const elements = [];
    let filledTo = 0;
    for (const label of sortForReading(labels)) {
      const gapAbove = Math.max(0, label.top / this.#pageWidth - filledTo);
      elements.push(drawLabel(label, gapAbove));
      filledTo += gapAbove + ROW_HEIGHT * countRows(label.text);
    }
    refill(this.element, elements);
  }
}
