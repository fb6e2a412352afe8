"""The role that a text gives to the person of one name.

A post is read whole, and its last words say what it is: a "Principal Social Worker" is no
headteacher. A post that only stands near a name ("Tom Reid - GP appointment") is nobody's, nor is
one in another cell: ``people.row_posts`` reads those by their headings. Initials are no post.
"""

import re
from collections.abc import Container, Sequence
from itertools import takewhile

from services.redaction.detectors.scoring import context
from services.redaction.detectors.scoring.names import TITLES
from services.redaction.detectors.word_lists import heads
from services.redaction.detectors.word_lists.acronyms import ACRONYMS
from services.redaction.detectors.word_lists.function_words import (
    AUXILIARIES,
    DETERMINERS,
    ENGLISH,
    PREPOSITIONS,
)
from services.redaction.detectors.word_lists.given_names import GIVEN_NAMES
from services.redaction.detectors.wordlist import words

_REACH = 60  # characters of a post
_LONGEST = 5  # words of a post after a name
_SHORT = 4  # letters of an abbreviation or a short form, which is one post whatever leads it
_WORDS = r"(?:[A-Za-z'\u2019-]+ )*[A-Za-z'\u2019-]+"
_BEFORE = re.compile(rf"(?<![A-Za-z'\u2019-])({_WORDS})([ ,:(-]+)\Z")
_AFTER = re.compile(rf" {{0,2}}[,(:/-] {{0,2}}({_WORDS})")
_LINE_BELOW = re.compile(rf" *\n *({_WORDS})(?:\n *([A-Za-z]*)|\Z)")
_LINE_ABOVE = re.compile(r"(?:\A|([^\n]*)\n) *\Z")
_FIELD = re.compile(
    rf"(?:^|[\n\t|;(])[ \t]*({_WORDS})[ \t]*(?:\([^)\n]{{0,12}}\))?(?:[ \t]*:[ \t]*| *[=-] *)\Z"
)
_LISTED = re.compile(r"[A-Z][a-z]+ [A-Z][a-z]+(?:, | - )\Z")
_WORD = re.compile(r"[A-Za-z]+")
_CAPITALS = re.compile(r" ?\(([A-Z]{2,3})\)|\b([A-Z]{2,3})\b")
_JOINS = ENGLISH | PREPOSITIONS | words("or whom")
_NO_QUALIFIERS = _JOINS | DETERMINERS | AUXILIARIES | context.VERBS | TITLES
_TELLS = words("told tell tells telling informed advised")
_OWN = words("name signature")


def find_role(text: str, start: int, end: int) -> str:
    """The role of the name in a range, by its title or the post beside it; else nothing."""
    return _find_role_without(_list_initials(text[start:end]), text, start, end)


def _find_role_without(initials: Container[str], text: str, start: int, end: int) -> str:
    """Return the role of a name, reading none of these letters beside it as a post."""

    def mask(found: re.Match[str]) -> str:
        if found[1] in initials:
            return ""  # the post may follow: "Tom Ackroyd (TA), health visitor"
        return "XX" if found[2] in initials else found[0]

    before = _CAPITALS.sub(mask, text[max(0, start - 3 * _REACH) : start])
    after = _CAPITALS.sub(mask, text[end : end + 2 * _REACH])
    passage = before + text[start:end] + after
    start, end = len(before), len(passage) - len(after)
    return (
        _read_title(passage, start, end)
        or _read_before(passage, start, end)
        or _read_after(passage, end)
        or _read_signature(passage, start, end)
        or _read_field(passage, start)
    )


def _list_initials(name: str) -> set[str]:
    """Return the ways to write the initials of a name, which may have its surname first."""
    surname, _comma, given = name.partition(",")
    name_words = _WORD.findall(f"{given} {surname}")
    letters = "".join(word[0] for word in name_words if word.lower() not in TITLES).upper()
    if len(letters) <= 1:
        return set()
    return {letters, letters[:2], letters[0] + letters[-1]}


