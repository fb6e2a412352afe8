"""What belongs to a found name or place and stands beside it: the next line, a title, a number.

"Dr T." goes on in the next line; "Nurse" belongs to "Nurse Boateng"; "at 19 Larkhill" is an
address; "Bevis's farm" is one place with the word for its kind.
"""
# ruff: noqa: E501 - a pattern is easier to check on one line

import re
from collections.abc import Iterable, Iterator

from services.redaction.detectors.entities.names.linked import CAPITAL, PEOPLE
from services.redaction.detectors.entities.names.shape import OPENERS, whole
from services.redaction.detectors.entities.runs import LINKING, NAME
from services.redaction.detectors.entities.small_letters.small_surnames import small_surnames
from services.redaction.detectors.scoring.allow_list import public_ranges
from services.redaction.detectors.scoring.context import VERBS, before, opens_sentence
from services.redaction.detectors.scoring.names import TITLES
from services.redaction.detectors.scoring.never_names import WEEKDAYS
from services.redaction.detectors.scoring.vocabulary import MONTH_NAMES, ordinary
from services.redaction.detectors.structured.ocr_repair import mended
from services.redaction.detectors.word_lists import cues, heads
from services.redaction.detectors.word_lists.given_names import GIVEN_NAMES
from services.redaction.detectors.word_lists.word_names import FORENAMES, WORD_NAMES
from services.redaction.detectors.wordlist import words
from services.redaction.domain.detection.overlap import moved
from services.redaction.domain.names.person_names import PARTICLES
from services.redaction.domain.spans import Category, Reason, Span, stamped

_LINE_END = re.compile(
    rf"\.?[ \t]{{0,2}}\n[ \t>]{{0,4}}((?:(?:{'|'.join(sorted(p for p in PARTICLES if len(p) > 1))}) ){{0,2}})({CAPITAL}|[0158][a-z]{{2,}})(?![A-Za-z])"
)
_MAIL_HEADER = re.compile(r"(?:From|Sender|Sent|Reply-To|To|Cc|Bcc|Subject|Date)[\t:]")
# what stands behind a name: "SOLANKI, Dhruv (Master)", "Deborah Lanyon KC"
_TITLE_LAST = re.compile(rf" (?:\((?:{cues.TITLE_AS_WRITTEN}|Master|Mstr)\.?\)|[KQ]C(?![\w]))")
# what a ward calls a child who has no first name yet: "Twin 2 Hart"
_BORN = re.compile(
    r"(?<![A-Za-z])(?:Twin (?:[12]|II?|One|Two)|Triplet [1-3]|(?:Baby|Infant) (?:[Bb]oy|[Gg]irl)) $"
)
_SPOKEN_DOOR = re.compile(
    r"(?i)(?<![a-z])(?:(?:twenty|thirty|forty|fifty|sixty|seventy|eighty|ninety)(?:[- ](?:one|two|three|four|five|six|seven|eight|nine))?"
    r"|one|two|three|four|five|six|seven|eight|nine|ten|eleven|twelve|(?:thir|four|fif|six|seven|eigh|nine)teen) $"
)
_UNIT = re.compile(
    r" (?:Pupil Referral Unit|PRU|Short Stay School|Learning Campus|UTC|(?P<home>Children's Home))(?![A-Za-z])"
)
_INSIDE = re.compile(r"(?<=[a-z] )[A-Z][a-z]+ \Z")
_DWELLING = re.compile(
    r"(?<![\w/])(?:No\.|Flat above|(?:(?:Basement|Garden|Top|Ground|First|Second)(?: [Ff]loor)? [Ff]lat|Studio \d{1,3}|\d/F),?(?: r/o)?) \Z"
)
_BEFORE_POSTCODE = re.compile(
    r"(?<![\w/.:-])(?P<home>(?:(?:Room|Studio|Block) \w{1,4}, ){1,2}(?:\d{1,4}[a-z]? )?(?:[A-Z][a-z'-]+ ?){1,3}(?<! )|\d{1,3}[A-Za-z]? (?P<name>[A-Z][a-z'-]+(?:[ \n][A-Z][a-z'-]+){0,2}))"
    r"(?:, ?[A-Z][A-Za-z'-]+(?: [A-Z][a-z]+)?)?(?:, ?| \(| \| |\t| )(?:post ?code )?\Z"
)
_NAMED = PEOPLE | {Category.PLACE}


