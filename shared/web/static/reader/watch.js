// Closes the reader when its bundle or document is taken back, or the sign-in ends. A recall cannot
// be heard without a connection, so the pages are then hidden until Lockgate answers again.

import { api, root } from "./api.js";

const ASK = 15000;
const TRUST = 50000; // how long an answer counts, from when it was asked for
const SAID = {
  away: ["The connection was lost", "The pages come back by themselves when you are online again."],
  out: ["You were signed out", "Your place and anything that you noted are kept.", "Sign in and carry on"],
  closed: ["This can no longer be read", "It was taken back, or its last day has passed.", "See what you can read"],
  changed: ["This has changed", "A document was taken back or replaced.", "See what you can read"],
};

function element(tag, className, text) {
  return Object.assign(document.createElement(tag), { className, textContent: text });
}

// ``atRisk`` gives the notes that are neither saved nor kept, so that they can be copied.
export function watch(atRisk) {
  const notice = document.querySelector("[data-reader-notice]");
  let answered = Date.now();
  let state = "";
  const known = root.dataset.items.split(" ").filter(Boolean);

  function show(now) {
    if (state === now || !root.isConnected) return;
    state = now;
    notice.textContent = "";
    root.classList.toggle("reader--away", now === "away");
    if (!now) return;
    const [heading, text, way] = SAID[now];
    notice.append(element("h2", "govuk-heading-m", heading), element("p", "govuk-body", text));
    if (!way) return;
    const link = element("a", "govuk-button", way);
    link.href = now === "out" ? window.location.pathname : root.dataset.home;
    notice.append(link);
    for (const note of atRisk()) notice.append(element("p", "govuk-inset-text lockgate-typed", `Not saved, please copy it: ${note}`));
    root.remove();
    window.scrollTo(0, 0);
  }

  async function ask() {
    if (!root.isConnected) return;
    const asked = Date.now();
    const answer = await api("/status");
    if (!answer) return;
    if (!answer.ok) return show(answer.status === 401 ? "out" : "closed");
    if (known.some((item) => !answer.body.items.includes(item))) return show("changed");
    answered = Math.max(answered, asked);
    show("");
  }

  const doubt = () => !document.hidden && Date.now() - answered > TRUST && show("away");
  const again = () => (doubt(), ask());
  setInterval(ask, ASK);
  setInterval(doubt, 1000);
  document.addEventListener("visibilitychange", again);
  window.addEventListener("online", ask);
  window.addEventListener("pageshow", (event) => event.persisted && again());
}
