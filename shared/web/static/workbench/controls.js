// The viewer's part of the toolbar, and its keys, which the officer and the second reader share.

import { pressTool } from "../frame/toolbar.js";
import { part, write } from "./dom.js";

/** Switches a button of the toolbar, and answers whether it is on. */
export function toggle(name) {
  const on = part(name).getAttribute("aria-pressed") !== "true";
  part(name).setAttribute("aria-pressed", on);
  return on;
}

function connectPager(bench, arrived) {
  const { viewer } = bench;
  const goTo = (sheet) => {
    part("pages").focus({ preventScroll: true });
    viewer.goTo(sheet).then(arrived);
  };
  const turn = (by) => () => {
    const sheet = viewer.sheets[viewer.sheet.page.sheet + by];
    if (sheet) goTo(sheet);
  };
  part("page-before").addEventListener("click", turn(-1));
  part("page-after").addEventListener("click", turn(1));
  part("jump").addEventListener("submit", (event) => {
    event.preventDefault();
    const sheet = viewer.sheets[Number(part("page").value) - 1];
    if (sheet) goTo(sheet);
    else bench.say(`Enter a page from 1 to ${viewer.sheets.length}.`);
  });
  viewer.addEventListener("moved", () => {
    const number = viewer.sheet.page.sheet + 1;
    if (document.activeElement !== part("page")) part("page").value = number;
    write(part("count"), `of ${viewer.sheets.length}`);
    part("page-before").disabled = number === 1;
    part("page-after").disabled = number === viewer.sheets.length;
  });
}

/** Brings the toolbar to life and answers what each of its keys does. `arrived` follows a jump to a page. */
export function connectControls(bench, arrived) {
  const { guide, search } = bench;
  const showLabels = () => {
    part("pages").toggleAttribute("data-result", toggle("result"));
    bench.draw();
  };
  const openSearch = () => {
    part("search").hidden = false;
    part("words").select();
  };
  connectPager(bench, arrived);
  part("find").addEventListener("click", openSearch);
  part("words").addEventListener("keydown", ({ key, target }) => {
    if (key === "Escape" && !target.value) part("search").hidden = true;
  });
  part("result").addEventListener("click", showLabels);
  return {
    ...Object.fromEntries(["-", "+", "?", "PageUp", "PageDown"].map((key) => [key, () => pressTool(key)])),
    v: showLabels,
    g: () => part("page").select(),
    "/": openSearch,
    f: () => search.step(1),
    F: () => search.step(-1),
    ".": () => guide.step(1),
    ",": () => guide.step(-1),
  };
}