def _read_title(text: str, start: int, end: int) -> str:
    *leading, _ = _WORD.findall(text[start:end].lower()) or [""]
    titles = list(takewhile(TITLES.__contains__, leading))
    if not titles or titles[-1] not in heads.STAFF_TITLES:
        return ""
    previous, marks = context.before(text, start)
    qualifier = previous.lower() if marks == " " and previous.istitle() and not titles[1:] else ""
    return _narrow_role(heads.STAFF_TITLES[titles[-1]], qualifier, titles[-1])


def _read_before(text: str, start: int, end: int) -> str:
    found = _BEFORE.search(text, max(0, start - _REACH), start)
    if found is None:
        return ""
    post = [word for word in found[1].lower().split() if word != "-"]
    marks, then = context.after(text, end)
    if marks == " " and not _TELLS.isdisjoint(post[-4:]) and _is_verb(then.lower()):
        return ""  # "told the teacher Jamie had hit him"
    if "," in found[2] and _LISTED.search(text, max(0, found.start() - _REACH), found.start()):
        return ""  # "Jo Platt, Social Worker, Karen Mills"
    return _name_post(post)


def _read_after(text: str, end: int) -> str:
    found = _AFTER.match(text, end, end + _REACH)
    return _read_post(found[1]) if found else ""


def _read_signature(text: str, start: int, end: int) -> str:
    """Return the post on the line below a name that has a line to itself.

    In a list of posts and names, nothing says whether a post is of the name above or below it.
    """
    below = _LINE_BELOW.match(text, end)
    above = _LINE_ABOVE.search(text, 0, start) if below else None
    if not below or not above:
        return ""
    next_word = (below[2] or "").lower()
    is_list = next_word in GIVEN_NAMES or next_word in TITLES or _read_post(above[1] or "")
    return "" if is_list else _read_post(below[1])


def _read_post(phrase: str) -> str:
    """Return the role that a phrase begins with: "health visitor for the twins"."""
    said = phrase.split()
    while said and said[0].lower() in DETERMINERS:
        del said[0]
    post = list(takewhile(lambda word: word.lower() not in _JOINS and word != "-", said))
    rest = said[len(post) :]
    if len(post) > _LONGEST or (rest and rest[0].lower() in AUXILIARIES):
        return ""
    if post[1:] and post[-1] in ACRONYMS and post[-1].lower() not in heads.ROLES:
        del post[-1]  # "Social Worker CAMHS"
    low = [word.lower() for word in post]
    if any(map(_is_verb, low)):
        return ""
    return _name_post(low) or heads.ROLES.get(" ".join(said[:3]).lower(), "")  # "Head of Year"


def _read_field(text: str, start: int) -> str:
    """The post that a field's label begins with: "Solicitor for mother: Ms Rees"."""
    found = _FIELD.search(text, max(0, start - _REACH), start)
    said = found[1].lower().split() if found else []
    return _name_post(list(takewhile(lambda word: word not in _JOINS and word not in _OWN, said)))


def _name_post(post: Sequence[str]) -> str:
    """The role that the last words of a post name."""
    for size in (3, 2):
        if len(post) >= size and (role := heads.ROLES.get(" ".join(post[-size:]))):
            return role
    role = heads.ROLES.get(post[-1], "") if post else ""
    return _narrow_role(role, post[-2], post[-1]) if role and post[1:] else role


def _narrow_role(role: str, qualifier: str, word: str) -> str:
    """The word itself, where another may make a different post of it: "Ofsted Inspector"."""
    agrees = qualifier in role.lower().split() or heads.ROLES.get(qualifier) == role
    if len(word) <= _SHORT or not qualifier or agrees or qualifier in _NO_QUALIFIERS:
        return role
    return role if role.lower() == word else word.title()


def _is_verb(low: str) -> bool:
    return low in AUXILIARIES or low in context.VERBS
