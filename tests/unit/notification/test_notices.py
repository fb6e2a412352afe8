"""Notices to national bodies, from intake through a real SMTP server and back."""

from dataclasses import replace
from functools import partial
from hashlib import sha256

import pytest

from services.intake.domain.deadlines.facts import ClockFact, FactKind
from services.intake.domain.dispatch import NOTICES
from services.intake.domain.documents.uploads import Upload
from services.intake.handlers.case_records import Recording
from services.intake.handlers.documents import uploads
from services.intake.review.handlers.correspondence.dispatch import Body, call_off
from services.notification.handlers import notices
from services.notification.handlers.telling import tell
from shared.adapters.mail.folder import FolderMail
from shared.domain.document_names import RAPID_REVIEW
from shared.domain.errors import Conflict, Invalid
from shared.ports.panel import Mailboxes
from shared.runtime.compose import open_mailboxes
from shared.settings import load_settings
from tests.builders.intake.case_start import Manager, boxes, summary
from tests.builders.intake.reviews import REVIEWER, Review
from tests.builders.intake.room import LA, MANAGER
from tests.builders.notification.mailbox import attachments, parsed, smtp
from tests.builders.notification.notices import EVERY, Posting, notices_in, subjects_for_manager
from tests.builders.notification.room import THREE, send
from tests.builders.storage.searches import begin_search, end_search, storage
from tests.plain_words import jargon_in, said
from tests.simulators.smtp import relay, write_certificate

__all__ = ["storage"]

REPORT = b"%PDF the report\r\n\x00\xff" * 500


@pytest.fixture
def review(tmp_path):
    """A commissioned review."""
    made = Review(tmp_path / "intake")
    yield made
    made.close()


@pytest.fixture
def trusted(tmp_path):
    """The mail server's certificate."""
    return write_certificate(tmp_path / "relay.pem")


@pytest.fixture
def server(trusted):
    """A mail server that offers STARTTLS."""
    with relay(certificate=trusted) as running:
        yield running


@pytest.fixture
def posting(review, make_database, server, trusted):
    """Makes both services, with these mailboxes."""
    return partial(Posting, review, make_database, lambda clock: smtp(server, clock, trusted))


def document_of(review: Review) -> str:
    """An accepted document of the partnership's."""
    new = uploads.NewUpload("", "report.docx", 4, "key-1")
    with review.unit() as uow:
        made = uploads.start_own_upload(
            review.case, new, RAPID_REVIEW, person=MANAGER, **review.ports(uow)
        )
    review.append(made.id, 0, b"text")
    review.finish(made.id)
    review.check(made.id)
    return review.get(Upload, made.id).document


def facts(review: Review) -> list[ClockFact]:
    """The facts that say that all have gone."""
    return [one for one in review.find(ClockFact) if one.kind is FactKind.COPIES_SENT]


def test_each_body_gets_the_proved_bytes_once_and_the_last_records_the_fact(posting, server):
    """One refusing body holds the fact back; the reviewer's name rests only sealed."""
    at = posting()
    review = at.review
    edition = at.prove(document_of(review), REPORT)
    server.answers["ofsted.example"] = "451 4.3.0 later"
    send(review, edition, reviewer="Ada\r\nBcc: Quill", planned_on="2027-03-02", outcome="report")
    at.passes(1)
    assert at.states() == [("panel", "sent"), ("dfe", "sent"), ("ofsted", "waiting")]
    assert not facts(review)
    server.answers.clear()
    at.passes(60, 60)
    digest, listed = sha256(REPORT).hexdigest(), review.reads("correspondence")
    assert [one["hashes"] for one in listed] == [[digest]] * 3
    assert [one.happened_at.isoformat() for one in facts(review)] == [listed[2]["sent_at"]]
    mails = notices_in(server.received)
    assert sorted(one["To"] for one in mails) == sorted(EVERY.of[one].address for one in THREE)
    for mail in mails:
        assert list(attachments(mail).values()) == [REPORT]
        lines = mail.get_body().get_content().splitlines()
        assert "Reviewer: Ada Bcc: Quill" in lines
        assert "Planned day of publication: 2 March 2027" in lines
        assert f"  SHA-256: {digest}" in lines
        assert mail["Reply-To"] == f"{MANAGER}@example.org"
    assert b"Quill" not in review.database()
    assert review.call("GET", "correspondence", None, LA).status_code == 200
    assert review.call("GET", "correspondence", None, REVIEWER).status_code in {403, 404}


