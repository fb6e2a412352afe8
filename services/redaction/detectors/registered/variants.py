"""Every written form of what the register holds, each with the entry it belongs to.

A form is lower case, folded, with single spaces. The matcher looks all of them up in one pass, so
their number costs memory, not time.
"""
# ruff: noqa: E501 - a pattern is easier to check on one line

import re
from collections.abc import Iterator
from enum import IntEnum
from itertools import chain, pairwise, permutations, product
from typing import NamedTuple

from services.redaction.detectors.registered.other_scripts import list_chinese_forms
from services.redaction.detectors.scoring import names as nm
from services.redaction.detectors.scoring.vocabulary import ordinary
from services.redaction.detectors.word_lists import heads
from services.redaction.detectors.word_lists.nicknames import NICKNAMES
from services.redaction.detectors.wordlist import words
from services.redaction.domain.names.person_names import PersonName
from services.redaction.domain.register.entries import Entry, EntryKind


class FormKind(IntEnum):
    """What a form is, from the most certain to the least."""

    FULL = 0
    JOINED = 1
    GIVEN = 2
    SURNAME = 3
    MIDDLE = 4
    NICK = 5
    PARTED = 6  # a name with a gap in it
    MISREAD = 7  # a short name, or one in pieces, with a letter taken for another
    TITLE = 8  # a school, surgery, place or organisation in full
    SHORT = 9  # its distinctive part
    ADDRESS = 10
    STREET = 11
    TOWN = 12
    POSTCODE = 13
    OUTWARD = 14
    DOOR = 15
    CONTACT = 16
    HANDLE = 17


class Form(NamedTuple):
    """One form of one register entry (``entry`` counts from 0)."""

    text: str
    kind: FormKind
    entry: int


_GLUE = (" ", "-", "_", ".", "", "+", "/")
_GENERIC = words(
    """the of and at for in school primary secondary infant infants junior juniors academy
    college nursery preschool pre-school centre center high grammar catholic rc ce cofe church
    england c.e. c e voluntary controlled aided community comprehensive special day care children
    childrens family hub medical practice surgery health gp doctors group clinic hospital
    infirmary general royal district university trust nhs foundation home house care
    residential unit ward refuge hostel project service services society association charity
    club limited ltd llp plc company council mosque temple gurdwara synagogue parish saint st
    sixth form upper lower middle park road street town village city new old north south east
    west first girls boys all saints our lady holy foster agency team court farm hall lodge view"""
)
_KINDS_OF_BODY = heads.SCHOOLS | heads.HEALTH | heads.BODIES
_FEWEST_PIECES = 3  # two words are turned with each of their spellings
_MOST_PIECES = 5  # six words have 720 orders, and are found by their parts
_USER = 6  # letters of the name of a letter box that is somebody's
_TELLING = 5  # letters; a longer first word tells a school by itself
_PIECE = 3  # letters on either side of a gap that a scanner saw
SHORT_NAME = 4  # letters; misread, a name as short is too much else to be known by itself
_STREETS = {
    "road": ("rd",), "street": ("st", "str"), "avenue": ("ave", "av"), "close": ("cl",),
    "grove": ("gr", "grv"), "crescent": ("cres", "cresc"), "drive": ("dr", "drv"),
    "lane": ("ln", "la"), "court": ("ct", "crt"), "place": ("pl",), "terrace": ("terr", "ter", "tce"),
    "gardens": ("gdns", "gdn"), "square": ("sq",), "park": ("pk",), "mount": ("mt",),
    "saint": ("st",), "way": (), "walk": ("wk", "wlk"), "hill": (), "rise": (), "view": ("vw",), "row": (),
    "mews": (), "green": ("grn",), "parade": ("pde",), "croft": (), "fold": (), "bank": (),
    "yard": ("yd",), "gate": (), "villas": (), "buildings": ("bldgs",), "house": ("hse",), "dale": (),
    "vale": (), "parkway": (), "garth": (), "wharf": (), "quay": (), "broadway": (), "ridge": (),
}  # fmt: skip
# What homes are called and lists cut short; they name no street.
_HOMES = {
    "cottage": ("cott",), "cottages": ("cotts",), "farm": ("fm",), "heights": ("hts",), "lodge": ("ldg",), "meadow": ("mdw",),
    "meadows": ("mdws",), "point": ("pt",),
}  # fmt: skip
# What the kind of a school or a surgery is cut to: "Quayside Inf", "Tennant St Surg".
_KINDS_CUT = {
    "academy": ("acad",), "centre": ("ctr",), "college": ("coll",), "community": ("comm", "comm sch"), "form": ("6th form",),
    "health": ("hc",), "hospital": ("hosp",), "infant": ("inf", "inf sch"), "infants": ("inf", "infs", "inf sch"), "junior": ("jnr", "jnr sch"),
    "juniors": ("jnrs",), "practice": ("prac",), "primary": ("prim", "pri", "prim sch"), "school": ("sch",), "surgery": ("surg",),
}  # fmt: skip
_MISREAD = {
    "0": "oqd", "1": "lij", "2": "z", "5": "s", "6": "bg", "8": "b", "9": "g", "7": "t", "4": "a",
    "o": "0", "i": "1l", "l": "1i", "z": "2", "s": "5", "b": "86", "g": "69", "t": "7", "q": "0", "d": "0",
}  # fmt: skip
_INNER = (("street", "st"), ("road", "rd"), ("avenue", "ave"), ("lane", "ln"))
STREET_WORDS = frozenset(_STREETS) | frozenset(s for v in _STREETS.values() for s in v)
POSTCODE = re.compile(r"\b([a-z]{1,2}\d[a-z\d]?) ?(\d[a-z]{2})\b")


