// The document's API, with access renewed when it has run out.
// A call fails in one of three ways: Unreachable (try again), SignedOut (wait for a sign-in), Refused (do not).

const RENEW = "/session/refresh?next=/session/alive";
const TOUCH = 4 * 60 * 1000; // well within the time after which an idle sign-in ends
const PATIENCE = 60 * 1000;
const AGAIN = [400, 408, 429]; // and every 5xx; a proxy says 400 or 408 of a body that broke off
const NOT_OURS = [401, 403, 404];

export class Unreachable extends Error {}
export class SignedOut extends Error {}
export class Refused extends Error {}
export const isFailure = (error) => [Unreachable, SignedOut, Refused].some((kind) => error instanceof kind);

const meta = (page, name) => page.querySelector(`meta[name="${name}"]`)?.content;
export const person = meta(document, "lockgate-person");
let token = meta(document, "csrf-token");
let touched = Date.now();

async function reach(url, options) {
  let answer;
  try {
    const response = await fetch(url, { credentials: "same-origin", signal: AbortSignal.timeout(PATIENCE), ...options });
    answer = { status: response.status, tag: response.headers.get("ETag"), text: await response.text() };
  } catch (error) {
    throw new Unreachable(error.message);
  }
  if (answer.status >= 500 || AGAIN.includes(answer.status)) throw new Unreachable(String(answer.status));
  return answer;
}

// What the page asks by itself keeps nobody signed in.
const UNATTENDED = { "X-Unattended": "yes" };

/** A page of the site, parsed. A new sign-in has a new form token. It must be the same person's: nobody sends another's decisions. */
export async function fetchPage(address, headers = {}) {
  const { text } = await reach(address, { headers });
  const page = new DOMParser().parseFromString(text, "text/html");
  if (meta(page, "lockgate-person") !== person) throw new SignedOut();
  token = meta(page, "csrf-token");
  return page;
}

/** Answers `{data, tag}`; `data` is null where there is none, or none newer than `tag`. With a body it is a POST.
 * Unless `base` says otherwise, it is about the document that is shown. */
export async function call(path, { body, tag, base = document.getElementById("workbench").dataset.api } = {}) {
  const send = () =>
    reach(base + path, {
      method: body ? "POST" : "GET",
      headers: { Accept: "application/json", "Content-Type": "application/json", "X-CSRFToken": token, ...(tag && { "If-None-Match": tag }) },
      body: body && JSON.stringify(body),
    });
  let answer = await send();
  if (answer.status === 401) answer = await reach(RENEW, { headers: UNATTENDED }).then(send);
  if (answer.status === 401) throw new SignedOut();
  if (NOT_OURS.includes(answer.status)) answer = await fetchPage(window.location.href, UNATTENDED).then(send);
  let data;
  try {
    data = answer.text ? JSON.parse(answer.text) : null;
  } catch (error) {
    throw new Unreachable(error.message); // something on the way answered in Lockgate's place
  }
  if (answer.status >= 400) throw new Refused(data?.detail ?? "Lockgate refused this.");
  return { data, tag: answer.tag };
}

/** Reading and deciding count as use of the sign-in. */
export function inUse() {
  if (Date.now() - touched < TOUCH) return;
  touched = Date.now();
  reach(RENEW).catch(() => {
    touched -= TOUCH / 2; // asked again sooner; the next call tells of the lost connection
  });
}
