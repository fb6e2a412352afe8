"""People nobody registered: titles, roles, kin, given names, and words nothing explains."""
# ruff: noqa: E501 - a pattern is easier to check on one line

import re

from services.redaction.detectors.entities.names.cued import NOBODY
from services.redaction.detectors.entities.names.leading_letters import ends_sentence_before
from services.redaction.detectors.entities.places.organisations import BodyRules
from services.redaction.detectors.entities.places.towns import (
    PLACE_BEFORE,
    WEAK_PLACE_BEFORE,
    WIDER,
)
from services.redaction.detectors.entities.posts import find_role
from services.redaction.detectors.entities.runs import LINKING, Token, head, is_word_name
from services.redaction.detectors.scoring import context
from services.redaction.detectors.scoring.function_names import FUNCTION_WORDS
from services.redaction.detectors.scoring.known_names import is_given_name
from services.redaction.detectors.scoring.names import TITLES
from services.redaction.detectors.scoring.never_names import WEEKDAYS
from services.redaction.detectors.scoring.shouted_verbs import is_shouted_verb
from services.redaction.detectors.scoring.vocabulary import (
    MONTH_NAMES,
    ordinary,
    spare_name,
)
from services.redaction.detectors.word_lists import cues, heads
from services.redaction.detectors.word_lists.acronyms import ACRONYMS
from services.redaction.detectors.word_lists.care_words import CARE_WORDS
from services.redaction.detectors.word_lists.function_words import PREPOSITIONS
from services.redaction.detectors.word_lists.given_names import GIVEN_NAMES
from services.redaction.detectors.word_lists.nations import FAITHS, HOME, HOME_PEOPLES, PEOPLES
from services.redaction.detectors.word_lists.word_names import FORENAMES, WORD_NAMES
from services.redaction.detectors.wordlist import words
from services.redaction.domain.names.person_names import PARTICLES
from services.redaction.domain.spans import Category

_SURNAME_HEADS = words(
    """hill lane street court park bank gate way walk mount green dale vale croft grove church
    temple lodge ward chapel drive rise rowe hall yard ridge garth house close square"""
)
_ENDERS = heads.BODIES | heads.SCHOOLS | heads.STREETS
_UNNAMED = FAITHS | PEOPLES | HOME | HOME_PEOPLES
_GREETING = re.compile(
    r"(?:^|\n)[ \t>]*(?:Dear|Hi|Hello|Hiya|Hey|Morning|Afternoon|Thanks|Cheers|Thank you),?[ ]$"
)
_GREETS = words("dear hi hello hiya hey morning afternoon thanks cheers you")
_SIGNED = re.compile(
    r"(?i)(?:regards|sincerely|faithfully|thanks|wishes|signed|thank you|cheers|love|from)[,.:]?[ \t]*\n?[ \t]*\n?[ \t]*$"
)
_BEYOND = re.compile(
    r"\.?\s{1,2}(#?[A-Z]{0,2}\d{2,5}[A-Z]{0,3}[ ,]{1,2})?(?:(?:van|von|de|del|der|den|la|le|ap|da|di|al|el|bin|ibn) ){0,2}"
    r"([A-Z](?:[A-Z]+|[a-z]*)(?:[-'][A-Z]?[a-z]+)*(?: [A-Z][a-z]+)?)"
)
_FROM_TEAM = re.compile(
    r" from (?:the |our |your |my )?[A-Za-z'& -]{0,36}?(?:team|school|service|services|nursery|surgery|practice"
    r"|hospital|office|council|police|unit|hub|centre|ward|agency|charity|church|department)(?![a-z])"
)
_CALLED_AFTER = re.compile(
    r"(?:'s?)? (?:Law|law|Rule|rule|[Ss]yndrome|[Dd]isease|[Dd]isorder|[Pp]alsy|[Ll]ymphoma)(?![a-z])"
    r"| (?:[Cc]oma [Ss]cale|[Ss]cale|[Ss]core|[Rr]eflex|[Cc]ompeten(?:t|ce)|[Cc]riteria|[Ii]nventory|[Bb]asket|[Aa]ssessment [Tt]ool)(?![a-z])"
)
_COUPLE = re.compile(rf"(?<![A-Za-z]){cues.TITLE_AS_WRITTEN}\.? (?:and|&) $")
_ALSO_KNOWN = re.compile(r"(?i)(?<![a-z])(?:aka|a\.k\.a\.|alias|nicknamed|goes by)[ :]*[\"']?$")
_NEVER_SURNAMES = context.VERBS | words(
    """also been come does each even from have here into just know like made many more most much
    must name only over same some such take than that them then they this time very want were what
    when wish with work year your"""
)
_NICKED = words("aka a.k.a a.k.a. alias nicknamed by")
_SECTION = 5_000  # characters within which the next heading is sought
_SHORTEST = 4  # letters of a word that is a surname beside an initial
_VERB_LIKE_SURNAME = 8  # letters of "SHILLING", which may follow a first name that no list has
_NO_SURNAMES = heads.PLAIN | _ENDERS | TITLES | MONTH_NAMES | CARE_WORDS | cues.RELATIONS
_NOBODYS = (
    _NO_SURNAMES
    | WEEKDAYS
    | LINKING
    | words(
        "there here then this that these those they she he it we you when where while after before although however also but so if"
    )
)
# No surname, though a name may stand right before: "Prosser, Rose Year 3".
_RUNS_ON = words("year class form room ward unit team phase band stage section item part page")
# Inside a sentence a thing with a capital is somebody's surname ("Siobhan Kettle").
_NEVER_INSIDE = (
    (_NO_SURNAMES - CARE_WORDS)
    | (NOBODY - CARE_WORDS)
    | WEEKDAYS
    | heads.PLAIN
    | cues.RELATIONS
    | _RUNS_ON
)
_PLAIN_ONLY = (heads.PLAIN | cues.RELATIONS) - WORD_NAMES - words("friend neighbour parent cousin")
_CARE_ONLY = CARE_WORDS - WORD_NAMES
_AREA_WORDS = words(
    """town village green moor bridge heath end bottom top estate common wood woods side mills
    vale nook"""
)


