"""Passwords, safe words, and the codes of doors, padlocks and key safes.

The table of identifiers cannot declare their cues: the value may be a word, and may stand anywhere
in the cue's sentence, or in the answer if that is a question. A made-up word there is the password
wherever it stands. An everyday word is one only where the sentence gives it as one.
"""

import re
from collections.abc import Iterator

from services.redaction.detectors.scoring.context import BEFORE_PERSON, VERBS
from services.redaction.detectors.scoring.function_names import FUNCTION_WORDS
from services.redaction.detectors.scoring.known_names import is_listed_name, is_no_word, is_town
from services.redaction.detectors.scoring.vocabulary import MONTH_NAMES, ordinary
from services.redaction.detectors.structured.dates.whole_dates import match_whole_date
from services.redaction.detectors.structured.identifiers.labelled_values import (
    before,
    is_counted,
    values_at,
)
from services.redaction.detectors.text.windows import automaton
from services.redaction.detectors.word_lists.acronyms import ACRONYMS
from services.redaction.detectors.word_lists.cues import RELATIONS
from services.redaction.detectors.word_lists.dictionary import load_words
from services.redaction.detectors.word_lists.function_words import ENGLISH, PREPOSITIONS
from services.redaction.detectors.word_lists.public_names import PUBLIC
from services.redaction.detectors.word_lists.trade_names import TRADE
from services.redaction.detectors.wordlist import words
from services.redaction.domain.spans import Category, Reason, Span, made_by
from shared.text.date_names import SHORT_MONTH, WEEKDAYS
from shared.text.identifiers import ACCESS_CODE
from shared.text.numbers import ONES
from shared.text.sentences import find_sentence

