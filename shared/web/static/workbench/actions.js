// What can be done with the thing that is chosen. The card's buttons and the keys are this one table:
// for each type, what it is called and a list of [key, words, what to do], the first being the usual one.
// `usual` names the keys whose buttons are always shown. The others are one step away, and their keys work too.

import { offerColumn } from "./columns.js";
import { askKeeping, askKind, askLabel, askWho, askWithholding } from "./dialogs.js";
import { counted, part } from "./dom.js";
import { alike, decision, marksOf, REMOVED, shownState, UNREAD } from "./model.js";

export const STATES = {
  open: "To decide",
  needless: "No decision needed",
  accepted: "Redacted",
  rejected: "Kept",
  covered: "Covered",
  left: "Left visible",
  checked: "Checked",
  unvisited: "To look at",
  visited: "Looked at",
};

const named = (choices, key, value) => choices.find((one) => one[key] === value)?.name ?? value;

/** Withholds a range of words, or without one the whole document. */
export async function withhold(bench, range) {
  const answer = await askWithholding(bench.view, range ? bench.textOf(range) : "The whole document");
  if (!answer) return;
  const what = range ? { item: range.item, start: range.start, end: range.end } : { item: bench.view.items[0].id, whole: true };
  bench.choose(null);
  bench.perform("Withheld.", { op: "withhold", ...what, ...answer, ask_first: true });
}

// The answers for a name that fits several people: for this place, or for all with the same words.
function offerCandidates(bench, thing, all) {
  const identify = (marks, entry) => () =>
    bench.decide(`Redacted${entry && ` as ${entry}`}: ${counted(marks.length, "place")}.`, { op: "identify", marks: decision(marks).marks, entry });
  const answers = (entry, words, one, every) => [[`${one}`, words, identify([thing], entry)], all.length > 1 && [`${every}`, `${words}: all ${all.length}`, identify(all, entry)]];
  const { candidates } = thing;
  return [...candidates.flatMap((entry, at) => answers(entry, entry, at + 1, candidates.length + at + 1)), ...answers("", "Cannot tell", "t", "a")];
}

// On a page with handwriting, a number gives what is chosen the label of a registered person.
function offerPeople({ view }, thing, give) {
  if (!view.pages[thing.sheet].handwritten) return [];
  return view.people.slice(0, 9).map((label, at) => [`${at + 1}`, label, () => give(label)]);
}

// Whether a mark is of a kind, such as a date or a relationship, of which some recipients read something once it is redacted.
function isPartlyRead(view, { item, category, added_by, from_all }) {
  const readers = item === view.items[0].id ? view.readers : view.attachment_readers;
  return !added_by && !from_all && readers.some((kind) => kind.category === category);
}

const isHiddenBySender = (view, { item, start, end }) =>
  view.ordered.some((one) => one.added_by === "sender" && one.state === "accepted" && one.item === item && one.start <= start && end <= one.end);

const FOR_CASE = { scope: "case", ask_first: true };

// Whether a decision about a mark can hold for the case. That a registered name is somebody else, or is to be kept, is said of one sentence.
function spreads({ case_wide: { categories, in_place, keeps } }, { id, category, added_by, registered, doubt }, state) {
  if (added_by || !categories.includes(category) || in_place.includes(id)) return false;
  return state === "accepted" ? !(registered && doubt) : keeps && !registered;
}

function describeDecision(marks, state, { scope, everywhere }) {
  const places = `${STATES[state]}: ${counted(marks.length, "place")}.`;
  if (scope !== "case" && !everywhere) return places;
  return state === "accepted" ? "Redacted everywhere." : `${places} It is kept in the rest of the case once the second reader agrees.`;
}

// A question shows this key's button beside its answers. Hiding it would push the officer to guess.
const CANNOT_TELL = "t";

const listNumberKeys = (answers) => answers.map((_, index) => `${index + 1}`);

const BIRTH_ANSWERS = {
  open: ["To decide", "If it is, its day is hidden here. If it is not, it is treated like any other date."],
  birth: ["A birth", "Its day is hidden here. To hide that day wherever it appears, ask the manager to put it on the register."],
  accepted: ["Redacted", "Until you answer, its day is hidden, and it is not called a birth."],
  rejected: ["Not a birth", "You said that it is not, so it is treated like any other date."],
};

