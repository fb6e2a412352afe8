"""Whose a mention is: category, reason and label of a span over something registered."""

import re
from collections.abc import Sequence

from services.redaction.detectors.entities.posts import find_role
from services.redaction.detectors.entities.runs import NAME as BY_RULES
from services.redaction.detectors.registered.mentions import PERSONAL, Hit
from services.redaction.detectors.registered.name_fit import describe_entry, split_name
from services.redaction.detectors.registered.variants import FormKind
from services.redaction.detectors.scoring.known_names import is_given_name
from services.redaction.detectors.word_lists import cues
from services.redaction.domain.register.entries import Entry, EntryKind
from services.redaction.domain.register.roles import is_professional
from services.redaction.domain.spans import Category, Reason, Span

NAME = "register"
_PLACE_KINDS = {
    FormKind.ADDRESS: Category.ADDRESS, FormKind.STREET: Category.ADDRESS,
    FormKind.DOOR: Category.ADDRESS, FormKind.TOWN: Category.PLACE,
    FormKind.POSTCODE: Category.POSTCODE, FormKind.OUTWARD: Category.POSTCODE,
    FormKind.CONTACT: Category.EMAIL, FormKind.HANDLE: Category.HANDLE,
}  # fmt: skip
_BODY = {
    EntryKind.SCHOOL: Category.SCHOOL, EntryKind.GP: Category.HEALTH_PROVIDER,
    EntryKind.PLACE: Category.PLACE, EntryKind.ORGANISATION: Category.ORGANISATION,
    EntryKind.OTHER: Category.ORGANISATION,
}  # fmt: skip
_QUASI = frozenset(
    (Category.PLACE, Category.ORGANISATION, Category.SCHOOL, Category.HEALTH_PROVIDER)
)
_PLAIN = {
    Category.ADDRESS: "address", Category.POSTCODE: "postcode", Category.PLACE: "place",
    Category.EMAIL: "email address", Category.HANDLE: "user name",
}  # fmt: skip
_SHARED = {
    **_PLAIN, Category.STAFF: "Professional", Category.SCHOOL: "School",
    Category.HEALTH_PROVIDER: "Health service", Category.ORGANISATION: "Organisation",
}  # fmt: skip
_RELATIVE, _ANYBODY = "Family member", "Person"
_THIRD = frozenset(("other", "third party", "witness", "neighbour", "friend"))
_SHORT_FIRST_NAME = re.compile(r"([A-Z][a-z]{1,2}|[A-Z]{3})\s")  # two capitals are initials
_TITLED = re.compile(rf"(?i){cues.any_of(cues.FORMAL_TITLES)}\b")


