"""Occupations and sums of money, which single a person out without naming them."""
# ruff: noqa: E501 - a pattern is easier to check on one line

import re
from collections.abc import Iterator

from services.redaction.detectors.entities.runs import NAME
from services.redaction.detectors.text.folding import lowered
from services.redaction.detectors.text.keyword_index import standing, watch
from services.redaction.detectors.word_lists import heads
from services.redaction.domain.spans import Category, Reason, Span

_CODES = (
    "EUR", "TRL", "TRY", "PLN", "ATS", "DEM", "SEK", "NOK", "DKK", "GBP", "USD", "CHF", "FRF", "CYP", "YTL",
    "RUB", "UAH", "HUF", "CZK", "ITL", "BGN", "RON",
)  # fmt: skip
_COINS = (
    "euro", "turkish lira", "polish zloty", "schilling", "swedish kron", "kronor", "kroner", "german mark",
    "deutsch mark", "pounds sterling", "gdr marks", "new turkish lira",
)  # fmt: skip
_COIN = re.compile(
    r" ?(?:[Nn]ew )?(?:euros?|Turkish [Ll]iras?|Polish zlotys?|(?:Austrian )?[Ss]chillings?|(?:Swedish |Norwegian )?kron(?:or|er)|German marks?"
    r"|Deutsch Marks?|pounds sterling|EUR|DEM|ATS|TRL|PLN|SEK|GDR marks)(?![\w])"
)
_AFTER = re.compile(
    r"(?: ?\((?:[A-Z]{3}|euros)\)| ?[(\[]?(?:approx\.|approximately|about|some) (?:EUR )?\d[\d.,]*(?: euros)?(?: \(EUR\))?[)\]]?){0,2}"
)
_FIGURE = re.compile(r" ?\d[\d.,]{0,30}\d")
_FIGURE_BACK = re.compile(
    r"(?: (?:nairtsuA|hsidewS|naigewroN|weN|wen))? ?(\d[\d.,]{0,30})(?!\w)"
)  # read backwards
_ANY_FIGURE = re.compile(r"\d[\d.,]*")
# Six figures or more without a comma may be a telephone or an account.
_SUM = re.compile(r"(?:0|[1-9]\d{0,4}|[1-9]\d{0,2}(?:[.,]\d{3})+)(?:[.,]\d{1,2})?")
_GROUPED = re.compile(r"\d[ /-]\d")
_IS_A = re.compile(
    r"(?:\b(?:is|was|were|being|became|who is|who was) (?:a|an)"
    r"|\b(?:works?|worked|working|employed|job|trained|retired|profession|occupation|career|serving|served) (?:\w+ ){0,2}?(?:as |is |was |: ?)?(?:an?|the))"
    r" (?P<v>(?:[a-z\-]+ ){0,3})$",
    re.IGNORECASE,
)
_WHOSE = re.compile(
    r"(?:\b(?:an?|the|one of the last) )?(?:(?:retired|former|trained|off-duty|self-employed|master|apprentice|part-time|qualified) )?$"
)
# "works nights at the caravan factory": few places make the same thing
_PLANT = re.compile(
    r"(?<![a-z])(?:work[a-z]*|jobs?|shifts?|nights|days|drivers?|employed|bakers?|packers?|pickers?|cleaners?|welders?|fitters?|supervisor|apprentice)"
    r" (?:[a-z]+ ){0,3}?(?:at|in|for) (?P<v>(?:the|an?) (?:[a-z-]+ ){1,2})$"
)
_PLANTS = (
    " factory", " cannery", " packhouse", " foundry", " abattoir", " sawmill", " quarry", " brickworks", " steelworks", " refinery", " brewery",
    " smokehouse", " shipyard", " boatyard", " hatchery", " tannery", " pottery", " colliery", " slaughterhouse", " dairy", " mill", " plant",
)  # fmt: skip
_REACH = 84
_ARTICLES = (" a ", " an ", " the ")