_WORD_OR_GIVEN = (WORD_NAMES | GIVEN_NAMES) - heads.PLAIN - cues.RELATIONS - _NEVER_SURNAMES
_DATED = re.compile(r",? (?:\d|half|to |until |and [A-Z])")
_NAME_ENDS = frozenset(("\n", "", ",", ";", ".", ")", "\t", "|"))
_FIELD_ENDS = frozenset(("\n", "", ",", ";", "\t", "|", "("))
# "LOMAX": five capitals that can be said are no abbreviation
_SAYABLE = re.compile(r"(?=.*[AEIOU].*[AEIOUY])(?!.*[^AEIOU]{3})[A-Z]{5}$")
_NUMERALS = frozenset(("II", "III", "IV", "VI", "IX"))
_PATRONS = words("lady lord sir dame father canon captain bishop archbishop duke earl")
_SYLLABLES = words(
    "wing sing song sang fan fang feng pan hang kit win lung fat kin bun sun sum tin ping ho wan ling ming hung"
)
_RANKS = words("pc dc ds di sr col major captain sister father master justice judge")
_IN_TIME = words(
    "in by since until till during of early late mid last next this every each before after"
)
_AFTER_GREETING = frozenset((",", "\n", "", "-", " ", ".", "!", ":"))


class PersonRules(BodyRules):
    """Rules for names of people."""

    def _titled(self, at: int) -> int:
        if self.tokens[at].low not in TITLES or self._is_rank_alone(at) or self._patron(at):
            return 0
        if "'" in self.tokens[at].text:
            return 0  # "INSPECTOR'S NOTE"
        stop = at + 1
        while stop < len(self.tokens) and self.tokens[stop].low in TITLES:
            stop += 1
        first = stop
        while stop < len(self.tokens) and stop - first < 6:  # noqa: PLR2004 - no name is longer
            if stop > first and (self._gap(stop) or self._ends_title(first, stop)):
                break
            stop += 1
        if stop == first:
            return self._number_or_next_line(at, first)
        if self._is_plain_after_title(first, stop):
            return 0
        link = self.text[self.tokens[first - 1].end : self.tokens[first].start].split()
        if not PREPOSITIONS.isdisjoint(link):
            at = first  # in "Father of Tyrese" the first word is somebody else, and no title
        least = first - at + self._of_name(first, stop)
        self._person(at, stop, 0.93, least)
        self._remember_titled(first, stop, self.spans[-1].category)
        if couple := _COUPLE.search(
            self.text, max(0, self.tokens[at].start - 10), self.tokens[at].start
        ):
            self.spans[-1] = self.spans[-1]._replace(start=couple.start())
        return stop

    def _is_plain_after_title(self, first: int, stop: int) -> bool:
        """Whether the word after a title is no name, and no initial either."""
        title, word = self.tokens[first - 1].low, self.tokens[first].low
        if len(word) == 1 and stop - first > 1:
            return False
        return word in _PLAIN_ONLY or (title in _RANKS and word in _CARE_ONLY)

    def _of_name(self, first: int, stop: int) -> int:
        """How many words after a title are the name, whatever else they mean."""
        low = self.tokens[first].low
        given = self._given(self.tokens[first]) or len(low) == 1 or not ordinary(low)
        lettered = "." in self.tokens[first].text  # "MR O. PARISH"
        follows = first + 1 < stop and (lettered or self._ends_whole(self.tokens[first + 1]))
        follows = follows and not self._shouts_on(first)
        syllables = first + 1 < stop and self.tokens[first + 1].low in _SYLLABLES
        return 2 if (given and follows) or syllables else 1

    def _shouts_on(self, first: int) -> bool:
        """Whether a line of capitals goes on after a surname: "MRS PATEL NEVER CAME"."""
        name, word = self.tokens[first], self.tokens[first + 1]
        surname = name.text.isupper() and not (self._given(name) or self._initial(name))
        return surname and self._plain(word) and not is_word_name(word.low)

    def _ends_whole(self, token: Token) -> bool:
        """Whether a word can be the surname; "Sen" is one, though "SEN" is not."""
        short = token.text.upper() in ACRONYMS and not token.text.isupper()
        return short or token.low not in _NOBODYS

    def _remember_titled(self, first: int, stop: int, category: Category) -> None:
        """Keeps a surname that is a word, to find it where it stands without its title."""
        low = self.tokens[min(stop, first + self._of_name(first, stop)) - 1].low
        if len(low) > 3 and low not in _NO_SURNAMES and (ordinary(low) or low in WORD_NAMES):  # noqa: PLR2004
            self.memory.titled.setdefault(low, category)

    def _ends_title(self, first: int, at: int) -> bool:
        """Whether a word for a kind of place ends a titled name, not the surname after a given one."""
        if self.tokens[at].text.isupper() and self._goes_on(self.tokens[at].low):
            return True
        before = self.tokens[at - 1]
        has_surname = not (is_given_name(before.low) or self._initial(before))
        is_long = len(self.tokens[at].low) > _VERB_LIKE_SURNAME
        if has_surname and is_long and is_shouted_verb(self.text, self.tokens[at].start):
            return True
        if self.tokens[at].low not in _ENDERS:
            return False
        if at - 1 == first and len(before.low) == 1 and "." in before.text:
            return False
        led = at - 1 == first and (self._given(before) or len(before.low) == 1)
        return not (led and at + 1 == len(self.tokens) and self.tokens[at].low in _SURNAME_HEADS)

    def _is_rank_alone(self, at: int) -> bool:
        """Words such as "Judge" or "Sister" are titles only with a capital name right after."""
        return self.tokens[at].low in {
            "master",
            "father",
            "sister",
            "lord",
            "major",
            "lady",
            "justice",
            "canon",
            "st",
        } and (at + 1 >= len(self.tokens) or self._plain(self.tokens[at + 1]))

    def _patron(self, at: int) -> bool:
        """Whether a school or a hospital is called after somebody ("Lady Margaret Hospital")."""
        kind = head(self.tokens[-1].low)
        called = kind is Category.SCHOOL or kind is Category.HEALTH_PROVIDER
        return called and self.tokens[at].low in _PATRONS and not self._gap_any()

    def _number_or_next_line(self, at: int, first: int) -> int:
        end = self.tokens[first - 1].end
        beyond = _BEYOND.match(self.text, end)
        title = self.tokens[first - 1].low
        if beyond and self._names_somebody(beyond, polite=title in cues.POLITE_TITLES):
            role = find_role(self.text, self.tokens[at].start, beyond.end())
            category = Category.STAFF if role else Category.PERSON
            self._emit(self.tokens[at].start, beyond.end(), category, role or "Person", 0.85)
            self._remember(beyond.group(2).lower().split(), category)
        return 0

    def _names_somebody(self, beyond: re.Match[str], *, polite: bool) -> bool:
        """Whether what follows a title's number or line is a name; a collar number vouches."""
        word = beyond.group(2).split()[0].lower()
        if word in TITLES and not beyond.group(1):
            return False  # "told the Sergeant Major. Mrs Lal"
        shown = beyond.group(1) and (word in WORD_NAMES or word not in CARE_WORDS)
        return not ordinary(word) or bool(shown) or (polite and word in WORD_NAMES)

    def _named(self, at: int) -> int:
        """Given names, initials with a surname, and words nothing else explains."""
        token = self.tokens[at]
        stop = at + 1
        if token.low in TITLES or (token.low in MONTH_NAMES and not self._month_as_name(at)):
            return 0
        if context.is_ethnic(token.low, self.text, token.end):
            return 0
        while stop < len(self.tokens) and stop - at < 5 and self._continues(stop):  # noqa: PLR2004
            stop += 1
        if stop - at == 1 and self._surname_like(at):
            self._person(at, stop + 1, 0.7, least=2)
            return stop + 1
        if self._initial(token):
            return self._after_initials(at, stop)
        worded = token.low in FORENAMES and stop - at > 2  # noqa: PLR2004 - "Miracle Jade MacGillivray"
        first = self._given(token) or worded
        if first and stop - at > 1 and not self._all_plain(at + 1, stop, keep=2):
            return self._given_first(at, stop)
        shown = self._word_as_name if self._all_plain(at, stop) else self._shown
        return shown(at, stop) or self._lone(at, stop)

    def _two_syllables(self, at: int) -> int:
        """A given name of two parts, the first of which is also a word ("Wing Yan")."""
        after = at + 1
        if self.tokens[at].low not in _SYLLABLES or after >= len(self.tokens) or self._gap(after):
            return 0
        second = self.tokens[after]
        short = 1 < len(second.low) < 6 and second.text[1:].islower()  # noqa: PLR2004
        if not short or (ordinary(second.low) and second.low not in _SYLLABLES):
            return 0
        if self.text[self.tokens[at].end : second.start] != " " or second.low in _UNNAMED:
            return 0
        stop = after + 1
        while stop < len(self.tokens) and stop - at < 4 and self._continues(stop):  # noqa: PLR2004
            stop += 1
        self._person(at, stop, 0.6, least=2)
        return stop

    def _month_as_name(self, at: int) -> bool:
        """Whether "May" or "April" is somebody here: greeted, or before a name."""
        token, after = self.tokens[at], at + 1
        if (
            token.low not in GIVEN_NAMES
            or token.text.isupper()
            or self._local_prior(at)[:1].isdigit()
        ):
            return False
        if self._spoken(at, after):
            return True
        named = (
            after < len(self.tokens)
            and not self._gap(after)
            and (not self._plain(self.tokens[after]) or self.tokens[after].low in WORD_NAMES)
        )
        free = self._local_prior(at) not in _IN_TIME and not head(self.tokens[-1].low)
        return named and free and self.tokens[after].low not in _UNNAMED

    def _given_first(self, at: int, stop: int) -> int:
        token = self.tokens[at]
        word = ordinary(token.low)
        whole = stop - at > 2 and not self._plain(self.tokens[stop - 1])  # noqa: PLR2004
        if word and self.opening and self._plain(self.tokens[at + 1]) and not whole:
            return self._word_as_name(at, stop)
        self._person(at, stop, 0.7 if word else 0.85)
        return stop

    def _shown(self, at: int, stop: int) -> int:
        """A name that a role, kin, a field's label, a greeting or a signature shows to be one."""
        if self.tokens[at].low == "the":  # "GP: The Grange"
            return 0
        if self._role(at) or self._kin(at) or (at == 0 and self._fielded()):
            self._person(at, stop, 0.85)
        elif self._spoken(at, stop):
            self._person(at, stop, 0.7)
        elif self._role_after(stop):
            self._person(at, stop, 0.85)
        else:
            return 0
        return stop

    def _word_as_name(self, at: int, stop: int) -> int:
        """A name that reads as a word: kin, a role or a second such word must point to it."""
        token = self.tokens[at]
        if self._in_field(at):
            self._person(at, at + 2, 0.7, least=2)
            return at + 2
        lettered = at + 1 < len(self.tokens) and self._initial(self.tokens[at + 1])
        shown = lettered or self._role(at) or self._kin(at) or self._busy(at, at + 1)
        named = self._given(token) or (shown and token.low in FORENAMES)
        if token.text.isupper() or not (named or not ordinary(token.low)):
            return 0
        pair = self._given(token) and (self._pairs(at + 1) or self._ranked(at))
        stop = at + 2 if pair or (lettered and not self._gap(at + 1)) else at + 1
        while pair and self._pairs(stop):  # "Sandy Penny Hunt"
            stop += 1
        if self._role(at) or self._role_after(stop) or self._kin(at):
            self._person(at, stop, 0.75, least=stop - at)
        elif stop > at + 1 and not pair:  # "Faith M"
            self._person(at, stop, 0.6, least=2)
        elif self._spoken(at, stop) or self._busy(at, stop):
            self._person(at, stop, 0.7, least=stop - at)
        elif pair:
            end = self.tokens[stop - 1].end
            said = self._acts(end) or self.text[end : end + 2] in {", ", " ("}
            said = said or (at == 0 and self._fielded())
            self._person(at, stop, 0.7 if said else 0.45, least=stop - at)
        else:
            return 0
        return stop

    def _ranked(self, at: int) -> bool:
        """Whether a post before and a stop after make a given name and any word a whole name."""
        last = at + 1
        if last >= len(self.tokens) or self._gap(last) or not self._role(at):
            return False
        word, end = self.tokens[last], self.tokens[last].end
        free = not (self._short_capitals(word) or word.low in _NO_SURNAMES)
        return free and self.text[end : end + 1] in _NAME_ENDS

    def _in_field(self, at: int) -> bool:
        """Whether two words that are names too are all that a field for a person holds."""
        if at or len(self.tokens) != 2 or self._gap(1) or not self._fielded():  # noqa: PLR2004
            return False
        both = all(t.low in _WORD_OR_GIVEN and not t.text.isupper() for t in self.tokens)
        return both and self.text[self.tokens[1].end : self.tokens[1].end + 1] in _FIELD_ENDS

    def _busy(self, at: int, stop: int) -> bool:
        """Whether a sentence begins with a name and where its bearer works or what is theirs to do."""
        if at or not self.opening:
            return False
        end = self.tokens[stop - 1].end
        return _FROM_TEAM.match(self.text, end) is not None or context.busy(self.text, end)

    def _pairs(self, at: int) -> bool:
        """Whether the token can be the surname after a given name that is a word."""
        if at >= len(self.tokens):
            return False
        token, before = self.tokens[at], self.tokens[at - 1]
        beside = self.text[before.end : token.start] == " " and not head(token.low)
        if not (beside and self._may_be_surname(token)) or token.low in _NEVER_SURNAMES:
            return False
        marks, then = context.after(self.text, token.end)
        worded = marks.isspace() and context.used_as_word(token.low, then.lower())
        return not worded and not context.used_as_word(before.low, token.low)

    def _also_known(self) -> bool:
        """Takes the whole run after "aka": pet names are made of any words."""
        first = int(self.tokens[0].low in {"aka", "alias"})
        names, start = self.tokens[first:], self.tokens[0].start
        said = first or (
            self.prior in _NICKED and _ALSO_KNOWN.search(self.text, max(0, start - 14), start)
        )
        if not said or not 0 < len(names) <= 3 or self._gap_any():  # noqa: PLR2004
            return False
        self._emit(names[0].start, names[-1].end, Category.PERSON, "Person", 0.7)
        return True

    def _surname_like(self, at: int) -> bool:
        """Whether an everyday word right after a sure given name reads as the surname."""
        given, last = self.tokens[at], len(self.tokens) - 1
        if at + 1 != last or not self._given(given) or ordinary(given.low):
            return False
        word = self.tokens[last]
        beside = self.text[given.end : word.start] == " "
        wrong = word.low in (_NO_SURNAMES if self.opening else _NEVER_INSIDE)
        wrong = wrong or word.low in self.memory.people or word.start in self.memory.public
        return beside and not wrong and len(word.text) > 3 and not word.text.isupper()  # noqa: PLR2004

    def _continues(self, at: int) -> bool:
        """Whether the name before goes on with this word."""
        token = self.tokens[at]
        if self._gap(at) or "'s" in self.text[self.tokens[at - 1].end : token.start]:
            return False
        if self._stops(at) or (token.text.isupper() and self._goes_on(token.low)):
            return False
        if token.low in MONTH_NAMES:
            surname = token.low in GIVEN_NAMES or token.low == "march"
            return self._middle(at) or (surname and self._ends_name(at))
        if token.low in TITLES:
            before = self._initial(self.tokens[at - 1]) or self._ends_name(at)
            return token.low in WORD_NAMES and before
        if token.low in PARTICLES and len(token.text) > 1:
            inside = at + 1 < len(self.tokens)
            follows = inside and token.low != "st" and not self._plain(self.tokens[at + 1])
            last = not inside and token.text[0].isupper() and self._given(self.tokens[at - 1])
            return follows or last  # "Tuan Le"
        return not self._plain(token) or token.low in WORD_NAMES or self._initial(token)

    def _ends_name(self, at: int) -> bool:
        """Whether a month or a title is the surname after a sure given name ("Kayleigh May")."""
        given = self.tokens[at - 1]
        alone = at + 1 == len(self.tokens) and not _DATED.match(self.text, self.tokens[at].end)
        return alone and self._given(given) and not ordinary(given.low)

    def _stops(self, at: int) -> bool:
        """Whether a word says what it is itself: a kind of place, a post, what everybody knows."""
        token = self.tokens[at]
        if token.start in self.memory.public or token.low in _RUNS_ON or self._abbreviates(at):
            return True
        last = token.low in _SURNAME_HEADS and at + 1 == len(self.tokens)
        return head(token.low) is not None and not last

    def _abbreviates(self, at: int) -> bool:
        """Whether letters after a name stand for a post or a body ("M Summers RN")."""
        token = self.tokens[at]
        if token.text not in ACRONYMS or token.text in _NUMERALS or self._given(token):
            return False
        return not self.tokens[at - 1].text.isupper()

    def _middle(self, at: int) -> bool:
        """Whether a month stands between a given name and a surname ("Ioana May Nowak")."""
        beyond = at + 1
        while beyond < len(self.tokens) and self.tokens[beyond].low in PARTICLES:
            beyond += 1
        if (
            beyond >= len(self.tokens)
            or self._gap(at + 1)
            or self.tokens[at].low not in GIVEN_NAMES
        ):
            return False
        surname = self.tokens[beyond]
        named = not self._plain(surname) or surname.low in WORD_NAMES
        return named and self._given(self.tokens[at - 1]) and not head(surname.low)

    def _after_initials(self, at: int, stop: int) -> int:
        surname = [t for t in self.tokens[at:stop] if not self._initial(t)]
        beyond = stop < len(self.tokens) and not surname and not self._gap(stop)
        beyond = beyond and self.tokens[stop].start not in self.memory.public
        if beyond and self._beside_initial(at, self.tokens[stop]):
            self._person(at, stop + 1, 0.6, least=stop + 1 - at)
            return stop + 1
        if surname and surname[0].text in ACRONYMS and surname[0].low not in GIVEN_NAMES:
            return 0
        if not surname or (self._plain(surname[0]) and not self._may_be_surname(surname[0])):
            dotted = stop - at == 1 and self.tokens[at].text.count(".") > 1
            letters = self.tokens[at].text.replace(".", "").replace("-", "")
            if dotted and (letters not in context.ACRONYMS or self._did(self.tokens[at].end)):
                self._emit(
                    self.tokens[at].start, self.tokens[at].end, Category.PERSON, "Person", 0.45
                )
            return stop if not surname else 0
        self._person(at, stop, 0.85)
        return stop

    def _beside_initial(self, at: int, word: Token) -> bool:
        """Whether any word is the surname: "the crew (J. Pascoe and R. Trim)", "SIGNED: Y. FINCH"."""
        if "." not in self.tokens[at].text or word.low in _NOBODYS or len(word.low) < _SHORTEST:
            return False
        if ends_sentence_before(self.text, self.tokens[at].start, word.start, word.end):
            return False
        if not self.opening or self._fielded():
            return True
        return "-" in word.low and not self._is_heading(self.tokens[at], word)

    def _is_heading(self, letter: Token, word: Token) -> bool:
        """Return whether a letter and everyday words with a hyphen are a heading: "A. In-Patient".

        They are a name where they act, have a post or sign a letter.
        """
        signs = _SIGNED.search(self.text, max(0, letter.start - 40), letter.start)
        has_post = self._role_after(self.tokens.index(word) + 1)
        acts = context.after(self.text, word.end)[1].islower() and self._did(word.end)
        if signs or has_post or acts:
            return False
        parts = word.low.split("-")
        if FUNCTION_WORDS.intersection(parts) or WORD_NAMES.isdisjoint(parts):
            return True
        # "Self" and "Long" are surnames, so only the lettering tells "B. Self-Harm" from a name.
        neighbours = (chr(ord(letter.text[0]) + step) for step in (-1, 1))
        around = "\n" + self.text[max(0, letter.start - _SECTION) : word.end + _SECTION]
        is_lettered = any(f"\n{neighbour}. " in around for neighbour in neighbours)
        return is_lettered and not is_word_name(word.low)

    def _may_be_surname(self, token: Token) -> bool:
        named = is_word_name(token.low) and token.low not in LINKING
        return named and len(token.low) > 3 and not token.text.isupper()  # noqa: PLR2004

    def _spoken(self, at: int, stop: int) -> bool:
        """Greetings, signatures and speaker labels."""
        start, end = self.tokens[at].start, self.tokens[stop - 1].end
        follows = self.text[end : end + 1]
        if follows not in _AFTER_GREETING:
            return False
        before = self.text[max(0, start - 40) : start]
        line_start = not before or before[-1] == "\n"
        if line_start and follows == ":":
            return not self._all_plain(at, stop)
        if line_start and follows in {"\n", "", ","} and _SIGNED.search(before):
            return True
        prior = self.tokens[at - 1].low if at else self.prior
        greeted = not line_start and follows != ":" and prior in _GREETS
        return greeted and bool(_GREETING.search(before))

    def _spare(self, at: int) -> int:
        """A given name that is also a word: a name only where the sentence makes it one."""
        token = self.tokens[at]
        if self.text[token.start : token.end].isupper():
            return 0
        if (at and not self._gap(at)) or (at + 1 < len(self.tokens) and not self._gap(at + 1)):
            return 0
        sure = context.judge(self.text, token.start, token.end, token.low, 0.62, wordy=True)
        if sure < 0.6:  # noqa: PLR2004 - more likely the word
            return 0
        self._person(at, at + 1, sure)
        return at + 1

    def _lone(self, at: int, stop: int) -> int:  # noqa: PLR0911 - one line a reading
        """A capitalised word or two that nothing explains: kept back for the second look."""
        token = self.tokens[at]
        if named_kind := self._kind_after(at, stop):
            return named_kind
        if self._acronym(at):
            self._emit(token.start, token.end, Category.ORGANISATION, "Organisation", 0.36)
            return at + 1
        if spare_name(token.low) and stop - at == 1:
            return self._spare(at)
        if _CALLED_AFTER.match(self.text, self.tokens[stop - 1].end):
            return stop
        if (
            self._plain(token)
            or (self._short_capitals(token) and not self._shouted(token))
            or token.text in ACRONYMS
            or token.low in TITLES
            or (len(token.text) < 3 and (self.opening or not self._given(token)))  # noqa: PLR2004
        ):
            return 0
        acts = self._given(token) and self._acts(token.end) and self.prior != "or"
        if (token.low in _UNNAMED and not acts) or token.low in self.memory.states:
            return 0
        start = token.start
        if at == 0 and (wider := WIDER.search(self.text[max(0, start - 24) : start])):
            self._emit(
                start - len(wider.group()), self.tokens[stop - 1].end, Category.PLACE, "Place", 0.6
            )
            self.memory.places.add(token.low)
            return stop
        return self._unexplained(at, stop)

    def _shouted(self, token: Token) -> bool:
        """Whether a short word in capitals is a name, or somebody who acts in a line of them."""
        named = self._given(token) and not ordinary(token.low)
        if len(token.text) > 3 and (named or _SAYABLE.match(token.text)):  # noqa: PLR2004
            return True
        then = self.text[token.end + 1 : token.end + 4]
        return (named or len(token.text) > 3) and then.isupper() and self._acts(token.end)  # noqa: PLR2004

    def _unexplained(self, at: int, stop: int) -> int:
        token, end = self.tokens[at], self.tokens[stop - 1].end
        if stop - at == 1 and context.used_as_word(token.low, context.after(self.text, end)[1]):
            return stop  # "Wisdom teeth"
        acts = self._acts(end)
        prior = self._local_prior(at)
        if self._word_name_before(at):
            self._person(at - 1, stop, 0.6, least=2)
            return stop
        if self._given(token):
            likely = acts or prior in context.BEFORE_PERSON
            sure = 0.75 if likely else 0.5 if self.opening else 0.62
            self._emit(token.start, end, Category.PERSON, "Person", sure)
            self._remember([token.low], Category.PERSON)
            return stop
        if not acts and self._bracketed(token.start, end):
            return stop
        if stop < len(self.tokens) and self.tokens[stop].low in _AREA_WORDS and not self._gap(stop):
            self._emit(token.start, self.tokens[stop].end, Category.PLACE, "Place", 0.6)
            return stop + 1
        word = Token(self.text[token.start : end], token.start, end, token.low)
        sure, category, label = self._guess(at, prior, acts=acts)
        if stop - at > 1 and not any(map(self._plain, self.tokens[at:stop])):
            sure = max(sure, 0.42)  # the head of a line explains one capital, not two
        self.memory.loose.append((word, sure, category, label))
        return stop

    def _word_name_before(self, at: int) -> bool:
        """Whether a word that is a given name too stands right before a surname ("Olive Tran")."""
        if not at or self._gap(at) or self.text[self.tokens[at].start - 1] != " ":
            return False
        before = self.tokens[at - 1]
        return (
            before.low in FORENAMES
            and not before.text.isupper()
            and before.start not in self.memory.public
        )

    def _acts(self, end: int) -> bool:
        marks, then = context.after(self.text, end)
        verb = then.lower() in context.VERBS and marks.isspace()
        return verb or self.text.startswith("'s", end)

    def _did(self, end: int) -> bool:
        """Whether a verb follows, of those that tell what somebody did ("A.T. accepted")."""
        then = context.after(self.text, end)[1]
        return self._acts(end) or (then.islower() and then[3:].endswith("ed"))

    def _bracketed(self, start: int, end: int) -> bool:
        return (
            start > 0
            and self.text[start - 1] in '("'
            and self.text[end : end + 1] in {")", '"', ""}
        )

    def _guess(self, at: int, prior: str, *, acts: bool) -> tuple[float, Category, str]:
        """Confidence, category and label for a word that only its place speaks for."""
        if len(self.tokens[at].low) == 1 and self.text.startswith("'s", self.tokens[at].end):
            return 0.5, Category.PERSON, "Person"  # "a mark on B's leg"
        if prior in PLACE_BEFORE:
            self.memory.places.add(self.tokens[at].low)
            return 0.55, Category.PLACE, "Place"
        if prior in {"a", "an"} and not acts:
            return 0.25, Category.PERSON, ""  # "it is a Bengal"
        if acts:
            return 0.4 if self.opening else 0.5, Category.PERSON, "Person"
        sure = 0.25 if self.opening and at == 0 else 0.42
        return sure, Category.PLACE if prior in WEAK_PLACE_BEFORE else Category.PERSON, ""