def completed(text: str, spans: Iterable[Span]) -> Iterator[Span]:
    """Each span with what belongs to it."""
    meant = mended(text)
    public = public_ranges(meant)
    given = list(spans)
    for found in (*given, *stamped("small_surnames", small_surnames(text, given))):
        stranger = found.category in PEOPLE and found.detector != "register"
        span = whole(meant, found, public) if stranger else found
        start, end, category = span[:3]
        led = text[start - 1 : start] == " "
        if category in PEOPLE:
            span = _whole_name(text, span)
        elif category is Category.ADDRESS and led:
            door = _SPOKEN_DOOR.search(text, max(0, start - 24), start)
            door = door or _DWELLING.search(text, max(0, start - 32), start)
            span = moved(span, door.start(), end) if door else span
        elif category in _NUMBERS:
            span = _whole_code(text, span)
        elif category is Category.POSTCODE:
            yield from _address_before(meant, span)
        if span.entry:
            yield span
        elif category in _NAMED and (unit := _UNIT.match(text, end)):
            yield _unit(text, start, unit)
        elif led and (home := _home_named(text, span)):
            yield _whole_place(text, home)
        elif category in PEOPLE:
            yield _styled(text, span) if led else span
        else:
            yield _whole_place(text, span) if category in _PLACES else span


def _unit(text: str, start: int, kind: re.Match[str]) -> Span:
    """The school or the home that a name turns out to be, with the first word of that name."""
    first = _INSIDE.search(text, max(0, start - 24), start)
    shown = (Category.PLACEMENT, "Placement") if kind["home"] else (Category.SCHOOL, "School")
    return Span(first.start() if first else start, kind.end(), *shown, Reason.DIRECT_ID, NAME, 0.6)


def _address_before(text: str, postcode: Span) -> Iterator[Span]:
    """Whatever a number leads right before a postcode is the address: "74 Hoppers Twitten (LS8"."""
    home = _BEFORE_POSTCODE.search(text, max(0, postcode.start - 70), postcode.start)
    if home and (home["name"] or "").partition(" ")[0].lower() not in MONTH_NAMES:
        yield Span(*home.span("home"), Category.ADDRESS, "address", Reason.DIRECT_ID, NAME, 0.7)


def _whole_name(text: str, span: Span) -> Span:
    """The name with its next line, what it is led by on a ward, and a title behind it."""
    if "\n" in text[span.end : span.end + 4]:
        span = _longer(text, span)
    start, end = span.start, span.end
    if title := _TITLE_LAST.match(text, end):
        end = title.end()
    if text[start - 1 : start] == " " and (born := _BORN.search(text, max(0, start - 14), start)):
        start = born.start()
    return moved(span, start, end) if (start, end) != (span.start, span.end) else span


_NUMBERS = frozenset(
    (Category.CASE_NUMBER, Category.POLICE_NUMBER, Category.HEALTH_NUMBER, Category.FINANCIAL)
)
_CODE_BEFORE = re.compile(r"(?<![\w/-])(?:[A-Z]{1,6}\d{0,4}[/-]){1,3}$")
# the second half of a number in groups of four: "MRN 7731 0946"
_GROUP_AFTER = re.compile(r"(?<= \d{4}) (?!(?:19|20)\d\d)\d{4}(?: \d{2,4})?(?=[,;)]|\.(?!\d))")
_CODE_AFTER = re.compile(r"(?:[/-][A-Z0-9]{1,8}){1,3}(?![\w/-])")


def _whole_code(text: str, span: Span) -> Span:
    """The number with the rest of its code: "WM24-" before "1190356"."""
    start, end = span.start, span.end
    if text[start - 1 : start] in {"-", "/"} and (
        led := _CODE_BEFORE.search(text, max(0, start - 24), start)
    ):
        start = led.start()
    if follows := _CODE_AFTER.match(text, end) or _GROUP_AFTER.match(text, end):
        end = follows.end()
    return moved(span, start, end) if (start, end) != (span.start, span.end) else span


# "at 19 Larkhill": what a number leads is a home, unless somebody did something at that hour.
_AT_DOOR = re.compile(
    r"(?:(?<![A-Za-z])(?:at|to|from|of|in|outside|into|by|behind|opposite|covers|is|was|as|proposed:|address:?) |(?:^|[\n|,(]) ?)(\d{1,3}[A-Za-z]?,? )$"
)
_HOME_ENDS = re.compile(
    r"[.,;:)\n\t]|$| [(|·]| (?:with|and|on|since|until|where|when|because|for|but)(?![a-z])"
)


_FULL_LINE = 50  # characters; a line as long goes on in the next one
_STOPS = frozenset((".", ",", ";", ")", "'", "\u2019"))