// The question about a date that may be a birth. An answer holds for this place: the same day may be a visit elsewhere.
function askIfBirth(bench, thing, all, otherActions) {
  const [state, fact] = BIRTH_ANSWERS[thing.is_birth ? "birth" : thing.state];
  const answer = (said, wanted, marks = [thing]) => () => bench.decide(said, decision(marks, wanted, { scope: "here" }));
  const confirm = () => bench.decide("Redacted as a date of birth.", { op: "confirm-birth", marks: { [thing.id]: thing.state } });
  return {
    title: bench.textOf(thing),
    state,
    asks: true,
    facts: ["Is this a date of birth?", fact],
    actions: [
      !thing.is_birth && ["1", "Yes, a birth", confirm],
      thing.state !== "rejected" && ["2", "No, another date", answer("Treated like any other date.", "rejected")],
      thing.state !== "accepted" && ["t", "Cannot tell", answer("Redacted.", "accepted")],
      all.length > 1 && ["a", `Redact all ${all.length}`, answer(`Redacted: ${counted(all.length, "place")}.`, "accepted", all)],
      ...otherActions,
    ],
    usual: ["1", "2", CANNOT_TELL],
    also: { k: "2", ...(all.length === 1 && { a: "t" }) },
  };
}

// `known` are the people whom the mark may name.
function listUsualKeys(thing, known) {
  if (known.length) return [...listNumberKeys(known), thing.state === "accepted" ? "k" : "t"];
  // Reviewers read a possible name even once it is redacted, so the way to hide it stays in sight.
  if (thing.category === "possible-name") return thing.state === "open" ? ["t", "k", "h"] : [thing.state === "accepted" ? "k" : "t", "h"];
  if (thing.state === "open") return ["t", "k"];
  return [thing.state === "accepted" ? "k" : "t", "l"];
}

