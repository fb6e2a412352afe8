// Calls to Lockgate that renew access when it has run out.

const ALIVE = "/session/alive";
const PATIENCE = 20000;

export const root = document.querySelector("[data-reader]");

// Reading counts as use of the session; a page that nobody touches keeps nobody signed in.
let used = true;
for (const type of ["keydown", "pointerdown", "touchstart", "wheel"]) {
  window.addEventListener(type, () => (used = true), { passive: true });
}

function send(address, options) {
  const stop = new AbortController();
  setTimeout(() => stop.abort(), PATIENCE);
  return fetch(address, Object.assign({ credentials: "same-origin", signal: stop.signal }, options));
}

// Answers null if Lockgate could not be reached; status 401 means signed out.
export async function api(path, body) {
  const token = document.querySelector('meta[name="csrf-token"]').content;
  const headers = { Accept: "application/json", "Content-Type": "application/json", "X-CSRFToken": token };
  const options = body ? { method: "PUT", headers, body: JSON.stringify(body) } : { headers };
  try {
    let response = await send(root.dataset.reader + path, options);
    if (response.status === 401) {
      const renewal = await send(`/session/refresh?next=${ALIVE}`, { headers: used ? {} : { "X-Unattended": "yes" } });
      used = false;
      response = renewal.status >= 500 ? renewal : await send(root.dataset.reader + path, options);
    }
    if (response.status >= 500 || response.status === 429) return null;
    return { ok: response.ok, status: response.status, body: response.status === 204 ? {} : await response.json() };
  } catch (_) {
    return null;
  }
}

// One page of the document as the server renders it, or null.
export async function fetchSheet(address) {
  try {
    const response = await fetch(address, { credentials: "same-origin" });
    return new DOMParser().parseFromString(await response.text(), "text/html").querySelector(".reader-sheet");
  } catch (_) {
    return null;
  }
}
