// The keys of a relative's paragraphs. They work while the form has the focus, and it works without them.

const form = document.getElementById("paragraphs");
const isInView = (element) => element.getBoundingClientRect().bottom <= window.innerHeight + 1;

// Enter answers only once the last paragraph has been on the screen; until then it scrolls on.
function goOn() {
  if (isInView([...form.querySelectorAll(".paragraph")].at(-1))) document.getElementById("answer").click();
  else window.scrollBy(0, 0.85 * window.innerHeight);
}

function change(paragraph) {
  const [out, shown] = paragraph.querySelectorAll("[type=radio]");
  const chosen = out.checked ? shown : out;
  chosen.checked = true;
  chosen.focus();
}

form.addEventListener("keydown", (event) => {
  const { key, target } = event;
  if (event.ctrlKey || event.metaKey || event.altKey || target.matches("select")) return;
  const paragraph = /^[a-z1-9]$/i.test(key) && form.querySelector(`[data-key="${key.toLowerCase()}"]`);
  if (!paragraph && (key !== "Enter" || target.matches("a, button, summary"))) return;
  event.preventDefault();
  if (event.repeat) return;
  if (paragraph) change(paragraph);
  else goOn();
});

// Choosing a part means that the rest is shown. With no part left, all of it is out again.
form.addEventListener("change", ({ target }) => {
  if (target.type !== "checkbox") return;
  const paragraph = target.closest(".paragraph");
  paragraph.querySelector(`[type=radio][value="${paragraph.querySelector("[type=checkbox]:checked") ? "in" : "out"}"]`).checked = true;
});

if (!document.querySelector(".govuk-error-summary")) form.focus({ preventScroll: true });
