// The questions that a decision may need. The dialogs stand in the page; these fill and read them.

import { el, part, shortened } from "./dom.js";

const MOST_LISTED = 5;

const options = (select, choices) => {
  const chosen = select.value;
  select.replaceChildren(...choices.map(({ value, name }) => el("option", { value, selected: value === chosen }, name)));
};

function complain(dialog, field, text) {
  const message = dialog.querySelector(".govuk-error-message");
  message.textContent = text;
  message.hidden = !text;
  field?.focus();
}

// Answers the form's data, or null if it was given up. `wrong` answers [field, what to do] or nothing.
function ask(dialog, quoted, wrong) {
  const form = dialog.querySelector("form");
  dialog.querySelector("[data-quote]").textContent = shortened(quoted, 240);
  complain(dialog, null, "");
  dialog.showModal();
  // Browsers differ on whether Enter in a list or on a tick box sends a form.
  form.onkeydown = (event) => {
    if (event.key !== "Enter" || !event.target.matches("select, [type=checkbox]")) return;
    event.preventDefault();
    if (!event.repeat) form.requestSubmit();
  };
  return new Promise((resolve) => {
    dialog.onclose = () => dialog.open || resolve(null);
    form.onsubmit = (event) => {
      event.preventDefault();
      const data = new FormData(form);
      const fault = wrong(data, form);
      if (fault) return complain(dialog, ...fault);
      dialog.close();
      resolve(data);
    };
  });
}

function labelFault(field, needed) {
  const label = field.value.trim();
  if (label ? /^[A-Za-z][\p{L}\p{N}_ '\u2019-]{0,39}$/u.test(label) : !needed) return null;
  return [field, "Enter a label of up to 40 letters and numbers that starts with a letter, for example Person 3"];
}

function offerLabels(view) {
  part("labels").replaceChildren(...view.labels.map((label) => el("option", { value: label })));
}

export async function askLabel(view, text, { label, case_label }) {
  const field = part("label-new");
  offerLabels(view);
  field.value = label;
  part("label-reach").hidden = !case_label;
  part("label-everywhere").checked = case_label;
  const asked = ask(part("label"), text, () => labelFault(field, true));
  field.select();
  const data = await asked;
  return data && { label: data.get("label").trim(), everywhere: data.has("everywhere") };
}

export async function askWho(view, text, several) {
  const field = part("who-person");
  const describe = (value) => {
    const names = view.groups.filter((group) => group.label === value && !view.people.includes(value)).flatMap((group) => group.values.map((one) => one.text));
    return { value, name: names.length ? `${value} (${names.sort((a, b) => b.length - a.length)[0]})` : value };
  };
  field.value = "";
  options(field, [{ value: "", name: "Choose a person" }, ...[...view.people, ...view.strangers].map(describe)]);
  part("who-reach").hidden = !several;
  part("who-all").checked = false;
  const data = await ask(part("who"), text, () => !field.value && [field, "Choose who this is"]);
  return data && { label: data.get("person"), all: data.has("all") };
}

export async function askKind(view, text) {
  const field = part("kind-label");
  offerLabels(view);
  field.form.reset();
  const data = await ask(part("kind"), text, () => labelFault(field, false));
  return data && { category: data.get("category"), ...(field.value.trim() && { label: field.value.trim() }) };
}

// Cancel has the focus: K and then Enter is how an officer keeps a word and goes on.
export async function askKeeping(text) {
  const asked = ask(part("keep"), text, () => null);
  part("keep").querySelector("[data-close]").focus();
  return Boolean(await asked);
}

/** Whether to send a document on although it differs from its copies. Cancel has the focus. */
export async function askSending(differences) {
  const more = differences.length > MOST_LISTED && el("li", {}, `And ${differences.length - MOST_LISTED} more.`);
  part("differ-list").replaceChildren(...differences.slice(0, MOST_LISTED).map(({ said }) => el("li", {}, said)), more || "");
  const asked = ask(part("differ"), "The second reader cannot approve either document until both are decided alike.", () => null);
  part("differ").querySelector("[data-close]").focus();
  return Boolean(await asked);
}

export async function askWithholding(view, text) {
  const holder = part("withhold-from");
  holder.replaceChildren(
    ...view.recipients.map(({ audience, name }, at) =>
      el(
        "div",
        { class: "govuk-checkboxes__item" },
        el("input", { class: "govuk-checkboxes__input", type: "checkbox", name: "audience", value: audience, id: `workbench-from-${at}` }),
        el("label", { class: "govuk-label govuk-checkboxes__label", for: `workbench-from-${at}` }, name),
      ),
    ),
  );
  const reason = part("withhold-reason");
  options(reason, [{ value: "", name: "Choose a reason" }, ...view.withhold_reasons]);
  reason.selectedIndex = 0;
  const data = await ask(part("withhold"), text, (given) => {
    if (!given.has("audience")) return [holder.querySelector("input"), "Choose who must not read it"];
    return reason.selectedIndex ? null : [reason, "Choose a reason"];
  });
  return data && { audiences: data.getAll("audience"), reason: data.get("reason") };
}

for (const button of document.querySelectorAll(".frame-dialog [data-close]")) {
  button.addEventListener("click", () => button.closest("dialog").close());
}
