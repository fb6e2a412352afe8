// The pages, one below the other: loaded when they come near, dropped when they are far,
// and watched. A page is seen once every part of its height has stood on the screen for a moment.

import { chooseSharpness, getZoom } from "../frame/pages.js";
import { call, Refused, SignedOut, Unreachable } from "./api.js";
import { el } from "./dom.js";
import { PicturePage, TextPage } from "./page.js";

const PIXELS_A_POINT = 96 / 72;
const LOOK = 200; // milliseconds between two looks at what is on the screen
const EDGE = 12; // pixels at a page's top and bottom that need not be shown
const OVERLAP = 28; // pixels of the last screen that the next one repeats
const AHEAD = 2;
const KEPT = 8;
const AT_ONCE = 2;
const RETRY = 4000;
const LAYERS = ["question", "fault", "passage", "difference", "spot", "mark", "box", "hit", "words", "frame"];

const pause = (milliseconds) => new Promise((resolve) => setTimeout(resolve, milliseconds));

// Outer things first. A mark within words that are taken out is `inside`, and is drawn as a part of them.
function nestThings(things) {
  const out = (thing) => thing.state === "accepted";
  const sender = (thing) => thing.added_by === "sender";
  let reach = 0;
  return things
    .sort((a, b) => (a.start ?? 0) - (b.start ?? 0) || b.end - a.end || out(b) - out(a) || sender(b) - sender(a))
    .map((thing) => {
      const inside = thing.type === "mark" && thing.end <= reach;
      if (out(thing)) reach = Math.max(reach, thing.end);
      return inside ? { ...thing, inside } : thing;
    })
    .sort((a, b) => LAYERS.indexOf(a.type) - LAYERS.indexOf(b.type));
}

// Says above a page where else in the case it stands. The line stays while it is true, and keeps the focus.
function showRepeats({ page: { repeats }, element }) {
  const before = element.querySelector("[data-repeats]");
  const says = repeats ? `${repeats.heading}. ${repeats.advice}` : undefined;
  if (before?.textContent === says) return;
  before?.remove();
  if (!repeats) return;
  const href = `${window.location.pathname.replace(/(\/documents\/).*/, `$1${repeats.document}`)}?${new URLSearchParams({ item: repeats.item, page: repeats.page })}`;
  element.firstElementChild.after(el("p", { "data-repeats": "yes" }, el("a", { class: "workbench-link", href }, repeats.heading), `. ${repeats.advice}`));
}

/** Events: "seen" (detail: a page), "moved", "signed-out". */
export class Viewer extends EventTarget {
  sheets = []; // {page, element, shown: the loaded page, covered: shares of its height that were seen}
  #view;
  #current = null;
  #hits = [];
  #last = new Map();
  #loading = 0;
  #goal = null; // the page that was last asked for

