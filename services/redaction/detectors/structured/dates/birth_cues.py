"""What the words around a date say of whether it is a birth.

Only words that announce the date make it a birth: "DOB", "born on". Any other word of birth near
it makes it unclear, so that it is hidden and the officer is asked. Such a word is passed over only
where the text shows that it speaks of something else, because a mistake there would be a leak.
"""

import re
from collections.abc import Collection
from enum import Enum, auto

from services.redaction.detectors.scoring.vocabulary import ordinary
from services.redaction.detectors.structured.dates.entry_dates import heads_an_entry
from services.redaction.detectors.word_lists import cues, heads
from services.redaction.detectors.word_lists.function_words import (
    ADVERBS,
    AUXILIARIES,
    DETERMINERS,
    ENGLISH,
    PREPOSITIONS,
    PRONOUNS,
)
from services.redaction.detectors.word_lists.given_names import GIVEN_NAMES
from services.redaction.detectors.word_lists.word_names import WORD_NAMES
from services.redaction.detectors.wordlist import WordFile
from shared.text.date_lists import find_dates, parse_date
from shared.text.sentences import Layout, find_sentence, split_sentences


class Cue(Enum):
    """What a date is, by the words around it."""

    NONE = auto()
    UNCLEAR = auto()
    BIRTH = auto()
    BIRTHDAY = auto()
    DUE_DATE = auto()


_REACH = 100  # characters in which a word of birth is looked for
_CLOSE = 24  # characters in which it counts even beside other events, or in another sentence
_IN_A_CLAUSE = 60  # characters in which it counts where nothing else is told of
# Each word of birth holds one of these, which are far quicker to look for.
_TRACES = ("born", "birth", "ob", "o.b", "o b", "o. b", "o/b", "of b", "b.", "edd", "deliver")

_DOB = r"d[./]? ?o[./]? ?bs?\b\.?|dates? (?:and place )?of birth|birth ?date|d of b\b"
_WORD_OF_BIRTH = re.compile(
    r"\b(?:(?P<due>edd\b|(?:expected|estimated) (?:date of delivery|delivery date))"
    rf"|(?P<label>{_DOB}|birth(?= ?:))"
    r"|(?P<born>(?:still)?born\b)|(?P<short>b\.)|(?P<birth>birth\b)"
    r"|(?P<delivered>delivered\b)|(?P<delivery>date of delivery|deliver(?:y|ies)\b))"
)
# What may stand between a word and the date that it announces.
_AFTER_LABEL = re.compile(
    r"(?>(?:\([^()]{1,20}\)|\b(?:of|for) (?:the )?[a-z'-]+(?: [a-z'-]+)??(?=:| is | was )"
    r"|\W|\b(?:is|was|being|given|recorded|listed|stated|as|of|the)\b)*)"
)
_AFTER_BORN = re.compile(r"(?>(?:[\s:(=-]|\b(?:on|in|the|about|around|circa|approx\w*)\b)*)")
_HOW_BORN = re.compile(r" (?:at|in|by|to|via|weighing|early|late|[a-z]+ly) [^,;()\n\t]*\bon ")
_BEFORE_BIRTHDAY = re.compile(
    r"birthday(?:[\s,:(-]|\b(?:is|was|on|falls|fell|which|party|celebrat\w{0,4}|the|of|in|being)\b)"
    r"{0,6}\Z"
)
_WORD_AFTER = re.compile(rf"(?P<gap>[^\n.]{{0,14}}?)\b(?:(?P<birthday>birthday)|{_DOB})")
_BEFORE_WORD_AFTER = re.compile(
    r"[ ,(\[-]*(?:(?:is|was|being) )?(?:(?:his|her|their|the|[a-z]+'s) )?"
)
_TELLS_OF_BIRTH = re.compile(
    r"\b(?:(?:still)?born\b(?! in\b)|gave birth\b|(?<!date of )birth of\b)"
)
_DESCRIBES_CHILD = re.compile(r" (?:with(?:out)?|[a-z]+ed)\b")  # after "born"
_CLAUSE_END = re.compile(r"[\n\t.;]")
_NEXT_VALUE = re.compile(r"[\s=-]{0,4}(?:(?:is|was|on) )*(?P<value>[^\n\t;()]{0,24})")