function mark(bench, thing) {
  const { view } = bench;
  const decide = (marks, state, reach = { scope: "here" }) => () => bench.decide(describeDecision(marks, state, reach), decision(marks, state, reach));
  const same = marksOf(view, thing.value ? [thing.value] : []);
  const all = thing.state === "open" ? alike(view, thing) : [];
  const labelling = (answer) => ({ op: "label", marks: same.map((one) => one.id), was: thing.state === "rejected" ? "" : thing.label, ask_first: true, ...answer });
  const relabel = async () => {
    const answer = await askLabel(view, bench.textOf(thing), thing);
    if (answer && answer.label !== thing.label) bench.perform(`The label is now ${answer.label}.`, labelling(answer));
  };
  const sayWho = async () => {
    const answer = await askWho(view, bench.textOf(thing), same.length > 1);
    const marks = (answer?.all ? same : [thing]).map((one) => one.id);
    if (answer) bench.decide(`Redacted as ${answer.label}.`, { op: "label", marks, label: answer.label, everywhere: false, ask_first: true });
  };
  const thisIs = ["person", "staff"].includes(thing.category) && ["i", "This is…", sayWho];
  const confirmKeeping = (marks, reach) => async () => {
    if (marks.some((one) => one.registered) && !(await askKeeping(bench.textOf(thing)))) return bench.say("Not kept.");
    decide(marks, "rejected", reach)();
  };
  const only = thing.state !== "open" && (thing.by_case || spreads(view, thing, "accepted")) ? " here only" : "";
  const keep = thing.state !== "rejected" && ["k", `Keep${only}`, confirmKeeping([thing])];
  const guess = thing.handwritten && "These words are a machine’s guess at handwriting.";
  const move = thing.handwritten && ["m", "Move or resize", () => bench.selecting.boxMark(thing)];
  const takeOut = thing.state !== "accepted" && ["t", `Redact${only}`, decide([thing], "accepted")];
  if (thing.added_by === "sender") {
    return {
      title: bench.textOf(thing),
      facts: [`This was ${thing.label}.`, "If it is kept, the redactions inside it still apply, and the second reader must say why recipients may read it."],
      actions: [takeOut, keep],
      also: { a: "t" },
    };
  }
  if (thing.may_be_birth) return askIfBirth(bench, thing, all, [["l", "Change label", relabel], move]);
  if (thing.candidates) {
    return {
      title: bench.textOf(thing),
      asks: true,
      facts: [`Who is this: ${thing.candidates.join(" or ")}?`, thing.state !== "accepted" && "The name fits more than one person.", guess],
      actions: [...offerCandidates(bench, thing, all), all.length > 1 && ["I", `List all ${all.length}`, () => part("who-list").click()], thisIs, keep, ["l", "Change label", relabel], move],
      usual: [...listNumberKeys(thing.candidates), CANNOT_TELL],
      also: all.length === 1 && { a: "t" },
    };
  }
  const known = thing.may_be ?? [];
  const neutral = thing.category === "other";
  const kind = neutral ? `${thing.added_by ? "Selected" : "Some"} words` : named(view.categories, "value", thing.category);
  const describe = async () => {
    const answer = await askKind(view, bench.textOf(thing));
    const marks = same.filter((one) => one === thing || (one.category === "other" && one.state === "accepted")).map((one) => one.id);
    if (answer) bench.perform("The label is changed.", { op: "describe", marks, ...answer });
  };
  const hidden = isHiddenBySender(view, thing);
  const mayHide = !hidden && isPartlyRead(view, thing);
  // An undecided mark is decided for the case, if it can be: taking out goes for the whole person, keeping for these words.
  const [outForCase, keptForCase] = ["accepted", "rejected"].map((state) => thing.state === "open" && spreads(view, thing, state));
  const sameWords = all.filter((one) => one.value === thing.value);
  const taken = !outForCase ? [thing] : view.case_wide.named.includes(thing.category) ? all : sameWords;
  const listOthers = (marks) => {
    const others = [...new Set(marks.map((one) => one.value).filter((value) => value !== thing.value))];
    return `${others.slice(0, 2).map((value) => value.text).join(", ")}${others.length > 2 ? ` and ${others.length - 2} more` : ""}`;
  };
  const more = all.length > taken.length;
  return {
    title: bench.textOf(thing),
    state: `${STATES[shownState(thing)]}${thing.by_case ? " everywhere" : ""}`,
    asks: known.length > 0,
    facts: [
      known.length && `Is this ${known.map(({ name, label }) => `${name} (${label})`).join(" or ")}? Your answer applies to this name in the whole case. If not:`,
      `${kind}.`,
      thing.found_in && `Found as ${thing.category === "case-number" ? "an identifier" : "a name"} in ${thing.found_in}.`,
      guess,
      shownState(thing) === "needless" && "Every chosen recipient reads it.",
      hidden && "This is inside something that the sender hid. Nobody reads it unless you keep that too.",
      thing.doubt && !known.length && thing.state === "open" && "Lockgate is not sure about this suggestion.",
      thing.keep_waits && "The second reader must agree before this is kept everywhere.",
      all.length > sameWords.length && `${more ? `“Redact all ${all.length}”` : "Redacting this"} also redacts ${listOthers(all)}.`,
    ],
    actions: [
      ...known.map(({ label }, at) => [`${at + 1}`, `It is ${label}`, () => bench.decide(`Redacted as ${label}.`, labelling({ label, everywhere: true }))]),
      outForCase ? ["t", "Redact everywhere", decide(taken, "accepted", FOR_CASE)] : takeOut,
      keptForCase ? ["k", "Keep everywhere", confirmKeeping(sameWords, FOR_CASE)] : keep,
      outForCase && ["T", "Redact here only", takeOut[2]],
      keptForCase && ["K", "Keep here only", keep[2]],
      more && ["a", `Redact all ${all.length}`, decide(all, "accepted", outForCase ? FOR_CASE : undefined)],
      !outForCase && (thing.added_by || (!thing.registered && spreads(view, thing, "accepted"))) && ["e", "Redact everywhere", decide(same, "accepted", { ...FOR_CASE, everywhere: Boolean(thing.added_by) })],
      thisIs,
      ["l", "Change label", neutral && thing.added_by ? describe : relabel],
      mayHide && ["h", "Hide from everybody", () => bench.decide("Hidden from everybody.", { op: "label", marks: [thing.id], label: REMOVED })],
      move,
      ...(known.length ? [] : offerPeople(bench, thing, (label) => bench.decide(`Redacted as ${label}.`, { op: "label", marks: [thing.id], label, everywhere: false }))),
    ],
    usual: listUsualKeys(thing, known),
    // With nothing else of its kind left, the key for all does what the usual one does.
    also: { T: "t", K: "k", ...(outForCase && { e: "t" }), ...(all.length && { a: "t" }) },
  };
}

