// What the officer sees: the saved workbench with the waiting changes laid over it.
//
// A "thing" is whatever can be chosen and decided: a mark, a box, a spot (a picture or handwriting),
// a withheld passage, the check of a page that is handwritten or was not read, or a fault (a place to
// look at in a document that came back). Each has `type`, `id`, `sheet` (the place of its
// page among all pages of the document) and `state`.

export const REMOVED = "Removed"; // the label of what is taken out without a kind

export const UNREAD = "not read"; // the kind of a spot on a line that no machine could read

/** A thing's state, but "needless" for an open mark that no chosen recipient would lose. */
export const shownState = (thing) => (thing?.state === "open" && thing.needless ? "needless" : thing?.state);

const UNTOLD = { look: "saving", said: "Lockgate will say who reads this once it is saved." };
export const PENDING = { look: "saving", said: "Lockgate is working out who reads this." };
const ON_THE_PAGE = ["mark", "box", "spot", "passage"];

// Lockgate tells the outcome of each state that a thing can get. A mark that needs no decision is redacted when it is sent on.
function findOutcome(view, thing) {
  const state = shownState(thing) === "needless" ? "accepted" : (thing.state ?? "always");
  const untold = view.outcomes_pending ? PENDING : UNTOLD;
  return view.outcomes[thing.outcomes?.[state]] ?? (state === "open" ? { ...untold, look: "open" } : untold);
}

function withOutcome(view, thing) {
  return ON_THE_PAGE.includes(thing.type) ? { ...thing, ...findOutcome(view, thing) } : thing;
}

// After a change of more than its state, what Lockgate told about a thing may no longer be true.
const FORGOTTEN = { outcomes: null };

const pageOf = (view, item, number) => view.pages.find((page) => page.item === item && page.number === number);
const alter = (view, ids, how) => ids.forEach((id) => view.things.has(id) && view.things.set(id, withOutcome(view, { ...view.things.get(id), ...how })));
const setState = (view, ids, state) => alter(view, ids, { state });

function pageAt(view, item, offset) {
  const pages = view.pages.filter((page) => page.item === item);
  return pages.find((page) => page.start <= offset && offset < page.end) ?? pages[0];
}

function put(view, type, thing, page = pageOf(view, thing.item, thing.page)) {
  if (page) view.things.set(thing.id, withOutcome(view, { start: page.start, ...thing, type, sheet: page.sheet }));
}

// How each change looks until Lockgate answers. One that is not here shows only then.
const EXPECTED = {
  decide(view, { marks, state, everywhere }) {
    const ids = Object.keys(marks);
    alter(view, everywhere ? ids.flatMap((id) => view.things.get(id)?.value?.marks ?? []) : ids, { state, by_case: false, is_birth: false, ...(everywhere && FORGOTTEN) });
  },
  visit: (view, { faults }) => setState(view, faults, "visited"),
  label: (view, { marks, label }) => alter(view, marks, { label, state: "accepted", ...FORGOTTEN }),
  identify: (view, { marks, entry }) => alter(view, Object.keys(marks), { state: "accepted", ...(entry && { label: entry, ...FORGOTTEN }) }),
  "confirm-birth": (view, { marks }) => alter(view, Object.keys(marks), { state: "accepted", is_birth: true, ...FORGOTTEN }),
  select: (view, change) => put(view, "mark", { label: REMOVED, category: "other", ...change, id: change.key, state: "accepted", unsaved: true }, pageAt(view, change.item, change.start)),
  box(view, change) {
    put(view, "box", { ...change, id: change.key, unsaved: true });
    if (change.mark) setState(view, [change.mark], "accepted");
  },
  "label-box": (view, { box, label }) => alter(view, [box, view.things.get(box)?.mark], { label, ...FORGOTTEN }),
  "move-box"(view, change) {
    const old = view.things.get(change.box);
    if (view.things.delete(change.box)) EXPECTED.box(view, { ...old, ...change });
  },
  cover(view, change) {
    const page = pageOf(view, change.item, change.page);
    if (page) EXPECTED.box(view, { ...change, x0: 0, y0: 0, x1: page.width, y1: page.height });
    EXPECTED.checked(view, change);
  },
  unbox: (view, { box }) => view.things.delete(box),
  spots: (view, { spots, state }) => setState(view, spots, state),
  checked(view, { item, page }) {
    setState(view, [`${item}/${page}`], "checked");
    const lines = [...view.things.values()].filter((one) => one.kind === UNREAD && one.state === "open" && one.item === item && one.page === page);
    setState(view, lines.map((one) => one.id), "left");
  },
  seen: (view, { item, pages }) => view.pages.forEach((page) => page.item === item && pages.includes(page.number) && (page.seen = true)),
  withhold: (view, change) => put(view, "passage", { ...change, id: change.key, unsaved: true }, pageAt(view, change.item, change.start)),
  unwithhold: (view, { passage }) => view.things.delete(passage),
  undone(view, { change }) {
    if (["decide", "identify", "confirm-birth"].includes(change.op)) for (const [id, state] of Object.entries(change.marks)) setState(view, [id], state);
    else view.things.delete(change.key);
    if (["identify", "confirm-birth"].includes(change.op)) alter(view, Object.keys(change.marks), FORGOTTEN);
    if (change.op === "label") alter(view, change.marks, FORGOTTEN);
  },
};