_AS_A_TIME = re.compile(r"\b(?:from|since|at|before|until) \Z")
_KIN = cues.any_of(cues.KIN | {"family", "parent"})
_NAMES_A_RELATIVE = re.compile(rf"[ -]{_KIN}(?:s|'s)?\b")
_NAMES_A_SERVICE = re.compile(r"[ -](?:visit|contact|review|plan|control)s?\b")
# Not any verb: in "the birth certificate showed 3 May", the date is the birth.
_PAPERWORK = re.compile(
    r" (?P<paper>certificate )?(?:(?:was|is|ha[sd] been|will be) )?"
    r"(?(paper)(?:requested|issued|received|seen)|registered)"
    r"(?: (?:(?:by|from) [\w' -]+ )?on |:?[ \t])"
)
_QUESTION = re.compile(
    rf"(?:\b(?:{_DOB}|born|birthday)[^.?\n]*\?|\byour (?:{_DOB})[^.?\n]*\.?)"
    # The answer is in the next line, unless that holds only a number or a speaker.
    r"\s*(?:[^.?\n]{1,30}\n)?(?P<lead>[^?\n]*)\Z"
)
_LABEL_IN_CLAUSE = re.compile(rf"(?i)\b(?:{_DOB})[^.;)\n\t\d]{{0,{_IN_A_CLAUSE}}}(?<! on )\Z")
_JOINS_A_LIST = re.compile(r"(?i)[,&]|\b(?:and|or|to)\b")
_LEADS_A_DATE = re.compile(r"\b(?:on|in|by|from|since|until|for) \Z")
_CHILDBIRTH = re.compile(
    r"(?i:\b(?:bab(?:y|ies)|infant|newborn|neonate|twins?|boy|girl|son|daughter|sister|brother"
    r"|(?:fe)?male|pregnan\w+|labour|gestation|breech|vertex|placenta|forceps|ventouse|ca?esarean"
    r"|g\d ?p\d|section|svd|nvd|e[lm]?l?scs|vaginal\w*|spontaneous\w*|induced|premature\w*|weigh\w+"
    r"|arrived|followed|happened|occurred|took place|had (?:him|her|them))\b)|\bhad [A-Z]"
)
"""Words by which a sentence may still speak of the birth itself."""
_PAST_TENSES = WordFile("word_uses").words("done") | {"seen", "taken", "given", "spoke", "wrote"}
_SAYS = cues.SPEECH | {"gave", "given", "wrote"}
_JOINS_CLAUSES = frozenset({"and", "but", "then", "who", "when", "while", "before", "after"})
FUNCTION_WORDS = ENGLISH | ADVERBS | AUXILIARIES | DETERMINERS | PREPOSITIONS | PRONOUNS
_MAY_BE_IN_LABOUR = {"woman", "lady", "client", "pt"}
_MAY_BE_A_BABY = {"one", "first", "second", "third", "last", "youngest", "eldest", "head"}
_SOMEBODY = cues.RELATIONS | heads.ROLE_NOUNS | _MAY_BE_IN_LABOUR | _MAY_BE_A_BABY
_BEFORE_A_VERB = AUXILIARIES | ADVERBS | {"hand"}
_LETTERS = re.compile(r"[A-Za-z]+")
# Not any thing: after "the evidence that she" or "her letter that she", a birth is reported.
_GIVEN_OUT = r"(?i:judge?ments?|rulings?|verdicts?|speech|lecture|training|presentation|parcel)"
_WHO = r"(?:(?i:s?he|they|we|I|the (?:court|judge))|[A-Z][\w'-]*(?: [A-Z][\w'-]*){0,4})"
_NAMED_EARLIER = re.compile(
    rf"(?:\b{_GIVEN_OUT}(?: (?:of|by) {_WHO})?(?:,| \(|,? which (?:was|had been)| that was"
    rf"| was| is| had been| will be|,? which {_WHO}(?: had)?)?"
    # But "He found in his judgment that she" and "After the verdict she" tell of births.
    rf"|(?:\A\s*(?i:in )?|(?<![Ii]n )\b)(?i:the|an?|his|her) {_GIVEN_OUT} that {_WHO}(?: had)?"
    rf"|\A\s*(?i:the) {_GIVEN_OUT} {_WHO}(?: had)?) ?\Z"
)
"""The thing delivered, where more than an auxiliary stands between it and the verb."""