_CONFIDENCE = 0.96  # It outranks what a general cue such as "code" makes of the same value.
_UNANNOUNCED = 0.6  # It yields to a rule that can say what else the figures are.
_LONGEST_VALUE = 40  # characters; a longer cell is prose
_REACH = 80  # characters of a sentence that are read beside a cue
_REACH_OF_A_WORD = 240  # A password is not taken by its figures alone, so it may stand far off.
_LOCK = r"(?:door|gate|alarm|entry|access|security|safe|(?:un)?lock|intercom|building)"
_CUE = re.compile(
    r"(?i)\b(?:(?P<word>pass ?(?:word|phrase|code)"
    r"|(?:safe|safety|secret|code|memorable)[ \n-]?word)"
    r"|(?P<network>wi-?fi(?: key| code)?)|(?P<pin>pin)"
    rf"|key[ \n-]?(?:safe|box|pad|code)|lock[ \n-]?box|padlock|{_LOCK}\s?(?:code|combination|pin)"
    rf"|(?:code|combination) (?:for|to|on) (?:[\w']+ ){{0,3}}?{_LOCK}"
    r"|code to get in|codes?(?=: (?:\w+ )?(?:door|gate)\b))s?\b"
)
_ANY_CUE = automaton(
    dict.fromkeys(("pass", "word", "wifi", "wi-fi", "pin", "key", "lock", "code", "combination"))
)
_LONGEST_CUE = 50  # characters
_FIELD_END = re.compile(r"(?i)(?: (?:code|number|no\.?))?(?: is)?(?::\s*| *\t\s*|(?<=no\.) )")
_CHANGED = r"(?:changed|set|reset) (?:to|as|from)"
_SAYS = rf"(?:\b(?:is|was|are|be|remains|{_CHANGED})(?: now| still)?\b|[:=\t|])"
_NUMBERED = r"\b(?:code|number|no|combination|pin)\b\.?"
_OPENING = r"[\s:=|,(\"'-]"
_BESIDE = re.compile(rf"(?i)(?>{_OPENING}|{_SAYS}|{_NUMBERED}|\b(?:now|of)\b)*+")
_ANNOUNCED = re.compile(rf"(?i)(?:{_SAYS}|{_NUMBERED}| - ){_OPENING}*+")
_SPOKEN = rf"(?:(?:double|triple) )?(?:oh|zero|nought|{ONES})"
_FIGURES = re.compile(
    r"(?i)(?:\d(?:[ ,-]{1,2}\d){2,7}|\d{2,3}(?:[ -]\d{2,3}){1,2}|[a-z#*]{0,2}\d{3,8}[a-z#*]{0,2}"
    rf"|{_SPOKEN}(?:[ ,-]{{1,2}}{_SPOKEN}){{2,7}})(?!\w|[/.:,-]\d)"
)
# Fewer figures than four are a pulse or a house's number, unless a cue announces them.
_GROUP = re.compile(r"(?<![\w£$/.:-])(?<!\d )[A-Z#*]{0,2}\d{4,6}[A-Z#*]{0,2}(?!\w|[/.:, -]\d)")
_ANOTHER = re.compile(r" ?(?:or|to|and|then|/) ?")
_YEAR_OR_HOUR = re.compile(r"(?:19|20)\d\d|(?:[01]\d|2[0-3])[0-5]\d")
_SAYS_WHEN = re.compile(
    r"(?i)\b(?:at|in|on|by|of|to|from|since|until|before|after|about|around|between|and|\w+ed"
    rf"|(?:{SHORT_MONTH})[a-z]*)\s\Z"
)
_SPEAKER = r"(?:\[?[\d:]{5,8}\]? | *\d{1,4}[.)]?[ \t]+)?[A-Z][\w .]{0,24}[:\t]\s*"
_SPEAKS = re.compile(_SPEAKER)
_ANSWER = re.compile(
    rf"[\"']?\s+(?P<speaker>{_SPEAKER})?[\"'-]? ?"
    r"(?P<opener>(?>(?i:ye(?:s|ah|p)|ok(?:ay)?|erm?|um|it'?s|it is|there is)\b[ ,.-]*)*+)"
)
_ASKS_ABOUT_IT = re.compile(r"(?i)\b(?:who|when|where|why|how)\b")
_BEFORE_ITS_CUE = re.compile(r"(?<![\w/.:-])(\d{3,8}) (?:is|was|for|opens) (?:[\w']+ ){1,2}\Z")
_TOKEN = re.compile(r"[^\s\"'(][^\s\"]*(?<![.,;:?)'])")
_MADE_UP = re.compile(r"(?=.*[A-Za-z])(?=.*(?:\d|[a-z][A-Z]|\w[!#$%&*_]))\S{5,}")
_WHOLE_WORD = re.compile(r"(?<![^\s\"'(\[])[A-Za-z\d](?:[.-]?[\w!#$%&*@]){4,}+(?!['/:]\w)")
_LETTER_BY_FIGURE = re.compile(r"[A-Za-z][_!#$%&*@]?\d|\d[A-Za-z]")
_QUANTITY = re.compile(r"[\d.]+(?:[a-z]{1,5}|-.*)")  # "50mcg", "14-year-old"
_SHORTEST_STEM = 3  # letters; with fewer, figures make a form's or a device's name: "MG11", "PS5"
_QUOTED = re.compile(r"(?<!\w)([\"'])(?P<value>\w[^\"\n\t]{1,39}?)[.,]?\1(?!\w)")
_PHRASE = re.compile(r"[A-Za-z][A-Za-z'-]*(?: [A-Za-z][A-Za-z'-]*){0,3}")
_LAST_FIGURES = re.compile(r" \d{1,4}(?= *(?:[.,;](?!\d)|[\t\n]|\Z))")
_CLAUSE_END = re.compile(r" *(?:[.,;)\t\n|]|\Z)")
# "for collection" in "The password for collection is sunshine".
_PURPOSE = re.compile(
    r"(?i)(?:,[^,.\t]{1,40},| \([^)\t]{1,40}\))?(?: (?:for|with|to|at|on|agreed|used|chosen)"
    r"(?: (?!(?:who|which|that|and|but|because|he|she|it)\b)[\w'-]+){0,5}?)?"
    rf" ?(?:{_SAYS}|- )[\s:|]*+"
)
_IN_BRACKETS = re.compile(r"(?: (?:for|with|to|at|on)(?: [\w'-]+){1,4})? [(\[](?=[^()\[\]]+[)\]])")
_OPENS_CLAUSE = re.compile(
    r"(?i)(?:^|[,:] |\b(?:said|that) )(?:the|her|his|their|our|my) (?:[\w']+ )?\Z"
)
# The cue is the subject, and its verb comes late: "The password that she gave us was otter".
_LATE_VERB = re.compile(
    r"(?i)(?:(?!\b(?:is|was|are|were|ha[sd]|but|because|when|if|so)\b)[^.;\t])*"
    r"(?<!\bwho)(?<!\bwhich) (?:is|was)(?: now| still)? "
)
_SAID_LATER = re.compile(
    r"(?i)\A as |\b(?:which (?:is|was)|it is|it's)(?: now| still)? "
    r"|\b(?:changed|reset)(?: (?:by|on|at|from)(?: (?!and\b)[\w/']+){1,6}?)? to "
)
_OWN_SENTENCE = re.compile(r"[?\t]")
_AFTER_ARTICLE = re.compile(r"(?i)\b(?:an?|the) (?:\w+ )?\Z")
_LATE_COLON = re.compile(r": (?=[a-z\"'])")
_WAS_CHANGED = re.compile(r"(?i)\b(?:chang(?:e[ds]?|ing)|(?:re)?set) (?:[\w']+ ){1,3}\Z")
_NEW_WORD = re.compile(r" to (?P<value>[A-Za-z]+)(?![\w'-])")
_USED = re.compile(r"(?i)\b(?:us(?:e[sd]?|ing)|g[ai]ve[sn]?|giving|with) the \Z")
_USED_WORD = re.compile(r" (?P<value>[A-Za-z]+) (?:to|at|when|and)\b")
_NAMED_FIRST = re.compile(
    r"(?:^|[,:] |\bsaid (?:that )?|(?=[\"']))(?:[\"'](?P<quoted>[^\"']{2,40})[\"']|(?P<bare>\w+))"
    r" (?:is|was) (?:the|her|his|their|our|my) (?:new )?\Z"
)
_ABOUT_A_SECRET = (
    FUNCTION_WORDS
    | ENGLISH
    | PREPOSITIONS
    | words(
        """set reset known unknown given held kept sent written forgotten lost stolen wrong right
    correct incorrect same different new old weak strong secret safe confidential available
    necessary yes no not none nil tbc n too also now still again today only never always often
    system scheme policy protection list book nothing something above below once twice"""
    )
)
_WHO_OR_WHEN = RELATIONS | BEFORE_PERSON | MONTH_NAMES | set(map(str.lower, WEEKDAYS))
_GIVEN = re.compile(r"[A-Za-z][\w!#$%&*-]+(?: [A-Za-z]+)?(?: \d{1,4})?(?= *(?:[.,;)\]\t\n]|\Z))")
_INFLECTED = re.compile(r"[a-z]{3,}(?:ed|ing|ly)")
_PREFIXED_VERB = re.compile(r"(?:over|mis|with)([a-z]+)")
_DENIED_QUALITY = re.compile(r"(?:in|un)([a-z]+(?:ive|ble|ate|ent))")
_LOCKED_BY_PIN = re.compile(r"(?i)\b(?:card|bank|phone|mobile|tablet|ipad|laptop)\b")
_OF_A_PROFESSIONAL = re.compile(r"(?i)\b(?:nmc|hcpc|r[gm]?n|rm|nurse|midwife|para\w*|crew)\b")
_BANK_PIN = 4  # figures