def forms_of(entry: Entry, number: int) -> Iterator[Form]:
    """All forms of one entry, without repeats being removed."""
    for text, kind in chain(_name_forms(entry), _contact_forms(entry)):
        yield Form(text, kind, number)


def _name_forms(entry: Entry) -> Iterator[tuple[str, FormKind]]:
    person = entry.kind is EntryKind.PERSON
    for name in entry.names:
        is_personal = person or _is_practitioner(entry, name)
        yield from person_forms(name) if is_personal else body_forms(name)
    if person:
        yield from ((text, FormKind.FULL) for text in _crossed(entry))


def _is_practitioner(entry: Entry, name: str) -> bool:
    """Whether an entry that is no person's gives a person's name: "Dr Patel" for a surgery.

    A school, a place or a name that says what it is has no title: "Lady Jane Grey Primary School".
    """
    if entry.kind in {EntryKind.SCHOOL, EntryKind.PLACE}:
        return False
    parsed = nm.parse_name(name)
    says_what_it_is = not _KINDS_OF_BODY.isdisjoint(parsed.words[1:])
    return bool(parsed.title) and not says_what_it_is


def _contact_forms(entry: Entry) -> Iterator[tuple[str, FormKind]]:
    yield from chain.from_iterable(map(address_forms, entry.addresses))
    for email in map(nm.plain, entry.emails):
        yield email, FormKind.CONTACT
        user = email.partition("@")[0]
        if len(user) >= _USER and not ordinary(user):  # "office@", "enquiries@"
            yield user, FormKind.HANDLE
    handles = (nm.plain(handle).lstrip("@") for handle in entry.handles)
    for handle in filter(None, handles):
        for glue in ("_", ".", "-", ""):
            yield re.sub(r"(?<=[a-z0-9])[._-](?=[a-z0-9])", glue, handle), FormKind.HANDLE
        yield handle, FormKind.HANDLE


