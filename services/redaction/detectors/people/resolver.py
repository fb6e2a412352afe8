"""Which of a case's people each name in a text can mean.

A name is one person's only where the evidence leaves nobody else. In its order, that is: a title,
a kinship word or post beside the name, who was just named in full, whose typed name it is, and who
else appears in the text. Evidence that disagrees leaves a doubt, and so do a title and surname that
fit two people alike, whoever was named last.
"""

from collections import Counter, defaultdict
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from typing import NamedTuple

from services.redaction.detectors.ner.words import is_given_name
from services.redaction.detectors.people.everybody import Everybody
from services.redaction.detectors.people.mentions import Mention
from services.redaction.detectors.registered.name_fit import Fit, Person
from services.redaction.detectors.word_lists import cues
from services.redaction.domain.names.person_names import list_pieces

_RECENT = 3  # sentences
_MOST_SLIPS = 2  # a spelling that comes more often is a name of its own
_MOST_INITIALS = 3
_OUTSIDE = cues.FAR_KIN.difference({"boyfriend", "girlfriend", "fiance", "fiancee"}).difference(
    {"grandson", "granddaughter", "grandchild", "niece", "nephew"}
) | {"lodger", "neighbour", "landlord", "babysitter"}
"""What the household's own people are seldom called."""
_SEXED_OUTSIDE = _OUTSIDE & (cues.FEMALE_KIN | cues.MALE_KIN)  # a "grandparent" may be a nan
_STEP_PARENTS = frozenset(kin for kin in cues.STEP_KIN if kin.endswith(tuple(cues.PARENTS)))
_YOUNG = frozenset({"child", "baby", "sibling"})
_Fits = dict[Person, Fit]


class Candidates(NamedTuple):
    """The ``people`` whom a name may mean, and whether it may be ``another`` who is on no list.

    If that is a relative of the same name, ``namesake`` is the mention that tells of them.
    """

    people: tuple[Person, ...]
    another: bool = False
    namesake: Mention | None = None


def resolve_mentions(
    mentions: Sequence[Mention], everybody: Everybody, match: Callable[[Mention], Collection[str]]
) -> Iterator[Candidates]:
    """The candidates of each mention of one text, in order.

    ``match`` gives the labels of the entries that the register's matcher finds in a mention.
    """
    spellings = Counter(one.words for one in mentions)
    fits = [_list_fits(one, everybody, match(one), spellings[one.words]) for one in mentions]
    _demote_by_title(mentions, fits)
    sure = [_find_only(its) for its in fits]
    present = set(filter(None, sure))
    in_full = {who for mention, who in zip(mentions, sure, strict=True) if mention.is_full}
    beside = {(one.sentence, who) for one, who in zip(mentions, sure, strict=True)}
    as_typed = _list_names_as_typed(mentions, fits)
    namesakes = _Namesakes(mentions, fits, everybody)
    last: dict[Person, Mention] = {}
    doubted: dict[Person, Mention | None] = {}  # the namesake whom the ``last`` name may mean
    for mention, its, only in zip(mentions, fits, sure, strict=True):
        recent = {
            one
            for one in its.keys() & last.keys()
            if last[one].paragraph == mention.paragraph
            and mention.sentence - last[one].sentence <= _RECENT
        }
        if only:
            left = [only]
        elif len(told := _select_by_cue(mention, its)) == 1 and (not recent or told[0] in recent):
            left = told
        elif told or any((mention.sentence, one) in beside for one in its):
            # "Leanne Pugh visited Leanne" speaks of two.
            left = sorted({*_select_best(its), *told, *recent})
        elif len(alike := _select_alike(mention, its, present)) > 1:
            left = alike
        else:
            left = _weigh(its, recent, present)
        namesake = namesakes.find(mention, left, {who: doubted[who] for who in recent})
        if only and mention.is_full:
            last[only] = mention
            doubted[only] = namesake
        is_unlikely = all(
            _is_unlikely(mention, one, its[one])
            or (one not in in_full and _lacks_title(mention, one))
            for one in left
        )
        # One sentence that has the same names in two orders speaks of two people.
        is_second = (
            only is not None
            and its[only] is not Fit.TYPED
            and (mention.sentence, only, frozenset(list_pieces(mention.words))) in as_typed
        )
        yield Candidates(tuple(left), is_unlikely or is_second or bool(namesake), namesake)