def find_access_codes(text: str, low: str) -> Iterator[Span]:
    """Yield the secret that each cue announces. ``low`` is ``text`` in small letters."""
    cues = {
        cue.start(): cue
        for last, _ in _ANY_CUE.iter(low)
        for cue in _CUE.finditer(text, max(0, last - _LONGEST_CUE), last + _LONGEST_CUE)
        if cue.start() <= last < cue.end()
    }
    announced = {place for cue in cues.values() for place in _find_values(text, cue)}
    announced |= {place for cue in cues.values() for place in _find_made_up_words(text, cue)}
    others = {place for cue in cues.values() for place in _find_other_figures(text, cue)}
    for start, end in sorted(announced | others):
        yield make_access_code(
            start, end, _CONFIDENCE if (start, end) in announced else _UNANNOUNCED
        )


def make_access_code(start: int, end: int, confidence: float = _CONFIDENCE) -> Span:
    """Return the proposal for a secret at this place."""
    category = Category(ACCESS_CODE.category)
    return made_by("identifiers.access_code")(
        start, end, category, ACCESS_CODE.label, Reason.DIRECT_ID, "identifiers", confidence
    )


def asks_for_secret(title: str) -> bool:
    """Return whether a heading or the name of a field asks for a secret."""
    cue = _CUE.search(title)
    return cue is not None and _BESIDE.fullmatch(title, cue.end()) is not None


