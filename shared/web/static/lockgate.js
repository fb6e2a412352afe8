// Everything here is an improvement of a page that already works without it. Browsers that know modules
// but no newer syntax, such as those of old phones, must be able to read it, or they run none of it.
//
// Upload: <form data-module="lockgate-upload" data-create="/…" …> with one file input.
//   POST data-create {"size": n, "name": "…"}, Idempotency-Key   -> 201, Location: <upload>
//        The same key answers the same upload, also on another day and in another browser.
//   HEAD <upload>                                -> Upload-Offset: bytes held so far
//   PATCH <upload>, Upload-Offset, body          -> 204, Upload-Offset: bytes held now
//   POST <upload>/complete                       -> 200 {"next": "/…"}  (or data-done on the form)
// Progress: <div data-module="lockgate-progress" data-source="/…" data-seconds="3">
//   holds a line with role="status" and one element, the list. Both are fetched again until the list
//   has data-finished. The line stays in place, and only what changes in it is read out.
//   An element #file-alerts after them replaces the page's own; its data-title begins the page's title.
// Quote: <strong data-module="lockgate-quote" data-source="/…"> gets the plain text that another service has there.
// Drop zone: <input type="file" class="lockgate-drop"> shows when files hover over it, and lists several.
// Printing: <button data-module="lockgate-print" disabled>.
// A place of the page that its address points to, if it has tabindex="-1", gets the focus.

import { initAll } from "./govuk/govuk-frontend.min.js";

const CHUNK = 8 * 1024 * 1024; // one sealed part
const SAMPLE = 64 * 1024; // read from both ends of a file, to know it again
const SETTLED = ["accepted", "refused", "abandoned"];
const PATIENCE = [1, 2, 4, 8, 15, 30, 30, 30]; // seconds before each new attempt
const AGAIN = [400, 408, 429]; // and every 5xx; a proxy says 400 or 408 of a body that broke off
const TURNS = 360; // about an hour of waiting for other people's files
const MOST_A_MINUTE = 800; // requests; the site allows an address 1,200, and an office shares one
const MINUTE = 60 * 1000;
const TOUCH = 5 * 60 * 1000; // well within the half hour after which an idle session ends
const ALIVE = "/session/alive";
const WATCHED = "lockgate-watched"; // when a list last fetched itself, in any window

document.body.classList.add("js-enabled", "govuk-frontend-supported");

const place = document.getElementById(window.location.hash.slice(1));
if (place && place.matches('[tabindex="-1"]')) {
  // Else the banner takes the focus first, and the page to its top.
  for (const banner of document.querySelectorAll(".govuk-notification-banner")) banner.dataset.disableAutoFocus = "true";
  place.focus();
}
initAll();

const wait = (seconds) => new Promise((resolve) => setTimeout(resolve, seconds * 1000));
const token = () => (document.querySelector('meta[name="csrf-token"]') || { content: "" }).content;
const watched = () => localStorage.setItem(WATCHED, Date.now());
const renewAccess = () => fetch(`/session/refresh?next=${ALIVE}`, { credentials: "same-origin" });

// Typing and sending count as use, so that a long text can still be saved and a large file arrives.
// Answers whether the session is over; whoever could not be asked is asked again five minutes later.
let used = Date.now();
async function isOver() {
  if (!token() || Date.now() - used < TOUCH) return false;
  used = Date.now();
  const answer = await renewAccess().catch(() => null);
  return answer !== null && answer.ok && new URL(answer.url).pathname !== ALIVE;
}

async function call(url, options = {}) {
  const headers = Object.assign({ Accept: "application/json", "X-CSRFToken": token() }, options.headers);
  const send = () => fetch(url, Object.assign({ credentials: "same-origin" }, options, { headers }));
  let response = await send();
  if (response.status === 401) {
    const renewal = await renewAccess();
    response = renewal.status >= 500 ? renewal : await send(); // who could not be asked signed nobody out
  }
  return response;
}

class Failure extends Error {}

async function explain(response) {
  if (response.status === 401) return new Failure("You were signed out. Reload the page, sign in and choose the file again to continue.");
  const problem = await response.json().catch(() => ({}));
  return new Failure(problem.detail || "The upload was refused. Reload the page and try again.");
}

// Lockgate is away or has no room, or a request broke off on its way: the same may be asked again.
class Later extends Error {
  constructor({ code, detail }, seconds) {
    super(code);
    this.reason = code === "request-stalled" ? "" : detail; // Lockgate's own words, if it answered
    this.seconds = seconds;
  }
}

const askedAt = []; // when the latest requests were sent, the oldest first

