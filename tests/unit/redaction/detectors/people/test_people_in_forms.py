"""Forms and tables give one person one label, and give nobody another's post."""

import pytest

from services.redaction.domain.copies.comparison import apply_within
from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.recipients.policy import replacements
from services.redaction.domain.register.entries import Entry, EntryKind, Register
from services.redaction.engine.names.identifying import identify_names, list_named
from shared.domain.copies.audience import Audience
from tests.builders.detectors.detecting import detect
from tests.builders.detectors.written_model import PERSON, find

FATHER = Audience.parse("FAMILY:Father")
REGISTER = Register(
    "",
    (
        Entry(
            "Child A", EntryKind.PERSON, role="child", names=("Erin Wardle",), name_for=(FATHER,)
        ),
        Entry("Mother", EntryKind.PERSON, role="parent", names=("Leanne Corbett",)),
        Entry("Father", EntryKind.PERSON, role="parent", names=("Brian Wardle",)),
        Entry("Grandmother", EntryKind.PERSON, role="relative", names=("Jean Corbett",)),
    ),
)


def write_copies(*texts, reader="REVIEWER"):
    """Return a reader's copies of the files of one case. Resolving them again changes nothing."""
    found = [detect(text, REGISTER) for text in texts]
    people = set()
    for text, spans in zip(texts, found, strict=True):
        people.update(person for person, _starts in list_named(text, spans))
    labeller = Labeller()

    def identify(text, spans):
        named = identify_names(text, spans, REGISTER, sorted(people), labeller)
        return [named[span][0] if span in named else span for span in spans]

    copies = []
    for text, spans in zip(texts, found, strict=True):
        identified = identify(text, spans)
        assert identify(text, identified) == identified
        written = replacements(text, identified, Audience.parse(reader), REGISTER, labeller)
        copies.append(apply_within(text, written, 0, len(text)))
    return copies


def assert_copy(marked):
    """Check a text in which each name is written as {words=label}."""
    source = expected = ""
    for piece in marked.split("}"):
        plain, _, name = piece.partition("{")
        words, _, label = name.partition("=")
        source += plain + words
        expected += plain + (f"[{label}]" if name else "")
    assert write_copies(source) == [expected]


@pytest.mark.parametrize(
    "form",
    [
        "Name\t{Erin Wardle=Child A}\nAlso known as\t{Erin Holt=Child A}\n{Erin=Child A} was out.",
        "Child's name: {Erin Wardle=Child A}\nGender: Female\nAKA: {Erin Corbett=Child A}",
        "Surname\t{Wardle=Child A}\tFirst name(s)\t{Erin=Child A}\nGender\tFemale",
        "Forenames: {Erin Marie=Child A or Person 1?}\nFamily name: {Wardle=Child A or Person 1?}",
        "First name: {Erin=Child A}  Surname: {Wardle=Child A}",
        "Forename: {Keith=Person 1} Surname: {Platt=Person 1} Gender: Male",
        "Name: {Keith Platt=Person 1} Also known as: {Keith Reeve=Person 1}",
        "Pupil: {Erin Wardle=Child A}\nPrevious / other names: {Erin Holt=Child A}",
        "{Erin Wardle=Child A} (also known as {Erin Holt=Child A}) came. {Erin=Child A} left.",
        (
            "First name\t{Erin=Child A}\nMiddle name\t\nLast name\t{Wardle=Child A}\n"
            "Previous surname\t{Corbett=Child A}"
        ),
        "Name\t{Erin Holt=Child A}\nPrevious names\t{Erin Wardle=Child A}",
        "Name: {Erin Wardle=Child A}\nPreferred name: {Tilly=Child A}\n\n{Tilly=Child A} was out.",
        "Name\t{Joanne Platt=Person 1}\nAlias\t{Donna Reeve=Person 1}\n{Donna=Person 1} left.",
        (
            "Name\tGender\tAlso known as\n{Erin Wardle=Child A}\tFemale\t{Erin Holt=Child A}\n"
            "{Keith Platt=Person 1}\tMale\t{Keith Reeve=Person 1}"
        ),
    ],
)
def test_neighbouring_name_fields_are_one_person(form):
    """They may stand down the page, along a line or under headings."""
    assert_copy(form)


