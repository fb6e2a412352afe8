// Puts the words that are selected on a page into its form "Mark a passage". A page's text takes a
// caret on request, so that it can be selected with the keyboard alone.

import { root } from "./api.js";

const WORDS = ".reader-words, .reader-picture svg";
const KEYS = "Move with the arrow keys, and hold Shift to select. Then press Enter, or Escape to stop.";
const CARET = { contenteditable: "true", role: "textbox", "aria-multiline": "true", "aria-readonly": "true", "aria-label": `Text of the page. ${KEYS}`, spellcheck: "false", inputmode: "none" };

const formOf = (inside) => inside.closest(".reader-sheet").querySelector("form[data-marking]");

// What is selected of the first page that the selection touches, and how many letters precede it.
function readSelection() {
  const selection = window.getSelection();
  if (selection.isCollapsed) return null;
  const range = selection.getRangeAt(0);
  const words = Array.from(root.querySelectorAll(WORDS)).find((one) => one.getClientRects().length && range.intersectsNode(one));
  if (!words) return null;
  const [within, before] = [range.cloneRange(), document.createRange()];
  if (!words.contains(range.startContainer)) within.setStart(words, 0);
  if (!words.contains(range.endContainer)) within.setEnd(words, words.childNodes.length);
  before.setStart(words, 0);
  before.setEnd(within.startContainer, within.startOffset);
  const text = within.toString().replace(/\s+/g, " ").trim();
  return text ? { form: formOf(words), text, near: before.toString().replace(/\s/g, "").length } : null;
}

function giveCaret(form) {
  const sheet = form.closest(".reader-sheet");
  const words = sheet.querySelector(".reader-words");
  const help = Object.assign(document.createElement("p"), { className: "govuk-inset-text", textContent: KEYS });
  const pictured = sheet.classList.contains("reader-sheet--picture");
  const refuse = (event) => event.preventDefault();

  function onKey(event) {
    if (event.key !== "Enter" && event.key !== "Escape") return;
    event.preventDefault();
    (event.key === "Enter" ? form.elements.text : form.querySelector("[data-select]")).focus();
  }

  function takeCaret() {
    if (document.activeElement === words) return; // only the window lost the focus
    for (const name of Object.keys(CARET)) words.removeAttribute(name);
    for (const [type, listener] of listeners) words.removeEventListener(type, listener);
    sheet.classList.toggle("reader-sheet--picture", pictured);
    help.remove();
  }

  const listeners = [["beforeinput", refuse], ["keydown", onKey], ["blur", takeCaret]];
  sheet.classList.remove("reader-sheet--picture");
  words.before(help);
  for (const [name, value] of Object.entries(CARET)) words.setAttribute(name, value);
  for (const [type, listener] of listeners) words.addEventListener(type, listener);
  words.focus();
}

export function markPassages() {
  document.addEventListener("selectionchange", () => {
    const selected = root.isConnected && readSelection();
    if (!selected || !selected.form) return;
    selected.form.elements.quotation.value = selected.text;
    selected.form.elements.near.value = selected.near;
    selected.form.parentElement.open = true;
  });
  root.addEventListener("click", ({ target }) => target.matches("[data-select]") && giveCaret(target.form));
}