@pytest.mark.parametrize(
    ("mailboxes", "refusal", "says"),
    [
        (Mailboxes(), "", "no email address for this body"),
        (replace(EVERY, most_bytes=10_000), "", "too large for an email"),
        (EVERY, "550 5.1.1 unknown", "refuses this body's address"),
    ],
)
def test_what_cannot_be_sent_goes_another_way(posting, server, mailboxes, refusal, says):
    """The manager is told, has the words and the file, and records it; it is never sent later."""
    at = posting(mailboxes)
    review, manager = at.review, Manager(at.review, at.review.case)
    if refusal:
        server.answers["dfe.example"] = refusal
    (made,) = send(review, at.prove(document_of(review), REPORT), to=[Body.DFE])
    at.passes()
    assert at.states() == [("dfe", "stuck")]
    assert subjects_for_manager(server.received) == ["A notice has not been sent"]
    page = at.read_correspondence()
    assert says in said(page)
    assert "Here is your copy" in page
    assert not jargon_in(page)
    assert at.post.client(MANAGER).get(f"/{made.id}/files/1").data == REPORT
    assert at.post.client(MANAGER).get(f"/{made.id}/files/2").status_code == 404

    form = {"notices": made.id, "way": "post"}
    early = manager.tries("sent-another-way", form | boxes("sent_at", manager.now.replace(hour=1)))
    assert "not before 09:00 (the notice was written)" in summary(early)["sent_at"]
    manager.sends("sent-another-way", form | boxes("sent_at", manager.now))
    server.answers.clear()
    at.passes(1, 4000)
    assert at.states() == [("dfe", "other-way")]
    assert [one.recorded_by for one in facts(review)] == [MANAGER]
    assert [one.state for one in at.room.deliveries(id=made.id)] == ["stopped"]
    assert not notices_in(server.received)
    assert "No notice is waiting" in manager.reads("sent-another-way")


@pytest.mark.parametrize(("tls", "reason"), [(False, "mail-tls"), (True, "mail-certificate")])
def test_without_verified_tls_no_notice_leaves(review, make_database, trusted, tls, reason):
    """Neither in the clear nor to a server that nobody vouches for."""
    with relay(certificate=trusted if tls else None) as server:
        at = Posting(review, make_database, lambda clock: smtp(server, clock, None, "smtp"))
        send(review, to=[Body.DFE])
        at.passes()
    assert [one["reason"] for one in review.reads("correspondence")] == [reason]
    assert not notices_in(server.received)
    assert not facts(review)


@pytest.mark.parametrize("what", ["notice", "email"])
def test_the_pages_warn_from_a_fault_of_the_account_until_delivery(posting, server, what):
    """Also through a failure of another kind; no email is sent about it afterwards."""
    at = posting()
    manager = Manager(at.review, at.review.case)

    def find_warnings() -> list[bool]:
        shown = manager.reads(), manager.browser.get("/today").text
        return ["Emails are not being sent" in page for page in shown]

    at.passes(1)
    assert find_warnings() == [False, False]
    if what == "notice":
        send(at.review, to=[Body.DFE])
    else:
        with at.room.units() as uow:
            about = {"cause": "evt-1", "subject": "per-1", "case": at.review.case}
            tell(uow, template="guest-waits", person=MANAGER, clock=at.room.clock, **about)
            uow.commit()
    for server.answers["DATA"] in ("554 5.2.0 SubmissionQuotaExceededException", "451 4.3.0 later"):
        at.passes(5)
        assert find_warnings() == [True, True]
    server.answers.clear()
    at.passes(30, 30)
    assert find_warnings() == [False, False]
    assert len(server.received) == 1


def test_a_rehearsal_hands_nothing_to_a_mail_server(posting, server):
    """Even where addresses are set; the clocks go on, and the page says what it was."""
    at = posting(rehearsal=True)
    send(at.review)
    at.passes()
    assert {state for _, state in at.states()} == {"rehearsed"}
    assert not notices_in(server.received)
    assert len(facts(at.review)) == 1
    assert "Nothing was sent" in at.read_correspondence()


