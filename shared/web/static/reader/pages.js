// Adds pages as the reader scrolls, follows where they are, and keeps that place on the server.

import { api, fetchSheet, root } from "./api.js";

const PASSAGES = ".reader-text h3, .reader-text p, .reader-text li, .reader-text tbody tr";
const SETTLED = 1000;
const RETRY = 5000;
const ZOOMS = [0.6, 0.8, 1, 1.25, 1.5, 2];

const all = (selector, within = document) => Array.from(within.querySelectorAll(selector));
const passagesOf = (sheet) => all(PASSAGES, sheet).filter((one) => one.getClientRects().length);

function turn(sheets, way, added) {
  const line = root.querySelector(`[data-turn="${way}"]`);
  const forward = way === "next";
  const edge = () => (forward ? sheets.lastElementChild : sheets.firstElementChild);
  let busy = false;
  if (!line) return null;

  async function more() {
    if (busy || !edge().dataset[way]) return null;
    busy = true;
    const sheet = await fetchSheet(edge().dataset[way]);
    setTimeout(() => (busy = false), sheet ? 0 : RETRY);
    if (!sheet) return null;
    sheets[forward ? "append" : "prepend"](sheet);
    added(sheet);
    const link = line.querySelector("a");
    link.href = withPage(link.href, Number(sheet.dataset.page) + (forward ? 1 : -1));
    line.hidden = !sheet.dataset[way];
    if (forward) root.querySelector("[data-end]").hidden = !line.hidden;
    return sheet;
  }

  line.querySelector("a").addEventListener("click", async (event) => {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    const { href } = event.currentTarget;
    const sheet = await more();
    if (!sheet) return window.location.assign(href);
    sheet.scrollIntoView();
    sheet.querySelector("h2").focus({ preventScroll: true });
  });
  const near = () => line.getClientRects().length && line.getBoundingClientRect().top < 1.5 * window.innerHeight;
  return () => near() && more();
}

function withPage(address, page) {
  const url = new URL(address);
  url.searchParams.set("page", page);
  return url.href;
}

function follow(sheets) {
  const place = () => {
    const sheet = all(".reader-sheet", sheets).find((one) => one.getBoundingClientRect().bottom > window.innerHeight / 4) || sheets.lastElementChild;
    const passage = passagesOf(sheet).findIndex((one) => one.getBoundingClientRect().bottom > 80);
    return { item: root.dataset.item, page: Number(sheet.dataset.page), passage: Math.max(0, passage) };
  };
  let kept = JSON.stringify(place());
  let timer;

  async function keep() {
    const now = place();
    if (!sheets.getClientRects().length || JSON.stringify(now) === kept) return;
    // A reload should come back here. A relative's history gets no page, and the server's place counts.
    const address = root.matches(".reader--family") ? new URL(window.location.href) : new URL(withPage(window.location.href, now.page));
    if (root.matches(".reader--family")) address.searchParams.delete("page");
    address.hash = ""; // or a reload would go back to the heading that the contents led to
    window.history.replaceState(null, "", address.href);
    if (await api("/place", now)) kept = JSON.stringify(now);
    else timer = setTimeout(keep, RETRY);
  }

  window.addEventListener("scroll", () => {
    if (!sheets.getClientRects().length) return;
    const { page } = place();
    for (const link of all("a[data-follows-page]")) link.href = withPage(link.href, page);
    for (const box of all('main input[name="page"]')) if (box !== document.activeElement) box.value = page;
    clearTimeout(timer);
    timer = setTimeout(keep, SETTLED);
  }, { passive: true });
}

function tools(sheets) {
  let zoom = ZOOMS.indexOf(1);
  root.addEventListener("click", async ({ target }) => {
    const button = target.closest("button.reader-action:not([data-select])");
    if (!button) return;
    if (button.dataset.zoom) {
      const sheet = all(".reader-sheet", sheets).find((one) => one.getBoundingClientRect().bottom > 100);
      zoom = Math.min(ZOOMS.length - 1, Math.max(0, zoom + Number(button.dataset.zoom)));
      sheets.style.setProperty("--zoom", ZOOMS[zoom]);
      if (sheet && sheet.getBoundingClientRect().top < 0) sheet.scrollIntoView();
      return;
    }
    const text = button.dataset.copy || button.parentElement.querySelector("a").href;
    const status = button.parentElement.querySelector("[role=status]");
    try {
      await navigator.clipboard.writeText(text);
      status.textContent = "Copied";
      setTimeout(() => (status.textContent = ""), 3000);
    } catch (_) {
      status.textContent = `Copy this: ${text}`;
    }
  });
}

// ``added`` hears of every page on the screen, the first one too.
export function turnPages(added) {
  const sheets = root.querySelector(".reader-sheets");
  const first = sheets.firstElementChild;
  added(first);
  const found = all("mark, .reader-picture rect", first).find((one) => one.getClientRects().length);
  const stopped = Number(sheets.dataset.passage) && passagesOf(first)[Number(sheets.dataset.passage)];
  const heading = all("h3[id]", first).find((one) => `#${one.id}` === window.location.hash);
  if (heading) heading.scrollIntoView();
  else if (stopped) stopped.scrollIntoView();
  else if (found && found.getBoundingClientRect().bottom > window.innerHeight) found.scrollIntoView({ block: "center" });
  turn(sheets, "previous", added);
  const onward = turn(sheets, "next", added);
  if (onward) setInterval(onward, 250);
  follow(sheets);
  tools(sheets);
}