class Naming:
    """Makes spans of mentions. Owners of one set of entries are worked out once."""

    def __init__(self, entries: Sequence[Entry]) -> None:
        self.entries = entries
        self.known: dict[tuple[frozenset[int], FormKind], tuple[Category, str, Reason, str]] = {}

    def span(self, text: str, hit: Hit) -> Span:
        """The span of one mention in ``text``."""
        owners, sure = self._select_by_title(text, hit), round(hit.confidence, 2)
        if self._has_other_first_name(text, hit):
            if role := find_role(text, hit.start, hit.end):
                return Span(hit.start, hit.end, Category.STAFF, role, Reason.STAFF, BY_RULES, sure)
            stranger = Category.PERSON, _ANYBODY, Reason.THIRD_PARTY
            return Span(hit.start, hit.end, *stranger, BY_RULES, sure)
        if not owners:
            label = _shared_label(Category.PERSON, [self.entries[n] for n in hit.entries])
            return Span(hit.start, hit.end, Category.PERSON, label, Reason.DIRECT_ID, NAME, sure)
        key = owners, hit.kind
        named = self.known.get(key)
        if named is None:
            named = self.known[key] = self._named(*key)
        category, label, reason, owner = named
        return Span(hit.start, hit.end, category, label, reason, NAME, sure, owner)

    def find_candidates(self, text: str, hits: Sequence[Hit]) -> tuple[str, ...]:
        """The labels of the people whom a shared name fits; none if its title fits nobody.

        A name that was recognised only by its surroundings has no ``hits``, and may be anybody's.
        """
        fitting = [self.entries[n] for hit in hits for n in self._select_by_title(text, hit)]
        fitting = fitting if hits else list(self.entries)
        labels = sorted({one.label for one in fitting if one.kind is EntryKind.PERSON})
        return tuple(labels) if len(labels) > 1 else ()

    def describe_people(self, labels: Sequence[str]) -> tuple[Category, str, Reason, str]:
        """Category, label, reason and entry of a name that belongs to one of these people."""
        numbers = frozenset(n for n, entry in enumerate(self.entries) if entry.label in labels)
        return self._named(numbers, FormKind.FULL)

    def _has_other_first_name(self, text: str, hit: Hit) -> bool:
        """Whether what passed for initials before a surname is a first name that fits no owner."""
        led = _SHORT_FIRST_NAME.match(text, hit.start, hit.end)
        if hit.kind is not FormKind.SURNAME or not led or not is_given_name(led[1].lower()):
            return False
        first_name = led[1].lower()
        owners = (describe_entry(self.entries[number]) for number in hit.entries)
        is_theirs = any(owner.may_be_called(first_name) for owner in owners)
        return not is_theirs and first_name not in cues.TITLES

    def _select_by_title(self, text: str, hit: Hit) -> frozenset[int]:
        """Those whom the title of a surname fits best. All other evidence is the resolver's."""
        if hit.kind not in PERSONAL or not _TITLED.match(text, hit.start, hit.end):
            return hit.entries
        title, said = split_name(text[hit.start : hit.end])
        people = {n: describe_entry(self.entries[n], self.entries) for n in hit.entries}
        fits = {n: person.judge_title(title) for n, person in people.items()}
        best = frozenset(n for n, fit in fits.items() if fit and fit == max(fits.values()))
        is_surname = (hit.kind is FormKind.SURNAME and not said[1:]) or any(
            person.has_surname(said) for person in people.values()
        )
        return best if best or is_surname else hit.entries

    def _named(self, numbers: frozenset[int], kind: FormKind) -> tuple[Category, str, Reason, str]:
        first = self.entries[min(numbers)]
        category = _category(first, kind)
        label, owner = _label(first, category), first.label
        if len(numbers) > 1:
            label, owner = _shared_label(category, [self.entries[n] for n in numbers]), ""
        return category, label, _reason(first, category), owner


def is_shared_name(span: Span) -> bool:
    """Whether the register matched a person's name without telling whose it is."""
    shared = span.label in {_RELATIVE, _ANYBODY, _SHARED[Category.STAFF]}
    return shared and span.detector == NAME and not span.entry


def _category(entry: Entry, kind: FormKind) -> Category:
    if kind in _PLACE_KINDS:
        return _PLACE_KINDS[kind]
    if kind in PERSONAL:
        professional = is_professional(entry.role) or entry.kind is not EntryKind.PERSON
        return Category.STAFF if professional else Category.PERSON
    return _BODY.get(entry.kind, Category.ORGANISATION)


def _reason(entry: Entry, category: Category) -> Reason:
    if category is Category.STAFF:
        return Reason.STAFF
    if category in _QUASI:
        return Reason.QUASI_ID
    return Reason.THIRD_PARTY if entry.role.lower() in _THIRD else Reason.DIRECT_ID


def _label(entry: Entry, category: Category) -> str:
    """A person's address is labelled as an address, not with the person."""
    return _PLAIN.get(category, entry.label) if entry.kind is EntryKind.PERSON else entry.label


def _shared_label(category: Category, owners: Sequence[Entry]) -> str:
    family = all(not is_professional(owner.role) for owner in owners)
    return _SHARED.get(category, _RELATIVE if family else _ANYBODY)
