// Copies what an officer selects in the author's text into the form that rewords or removes it.
// Without this script she types the words into that form.
//
// Each paragraph has data-item and data-start, the place of its first character in its file.

const text = document.getElementById("authors-text");
const words = document.getElementById("selected-words");
const place = document.getElementById("selected-place");
const wording = document.getElementById("wording-selected");
const form = wording.closest(".paper-change");
const CLEARANCE = 20; // pixels

// Browsers give a caret, and so selection by keyboard, only to text that can be edited.
function giveCaret() {
  text.contentEditable = "true";
  text.spellcheck = false;
  text.inputMode = "none";
  text.setAttribute("role", "textbox");
  text.setAttribute("aria-multiline", "true");
  text.setAttribute("aria-readonly", "true");
  text.setAttribute("aria-labelledby", "authors-text-heading");
  text.setAttribute("aria-describedby", "authors-text-keys");
  for (const edit of ["beforeinput", "paste", "cut", "drop"]) {
    text.addEventListener(edit, (event) => event.preventDefault());
  }
  document.getElementById("authors-text-keys").hidden = false;
}

// Returns the selected words of one paragraph, and where they begin in its file.
function readPart(paragraph, selected) {
  const part = document.createRange();
  part.selectNodeContents(paragraph);
  if (paragraph.contains(selected.startContainer)) part.setStart(selected.startContainer, selected.startOffset);
  if (paragraph.contains(selected.endContainer)) part.setEnd(selected.endContainer, selected.endOffset);
  const before = document.createRange();
  before.selectNodeContents(paragraph);
  before.setEnd(part.startContainer, part.startOffset);

  const said = part.toString();
  const spaces = said.slice(0, said.length - said.trimStart().length);
  // The server counts characters, and a string's length counts an emoji twice.
  const start = Number(paragraph.dataset.start) + [...(before.toString() + spaces)].length;
  return { words: said.trim(), place: `${paragraph.dataset.item}:${start}` };
}

function copySelection() {
  const selection = document.getSelection();
  if (selection.isCollapsed || !text.contains(selection.anchorNode)) return;
  const selected = selection.getRangeAt(0);
  const parts = [...text.children]
    .filter((paragraph) => selected.intersectsNode(paragraph))
    .map((paragraph) => readPart(paragraph, selected))
    .filter((part) => part.words);
  if (!parts.length) return;
  words.value = parts.map((part) => part.words).join(" ").replace(/\s+/g, " ");
  place.value = parts[0].place;
}

// After a change, or a link from a secret, the keys go on from that paragraph.
function goToParagraph() {
  const paragraph = document.getElementById(window.location.hash.slice(1));
  if (!paragraph || paragraph.parentElement !== text) return;
  text.focus({ preventScroll: true });
  document.getSelection().collapse(paragraph, 0);
  paragraph.scrollIntoView();
}

// The form stays at the foot of the screen, and the browser would let the caret go behind it.
function keepCaretClear() {
  const { focusNode, focusOffset } = document.getSelection();
  if (!text.contains(focusNode)) return;
  const caret = document.createRange();
  caret.setStart(focusNode, focusOffset);
  const hidden = caret.getBoundingClientRect().bottom + CLEARANCE - form.getBoundingClientRect().top;
  if (hidden > 0) window.scrollBy(0, hidden);
}

giveCaret();
goToParagraph();
window.addEventListener("hashchange", goToParagraph);
document.addEventListener("selectionchange", copySelection);
words.addEventListener("input", () => {
  place.value = "";
});
text.addEventListener("keydown", (event) => {
  requestAnimationFrame(keepCaretClear);
  if (event.key !== "Enter") return;
  event.preventDefault();
  copySelection();
  keepCaretClear();
  wording.focus();
});
