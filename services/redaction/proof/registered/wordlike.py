"""Names that are also words or places, and the few contexts in which they are plainly not names.

A short table of the verifier's own. Lower case is never a name; with a capital it is one, unless
one of the narrow contexts here applies. Doubt is a hit.
"""

from collections.abc import Sequence

from services.redaction.proof.fold import Token, word_set

_MONTHS = frozenset({"april", "may", "june", "august", "january", "march"})
_PLACES = word_set(
    "leeds kent york lincoln chester preston bolton derby chelsea florence sydney austin "
    "jordan paris devon london ashford stafford stanley barnsley halifax burton lancaster "
    "bristol"
)
_SEASONS = frozenset({"summer", "autumn", "winter"})
_PLAIN = word_set(
    "abbot amber angel art ash autumn baker banks bell berry bill bird bishop bliss bloom "
    "booth bowman bright brook brooks brown bush butler carol carter case cash chance charity "
    "chase cherry chip christian church cliff clay cook cross crystal daisy dale dawn day "
    "dean destiny dick dolly drew duke earl eden eve ever faith fern field fields finch "
    "fisher flora ford forest fox frank frost gale gay gene ginger glen glory gold grace "
    "grant gray green grey guy hall harmony hardy haven hazel head heath heather hill holly "
    "honey hope house hunt hunter iris ivy jack jade jasmine jay jean jewel joy justice king "
    "kitty knight lane lark law lily little long love low lucky major mark marsh marshall "
    "mason max mercy miles mill miller mills moon moor moss nick noble nova ocean olive page "
    "park parker parks patience pat pearl penny pepper peter piper poppy porter potter power "
    "precious price prince princess prudence rain ray read reed reeves rich river rivers "
    "robin rod rose rosemary ruby rush rusty sage sandy savage senior sharp shepherd singer "
    "sky skye small smart sonny spring star stone storm strong sue summer sunny swan swift "
    "temple toby tucker turner victor victory violet walker wall ward waters weaver webb "
    "wells west white will willow winter wise wolf wood woods young"
)
_ORDINARY = _PLAIN | _MONTHS
WORDLIKE = _ORDINARY | _PLACES | _SEASONS

TITLES = word_set("mr mrs miss ms mx dr prof professor sir dame rev master")
_STARTERS = word_set(
    "the a an he she it they we you i this that these those there be not his her their our "
    "your any all to for from of also have"
)
_VERBS = word_set("am is are was were be been do does did has have had can could must said made")
_BEFORE_NOUN = word_set("the an this that my his her our no to in on at by for so than then but")
FUNCTION_WORDS = _VERBS | _BEFORE_NOUN
_SUBJECTS = word_set(
    "i you he she it we they there anyone someone the a an this that these those my your his her "
    "our their any no mother father mum dad parents child children staff"
)
_AFTER_PERSON = FUNCTION_WORDS | word_set("and or will not also often never told went came left")
_AFTER_DATE_WORD = word_set(
    "in of by since until during from to last next early mid late this each every"
)
_DATED = frozenset({"date", "birth"})  # "[date of birth: May]": what a date was generalised to
_AFTER_SEASON = word_set("holiday holidays term break school")
_BEFORE_PLACE = word_set("in near at")
_AFTER_PLACE = word_set(
    "city university road council hospital general street crown magistrates county borough "
    "metropolitan infirmary college area"
)
_YOUNG = word_set(
    "person persons people child children carer carers adult adults man men woman women boy "
    "girl offender offenders minds lives mother mothers parent parents"
)
# What every case file says, by the word that begins it: "White British", "Foster carer".
_SAID = {
    word: word_set(following)
    for word, following in {
        "best": "interests wishes",
        "black": "british african caribbean",
        "case": "number no ref reference conference notes",
        "child": "protection",
        "early": "help years",
        "foster": "carer carers care placement",
        "good": "morning afternoon evening practice",
        "key": "worker stage",
        "ward": "round",
        "white": "british irish",
    }.items()
}
_LABELS = word_set("child person")  # "Child A", which every edition has
_COUNTED = word_set("page day")


def plainly_a_word(folded: str, found: Sequence[Token], at: int) -> bool:
    """Whether the capitalised word at this place is certainly not used as a name."""
    word = found[at].word
    before = found[at - 1].word if at > 0 else ""
    after = found[at + 1] if at + 1 < len(found) else None
    follows = after.word if after is not None else ""
    if word in _MONTHS and (
        follows.isdigit() or before[:1].isdigit() or before in _AFTER_DATE_WORD
    ):
        return True
    if word in _MONTHS and before in _DATED:
        return folded[found[at - 1].end : found[at].start].startswith(":")
    if word in _SEASONS and (follows in _AFTER_SEASON or follows.isdigit()):
        return True
    if word in _PLACES and (before in _BEFORE_PLACE or follows in _AFTER_PLACE):
        return True
    if (word == "young" and follows in _YOUNG) or (follows == "t" and _denies(folded, found[at])):
        return True
    return (
        _is_a_phrase(folded, found, at)
        or _is_grammar(folded, found, at)
        or (
            word in _ORDINARY
            and after is not None
            and not after.capital
            and follows in _STARTERS
            and _opens(folded, found, at)
        )
    )


def _is_grammar(folded: str, found: Sequence[Token], at: int) -> bool:
    """Whether a function word opens a sentence as one: "Can you", "My son is", not "Can said"."""
    word = found[at]
    if word.word not in FUNCTION_WORDS or at + 1 == len(found):
        return False
    after = found[at + 1]
    titled = at > 0 and found[at - 1].word in TITLES
    if titled or not folded[word.end : after.start].isspace() or not _opens(folded, found, at):
        return False
    acts = after.word in _AFTER_PERSON or after.word.endswith(("ed", "s"))
    third = found[at + 2].word if at + 2 < len(found) else ""
    noun = word.word in _BEFORE_NOUN and not acts and (third in _VERBS or third.endswith("ed"))
    return after.word == "i" or (not after.capital and (after.word in _SUBJECTS or noun))


def _denies(folded: str, word: Token) -> bool:
    """Whether the word is the first half of "Don't" or its like."""
    return word.word in {"can", "don", "won", "haven"} and folded[word.end] == "'"


def _is_a_phrase(folded: str, found: Sequence[Token], at: int) -> bool:
    """Whether the word and the next are "Early Help" or "Page 4", with no title before them."""
    if at + 1 == len(found) or (at and found[at - 1].word in TITLES):
        return False
    word, after = found[at], found[at + 1]
    counted = word.word in _COUNTED and after.word.isdigit() and _opens(folded, found, at)
    label = word.word in _LABELS and (len(after.word) == 1 or after.word.isdigit())
    said = counted or label or after.word in _SAID.get(word.word, ())
    return said and folded[word.end : after.start].isspace()


def _opens(folded: str, found: Sequence[Token], at: int) -> bool:
    """Whether a sentence begins with the word."""
    gap = folded[found[at - 1].end : found[at].start] if at else "."
    return any(c in ".!?:;\n" for c in gap)
