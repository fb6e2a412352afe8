"""Gives each name in a file the label of the person whom it means, or an uncertain one.

What comes out follows from the words and the case's people, so it can be worked out again from its
own result. A name that only one unregistered person can bear is left for ``policy.labelled``.

A name that only a form joins to a registered person gets that person's label and not their entry,
so nobody may read it as their own or as their child's.
"""

import re
from collections import Counter
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from functools import cache, partial

from services.redaction.detectors.entities.posts import find_role
from services.redaction.detectors.entities.runs import NAME as BY_RULES
from services.redaction.detectors.ner.words import is_given_name
from services.redaction.detectors.people.everybody import (
    Everybody,
    Strangers,
    describe_stranger,
    list_strangers,
)
from services.redaction.detectors.people.mentions import Mention, read_mentions
from services.redaction.detectors.people.resolver import Candidates, resolve_mentions
from services.redaction.detectors.registered.matcher import REGISTERED
from services.redaction.detectors.registered.name_fit import Fit, Person, describe_entry
from services.redaction.detectors.registered.naming import is_shared_name
from services.redaction.detectors.scoring.vocabulary import ordinary
from services.redaction.detectors.word_lists.nicknames import NICKNAMES
from services.redaction.domain.detection.overlap import PEOPLE
from services.redaction.domain.names import person_labels
from services.redaction.domain.names.labels import Labeller, without_number
from services.redaction.domain.names.name_forms import NameForm, owners, shortens
from services.redaction.domain.names.spellings import fold_name
from services.redaction.domain.names.uncertain_labels import SURNAME, WORD, write_uncertain
from services.redaction.domain.recipients.policy import is_numbered
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import (
    BY_HAND,
    BY_RESOLVER,
    BY_SENDER,
    BY_VERIFIER,
    SPREAD,
    Category,
    Reason,
    Span,
)

Identified = tuple[Span, tuple[str, ...]]
"""A name's span and, if it is in doubt, the labels of those whom it may mean."""
_LEFT_ALONE = frozenset({BY_HAND, BY_SENDER, BY_VERIFIER, *SPREAD})
_OF_FAMILY = re.compile(r"(?i) (?:family|household|children|siblings|twins)\b")
_RUNS_ON = re.compile(r" ?/|, (?:[a-z]+ ){1,3}to [a-z]")
_DOUBTED = 0.55


def list_named(
    text: str, spans: Iterable[Span], labeller: Labeller | None = None
) -> list[tuple[Person, list[int]]]:
    """The unregistered people whom a file names in full, each with the starts of those names."""
    return list_strangers(read_mentions(text, [*_doubt_posts(text, spans).values()], labeller))


def identify_names(
    text: str,
    spans: Iterable[Span],
    register: Register,
    others: Iterable[Person],
    labeller: Labeller,
) -> dict[Span, Identified]:
    """What each of a file's names is to be; ``others`` are the people of the case's other files."""
    names = _doubt_posts(text, spans)
    mentions = read_mentions(text, [*names.values()], labeller)
    if labeller.earlier_names:
        kept = [_keep_earlier_stranger(text, mention, register, labeller) for mention in mentions]
        mentions = read_mentions(text, kept, labeller)
    own = [one for one, _ in list_strangers(mentions)]
    # Comparing all the people of a large case with one another would cost more than the rest.
    described = [*own, *others]
    connected = Strangers(described).select_connected(mention.words for mention in mentions)
    strangers = [person for person in described if person in connected]
    forms = (NameForm.from_key(one.form) for one in (strangers if labeller.earlier_names else ()))
    earlier = {form.key for form in forms if labeller.has_earlier_name(form.words)}
    everybody = Everybody(register.entries, strangers, apart=earlier)
    list_bearers = cache(partial(REGISTERED.list_bearers, register=register))

    def match(one: Mention) -> Collection[str]:
        if one.span.detector != REGISTERED.name:
            return ()
        return list_bearers(text[one.span.start : one.span.end]) or (one.span.entry,)

    found = dict(zip(mentions, resolve_mentions(mentions, everybody, match), strict=True))
    aliases = _doubt_aliases(found, everybody)
    found |= aliases
    homes = owners(one.form for one in mentions if is_numbered(one.span) and not one.joined)
    here = {one.form for one in own}
    joined_by_guess = _select_joined_by_guess(text, found, everybody, list_bearers)
    changing = {}
    for mention, candidates in found.items():
        if mention.span.detector in _LEFT_ALONE or mention.span.label == WORD or not mention.words:
            continue
        home = homes.get(mention.form)
        is_told_by_form = mention in joined_by_guess or mention in aliases
        is_turned = _is_turned(mention, candidates) and mention.form.key not in earlier
        if is_told_by_form or is_turned or not _stands(mention, candidates, home, here):
            changing[mention] = candidates
    label = _prepare_labels(mentions, changing, register, labeller)

    identified: dict[Span, Identified] = {}
    for span, mention in zip(names, mentions, strict=True):
        if mention not in changing:
            identified[span] = mention.span, ()
        elif mention in joined_by_guess:
            identified[span] = _lend_label(mention.span, changing[mention].people[0], label), ()
        else:
            identified[span] = _describe(text, mention, changing[mention], register, label)
    return identified


