"""A copy that release 0.7.0 approved stays open when today's search would only label it anew."""

from functools import partial

import pytest

from services.redaction.detectors.base import detect
from services.redaction.detectors.people import mentions
from services.redaction.domain.records import EditionState, ProposalState
from services.redaction.domain.spans import Category, Reason, Span
from services.redaction.handlers.documents.case_files import list_documents
from services.redaction.handlers.reading import readings, rereading
from services.redaction.handlers.reading.register import registers
from services.redaction.handlers.rules.names import namesakes
from tests.builders.redaction.room import CASE, Room

pytestmark = pytest.mark.rules_alone

PERSON, STAFF = Category.PERSON, Category.STAFF
ENTRIES = [
    {"label": label, "kind": "person", "role": role, "names": [name]}
    for label, role, name in [
        ("Child A", "child", "Imogen Rudkin"),
        ("Father", "parent", "Colin Rudkin"),
        ("Chair", "professional", "Philippa Oakshott"),
        ("Officer 1", "professional", "Tunde Amadi"),
    ]
]
AUNT = {"label": "Aunt", "kind": "person", "names": ["Zofia Quennell"]}


def guess(words, category, label):
    """What a rule of 0.7.0 made of some words."""
    return words, category, label, "proper-names", 0.9, ""


def match(words, label, entry=""):
    """What the register's matcher of 0.7.0 made of some words."""
    return words, PERSON, label, "register", 0.93, entry


