// Saves notes as they are typed. Until the server has a note it waits in localStorage, encrypted
// under a key that only this reader's pages hold, and is sent from whichever of them is opened next.

import { api, root } from "./api.js";

const PAUSE = 1000;
const RETRY = 5000;
const PREFIX = `lockgate-note:${root.dataset.reader}`;

const toHex = (bytes) => Array.from(new Uint8Array(bytes), (byte) => byte.toString(16).padStart(2, "0")).join("");
const fromHex = (text) => Uint8Array.from(text.match(/../g), (pair) => parseInt(pair, 16));
const key = () => window.crypto.subtle.importKey("raw", fromHex(root.dataset.notesKey), "AES-GCM", false, ["encrypt", "decrypt"]);

async function seal(path, note) {
  const iv = window.crypto.getRandomValues(new Uint8Array(12));
  const encode = (text) => new TextEncoder().encode(text);
  const plain = encode(JSON.stringify({ text: note.text, version: note.version }));
  return toHex(iv) + toHex(await window.crypto.subtle.encrypt({ name: "AES-GCM", iv, additionalData: encode(path) }, await key(), plain));
}

async function unseal(path, stored) {
  const bytes = fromHex(stored);
  const how = { name: "AES-GCM", iv: bytes.slice(0, 12), additionalData: new TextEncoder().encode(path) };
  return JSON.parse(new TextDecoder().decode(await window.crypto.subtle.decrypt(how, await key(), bytes.slice(12))));
}

export function keepNotes() {
  const unsent = new Map(); // by the note's path in the API: {text, version, stored}
  const formOf = (path) => root.querySelector(`form[data-note="${path}"]`);
  let timer;
  let sending = false;

  function say(path, text, failed) {
    const status = formOf(path) && formOf(path).querySelector("[role=status]");
    if (!status || status.textContent === text) return;
    status.textContent = text;
    status.className = failed ? "govuk-error-message" : "govuk-body-s";
  }

  function later(milliseconds) {
    clearTimeout(timer);
    timer = setTimeout(sendAll, milliseconds);
  }

  async function hold(path, text, version) {
    const note = { text, version, stored: "" };
    unsent.set(path, note);
    later(PAUSE);
    try {
      const stored = await seal(path, note);
      if (unsent.get(path) !== note) return;
      localStorage.setItem(PREFIX + path, stored);
      note.stored = stored;
    } catch (_) {
      note.stored = ""; // a browser without storage: the note is at risk, and leaving the page asks first
    }
  }

  function saved(path, note, { text, version }) {
    const form = formOf(path);
    const newer = unsent.get(path);
    if (newer !== note) {
      // What was typed meanwhile follows on this version, unless another window's text came in.
      if (text !== note.text) return later(PAUSE);
      if (form) form.elements.version.value = version;
      return hold(path, newer.text, version);
    }
    unsent.delete(path);
    if (note.stored && localStorage.getItem(PREFIX + path) === note.stored) localStorage.removeItem(PREFIX + path);
    if (!form) return root.querySelector("[data-lists-notes]") && !unsent.size && window.location.reload();
    form.elements.version.value = version;
    if (form.elements.text.value !== text) form.elements.text.value = text;
    return say(path, text === note.text ? "Saved" : "Saved, with what you wrote in another window");
  }

  async function sendAll() {
    if (sending) return later(PAUSE);
    sending = true;
    for (const [path, note] of Array.from(unsent)) {
      const answer = await api(path, { text: note.text, version: note.version });
      const meanwhile = note.stored ? "It is kept on this computer." : "Keep this page open, or copy it.";
      if (!answer) {
        say(path, `Not saved yet: there is no connection. ${meanwhile}`, true);
        later(RETRY);
      } else if (answer.ok) saved(path, note, answer.body);
      else if (answer.status === 422) say(path, `Not saved. ${answer.body.detail}`, true);
      else say(path, `Not saved yet. ${meanwhile} Reload the page and sign in.`, true);
    }
    sending = false;
  }

  function show(path) {
    const form = formOf(path);
    if (!form || !unsent.has(path)) return;
    form.elements.text.value = unsent.get(path).text;
    form.elements.version.value = unsent.get(path).version;
  }

  async function resume() {
    for (const name of Object.keys(localStorage).filter((one) => one.startsWith(`${PREFIX}/`))) {
      const [path, stored] = [name.slice(PREFIX.length), localStorage.getItem(name)];
      const note = await unseal(path, stored).catch(() => null); // else under an earlier key of the site
      if (note && !unsent.has(path)) unsent.set(path, Object.assign(note, { stored }));
      show(path);
    }
    sendAll();
  }

  const atRisk = () => Array.from(unsent.values()).filter((note) => !note.stored).map((note) => note.text);
  const typed = (form) => hold(form.dataset.note, form.elements.text.value, Number(form.elements.version.value));
  root.addEventListener("input", ({ target }) => {
    if (!target.form || !target.form.dataset.note) return;
    say(target.form.dataset.note, "");
    typed(target.form);
  });
  window.addEventListener("online", sendAll);
  window.addEventListener("beforeunload", (event) => {
    if (!atRisk().length) return;
    event.preventDefault();
    event.returnValue = "";
  });
  resume();
  return { atRisk, attach: (sheet) => sheet.querySelectorAll("form[data-note]").forEach((form) => show(form.dataset.note)) };
}
