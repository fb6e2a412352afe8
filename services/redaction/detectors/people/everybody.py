"""The one list of a case's people, registered or not, and how well a name fits each."""

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Sequence
from datetime import date
from functools import lru_cache

from rapidfuzz.distance import OSA

from services.redaction.detectors.people.mentions import Mention
from services.redaction.detectors.registered.name_fit import Fit, Person, describe_entry
from services.redaction.domain.names.labels import without_number
from services.redaction.domain.names.name_forms import NameForm, owners, shortens
from services.redaction.domain.names.person_names import list_pieces
from services.redaction.domain.names.uncertain_labels import is_uncertain
from services.redaction.domain.register.entries import Entry, EntryKind
from services.redaction.domain.spans import Category

_SHORTEST_NEAR = 3  # letters
_Names = tuple[tuple[str, ...], ...]
ALSO_KNOWN = "also known as"
"""The cue of a description that says only that a main name and another are one person's."""


def list_strangers(mentions: Iterable[Mention]) -> list[tuple[Person, list[int]]]:
    """The unregistered people whom a text names in full, each with the starts of those names.

    With them comes what its forms say of anybody's other names, as people with ``ALSO_KNOWN``.
    """
    mentions = list(mentions)
    named = [
        one
        for one in mentions
        if one.is_full and (one.joined or not (one.span.entry or one.span.detector == "register"))
    ]
    homes, gathered = owners(one.form for one in named), defaultdict(list)
    for one in named:
        gathered[homes[one.form]].append(one)
    strangers = [
        (describe_stranger(home, its), [one.span.start for one in its])
        for home, its in gathered.items()
        if home
    ]
    for mention in mentions:
        if mention.main_name:
            form, names = mention.main_name.form, (mention.main_name.words, mention.other_name)
        elif mention.from_fields and mention.words[2:]:
            # The register may lack the middle name.
            form, names = mention.form, (mention.words, mention.words)
        else:
            continue
        home = homes.get(form) or form
        strangers.append((Person("", home.key, names, (ALSO_KNOWN,), ""), [mention.span.start]))
    return strangers


def describe_stranger(form: NameForm, own: Sequence[Mention]) -> Person:
    """An unregistered person, from their mentions."""
    named = (mention for mention in own if not mention.is_called_by_post)  # not by a match's label
    staff = (mention.span.label for mention in named if mention.span.category is Category.STAFF)
    posts = Counter(without_number(one) for one in staff if not is_uncertain(one))
    post = max(posts, key=lambda one: (one != "Professional", posts[one]), default=own[0].post)
    told = {word for one in own for word in (one.title, one.kin)} - {""}
    return Person("", form.key, tuple(sorted({m.words for m in own})), tuple(sorted(told)), post)


def list_keys(words: tuple[str, ...]) -> set[str]:
    """The words under which whoever a name may mean is found."""
    return {*words, *list_pieces(words), " ".join(words), "".join(words)}


class Strangers:
    """Descriptions of unregistered people, found by the words of their names."""

    def __init__(self, strangers: Iterable[Person]) -> None:
        self._by_word: dict[str, list[Person]] = defaultdict(list)
        self._by_key: dict[str, list[Person]] = defaultdict(list)
        for stranger in strangers:
            for word in stranger.list_words():
                self._by_word[word].append(stranger)
            for key in _list_own_keys(stranger):
                self._by_key[key].append(stranger)

    def select_connected(self, names: Iterable[tuple[str, ...]]) -> set[Person]:
        """Return those who can make a difference to what some names mean.

        They are those whom a name fits, and every description that ``Everybody`` may take for the
        same person as one of them. For "Jane" that is Helen Jane Ashford, and so also Helen
        Ashford, but not Roger Ashford.
        """
        selected = set()
        for name in set(names):
            for key in list_keys(name):
                for stranger in self._by_word.get(key, ()):
                    # Another name may be a registered person's, whom the matcher finds more freely.
                    if ALSO_KNOWN in stranger.cues or _fits(name, stranger.names):
                        selected.add(stranger)

        waiting = list(selected)
        while waiting:
            stranger = waiting.pop()
            for other in self._list_sharing_a_word(stranger) - selected:
                if _may_be_one(stranger.names, other.names):
                    selected.add(other)
                    waiting.append(other)
        return selected

    def _list_sharing_a_word(self, stranger: Person) -> set[Person]:
        sharing: set[Person] = set()
        for key in _list_own_keys(stranger):
            sharing.update(self._by_word.get(key, ()))
        for word in stranger.list_words():
            sharing.update(self._by_key.get(word, ()))
        return sharing


@lru_cache(1 << 15)
def _fits(name: tuple[str, ...], names: _Names) -> bool:
    """Return whether a name may be that of somebody with these names."""
    return bool(Person("", "", names, (), "").judge_name(name, ""))


