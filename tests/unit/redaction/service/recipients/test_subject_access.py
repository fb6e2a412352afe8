"""A subject access requester's copy: what is hers stays readable, and the rest is asked about."""

import re

import pytest

from services.redaction.domain.recipients.policy import POLICY_VERSION
from services.redaction.domain.records import EditionState
from services.redaction.domain.withholding.withheld import Passage
from services.redaction.handlers.approving import approvals
from services.redaction.handlers.documents.second_reading.decision_hashes import is_as_approved
from shared.domain.copies.audience import Audience
from shared.domain.errors import Conflict
from tests.builders.redaction.site import (
    APPROVER,
    OFFICER,
    Site,
    ask,
    make_site,
    submitted,
    submitted_paper,
)
from tests.builders.redaction.subject_access import (
    HER,
    HERS,
    HIS,
    PATH,
    RECORD,
    get_copy,
    make_register,
    read_copy,
    set_request,
)


@pytest.fixture
def site(make_database, clock) -> Site:
    """The service with its real readers, detectors and verifier, and the mother's open request."""
    made = make_site(make_database, clock, really_prove=True)
    made.open_case(make_register())
    set_request(made, is_open=True)
    return made


def list_asked(site: Site, text: str, kind: str, audience: str = HER) -> list[str]:
    """The words that are asked about under one kind of question."""
    read = text.replace("\n\n", "\n")
    risks = [one.risk for one in site.look("doc-1", audience).risks if one.risk.kind == kind]
    return [read[start:end] for one in risks for start, end in one.places]


def preview(site: Site, text: str) -> str:
    """The text as the second reader's page shows it for her."""
    site.accept("doc-1", text.encode())
    page = site.browser(APPROVER).get(f"{PATH}/approval?recipient={HER}&view=sides")
    rows = re.findall(r'<div class="approval-row is-[^>]*>(.*?)</div>', page, re.DOTALL)
    return " ".join(
        re.sub(r"<[^>]+>", "", row.rpartition("<p")[2].partition(">")[2]) for row in rows
    )


@pytest.mark.usefixtures("without_ocr")
def test_she_reads_her_own_dates_age_and_professionals_and_nobody_elses(site: Site):
    """The real verifier proves the copy; the father's own copy is a relative's as ever."""
    site.store_as_older_case()
    site.accept("doc-1", RECORD.encode())
    site.through("doc-1", HER, "FAMILY:Father A")
    read = read_copy(site)
    assert HERS in read
    assert re.findall(r"Tilly|aged 6|4 May|Liam|41|Brannigan|9 March", read) == []
    assert (
        re.findall("3 April|Hartigan|Oyelaran|Brannigan", read_copy(site, "FAMILY:Father A")) == []
    )


@pytest.mark.usefixtures("without_ocr")
def test_what_was_taken_out_by_hand_or_spells_a_birth_date_stays_out(site: Site):
    """A professional who was only taken out everywhere is named, and the copy is proved."""
    text = f"{HERS} The next visit was on 5 April 2019, written 05/04/2019."
    site.accept("doc-1", text.encode())
    site.add_words("doc-1", "17 April 2026")
    doctor = next(p for p in site.proposals("doc-1") if "Hartigan" in text[p.start : p.end])
    change = {"op": "decide", "marks": {doctor.id: "open"}, "state": "accepted", "everywhere": True}
    ask(
        site, OFFICER, "POST", f"{PATH}/changes", 200, {"changes": [{"key": "all-12345", **change}]}
    )
    site.through("doc-1", HER)
    read = read_copy(site)
    assert ("Hartigan" in read, "17 April" in read, "05/04" in read) == (True, False, False)


