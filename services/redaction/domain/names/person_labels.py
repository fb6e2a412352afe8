"""One label for each person whom nobody registered, whatever role a sentence gives them.

The forms of a name in one text are gathered first (see ``name_forms``). The person then keeps the
label that the case knows for them, or gets the next of the role that the text gives them most. A
first name or initials alone are never matched with a name in another text: an officer is asked.
Nor is a surname with a professional title, unless the full name there has the same role.

All of it is kept in ``Labeller.assigned``, beside the keys of places and bodies:

* ``@|sam okafor|f``: the label of a form; ``?|hill|``: of a form that may be several people's;
* ``=Person 2|sam|``: the label of a form that an officer parted from Person 2;
* ``#|Person 5``: a label that is given up, and goes to nobody else; ``>|Person 5``: its successor;
* ``!|Person 7``: a label of which an officer said that it is no person's;
* ``~|paweł nowak``: no label, but a name as an earlier release spelt it (see ``spellings``);
* ``~||firth naylor``: no label, but a name as an earlier release parsed it (see ``name_forms``).
"""

from bisect import bisect_left
from collections import Counter
from collections.abc import Collection, Iterable, Mapping, Sequence
from functools import cache, partial
from typing import NamedTuple

from services.redaction.domain.detection.overlap import PEOPLE
from services.redaction.domain.names.labels import Labeller, normal, without_number
from services.redaction.domain.names.name_forms import NameForm, name_form, owners, shortens
from services.redaction.domain.register.entries import Entry, Register
from services.redaction.domain.register.generic_words import GENERIC
from services.redaction.domain.register.roles import is_professional
from services.redaction.domain.spans import BY_HAND, BY_RESOLVER, Category, Span
from shared.text.folding import fold_case
from shared.text.words import LETTER_WORD

_BEFORE = 16
_VAGUE = {"Name": 3, "Person": 2, "Professional": 1, "Author": 1, "Officer": 1}
"""Roles that yield to any that says more."""


class Mention(NamedTuple):
    """A name in a text, and the role that its sentence gives it: "Person", "Health Visitor"."""

    form: NameForm
    base: str


def forms_in(
    text: str, places: Sequence[tuple[int, int]], labeller: Labeller | None = None
) -> list[NameForm]:
    """The form of the name at each place; two halves of a name that the text has are that name."""
    forms = [name_form(text[a:b], text[max(0, a - _BEFORE) : a], labeller) for a, b in places]
    whole = {form.words for form in forms}
    barrelled = {form.pieces: form.words for form in forms if form.pieces != form.words}
    for at in range(1, len(places)):
        if text[places[at - 1][1] : places[at][0]] not in {" ", "\n"}:
            continue
        first, second = forms[at - 1].words, forms[at].words
        words = barrelled.get(first + second, first + second)
        if words not in whole and "," in text[slice(*places[at])]:
            # "TAPLEY" and "BROOK, Owen"
            words = barrelled.get((*second[:-1], *first, second[-1]), words)
        if words in whole:
            forms[at - 1] = forms[at] = NameForm(words, forms[at - 1].sex)
    return forms


def is_resolved(category: str, entry: str, detector: str) -> bool:
    """Whether a name's label is whole, or uncertain, and the register does not give it."""
    return category in PEOPLE and not entry and detector in {"register", BY_RESOLVER}


def split_words(text: str) -> list[str]:
    """The words of a text as the forms of names have them."""
    return [word for one in text.split() for word in normal(one).split()]


def list_name_words(form: str) -> set[str]:
    """The words of the form with this key that tell who it is: no initials, numbers or roles."""
    words = NameForm.from_key(form).pieces
    folded = (fold_case(word) for word in words if len(word) > 1)
    # Recognition may have read a name's first letter as a digit.
    return {word for word in folded if word[1:].isalpha() or LETTER_WORD.fullmatch(word)} - GENERIC


def label_people(mentions: Sequence[Mention], labeller: Labeller) -> list[str]:
    """The label of each mention of one text; the labeller remembers those that are new."""
    mentions = [Mention(form.respell(labeller), base) for form, base in mentions]
    homes = owners(one.form for one in mentions)
    people: dict[str, list[Mention]] = {}
    for one in mentions:
        home = homes[one.form]
        people.setdefault(f"@|{home.key}" if home else f"?|{one.form.key}", []).append(one)
    known = cache(partial(_Known, labeller, people))  # slow to make, and seldom needed
    labels: dict[NameForm, str] = {}
    for key, own in people.items():
        label = labeller.assigned.get(key) or known().meet(key, own)
        for one in own:
            labels[one.form] = labeller.assigned.get(f"={label}|{one.form.key}", label)
    return [labels[one.form] for one in mentions]