def _keep_earlier_stranger(
    text: str, mention: Mention, register: Register, labeller: Labeller
) -> Span:
    """Return a mention's span, as a stranger's if a release up to 0.6.0 labelled it as one.

    Those took "BRANNIGAN, Craig John" for somebody else than the registered Craig Brannigan. An
    officer may have found that he is, so the label stays until an officer joins the two.
    """
    span = mention.span
    entry = register.entry(span.entry) if span.detector == REGISTERED.name else None
    if entry is None or not mention.is_full or not labeller.has_earlier_name(mention.form.words):
        return span
    if describe_entry(entry).judge_name(mention.words, "") is Fit.TYPED:
        return span
    written = fold_name(text[span.start : span.end])
    if any(written[-1] == fold_name(name)[-1] for name in entry.names if fold_name(name)):
        return span  # with the surname last, they matched it too
    return span._replace(
        category=Category.PERSON,
        label="Person",
        reason=Reason.THIRD_PARTY,
        detector=BY_RULES,
        entry="",
    )


def _doubt_aliases(
    found: Mapping[Mention, Candidates], everybody: Everybody
) -> dict[Mention, Candidates]:
    """Return the mentions of an alias that may mean whoever really has that name."""
    return {
        mention: candidates._replace(another=True)
        for mention, candidates in found.items()
        if any(everybody.may_be_borrowed(mention, person) for person in candidates.people)
    }


def _select_joined_by_guess(
    text: str,
    found: Mapping[Mention, Candidates],
    everybody: Everybody,
    list_bearers: Callable[[str], Collection[str]],
) -> set[Mention]:
    """Return the mentions that are one person's by a form, a short first name or initials."""
    only = {
        mention: candidates.people[0]
        for mention, candidates in found.items()
        if len(candidates.people) == 1
    }
    named_in_full = {person for mention, person in only.items() if mention.is_full}
    # "Her cousin Liz" is somebody else than the Elizabeth who wrote the note.
    introduced = {mention.words for mention in found if mention.kin or mention.post}
    matched = {mention.words for mention in found if mention.span.detector == REGISTERED.name}

    joined = set()
    for mention, person in only.items():
        if found[mention].another:
            continue
        is_matched = mention.span.detector == REGISTERED.name
        if everybody.is_other_name(mention, person):
            # Where the file does not name the person, a first name alone is left to the officer.
            is_joined = person in named_in_full or is_matched
        elif mention.from_fields and person.entry:
            written = text[mention.span.start : mention.span.end]
            is_joined = not is_matched or set(list_bearers(written)) != {person.entry}
        elif person.entry:
            # The register's matcher takes initials only in some sentences of a file.
            is_initials = all(len(word) == 1 for word in mention.words)
            is_known = person in named_in_full and mention.words in matched
            is_joined = is_initials and is_known and not is_matched
        else:
            is_known = person in named_in_full and mention.words not in introduced
            is_joined = is_known and _is_short_first_name(mention, person)
        if is_joined:
            joined.add(mention)
    return joined


def _is_short_first_name(mention: Mention, person: Person) -> bool:
    """Return whether a mention is "Bev" of an unregistered Beverley."""
    if mention.title or len(mention.words) != 1:
        return False
    [word] = mention.words
    if ordinary(word):
        return False  # "Mark seen on arm" is not about Marek
    first_names = [name[0] for name in person.names]
    return any(len(word) < len(name) and word in NICKNAMES.get(name, ()) for name in first_names)


def _lend_label(span: Span, person: Person, label: Callable[[Person], str]) -> Span:
    """Return the span with a person's label, and without what lets anybody read it."""
    return span._replace(
        category=Category.STAFF if person.post and not person.entry else Category.PERSON,
        label=label(person),
        detector=span.detector if span.detector == REGISTERED.name else BY_RESOLVER,
        entry="",
    )


def _doubt_posts(text: str, spans: Iterable[Span]) -> dict[Span, Span]:
    """The names in order, each as it is or without a post that only one loose phrase gives it.

    Neither "Imogen, support worker to visit" nor "Imogen/Clerk" says what Imogen is.
    """
    names = sorted(one for one in spans if one.category in PEOPLE)
    staff = {one for one in names if one.category is Category.STAFF and is_numbered(one)}
    given = Counter(text[one.start : one.end] for one in staff if not _RUNS_ON.match(text, one.end))

    def doubt(one: Span) -> Span:
        if one not in staff or given[text[one.start : one.end]]:
            return one
        if find_role(text[: one.end], *one[:2]) or not find_role(text, *one[:2]):
            return one
        sure = min(one.confidence, _DOUBTED)
        return one._replace(
            category=Category.PERSON, label="Person", reason=Reason.THIRD_PARTY, confidence=sure
        )

    return {one: doubt(one) for one in names}