def test_the_mail_folder_needs_no_setting(review, make_database, tmp_path):
    """Every kind of notice is written there, to an address that cannot exist."""
    mailboxes = open_mailboxes(load_settings(), review.clock)
    mail = partial(FolderMail, tmp_path / "mail", "lockgate@localhost")
    at = Posting(review, make_database, mail, mailboxes)
    for notice in NOTICES:
        send(review, to=[Body.NSPCC], notice=notice, path="/public/reviews/1")
    at.passes()
    mails = [parsed(one.read_bytes()) for one in (tmp_path / "mail").glob("ntc-*.eml")]
    assert {one["To"] for one in mails} == {"nspcc@rehearsal.invalid"}
    assert len({one["Subject"] for one in mails}) == len(NOTICES)
    assert all("http://localhost/public/reviews/1" in one.get_content() for one in mails)
    with pytest.raises(Invalid, match="LOCKGATE_DFE_MAILBOX"):
        open_mailboxes(replace(load_settings(), dfe_mailbox="a@b.example, c@d"), review.clock)


def test_only_a_proved_edition_for_that_body_and_no_typed_text_is_taken(posting):
    """A relative's copy goes nowhere, and the Panel's not to the public repository."""
    at = posting()
    review, document = at.review, document_of(at.review)
    for edition, body in (
        (at.prove(document, REPORT, "FAMILY:Mother"), Body.PANEL),
        (at.prove(document, REPORT, "PANEL"), Body.NSPCC),
        ("edn-unknown", Body.DFE),
    ):
        with pytest.raises(Conflict, match="approved"):
            send(review, edition, to=[body])
    for details in ({"reason": "Tilly's father"}, {"note": "x"}):
        with pytest.raises(Invalid, match="codes and dates"):
            send(review, **details)
    assert not review.events("dispatch.requested")


@pytest.mark.parametrize("gone", ["edition.withdrawn", "document.withdrawn"])
@pytest.mark.parametrize("queued", [False, True])
def test_an_edition_that_no_longer_stands_is_never_attached(posting, server, gone, queued):
    """Whichever is heard of first; nor is it given out to be sent another way."""
    at = posting()
    review, document = at.review, document_of(at.review)
    edition = at.prove(document, REPORT)
    made = send(review, edition)
    if queued:
        at.hears()
    about = {"edition": edition, "document": document, "audience": "PUBLIC", "reason": "other"}
    at.tell(gone, intake=False, **about)
    at.passes()
    assert {state for _, state in at.states()} == {"stopped"}
    assert not notices_in(server.received)
    assert not facts(review)
    assert subjects_for_manager(server.received).count("A notice will not be sent") == 1
    assert at.post.client(MANAGER).get(f"/{made[0].id}/files/1").status_code == 403


def test_a_notice_that_is_called_off_does_not_go(posting, server):
    """And no clock is stopped by it."""
    at = posting()
    send(at.review)
    with at.review.unit() as uow:
        call_off("rec-1", Recording(at.review.case, MANAGER, uow, at.review.desk))
    at.passes()
    assert {state for _, state in at.states()} == {"stopped"}
    assert not notices_in(server.received)
    assert not facts(at.review)


def test_a_crash_after_sending_sends_the_same_message_again(posting, server, monkeypatch):
    """Under one Message-ID, and the fact is recorded once."""
    at = posting()
    send(at.review, to=[Body.DFE])
    with monkeypatch.context() as broken:
        broken.setattr(notices, "_record_sent", lambda *_: 1 / 0)
        with pytest.raises(ZeroDivisionError):
            at.passes(1)
    assert not facts(at.review)
    at.passes(30, 30)
    first, second = notices_in(server.received)
    assert first["Message-ID"] == second["Message-ID"]
    assert len(facts(at.review)) == 1


def test_a_notice_waits_until_its_copy_is_searched_and_then_goes(storage, posting, server):
    """The manager is told why, and is not told to send it another way."""
    services = posting()
    review = services.review
    edition = services.prove(document_of(review), REPORT)
    begin_search(storage, review.case, edition)
    send(review, edition, reviewer="Ada Quill", planned_on="2027-03-02", outcome="report")
    services.passes(1, 5, 30, 1)
    assert notices_in(server.received) == []
    assert "One of its documents is paused" in said(services.read_correspondence())
    subjects = subjects_for_manager(server.received)
    assert subjects
    assert all("A pack or notice is waiting to be sent" in subject for subject in subjects)

    end_search(storage, review.case, edition)
    services.passes(120, 1)
    assert len(notices_in(server.received)) == 3