  constructor(element) {
    super();
    this.element = element;
    element.addEventListener("scroll", () => this.#moved(), { passive: true });
    element.addEventListener("zoomed", () => this.#moved());
    new ResizeObserver(() => this.#moved()).observe(element);
    setInterval(() => this.#look(), LOOK);
  }

  /** Shows a new state. The pages are laid out anew only if they are other pages. */
  show(view, current, hits) {
    [this.#view, this.#current, this.#hits] = [view, current, hits];
    const same = (page, at) => page.item === this.sheets[at].page.item && page.number === this.sheets[at].page.number;
    if (view.pages.length !== this.sheets.length || !view.pages.every(same)) this.#layOut(view);
    for (const [at, sheet] of this.sheets.entries()) {
      sheet.page = view.pages[at];
      sheet.element.toggleAttribute("data-seen", sheet.page.seen);
    }
    const loaded = this.sheets.filter((sheet) => sheet.shown);
    const [first, last] = [loaded[0]?.page.sheet - 1, loaded.at(-1)?.page.sheet];
    const reachesIn = (thing) => thing.sheet >= first || (thing.item === loaded[0].page.item && thing.end > loaded[0].page.start);
    const near = view.ordered.filter((thing) => thing.type === "passage" || (thing.sheet <= last && reachesIn(thing)));
    for (const sheet of loaded) this.#paint(sheet, near);
  }

  #layOut(view) {
    this.sheets = view.pages.map((page) => {
      const name = `${view.items.length > 1 ? `${page.file}, page` : "Page"} ${page.number}`;
      const element = el("div", { class: "workbench-page", role: "group", "aria-label": name, "data-sheet": page.sheet });
      element.style.setProperty("--width", `${page.width * PIXELS_A_POINT}px`);
      element.style.setProperty("--shape", `${page.width} / ${page.height}`);
      return { page, name, element, shown: null, covered: [], retry: 0 };
    });
    this.element.replaceChildren(...this.sheets.map((sheet) => sheet.element));
  }

  #paint(sheet, near = this.#view.ordered) {
    const { page, shown } = sheet;
    const lies = (thing) =>
      thing.x0 === undefined ? thing.item === page.item && thing.start < page.end && thing.end > page.start : thing.sheet === page.sheet;
    const unsaved = this.#current && !this.#current.id ? [this.#current] : [];
    const differences = (page.repeats?.differences ?? []).map(([start, end]) => ({ type: "difference", item: page.item, start, end }));
    const things = [...near, ...differences, ...this.#hits, ...unsaved].filter((thing) => !thing.whole && !thing.lost && !thing.coveredBy && lies(thing));
    shown.paint(nestThings(things), this.#current);
    if (shown.picture) shown.showCopy(page.copy);
    showRepeats(sheet);
    const check = this.#view.things.get(`${page.item}/${page.number}`);
    sheet.element.querySelector("[data-check]")?.remove();
    if (!check) return;
    const [what, todo, done] = page.handwritten
      ? ["This page has handwriting, at which a machine only guesses.", "Read it yourself, then confirm it.", "The officer confirmed it."]
      : ["No machine could read this page.", "Check it yourself.", "It was checked."];
    const words = `${what} ${check.state === "open" ? todo : done}`;
    sheet.element.append(el("p", { "data-check": true, "data-thing": check.id, "data-state": check.state }, words));
  }

  // --- loading ---------------------------------------------------------------------------------
  /** The loaded page; null if it cannot be had now, which its place then says. */
  async load(sheet) {
    if (sheet.shown) return sheet.shown;
    sheet.loading ??= this.#fetch(sheet).finally(() => {
      sheet.loading = null;
      this.#moved();
    });
    return sheet.loading;
  }

  async #fetch(sheet) {
    const { page, element } = sheet;
    this.#loading += 1;
    try {
      const { data } = await call(`/items/${page.item}/pages/${page.number}`);
      sheet.shown = data.picture ? new PicturePage(page, data, await this.#picture(data.picture)) : new TextPage(page, data);
      const { top } = this;
      const before = top.element.offsetTop;
      element.replaceChildren(el("p", { class: "workbench-number", "aria-hidden": "true" }, sheet.name), ...sheet.shown.parts);
      element.style.height = "";
      element.dataset.shown = data.picture ? "picture" : "text";
      this.#paint(sheet);
      this.element.scrollTop += top.element.offsetTop - before; // its true height moves nothing on the screen
    } catch (error) {
      if (![Unreachable, SignedOut, Refused].some((kind) => error instanceof kind)) throw error;
      if (error instanceof SignedOut) this.dispatchEvent(new Event("signed-out"));
      sheet.retry = Date.now() + RETRY;
      element.replaceChildren(el("p", { class: "workbench-missing" }, `${sheet.name} cannot be shown just now. Trying again…`));
    } finally {
      this.#loading -= 1;
    }
    return sheet.shown;
  }

  async #picture(address) {
    const picture = el("img", { alt: true, draggable: "false", "data-sharpens": true, src: chooseSharpness(address) });
    await picture.decode().catch((error) => Promise.reject(new Unreachable(error.message)));
    return picture;
  }

  #moved() {
    if (!this.sheets.length || !this.element.offsetParent) return;
    const first = this.#at(this.element.scrollTop);
    const last = this.#at(this.element.scrollTop + this.element.clientHeight);
    for (const [at, sheet] of this.sheets.entries()) {
      if (!sheet.shown || (at >= first - KEPT && at <= last + KEPT)) continue;
      sheet.element.style.height = `calc(${sheet.element.offsetHeight / getZoom()}px * var(--zoom))`;
      sheet.element.replaceChildren();
      delete sheet.element.dataset.shown;
      sheet.shown = null;
    }
    // What is on the screen comes first, and alone.
    const visible = this.sheets.slice(first, last + 1);
    const near = visible.every((sheet) => sheet.shown) ? [...this.sheets.slice(last + 1, last + 1 + AHEAD), this.sheets[first - 1]] : visible;
    for (const sheet of near) if (sheet && !sheet.shown && sheet.retry < Date.now() && this.#loading < AT_ONCE) this.load(sheet);
    this.dispatchEvent(new Event("moved"));
  }

  // --- where we are ----------------------------------------------------------------------------
  #at(top) {
    let [low, high] = [0, this.sheets.length - 1];
    while (low < high) {
      const middle = Math.ceil((low + high) / 2);
      if (this.sheets[middle].element.offsetTop <= top) low = middle;
      else high = middle - 1;
    }
    return low;
  }

  /** The page that the officer is at. */
  get sheet() {
    const { scrollTop, clientHeight, scrollHeight } = this.element;
    const atEnd = scrollTop > 0 && scrollTop + clientHeight >= scrollHeight - 1;
    return atEnd ? this.sheets.at(-1) : this.sheets[this.#at(scrollTop + clientHeight / 3)];
  }

  get top() {
    return this.sheets[this.#at(this.element.scrollTop)];
  }

  /** The words of a range, as far as their pages are loaded. */
  textOf({ item, start, end }) {
    const loaded = this.sheets.filter(({ page, shown }) => shown && page.item === item && page.start < end && page.end > start);
    return loaded.map(({ shown }) => shown.text(start, end)).join(" ");
  }

  sheetOf(element) {
    return this.sheets[element?.closest(".workbench-page")?.dataset.sheet];
  }

  /** The top and bottom of what can be seen of the pages, in the window. */
  get window() {
    const { top } = this.element.getBoundingClientRect();
    return { top: Math.max(0, top), bottom: Math.min(window.innerHeight, top + this.element.clientHeight) };
  }

  elementOf(thing) {
    if (thing.coveredBy) thing = { ...thing, id: thing.coveredBy }; // a mark in whose place a box was put
    const drawn = this.sheets[thing.sheet].element.querySelectorAll(thing.id ? `[data-thing="${CSS.escape(thing.id)}"]` : `[data-${thing.type}]`);
    let element = drawn[thing.head > thing.anchor ? drawn.length - 1 : 0];
    while (element && !element.getClientRects().length) element = element.parentElement; // a label stands in its place
    return element;
  }

  /** Whether a thing is above the screen (-1), on it (0) or below it (1). */
  side(thing) {
    const box = this.elementOf(thing)?.getBoundingClientRect();
    if (!box) return thing.sheet < this.top.page.sheet ? -1 : 1;
    const { top, bottom } = this.window;
    if (box.top < top) return box.bottom > bottom - (bottom - top) / 2 ? 0 : -1;
    return Math.min(box.bottom, box.top + (bottom - top) / 2) > bottom ? 1 : 0;
  }

  /** Brings a thing onto the screen, unless it is there. */
  async reveal(thing) {
    const sheet = this.sheets[thing.sheet];
    if (!sheet.shown) await this.goTo(sheet);
    const element = this.elementOf(thing);
    if (!element) return this.goTo(sheet);
    this.element.scrollIntoView({ block: "nearest" });
    const box = element.getBoundingClientRect();
    const frame = this.element.getBoundingClientRect();
    if (this.side(thing)) this.element.scrollTop += box.top - frame.top - frame.height / 4;
    if (box.left < frame.left || box.right > frame.right) this.element.scrollLeft += box.left - frame.left - frame.width / 4;
  }

  /** Puts a share of a page's height at the top of the screen. */
  async goTo(sheet, share = 0) {
    const scroll = () => {
      this.element.scrollTop = sheet.element.offsetTop + share * sheet.element.offsetHeight - (share ? OVERLAP : EDGE / 2);
    };
    this.element.scrollIntoView({ block: "nearest" });
    scroll();
    this.#goal = sheet;
    const hasArrived = !sheet.shown && (await this.load(sheet));
    // A page that arrives late must not take the reader back from one that was asked for since.
    if (hasArrived && this.#goal === sheet) scroll();
  }

  // --- what was seen ---------------------------------------------------------------------------
  #onScreen() {
    const { top, bottom } = this.window;
    const { scrollTop, clientHeight } = this.element;
    return this.sheets.slice(this.#at(scrollTop), this.#at(scrollTop + clientHeight) + 1).flatMap((sheet) => {
      const box = sheet.element.getBoundingClientRect();
      const shares = [Math.max(0, (top - box.top) / box.height), Math.min(1, (bottom - box.top) / box.height)];
      return shares[0] < shares[1] ? [[sheet, shares]] : [];
    });
  }

  #look() {
    const watched = this.sheets.length && !this.#view.loading && this.element.offsetParent && !document.hidden && !document.querySelector("dialog[open]");
    const now = new Map(watched ? this.#onScreen().filter(([sheet]) => sheet.shown) : []);
    for (const [sheet, [from, to]] of now) {
      const before = this.#last.get(sheet);
      if (!before || sheet.page.seen) continue;
      const stood = [Math.max(from, before[0]), Math.min(to, before[1])];
      if (stood[0] < stood[1] && !sheet.covered.some(([a, b]) => a <= stood[0] && stood[1] <= b)) sheet.covered.push(stood);
      if (this.firstUnseen(sheet) === null) this.dispatchEvent(new CustomEvent("seen", { detail: sheet.page }));
    }
    this.#last = now;
    if (watched && this.#onScreen().some(([sheet]) => !sheet.shown)) this.#moved();
  }

  /** The share of a page's height, from `share` down, at which what was not seen begins; null if there is none. */
  firstUnseen(sheet, share = 0) {
    if (sheet.page.seen) return null;
    const edge = EDGE / sheet.element.offsetHeight;
    for (const [from, to] of sheet.covered.sort((a, b) => a[0] - b[0])) if (from <= Math.max(share + edge / 4, edge)) share = Math.max(share, to);
    return share >= 1 - edge ? null : share;
  }

  /** Waits until what is on the screen is loaded and counts as seen, so that nobody is led past it. */
  async settled() {
    await Promise.all(this.#onScreen().map(([sheet]) => this.load(sheet)));
    const counted = ([sheet, [from, to]]) => !sheet.shown || (this.firstUnseen(sheet, from) ?? 1) >= to - EDGE / sheet.element.offsetHeight;
    for (let looks = 0; looks < 12 && !this.#onScreen().every(counted); looks += 1) await pause(LOOK / 4);
  }
}