def _stands(mention: Mention, found: Candidates, home: NameForm | None, here: set[str]) -> bool:
    """Whether a span says what the resolver found already, or the resolver knows no better."""
    span, people = mention.span, found.people
    if span.detector == REGISTERED.name:
        if not people:
            return not (mention.title or mention.joined or is_shared_name(span))
        is_theirs = [one.entry for one in people] == [span.label] and not span.entry
        return is_theirs and mention.is_full and not found.namesake  # see ``person_labels.owned``
    if not is_numbered(span) or mention.joined or people[1:] or any(one.entry for one in people):
        return False
    if not people or found.another or people[0].form not in here:
        return home is not None
    if home == mention.form and not mention.is_full:
        # Labelling cannot join "Nadia" to a name whose halves stand apart: "Rehman, Nadia".
        return not shortens(home, NameForm.from_key(people[0].form))
    return home is not None and (home.key == people[0].form or home == mention.form)


def _is_turned(mention: Mention, found: Candidates) -> bool:
    """Return whether a mention is a stranger's name with its surname first: "RIGGS Chantelle".

    "James Thomas" and "Thomas James" may be two people, so one word must be no first name.
    """
    if len(found.people) != 1 or found.another or found.people[0].entry:
        return False
    written, known = mention.form.words, NameForm.from_key(found.people[0].form).words
    is_turned = written != known and known in {
        (*written[1:], written[0]),
        (written[-1], *written[:-1]),
    }
    return is_turned and not all(map(is_given_name, written))


def _prepare_labels(
    mentions: Sequence[Mention],
    changing: dict[Mention, Candidates],
    register: Register,
    labeller: Labeller,
) -> Callable[[Person], str]:
    """What labels a person. The file's unregistered people are numbered in its order."""

    def describe(person: Person) -> person_labels.Mention:
        return person_labels.Mention(NameForm.from_key(person.form), person.post or "Person")

    @cache
    def label_in_order() -> None:
        labeller.avoid(one.label for one in register.entries)
        labeller.avoid(one.span.label for one in mentions if one.span.detector == BY_HAND)
        met = []
        for one in mentions:
            if one in changing and one.joined:
                met += [describe(who) for who in changing[one].people if not who.entry]
            elif one not in changing and is_numbered(one.span):
                met.append(person_labels.Mention(one.form, without_number(one.span.label)))
        person_labels.label_people(met, labeller)

    def label(person: Person) -> str:
        if person.entry:
            return person.entry
        label_in_order()
        if all(len(name) == 1 for name in person.names):  # it is none of their namesakes
            key = f"?|{person.form}"
            if key not in labeller.assigned:
                labeller.keep(key, labeller.unused(person.post or "Person"))
            return labeller.assigned[key]
        return person_labels.label_people([describe(person)], labeller)[0]

    return cache(label)


def _describe(
    text: str,
    mention: Mention,
    found: Candidates,
    register: Register,
    label: Callable[[Person], str],
) -> Identified:
    span, people = mention.span, list(found.people)
    is_match = span.detector == REGISTERED.name
    span = span._replace(entry="", detector=span.detector if is_match else BY_RESOLVER)
    if _is_family(text, mention, people):
        return span._replace(label=SURNAME), ()
    if is_match and not (people or mention.title or mention.joined):  # known by its surroundings
        return span._replace(label=write_uncertain(())), REGISTERED.find_candidates("", register)
    # Only the register's matcher lets a relative read a name as their own.
    is_unmatched = not is_match and any(one.entry for one in people)
    if not people or found.another or (is_unmatched and not people[1:]):
        stranger = found.namesake or mention
        people.append(describe_stranger(stranger.form, [stranger]))
    labels = tuple(dict.fromkeys(map(label, people)))
    if not labels[1:] and people[0].entry:
        category, name, reason, entry = REGISTERED.describe_people(labels, register)
        return span._replace(category=category, label=name, reason=reason, entry=entry), ()
    span = span._replace(
        category=Category.STAFF if all(p.post for p in people) else Category.PERSON
    )
    if labels[1:]:
        return span._replace(label=write_uncertain(labels)), tuple(sorted(labels))
    return span._replace(label=labels[0]), ()


def _is_family(text: str, mention: Mention, people: Sequence[Person]) -> bool:
    """Whether a surname stands for all who bear it: "the Wardles", "the Wardle family"."""
    start, end = mention.span[:2]
    if mention.words[1:] or mention.title or not people:
        return False
    surnames = {
        name[-1] + plural for p in people for name in p.names if name[1:] for plural in ("", "s")
    }
    is_led = text[max(0, start - 4) : start].lower() == "the "
    return mention.words[0] in surnames and (is_led or bool(_OF_FAMILY.match(text, end)))