class _Namesakes:
    """The full names of one text that fit a registered person, but may be a relative's."""

    def __init__(
        self, mentions: Sequence[Mention], fits: Sequence[_Fits], everybody: Everybody
    ) -> None:
        self._doubted: set[tuple[Person, Mention]] = set()
        self._by_name: dict[Person, dict[tuple[str, ...], Mention]] = defaultdict(dict)
        with_birth = {
            (person, mention.words)
            for mention, fitting in zip(mentions, fits, strict=True)
            for person in fitting
            if everybody.is_born_on(person, mention.days_after)
        }
        for mention, fitting in zip(mentions, fits, strict=True):
            # "Her grandfather" puts no doubt on the father if the register has the grandfather too.
            if not mention.is_full or (len(fitting) > 1 and _select_by_cue(mention, fitting)):
                continue
            for person in fitting:
                is_settled = (person, mention.words) in with_birth
                differs = not is_settled and everybody.may_be_namesake(mention, person)
                if differs or is_other_kin(mention, person):
                    self._doubted.add((person, mention))
                    self._by_name[person].setdefault(mention.words, mention)

    def find(
        self,
        mention: Mention,
        people: Sequence[Person],
        just_named: Mapping[Person, Mention | None],
    ) -> Mention | None:
        """Return the mention of a namesake whom a name may mean as well as one of ``people``."""
        for person in filter(self._by_name.__contains__, people):
            names = self._by_name[person]
            if (person, mention) in self._doubted:
                return mention
            if mention.kin in person.cues:
                continue
            if mention.is_full:
                namesake = names.get(mention.words)
            else:
                namesake = just_named.get(person, next(iter(names.values())))
            if namesake:
                return namesake
        return None


def _list_names_as_typed(
    mentions: Sequence[Mention], fits: Sequence[_Fits]
) -> set[tuple[int, Person, frozenset[str]]]:
    """Return the sentence, person and words of each full name that is one person's as typed."""
    names = set()
    for mention, fitting in zip(mentions, fits, strict=True):
        person = _find_only(fitting)
        if person and mention.is_full and fitting[person] is Fit.TYPED:
            names.add((mention.sentence, person, frozenset(list_pieces(mention.words))))
    return names


def _list_fits(
    mention: Mention, everybody: Everybody, matched: Collection[str], count: int
) -> _Fits:
    words, title = mention.words, mention.title
    fits = {one: one.judge_name(words, title) for one in everybody.list_bearers(words)}
    if not (mention.is_full and (mention.joined or any(fits.values()))):
        bearers = list(filter(None, map(everybody.registered.get, matched)))
        # Whoever has both ends of the name is nearer than those who have only its surname.
        nearest = [person for person in bearers if person.has_other_middle_name(words)]
        for person in nearest or bearers:
            fits[person] = fits.get(person) or _judge_match(words, person)
    if len(words) == 1 and not any(fits.values()) and not title and count <= _MOST_SLIPS:
        fits = dict.fromkeys(everybody.list_near(words[0]), Fit.POSSIBLE)
    titled = {one: min(fit, one.judge_title(title)) for one, fit in fits.items()}
    # A first name or an initial says more than a title, unless it leaves several.
    is_one_part = len(words) == 1 or any(person.has_surname(words) for person in fits)
    fits_several = sum(map(bool, fits.values())) > 1
    if is_one_part or (fits_several and any(titled.values())):
        fits = titled
    if title and any(
        fits[person] and person.entry and person.has_surname(words) for person in fits
    ):
        # "DC Amadi" is no stranger whose first name is Amadi.
        fits = {
            person: fit
            for person, fit in fits.items()
            if not _is_strangers_first_name(words, person)
        }
    if mention.is_full and any(one.entry and words in one.names for one in fits):
        # A registered name, written whole, is not the beginning of a stranger's longer one. Nor is
        # it another registered name in a different order, or with a middle name added.
        fits = {
            one: fit
            for one, fit in fits.items()
            if (fit is Fit.TYPED if one.entry else any(name[-1] == words[-1] for name in one.names))
        }
    if mention.is_full and any(not one.entry and words in one.names for one in fits):
        # Nor is the whole name of somebody who is known as a stranger.
        fits = {one: fit for one, fit in fits.items() if fit is Fit.TYPED or not one.entry}
    return {one: fit for one, fit in fits.items() if fit}


def _demote_by_title(mentions: Sequence[Mention], fits: Sequence[_Fits]) -> None:
    """Where a text has "Mrs Jean Hartley", its "Ms Hartley" is likelier to be somebody else."""
    titles = defaultdict(set)
    for mention, its in zip(mentions, fits, strict=True):
        if mention.title and mention.is_full and (only := _find_only(its)):
            titles[only].add(mention.title)
    for mention, its in zip(mentions, fits, strict=True):
        has_bearer = any(mention.title in titles.get(one, ()) for one in its)
        for one in its.keys() & titles.keys() if mention.title else ():
            if mention.title not in titles[one] and (has_bearer or not one.is_household):
                its[one] = min(its[one], Fit.GENERATED)