@lru_cache(1 << 15)
def _may_be_one(names: _Names, others: _Names) -> bool:
    """Return whether any name of either description fits the other."""
    fits_others = any(_fits(name, others) for name in names)
    return fits_others or any(_fits(name, names) for name in others)


def _list_own_keys(stranger: Person) -> set[str]:
    """Return the keys by which ``Everybody`` looks for other descriptions of a stranger."""
    if ALSO_KNOWN in stranger.cues:
        return set().union(*map(list_keys, stranger.names))
    return list_keys(max(stranger.names, key=len))


def _bears(person: Person, name: tuple[str, ...]) -> bool:
    """Return whether a whole name is a person's, with or without a middle name."""
    own_names = (NameForm(own) for own in person.names if len(own) > 1)
    return bool(person.judge_name(name, "")) or any(
        shortens(own, NameForm(name)) for own in own_names
    )


class Everybody:
    """Of several descriptions of one unregistered person, the first gives the ``form``.

    A stranger whose form is ``apart`` is a registered person only by a name as it is registered.
    """

    def __init__(
        self, entries: Iterable[Entry], strangers: Iterable[Person], apart: Collection[str] = ()
    ) -> None:
        self._apart = apart
        people = [entry for entry in entries if entry.kind is EntryKind.PERSON]
        self._births = {entry.label: entry.dob for entry in people}
        self.registered = {entry.label: describe_entry(entry, people) for entry in people}
        self._by_word: dict[str, list[Person]] = defaultdict(list)
        for one in self.registered.values():
            self._add(one)
        self._without_other_names: dict[tuple[str, str], Person] = {}
        # Other names come first, so that nobody is added as a stranger under one of them.
        for stranger in sorted(strangers, key=lambda person: ALSO_KNOWN not in person.cues):
            if ALSO_KNOWN in stranger.cues:
                self._add_other_name(stranger)
            else:
                self._add_stranger(stranger)

    def _add(self, person: Person) -> None:
        for word in person.list_words():
            self._by_word[word].append(person)

    def _remove(self, person: Person) -> None:
        for word in person.list_words():
            self._by_word[word].remove(person)

    def _add_other_name(self, known_as: Person) -> None:
        """Give the bearer of one of some names the others. Two people are never made one."""
        bearers: set[Person] = set()
        for name in known_as.names:
            if len(name) > 1:
                bearers.update(person for person in self.list_bearers(name) if _bears(person, name))
        if len(bearers) > 1:
            return
        if bearers:
            person = bearers.pop()
            self._remove(person)
        else:
            person = known_as._replace(names=known_as.names[:1], cues=())
        self._without_other_names.setdefault((person.entry, person.form), person)
        person = person._replace(names=tuple(dict.fromkeys((*person.names, *known_as.names))))
        self._add(person)
        if person.entry:
            self.registered[person.entry] = person

    def is_other_name(self, mention: Mention, person: Person) -> bool:
        """Return whether a mention fits a person only by a name that a form gives them."""
        before = self._without_other_names.get((person.entry, person.form))
        if before is None:
            return False
        words, title = mention.words, mention.title
        return person.judge_name(words, title) > before.judge_name(words, title)

    def may_be_namesake(self, mention: Mention, person: Person) -> bool:
        """Return whether a full name differs from a registered person's as a relative's might.

        A form that gives the longer name proves nothing, unless it calls it another name of theirs.
        """
        if not person.entry or not mention.is_full or mention.main_name:
            return False
        as_registered = self._without_other_names.get((person.entry, person.form), person)
        return as_registered.may_be_namesake(mention.words)

    def is_born_on(self, person: Person, days: Collection[date]) -> bool:
        """Return whether the register gives one of some days as a person's birth."""
        return self._births.get(person.entry) in days

    def may_be_borrowed(self, mention: Mention, person: Person) -> bool:
        """Return whether a whole name outside its field shares no word with its user's own.

        Somebody who gives a false name often gives a relative's or a friend's.
        """
        if not mention.is_full or mention.main_name or not self.is_other_name(mention, person):
            return False
        own_names = self._without_other_names[person.entry, person.form].names
        return all(set(name).isdisjoint(mention.words) for name in own_names)

    def _add_stranger(self, new: Person) -> None:
        name = max(new.names, key=len)
        least = Fit.TYPED if new.form in self._apart else Fit.POSSIBLE
        same = [
            one
            for one in self.list_bearers(name)
            if {one.sex, new.sex} != {"m", "f"}
            if one.judge_name(name, "") >= least
            or (not one.entry and new.judge_name(max(one.names, key=len), ""))
        ]
        if not same:
            self._add(new)
        elif len(same) == 1 and not (old := same[0]).entry:
            self._remove(old)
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
