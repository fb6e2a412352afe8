// Where the services run apart, a case's board knows agencies, people and files by id only; the front desk says what they are called.
// Without an answer the page keeps the words that it came with.

for (const section of document.querySelectorAll("[data-names]:has([data-name])")) {
  fetch(section.dataset.names, { headers: { Accept: "application/json" } }).then(async (answer) => {
    if (!answer.ok) return;
    const { names } = await answer.json();
    for (const place of section.querySelectorAll("[data-name]")) {
      if (Object.hasOwn(names, place.dataset.name)) place.textContent = names[place.dataset.name];
    }
  });
}
