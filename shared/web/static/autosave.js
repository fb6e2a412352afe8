// A form that saves itself as one types. It has a button of its own, and works without this.
//
// <script type="module" src="{{ asset('autosave.js') }}"></script>, in the block "head"
// <form data-autosave="URL"> holds <p data-autosave-status role="status"></p>.
//   POST URL with the form's fields, one request at a time, also when the page is left.
//   2xx from URL itself      saved
//   4xx {"detail": "…"}      not saved: the detail is shown, and more typing tries again
//   5xx, or no answer        not saved: tried again by itself
//   Any JSON answer may hold {"fields": {name: value}}, new values for the form's hidden fields.

const PAUSE = 1500; // after the last key
const LONGEST = 10000; // while the keys never stop
const RETRY = 5000;
const KEEPALIVE = 60000; // browsers finish no larger request for a page that is gone

function autosave(form) {
  const url = new URL(form.dataset.autosave, window.location.href);
  const status = form.querySelector("[data-autosave-status]");
  const typed = () => new URLSearchParams(new FormData(form)).toString();
  let unsaved = false;
  let sending = null;
  let submitted = false;
  let timer;
  let since = 0;

  // The same words are not said twice: a screen reader would interrupt every sentence.
  function say(text, failed) {
    if (!status || status.textContent === text) return;
    status.textContent = text;
    status.classList.toggle("govuk-error-message", Boolean(failed));
  }

  function later(milliseconds) {
    clearTimeout(timer);
    timer = setTimeout(save, milliseconds);
  }

  async function send() {
    const body = typed();
    const response = await fetch(url, {
      method: "POST",
      credentials: "same-origin",
      keepalive: document.hidden && body.length < KEEPALIVE,
      headers: { Accept: "application/json", "Content-Type": "application/x-www-form-urlencoded" },
      body,
    }).catch(() => null);
    if (!response || response.status >= 500) {
      say("Not saved yet: Lockgate cannot be reached. Keep this page open.", true);
      return later(RETRY);
    }
    // Renewed access leads back to the same address; anywhere else means signed out.
    if (new URL(response.url).pathname !== url.pathname) {
      return say("Not saved: you were signed out. Copy what you typed, then reload the page and sign in.", true);
    }
    const answer = (await response.json().catch(() => null)) || {};
    if (response.ok) unsaved = typed() !== body;
    for (const field of form.querySelectorAll('input[type="hidden"]')) {
      if (answer.fields && field.name in answer.fields) field.value = answer.fields[field.name];
    }
    if (!response.ok) return say(answer.detail || "Not saved. Copy what you typed, then reload the page.", true);
    if (unsaved) return later(PAUSE);
    return say(`Saved at ${new Date().toLocaleTimeString("en-GB", { hour: "2-digit", minute: "2-digit" })}`);
  }

  function save() {
    if (!unsaved || submitted) return;
    if (sending) {
      later(PAUSE);
      return;
    }
    since = 0;
    sending = send().finally(() => {
      sending = null;
    });
  }

  form.addEventListener("input", () => {
    unsaved = true;
    submitted = false;
    since = since || Date.now();
    later(Math.min(PAUSE, since + LONGEST - Date.now()));
  });

  // The button waits for a save that is under way, which could else arrive after it.
  form.addEventListener("submit", (event) => {
    submitted = true;
    if (!sending || !form.requestSubmit) return;
    event.preventDefault();
    sending.then(() => form.requestSubmit(event.submitter));
  });

  document.addEventListener("visibilitychange", () => document.hidden && save());
  window.addEventListener("beforeunload", (event) => {
    if (!unsaved || submitted) return;
    save();
    event.preventDefault();
    event.returnValue = "";
  });
  say("This is saved as you type.");
}

document.querySelectorAll("form[data-autosave]").forEach(autosave);