def read_cue(text: str, low: str, start: int, end: int, born_earlier: Collection[str] = ()) -> Cue:
    """Return what the words around ``text[start:end]`` make of it. ``low`` is in lower case.

    ``born_earlier`` are the names of children who are known to have been born well before it.
    """
    first = max(0, start - _REACH)
    nearby = low[first : end + _IN_A_CLAUSE]
    if not any(letters in nearby for letters in _TRACES):
        return Cue.NONE  # nearly every date
    if _BEFORE_BIRTHDAY.search(low, first, start):
        return Cue.BIRTHDAY

    words = list(_WORD_OF_BIRTH.finditer(low, first, start))
    if words and _announces(text, low, words[-1], start):
        return Cue.DUE_DATE if words[-1]["due"] else Cue.BIRTH
    after = _read_word_after(text, low, start, end)
    if after is not Cue.NONE:
        return after
    is_meant = any(_may_be_meant(text, low, word, start, end) for word in words)
    is_unclear = (
        is_meant
        or _answers_a_question(text, low, start, end)
        or _dates_a_birth_after_it(text, low, end, born_earlier)
    )
    return Cue.UNCLEAR if is_unclear else Cue.NONE


def follows_label_of_birth(before: str) -> bool:
    """Return whether the clause that leads to a date has "DOB": "DOB unknown, possibly"."""
    return _LABEL_IN_CLAUSE.search(before) is not None


def is_listed_with(text: str, birth_end: int, start: int) -> bool:
    """Return whether a date may go on with a list of births: "born 3/3/17 and 4/3/17"."""
    gap = text[birth_end:start]
    if len(gap) > _CLOSE or not _JOINS_A_LIST.search(gap):
        return False
    # "DOB 3/3/17, date of visit: 4/3/24" is two fields, and "and seen 4/3/24" is another event.
    has_own_label = re.search(r"(?i)[:\t\n.]|\bdate\b", gap)
    return not has_own_label and not any(map(is_verb, _LETTERS.findall(gap.lower())))


def _answers_a_question(text: str, low: str, start: int, end: int) -> bool:
    """Return whether a date is the first in the answer to a question about a birth."""
    question = _QUESTION.search(low, max(0, start - 2 * _REACH), start)
    if question is None or _has_day(question[0]):
        return False
    lead = text[question.start("lead") : start]
    if not lead.strip() and heads_an_entry(text, start, end):
        return False
    said = re.split(r"[:\t]", lead)[-1]  # without the line's number and the speaker
    return not (_tells_of_another_event(said) and _gives_a_time(said))


def _dates_a_birth_after_it(text: str, low: str, end: int, born_earlier: Collection[str]) -> bool:
    """Return whether a date heads a row or a sentence about a birth: "On 3 May she gave birth"."""
    word = _TELLS_OF_BIRTH.search(low, end, end + _IN_A_CLAUSE)
    if word is None:
        return False
    row = text[end : word.end() + _IN_A_CLAUSE].partition("\n")[0]
    _, stop = next(split_sentences(row, layout=Layout.PARAGRAPH), (0, 0))
    if end + stop < word.end() or any(found.read.month for found in find_dates(row[:stop])):
        return False  # it is in another sentence, or has a date of its own
    lead, rest = text[end : word.start()], text[word.end() : end + stop]
    if word[0] == "born" and _recalls_earlier_birth(lead, rest, born_earlier):
        return False
    return not _tells_of_another_event(lead)


def _recalls_earlier_birth(lead: str, rest: str, born_earlier: Collection[str]) -> bool:
    """Return whether the words around "born" give an older child's history: "Tia was born with".

    A bare "Tia born" stays in doubt, because the register may have the wrong day.
    """
    rest = _read_clause(rest, 0)
    describes = _DESCRIBES_CHILD.match(rest)
    if _CHILDBIRTH.search(lead + rest) or not (describes or _tells_of_another_event(rest)):
        return False
    subject = re.sub(r"^[\W\d]+| was $", "", lead.rpartition("\t")[2]).strip()
    if subject:
        return subject in born_earlier
    # Without a subject, it is about the child with whose name it ends.
    return bool(describes) and rest.endswith(tuple(f" of {name}" for name in born_earlier))


def _read_clause(text: str, start: int) -> str:
    """Return the words from here to the end of their clause or cell."""
    return _CLAUSE_END.split(text[start : start + _REACH], maxsplit=1)[0]