// Hundreds of small files would otherwise use up the site's limit, and every page would be refused.
async function keepWithinLimit() {
  if (askedAt.length >= MOST_A_MINUTE) {
    const left = askedAt.shift() + MINUTE - performance.now();
    if (left > 0) await wait(left / 1000);
  }
  askedAt.push(performance.now());
}

async function ask(url, options) {
  await keepWithinLimit();
  const response = await call(url, options);
  if (response.status < 500 && !AGAIN.includes(response.status)) return response;
  const problem = await response.json().catch(() => ({})); // a proxy answers with a page
  throw new Later(problem, Number(response.headers.get("Retry-After")));
}

// What a step of an upload answers, tried again until it is refused or patience runs out.
// Each step may be done twice without harm.
async function patiently(step, say) {
  let failures = 0;
  let turns = 0;
  for (;;) {
    try {
      return await step(failures > 0);
    } catch (error) {
      if (error instanceof Failure) throw error;
      if (error.message === "transfers-busy") {
        if (turns++ >= TURNS) throw new Failure("Lockgate is still busy with other files. Press the button to continue.");
        failures = 0;
        say("Lockgate is busy with other files. Keep this page open and yours will be sent.");
        await wait((error.seconds || 10) * (0.5 + Math.random())); // not all at the same moment
      } else {
        if (failures >= PATIENCE.length) throw error.reason ? new Failure(error.reason) : error;
        say(error.reason ? "Lockgate cannot take this right now. Trying again…" : "The connection was lost. Trying again…");
        await wait(PATIENCE[failures++]);
      }
    }
  }
}

async function held(url) {
  const response = await ask(url, { method: "HEAD" });
  if (response.status === 401) throw await explain(response);
  if (!response.ok) throw new Failure("The upload can no longer be continued. Choose the file again.");
  return Number(response.headers.get("Upload-Offset"));
}

// Sends one part, and answers how many bytes are held then.
async function sendChunk(file, url, offset) {
  if (offset >= file.size) return offset;
  isOver(); // if so, this part or the next is refused
  const response = await ask(url, {
    method: "PATCH",
    headers: { "Upload-Offset": String(offset), "Content-Type": "application/offset+octet-stream" },
    body: file.slice(offset, offset + CHUNK),
  }).catch(async (error) => {
    await read([file.slice(0, 1)]);
    throw error;
  });
  if (response.status === 409) {
    const { code, facts } = await response.json();
    if (code === "upload-offset") return facts.offset;
    begun.delete(file);
    throw new Failure("This upload was cancelled. Press the button to send the file again.");
  }
  if (!response.ok) throw await explain(response);
  return Number(response.headers.get("Upload-Offset"));
}

async function sendChunks(file, url, show) {
  let offset = 0;
  const say = (text) => show(offset, text);
  offset = await patiently(() => held(url), say);
  while (offset < file.size) {
    show(offset);
    offset = await patiently(async (failed) => sendChunk(file, url, failed ? await held(url) : offset), say);
  }
  show(file.size);
}

// A file that was changed or moved since it was chosen cannot be read; that is no lost connection.
async function read(parts) {
  return new Response(new Blob(parts)).arrayBuffer().catch(() => {
    throw new Failure("This file was changed or moved. Choose it again.");
  });
}

// What the service knows a file by. Nothing of it stays in the browser.
async function fingerprint(form, file) {
  // Over plain http there is no digest, and a file is known only while this page is open.
  if (!window.crypto.subtle) return window.crypto.getRandomValues(new Uint32Array(4)).join("-");
  const about = [form.dataset.create, file.name, file.size, file.lastModified, ""].join("\n");
  const sample = await read([about, file.slice(0, SAMPLE), file.slice(-SAMPLE)]);
  const digest = await window.crypto.subtle.digest("SHA-256", sample);
  return Array.from(new Uint8Array(digest), (byte) => byte.toString(16).padStart(2, "0")).join("");
}

const begun = new Map(); // the upload of each file chosen on this page

async function begin(form, file, say) {
  if (begun.has(file)) return begun.get(file);
  const known = await fingerprint(form, file);
  for (let again = 0; ; again += 1) {
    const announcement = {
      method: "POST",
      headers: { "Content-Type": "application/json", "Idempotency-Key": `${known}-${again}` },
      body: JSON.stringify({ size: file.size, name: file.name }),
    };
    const response = await patiently(() => ask(form.dataset.create, announcement), say);
    if (!response.ok) throw await explain(response);
    const { state, needs_password: locked } = await response.json();
    if (SETTLED.includes(state) && !locked) continue; // it was sent before, and is now sent anew
    begun.set(file, response.headers.get("Location"));
    return begun.get(file);
  }
}