class _Known:
    """The people whom the case met in other texts than this one, by surname."""

    def __init__(self, labeller: Labeller, here: Collection[str]) -> None:
        self._labeller = labeller
        self._present = {labeller.assigned.get(key) for key in here}
        self._by_surname: dict[str, list[tuple[NameForm, str]]] = {}
        for key, label in labeller.assigned.items():
            if key.startswith("@|"):
                form = NameForm.from_key(key[2:])
                self._by_surname.setdefault(form.pieces[-1], []).append((form, label))
        self._rivals = Counter(NameForm.from_key(key[2:]).pieces[-1] for key in here)

    def meet(self, key: str, own: Sequence[Mention]) -> str:
        """The label of somebody whose fullest form is new to the case."""
        form = NameForm.from_key(key[2:])
        sexes = {one.form.sex for one in own} - {""}
        counted = Counter(one.base for one in own)
        bases = sorted(counted, key=lambda base: (_VAGUE.get(base, 0), -counted[base]))
        told = form._replace(sex=min(sexes, default=""))
        met = [self._elsewhere(Mention(told, bases[0]))] if key.startswith("@") else []
        # Release 0.1.0 kept a label for each role of a name.
        name = " ".join(form.pieces)
        met += [self._labeller.assigned.get(f"{base}|{name}", "") for base in bases]
        free = (label for label in met if label and label not in self._present)
        label = next(free, "") or self._labeller.unused(bases[0])
        self._present.add(label)
        self._labeller.keep(key, label)
        if told != form and f"@|{told.key}" not in self._labeller.assigned:
            self._labeller.keep(f"@|{told.key}", label)
        return label

    def _elsewhere(self, mention: Mention) -> str:
        """The label of the one person of other texts who can be meant, or nothing."""
        form = mention.form
        surname = form.pieces[-1]
        namesakes = self._by_surname.get(surname, []) if len(surname) > 1 else []
        fuller = {label for other, label in namesakes if shortens(form, other)}
        shorter = {
            label
            for other, label in namesakes
            if shortens(other, form) and (len(other.words) > 1 or self._rivals[surname] == 1)
        }
        others = {
            label
            for other, label in namesakes
            if not shortens(form, other) and not shortens(other, form)
        }
        fitting = (fuller or shorter) - others
        if len(fitting) != 1:
            return ""
        [label] = fitting
        known = (Mention(other, without_number(own)) for other, own in namesakes if own == label)
        return label if any(_share_role(mention, other) for other in known) else ""


def _share_role(first: Mention, second: Mention) -> bool:
    """Return whether, if one name is only a surname with a role, the other has that role too.

    "Dr Shaw" is not Becky Shaw, but "Mrs Shaw" may well be.
    """
    short, full = sorted((first, second), key=lambda mention: len(mention.form.words))
    if len(short.form.words) > 1 or len(full.form.words) == 1:
        return True
    has_role = short.base not in {"Name", "Person"}
    return bool(short.form.sex) or not has_role or short.base == full.base


def suggest_people(
    labeller: Labeller, nicknames: Mapping[str, Collection[str]]
) -> dict[str, dict[str, str]]:
    """For each label known by one word alone, whose name that may be: full names by label."""
    people = [
        (NameForm.from_key(key[2:]), label)
        for key, label in sorted(labeller.assigned.items())
        if key.startswith(("@|", "?|")) and not is_dismissed(labeller, label)
    ]
    by_word: dict[str, list[tuple[NameForm, str]]] = {}
    for form, label in people:
        if len(form.words) > 1:
            first, last = form.pieces[0], form.pieces[-1]
            for word in {form.words[0], form.words[-1], first, last, *nicknames.get(first, ())}:
                by_word.setdefault(word, []).append((form, label))
    named = {label for form, label in people if len(form.words) > 1}
    found: dict[str, dict[str, str]] = {}
    for form, label in people:
        fuller = () if label in named else by_word.get(form.words[0], ())
        unfit = {other for full, other in fuller if form.sex and not shortens(form, full)}
        for full, other in fuller:
            if other not in unfit:
                found.setdefault(label, {})[other] = " ".join(full.words).title()
    return found


