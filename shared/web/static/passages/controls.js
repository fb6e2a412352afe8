// Finds what a key presses. A `data-question` is a fold whose own keys work only while it is open.

const SAME_AS = { ArrowDown: ".", ArrowUp: "," };

const listQuestions = (form) => [...form.querySelectorAll("[data-question]")];
const findOpenQuestion = (form) => listQuestions(form).findLast((question) => question.open);

/** Returns the control that has a key, if any. While a question is open, the keys only answer or close it. */
export function findControl(form, key) {
  const question = findOpenQuestion(form);
  if (key === "Escape") return question?.querySelector("summary");

  const controls = [...form.querySelectorAll(`[data-key~="${CSS.escape(SAME_AS[key] ?? key)}"]`)];
  // A question can be opened at any time, and looking at the page decides nothing.
  const alwaysWorks = (control) => control.matches("summary, button.frame-tool");
  const isInPlay = (control) => control.closest("[data-question]") === (question ?? null);
  return controls.find((control) => alwaysWorks(control) || isInPlay(control));
}

/** Opens a question and moves the focus to it. Its key never closes it, so pressing that twice does no harm. */
export function openQuestion(question) {
  // The keys answer the last open question, which must be this one.
  const questions = listQuestions(question.closest("form"));
  for (const later of questions.slice(questions.indexOf(question) + 1)) later.open = false;
  question.open = true;
  question.scrollIntoView({ block: "nearest" });
  (question.querySelector("input") ?? question.querySelector("summary")).focus();
}

/** Returns whether a part is ticked in this element. Only she takes a tick away. */
export function hasTicks(element) {
  return Boolean(element.querySelector("[name=part]:checked"));
}

/** Returns why a key does nothing while a question is open, or "" if none is. */
export function explainQuestion(form) {
  const question = findOpenQuestion(form);
  if (!question) return "";
  if (!hasTicks(question)) return "Answer the open question, or press Esc to close it";
  if (findControl(form, "y")) return "You ticked parts. Press Y to leave them out, or untick them";
  return "You ticked parts. Use a button under them, or untick them";
}