function words(bench, thing) {
  const { item, start, end } = thing;
  const take = (everywhere) => () => bench.create(everywhere ? "Redacted everywhere." : "Redacted.", { op: "select", item, start, end, everywhere, ask_first: everywhere });
  return {
    title: bench.textOf(thing),
    state: "Selected",
    facts: [bench.view.pages[thing.sheet].handwritten && "Words read from handwriting are a machine’s guess.", "To select more, hold Shift and click or use the arrow keys."],
    actions: [
      ["t", "Redact", take(false)],
      ["e", "Redact everywhere", take(true)],
      ["w", "Withhold from…", () => withhold(bench, thing)],
      ...offerPeople(bench, thing, (label) => bench.create(`Redacted as ${label}.`, { op: "select", item, start, end, label, category: "person" })),
    ],
  };
}

function spot(bench, thing) {
  const decide = (spots, state) => () => bench.decide(`${STATES[state]}.`, { op: "spots", spots: spots.map((one) => one.id), state, seen: thing.state });
  const all = bench.view.open.filter((one) => one.type === "spot" && one.kind === thing.kind);
  const lines = thing.kind === UNREAD && thing.state === "open" ? all.filter((one) => one.sheet === thing.sheet) : [];
  return {
    title: thing.name,
    facts: [thing.kind === "code" ? "It may hold a name or a number. Cover it unless you know that it does not." : "No machine can read this. Cover it if it could identify anybody."],
    actions: [
      thing.state !== "covered" && ["t", "Cover", decide([thing], "covered")],
      thing.state !== "left" && ["k", "Leave", decide([thing], "left")],
      thing.state === "open" && all.length > 1 && ["a", `Cover all ${all.length} of this kind`, decide(all, "covered")],
      lines.length > 1 && ["K", `Leave all ${lines.length} on this page`, decide(lines, "left")],
    ],
    also: { a: "t" },
  };
}

function box(bench, thing) {
  const { view } = bench;
  const { label } = thing;
  const give = (label) => bench.perform(`The label is now ${label}.`, { op: "label-box", box: thing.id, label });
  const relabel = async () => {
    const answer = await askLabel(view, `A box on page ${thing.page}`, { label: label ?? "", case_label: false });
    if (answer) give(answer.label);
  };
  const replaces = view.things.has(thing.mark);
  return {
    title: `A box on page ${thing.page}`,
    state: "Covered",
    facts: [
      label && `Label: ${label}.`,
      replaces && "It replaces a redaction of words.",
      "Drag it to move it, or its edge to change its size. Or use the arrow keys, with Shift for its size.",
    ],
    actions: [["k", "Remove the box", () => bench.decide("The box was removed.", { op: "unbox", box: thing.id })], ["l", "Change label", relabel], ...offerPeople(bench, thing, give)],
  };
}

function check(bench, { item, page, state, sheet }) {
  const cover = ["t", "Cover the whole page", () => bench.decide("The page is covered.", { op: "cover", item, page })];
  const confirm = (said) => () => bench.decide(said, { op: "checked", item, page });
  if (!bench.view.pages[sheet].handwritten) {
    return {
      title: `No machine could read page ${page}`,
      facts: ["Cover what identifies anybody, or the whole page. If it is a photograph of paper, ask for a scan."],
      actions: [cover, state === "open" && ["k", "I have checked this page", confirm("Checked.")]],
      also: { a: "t" },
    };
  }
  const lines = bench.view.ordered.filter((one) => one.waitsForPage && one.sheet === sheet).length;
  const passed = lines > 0 && counted(lines, "unread line");
  return {
    title: `Page ${page} has handwriting`,
    state: state === "open" ? "To confirm" : "Confirmed",
    facts: ["A machine misses names in handwriting. Read every line yourself, and draw a box over what identifies anybody.", passed && `Confirming leaves ${passed}, in a dashed frame, visible.`],
    // Neither T nor A does anything here: whoever presses them mark after mark must stop and read.
    actions: [state === "open" && ["c", "Confirm this page", confirm(`Page ${page} is confirmed${passed ? `, with ${passed} left visible` : ""}.`)], ["P", ...cover.slice(1)]],
  };
}

