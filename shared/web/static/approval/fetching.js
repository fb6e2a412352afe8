// Asks for the second reader's page without loading it.

import { person, SignedOut, Unreachable } from "../workbench/api.js";

const PATIENCE = 5 * 60 * 1000;

const meta = (page, name) => page.querySelector(`meta[name="${name}"]`)?.content;

async function reach(url, body) {
  let answer, text;
  try {
    answer = await fetch(url, { method: body ? "POST" : "GET", body, headers: { "X-In-Place": "yes" }, signal: AbortSignal.timeout(PATIENCE) });
    text = await answer.text();
  } catch (error) {
    throw new Unreachable(error.message);
  }
  if (answer.status >= 500) throw new Unreachable(String(answer.status));
  const page = new DOMParser().parseFromString(text, "text/html");
  for (const one of page.querySelectorAll("noscript")) one.remove(); // here its fields would be real ones
  const ours = page.getElementById("approval") && meta(page, "lockgate-person") === person;
  return { page: ours ? page : null, url: answer.url, elsewhere: answer.status === 204 && answer.headers.get("Location") };
}

/** Answers `{page}`, or `{elsewhere}` for an address to load. `page` is null if the answer was another page.
 * With `fields` it is a POST, which is sent again if a new sign-in has outdated the form's token.
 * Throws Unreachable or SignedOut. */
export async function fetchPage(url, fields) {
  const first = await reach(url, fields);
  if (first.page || first.elsewhere || !fields) return first;
  const present = await reach(window.location.href);
  if (new URL(present.url).pathname.startsWith("/sign-in")) throw new SignedOut();
  if (!present.page) return first;
  const token = meta(present.page, "csrf-token");
  document.querySelector('#approval [name="csrf_token"]').value = token;
  fields.set("csrf_token", token);
  return reach(url, fields);
}