def _crossed(entry: Entry) -> Iterator[str]:
    """Given names of one alias with surnames of another ("Millie" and "Okafor")."""
    parsed = [nm.parse_name(name) for name in entry.names]
    given = {p.given for p in parsed if p.given}
    given |= {nick for g in given for nick in NICKNAMES.get(g, ())}
    surnames = {p.surname for p in parsed if p.surname}
    for first, last in product(given, surnames):
        yield from (f"{first} {last}", f"{last}, {first}", f"{last} {first}")


def person_forms(value: str) -> Iterator[tuple[str, FormKind]]:
    """Forms of one person's name."""
    yield from ((form, FormKind.GIVEN) for form in list_chinese_forms(nm.plain(value)))
    for spelling in {value, nm.umlaut_form(value)}:
        forms = [form for name in nm.readings(spelling) for form in _person_forms(name)]
        # "Ali" is what Ali Li is called, before it is an initial joined to the surname.
        own = {text for text, kind in forms if kind in {FormKind.GIVEN, FormKind.MIDDLE}}
        yield from (one for one in forms if one[1] is not FormKind.JOINED or one[0] not in own)
        yield from ((form, FormKind.FULL) for form in _reordered(nm.parse_name(spelling)))
        whole = nm.plain(spelling)
        yield whole, FormKind.FULL if " " in whole else FormKind.GIVEN


def _reordered(name: PersonName) -> Iterator[str]:
    """A name of three words or more in each order, with a space or a hyphen between neighbours."""
    pieces = " ".join(name.words).replace("-", " ").split()
    if not _FEWEST_PIECES <= len(pieces) <= _MOST_PIECES:
        return
    for order in permutations(range(len(pieces))):
        glues = [" -" if after == before + 1 else " " for before, after in pairwise(order)]
        for chosen in product(*glues):
            rest = (glue + pieces[at] for glue, at in zip(chosen, order[1:], strict=True))
            yield pieces[order[0]] + "".join(rest)


def _person_forms(name: PersonName) -> Iterator[tuple[str, FormKind]]:
    firsts = nm.given_forms(name.given) if name.given else set()
    lasts = nm.surname_forms(name.surname) if name.surname else set()
    yield from _alone(name, firsts, lasts)
    yield from _on_scans(name)
    nicks = NICKNAMES.get(name.given, frozenset())
    for first, last in product(firsts | nicks, lasts):
        for glue in _GLUE:
            kind = FormKind.FULL if glue == " " else FormKind.JOINED
            yield first + glue + last, kind
            yield last + glue + first, kind
        yield f"{last}, {first}", FormKind.FULL
        yield f"{last},{first}", FormKind.FULL
    if name.given and name.surname:
        yield from _initialled(name, lasts)
        middle = " ".join(name.middle)
        yield f"{name.given} {middle} {name.surname}".replace("  ", " "), FormKind.FULL
        if name.middle:
            yield from _two_part(name)
            yield name.given + name.middle[0], FormKind.MIDDLE
            yield f"{name.given}-{name.middle[0]}", FormKind.GIVEN
        yield f"{name.given} {middle}".strip(), FormKind.FULL if middle else FormKind.GIVEN
        link, _, last = name.surname.partition(" ")
        if last and len(link) > 2:  # noqa: PLR2004 - "Nguyen Van": the last word in another field
            yield f"{name.given} {link}", FormKind.FULL
        if last:  # "Wade Al Ellis": what reads as a particle may be a middle name
            yield from ((f"{last}{gap}{name.given} {link}", FormKind.FULL) for gap in (" ", ", "))