// A place at which a document came back: some words, a page, or with page 0 its file as a whole.
function fault(bench, thing) {
  const { view } = bench;
  const { item, page, start, end } = thing;
  const goOn = () => {
    bench.visit(thing);
    bench.guide.stay(thing);
  };
  const done = thing.state === "unvisited" && ["k", end ? "Leave it as it is" : page ? "I have looked" : "I have read this", goOn];
  const change = (said, ...changes) => () => {
    bench.perform(said, ...changes);
    goOn();
  };
  if (!end) {
    const picture = page > 0 && bench.viewer.sheets[thing.sheet].shown?.picture;
    const draw = async () => {
      const { viewer } = bench;
      bench.visit(thing);
      if (viewer.sheet.page.sheet !== thing.sheet) await viewer.goTo(viewer.sheets[thing.sheet]);
      bench.selecting.startFrame();
    };
    const covering = picture ? [["b", "Draw a box", draw], ["P", "Cover the whole page", change("The page is covered.", { op: "cover", item, page })]] : [];
    const file = view.items.length > 1 && view.pages[thing.sheet].file;
    return { title: page ? bench.viewer.sheets[thing.sheet].name : `${file || "This document"} came back`, facts: [thing.why, thing.advice], actions: [...covering, done] };
  }
  const marks = view.ordered.filter((one) => one.type === "mark" && one.added_by !== "sender" && one.item === item && one.start < end && start < one.end);
  const shown = marks.filter((one) => one.state !== "accepted");
  const held = marks.some((one) => one.start <= start && end <= one.end);
  const changes = [shown.length && decision(shown, "accepted", { scope: "here" }), !held && { op: "select", item, start, end }].filter(Boolean);
  return {
    title: thing.words,
    facts: [thing.why, shown.some((one) => one.state === "rejected") && "They were kept.", changes.length ? thing.advice : `${thing.advice} They are redacted now.`],
    actions: [changes.length && ["t", "Redact", change("Redacted.", ...changes)], ["w", "Withhold from…", () => withhold(bench, thing)], done],
  };
}

const TYPES = {
  fault,
  mark,
  spot,
  words,
  frame: (bench, thing) => ({
    title: "A new box",
    state: "Not covered yet",
    facts: ["The arrow keys move it. With Shift they change its size."],
    actions: [["t", "Cover", () => bench.selecting.cover(thing)], ...offerPeople(bench, thing, (label) => bench.selecting.cover(thing, label))],
  }),
  box,
  check,
  passage: (bench, thing) => ({
    title: thing.whole || thing.lost ? "The whole document" : bench.textOf(thing) || `A passage on page ${bench.view.pages[thing.sheet].number}`,
    state: "Withheld",
    facts: [
      thing.lost && "The new version no longer has this passage, so the whole document is withheld until you stop it. The earlier words stay withheld in the case.",
      thing.source ? `${thing.source}, so here too.` : `From ${thing.audiences.map((one) => named(bench.view.recipients, "audience", one)).join(", ")}.`,
      `Reason: ${named(bench.view.withhold_reasons, "value", thing.reason)}.`,
    ],
    actions: [!thing.implied && ["k", thing.source ? "Stop withholding here" : "Stop withholding", () => bench.decide("No longer withheld.", { op: "unwithhold", passage: thing.id })]],
  }),
};

/** `{title, state, facts, actions, usual, also}` of a thing. What is not saved yet can only be undone, but for a box: its id is known. */
export function described(bench, thing) {
  const { facts, actions, ...rest } = TYPES[thing.type](bench, thing);
  return { state: STATES[thing.state], ...rest, facts: facts.filter(Boolean), actions: bench.view.may_decide && (!thing.unsaved || thing.type === "box") ? [...actions, offerColumn(bench, thing)].filter(Boolean) : [] };
}