def join(labeller: Labeller, label: str, into: str) -> None:
    """Everybody under ``label`` is the person under ``into`` from now on."""
    for key, known in list(labeller.assigned.items()):
        if known == label and not key.startswith(("#|", "!|")):
            labeller.keep(key, into)
        if key.startswith(f"={label}|"):
            labeller.keep(key.replace(label, into, 1), labeller.assigned.pop(key))
    labeller.keep(f"#|{label}", label)
    labeller.keep(f">|{label}", into)


def in_use(labeller: Labeller, label: str) -> str:
    """The label, or the one that it was joined to."""
    return labeller.assigned.get(f">|{label}", label)


def list_chosen_labels(labeller: Labeller) -> list[tuple[str, str]]:
    """Return the key and label of each form that an officer relabelled, joined or parted."""
    successors = {label for key, label in labeller.assigned.items() if key.startswith(">|")}
    chosen = []
    for key, label in labeller.assigned.items():
        is_parted = key.startswith("=")
        is_joined_or_relabelled = label in successors and key.startswith(("@|", "?|"))
        if is_parted or is_joined_or_relabelled:
            chosen.append((key.partition("|")[2], label))
    return chosen


def part(labeller: Labeller, label: str, forms: Iterable[str], base: str) -> str:
    """Give the forms with these keys, where they have ``label``, a new one; answers that."""
    new = labeller.unused(base)
    for form in forms:
        for key, known in list(labeller.assigned.items()):
            if known == label and key.startswith("=") and key.partition("|")[2] == form:
                labeller.keep(key, new)
        labeller.keep(f"={label}|{form}", new)
    return new


def set_dismissed(labeller: Labeller, label: str, *, dismissed: bool) -> None:
    """Note that a label is no person's, or that it is after all."""
    labeller.assigned.pop(f"!|{label}", None)
    if dismissed:
        labeller.keep(f"!|{label}", label)


def is_dismissed(labeller: Labeller, label: str) -> bool:
    """Whether an officer said that a label is no person's."""
    return f"!|{label}" in labeller.assigned


def make_way(labeller: Labeller, register: Register) -> None:
    """Give another label to whoever has one that the register gives to somebody else."""
    entries = {entry.label.casefold(): entry for entry in register.entries}
    labeller.avoid(entries)
    moved: dict[str, str] = {}
    for key, label in list(labeller.assigned.items()):
        entry = entries.get(label.casefold())
        if (
            entry
            and not key.startswith(("#|", "!|", ">|"))
            and not _names(entry, key.split("|")[1], labeller)
        ):
            if label not in moved:
                moved[label] = labeller.unused(without_number(label))
            labeller.keep(key, moved[label])
    for key in [key for key in labeller.assigned if key.startswith("=")]:
        label, _, form = key[1:].partition("|")
        if label in moved:
            labeller.keep(f"={moved[label]}|{form}", labeller.assigned[key])


def owned(spans: Iterable[Span], matches: Sequence[Span]) -> list[Span]:
    """The spans, each name that a rule found given to the registered person who is matched in it.

    One that is longer than the match gets the label alone: its other words are kept for nobody.
    ``matches`` are in order and do not overlap.
    """
    people = [one for one in matches if one.entry and one.category in PEOPLE]
    starts = [one.start for one in people]
    made = []
    for span in spans:
        inside = people[bisect_left(starts, span.start) : bisect_left(starts, span.end)]
        by_rule = span.category in PEOPLE and not span.entry and span.detector != BY_HAND
        if by_rule and len({one.entry for one in inside}) == 1:
            entry = inside[0].entry if inside[0][:2] == span[:2] else ""
            made.append(inside[0]._replace(start=span.start, end=span.end, entry=entry))
        else:
            made.append(span)
    return made


def _names(entry: Entry, value: str, labeller: Labeller) -> bool:
    form = NameForm(tuple(value.split(" ")))
    return any(
        labeller.normal(name) == value or shortens(form, name_form(name, labeller=labeller))
        for name in entry.names
    )


def list_labelled(labeller: Labeller) -> dict[str, str]:
    """By label, whether each unregistered person of a case is staff or a private person."""
    return {
        label: str(Category.STAFF if is_professional(label) else Category.PERSON)
        for key, label in labeller.assigned.items()
        if key.startswith(("@|", "?|", "=")) and not is_dismissed(labeller, label)
    }
