// Buttons for a page whose answers go into another form. Without them the text can be selected and printed.
//
// <dd data-copy="what it is">text</dd><dd></dd>   a button in the second element copies the first
// <p role="status" data-copied></p>               reads out what was copied
// <p data-print></p>                              a button after it prints the page

const status = document.querySelector("[data-copied]");

function button(text, press) {
  const made = document.createElement("button");
  made.type = "button";
  made.className = "govuk-button govuk-button--secondary";
  made.textContent = text;
  made.addEventListener("click", press);
  return made;
}

// Over plain http, or where the browser refuses, the text is selected for the person to copy.
async function copy(answer) {
  try {
    await navigator.clipboard.writeText(answer.textContent);
    return "Copied";
  } catch (_) {
    window.getSelection().selectAllChildren(answer);
    return "Selected";
  }
}

let last = null;
for (const answer of document.querySelectorAll("[data-copy]")) {
  const made = button("Copy", async () => {
    const done = await copy(answer);
    if (last) last.firstChild.textContent = "Copy";
    last = made;
    made.firstChild.textContent = done;
    status.textContent = `${done}: ${answer.dataset.copy}`;
  });
  const what = document.createElement("span");
  what.className = "govuk-visually-hidden";
  what.textContent = `: ${answer.dataset.copy}`;
  made.append(what);
  made.classList.add("govuk-!-margin-bottom-0");
  answer.nextElementSibling.append(made);
}

for (const place of document.querySelectorAll("[data-print]")) place.after(button("Print", () => window.print()));