function uploadLine(form, file) {
  const line = document.createElement("div");
  const label = document.createElement("label");
  const bar = document.createElement("progress");
  const state = document.createElement("p");
  line.className = "lockgate-upload__file";
  label.className = "govuk-label";
  label.textContent = file.name;
  bar.max = Math.max(file.size, 1);
  bar.value = 0;
  label.append(document.createElement("br"), bar);
  state.className = "govuk-hint lockgate-upload__state";
  state.setAttribute("role", "status");
  line.append(label, state);
  form.append(line);
  let said = -1;
  const show = (offset, text) => {
    bar.value = offset;
    const tenth = Math.floor((10 * offset) / bar.max);
    if (text || tenth !== said) state.textContent = text || `${tenth * 10}% sent`;
    said = text ? -1 : tenth;
  };
  const fail = (text) => {
    state.className = "lockgate-upload__state lockgate-upload__state--failed";
    state.textContent = text;
  };
  return { show, fail };
}

// The page's title without what an error has put before it.
const alertsTitle = () => (document.getElementById("file-alerts") || { dataset: {} }).dataset.title || "";
const plainTitle = document.title.slice(alertsTitle().length).replace(/^Error: /, "");
const FAILED = "failed-files";

function retitle() {
  const hasErrors = document.querySelector(".govuk-error-summary");
  document.title = (alertsTitle() || (hasErrors ? "Error: " : "")) + plainTitle;
}

// Lists the files that did not arrive at the top of the page, each with what to do.
function showFailures(failures, input) {
  for (const old of document.querySelectorAll(`#${FAILED}`)) old.remove();
  if (failures.length) {
    const append = (parent, tag, className) => parent.appendChild(Object.assign(document.createElement(tag), { className }));
    const summary = Object.assign(document.createElement("div"), { id: FAILED, className: "govuk-error-summary", tabIndex: -1 });
    const alert = append(summary, "div", "");
    alert.setAttribute("role", "alert");
    append(alert, "h2", "govuk-error-summary__title").textContent = failures.length > 1 ? `${failures.length} files were not sent` : "1 file was not sent";
    const list = append(append(alert, "div", "govuk-error-summary__body"), "ul", "govuk-list govuk-error-summary__list govuk-!-text-break-word");
    for (const [name, text] of failures) {
      const line = append(list, "li", "");
      Object.assign(append(line, "a", ""), { href: `#${input.id}`, textContent: name });
      line.append(`: ${text}`);
    }
    document.querySelector("main").prepend(summary);
    summary.focus();
  }
  retitle();
}

function upload(form) {
  form.classList.add("lockgate-upload");
  const input = form.querySelector('input[type="file"]');
  const button = form.querySelector('button[type="submit"], button:not([type])');
  const arrived = new Set(); // not sent again when the button is pressed for those that failed
  if (!input || !window.fetch || !form.dataset.create) return;
  form.addEventListener("submit", async (event) => {
    if (!input.files.length) return;
    event.preventDefault();
    button.disabled = true;
    for (const state of form.querySelectorAll(".lockgate-upload__state--failed")) state.parentElement.remove();
    let next = form.dataset.done;
    const failures = [];
    showFailures(failures, input);
    for (const file of input.files) {
      if (arrived.has(file)) continue;
      const { show, fail } = uploadLine(form, file);
      try {
        const url = await begin(form, file, (text) => show(0, text));
        await sendChunks(file, url, show);
        const done = await patiently(() => ask(`${url}/complete`, { method: "POST" }), (text) => show(file.size, text));
        if (!done.ok) throw await explain(done);
        arrived.add(file);
        next = (await done.json().catch(() => ({}))).next || next;
      } catch (error) {
        const text = error instanceof Failure ? error.message : "The connection was lost. Press the button to continue.";
        failures.push([file.name, text]);
        fail(text);
      }
    }
    button.disabled = false;
    showFailures(failures, input);
    if (failures.length) lists.forEach((look) => look());
    else if (next) window.location.assign(next);
  });
}

function dropZone(input) {
  const chosen = document.createElement("ul"); // for several files a browser shows only their number
  chosen.className = "govuk-list govuk-!-text-break-word";
  input.after(chosen);
  for (const type of ["dragenter", "dragleave", "drop"]) {
    input.addEventListener(type, () => input.classList.toggle("lockgate-drop--over", type === "dragenter"));
  }
  input.addEventListener("change", () => {
    chosen.textContent = "";
    for (const file of input.files.length > 1 && !input.webkitdirectory ? input.files : []) {
      chosen.appendChild(document.createElement("li")).textContent = file.name;
    }
  });
  // A file that is dropped beside the box would open in place of the page.
  for (const type of ["dragover", "drop"]) {
    window.addEventListener(type, (event) => {
      if (event.target !== input && Array.from(event.dataTransfer.types).includes("Files")) event.preventDefault();
    });
  }
}