@pytest.mark.parametrize(
    "between",
    [
        "\nAlleged perpetrator\nAlso known as\t",
        "\nName\t\nAlso known as\t",
        "\nMother's maiden name\t",
        "\nNext of kin\tNot known\nAlso known as\t",
        "\nAlso known as\tNone, but lives with ",
        "\nName\t",
        "\nMother\nAlso known as\t",
    ],
)
def test_a_heading_a_repeated_field_or_another_owner_starts_another_person(between):
    """A label too many is better than the child's label on somebody else."""
    assert_copy(f"Name\t{{Erin Wardle=Child A}}{between}{{Donna Reeve=Person 1}}")


def test_two_forms_side_by_side_do_not_make_one_person_of_their_halves():
    """Read along the lines, the second surname stands next to the first forename."""
    [copy] = write_copies("Surname\tHolt\tSurname\tWardle\nForename\tErin\tForename\tKeith")
    assert "[Child A]" not in copy.splitlines()[0]


def test_two_registered_people_are_never_made_one():
    """The register outranks a form that was filled in wrongly."""
    assert_copy("Name\t{Erin Wardle=Child A}\nAlso known as\t{Leanne Corbett=Mother}")


def test_another_name_holds_in_the_other_files_of_the_case():
    """The file that comes first has only the other names."""
    form = "Name\tErin Wardle\nAKA\tErin Holt\nName\tJoanne Platt\nAKA\tDonna Reeve"
    note, form = write_copies("Erin Holt met Donna Reeve.\n\nErin was well.", form)
    assert note == "[Child A] met [Person 1 or Person 2?].\n\n[Child A] was well."
    assert form.endswith("[Person 1]\nAKA\t[Person 1]")


def test_a_relative_reads_no_name_that_only_a_form_gives_to_the_child():
    """A new surname can say where she lives. Nor is it the mother's own to read."""
    form = "Name\tErin Wardle\nAlso known as\tErin Holt\nPrevious surname\tCorbett"
    note = "Erin Holt came in. Holt is on her coat."
    assert write_copies(form, note, reader="FAMILY:Father")[0] == (
        "Name\tErin Wardle\nAlso known as\t[Child A]\nPrevious surname\t[Child A]"
    )
    for reader in ("FAMILY:Father", "FAMILY:Mother"):
        copies = " ".join(write_copies(form, note, reader=reader))
        assert "Holt" not in copies
        assert "Corbett" not in copies


@pytest.mark.parametrize(
    "address",
    ['"{}" <n@example.org>', "{} <nadia.rehman@example.org>", '"{} (CSC)" <n@example.org>'],
)
def test_a_name_that_a_mail_writes_surname_first_is_one_person(address):
    """Her first name alone is she too."""
    [copy] = write_copies(f"To: {address.format('Rehman, Nadia')}\nHi Nadia,\nPlease ring me.")
    assert copy.count("[Person 1]") == 2
    assert "Person 2" not in copy


def test_a_short_first_name_is_the_one_person_of_the_file_who_has_it():
    """Unless the file says that she is somebody's kin."""
    assert_copy("{Beverley Rushworth=Person 1} rang. {Bev=Person 1} saw the bruise.")
    assert_copy("{Elizabeth Reeve=Person 1} rang. Her cousin {Liz=Person 2} saw the bruise.")


