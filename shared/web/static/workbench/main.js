// The redaction officer's workbench: its controls and keys. The page is redaction/_workbench.html.

import { isScreenKey, readKey, TYPING } from "../frame/keys.js";
import { withhold } from "./actions.js";
import { inUse } from "./api.js";
import { Bench } from "./bench.js";
import { connectControls, toggle } from "./controls.js";
import { counted, part } from "./dom.js";
import { decision } from "./model.js";

const ARROWS = { ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, -1], ArrowDown: [0, 1] };

const root = document.getElementById("workbench");
for (const style of document.querySelectorAll("link[media*=scripting]")) style.media = "all"; // for browsers whose style sheets cannot tell that scripts run
part("marked").before(part("notices"));
const bench = new Bench(root);
const { viewer, guide, selecting, differences, paging } = bench;

function coverPage() {
  const { page, shown, name } = viewer.sheet;
  if (shown?.picture) bench.perform(`${name} is covered.`, { op: "cover", item: page.item, page: page.number });
}

// It shows the page's card, on which the same key confirms: nobody confirms without seeing what that does.
function goToConfirm() {
  const { item, number, handwritten } = viewer.sheet.page;
  if (handwritten) bench.choose(bench.view.things.get(`${item}/${number}`));
}

function takeOutSure() {
  const sure = bench.view.open.filter((thing) => thing.type === "mark" && !thing.doubt);
  bench.decide(`Redacted: ${counted(sure.length, "place")}.`, decision(sure, "accepted"));
  part("pages").focus({ preventScroll: true });
}

function leave() {
  if (selecting.covering) selecting.setCovering(toggle("cover"));
  bench.choose(null);
}

const BUTTONS = {
  next: () => bench.next(),
  undo: () => bench.reverse("undo"),
  redo: () => bench.reverse("redo"),
  cover: () => {
    selecting.setCovering(toggle("cover"));
    bench.say(selecting.covering ? "Drag over what you want to cover, or click two corners. Press Esc to stop." : "");
  },
  "cover-page": coverPage,
  whole: () => bench.view.may_decide && withhold(bench),
  rest: takeOutSure,
  send: () => paging.send(),
};

// Those of the current thing (actions.js) come first. Both must be in the list of keys.
const KEYS = {
  n: BUTTONS.next,
  p: () => guide.step(-1, bench.view.open),
  o: BUTTONS.send,
  u: BUTTONS.undo,
  r: BUTTONS.redo,
  P: BUTTONS["cover-page"],
  W: BUTTONS.whole,
  w: () => bench.say("Select a passage first. Shift+W withholds the whole document."),
  s: () => selecting.startWords(),
  c: goToConfirm,
  b: () => selecting.startFrame(),
};
const WITH_CONTROL = { z: BUTTONS.undo, Z: BUTTONS.redo, y: BUTTONS.redo, f: () => KEYS["/"]() };

// What a key press means, if anything.
function meaning(event) {
  const { target, shiftKey } = event;
  const key = readKey(event);
  if (event.altKey || document.querySelector("dialog[open]") || bench.changes.trouble === "signed-out") return null;
  if (event.repeat && key === "Enter") return () => null; // held down, it would press a button again and again
  if (paging.busy) return null;
  if (target.matches(TYPING)) return key === "Escape" && (() => part("pages").focus());
  if (event.ctrlKey || event.metaKey) return WITH_CONTROL[key];
  if (key === "Escape") return leave;
  const making = bench.current && !bench.current.id;
  const onBox = bench.current?.type === "box" && !viewer.side(bench.current);
  if ((making || onBox) && ARROWS[key]) return () => selecting.arrow(...ARROWS[key], shiftKey);
  if (key === "Enter" && target === part("pages")) return making ? () => bench.act("t") : BUTTONS.next;
  if (ARROWS[key] || !isScreenKey(event)) return null;
  return () => bench.act(key) || differences.act(key) || KEYS[key]?.();
}

function offerCovering() {
  const { shown } = viewer.sheet;
  if (shown) for (const name of ["cover", "cover-page"]) part(name).hidden = !shown.picture || !bench.view.may_decide;
}

root.addEventListener("ready", () => {
  for (const [name, run] of Object.entries(BUTTONS)) part(name).addEventListener("click", run);
  Object.assign(KEYS, connectControls(bench, () => guide.stay()));
  part("filter").addEventListener("change", () => bench.draw());
  viewer.addEventListener("moved", offerCovering);
  document.addEventListener("keydown", (event) => {
    const run = meaning(event);
    if (!run) return;
    event.preventDefault();
    run();
  });
  if (document.activeElement === document.body) part("pages").focus({ preventScroll: true });
});

for (const type of ["keydown", "pointerdown", "wheel"]) document.addEventListener(type, () => bench.changes.trouble || inUse(), { passive: true });
for (const type of ["online", "focus"]) window.addEventListener(type, () => bench.changes.sync());
window.addEventListener("beforeunload", (event) => {
  const { changes } = bench;
  const comesBack = changes.trouble === "signed-out" && changes.stored;
  if (!comesBack && changes.decisions) event.preventDefault();
});
bench.changes.sync();