@pytest.mark.parametrize(
    ("text", "shown"),
    [
        ("Rebecca Ashworth is 34 years old.", True),
        ("Name: Rebecca Ashworth\n\nDOB: 23/11/1991\n\nAge: 34 years", True),
        ("Rebecca Ashworth came. She is 34 years old.", True),
        ("Rebecca Ashworth came with her sister. She is 34 years old.", False),
        ("Rebecca Ashworth was followed by a 34-year-old.", False),
        ("Liam Quarrie, partner of Rebecca Ashworth, aged 34, came.", False),
        ("Name: Liam Quarrie\n\nNext of kin: Rebecca Ashworth\n\nAge: 34 years", False),
    ],
)
def test_an_age_is_hers_only_where_it_can_be_nobody_elses(site: Site, text, shown):
    """In doubt it stays a band, in a case whose relatives read bands."""
    site.store_as_older_case()
    read = preview(site, text)
    assert ("34" in read, "25 to 39" in read) == (shown, not shown)


@pytest.mark.parametrize(
    "words",
    [
        "and Zed Quorn (DOB 12/07/2021)",
        "and Zed Quorn, born on 12 July 2021",
        "and Tilly, 04.05.19",
    ],
)
def test_a_birth_date_in_her_own_sentence_stays_out(site: Site, words: str):
    """Whether or not it is on the register."""
    read = preview(site, f"Seen on 3 April 2026: Rebecca Ashworth {words}.")
    assert re.findall(r"\d+", read) == ["3", "2026", *re.findall(r"Person (\d)", read)]


def test_a_foster_carer_is_not_named(site: Site):
    """Her name would say where the child is."""
    read = preview(site, "Rebecca Ashworth met the foster carer Edith Crabtree on 3 April 2026.")
    assert ("Crabtree" in read, "3 April 2026" in read) == (False, True)


@pytest.mark.parametrize(
    ("text", "another", "both"),
    [
        (RECORD, re.split(r"(?<=\.) ", HIS), []),
        ("Rebecca Ashworth came. She was well. Blood was taken.", [], []),
        ("Liam Quarrie\n\nDiagnosis: psychosis", ["Liam Quarrie", "Diagnosis: psychosis"], []),
        ("Father A takes methadone.", ["Father A takes methadone."], []),
        ("Liam Quarrie came. Mother has cancer.", ["Liam Quarrie came.", "Mother has cancer."], []),
        ("Rebecca Ashworth came. Her partner has HIV.", [], ["Her partner has HIV."]),
        ("Liam Quarrie hid it from Rebecca Ashworth.", [], ["Liam Quarrie hid it from Rebecca Ashworth."]),
        ("Liam Quarrie left.\n\nRebecca Ashworth came. He has HIV.", ["Liam Quarrie left."], ["He has HIV."]),
    ],
)  # fmt: skip
def test_a_papers_sentences_about_other_people_are_questions(site: Site, text, another, both):
    """So are those that may be about her and another adult, and a pronoun after another's name."""
    submitted_paper(site, "doc-1", text.encode())
    assert list_asked(site, text, "about-another") == another
    assert list_asked(site, text, "about-both") == both
    assert list_asked(site, text, "about-another", "FAMILY:Father A") == []


def test_approval_waits_for_those_answers_and_for_each_professional(site: Site):
    """The father's psychiatrist stays a label, so he is no question."""
    submitted_paper(site, "doc-1", RECORD.encode())
    named = list_asked(site, RECORD, "professional-named")
    assert [one.split()[-1] for one in named] == ["Hartigan", "Oyelaran"]
    with pytest.raises(Conflict, match="risks-unanswered"):
        site.approve("doc-1", HER)


def answer_on_page(site: Site, status: int = 303, **by_kind: str) -> str:
    """Approve a paper for her, with answers for all questions of a kind, or for one by id."""
    site.see_pages("doc-1")
    approver = site.browser(APPROVER)
    page = approver.post(PATH, f"{PATH}/approval", 200, audience=HER)
    form = {
        "seen": re.findall(r'name="seen" value="(\w+)"', page)[0],
        "asked": re.findall(r'name="asked" value="([\w-]+)"', page),
    }
    for key, answer in by_kind.items():
        [name] = set(re.findall(rf'name="(reason-(?:all-)?{key.replace("_", "-")}[\w-]*)"', page))
        form[name] = answer
    return approver.post(PATH, f"{PATH}/approve", status, audience=HER, **form)


