// Reading a key press. Which keys a screen has comes from its list of keys (web/pages/keys.py).

const KEYS_OFF = "lockgate-approval-keys-off"; // Browsers hold this name already.
const REPEATING = [".", ",", "+", "-", "f", "F", "PageUp", "PageDown", "ArrowUp", "ArrowDown"];

export const TYPING = "input:not([type=checkbox], [type=radio]), select, textarea";

const listed = new Set(document.getElementById("workbench-help").dataset.keys.split(" "));
const useKeys = document.getElementById("workbench-letters");

/** Returns the key of a press: "x", "X" with Shift, or a name such as "PageDown". Caps Lock changes nothing. */
export function readKey({ key, shiftKey }) {
  if (key === "=") return "+"; // They share a key, so zooming in needs no Shift.
  if (key.length > 1) return key;
  return shiftKey ? key.toUpperCase() : key.toLowerCase();
}

/** Returns a key's name in the list of keys, such as "X" or "Shift+X". */
export function nameKey(key) {
  if (key.length > 1) return key;
  return key === key.toLowerCase() ? key.toUpperCase() : `Shift+${key}`;
}

/** Returns whether a press is one of this screen's keys, and may act. A key that is held down decides nothing. */
export function isScreenKey(event) {
  const key = readKey(event);
  if (event.repeat && !REPEATING.includes(key)) return false;
  const isSwitchedOff = key.length === 1 && !useKeys.checked;
  return listed.has(nameKey(key)) && !isSwitchedOff;
}

useKeys.checked = !localStorage.getItem(KEYS_OFF);
useKeys.addEventListener("change", () => (useKeys.checked ? localStorage.removeItem(KEYS_OFF) : localStorage.setItem(KEYS_OFF, "1")));
