"""An answer belongs to its passage: where it carries to, and where it does not."""

import re
from dataclasses import replace

import pytest

from services.redaction.domain.records import EditionState, ProposalState, Review, RiskAnswer
from services.redaction.handlers.approving import approvals
from services.redaction.handlers.approving.questions import clearance
from services.redaction.handlers.approving.questions.asked_risks import AskedRisk
from services.redaction.handlers.approving.questions.clearance import Answered
from services.redaction.web.desk import Desk
from shared.domain.errors import Conflict
from tests.builders.redaction.room import REGISTER
from tests.builders.redaction.second_reading import send
from tests.builders.redaction.site import APPROVER, Site, reading_site, submitted, submitted_paper
from tests.plain_words import jargon_in, said

MOTHER, FATHER, OTHER = "FAMILY:Mother", "FAMILY:Father", "per-other"
TOLD = "Amelia told a teacher that the house was cold."
KNOWN = "known-to-recipient"


@pytest.fixture
def site(make_database, clock) -> Site:
    """A case with two parents and a second child."""
    made = reading_site(make_database, clock)
    more = [
        {"label": "Father", "kind": "person", "role": "parent", "names": ["Dean"]},
        {"label": "Child B", "kind": "person", "role": "child", "names": ["Noah"]},
    ]
    made.register({**REGISTER, "entries": [*REGISTER["entries"], *more]})
    return made


def list_open(site: Site, document: str, *audiences: str) -> list[AskedRisk]:
    """The questions that a second reader is asked."""
    return [one for one in site.look(document, *audiences).risks if one.open_for]


def give(site: Site, document: str, audience: str, reason: str, person: str = APPROVER) -> int:
    """Answer every question of a document for one recipient."""
    site.clock.forward(1)
    looked = site.look(document, audience)
    given = [Answered(one.risk.id, reason, "She was there") for one in looked.risks]
    return site.do(
        clearance.answer_risks, looked, given, person=person, vault=site.vault, clock=site.clock
    )


def list_rows(site: Site, document: str) -> list[RiskAnswer]:
    """The answers that are stored for a document."""
    with site.units() as uow:
        return uow.find(RiskAnswer, document=document)


def test_an_answer_carries_to_another_document_and_is_stored_there_at_approval(site: Site):
    """It keeps its author and note, is in the certificate's hash, and can be changed."""
    submitted_paper(site, "doc-1", f"Becky came.\n{TOLD}".encode())
    submitted_paper(site, "doc-2", f"Becky attended.\n{TOLD}\nBecky left.".encode())
    give(site, "doc-1", MOTHER, KNOWN, OTHER)
    assert (list_open(site, "doc-2", MOTHER), list_rows(site, "doc-2")) == ([], [])
    page = site.browser(APPROVER).get(f"/documents/doc-2/release?audience={MOTHER}")
    assert "Answered for the same words in Document 1 by a second reader" in said(page)
    assert jargon_in(page) == []
    assert give(site, "doc-2", MOTHER, KNOWN) == 0, "sending it again takes nobody's credit"
    site.approve("doc-2", MOTHER)
    [row] = list_rows(site, "doc-2")
    assert (row.answer, row.answered_by, row.carried_from) == (KNOWN, OTHER, "doc-1")
    assert clearance.open_note(row, site.vault) == "She was there"
    assert site.editions("doc-2")[0].answers == clearance.answers_hash([row])
    assert give(site, "doc-2", MOTHER, "already-public") == 1
    submitted_paper(site, "doc-3", TOLD.encode())
    held = [site.look(f"doc-{n}", MOTHER).risks[0].answers[MOTHER].answer for n in (1, 2, 3)]
    assert held == [KNOWN, "already-public", "already-public"]


def test_repeats_in_a_document_and_its_next_version_are_asked_once(site: Site):
    """The list names the question whose answer the repeat will take."""
    submitted_paper(site, "doc-1", f"{TOLD}\nBecky came.\n{TOLD}".encode())
    looked = site.look("doc-1", MOTHER)
    first, second = looked.risks
    assert (first.same_as, second.same_as) == ("", first.risk.id)
    site.do(
        clearance.answer_risks, looked, [Answered(first.risk.id, KNOWN)], person=APPROVER,
        vault=site.vault, clock=site.clock,
    )  # fmt: skip
    assert site.approve("doc-1", MOTHER)
    second_version = f"Becky left.\n{TOLD}\nAmelia said that it was damp."
    site.accept_paper("doc-1", second_version.encode(), version=2)
    site.decide_all("doc-1")
    assert len(site.look("doc-1", MOTHER).risks) == 2
    assert len(list_open(site, "doc-1", MOTHER)) == 1