def _announces(text: str, low: str, word: re.Match[str], start: int) -> bool:
    """Return whether nothing but joining words stands between a word of birth and the date."""
    gap = low[word.end() : start]
    if "\n\n" in gap or _find_new_sentence(text, word, start, Layout.PARAGRAPH):
        return False
    if word["label"] or word["due"]:
        return bool(_AFTER_LABEL.fullmatch(gap))
    if word["short"]:
        # At the start of a line it numbers a list, and with a capital it is somebody's initial.
        is_in_line = text[max(0, word.start() - 2) : word.start()].strip(" \t\n") != ""
        return is_in_line and text[word.start()] == "b" and not gap.strip()
    if not word["born"]:
        return False
    if _AFTER_BORN.fullmatch(gap):
        return True
    # "born at home on", but not "born in Leeds and seen on"
    words = _LETTERS.findall(gap)
    has_clause = any(is_verb(part) or part in _JOINS_CLAUSES for part in words)
    return bool(_HOW_BORN.fullmatch(gap)) and not has_clause and not _has_day(gap)


def _read_word_after(text: str, low: str, start: int, end: int) -> Cue:
    """Return what a word after the date makes of it: "12 March 1994 (DOB)"."""
    word = _WORD_AFTER.match(low, end)
    if word is None:
        return Cue.NONE
    following = _NEXT_VALUE.match(low, word.end())
    value = following["value"] if following else ""
    opens_with_date = value[:1].isalnum() and parse_date(" ".join(value.split()[:2])).month
    if value.startswith(":") or opens_with_date:
        return Cue.NONE  # "Seen 02/10/2024 DOB 03/05/2019": the label has a date of its own
    if not word["birthday"] and _opens_own_clause(low, word):
        return Cue.NONE if heads_an_entry(text, start, end) else Cue.UNCLEAR
    if not _BEFORE_WORD_AFTER.fullmatch(word["gap"]):
        return Cue.UNCLEAR
    return Cue.BIRTHDAY if word["birthday"] else Cue.BIRTH


def _opens_own_clause(low: str, label: re.Match[str]) -> bool:
    """Return whether a label after a date is the subject of a verb: "3 May DOB checked"."""
    if not re.fullmatch(r"[\d\s:,-]*", label["gap"].rpartition("\t")[2]):
        return False  # "3 May (DOB) was given", "3 May is the DOB given"
    clause = _read_clause(low, label.end())
    return any(map(is_verb, _LETTERS.findall(clause)))


def _may_be_meant(text: str, low: str, word: re.Match[str], start: int, end: int) -> bool:
    """Return whether a word of birth that does not announce the date may still speak of it."""
    gap = text[word.end() : start]
    if _speaks_of_something_else(text, low, word, start):
        return False
    same_line = gap.removesuffix("\n")  # the date may open the next
    is_close = len(same_line) <= _CLOSE and not re.search(r"[\d\n]", same_line)
    if word["short"]:
        return is_close and not _tells_of_another_event(gap)

    if sentence := _find_new_sentence(text, word, start, Layout.WRAPPED):
        # "She gave birth at home. This was on 3 May", but not "... He was seen on 3 May"
        lead = text[sentence:start]
        if lead.strip().lower() == "on":
            _, stop = find_sentence(text, start, end, _REACH)
            is_other = _tells_of_another_event(text[end:stop])
        else:
            is_other = _tells_of_another_event(lead) and _gives_a_time(lead)
        is_below = not gap.strip(" \t\n:")  # a form's answer, under its label
        is_next_entry = (
            is_close and not is_below and "\n" in gap and heads_an_entry(text, start, end)
        )
        return (is_close or is_below) and not (is_other or is_next_entry)
    if is_close:
        return True
    # "DOB wrong on the system, should be"
    is_one_clause = len(gap) <= _IN_A_CLAUSE and not re.search(r"[\d:]", gap)
    if (word["label"] or word["born"]) and is_one_clause and not _tells_of_another_event(gap):
        return True
    return _reaches_through_sentence(word, gap)


def _reaches_through_sentence(word: re.Match[str], gap: str) -> bool:
    """Return whether a verb of birth may govern an "on" far off: "gave birth to ... on"."""
    if word["label"] or word["due"] or not gap.lower().endswith((" on ", " on the ")):
        return False
    if word["birth"] and not gap.lower().startswith((" to ", " of ", " at ", " in ", " by ")):
        return False  # "birth weight"
    if _has_day(gap):
        # "born on 3 May 2019 and his sister on", but not "born on 3 May 2019 and seen on"
        return not _tells_of_another_event(re.split(r"\d", gap)[-1])
    # "born by section and admitted on" is as good as the day of the birth.
    return bool(word["born"]) or not _tells_of_another_event(gap)