def _two_part(name: PersonName) -> Iterator[tuple[str, FormKind]]:
    """Names whose given name or surname may be two words ("Wing Yan Cheung", "Omar Hussein Ali")."""
    first, last = f"{name.given} {name.middle[0]}", f"{name.middle[-1]} {name.surname}"
    yield first, FormKind.FULL
    yield last, FormKind.FULL
    yield name.middle[-1] + name.surname, FormKind.JOINED
    for middle in {name.middle[0], name.middle[-1]}:
        yield name.given + middle + name.surname, FormKind.JOINED
    yield name.surname + name.given + name.middle[0], FormKind.JOINED
    yield f"{name.middle[-1]}-{name.surname}", FormKind.JOINED
    yield f"{first} {name.surname}", FormKind.FULL
    yield f"{name.given} {last}", FormKind.FULL
    for glue in ("-", "_", "."):
        yield f"{name.given}{name.middle[0]}{glue}{name.surname}", FormKind.JOINED
        yield f"{name.given}{glue}{name.middle[-1]}{name.surname}", FormKind.JOINED
        yield f"{name.middle[-1]}{name.surname}{glue}{name.given}", FormKind.JOINED


def _alone(name: PersonName, firsts: set[str], lasts: set[str]) -> Iterator[tuple[str, FormKind]]:
    for text in firsts:
        yield text, FormKind.GIVEN
    for text in lasts:
        yield text, FormKind.SURNAME
    for part in nm.parts(name.surname):
        yield part, FormKind.SURNAME
    for part in nm.parts(name.given):
        yield part, FormKind.MIDDLE
    for word in name.middle:
        for text in {word, word.replace("-", ""), *nm.parts(word)}:
            yield text, FormKind.MIDDLE
    for nick in NICKNAMES.get(name.given, ()):
        yield nick, FormKind.NICK
    for text in {*firsts, *lasts, *name.middle, *nm.parts(name.surname)}:
        yield from _parted(text)


def _on_scans(name: PersonName) -> Iterator[tuple[str, FormKind]]:
    """Each misread part by itself, and beside the other, which may be a word ("5am Child")."""
    for part in {name.given, name.surname, *name.middle}:
        yield from ((read, FormKind.MISREAD) for read in _misread_part(part))
    if name.given and name.surname:
        yield from ((f"{read} {name.surname}", FormKind.FULL) for read in _misread_part(name.given))
        yield from ((f"{name.given} {read}", FormKind.FULL) for read in _misread_part(name.surname))


def _misread_part(part: str) -> list[str]:
    """What a scan makes of a part that is not found by likeness; "all" is never "Ali"."""
    if len(part) > SHORT_NAME and part.isalpha():
        return []
    return [read for read in _misread(part) if read[0] != part[0] or not ordinary(read)]


def _parted(text: str) -> Iterator[tuple[str, FormKind]]:
    """A name with a gap that a scanner saw in it."""
    if text.isalpha():
        for at in range(_PIECE, len(text) - _PIECE + 1):
            yield f"{text[:at]} {text[at:]}", FormKind.PARTED


def _initialled(name: PersonName, lasts: set[str]) -> Iterator[tuple[str, FormKind]]:
    first = name.given[0]
    for last in lasts:
        bare = re.sub(r"[^a-z]", "", last)
        if len(bare) >= 4:  # noqa: PLR2004 - "a.li" reads as too much else
            for glue in ("", ".", "_", "-"):
                joined = {first + glue + bare, bare + glue + first} - lasts  # "petrov-a"
                yield from ((one, FormKind.JOINED) for one in sorted(joined))
            yield name.given + last[0], FormKind.JOINED
        elif len(bare) > 1:
            for glue in ("", ".", "_"):
                yield first + glue + bare, FormKind.JOINED
                yield bare + glue + first, FormKind.JOINED


def body_forms(value: str) -> Iterator[tuple[str, FormKind]]:
    """Forms of the name of a school, surgery, place or organisation."""
    whole = nm.plain(value)
    for text in _saints(whole):
        bare = text.removeprefix("the ")
        yield bare, FormKind.TITLE
        if bare != text:
            yield text, FormKind.TITLE
        words = bare.replace(",", " ").replace("&", "and").split()
        for glue in ("-", "_", ""):
            if len(words) > 1:
                yield glue.join(words), FormKind.TITLE
        if "&" in bare or " and " in bare:
            yield bare.replace("&", "and"), FormKind.TITLE
            yield bare.replace(" and ", " & "), FormKind.TITLE
        yield from _shortened(words)
        if text != bare and len(words) > 1 and _stands_alone(words):
            yield f"the {words[0]}", FormKind.TITLE  # "rang the hazels"