def _home_named(text: str, span: Span) -> Span | None:
    """The address that an unregistered one-word name is with the number before it."""
    start, end = span.start, span.end
    near = text[start - 2 : start - 1]
    if not (near == "," or near.isdigit() or text[start - 3 : start - 2].isdigit()):
        return None
    parts = text[start:end].lower().split(" ")
    if len(parts) > 2 or not "".join(parts).replace("-", "").isalpha():  # noqa: PLR2004 - "2 Beck Stones"
        return None
    door = _AT_DOOR.search(text, max(0, start - 16), start)
    if door is None or parts[0] in GIVEN_NAMES or parts[0] in MONTH_NAMES:
        return None
    if not text[start].isupper():
        return None
    if not _HOME_ENDS.match(text, end):
        return None
    home = Category.ADDRESS, "address", Reason.DIRECT_ID
    return Span(door.start(1), end, *home, NAME, max(span.confidence, 0.5))


# What is said with a name as a part of it: "Big Lyn", "Nurse Boateng", "District Judge Banks".
_STYLE = re.compile(
    r"(?<![A-Za-z'-])(?:(?:Big|Little|Lil|Tall|Old|Young|Fat|Skinny|Mad|Crazy|Wee|Nurse|Matron|Pastor|Deacon|Deaconess|Elder|Apostle"
    r"|Bishop|Prophet|Evangelist|Reverend|Imam|Sheikh|Ustadh|Chief|Coach|Teacher|Doctor|Constable|Officer|Detective|District|Deputy|Circuit"
    r"|Staff|Senior|Mother Superior) )+$"
)
_SMALL_STYLE = re.compile(r"(?<![A-Za-z'-])(?:pastor|bishop|imam|coach|elder|prophet) $")
# These are kin as well: a title where a sentence goes on and nobody's sister is meant.
_ORDER = re.compile(
    r"(?<![A-Za-z'-])(?P<led>[a-z]+,?|[(,;]) (?P<v>(?:Sister|Brother|Father|Mother) )$"
)
_WHOSE = words("his her my their our your whose and or with by")


_STYLES = words(
    """big little lil tall old young fat skinny mad crazy wee nurse matron pastor deacon deaconess elder apostle bishop prophet evangelist
    reverend imam sheikh ustadh chief coach teacher doctor constable officer detective district deputy circuit staff senior superior
    sister brother father mother"""
)


def _styled(text: str, span: Span) -> Span:
    """The span with the style, title or first name that leads the name."""
    ahead = text[max(0, span.start - 30) : span.start]
    lead = ahead[:-1].rpartition("\n")[2].rpartition(" ")[2]
    if lead.lower() not in _STYLES:
        led = _FIRST.search(ahead)
        named = led and _is_forename(text, span, led.group(1).lower())
        return moved(span, span.start - len(led.group()), span.end) if led and named else span
    if lead == "Officer" and text[span.start : span.end].split(maxsplit=1)[0].lower() in TITLES:
        return span  # "Education Welfare Officer Ms Dang": the end of her post
    style = (_STYLE if text[span.start].isupper() else _SMALL_STYLE).search(ahead)
    if style is None and (order := _ORDER.search(ahead)) and order.group("led") not in _WHOSE:
        return moved(span, span.start - len(order.group("v")), span.end)
    return moved(span, span.start - len(style.group()), span.end) if style else span


# "Moses Oyelaran", "Reg Achterberg": a word right before a surname that is nothing else
_FIRST = re.compile(r"(?<![A-Za-z'-])([A-Z][a-z]+) $")
_MAY_LEAD = (
    (WORD_NAMES | GIVEN_NAMES | FORENAMES)
    - LINKING
    - TITLES
    - WEEKDAYS
    - heads.PLAIN
    - cues.RELATIONS
    - VERBS
    - words("dear call chase page mark will grant sue ring bill christmas easter")
)
_OPENERS_AND_NAMES = words("best bless brave fine given good kind love lovely sweet true welcome")


def _is_forename(text: str, span: Span, low: str) -> bool:
    """Whether the capitalised word before a surname is the first name, whatever else it means."""
    if span.detector != NAME or low not in _MAY_LEAD or not text[span.start].isupper():
        return False
    first = text[span.start : span.end].split(maxsplit=1)[0].lower()
    opener = low in OPENERS or (low in _OPENERS_AND_NAMES and first in GIVEN_NAMES)
    if opener and opens_sentence(*before(text, span.start - len(low) - 1)):
        return False
    return first.rstrip(".") not in TITLES and not ordinary(first)


