// What pasted text shows, by the rules for Word files in shared/office.
// Their tables and patterns come with the page: see shared/office/paste_rules.py.

const RULES = JSON.parse(document.querySelector("[data-paste-rules]").dataset.pasteRules);
const { answer, note, exponent, ten, length } = RULES.patterns;
const FONTS = RULES.fonts.map(([name, stored, shown]) => ({ name: new RegExp(`^(?:${name})`), stored, shown }));
const UNSEEN = /display:\s*none|visibility:\s*hidden|mso-hide:\s*all|mso-(element|special-character):\s*comment/i;
const LINES = "p, li, td, th, div, body, h1, h2, h3, h4, h5, h6";
const WHITE = [255, 255, 255];
const BLACK = [0, 0, 0];
const UNANSWERED = 25; // a form field's result, where its default holds
const pen = document.createElement("canvas").getContext("2d");

export const getStyle = (element) => element.getAttribute("data-style") || "";
const isWhole = (pattern, text, flags = "s") => new RegExp(`^(?:${pattern})$`, flags).test(text);
const isAnswer = (text = "") => isWhole(answer, text.trim(), "i");

// The last value that an element's style gives to one of these properties.
function getProperty(element, names) {
  return [...getStyle(element).matchAll(new RegExp(`(?:^|;)\\s*(?:${names})\\s*:\\s*([^;]+)`, "gi"))].at(-1)?.[1].trim();
}

// What `read` first finds on an element or those around it.
function findAround(element, read) {
  return element && (read(element) || findAround(element.parentElement, read));
}

function listNodes(root, kind) {
  const walker = root.ownerDocument.createTreeWalker(root, kind);
  const nodes = [];
  while (walker.nextNode()) nodes.push(walker.currentNode);
  return nodes;
}

// The text of a node's paragraph before and after it.
function findNeighbours(node) {
  const texts = listNodes(node.parentElement.closest(LINES), NodeFilter.SHOW_TEXT).filter((one) => !node.contains(one));
  const read = (side) => texts.filter((one) => node.compareDocumentPosition(one) & side).map((one) => one.data).join("").replace(/\s/g, " ");
  return [read(Node.DOCUMENT_POSITION_PRECEDING), read(Node.DOCUMENT_POSITION_FOLLOWING)];
}

