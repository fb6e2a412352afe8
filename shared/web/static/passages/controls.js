// Finds what a key presses. A `data-question` is a fold whose own keys work only while it is open.

const SAME_AS = { ArrowDown: ".", ArrowUp: "," };

/** Returns the control that has a key, if any. While a question is open, the keys only answer or close it. */
export function findControl(form, key) {
  const question = [...form.querySelectorAll("[data-question][open]")].at(-1);
  if (key === "Escape") return question?.querySelector("summary");

  const controls = [...form.querySelectorAll(`[data-key="${CSS.escape(SAME_AS[key] ?? key)}"]`)];
  // A question can be opened or closed at any time, and looking at the page decides nothing.
  const alwaysWorks = (control) => control.matches("summary, button.frame-tool");
  const isInPlay = (control) => control.closest("[data-question]") === (question ?? null);
  return controls.find((control) => alwaysWorks(control) || isInPlay(control));
}

/** Opens a question and moves the focus to it, or closes it and forgets its ticks. */
export function toggleQuestion(question) {
  question.open = !question.open;
  if (question.open) {
    question.scrollIntoView({ block: "nearest" });
    return (question.querySelector("input") ?? question.querySelector("summary")).focus();
  }
  for (const box of question.querySelectorAll("input:checked")) box.checked = false;
  question.closest("form").focus({ preventScroll: true });
}