watch(
    "traits",
    dict.fromkeys(heads.OCCUPATIONS, "work")
    | dict.fromkeys(heads.CRAFTS, "craft")
    | dict.fromkeys(_PLANTS, "plant")
    | {code.lower(): "code" for code in _CODES}
    | dict.fromkeys(_COINS, "coin")
    | {"€": "code"},
)


def traits(text: str) -> Iterator[Span]:
    """Spans for occupations and sums of money."""
    low = lowered(text)
    for start, end, kind in standing("traits", low):
        if kind == "plant":
            yield from _plant(text, start, end)
            continue
        if low[start - 1 : start].isalpha():
            continue
        if kind == "work":
            if not low[end : end + 1].isalpha():
                yield from _occupation(text, start, end)
        elif kind == "craft":
            yield from _craft(text, start, end)
        elif kind == "code":
            yield from _sum_after(text, start, end)
        else:
            yield from _sum_before(text, start)


def _occupation(text: str, start: int, end: int) -> Iterator[Span]:
    before = text[max(0, start - _REACH) : start]
    if not any(article in before for article in _ARTICLES):
        return
    led = _IS_A.search(before)
    if led is not None and not (
        text[end : end + 1] in {"-", "'"} and text[end + 1 : end + 2].isalpha()
    ):
        first = start - len(led.group("v"))
        yield Span(first, end, Category.TRAIT, "occupation", Reason.QUASI_ID, NAME, 0.45)


def _plant(text: str, start: int, end: int) -> Iterator[Span]:
    """Where somebody works, told by what is made there ("lost his job at the hosiery factory")."""
    if text[end : end + 1].isalpha():
        return
    if led := _PLANT.search(text, max(0, start - 70), start + 1):
        yield Span(led.start("v"), end, Category.TRAIT, "workplace", Reason.QUASI_ID, NAME, 0.45)


def _craft(text: str, start: int, end: int) -> Iterator[Span]:
    """Work that few people do ("a retired lock keeper"); with a capital it may be a surname."""
    if text[end : end + 1] == "s":
        end += 1
    if text[end : end + 1].isalpha() or (text[start].isupper() and " " not in text[start:end]):
        return
    whose = _WHOSE.search(text, max(0, start - 32), start)
    first = whose.start() if whose else start
    yield Span(first, end, Category.TRAIT, "occupation", Reason.QUASI_ID, NAME, 0.45)


def _sum_after(text: str, start: int, end: int) -> Iterator[Span]:
    """A code and its figure, either first: "EUR 2,826", "2,826 EUR"."""
    if not (text[start].isupper() or text[start] == "€"):
        return
    figure = _FIGURE.match(text, end)
    if figure is None:
        yield from _sum_before(text, start)
        return
    tail = _AFTER.match(text, figure.end())
    yield _money(text, start, tail.end() if tail else figure.end())


def _sum_before(text: str, start: int) -> Iterator[Span]:
    back = _FIGURE_BACK.match(text[max(0, start - 48) : start][::-1])
    if back is None:
        return
    first = start - back.end()
    coin = _COIN.match(text, first + len(back.group(1)))
    if coin is not None:
        tail = _AFTER.match(text, coin.end())
        yield _money(text, first, tail.end() if tail else coin.end())


def _money(text: str, start: int, end: int) -> Span:
    """Return a sum as a trait, which most recipients read, unless it may be something else.

    A currency's code also stands before an account or a card. Those are hidden from everybody.
    """
    figures = [figure.rstrip(".,") for figure in _ANY_FIGURE.findall(text, start, end)]
    is_written_as_sum = all(_SUM.fullmatch(figure) for figure in figures)
    with_neighbours = text[max(0, start - 2) : end + 2]
    is_part_of_number = bool(_GROUPED.search(with_neighbours))
    may_be_name = "RON" in text[start:end]  # Romania's currency, or a man in capitals
    is_sum = is_written_as_sum and not is_part_of_number and not may_be_name
    category = Category.TRAIT if is_sum else Category.FINANCIAL
    return Span(start, end, category, "amount", Reason.QUASI_ID, NAME, 0.4)