# Each is a text with what the detectors of 0.7.0 answer for it.
HARMLESS = {
    "title": (
        "Then Nurse Philippa Oakshott rang.",
        guess("Nurse Philippa Oakshott", STAFF, "Nurse"),
    ),
    "rank": (
        "Then Detective Sergeant Amadi rang.",
        guess("Detective Sergeant Amadi", STAFF, "Police Officer"),
    ),
    "doctor": ("Then Doctor Oakshott rang.", guess("Doctor Oakshott", PERSON, "Person")),
    "doubted title": ("Then DCI AMADI rang.", guess("DCI AMADI", STAFF, "Police Officer")),
    "line number": (
        "3   It was me and my mate Dacre\n4   Tolhurst. He came at nine.",
        guess("Dacre", PERSON, "Person"),
        guess("Tolhurst", PERSON, "Name"),
    ),
    "line numbers of a transcript": (
        "2   Q: Who?\n3   A: I was with Aaliyah\n4   Rahman and rang 07700\n5   900654 twice.",
        guess("Aaliyah", PERSON, "Person"),
        guess("Rahman", PERSON, "Person"),
        guess("07700", Category.PHONE, "telephone number"),
        guess("900654", Category.PHONE, "telephone number"),
    ),
    "line number inside an old mark": (
        "2   Q: Who?\n3   A: I saw Mr\n4   Tolhurst and rang 07700\n5   900654.\n6   Q: Why?",
        guess("Mr\n4   Tolhurst", PERSON, "Person"),
        guess("07700\n5   900654.\n6", Category.PHONE, "telephone number"),
    ),
    "password": ("She changed the password to Bluebell.", guess("Bluebell", PERSON, "Person")),
    "letter of a heading": (
        "Contact No,Score\n07700 900654,12",
        guess("o,", Category.PHONE, "telephone number"),
        guess("07700 900654", Category.PHONE, "telephone number"),
    ),
    "line number among namesakes": (
        "3   It was me and my mate Dacre\n4   Tolhurst. Owen Doyle and Sean Doyle met Mr Doyle. DACRE left.",
        guess("Dacre", PERSON, "Person"),
        guess("Tolhurst", PERSON, "Name"),
        guess("Owen Doyle", PERSON, "Person"),
        guess("Sean Doyle", PERSON, "Person"),
        guess("Mr Doyle", PERSON, "Person"),
        guess("DACRE", PERSON, "Person"),
    ),
    "line number in a registered name": (
        "9   Then I rang my brother Colin\n10  Rudkin and he came.",
        match("Colin", "Father", "Father"),
        match("Rudkin", "Family member"),
    ),
    "letter": (
        "She has hepatitis C. Brenda Tattersall was told.",
        guess("C. Brenda Tattersall", PERSON, "Person"),
    ),
    "letter before a registered name": (
        "He lacks vitamin D. Colin Rudkin will buy it.",
        match("D. Colin Rudkin", "Father", "Father"),
    ),
    "letters before a shared surname": ("R V RUDKIN", match("R V RUDKIN", "Family member")),
    "verb": (
        "Represents Tarnby Parish Council on the panel",
        guess("Represents Tarnby Parish Council", Category.ORGANISATION, "Organisation"),
    ),
    "kind of number": (
        "Pupil number 4471234. It was unit 44712.",
        guess("4471234", Category.EDUCATION_NUMBER, "ULN"),
        guess("44712", Category.HEALTH_NUMBER, "hospital number"),
    ),
    "number that runs into a birth": (
        "UPN H801200001001 DOB 09/04/2018",
        guess("H801200001001 DOB 09", Category.STATE_NUMBER, "driving licence number"),
        guess("04/2018", Category.DATE_OF_BIRTH, "date of birth"),
    ),
    "old date": (
        "Seen on 03/02/2026. MALE AT ADDRESS - DEAN HARGREAVES 04/02/1991",
        guess("03/02/2026", Category.DATE, "date"),
        guess("DEAN HARGREAVES", PERSON, "Person"),
        guess("04/02/1991", Category.DATE_OF_BIRTH, "date of birth"),
    ),
    "date of a birth's paperwork": (
        "Birth registered 19/09/2025.",
        guess("19/09/2025", Category.DATE_OF_BIRTH, "date (it may be a birth)"),
    ),
    "date after case": (
        "The case 12/03/2026 was closed.",
        guess("12/03/2026", Category.CASE_NUMBER, "case number"),
    ),
    "verb in capitals": (
        "INSP AMADI AUTHORISES PPO",
        guess("INSP AMADI AUTHORISES PPO", STAFF, "Police Officer"),
    ),
    "class": ("He moved to Kestrel Class today.", guess("Kestrel Class", PERSON, "Person")),
}
LEAKING = {
    "telephone number": (
        "The aunt left her number as 077009 00 2 66 today.",
        guess("as 077009", Category.STATE_NUMBER, "reference"),
    ),
    "class": ("Student report (Year 4, Kestrel class)",),
    "broken name": ("Mrs Winter-\nbottom heard it.", guess("Mrs Winter", PERSON, "Person")),
}


def settle(room: Room) -> None:
    """Do the workers' part, in which names are resolved again too."""
    room.work()
    room.do(namesakes.follow_namesakes, CASE, room.do(list_documents, CASE), vault=room.vault)


def approve_as_before(room: Room, monkeypatch, text, *marks, entries=ENTRIES) -> None:
    """Approve a copy that has these marks, and go on with today's detectors."""
    stores = {"units": room.units, "vault": room.vault}
    room.register({"entries": entries})
    settle(room)
    spans = []
    for words, category, label, *found_by in marks:
        start = text.index(words)
        spans.append(Span(start, start + len(words), category, label, Reason.DIRECT_ID, *found_by))
    room.consumers["document.accepted"] = partial(
        readings.on_document_accepted, read=room.read, detect=lambda *_: spans, **stores
    )
    with monkeypatch.context() as earlier:
        earlier.setattr(mentions, "_is_cut_by_line_number", lambda *_: False)
        room.accept("doc-1", text.encode())
        settle(room)
        room.through("doc-1")
    assert room.editions("doc-1", EditionState.PROVED)
    room.consumers["register.changed"] = partial(
        registers.on_register_changed,
        documents=partial(rereading.read_again, detect=detect, **stores),
        texts=room.consumers["register.changed"].keywords["texts"],
    )