// Word hides text, and sets fonts, through its styles. Rules for other media are passed by.
export function applyStyleSheets(body, html) {
  const sheets = (html.match(/<style[^]*?<\/style>/gi) || []).join("");
  const plain = sheets.replace(/<\/?style[^>]*>|<!--|-->|\/\*[^]*?\*\/|@media[^{]*\{(?:[^{}]*\{[^{}]*\})*[^{}]*\}/gi, "");
  for (const rule of plain.split("}").reverse()) {
    const [selectors, style] = rule.split("{");
    for (const selector of style ? selectors.split(",") : []) {
      if (!/^\s*(?=\S)([a-z]\w*)?(\.[a-z_][\w-]*)?\s*$/i.test(selector)) continue;
      body.querySelectorAll(selector).forEach((one) => one.setAttribute("data-style", `${style};${getStyle(one)}`));
    }
  }
}

// The answer of a box to tick or a drop-down, from its FFData ([MS-DOC] 2.9.78) in hexadecimal.
function readField(hex) {
  const units = (hex.match(/.{4}/g) || []).map((one) => parseInt(one.slice(2) + one.slice(0, 2), 16));
  const [kind, result] = [units[2] & 3, (units[2] >> 2) & 31];
  let at = 5 + units[5] + 2; // past the name
  const chosen = result === UNANSWERED ? units[at] : result;
  if (kind !== 2) return kind === 1 ? RULES.boxes[Number(Boolean(chosen))] : "";
  at += 1;
  for (let text = 0; text < 5; text += 1) at += units[at] + 2; // format, two helps, two macros
  at += 3; // the head of the list
  for (let entry = 0; entry < chosen; entry += 1) at += units[at] + 1;
  return String.fromCharCode(...units.slice(at + 1, at + 1 + units[at]));
}

function writeAnswers(body) {
  for (const comment of listNodes(body, NodeFilter.SHOW_COMMENT)) {
    const hex = /<w:data>\s*(FFFFFFFF[\dA-F\s]+)<\/w:data>/i.exec(comment.data)?.[1];
    if (hex) comment.replaceWith(readField(hex.replace(/\s/g, "")));
  }
  for (const field of body.querySelectorAll("input:not([type=hidden], [type=password]), select")) {
    const box = field.matches("[type=checkbox], [type=radio]") && RULES.boxes[Number(field.checked)];
    field.replaceWith(box || (field.selectedOptions?.[0]?.text ?? field.value));
  }
}

// Words in a font of signs stay words.
function writeSigns(node) {
  const family = findAround(node.parentElement, (one) => getProperty(one, "font-family|mso-symbol-font-family") || one.getAttribute("face"));
  const name = (family || "").split(",")[0].replace(/[^a-z\d]/gi, "").toLowerCase();
  const font = FONTS.find((one) => one.name.test(name));
  if (!font) return;
  const show = (letter) => font.shown[font.stored.indexOf(letter)] ?? letter;
  if (font === FONTS[0]) {
    const typed = node.data.replace(/[\uf041-\uf05a\uf061-\uf07a]/g, (one) => String.fromCharCode(one.charCodeAt(0) & 0xff));
    node.data = typed.replace(/[a-z]{2,}|[^]/gi, (one) => (one.length > 1 ? one : show(one)));
  } else {
    const shown = node.data.replace(/[^]/g, show);
    if (!/\p{L}/u.test(shown)) node.data = shown;
  }
}

function levelRaised(element) {
  const [before, after] = findNeighbours(element);
  const mark = element.textContent;
  const power = new RegExp(ten).test(before) ? isWhole(exponent, mark) : /^\s*[23]\s*$/.test(mark) && new RegExp(length).test(before);
  if (/^[o0]$/.test(mark) && /^[CF]/.test(after) && /\d\s*$/.test(before)) {
    element.replaceChildren("°");
  } else if (power) {
    element.prepend("^");
  } else if (isWhole(note, mark) && !(mark === "c" && before.endsWith("M"))) {
    if (/\S$/.test(before)) element.prepend(" ");
    if (/^[\p{L}\d]/u.test(after) && /\S$/.test(mark)) element.append(" ");
  }
}

// Red, green and blue; nothing for what is no colour or can be seen through.
function parseColour(written) {
  pen.fillStyle = "transparent";
  pen.fillStyle = (written || "").replace(/^windowtext$/i, "black");
  return /^#(..)(..)(..)$/.exec(pen.fillStyle)?.slice(1).map((one) => parseInt(one, 16));
}

function nameColour([red, green, blue]) {
  const [most, least] = [Math.max(red, green, blue), Math.min(red, green, blue)];
  if (most - least <= 16 || most <= 64) return "grey";
  const hue = ((Math.atan2(Math.sqrt(3) * (green - blue), 2 * red - green - blue) * 180) / Math.PI + 360) % 360;
  return RULES.hues.find(([below]) => hue < below)[1];
}

const getInk = (element) => parseColour(getProperty(element, "color") || element.getAttribute("color"));
const getFill = (element) => parseColour(getProperty(element, "background|background-color") || element.getAttribute("bgcolor") || (element.matches("mark") ? "yellow" : ""));

// Only office programs copy every ground with the text. On a dark one, they show automatic text in white.
function isBlackedOut({ parentElement }) {
  const [ink, filled] = [findAround(parentElement, getInk), findAround(parentElement, (one) => getFill(one) && one)];
  const ground = filled ? getFill(filled) : WHITE;
  if (!ink && !filled?.matches("span")) return false;
  return (ink || BLACK).every((value, at) => Math.abs(value - ground[at]) <= 32);
}

// A highlight and red always get a note; other colours and underlining only where they pick an option.
function chooseNote(node) {
  const element = node.parentElement;
  if (element.closest("a[href], h1, h2, h3, h4, h5, h6")) return "";
  const filled = findAround(element, (one) => getFill(one) && one);
  const fill = filled ? nameColour(getFill(filled)) : "grey";
  if (fill !== "grey" && filled.matches("span, mark")) return `highlighted ${fill}`.replace(" yellow", "");
  if (element.closest("ins")) return ""; // its colour is that of its author
  const ink = nameColour(findAround(element, getInk) || BLACK);
  if (ink === "red" && fill === "grey") return "in red";
  const underlined = findAround(element, (one) => one.matches("u") || /underline/.test(getProperty(one, "text-decoration")));
  if (!underlined && ink === "grey") return "";
  const [before, after] = findNeighbours(node);
  const beside = [/(\S+)\s*$/.exec(before)?.[1], /^\s*(\S+)/.exec(after)?.[1]];
  const slashed = (/\/\s*$/.test(before) || /^\s*\//.test(after)) && node.data.trim().split(/\s+/).length <= 5;
  const listed = isAnswer(node.data) && (!beside.some(Boolean) || beside.some((one) => isAnswer(one) || one === "or"));
  if (!(slashed || listed) || /^[:?]/.test(after)) return "";
  return underlined ? "underlined" : `in ${ink}`;
}

// One note, or one bar, for neighbouring runs of a paragraph that look alike.
function writeNotes(body, fromOffice) {
  const runs = listNodes(body, NodeFilter.SHOW_TEXT).filter((node) => node.data.trim()).map((node) => ({
    node,
    line: node.parentElement.closest(LINES),
    said: fromOffice && isBlackedOut(node) ? RULES.bar : chooseNote(node),
  }));
  runs.forEach(({ node, line, said }, at) => {
    const [first, last] = [runs[at - 1], runs[at + 1]].map((one) => one?.line !== line || one.said !== said);
    if (said === RULES.bar) node.data = node.data.replace(/\S(?:[^]*\S)?/, first ? said : "");
    else if (said) node.data = node.data.replace(/\S(?:[^]*\S)?/, (words) => `${first ? `[${said}: ` : ""}${words}${last ? "]" : ""}`);
  });
}

export function readAsShown(body, fromOffice) {
  for (const element of body.querySelectorAll("*")) {
    if (element.matches("del, [hidden], .msoDel, .msocomanchor, script") || UNSEEN.test(getStyle(element))) element.remove();
  }
  listNodes(body, NodeFilter.SHOW_TEXT).forEach(writeSigns);
  writeAnswers(body);
  const isRaised = (one) => one.matches("sup") || getProperty(one, "vertical-align") === "super";
  [...body.querySelectorAll("*")].filter((one) => isRaised(one) && !findAround(one.parentElement, isRaised)).forEach(levelRaised);
  writeNotes(body, fromOffice);
}
