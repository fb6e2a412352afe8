// Making elements. Children that are strings become text, never markup.

export const part = (name) => document.getElementById(`workbench-${name}`);

export const counted = (count, one, many = `${one}s`) => `${count} ${count === 1 ? one : many}`;

export const shortened = (text, most = 90) => (text.length > most ? `${text.slice(0, most)}…` : text);

/** An element with attributes (`onclick` and the like are listeners); what is false or missing is left out. */
export function el(tag, attributes = {}, ...children) {
  const made = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) {
    if (typeof value === "function") made.addEventListener(name.slice(2), value);
    else if (value || value === 0) made.setAttribute(name, value === true ? "" : value);
  }
  for (const child of children.flat()) if (child) made.append(child);
  return made;
}

/** Gives an element these children; those that it has stay in place.
 * The focus stays on the one of the same `data-key`, else goes to the document. */
export function refill(holder, children) {
  const focused = holder.contains(document.activeElement) && document.activeElement;
  const wanted = new Set(children);
  for (const old of [...holder.children]) if (!wanted.has(old)) old.remove();
  let next = holder.firstElementChild;
  for (const child of children) {
    if (child === next) next = next.nextElementSibling;
    else holder.insertBefore(child, next);
  }
  if (!focused || focused === document.activeElement) return;
  const again = [...holder.querySelectorAll("[data-key]")].find((one) => one.dataset.key === focused.dataset.key);
  (again ?? part("pages")).focus({ preventScroll: true });
}

/** Changes a text only if it differs, so that a screen reader does not say it again. */
export function write(element, text) {
  if (element.textContent !== text) element.textContent = text;
}