def test_no_answer_passes_to_another_recipient_or_to_a_requester(site: Site):
    """A later recipient's answer leaves the first one's alone, and is not ticked for them."""
    for document in ("doc-1", "doc-2"):
        submitted_paper(site, document, f"{TOLD} A journalist rang the school.".encode())
    give(site, "doc-1", MOTHER, KNOWN)
    asked = list_open(site, "doc-2", MOTHER, FATHER, "PUBLIC")
    assert [one.open_for for one in asked] == [("PUBLIC",), (FATHER,)]
    approver, both = site.browser(APPROVER), [MOTHER, FATHER]
    page = approver.get(f"/documents/doc-2/release?audience={MOTHER}&audience={FATHER}")
    assert not re.search(r'type="radio"[^>]* checked', page)
    reasons = {f"reason-{one.risk.id}": "identifies-nobody" for one in asked}
    send(approver, "/documents/doc-2", "approve", audience=both, **reasons)
    stored = {(one.audience, one.answer) for one in list_rows(site, "doc-2")}
    assert stored == {(MOTHER, KNOWN), (FATHER, "identifies-nobody")}
    site.hear("requester.changed", request="ask-1", audience=MOTHER, open=True)
    assert not any(one.answers for one in site.look("doc-1", MOTHER).risks)


@pytest.mark.parametrize(
    ("first", "second"),
    [
        (TOLD, TOLD.replace("cold", "dirty")),
        (TOLD, TOLD.replace("Amelia", "Noah")),
        ("Amelia came in. She said it was cold.", "Noah came in. She said it was cold."),
        ("Aunt Jo came in. She said it was cold.", "Aunt Flo came in. She said it was cold."),
    ],
)
def test_other_words_or_another_speaker_are_asked_again(site: Site, first: str, second: str):
    """Also where only a pronoun says who spoke."""
    submitted_paper(site, "doc-1", first.encode())
    submitted_paper(site, "doc-2", second.encode())
    assert give(site, "doc-1", MOTHER, KNOWN) == 1
    assert len(list_open(site, "doc-2", MOTHER)) == 1


def test_a_changed_decision_in_a_passage_ends_its_own_answer_too(site: Site):
    """An answer of release 0.3.0 has no keys: it stays, and carries nowhere."""
    submitted_paper(site, "doc-1", b"Amelia told a teacher about the big red bus.")
    give(site, "doc-1", MOTHER, KNOWN)
    site.do(approvals.send_back, "doc-1")
    site.add_words("doc-1", "red")
    site.submit("doc-1")
    with pytest.raises(Conflict, match="risks-unanswered"):
        site.approve("doc-1", MOTHER)
    [row] = list_rows(site, "doc-1")
    site.do(lambda uow: uow.save(replace(row, passages=None)))
    assert site.approve("doc-1", MOTHER)
    submitted_paper(site, "doc-2", b"Amelia told a teacher about the big red bus.")
    assert len(list_open(site, "doc-2", MOTHER)) == 1


def test_a_line_of_many_places_is_new_only_for_those_that_nobody_answered(site: Site):
    """Without the new one it needs no answer."""
    youngest, twins = "Amelia is the youngest of four.", "The family next door has twins."
    for number, text in enumerate((youngest, f"{youngest} {twins}", f"{twins}\n{youngest}"), 1):
        submitted(site, f"doc-{number}", text.encode())
    give(site, "doc-1", "PUBLIC", KNOWN)
    [line] = list_open(site, "doc-2", "PUBLIC")
    assert (len(line.risk.places), line.new_places) == (2, line.risk.places[1:])
    give(site, "doc-2", "PUBLIC", KNOWN)
    assert list_open(site, "doc-3", "PUBLIC") == []


def test_nothing_carries_into_own_work_or_out_of_a_withdrawn_document(site: Site):
    """Not even if the list was made before that was so."""
    for number in (1, 2, 3):
        submitted_paper(site, f"doc-{number}", TOLD.encode())
    give(site, "doc-1", MOTHER, KNOWN, OTHER)
    with site.units() as uow:
        uow.save(replace(uow.get(Review, "doc-2"), submitted_by=OTHER))
        uow.commit()
    assert len(list_open(site, "doc-2", MOTHER)) == 1
    looked = site.look("doc-3", MOTHER)
    assert not looked.risks[0].open_for
    site.withdraw("doc-1")
    with pytest.raises(Conflict, match="risks-unanswered"):
        site.do(clearance.require_clear, looked, [MOTHER])


def test_a_carried_reason_for_a_kept_name_lets_the_copy_be_built(site: Site):
    """Whatever checks a copy finds the answer among the document's own."""
    for document in ("doc-1", "doc-2"):
        site.accept(document, b"The school knew Amelia well.")
        kept = [one.id for one in site.proposals(document)]
        site.act(Desk.decide_marks, document, kept, ProposalState.REJECTED)
        site.submit(document)
    assert give(site, "doc-1", "PANEL", "needed-for-learning") == 1
    site.approve("doc-2", "PANEL")
    site.work()
    assert [one.state for one in site.editions("doc-2")] == [EditionState.PROVED]
    assert [one.kind for one in list_rows(site, "doc-2")] == ["registered-kept"]


def test_withholding_that_leaves_a_question_open_is_one_notice(site: Site):
    """The page never says that there is a problem and a success."""
    path = submitted_paper(site, "doc-1", f"{TOLD}\nNoah said that he was hungry.".encode())
    key = site.look("doc-1", MOTHER).risks[0].risk.id
    form = {f"withhold-{key}": MOTHER, f"why-{key}": "disclosure"}
    page = said(send(site.browser(APPROVER), path, "approve", 409, audience=MOTHER, **form))
    assert re.search(r"It is withheld\..* not approved yet", page)
    assert ("There is a problem" in page, "Success" in page) == (False, False)
