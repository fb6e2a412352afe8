// Turns what Word and other programs put on the clipboard into what the schema can hold.
// Pasted HTML is only ever parsed in a document that runs and loads nothing.

import { applyStyleSheets, getStyle, readAsShown } from "./word_text.js";

const ITEM = /^( *)([-*•·]|[1-9]\d?[.)])[ \t]+(\S[^\t]*)$/;
const MAX_SPAN = 100;
const inert = document.implementation.createHTMLDocument("");

function make(tag, ...children) {
  const element = inert.createElement(tag);
  element.append(...children);
  return element;
}

// Moves a paragraph into the list before it, or a new one. A label such as "a)" or "3.1" stays as text.
function moveIntoList(paragraph, marker, level) {
  const number = /^\(?(\d{1,4})[.)]?$/.exec(marker)?.[1];
  if (!number && /\w/.test(marker) && marker.length > 1) paragraph.prepend(`${marker} `);
  const tag = number ? "OL" : "UL";
  let list = paragraph.previousElementSibling;
  for (let depth = 1; depth < level && list?.matches("ul, ol") && list.lastElementChild; depth += 1) {
    list.lastElementChild.append(paragraph);
    list = paragraph.previousElementSibling;
  }
  if (list?.tagName !== tag || (number && list.start + list.children.length !== Number(number))) {
    list = make(tag);
    if (number) list.start = Number(number);
    paragraph.before(list);
  }
  list.append(make("li", paragraph));
}

function convertWordLists(body) {
  let top = Infinity;
  for (const paragraph of body.querySelectorAll("p")) {
    const level = /mso-list:\s*l\d+\s+level(\d)/i.exec(getStyle(paragraph))?.[1];
    top = level ? Math.min(top, level) : Infinity;
    if (!level) continue;
    const marker = [...paragraph.querySelectorAll("span")].find((one) => /mso-list:\s*ignore/i.test(getStyle(one)));
    marker?.remove();
    moveIntoList(paragraph, marker?.textContent.trim() || "", level - top + 1);
  }
}

// Every cell stays under its heading; one that spans rows is repeated in each.
function splitMergedCells(table) {
  const rows = [...table.rows];
  const grid = rows.map(() => []);
  rows.forEach((row, top) => {
    let left = 0;
    for (const cell of row.cells) {
      while (grid[top][left]) left += 1;
      for (const line of grid.slice(top, top + (cell.rowSpan || 1))) {
        for (let across = 0; across < Math.min(cell.colSpan, MAX_SPAN); across += 1) {
          line[left + across] = across ? make("td") : cell.cloneNode(true);
        }
      }
    }
  });
  rows.forEach((row, top) => row.replaceChildren(...Array.from(grid[top], (cell) => cell || make("td"))));
  if (table.caption) table.before(make("p", ...table.caption.childNodes));
}

function convertLook(element) {
  const style = getStyle(element);
  if (element.matches("img")) {
    element.replaceWith("[picture left out]");
  } else if ((element.matches("s, strike") || /line-through/.test(style)) && element.textContent.trim()) {
    element.prepend("[crossed out: ");
    element.append("]");
  } else if (element.matches("b") && /(^|[;\s])font-weight:\s*normal/.test(style)) {
    element.replaceWith(...element.childNodes);
  } else if (element.matches("th") || (element.matches("span, p, td") && /(^|[;\s])font-weight:\s*(bold|[6-9]00)/.test(style))) {
    element.append(make("b", ...element.childNodes));
  }
}

function splitAtBreak(lineBreak) {
  const line = lineBreak.closest("p, h1, h2, h3, h4, h5, h6");
  if (!line) return lineBreak.replaceWith(make("p"));
  const rest = line.ownerDocument.createRange();
  rest.selectNodeContents(line);
  rest.setStartAfter(lineBreak);
  line.after(make("p", rest.extractContents()));
  return lineBreak.remove();
}

export function cleanHtml(html) {
  // The content policy reports styles and handlers even in an inert document, so they are renamed first.
  const unstyled = html.replace(/<style[^]*?<\/style>/gi, "").replace(/<[a-z][^<>]*>/gi, (tag) => tag.replace(/\s(style|on\w+)=/gi, " data-$1="));
  const { body } = new DOMParser().parseFromString(unstyled, "text/html");
  applyStyleSheets(body, html);
  convertWordLists(body);
  readAsShown(body, /mso-|urn:schemas-microsoft-com:office/.test(html));
  body.querySelectorAll("*").forEach(convertLook);
  body.querySelectorAll("br:not(.Apple-interchange-newline)").forEach(splitAtBreak);
  for (const one of body.querySelectorAll(":is(td, th, li) :is(table, thead, tbody, tfoot, tr, td, th, h1, h2, h3, h4, h5, h6)")) {
    one.replaceWith(make("div", ...one.childNodes));
  }
  body.querySelectorAll("table").forEach(splitMergedCells);
  return body.innerHTML;
}

// Plain text as elements: tab-separated lines are a table, and lines with a bullet or number a list.
export function convertText(text) {
  const body = make("div");
  let indents = [];
  const lines = text.replace(/[\r\n]+$/, "").split(/\r\n?|\n/);
  const isRow = (line = "") => line.trim().includes("\t") && !ITEM.test(line);
  lines.forEach((line, at) => {
    const item = ITEM.exec(line);
    const inTable = body.lastChild?.tagName === "TABLE";
    indents = item ? [...indents.filter((one) => one < item[1].length), item[1].length] : [];
    if (item) {
      moveIntoList(body.appendChild(make("p", item[3])), item[2], indents.length);
    } else if (isRow(line) || (line.includes("\t") && (inTable || isRow(lines[at + 1])))) {
      if (!inTable) body.append(make("table"));
      body.lastChild.append(make("tr", ...line.split("\t").map((cell) => make("td", make("p", cell)))));
    } else if (line || inTable) {
      body.append(make("p", line));
    }
  });
  return body;
}