@pytest.mark.parametrize(
    "text",
    [
        "Action\tWho\nGive the list to {Alan Crowther=Person 1}\tClerk",
        "Action\tWho\nCirculate minutes\t{Alan Crowther=Person 1}",
        "From | To\nClerk | {Alan Crowther=Person 1}",
        "Give the list to {Alan Crowther=Person 1}\nClerk",
        "Governors\n{Alan Crowther=Person 1}\nClerk\n{Donna Reeve=Person 2}",
        "{Tom Ackroyd=Person 1} ({TA=Person 1}) came.",
        "Child\tSeen for\tRole\n{Alan Crowther=Person 1}\tReading\tTeacher",
        "Name\tRole\tReports to\n{Alan Crowther=Clerk 1}\tClerk\t{Donna Reeve=Person 1}",
        "Role\tAgency\tName\nHealth Visitor (0-19)\tNHS\t{Alan Crowther=Health Visitor 1}",
        "Name\t{Alan Crowther=Midwife 1}\tJob title\tCommunity midwife\nAgency\tNHS",
        "Name\tRole\n{Alan Crowther=Person 1}\tUncle (teacher)",
        "Thanks\n{Alan Crowther=Health Visitor 1}\nHealth Visitor",
        "Event\tRecorded by\nSpoke to {Donna Reeve=Person 1}\t{Alan Crowther=Professional 1}",
    ],
)
def test_a_post_comes_from_the_same_phrase_or_from_under_its_heading(text):
    """It never comes from another cell, or from initials."""
    assert_copy(text)


def test_one_persons_initials_are_not_anothers_post():
    """The letters stand where a post often does."""
    [copy] = write_copies("Present: Tom Ackroyd\n\nThe visit was made by Donna Reeve (TA).")
    assert "Teaching Assistant" not in copy


def test_a_column_of_initials_says_whose_they_are():
    """Elsewhere these letters are a health visitor."""
    assert_copy(
        "Name\tInitials\tRole\n"
        "{Helen Varley=Safeguarding Lead 1}\t{HV=Safeguarding Lead 1}\tSafeguarding lead\n"
        "{HV=Safeguarding Lead 1} reported that he reads well."
    )
    assert_copy(
        "Name\tInitials\tAgency\n{Olu Taiwo=Person 1}\t{OT=Person 1}\tNHS\n"
        "{OT=Person 1} will weigh him."
    )
    assert_copy("HV reported that he reads well.")


def test_a_registered_persons_initials_have_her_label_in_every_sentence():
    """The register's matcher takes them only in some."""
    assert_copy(
        "Name\tInitials\n{Jean Corbett=Grandmother}\t{JC=Grandmother}\n"
        "The school is aware that {JC=Grandmother} is having treatment."
    )


@pytest.mark.parametrize("before", ["", "{Leanne Corbett=Mother} was at home.\n\n"])
def test_a_title_and_surname_that_fit_two_people_are_a_question(before):
    """Whoever was named last may be speaking of the other."""
    assert_copy(
        f"{before}{{Jean Corbett=Grandmother}} called in. "
        "She thinks that {Ms Corbett=Grandmother or Mother?} drinks."
    )


def test_a_law_keeps_its_name_with_a_curly_apostrophe():
    """The model reads the text as it was typed."""
    assert not find("She agreed to a Clare\u2019s Law disclosure.", clare=PERSON)[0]


def test_people_side_by_side_are_one_to_a_column():
    """A row of surnames holds no first name."""
    assert_copy(
        "\tParent 1\tParent 2\nForename\t{Ioana=Person 1}\t{Radek=Person 2}\n"
        "Sex\tFemale\tMale\nSurname\t{Marin=Person 1}\t{Novotny=Person 2}\n"
        "{Novotny=Person 2} was arrested and {Marin=Person 1} went to hospital."
    )


def test_a_whole_alias_outside_its_field_may_be_whoever_really_bears_it():
    """He may have borrowed it."""
    assert_copy(
        "Name\t{Brian Wardle=Father}\nAlias\t{Connor Walsh=Father}\n\n"
        "{Connor Walsh=Father or Person 1?} was in prison at the time."
    )


def test_an_everyday_word_is_no_short_form_of_somebodys_name():
    """It is hidden, but says nothing of him."""
    [copy] = write_copies("Marek Horvath came in. Mark said that it hurt.")

    assert copy == "[Person 1] came in. [Person 2] said that it hurt."


def test_a_forms_word_for_a_name_is_nobody():
    """Whatever the name model says."""
    proposed, _ = find("Surname\tKaur\tSurname\tMbatha", surname=PERSON, mbatha=PERSON)

    assert "Surname" not in proposed
    assert "Mbatha" in proposed