def _judge_match(words: tuple[str, ...], person: Person) -> Fit:
    """Of what only the matcher gives to a person: "Bryan" may be Brian, or a Bryan."""
    is_other = (
        words and is_given_name(words[0]) and person.judge_name(words[:1], "") < Fit.GENERATED
    )
    return Fit.POSSIBLE if is_other or person.has_other_middle_name(words) else Fit.GENERATED


def _find_only(fits: _Fits) -> Person | None:
    return next(iter(fits)) if len(fits) == 1 else None


def _select_best(fits: _Fits) -> list[Person]:
    return [one for one, fit in fits.items() if fit == max(fits.values())]


def _select_by_cue(mention: Mention, fits: _Fits) -> list[Person]:
    """Those who are known to be what the words beside a name say."""
    if mention.post:
        staff = [one for one in fits if one.post or mention.title in one.cues]
        return [one for one in staff if one.post == mention.post] or staff
    return [one for one in fits if mention.kin in one.cues]


def _select_alike(mention: Mention, fits: _Fits, present: set[Person]) -> list[Person]:
    """Return those of the text, or of the household, whom a title and surname fit equally well.

    After "Karen Denton called", "she thinks that Ms Denton drinks" is about her daughter.
    """
    if not mention.title or mention.is_full:
        return []
    return [person for person in _select_best(fits) if person in present or person.is_household]


def _weigh(fits: _Fits, recent: set[Person], present: set[Person]) -> list[Person]:
    best = _select_best(fits)
    if recent:
        return [one for one in best if one in recent] or sorted({*best, *recent})
    likely = {one for one in fits if one in present or one.is_household}
    if len(best) == 1 and best[0].entry and all(one.entry for one in fits):
        return best
    if not present.isdisjoint(best):
        return [one for one in best if one in likely]
    if likely.isdisjoint(best):  # only other records have whoever fits best
        return sorted({*best, *likely})
    return sorted({*best, *(one for one in likely & present if fits[one] > Fit.POSSIBLE)})


def _is_unlikely(mention: Mention, person: Person, fit: Fit) -> bool:
    """Whether a name, or the words beside it, suggest somebody else."""
    if mention.kin in person.cues:
        # The matcher takes any short word before a surname for initials: "his brother Zib Hartley".
        is_short = mention.is_full and len(mention.words[0]) <= _MOST_INITIALS
        return is_short and not person.may_be_called(mention.words[0])
    has_post = mention.post and not person.post and mention.title not in person.cues
    is_colleague = bool(person.entry and has_post) and not mention.is_full
    # "Nurse Rao" need not be the GP of that name.
    has_other_post = mention.is_called_by_post and mention.post.lower() not in person.post.lower()
    return fit is Fit.POSSIBLE or is_colleague or has_other_post or is_other_kin(mention, person)


def _is_strangers_first_name(words: tuple[str, ...], person: Person) -> bool:
    full_names = (name for name in person.names if len(name) > 1)
    return not person.entry and any(name[:1] == words for name in full_names)


def _lacks_title(mention: Mention, person: Person) -> bool:
    """Return whether a surname has a title, other than Mr or Mrs, that a stranger lacks."""
    if person.entry or not mention.title or mention.form.sex or len(mention.words) > 1:
        return False
    has_same_post = bool(person.post) and person.post == mention.post
    return not (mention.title in person.cues or has_same_post)


def is_other_kin(mention: Mention, person: Person) -> bool:
    """Whether a word of kinship does not fit an entry. A father may well be somebody's brother."""
    kin = mention.kin
    if not person.entry or not kin or kin in person.cues:
        return False
    is_other_sex = kin in {"m": cues.FEMALE_KIN, "f": cues.MALE_KIN}.get(person.sex, ())
    is_too_young = kin in cues.PARENTS and not _YOUNG.isdisjoint(person.cues)
    if (is_other_sex or is_too_young) and not mention.follows_word:
        return True
    is_parent = not cues.PARENTS.isdisjoint(person.cues) and "step" not in person.cues
    if is_parent and kin in _STEP_PARENTS and person.has_surname(mention.words):
        return True  # A father may be another child's stepfather, but a surname does not show it.
    is_other_relative = kin in cues.FAR_KIN and not _SEXED_OUTSIDE.isdisjoint(person.cues)
    return kin in _OUTSIDE and (person.is_household or is_other_relative)
