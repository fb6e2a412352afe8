// The table of a case: one key for each answer, and the next row without loading the page again.
// Keys work only while the focus is in the table, and never for a row that is not on the screen yet.

const RENEW = "/session/refresh?next=/session/alive";
const TYPING = "input:not([type=checkbox]), select, textarea";
const MINUTE = 60 * 1000;
let renewed = 0;
const main = document.getElementById("main-content");
const status = Object.assign(document.createElement("p"), { className: "govuk-visually-hidden", role: "status" });
const work = () => document.getElementById("table-work");
main.after(status);

const focus = () => (main.querySelector(".govuk-error-summary a") ?? document.getElementById("table-card")).focus();

// Whatever is not the table, such as a sign-in or an error, is left to the browser. A change has a key, so sending it twice is safe.
async function show(url, options, otherwise) {
  if (work().ariaBusy) return;
  work().ariaBusy = "true";
  let page, answer;
  try {
    if (Date.now() - renewed > MINUTE) await fetch(RENEW).then(() => (renewed = Date.now()));
    answer = await fetch(url, options);
    page = new DOMParser().parseFromString(await answer.text(), "text/html");
  } catch {
    return otherwise();
  }
  if (!page.getElementById("table-work")) return otherwise();
  main.replaceChildren(...page.getElementById("main-content").childNodes);
  document.title = page.title;
  if (answer.ok) history.replaceState(null, "", answer.url);
  status.textContent = document.getElementById("table-done")?.textContent ?? "";
  focus();
}

main.addEventListener("submit", (event) => {
  const form = event.target;
  event.preventDefault();
  show(form.action, { method: "POST", body: new URLSearchParams(new FormData(form)) }, () => form.submit());
});

main.addEventListener("click", (event) => {
  const link = event.target.closest("#table-work a:not([data-leaves])");
  if (!link || event.ctrlKey || event.metaKey || event.shiftKey) return;
  event.preventDefault();
  show(link.href, {}, () => window.location.assign(link.href));
});

main.addEventListener("keydown", (event) => {
  const { target } = event;
  if (!work().contains(target) || event.ctrlKey || event.metaKey || event.altKey) return;
  if (event.key === "Escape") {
    target.closest("details")?.removeAttribute("open");
    return focus();
  }
  const control = [...work().querySelectorAll("[data-key]")].find((one) => one.dataset.key === event.key.toLowerCase());
  if (!control || target.matches(TYPING)) return;
  event.preventDefault();
  if (event.repeat || work().ariaBusy) return;
  control.click();
  control.closest("details[open]")?.querySelector("input:not([type=hidden]), select").focus();
});

focus();
