// The toolbar's zoom, menus and list of keys. It listens on the document, because a screen may replace its toolbar.

import { stepZoom } from "./pages.js";

const TOOLS = {
  "workbench-smaller": () => stepZoom(-1),
  "workbench-larger": () => stepZoom(1),
  "workbench-keys": () => document.getElementById("workbench-help").showModal(),
};

const findOpenMenu = () => document.querySelector(".frame-menu[open]");

/** Presses the toolbar's control that has this key, and returns whether there is one. */
export function pressTool(key) {
  const control = document.querySelector(`.frame-tools [data-key="${CSS.escape(key)}"]`);
  control?.click();
  return Boolean(control);
}

// The focus must not stay on something that can no longer be seen.
function closeMenu(menu) {
  if (menu.contains(document.activeElement)) menu.querySelector("summary").focus();
  menu.open = false;
}

// A menu closes before its item acts, so that the item can take the focus elsewhere.
function closeAfterClick({ target }) {
  const menu = findOpenMenu();
  if (menu && (!menu.contains(target) || target.closest("a, button"))) closeMenu(menu);
}

function closeAfterLeaving({ target }) {
  const menu = findOpenMenu();
  // A click on words in the menu gives the focus to whatever holds the menu.
  if (menu && !menu.contains(target) && !target.contains(menu)) menu.open = false;
}

// Esc closes the menu and nothing else: the question behind it stays.
function closeOnEscape(event) {
  const menu = findOpenMenu();
  if (event.key !== "Escape" || !menu) return;
  event.stopPropagation();
  closeMenu(menu);
}

document.addEventListener("click", closeAfterClick, { capture: true });
document.addEventListener("focusin", closeAfterLeaving);
document.addEventListener("keydown", closeOnEscape, { capture: true });
document.addEventListener("click", ({ target }) => TOOLS[target.closest(".frame-tool")?.id]?.());