_PLACES = frozenset(
    (
        Category.ADDRESS,
        Category.PLACE,
        Category.ORGANISATION,
        Category.SCHOOL,
        Category.HEALTH_PROVIDER,
    )
)
# What a name goes on with that says its kind: "Durham Road General", "Bevis's farm".
_KIND = re.compile(
    r"(?<=Medical) Group|(?<=Care) Home|(?<=Nursing) Home|(?<=Children's) Home| (?:(?:District |Royal |City )?(?:General|Infirmary)|Primary|Juniors?|Infants)(?![A-Za-z])"
    r"| (?:Care|Nursing|Residential|Children's) Home(?![A-Za-z])"
    r"|(?:'s)?(?: sheltered| retail| industrial| trading)? (?:farm|farmhouse|shop|garage|yard|cafe|chippy|barbers|stables|bakery|pub|flats|library|parish|church|temple|gurdwara|mandir|synagogue|hospice|food bank|suite|station"
    r"|mosque|estate|park|caravan site|campsite|takeaway|surgery|pharmacy|chemist|nursery|centre|club|hall|arcade|lodge|baths)(?![A-Za-z])"
)
# the same after the end of a line: "Hawthorn\nWay", "Park High\nSchool"
_KIND_BELOW = re.compile(
    rf"\n(?:{'|'.join(sorted(map(str.title, heads.SURE_STREETS | {'way', 'school', 'academy', 'surgery'})))})(?=[.,;)\n]|$)"
)
# one body for two places: "Redcar and Cleveland safeguarding partnership"
_TWO_AREAS = re.compile(
    r" and [A-Z][a-z]+(?= (?:Integrated|ICB|NHS|[Ss]afeguarding|Council|Borough|Police|Constabulary|Fire|Healthcare|Partnership|Combined|Youth|Coroner)(?![a-z]))"
)
_OF_AN_AREA = ("Coroner for ", "coroner for ", "coroner area of ", "Partnership for ")
_SECOND_AREA = re.compile(r" and [A-Z][a-z]+(?! [A-Z])")
_STREET_FIRST = re.compile(
    r"(?:[A-Z][a-z]+ ){1,2}(?:Street|Road|Lane|Avenue|Close|Drive|Way|Parade|Square|Place), $"
)

_HOUSE_FIRST = re.compile(
    r"(?:(?:\d(?:st|nd|rd|th)|Ground|First|Second|Third|Top) Floor,? )?(?:[A-Z][A-Za-z']+ ){1,2}"
    r"(?:House|Lodge|Cottage|Farm|Court|Hall|Mill|Barn|Villa|Buildings?|Exchange|Chambers|Grange|Manor|Centre), $"
)


def _whole_place(text: str, span: Span) -> Span:
    """The place with the word for its kind, and with the street that stands before its town."""
    if not (text[span.start].isupper() or text[span.start].isdigit()):
        return span
    kind = (
        _KIND.match(text, span.end)
        or _KIND_BELOW.match(text, span.end)
        or _TWO_AREAS.match(text, span.end)
    )
    if kind is None and text.endswith(_OF_AN_AREA, 0, span.start):
        kind = _SECOND_AREA.match(text, span.end)
    street = None
    if span.category is Category.PLACE and text[span.start - 2 : span.start] == ", ":
        street = _STREET_FIRST.search(text, max(0, span.start - 50), span.start)
    elif span.category is Category.ADDRESS and text[span.start - 2 : span.start] == ", ":
        street = _HOUSE_FIRST.search(text, max(0, span.start - 60), span.start)
    if kind is None and street is None:
        return span
    first = street.start() if street else span.start
    return moved(span, first, kind.end() if kind else span.end)


def _longer(text: str, span: Span) -> Span:
    after = _LINE_END.match(text, span.end)
    if after is None or _MAIL_HEADER.match(text, after.start(2)):
        return span
    if span.end - span.start == 1 and ordinary(after.group(2).lower()):
        return span  # somebody signs with a letter, and a sentence begins
    if _is_second_surname(text, span, after):
        return moved(span, span.start, after.end())
    last = text[span.start : span.end].rsplit(maxsplit=1)[-1].rstrip(".").lower()
    if len(last) == 1 or last in PARTICLES or after.group(1) or _wrapped(text, span, after):
        return moved(span, span.start, after.end())
    return span


_NAME_FIELD = re.compile(r"(?i)name: +\Z")
_ENDS_ANSWER = re.compile(r" *(?:\n|\Z)|  ")


def _is_second_surname(text: str, span: Span, after: re.Match[str]) -> bool:
    """Whether a form's answer to "Name:" goes on with one word on the next line."""
    is_answer = _NAME_FIELD.search(text, max(0, span.start - 12), span.start)
    word = after.group(2).lower()
    is_surname = word in WORD_NAMES and word not in GIVEN_NAMES and word not in heads.ROLE_NOUNS
    return bool(is_answer and is_surname and _ENDS_ANSWER.match(text, after.end()))


def _wrapped(text: str, span: Span, after: re.Match[str]) -> bool:
    """Whether a full line ends with a given name alone and the next begins with the surname."""
    full = span.end - text.rfind("\n", 0, span.end) > _FULL_LINE
    name, surname = text[span.start : span.end].lower(), after.group(2).lower()
    whole = full and name in GIVEN_NAMES and text[after.end() : after.end() + 1] in _STOPS
    return whole and (surname in WORD_NAMES or not ordinary(surname))
