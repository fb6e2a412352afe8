// Shows a reviewer who a label stands for, when she selects it in the text, on a page's picture or
// in the list beside the page. The name is fetched each time, so that the log records the look and
// a name that was taken back does not return. It is never put among the words of a page, from which
// passages are marked.

import { root } from "./api.js";

const WORDS = ".reader-words, .reader-picture svg";
const BRACKETED = /\[([^[\]]{1,60})\]/g;
const FAILED = "The name could not be shown. Check your connection, or reload the page.";
const MARGIN = 15;

const box = Object.assign(document.createElement("div"), { className: "reader-name reader-name--box" });
let latestLook = 0;

// Returns each pair of square brackets with its words. One may run over several lines or marks.
function listLabels(words) {
  const walker = document.createTreeWalker(words, NodeFilter.SHOW_TEXT);
  const pieces = [];
  let text = "";
  while (walker.nextNode()) {
    pieces.push({ node: walker.currentNode, start: text.length });
    text += walker.currentNode.data;
  }
  const findPiece = (position) => pieces.find((piece) => position < piece.start + piece.node.length);
  const labels = [];
  for (let match = BRACKETED.exec(text); match; match = BRACKETED.exec(text)) {
    const end = match.index + match[0].length;
    const first = findPiece(match.index);
    const last = findPiece(end - 1);
    const range = document.createRange();
    range.setStart(first.node, match.index - first.start);
    range.setEnd(last.node, end - last.start);
    labels.push({ text: match[1].trim().replace(/\s+/g, " "), range });
  }
  return labels;
}

// Returns the link for the label under the pointer, and where that label is, if it has a name.
function findLabelAt({ target, clientX, clientY }) {
  const words = target.closest(WORDS);
  const links = words ? Array.from(words.closest(".reader-sheet").querySelectorAll("a[data-named]")) : [];
  if (!links.length) return null;
  const isHit = (area) => area.left <= clientX && clientX <= area.right && area.top <= clientY && clientY <= area.bottom;
  for (const label of listLabels(words)) {
    const link = links.find((candidate) => candidate.dataset.named === label.text);
    const area = link && Array.from(label.range.getClientRects()).find(isHit);
    if (area) return { link, area };
  }
  return null;
}

async function fetchAnswer(address) {
  try {
    const response = await fetch(address, { credentials: "same-origin", cache: "no-store" });
    return new DOMParser().parseFromString(await response.text(), "text/html").querySelector("[data-name-answer]");
  } catch (_) {
    return null;
  }
}

function say(text) {
  box.textContent = "";
  box.append(Object.assign(document.createElement("p"), { className: "govuk-body", textContent: text }));
}

function close() {
  latestLook += 1;
  box.textContent = "";
}

async function show(link, area) {
  const look = latestLook;
  const furthestLeft = document.documentElement.clientWidth - box.offsetWidth - MARGIN;
  box.style.left = `${window.scrollX + Math.max(MARGIN, Math.min(area.left, furthestLeft))}px`;
  box.style.top = `${window.scrollY + area.bottom + 5}px`;
  say("Looking up the name");
  const answer = await fetchAnswer(link.href);
  if (look !== latestLook) return;
  if (answer) {
    box.textContent = "";
    box.append(...answer.children);
  } else {
    say(FAILED);
  }
  box.scrollIntoView({ block: "nearest" });
}

function onClick(event) {
  close();
  const link = event.target.closest("a[data-named]");
  if (link) {
    event.preventDefault();
    show(link, link.getBoundingClientRect());
    return;
  }
  // A drag that ends on a label selects words to mark, and is no look at a name.
  const found = window.getSelection().isCollapsed && findLabelAt(event);
  if (found) show(found.link, found.area);
}

box.setAttribute("role", "status");
root.append(box);
document.addEventListener("click", onClick);
document.addEventListener("focusin", close);
document.addEventListener("visibilitychange", close);
document.addEventListener("keydown", (event) => event.key === "Escape" && close());
root.addEventListener("mousemove", (event) => root.classList.toggle("reader--on-label", Boolean(findLabelAt(event))));
