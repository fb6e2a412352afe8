"""Which ways of writing a name are one person: "Sam Okafor", "Okafor, Sam", "Ms Okafor", "Sam".

A shorter form belongs to a fuller one only when it can be nobody else's. Two first names are never
one person, nor are "Mr" and "Mrs". A label too many can be mended by an officer; words put into the
wrong person's mouth mislead a review.
"""

from __future__ import annotations

import re
from collections.abc import Iterable
from typing import NamedTuple

from services.redaction.domain.kinship import select_kin
from services.redaction.domain.labels import Labeller, normal
from shared.text.words import LETTER_WORD

_MALE = select_kin("sex", "male") | {"mr", "sir"}
_FEMALE = select_kin("sex", "female") | {"mrs", "ms", "miss", "lady", "dame", "wpc"}
_JUST_BEFORE = re.compile(r"([^\W\d_]+)\.? ?\Z")
_INITIALS = re.compile(r"[A-Z]{2}")


class NameForm(NamedTuple):
    """A name as its spellings share it, and the sex that a title tells: "m", "f" or nothing."""

    words: tuple[str, ...]
    sex: str = ""

    @property
    def key(self) -> str:
        """The form as text, which ``from_key`` reads."""
        return f"{' '.join(self.words)}|{self.sex}"

    @classmethod
    def from_key(cls, key: str) -> NameForm:
        """The form with this key."""
        name, _, sex = key.partition("|")
        return cls(tuple(name.split(" ")), sex)

    def respell(self, labeller: Labeller) -> NameForm:
        """Return the form in a case's own spelling."""
        return self._replace(words=tuple(map(labeller.spellings.respell, self.words)))

    @property
    def fullness(self) -> tuple[int, int, bool]:
        """Greater for a form that says more."""
        return sum(len(word) > 1 for word in self.words), len(self.words), bool(self.sex)


def name_form(value: str, before: str = "", labeller: Labeller | None = None) -> NameForm:
    """The form of a name as written; a title may stand in it or just ``before`` it.

    With a case's ``labeller`` it is spelt as that case spells it.
    """
    spell = labeller.normal if labeller else normal
    if _INITIALS.fullmatch(value):
        return NameForm(tuple(value.lower()))
    surname, comma, given = value.partition(",")
    turned = f"{spell(given)} {spell(surname)}" if comma else spell(value)
    titles = {*LETTER_WORD.findall(value.casefold())[:-1], *_JUST_BEFORE.findall(before.casefold())}
    male, female = bool(titles & _MALE), bool(titles & _FEMALE)
    return NameForm(tuple(turned.split()) or ("",), "" if male == female else "m" if male else "f")


def shortens(short: NameForm, full: NameForm) -> bool:
    """Whether ``short`` may be the same name with words left out or cut to their initials."""
    if short.sex and full.sex and short.sex != full.sex:
        return False
    if len(short.words) == 1:
        word = short.words[0]
        return word == full.words[-1] or (word == full.words[0] and not short.sex)
    if len(short.words) > len(full.words):
        return False
    middle = iter(full.words[1:-1])
    return all(_stands_for(short.words[at], full.words[at]) for at in (0, -1)) and all(
        any(_stands_for(word, other) for other in middle) for word in short.words[1:-1]
    )


def _stands_for(short: str, word: str) -> bool:
    return short in {word, word[:1]}


def owners(forms: Iterable[NameForm]) -> dict[NameForm, NameForm | None]:
    """For each form of one text the fullest form of its person; None where it may be several's."""
    ordered = sorted(set(forms), key=lambda form: (form.fullness, form), reverse=True)
    found: dict[NameForm, NameForm | None] = {}
    fullest: dict[str, list[NameForm]] = {}
    for form in ordered:
        homes = [full for full in fullest.get(form.words[-1], ()) if shortens(form, full)]
        if not homes:
            found[form] = form
            for word in {form.words[0], form.words[-1], form.words[-1][:1]}:
                fullest.setdefault(word, []).append(form)
        else:
            found[form] = homes[0] if len(homes) == 1 else None
    claims = {(home, form.sex) for form, home in found.items()}
    for form, home in found.items():
        if form.sex and (home, "m") in claims and (home, "f") in claims:
            found[form] = form if home else None
    return found