@pytest.mark.usefixtures("without_ocr")
def test_all_of_them_are_withheld_from_her_at_once(site: Site):
    """Neighbouring sentences become one passage of third-party information."""
    submitted_paper(site, "doc-1", RECORD.encode())
    answer_on_page(site, about_another="withhold", professional_named="reasonable-to-disclose")
    site.work()
    read = read_copy(site)
    assert HERS in read
    assert ("HIV" in read, "He saw" in read, read.count("[Withheld]")) == (False, False, 1)
    with site.units() as uow:
        assert [(p.reason, p.audiences) for p in uow.find(Passage)] == [("third-party", (HER,))]


@pytest.mark.usefixtures("without_ocr")
def test_an_answer_of_its_own_comes_before_the_answer_for_all(site: Site):
    """Without either, nothing is approved."""
    submitted_paper(site, "doc-1", HIS.replace(". He", ".\n\nHe").encode())
    assert "Choose a reason" in answer_on_page(site, 422)
    _, second = (one.risk.id for one in site.look("doc-1", HER).risks)
    answer_on_page(site, about_another="withhold", **{second: "known-to-recipient"})
    site.work()
    assert "[Withheld] He saw [Psychiatrist A]" in read_copy(site)


def test_all_of_them_are_disclosed_with_one_reason(site: Site):
    """More than a page lists; each sentence has the reason on the record."""
    submitted_paper(site, "doc-1", ("Liam Quarrie came." + "\n\nHe left." * 120).encode())
    answer_on_page(site, about_another="consent-given")
    risks = site.look("doc-1", HER).risks
    assert [one.answers[HER].answer for one in risks] == ["consent-given"] * 121


@pytest.mark.usefixtures("without_ocr")
def test_a_relatives_copy_is_replaced_by_hers_which_outlasts_the_request(site: Site):
    """Neither a request nor its closing makes a copy stale, or changes it unasked."""

    def is_current() -> bool:
        with site.units() as uow:
            return is_as_approved(get_copy(site), uow)

    def approve_again() -> str:
        site.answer("doc-1", HER)
        site.approve("doc-1", HER)
        site.work()
        return read_copy(site)

    set_request(site, is_open=False)
    site.accept("doc-1", HERS.encode())
    site.through("doc-1", HER)
    set_request(site, is_open=True)
    site.register(make_register(Hugo="doctor"))
    site.work()
    assert ("Hartigan" in read_copy(site), is_current()) == (False, True)
    assert HERS in approve_again()
    hers = get_copy(site).id
    set_request(site, is_open=False)
    site.register(make_register())
    site.work()
    assert is_current()
    assert HERS in approve_again()
    assert get_copy(site).id == hers


@pytest.mark.usefixtures("without_ocr")
def test_her_copy_goes_when_a_named_professional_turns_out_to_be_none(site: Site):
    """A relative's copy would have the same label as before."""
    site.accept("doc-1", HERS.encode())
    site.through("doc-1", HER)
    site.register(make_register(Priyanka="carer"))
    site.work()
    assert not site.editions("doc-1", EditionState.PROVED)


def test_a_request_that_arrives_during_an_approval_stops_it(site: Site):
    """The second reader was asked a relative's questions."""
    set_request(site, is_open=False)
    submitted(site, "doc-1", HIS.encode())
    looked = site.look("doc-1", HER)
    set_request(site, is_open=True)
    with pytest.raises(Conflict, match="review-changed"):
        site.do(
            approvals.approve, "doc-1", [Audience.parse(HER)], clearance=looked,
            policy_version=POLICY_VERSION, person=APPROVER, vault=site.vault, clock=site.clock,
        )  # fmt: skip
