"""Which ways of writing a name are one person: "Sam Okafor", "Okafor, Sam", "Ms Okafor", "Sam".

A shorter form belongs to a fuller one only when it can be nobody else's. Two first names are never
one person, nor are "Mr" and "Mrs". A label too many can be mended by an officer; words put into the
wrong person's mouth mislead a review.
"""

import re
from collections.abc import Iterable
from typing import NamedTuple

from services.redaction.domain.names.labels import Labeller, normal
from services.redaction.domain.names.person_names import (
    NAMES_TOO,
    is_one_name,
    join_like,
    list_pieces,
    read_name,
    tidy_mention,
)
from services.redaction.domain.names.spellings import fold_name
from services.redaction.domain.register.kinship import select_kin
from shared.text.spelling import write_out
from shared.text.words import LETTER_WORD

_MALE = select_kin("sex", "male") | {"mr", "sir"}
_FEMALE = select_kin("sex", "female") | {"mrs", "ms", "miss", "lady", "dame", "wpc"}
_JUST_BEFORE = re.compile(r"([^\W\d_]+)\.? ?\Z")
_INITIALS = re.compile(r"[A-Z]{2}")
_KEPT_IN_FORM = NAMES_TOO - {"di", "lady", "dame"}
"""Without these words, "Justice Okoro" would be a shorter form of "Grace Okoro"."""
_JOINT = re.compile(r"(?<=[a-z]{3})(?=[A-Z][a-z])")  # "MaureenHaigh", and not "MacDonald"
_BARRELLED = re.compile(r"[^._/+]+")


class NameForm(NamedTuple):
    """A name as its spellings share it, and the sex that a title tells: "m", "f" or nothing.

    A double-barrelled name, or a surname with its particles, is one word with hyphens in it.
    """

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

    @property
    def pieces(self) -> tuple[str, ...]:
        """Its words, with each double-barrelled one taken apart."""
        return list_pieces(self.words) or self.words

    def respell(self, labeller: Labeller) -> NameForm:
        """Return the form in a case's own spelling."""
        respell = labeller.spellings.respell
        words = ("-".join(map(respell, word.split("-"))) for word in self.words)
        return self._replace(words=tuple(words))

    @property
    def fullness(self) -> tuple[int, int, bool, int]:
        """Greater for a form that says more. A hyphen says which words belong together."""
        pieces = self.pieces
        return sum(len(word) > 1 for word in pieces), len(pieces), bool(self.sex), -len(self.words)


def name_form(value: str, before: str = "", labeller: Labeller | None = None) -> NameForm:
    """The form of a name as written; a title may stand in it or just ``before`` it.

    With a case's ``labeller`` it is spelt as that case spells it.
    """
    if _INITIALS.fullmatch(value):
        return NameForm(tuple(value.lower()))
    words = _read_words(value, labeller)
    if labeller and labeller.earlier_names:
        words = _prefer_stored(words, value, labeller)
    titles = {*LETTER_WORD.findall(value.casefold())[:-1], *_JUST_BEFORE.findall(before.casefold())}
    male, female = bool(titles & _MALE), bool(titles & _FEMALE)
    return NameForm(words or ("",), "" if male == female else "m" if male else "f")


def _read_words(value: str, labeller: Labeller | None) -> tuple[str, ...]:
    value = _JOINT.sub(" ", write_out(value))
    name = read_name(tidy_mention(value), _KEPT_IN_FORM)
    written = " ".join((name.familiar, *name.words, name.generation)) if name.words else value
    pieces = (labeller.normal(written) if labeller else normal(written)).split()
    split = labeller.spellings.split_name if labeller else fold_name
    # "jo.smith" and "jo_smith" are two names, and no double-barrelled one.
    wholes = [word for word in name.words if is_one_name(word) and _BARRELLED.fullmatch(word)]
    return join_like(pieces, ("-".join(split(word)) for word in wholes))


def _prefer_stored(words: tuple[str, ...], value: str, labeller: Labeller) -> tuple[str, ...]:
    """Return the words as releases up to 0.6.0 read them, if one of those labelled them.

    Those releases took a hyphen for a space, and kept most ranks as a first name. Where they gave
    one person two labels, the copies that went out have both. Only an officer may join them.
    """
    surname, comma, given = value.partition(",")
    spell = labeller.normal
    earlier = tuple((f"{spell(given)} {spell(surname)}" if comma else spell(value)).split())
    namesakes = labeller.earlier_names.get(earlier[-1], ()) if earlier else ()
    return earlier if any(_leaves_out(earlier, stored) for stored in namesakes) else words


def shortens(short: NameForm, full: NameForm) -> bool:
    """Whether ``short`` may be the same name with words left out or cut to their initials."""
    if short.sex and full.sex and short.sex != full.sex:
        return False
    may_be_given = not short.sex
    if _leaves_out(short.pieces, full.pieces, may_be_given=may_be_given):
        return True
    short_words = join_like(short.words, full.words)
    if short_words == short.pieces:
        return False  # no word of it is double-barrelled
    full_words = join_like(full.words, short_words)
    return _leaves_out(short_words, full_words, may_be_given=may_be_given)


def _leaves_out(
    short: tuple[str, ...], full: tuple[str, ...], *, may_be_given: bool = True
) -> bool:
    if len(short) == 1:
        return short[0] == full[-1] or (short[0] == full[0] and may_be_given)
    if len(short) > len(full):
        return False
    middle = iter(full[1:-1])
    return all(_stands_for(short[at], full[at]) for at in (0, -1)) and all(
        any(_stands_for(word, other) for other in middle) for word in short[1:-1]
    )


def _stands_for(short: str, word: str) -> bool:
    return short in {word, word[:1]}


def owners(forms: Iterable[NameForm]) -> dict[NameForm, NameForm | None]:
    """For each form of one text the fullest form of its person; None where it may be several's."""
    ordered = sorted(set(forms), key=lambda form: (form.fullness, form), reverse=True)
    found: dict[NameForm, NameForm | None] = {}
    fullest: dict[str, list[NameForm]] = {}
    for form in ordered:
        pieces = form.pieces
        homes = [full for full in fullest.get(pieces[-1], ()) if shortens(form, full)]
        if not homes:
            found[form] = form
            # "Ellie-Mae" ends with the second piece of "Ellie Mae Brannigan".
            for word in {*pieces[:2], pieces[-1], pieces[-1][:1]}:
                fullest.setdefault(word, []).append(form)
        else:
            found[form] = homes[0] if len(homes) == 1 else None
    claims = {(home, form.sex) for form, home in found.items()}
    for form, home in found.items():
        if form.sex and (home, "m") in claims and (home, "f") in claims:
            found[form] = form if home else None
    return found