// Made once for each answer of Lockgate, and never altered: a long document has thousands of marks.
const indexes = new WeakMap();

function indexOf(saved) {
  if (indexes.has(saved)) return indexes.get(saved);
  const pages = saved.items.flatMap((item) => item.pages.map((page) => ({ ...page, item: item.id, file: item.name })));
  const view = { ...saved, pages, things: new Map() };
  const numbered = new Map();
  pages.forEach((page, sheet) => {
    page.sheet = sheet;
    numbered.set(`${page.item}/${page.number}`, page);
    const check = { id: `${page.item}/${page.number}`, item: page.item, page: page.number, start: Infinity };
    if (page.unread || page.handwritten) put(view, "check", { ...check, state: page.checked ? "checked" : "open" }, page);
  });
  for (const [type, things] of [["mark", saved.marks], ["box", saved.boxes], ["spot", saved.spots]]) {
    for (const thing of things) {
      if (!thing.id.startsWith("cover.")) put(view, type, thing, numbered.get(`${thing.item}/${thing.page}`)); // a covered spot shows as itself
    }
  }
  for (const passage of saved.withheld) put(view, "passage", passage, pageAt(view, passage.item, passage.start) ?? pages[0]);
  for (const fault of saved.faults) {
    put(view, "fault", { ...fault, state: fault.visited ? "visited" : "unvisited" }, numbered.get(`${fault.item}/${fault.page || 1}`));
  }
  for (const group of saved.groups) {
    for (const value of group.values) for (const id of value.marks) Object.assign(view.things.get(id) ?? {}, { group, value });
  }
  view.things = new Map([...view.things].sort(([, a], [, b]) => inOrder(a, b)));
  indexes.set(saved, view);
  return view;
}

/** `early` names a page that counts as shown only because the forms, which lie hidden, showed it. */
export function viewOf(saved, overlay, early = "") {
  const index = indexOf(saved);
  const pages = index.pages.map((page) => ({ ...page, seen: page.seen && early !== `${page.item}/${page.number}` }));
  const view = { ...index, pages, things: new Map(index.things) };
  for (const change of overlay) EXPECTED[change.op]?.(view, change);
  const boxed = [];
  for (const thing of view.things.values()) {
    if (thing.type === "box" && thing.mark) boxed.push(thing);
    // Confirming its page decides an unread line, so nobody is led to each of them.
    if (thing.kind === UNREAD && thing.state === "open" && view.things.get(`${thing.item}/${thing.page}`)?.state === "open") alter(view, [thing.id], { waitsForPage: true });
  }
  for (const box of boxed.filter(({ mark }) => view.things.get(mark)?.state === "accepted")) {
    alter(view, [box.mark], { coveredBy: box.id });
    alter(view, [box.id], { label: view.things.get(box.mark).label });
  }
  view.ordered = [...view.things.values()];
  if (view.ordered.at(-1)?.unsaved) view.ordered.sort(inOrder);
  view.open = view.ordered.filter((thing) => (shownState(thing) === "open" && !thing.waitsForPage) || thing.state === "unvisited");
  view.unseen = pages.filter((page) => !page.seen);
  return view;
}

export const inOrder = (a, b) => a.sheet - b.sheet || a.start - b.start || a.id.localeCompare(b.id);

/** The marks of some values, in the order of the document. */
export const marksOf = (view, values) => values.flatMap((value) => value.marks.map((id) => view.things.get(id))).filter(Boolean).sort(inOrder);

/** What one decision for a whole person or kind takes: not the doubts, unless they are the very words of this mark. */
export const alike = (view, mark) =>
  marksOf(view, mark.group?.values ?? []).filter((one) => one.state === "open" && (!one.doubt || one.value === mark.value));

/** The change that decides marks, telling Lockgate how they stood on this screen. `reach` is `{scope}` or `{everywhere}`. */
export const decision = (marks, state, reach = {}) => ({
  op: "decide",
  marks: Object.fromEntries(marks.map((mark) => [mark.id, mark.state])),
  asked: marks.filter((mark) => mark.candidates).map((mark) => mark.id),
  state,
  ...reach,
});