def list_marks(room: Room):
    """The place, label and state of each mark."""
    return [(mark.start, mark.end, mark.label, mark.state) for mark in room.proposals("doc-1")]


@pytest.mark.parametrize("kind", HARMLESS)
def test_another_label_for_hidden_words_closes_nothing_and_asks_nothing(room, monkeypatch, kind):
    """That holds for the save after the first one too."""
    approve_as_before(room, monkeypatch, *HARMLESS[kind])
    marks, state = list_marks(room), room.review("doc-1").state

    for entries in ([*ENTRIES, AUNT], ENTRIES):
        room.register({"entries": entries})
        settle(room)

        assert (room.sent("edition.withdrawn"), list_marks(room)) == ([], marks)
        assert room.review("doc-1").state is state


def test_a_word_that_was_accepted_as_a_registered_name_closes_nothing(room, monkeypatch):
    """Today's search only asks again what the officer has answered."""
    entries = [*ENTRIES, {"label": "Lodger", "kind": "person", "names": ["Mark Holroyd"]}]
    mark = match("MARK", "Lodger", "Lodger")
    approve_as_before(room, monkeypatch, "RED MARK SEEN ON CHILD", mark, entries=entries)
    marks = list_marks(room)

    room.register({"entries": [*entries, AUNT]})
    settle(room)

    assert (room.sent("edition.withdrawn"), list_marks(room)) == ([], marks)


@pytest.mark.parametrize("kind", LEAKING)
def test_words_that_an_old_copy_shows_are_asked_about(room, monkeypatch, kind):
    """Also where an old mark hides a part of them."""
    approve_as_before(room, monkeypatch, *LEAKING[kind])

    room.register({"entries": [*ENTRIES, AUNT]})
    settle(room)

    assert ProposalState.OPEN in room.states("doc-1")


def test_a_stranger_who_is_registered_later_gets_her_own_label(room, monkeypatch):
    """The search sees the change even if the register was saved again before it began."""
    others = [entry for entry in ENTRIES if entry["label"] != "Chair"]
    approve_as_before(room, monkeypatch, *HARMLESS["title"], entries=others)

    room.register({"entries": ENTRIES})
    room.register({"entries": [*ENTRIES, AUNT]})
    settle(room)

    assert [mark.label for mark in room.proposals("doc-1")] == ["Chair"]
    assert not room.editions("doc-1", EditionState.PROVED)


@pytest.mark.parametrize(
    "mark",
    [
        match("Nurse Colin Rudkin", "Child A", "Child A"),
        guess("Nurse Colin Rudkin", STAFF, "Nurse"),
    ],
)
def test_a_label_that_makes_the_father_somebody_else_does_not_stay(room, monkeypatch, mark):
    """It names another member of the family, or calls him a professional."""
    approve_as_before(room, monkeypatch, "Then Nurse Colin Rudkin rang.", mark)

    room.register({"entries": [*ENTRIES, AUNT]})
    settle(room)

    assert any("Father" in mark.label for mark in room.proposals("doc-1"))


def test_a_namesake_in_a_later_document_asks_nothing_about_a_line_number(room, monkeypatch):
    """All the names of the old file are resolved again, and not only the namesake's."""
    approve_as_before(
        room,
        monkeypatch,
        "3   It was me and my mate Dacre\n4   Tolhurst. We saw Colin at nine.",
        guess("Dacre", PERSON, "Person"),
        guess("Tolhurst", PERSON, "Name"),
        match("Colin", "Father", "Father"),
    )
    room.consumers["document.accepted"] = partial(
        room.consumers["document.accepted"], detect=detect
    )

    room.accept("doc-2", b"Then Colin Stroud rang.")
    settle(room)

    assert room.states("doc-1")[:2] == [ProposalState.ACCEPTED] * 2
