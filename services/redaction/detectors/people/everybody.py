"""The one list of a case's people, registered or not, and how well a name fits each."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Sequence

from rapidfuzz.distance import OSA

from services.redaction.detectors.people.mentions import Mention
from services.redaction.detectors.registered.name_fit import Person, describe_entry
from services.redaction.domain.labels import without_number
from services.redaction.domain.name_forms import NameForm, owners
from services.redaction.domain.register import Entry, EntryKind
from services.redaction.domain.spans import Category
from services.redaction.domain.uncertain_labels import is_uncertain

_SHORTEST_NEAR = 3  # letters


def list_strangers(mentions: Iterable[Mention]) -> list[tuple[Person, list[int]]]:
    """The unregistered people whom a text names in full, each with the starts of those names."""
    named = [
        one
        for one in mentions
        if one.is_full and (one.joined or not (one.span.entry or one.span.detector == "register"))
    ]
    homes, gathered = owners(one.form for one in named), defaultdict(list)
    for one in named:
        gathered[homes[one.form]].append(one)
    return [
        (describe_stranger(home, its), [one.span.start for one in its])
        for home, its in gathered.items()
        if home
    ]


def describe_stranger(form: NameForm, own: Sequence[Mention]) -> Person:
    """An unregistered person, from their mentions."""
    staff = (one.span.label for one in own if one.span.category is Category.STAFF)
    posts = Counter(without_number(one) for one in staff if not is_uncertain(one))
    post = max(posts, key=lambda one: (one != "Professional", posts[one]), default=own[0].post)
    told = {word for one in own for word in (one.title, one.kin)} - {""}
    return Person("", form.key, tuple(sorted({m.words for m in own})), tuple(sorted(told)), post)


def list_keys(words: tuple[str, ...]) -> set[str]:
    """The words under which whoever a name may mean is found."""
    return {*words, " ".join(words), "".join(words)}


def select_connected(strangers: Sequence[Person], names: Iterable[tuple[str, ...]]) -> list[Person]:
    """Return, in their order, the strangers who can make a difference to what some names mean.

    They are those who have a word of one of the names and, because ``Everybody`` may take two
    descriptions for one person, those who share a word with somebody who is selected. For "Helen"
    that is Helen Ashford, and so also Roger Ashford, but not Keith Langley.
    """
    by_word = defaultdict(list)
    by_key = defaultdict(list)
    for stranger in strangers:
        for word in stranger.list_words():
            by_word[word].append(stranger)
        for key in _list_own_keys(stranger):
            by_key[key].append(stranger)

    waiting: list[Person] = []
    for name in names:
        for key in list_keys(name):
            waiting += by_word.pop(key, ())
    selected = set()
    while waiting:
        stranger = waiting.pop()
        if stranger in selected:
            continue
        selected.add(stranger)
        for key in _list_own_keys(stranger):
            waiting += by_word.pop(key, ())
        for word in stranger.list_words():
            waiting += by_key.pop(word, ())
    return [stranger for stranger in strangers if stranger in selected]


def _list_own_keys(stranger: Person) -> set[str]:
    """Return the keys by which ``Everybody`` looks for other descriptions of a stranger."""
    return list_keys(max(stranger.names, key=len))


class Everybody:
    """Of several descriptions of one unregistered person, the first gives the ``form``."""

    def __init__(self, entries: Iterable[Entry], strangers: Iterable[Person]) -> None:
        people = (one for one in entries if one.kind is EntryKind.PERSON)
        self.registered = {one.label: describe_entry(one) for one in people}
        self._by_word: dict[str, list[Person]] = defaultdict(list)
        for one in self.registered.values():
            self._add(one)
        for one in strangers:
            self._add_stranger(one)

    def _add(self, person: Person) -> None:
        for word in person.list_words():
            self._by_word[word].append(person)

    def _add_stranger(self, new: Person) -> None:
        name = max(new.names, key=len)
        same = [
            one
            for one in self.list_bearers(name)
            if {one.sex, new.sex} != {"m", "f"}
            if one.judge_name(name, "")
            or (not one.entry and new.judge_name(max(one.names, key=len), ""))
        ]
        if not same:
            self._add(new)
        elif len(same) == 1 and not (old := same[0]).entry:
            for word in old.list_words():
                self._by_word[word].remove(old)
            names, told = sorted({*old.names, *new.names}), sorted({*old.cues, *new.cues})
            self._add(Person("", old.form, tuple(names), tuple(told), old.post or new.post))

    def list_bearers(self, words: tuple[str, ...]) -> list[Person]:
        """Those who have any word of a name."""
        return sorted({one for key in list_keys(words) for one in self._by_word.get(key, ())})

    def list_near(self, word: str) -> list[Person]:
        """The registered people whose first name is one slip from a word, and begins like it."""
        return [
            one
            for one in (self.registered.values() if len(word) >= _SHORTEST_NEAR else ())
            if any(its[0][0] == word[0] and OSA.distance(its[0], word) == 1 for its in one.names)
        ]