def find_secrets_under(title: str, cell: str) -> list[tuple[int, int]]:
    """Return what is secret in a cell under a heading that asks for one: all of it, if short."""
    line = f"{title}: {cell}"
    offset = len(line) - len(cell)
    cue = _CUE.search(title)
    if cue is None:
        return []
    found = {*_find_values(line, cue), *_find_other_figures(line, cue)}
    places = sorted((start - offset, end - offset) for start, end in found if start >= offset)
    if len(cell) > _LONGEST_VALUE:
        return places
    written = re.findall(r"[a-z]+", cell.lower())
    is_answered = any(word not in _ABOUT_A_SECRET and not _is_said_of_it(word) for word in written)
    return [(0, len(cell))] if places or (cue["word"] and is_answered) else []


def _find_reach(text: str, cue: re.Match[str]) -> tuple[int, re.Match[str] | None]:
    """Return where the words that a cue governs end, and the opening of a question's answer."""
    start = cue.end()
    # A field's value may stand in the next cell or on the next line, which is another sentence.
    field = _FIELD_END.match(text, start, start + _REACH)
    last = min(field.end(), len(text) - 1) if field else start - 1
    _, stop = find_sentence(text, last, last + 1, _REACH_OF_A_WORD if cue["word"] else _REACH)
    mark = text.find("?", max(start, stop - len('?"')), stop)
    answer = _ANSWER.match(text, mark + 1) if mark >= 0 else None
    if answer is None or answer.end() == len(text):
        return stop, None
    line_start = text.rfind("\n", 0, cue.start()) + 1
    if answer["speaker"] and not _SPEAKS.match(text, line_start):
        return stop, None  # It is the next field of a form.
    first, _ = find_sentence(text, *cue.span(), _REACH)
    _, stop = find_sentence(text, answer.end(), answer.end() + 1, _REACH)
    return stop, None if _ASKS_ABOUT_IT.search(text, first, cue.start()) else answer


def _find_values(text: str, cue: re.Match[str]) -> Iterator[tuple[int, int]]:
    """Yield the ranges of the secrets that a cue announces."""
    start = cue.end()
    stop, answer = _find_reach(text, cue)
    beside = _BESIDE.match(text, start, stop)
    places = [beside.end()] if beside else []
    if not cue["pin"]:
        places += [said.end() for said in _ANNOUNCED.finditer(text, start, stop)]
        if earlier := _BEFORE_ITS_CUE.search(text, max(0, cue.start() - _REACH), cue.start()):
            yield earlier.span(1)
    places += [answer.end()] if answer else []
    takes_words = bool(cue["word"] or cue["network"])
    for place in places:
        token = _TOKEN.match(text, place)
        figures = _FIGURES.match(text, place)
        if takes_words and token and _MADE_UP.fullmatch(token[0]):
            yield token.span()
            return
        if (
            figures
            and cue["word"]
            and place != places[0]
            and _has_own_label(text, place, figures.end())
        ):
            continue  # The sentence has gone on to somebody's number.
        if figures and not is_counted(text, figures.end()):
            if not cue["pin"] or _is_private_pin(text, cue, figures[0]):
                yield from _list_alternatives(text, figures)
            break
    if takes_words:
        yield from _find_words(text, cue, stop, answer, places)


def _find_made_up_words(text: str, cue: re.Match[str]) -> Iterator[tuple[int, int]]:
    """Yield each made-up word in a sentence about a password, and in the answer to it."""
    if not cue["word"]:
        return
    first, last = find_sentence(text, *cue.span(), _REACH_OF_A_WORD)
    stop, answer = _find_reach(text, cue)
    stretches = [(first, cue.start()), (cue.end(), last)]
    if answer:
        stretches.append((answer.end(), stop))
    for start, end in stretches:
        for word in _WHOLE_WORD.finditer(text, start, end + 1):
            value = word[0].rstrip("!") if word[0].rstrip("!").isalpha() else word[0]
            place = word.start(), word.start() + len(value)
            is_other_value = match_whole_date(text, word.start()) or _has_own_label(text, *place)
            if _is_made_up(value) and not is_other_value:
                yield place


def _has_own_label(text: str, start: int, end: int) -> bool:
    """Return whether the words before a value call it something else, under which it is hidden."""
    label = before(text, start)
    return label is not None and any(stop >= end for _, stop in values_at(text, start, label))