def _speaks_of_something_else(text: str, low: str, word: re.Match[str], start: int) -> bool:
    """Return whether the word tells of no birth: "birth mother", "the parcel was delivered"."""
    gap = text[word.end() : start]
    if word["delivered"] or word["delivery"] == "delivery":
        return _is_other_delivery(text, word, gap)
    if not word["birth"]:
        return False

    if _PAPERWORK.fullmatch(gap.lower()):
        return True
    if _AS_A_TIME.search(low, max(0, word.start() - _CLOSE), word.start()):
        # "registered from birth and seen on", but not "registered from birth on"
        has_ended = _find_new_sentence(text, word, start, Layout.WRAPPED)
        return bool(has_ended) or _tells_of_another_event(gap)
    if relative := _NAMES_A_RELATIVE.match(low, word.end()):
        # "birth mother was seen on", but not "birth mother (12/03/1994)"
        rest = text[relative.end() : start]
        is_event = _LEADS_A_DATE.search(rest.lower()) or _tells_of_another_event(rest)
        return bool(is_event) and not _CHILDBIRTH.search(rest)
    is_service = _NAMES_A_SERVICE.match(low, word.end())
    is_before_birth = low.endswith(("pre-", "pre "), 0, word.start())
    return bool(is_service or is_before_birth) and not _CHILDBIRTH.search(gap)


def _is_other_delivery(text: str, word: re.Match[str], gap: str) -> bool:
    """Return whether "delivered" or "delivery" speaks of something other than a baby."""
    if word["delivery"] and _describes_next_word(gap):
        return True  # "delivery suite"
    sentence = find_sentence(text, word.start(), word.end(), _REACH)
    if _CHILDBIRTH.search(text, *sentence):
        return False
    return bool(word["delivery"]) or _is_thing_delivered(text[sentence[0] : word.start()], gap)


def _describes_next_word(after: str) -> bool:
    following = re.match(r" ([a-z]+)", after)
    return following is not None and following[1] != "date" and _is_thing(following[1])


def _is_thing_delivered(before: str, after: str) -> bool:
    """Return whether the object of "delivered", or else its subject, is a thing."""
    following = _LETTERS.findall(after) if after.startswith(" ") else []
    if following and following[0].lower() not in PREPOSITIONS:
        objects = [word for word in following if word.lower() not in DETERMINERS]
        if objects and not objects[0].endswith("ly"):
            return objects[0].islower() and _is_thing(objects[0])

    if _NAMED_EARLIER.search(before) and not after.startswith(" of "):
        return True
    clause = _LETTERS.findall(re.split(r"[,;:]", before)[-1])
    while clause and (clause[-1].lower() in _BEFORE_A_VERB or clause[-1].endswith("ly")):
        clause.pop()
    # Inside a sentence, a capital shows a name.
    is_name = len(clause) > 1 and clause[-1].istitle()
    return bool(clause) and not is_name and _is_thing(clause[-1].lower())


def _is_thing(word: str) -> bool:
    may_be_somebody = word in _SOMEBODY or word in GIVEN_NAMES or word in WORD_NAMES
    is_noun = word not in FUNCTION_WORDS and word not in _JOINS_CLAUSES and not is_verb(word)
    return ordinary(word) and is_noun and not may_be_somebody


def _tells_of_another_event(words: str) -> bool:
    """Return whether words have a verb in the past, and nothing of childbirth."""
    verbs = [word for word in _LETTERS.findall(words.lower()) if is_verb(word)]
    has_full_verb = any(verb not in AUXILIARIES or verb in _PAST_TENSES for verb in verbs)
    return has_full_verb and not _CHILDBIRTH.search(words)


def _gives_a_time(lead: str) -> bool:
    """Return whether a date after these words says when: "seen on", "seen", but not "he said"."""
    last = _LETTERS.findall(lead.lower())[-1]
    follows_verb = is_verb(last) and last not in _SAYS and last not in AUXILIARIES
    return follows_verb or bool(_LEADS_A_DATE.search(lead.lower()))


def is_verb(word: str) -> bool:
    """Return whether a word in small letters is an auxiliary, or a verb in the past."""
    is_regular = word.endswith("ed") and ordinary(word) and word not in GIVEN_NAMES
    return is_regular or word in _PAST_TENSES or word in AUXILIARIES


def _has_day(words: str) -> bool:
    return any(found.read.day and found.read.year for found in find_dates(words))


def _find_new_sentence(text: str, word: re.Match[str], start: int, layout: Layout) -> int:
    """Return where the date's sentence begins if that is after the word of birth, and else 0."""
    sentences = split_sentences(text, word.start(), start + 1, layout=layout)
    last = max(first for first, _ in sentences)
    return last if last >= word.end() else 0