// Each answer brings form tokens of its own, which are no news.
const withoutTokens = (list) => list.outerHTML.replace(/(name="csrf_token" value=")[^"]*/g, "$1");

// A file that was refused just now gets the focus, unless somebody is filling in a form.
function updateAlerts(fresh) {
  const shown = document.getElementById("file-alerts");
  if (!shown || !fresh) return;
  const listRefused = (alerts) => Array.from(alerts.querySelectorAll("li"), (line) => line.textContent);
  const before = listRefused(shown);
  const hadFocus = shown.contains(document.activeElement);
  const summary = fresh.querySelector(".govuk-error-summary");
  for (const alerts of [shown, fresh]) alerts.querySelectorAll("noscript").forEach((one) => one.remove());
  if (shown.textContent === fresh.textContent) return;
  if (summary) summary.removeAttribute("autofocus");
  const kept = shown.querySelector(".govuk-error-summary");
  if (kept && listRefused(fresh).join() === before.join()) { // it stays, so as not to be read out again
    while (kept.nextSibling) kept.nextSibling.remove();
    summary.remove();
    shown.append(...fresh.children);
    return;
  }
  shown.replaceWith(fresh);
  retitle();
  const isNews = listRefused(fresh).some((line) => !before.includes(line));
  if (summary && (hadFocus || (isNews && !document.activeElement.matches("input, textarea, select")))) summary.focus();
}

function update(region, fresh) {
  updateAlerts(fresh.querySelector("#file-alerts"));
  const [status, list] = region.children;
  const [newStatus, newList] = fresh.children;
  if (status.textContent !== newStatus.textContent) status.textContent = newStatus.textContent;
  if (list.contains(document.activeElement)) return; // somebody is about to press a button there
  if (withoutTokens(list) !== withoutTokens(newList)) list.replaceWith(newList);
}

function progress(region) {
  const seconds = Number(region.dataset.seconds) || 3;
  const source = new URL(region.dataset.source, window.location.href).href;
  let timer;
  const later = () => {
    clearTimeout(timer); // an upload may have looked between two rounds
    if (region.querySelector("[data-finished]")) return;
    timer = setTimeout(document.hidden ? later : look, seconds * 1000);
  };
  const look = async () => {
    watched();
    try {
      const response = await call(source, { headers: { Accept: "text/html", "X-Unattended": "yes" } });
      // Renewed access leads back to the source; anywhere else means signed out.
      if (response.url !== source || response.status === 404) return window.location.reload();
      if (response.ok) update(region, new DOMParser().parseFromString(await response.text(), "text/html").body);
    } catch (_) {
      // The next round tries again; what is shown stays as it was.
    }
    return later();
  };
  if (!region.querySelector("[data-finished]")) watched();
  later();
  return look;
}

async function quote(element) {
  const response = await call(element.dataset.source, { headers: { Accept: "text/plain" } });
  // Anything else is the page for signing in, or of an error. The link beside it leads to the words.
  const isText = response.ok && response.headers.get("Content-Type").startsWith("text/plain");
  if (isText) element.textContent = await response.text();
}

document.addEventListener("input", async ({ target }) => {
  if (!(await isOver())) return;
  const said = document.getElementById("lockgate-over") || document.createElement("p");
  said.id = "lockgate-over";
  said.className = "govuk-error-message";
  said.setAttribute("role", "alert");
  said.textContent = "You were signed out, and this form cannot be sent. Copy what you typed, then reload the page and sign in.";
  (target.closest(".govuk-form-group") || target.parentElement).append(said);
});

const lists = [...document.querySelectorAll('[data-module="lockgate-progress"]')].map(progress);
document.querySelectorAll('[data-module="lockgate-upload"]').forEach(upload);
document.querySelectorAll('[data-module="lockgate-quote"]').forEach(quote);
document.querySelectorAll(".lockgate-drop").forEach(dropZone);
for (const button of document.querySelectorAll('[data-module="lockgate-print"]')) {
  button.disabled = false;
  button.addEventListener("click", () => window.print());
}

// What a list fetches by itself keeps nobody signed in, though it renews access; opening any page does.
if (token() && Date.now() - Number(localStorage.getItem(WATCHED)) < TOUCH) renewAccess().catch(() => {});

export { Failure, ask, explain, fingerprint, patiently, sendChunks, showFailures };