def _is_made_up(word: str) -> bool:
    """Return whether a word has letters and figures, or is in no dictionary and no name."""
    letters = "".join(filter(str.isalpha, word))
    if len(letters) < _SHORTEST_STEM or letters.upper() in ACRONYMS or letters.lower() in TRADE:
        return False
    if _LETTER_BY_FIGURE.search(word):
        is_email = "." in word.partition("@")[2]
        return not (is_email or _QUANTITY.fullmatch(word))
    # With a capital it is more likely somebody's name, and the rules for names hide it.
    is_known = is_listed_name(word) or is_town(word) or word in PUBLIC
    return word.isalpha() and word.islower() and is_no_word(word) and not is_known


def _find_words(
    text: str, cue: re.Match[str], stop: int, answer: re.Match[str] | None, places: list[int]
) -> Iterator[tuple[int, int]]:
    """Yield a secret of everyday words. ``places`` are where the sentence announces a value."""
    start = cue.end()
    quoted = _QUOTED.search(text, start, stop + len('."'))
    if quoted and quoted.start() in {place - 1 for place in places} and not answer:
        yield quoted.span("value")
    elif cue["word"] and (phrase := _find_phrase(text, start, stop) or _find_reply(text, answer)):
        yield phrase
    elif cue["word"]:
        yield from _find_words_apart(text, cue, stop)


def _find_words_apart(text: str, cue: re.Match[str], stop: int) -> Iterator[tuple[int, int]]:
    """Yield a password that stands in brackets, before its cue, or some words after it."""
    first, _ = find_sentence(text, *cue.span(), _REACH)
    lead, rest = text[first : cue.start()], text[cue.end() : stop]
    rest = _OWN_SENTENCE.split(rest, maxsplit=1)[0]
    openings = [_IN_BRACKETS.match(rest), *_SAID_LATER.finditer(rest)]
    if _AFTER_ARTICLE.search(lead):  # "Password sent by: email" is a form's field.
        openings.append(_LATE_COLON.search(rest))
    if _OPENS_CLAUSE.search(lead):
        openings.append(_LATE_VERB.match(rest))
    for opening in filter(None, openings):
        start = cue.end() + opening.end()
        if quoted := _QUOTED.match(text, start):
            yield quoted.span("value")
        elif (given := _GIVEN.match(text, start)) and _may_be_secret(given[0]):
            yield given.span()

    used = _USED.search(lead) and _USED_WORD.match(text, cue.end())
    if used and _may_be_secret(used["value"]):
        yield used.span("value")
    new = _WAS_CHANGED.search(lead) and _NEW_WORD.match(text, cue.end())
    if new and _may_be_secret(new["value"]) and not _opens_purpose(text, new):
        yield new.span("value")
    named = _NAMED_FIRST.search(lead)
    if named and (named["quoted"] or _may_be_secret(named["bare"])):
        start, end = named.span("quoted" if named["quoted"] else "bare")
        yield first + start, first + end


def _opens_purpose(text: str, new: re.Match[str]) -> bool:
    """Return whether the word after "to" is a verb that says why: "changed it to keep him out"."""
    word = new["value"]
    if word.istitle() or _CLAUSE_END.match(text, new.end()):
        return False
    stems = (word, word.removesuffix("e"), word + word[-1])
    forms = (f"{stem.lower()}ing" for stem in stems)
    return word.lower() in VERBS or any(form in load_words() for form in forms)


def _may_be_secret(value: str) -> bool:
    """Return whether no word is one that is said about a password, or of who gave it and when."""
    if _MADE_UP.fullmatch(value):
        return True
    written = value.lower().split()
    if written[0].endswith("ed") or (written[1:] and _INFLECTED.fullmatch(written[0])):
        return False
    return not any(
        word in _ABOUT_A_SECRET or word in _WHO_OR_WHEN or _is_said_of_it(word) for word in written
    )


def _list_alternatives(text: str, figures: re.Match[str] | None) -> Iterator[tuple[int, int]]:
    """Yield a code and those that are joined to it: "4471 or 4417"."""
    while figures and not is_counted(text, figures.end()):
        yield figures.span()
        joint = _ANOTHER.match(text, figures.end())
        figures = _GROUP.match(text, joint.end()) if joint else None