def _stands_alone(words: list[str]) -> bool:
    """Whether "the" and the first word mean the place: "The Hazels School", "The Haven Women's Refuge"."""
    return (words[0].endswith("s") and words[1] in _GENERIC) or words[1].endswith("'s")


def _saints(text: str) -> set[str]:
    forms = {text, text.replace("'", ""), text.replace("'s", "s"), text.replace(".", "")}
    forms |= {text.replace(f" {long} ", f" {short} ") for long, short in _INNER}
    if text.startswith(("al-", "el-")):
        forms.add(f"{text[0]}1{text[2:]}")  # as a scan shows it
    for form in list(forms):
        if re.search(r"\bst\b\.?", form):
            forms |= {
                re.sub(r"\bst\b\.?", "saint", form),
                re.sub(r"\bst\b\.?", "st.", form),
                re.sub(r"\bst\b\.? ?", "st ", form),
            }
        if "saint " in form:
            forms |= {form.replace("saint ", "st "), form.replace("saint ", "st. ")}
    return forms


def _shortened(words: list[str]) -> Iterator[tuple[str, FormKind]]:
    """The distinctive words at the front, alone and with each generic word that follows them."""
    head: list[str] = []
    for word in words:
        if word.strip("'.,") in _GENERIC and (head or word not in {"st", "saint", "st."}):
            break
        head.append(word)
    while head and head[-1] in _JOINING:
        head.pop()  # "Busy Bees on the Bridge"
    if not head or len(head) == len(words):
        yield from _begun(words)
        head = [w for w in words if w not in _GENERIC][:1]
        if not head or len(words) < 2:  # noqa: PLR2004 - one word is already whole
            return
        yield head[0], FormKind.SHORT
        return
    front = " ".join(head)
    if front.rstrip("s'") not in {"st", "saint", "st."}:
        yield front, FormKind.SHORT
    if len(head) > 1 and len(head[0]) > _TELLING and not ordinary(head[0]):
        yield head[0], FormKind.SHORT
    for stop in range(len(head) + 1, len(words)):
        yield from ((form, FormKind.TITLE) for form in _abbreviated(words[:stop]))
    for word in {*words[len(head) :], "school", "surgery", "practice"} & _GENERIC - {"the", "of"}:
        yield f"{front} {word}", FormKind.TITLE
        yield from ((f"{front} {cut}", FormKind.TITLE) for cut in _KINDS_CUT.get(word, ()))


# What churches are called, and the schools of their parish.
_HALLOWED = re.compile(
    r"our lady|all (?:saints|souls|hallows)|holy [a-z]+|sacred heart|christ the king|corpus christi"
)
_JOINING = words("the of and at for in on upon under")


def _begun(words: list[str]) -> Iterator[tuple[str, FormKind]]:
    """The first words of a name all or none of which say what it is ("Our Lady of Lourdes")."""
    if hallowed := _HALLOWED.match(" ".join(words)):
        yield from ((hallowed.group() + owner, FormKind.TITLE) for owner in ("", "s", "'s"))
    for stop in range(2, len(words)):
        told = words[stop - 1] not in _JOINING and any(w not in _GENERIC for w in words[:stop])
        if told:
            yield " ".join(words[:stop]), FormKind.TITLE


_ROOM = re.compile(r"(?:flat|apartment|apt|unit|room|caravan|plot|pitch|studio) \w+$")