def _find_other_figures(text: str, cue: re.Match[str]) -> Iterator[tuple[int, int]]:
    """Yield each group of figures after a lock's cue that is no date, time or count."""
    if cue["word"] or cue["network"] or cue["pin"]:
        return
    stop, _ = _find_reach(text, cue)
    for group in _GROUP.finditer(text, cue.end(), stop + len("/0")):
        says_when = _SAYS_WHEN.search(text, cue.end(), group.start())
        is_time = says_when and _YEAR_OR_HOUR.fullmatch(group[0])
        if group.end() <= stop and not is_time and not is_counted(text, group.end()):
            yield group.span()


def _is_private_pin(text: str, cue: re.Match[str], value: str) -> bool:
    """Return whether a PIN opens something. Nurses and paramedics call their registration one."""
    first, _ = find_sentence(text, *cue.span(), _REACH)
    sentence = text[first : cue.start()]
    if _LOCKED_BY_PIN.search(sentence):
        return value.isdigit()
    return len(value) == _BANK_PIN and not _OF_A_PROFESSIONAL.search(sentence)


def _find_phrase(text: str, start: int, stop: int) -> tuple[int, int] | None:
    """Return the everyday words that are given as a password, and not those said about one."""
    said = _PURPOSE.match(text, start, stop)
    phrase = _PHRASE.match(text, said.end() if said else start + 1)
    if phrase is None or phrase.start() >= stop:
        return None
    written = phrase[0].split()
    if _is_next_field(text, start, phrase.start()) or _is_statement(written):
        return None
    # "Pudding" ends like a verb, so an ending counts only where the sentence goes on.
    ends_clause = _CLAUSE_END.match(text, phrase.start() + len(written[0])) is not None
    follows_verb = said is not None and said[0].rstrip()[-1:].isalpha()
    is_before_capital = len(written) > 1 and written[1][0].isupper()
    if said and not follows_verb and is_before_capital and _INFLECTED.fullmatch(written[0]):
        written, ends_clause = written[:1], True  # the next line has been joined to this one
    is_verb = written[0].endswith("ed") or not (said and ends_clause)
    if is_verb and _INFLECTED.fullmatch(written[0].lower()):
        return None
    if follows_verb and _is_said_of_it(written[0]):
        return None
    own = []
    for word in written:
        if word.lower() in _ABOUT_A_SECRET:
            break
        own.append(word)
    end = phrase.start() + len(" ".join(own))
    if not own or text.startswith(":", end) or not (said or ends_clause):
        return None
    figures = _LAST_FIGURES.match(text, end)
    return phrase.start(), figures.end() if figures else end


def _find_reply(text: str, answer: re.Match[str] | None) -> tuple[int, int] | None:
    """Return the words that are all of the answer to a question about a password."""
    if answer is None:
        return None
    phrase = _PHRASE.match(text, answer.end())
    is_reply = answer["speaker"] or answer["opener"] or answer[0].strip(" \n")
    if not (is_reply and phrase and _CLAUSE_END.match(text, phrase.end())):
        return None
    written = phrase[0].lower().split()
    is_about_it = any(word in _ABOUT_A_SECRET or word in VERBS or "'" in word for word in written)
    return None if is_about_it or _INFLECTED.fullmatch(written[0]) else phrase.span()


def _is_next_field(text: str, cue_end: int, start: int) -> bool:
    """Return whether a field is empty, and the rest of its row pairs off as names and values."""
    if text.count("\t", cue_end, start) <= 1:
        return False
    rest_of_row = text[start : start + _REACH * _REACH].partition("\n")[0]
    filled = [cell for cell in rest_of_row.split("\t") if cell.strip()]
    return text[start].isupper() and len(filled) % 2 == 0


def _is_statement(written: list[str]) -> bool:
    """Return whether words begin with somebody who did something: "Mother refused"."""
    verb = written[1] if len(written) > 1 else ""
    # The present tense is how a child's phrase goes: "mummy loves cake".
    is_past = verb in VERBS and not verb.endswith("s")
    return is_past and written[0].lower() in BEFORE_PERSON


def _is_said_of_it(word: str) -> bool:
    """Return whether a word says what became of a secret, or what it lacks: "overheard"."""
    if quality := _DENIED_QUALITY.fullmatch(word):
        return ordinary(quality[1])
    if verb := _PREFIXED_VERB.fullmatch(word):
        return verb[1] in VERBS
    return word in VERBS and word.endswith("ed")