def address_forms(value: str) -> Iterator[tuple[str, FormKind]]:
    """Forms of a postal address: whole, door and street, street, town, postcode, outward code."""
    text = nm.plain(value)
    yield text, FormKind.ADDRESS
    code = POSTCODE.search(text)
    if code:
        outward, inward = code.groups()
        for one, two in _scanned(outward, inward):
            yield f"{one} {two}", FormKind.POSTCODE
            yield one + two, FormKind.POSTCODE
        yield outward, FormKind.OUTWARD
        text = text[: code.start()] + text[code.end() :]
    pieces = [p.strip(" .") for p in re.split(r"[,;\n]", text) if p.strip(" .")]
    for place, piece in enumerate(pieces):
        yield from _piece_forms(piece, first=place == 0 or bool(_ROOM.match(pieces[place - 1])))
    for one, two in pairwise(pieces):
        yield f"{one}, {two}", FormKind.ADDRESS
        yield f"{one} {two}", FormKind.ADDRESS


def _scanned(outward: str, inward: str) -> Iterator[tuple[str, str]]:
    """A postcode as it is, and with each one of its letters and digits misread."""
    yield outward, inward
    for read in _misread(outward + inward):
        yield read[: len(outward)], read[len(outward) :]


def _misread(text: str) -> Iterator[str]:
    """The text with each one of its letters and digits taken for one that looks like it."""
    for at, char in enumerate(text):
        for seen in _MISREAD.get(char, ""):
            yield text[:at] + seen + text[at + 1 :]


def _piece_forms(piece: str, *, first: bool) -> Iterator[tuple[str, FormKind]]:
    if _ROOM.match(piece):
        return
    numbered = re.match(
        r"(?:(?:flat|apartment|apt|unit|room) \w+,? |(?:above|over|below|behind|rear of|c/o) )?(\d+[a-z]?(?:-\d+)?)[ ,]+(.+)",
        piece,
    )
    street = numbered.group(2) if numbered else piece
    words = street.split()
    is_street = words[-1] in STREET_WORDS or bool(numbered)
    for form in _abbreviated(words) | {street.replace("-", " ")}:
        if is_street:
            yield form, FormKind.STREET
        elif len(form) > 2:  # noqa: PLR2004 - not a county code
            kind = FormKind.ADDRESS if first else FormKind.TOWN
            yield from ((one, kind) for one in _without_article(form))
        if numbered:
            yield f"{numbered.group(1)} {form}", FormKind.ADDRESS
            yield f"{numbered.group(1)}, {form}", FormKind.ADDRESS
    told = len(words) > 2 or len(words[0]) > 4  # noqa: PLR2004 - "112 St Hilda's", "58 Old Heath"
    if is_street and len(words) > 1 and words[-1] in STREET_WORDS and told:
        yield " ".join(words[:-1]), FormKind.DOOR
    if numbered:
        for lead in ("no. ", "no ", "number ", "house number ", "no.", "house no. ", "house no "):
            yield lead + numbered.group(1), FormKind.DOOR
        yield numbered.group(1), FormKind.DOOR
        if len(words[0]) > 3:  # noqa: PLR2004 - "19heron" in the name of a file
            yield numbered.group(1) + words[0], FormKind.JOINED


def _without_article(home: str) -> set[str]:
    """The name of a home, and without its "the" unless that leaves words alone ("old smithy")."""
    bare = home.removeprefix("the ")
    return {home} if all(map(ordinary, bare.split())) else {home, bare}


def _abbreviated(words: list[str]) -> set[str]:
    forms = {" ".join(words)}
    last = words[-1].rstrip(".")
    for long, shorts in chain(_STREETS.items(), _HOMES.items()):
        for other in (long, *shorts) if last == long or last in shorts else ():
            forms |= {" ".join([*words[:-1], other]), " ".join([*words[:-1], other + "."])}
    return forms | set(chain.from_iterable(map(_owned, forms)))


_OWNER = re.compile(r"(?<=[a-z]{3}[^s'])s(?= [a-z]+\.?$)")


def _owned(street: str) -> Iterator[str]:
    """The street with and without the apostrophe of "Almoner's Walk"."""
    if "'" in street:
        yield street.replace("'", "")
    elif _OWNER.search(street):
        yield _OWNER.sub("'s", street)
