"""The pack goes to a mailbox: one message of ordinary files, through a real SMTP server."""

import io
import json
import re
import ssl
import subprocess
import zipfile
from dataclasses import replace
from functools import partial
from hashlib import sha256

import pikepdf
import pytest
from reportlab.pdfgen.canvas import Canvas

from services.notification.domain.records import DeliveryState, PackState, PanelEdition
from services.notification.handlers import mailing
from services.redaction.domain.reading.model import Block, BlockKind, Reading
from services.redaction.editions.typeset.text_edition import build_text_edition
from shared.adapters.clock_system import SystemClock
from shared.adapters.mail.smime import read_certificate
from shared.adapters.mail.smtp import SmtpMail, SmtpPlace
from shared.crypto.keys import public_key_to_pem
from shared.domain.access.policy import Role
from shared.domain.errors import Unavailable
from shared.ports.vault import Actor, ObjectContext
from shared.records.restore_holds import PAUSED, HoldKind, RestoreHold
from shared.sealed.edition_titles import seal_title
from tests.builders.notification.mailbox import (
    ADDRESS,
    FILES,
    MAILBOX,
    PDF,
    MailSite,
    attachments,
    edition_of,
    pages,
    parsed,
    smtp,
    to_panel,
)
from tests.builders.notification.room import CASE, Room
from tests.builders.notification.site import FORM_TOKEN, HERE, post
from tests.servers import program
from tests.simulators.smtp import USER, relay, write_certificate

PAGE = f"/cases/{CASE}/pack"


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
def site(room: Room, server, trusted) -> MailSite:
    """Notification with a mailbox, a manager and a partner."""
    return MailSite(room, smtp(server, room.clock, trusted)).people()


def openssl(*words, given: bytes = b"") -> bytes:
    """What OpenSSL answers; it must succeed."""
    command = [program("openssl"), *map(str, words)]
    return subprocess.run(command, input=given, capture_output=True, check=True).stdout


def pack_delivery(room: Room):
    """The one delivery of the pack."""
    [found] = room.deliveries(template="panel-pack")
    return found


def test_the_last_signature_sends_one_email_of_ordinary_files(site: MailSite, server):
    """Cover, the review's own edition, decision and dissent in one PDF; sent is not acknowledged."""
    site.sign()
    site.turn()
    [message] = to_panel(server.received)
    files = attachments(message)
    assert list(files) == FILES
    assert "To: Child Protection Authority" in message.get_body().get_content()
    assert message["Reply-To"] == "per-manager@example.org"
    cover, review, decision = pages(files[PDF])
    for said in (
        "Wharfe Safeguarding Children Partnership", "CSPR-2026-0001", "SIN-2026-1",
        "9 February 2026", "Ann Okoye, Director", "Northern Constabulary",
        "Signed with dissent on 2 March 2026 at 2:05pm", "H-03-health-return.pdf",
        "The notification has its date",
    ):  # fmt: skip
        assert said in cover
    assert "[Child A] was hurt." in review.replace("[ ", "[").replace(" ]", "]")
    for said in ("The criteria are met.", "Local learning.", "It is too soon."):
        assert said in decision
    assert not re.search(r"\d{4}-\d\d-\d\d|DRAFT", cover + review + decision)
    assert len(site.room.sent("panel.pack-sent")) == 1
    assert site.room.sent("panel.receipt-recorded") == []
    assert "No acknowledgement is recorded yet" in site.client("per-partner").get(PAGE).text


def test_an_annexs_title_is_on_the_cover_and_not_in_the_email_or_a_name(site: MailSite, server):
    """The pack's page lists it too."""
    room, title = site.room, "H-03 Body map"
    site.approve("doc-h")
    with room.units() as uow:
        edition = uow.get(PanelEdition, "ed-doc-h")
    seal_title(edition.case, edition.object, title, room.vault, Actor("redaction", "build-edition"))
    site.sign()
    [message] = to_panel(server.received)
    assert list(attachments(message)) == FILES
    assert title in pages(attachments(message)[PDF])[0]
    assert "Body map" not in message["Subject"] + message.get_body().get_content()
    assert title in site.client("per-partner").get(PAGE).text


def test_the_pdf_has_bookmarks_and_keeps_the_tags_of_its_parts(site: MailSite, server):
    """Each bookmark leads to its page; each page's text hangs in the one structure."""
    site.sign()
    with pikepdf.open(io.BytesIO(attachments(to_panel(server.received)[0])[PDF])) as pdf:
        assert pdf.check_pdf_syntax() == []
        marks = pdf.open_outline().root
        places = [(one.title, pikepdf.Page(one.destination[0]).index) for one in marks]
        assert places == [("Cover", 0), ("Rapid review", 1), ("Decision", 2)]
        assert [one.title for one in marks[1].children] == ["What happened"]
        assert {"Rationale", "National review", "Dissent"} <= {o.title for o in marks[2].children}
        root = pdf.Root.StructTreeRoot
        for page, part in zip(pdf.pages, root.K.K, strict=True):
            assert "/Annots" not in page.obj, "the signature of a part would read as broken"
            element = pikepdf.NumberTree(root.ParentTree)[int(page.obj.StructParents)][0]
            assert element.Pg.objgen == page.obj.objgen
            while element.P.objgen != root.K.objgen:
                element = element.P
            assert element.objgen == part.objgen


def test_openssl_checks_the_manifest_and_the_manifest_every_file(site: MailSite, server, tmp_path):
    """The Panel needs no Lockgate to see that nothing was changed."""
    site.sign()
    files = attachments(to_panel(server.received)[0])
    listed = json.loads(files["manifest.json"])["files"]
    assert {name: one["sha256"] for name, one in listed.items()} == {
        name: sha256(files[name]).hexdigest() for name in FILES[:2]
    }
    (tmp_path / "key").write_bytes(public_key_to_pem(site.key.public_key()))
    (tmp_path / "sig").write_bytes(files["manifest.sig"])
    check = partial(
        openssl, "pkeyutl", "-verify", "-pubin", "-inkey", tmp_path / "key", "-rawin",
        "-in", tmp_path / "manifest", "-sigfile", tmp_path / "sig",
    )  # fmt: skip
    (tmp_path / "manifest").write_bytes(files["manifest.json"])
    check()
    (tmp_path / "manifest").write_bytes(files["manifest.json"] + b" ")
    with pytest.raises(subprocess.CalledProcessError):
        check()


def test_a_decision_of_the_first_format_without_a_cover_makes_a_good_pack(site: MailSite, server):
    """The text is typeset, annexes are numbered, and the case's reference is the one heard of."""
    site.room.hear("case.opened", reference="CSPR-2026-0001")
    site.approve("doc-h")
    site.room.complete("doc-h")
    site.turn()
    files = attachments(to_panel(server.received)[0])
    assert list(files) == [PDF, "annex-01.pdf", *FILES[2:]]
    cover, review, _ = pages(files[PDF])
    assert "Integrated care board Signed on 2 March 2026 at 9:00am" in cover
    assert "What was learned about Child A." in review


def test_a_gateway_gets_the_rapid_review_that_is_a_document(room: Room):
    """Its first file is the same bound PDF, and the files of its format are all there."""
    site = MailSite(room, room.mail)
    site.approve("doc-r")
    site.approve("doc-h")
    site.announce()
    room.turn()
    room.turn(1)
    with zipfile.ZipFile(io.BytesIO(room.gateway.got[room.pack().id])) as files:
        cover, review, _ = pages(files.read("rapid-review.pdf"))
        assert "annex-02.pdf.certificate.json" in files.namelist()
    assert "annex-02.pdf" in cover
    assert "was hurt" in review


def test_a_sign_that_the_font_lacks_does_not_hold_the_pack_back(site: MailSite, server):
    """A remark stands for it, and markup stays text."""
    site.sign(rationale="#emph[Met] \N{HANGUL SYLLABLE HAN} fully")
    assert (
        "#emph[Met] <not shown> fully" in pages(attachments(to_panel(server.received)[0])[PDF])[2]
    )


@pytest.mark.parametrize(
    ("offers_tls", "scheme", "reason", "says"),
    [
        (False, "smtp", "mail-tls", "offers no encrypted connection"),
        (False, "smtp+starttls", "mail-tls", "offers no encrypted connection"),
        (True, "smtp", "mail-certificate", "cannot be verified"),
        (True, "smtp+starttls", "mail-certificate", "cannot be verified"),
    ],
)
def test_without_verified_tls_nothing_leaves(room, trusted, offers_tls, scheme, reason, says):
    """The delivery is parked at once, and the page says why."""
    with relay(certificate=trusted if offers_tls else None) as server:
        site = MailSite(room, smtp(server, room.clock, None, scheme)).people()
        site.sign()
    assert to_panel(server.received) == []
    assert (pack_delivery(room).state, pack_delivery(room).reason) == (DeliveryState.PARKED, reason)
    assert says in site.client("per-manager").get(PAGE).text
    assert room.sent("panel.pack-sent") == []


@pytest.mark.parametrize(
    ("answer", "reason"),
    [("550 5.1.1 no such user", "panel-address"), ("554 5.7.1 by policy", "mail-not-permitted")],
)
def test_a_refusal_is_parked_and_the_manager_is_told(site: MailSite, server, answer, reason):
    """Nothing counts as sent until she has tried again and the server takes it."""
    room, server.answers["panel.example"] = site.room, answer
    site.sign()
    assert (pack_delivery(room).state, pack_delivery(room).reason) == (DeliveryState.PARKED, reason)
    assert [one["reason"] for one in room.sent("delivery.failed")] == [reason]
    assert [parsed(one)["Subject"] for one in server.received] == [
        "Something could not be delivered"
    ]
    manager = site.client("per-manager")
    assert answer[:9] in manager.get(PAGE).text
    server.answers.clear()
    post(manager, PAGE, f"/{pack_delivery(room).id}/retry")
    site.turn()
    assert len(to_panel(server.received)) == len(room.sent("panel.pack-sent")) == 1


@pytest.mark.filterwarnings("ignore:Session.login_data is deprecated")
@pytest.mark.parametrize("reason", ["mail-quota", "mail-sign-in"])
def test_a_pack_outlasts_a_fault_of_the_sending_account(room: Room, trusted, tmp_path, reason):
    """A full mailbox or a stale token is announced at once; the pack then leaves unattended."""
    token, context = tmp_path / "token", ssl.create_default_context(cafile=trusted)
    with relay("XOAUTH2", certificate=trusted) as server:
        server.secret, server.answers["DATA"] = "fresh" * 200, "554 5.2.2 mailbox full"
        token.write_text(server.secret if reason == "mail-quota" else "stale" * 200)
        place = SmtpPlace("127.0.0.1", server.port, "smtp+starttls", USER, "", token)
        site = MailSite(room, SmtpMail(place, USER, room.clock, context=context)).people()
        site.sign()
        announced = {"delivery": pack_delivery(room).id, "reason": reason, "attempts": 1}
        assert announced in room.sent("delivery.failed")
        assert "Lockgate tries again" in site.client("per-manager").get(PAGE).text
        token.write_text(server.secret)
        server.answers.clear()
        site.turn(seconds=30)
    assert len(to_panel(server.received)) == 1
    assert not any("has not left" in parsed(one)["Subject"] for one in server.received)
    failed, settled = map(room.sent, ("delivery.failed", "delivery.settled"))
    assert {one["delivery"] for one in failed} == {one["delivery"] for one in settled}


def test_a_repeat_is_the_same_message(site: MailSite, server, monkeypatch):
    """An attempt ends between the server's yes and its record: same id, same files, one fact."""
    with monkeypatch.context() as patch:
        patch.setattr(mailing, "_record_sent", lambda *_: 1 / 0)
        with pytest.raises(ZeroDivisionError):
            site.sign()
    site.turn(seconds=30)
    first, second = to_panel(server.received)
    assert first["Message-ID"] == second["Message-ID"]
    assert attachments(first) == attachments(second)
    assert len(site.room.sent("panel.pack-sent")) == 1


def panel_certificate(folder, *key):
    """A certificate for the mailbox, made by OpenSSL."""
    openssl(
        "req", "-x509", "-newkey", *(key or ["rsa:2048"]), "-nodes", "-subj", "/CN=Panel",
        "-days", "1", "-keyout", folder / "panel.key", "-out", folder / "panel.crt",
    )  # fmt: skip
    return folder / "panel.crt"


def test_with_a_certificate_only_its_key_opens_the_email(room, server, trusted, tmp_path):
    """OpenSSL decrypts it to the same files; outside stand neither names of files nor the text."""
    certificate = partial(read_certificate, panel_certificate(tmp_path), SystemClock().now())
    mailbox = replace(MAILBOX, certificate=certificate)
    MailSite(room, smtp(server, room.clock, trusted), mailbox).sign()
    [raw] = server.received
    assert parsed(raw).get_content_type() == "application/pkcs7-mime"
    assert b"SIN-2026-1" not in raw
    assert b"H-03" not in raw
    assert b"aes-256-cbc" in openssl("cms", "-cmsout", "-print", given=raw)
    inner = parsed(openssl("cms", "-decrypt", "-inkey", tmp_path / "panel.key", given=raw))
    assert list(attachments(inner)) == FILES
    assert "was hurt" in pages(attachments(inner)[PDF])[1]


@pytest.mark.parametrize("fault", ["out of date", "not RSA", "missing"])
def test_an_unusable_certificate_never_means_a_clear_email(room, server, trusted, tmp_path, fault):
    """The pack waits for a person."""
    curve = ("ec", "-pkeyopt", "ec_paramgen_curve:P-256") if fault == "not RSA" else ()
    path = tmp_path / "none" if fault == "missing" else panel_certificate(tmp_path, *curve)
    now = SystemClock().now()
    now = now.replace(year=now.year + 4) if fault == "out of date" else now
    mailbox = replace(MAILBOX, certificate=partial(read_certificate, path, now))
    MailSite(room, smtp(server, room.clock, trusted), mailbox).sign()
    assert server.received == []
    assert pack_delivery(room).reason == "smime-certificate"


@pytest.fixture
def linked(room, server, trusted):
    """A pack above the limit that was sent; the site, and the path of its link."""
    small = replace(MAILBOX, most_bytes=20_000)
    site = MailSite(room, smtp(server, room.clock, trusted), small).people()
    site.sign()
    [message] = to_panel(server.received)
    assert attachments(message) == {}
    return site, re.search(r"/deliveries(/collect/\w+)", message.get_content())[1]


def new_code(site: MailSite) -> str:
    """What the manager reads out."""
    shown = post(site.client("per-manager"), PAGE, f"{PAGE}/code", 200).text
    return re.search(r">(\d{3} \d{3})<", shown)[1]


def fetch(site: MailSite, link: str, code: str):
    """Somebody without an account types a code."""
    visitor = site.app.test_client()
    form = {"csrf_token": FORM_TOKEN.search(visitor.get(link).text)[1], "code": code}
    return visitor.post(link, data=form, headers={"Origin": HERE})


def test_a_large_pack_is_a_link_that_opens_once_with_the_code(linked, server):
    """The manager is told to ring; the download is the acknowledgement; the link rests sealed."""
    site, link = linked
    assert "The Panel needs a code from you" in [parsed(one)["Subject"] for one in server.received]
    assert fetch(site, link, "000000").status_code == 422
    assert "Make a code" not in site.client("per-partner").get(PAGE).text
    code = new_code(site)
    assert site.room.sent("panel.receipt-recorded") == []
    with zipfile.ZipFile(io.BytesIO(fetch(site, link, code).data)) as files:
        assert files.namelist() == FILES
    assert len(site.room.sent("panel.receipt-recorded")) == 1
    assert "Acknowledged on" in site.client("per-manager").get(PAGE).text
    assert fetch(site, link, code).status_code == 422
    assert site.app.test_client().get(link[:-1]).status_code == 404
    with site.room.units.engine.connect() as connection:
        kept = connection.execute(site.room.units.tables.metadata.tables["pack_link"].select())
        assert link.rpartition("/")[2] not in str(kept.all())


@pytest.mark.parametrize("fault", ["guessed", "expired", "replaced"])
def test_a_code_that_was_guessed_at_expired_or_replaced_opens_nothing(linked, fault):
    """Even the right digits are refused then."""
    site, link = linked
    code = new_code(site)
    if fault == "guessed":
        for _ in range(5):
            assert "This code is wrong" in fetch(site, link, "wrong").text
        assert len(site.room.vault.logged("pack-code-refused")) == 5
    elif fault == "expired":
        site.room.clock.forward(24 * 3600)
    else:
        while new_code(site) == code:
            continue
    assert fetch(site, link, code).status_code == 422


@pytest.mark.parametrize("reopened", [True, False])
def test_a_restore_closes_the_link_and_ends_its_code(linked, reopened):
    """Reopened, it works with a new code."""
    site, link = linked
    code, room, visitor = new_code(site), site.room, site.app.test_client()
    hold = RestoreHold("hold-1", HoldKind.PACK_LINK, CASE, room.pack().id, room.clock.now())
    with room.units() as uow:
        uow.add(hold)
        uow.commit()
    assert PAUSED in visitor.get(link).text
    body = {"hold": hold.id, "what": "pack-link", "about": hold.about, "actor": "per-manager"}
    room.hear("restore-hold.decided", reopened=reopened, **body)
    assert visitor.get(link).status_code == (200 if reopened else 404)
    assert ("The code for the link" in site.client("per-manager").get(PAGE).text) is reopened
    if reopened:
        assert fetch(site, link, code).status_code == 422
        assert fetch(site, link, new_code(site)).data.startswith(b"PK")


def test_a_document_that_is_taken_back_closes_link_and_downloads(linked):
    """What was sent cannot be called back, but Lockgate gives it to nobody any more."""
    site, link = linked
    new_code(site)
    site.room.lose_annex("doc-h", "withdrawn")
    assert site.app.test_client().get(link).status_code == 410
    manager = site.client("per-manager")
    for path in ("download", "files/0", "files/2"):
        assert manager.get(f"{PAGE}/{path}").status_code == 409


@pytest.mark.parametrize("status", ["552 5.3.4", "554 5.2.270"])
def test_a_server_that_finds_the_email_too_large_gets_the_link(site: MailSite, server, status):
    """Its limit need not be known beforehand."""
    take = server.handle_DATA

    async def small_only(smtp_server, session, envelope):
        large = len(envelope.content) > 10_000
        return f"{status} too large" if large else await take(smtp_server, session, envelope)

    server.handle_DATA = small_only
    site.sign()
    assert "/collect/" in to_panel(server.received)[0].get_content()


def test_manager_and_partners_see_the_draft_before_signing(site: MailSite, server):
    """Every page is marked, what is not approved is named, and nothing is sent."""
    partner, manager = site.client("per-partner"), site.client("per-manager")
    assert "There is no pack yet" in partner.get(PAGE).text
    site.announce("pack.drafted")
    assert "once it is approved" in pages(partner.get(f"{PAGE}/files/0").data)[1]
    assert partner.get(f"{PAGE}/files/2").status_code == 404
    site.approve("doc-r")
    assert "It is waiting for 1 document" in partner.get(PAGE).text
    site.approve("doc-h")
    site.turn()
    drafted = pages(partner.get(f"{PAGE}/files/0").data)
    assert all("DRAFT" in page for page in drafted)
    assert "Di Ward, Inspector To sign" in drafted[0]
    assert "Visits" in pages(partner.get(f"{PAGE}/files/2").data)[0]
    with zipfile.ZipFile(io.BytesIO(manager.get(f"{PAGE}/download").data)) as files:
        assert files.namelist() == [f"DRAFT-{PDF}", FILES[1]]
    assert partner.get(f"{PAGE}/download").status_code == 404
    assert site.client("per-other", Role.MANAGER, Role.ADMINISTRATOR).get(PAGE).status_code == 404
    assert server.received == []
    site.announce()
    site.turn()
    with zipfile.ZipFile(io.BytesIO(manager.get(f"{PAGE}/download").data)) as files:
        assert files.read(PDF) == attachments(to_panel(server.received)[0])[PDF]


def test_a_pack_is_made_again_for_the_way_that_is_set(room: Room, server, trusted):
    """A package is never attached, and ordinary files never go to a gateway or the secretariat."""
    site = MailSite(room, smtp(server, room.clock, trusted)).people()
    server.answers["panel.example"] = "451 4.3.0 later"
    site.sign()
    panel = site.client("per-other", Role.PANEL)
    assert panel.get(f"/packs/{room.pack().id}/package").status_code == 409
    for _ in range(3):
        room.turn(60)
    assert room.pack().state is PackState.RECEIVED
    with zipfile.ZipFile(io.BytesIO(room.gateway.got[room.pack().id])) as files:
        assert "decision.json" in files.namelist()


def test_the_panel_is_told_what_a_pack_holds_and_how_to_open_it(room: Room):
    """With a mailbox and without one."""
    for mailbox, says in ((MAILBOX, "one email of ordinary files"), (None, "lockgate open")):
        page = MailSite(room, room.mail, mailbox).people().client("per-other", Role.PANEL)
        for said in ("What is in a pack", "Questions about a pack", says):
            assert said in page.get("/packs").text


def test_a_review_of_several_files_with_tables_or_without_tags_is_bound_whole(site, server):
    """A Word file has tables, a scanned one no tags; the parts follow each other."""
    cells = ((0, 3), (4, 7)), ((8, 11), (12, 15))
    rows = [
        Block(BlockKind.ROW, one[0][0], one[1][1], cells=one, table=0, header=one is cells[0])
        for one in cells
    ]
    table = build_text_edition(Reading("docx", "Who\tDay\nOne\tTwo", tuple(rows)), (), title="R")
    untagged = io.BytesIO()
    canvas = Canvas(untagged)
    canvas.drawString(72, 720, "Scanned page")
    canvas.save()
    for name, data in (("ed-1", table), ("ed-2", untagged.getvalue())):
        site.room.hear("edition.proved", **site.room.edition(name, "doc-r", data))
    site.room.hear(
        "document.proved", document="doc-r", version=1, audience="PANEL", editions=["ed-1", "ed-2"]
    )
    site.approve("doc-h")
    site.announce()
    site.turn()
    files = attachments(to_panel(server.received)[0])
    assert list(files) == FILES
    _, first, second, _ = pages(files[PDF])
    assert ("One Two" in first, second) == (True, "Scanned page")


@pytest.mark.parametrize(
    ("in_review", "in_annex", "explained"),
    [
        ("[date: December 2026]", "[date: May 2026]", (False, True)),
        ("[Day 0 - 3]", "[Day 0]", (True, False)),
        ("[date: December 2026]", "[Day 0]", (True, True)),
        ("2 December 2026", "01/12/2026", (False, False)),
        ("2 December 2026", "[date of birth: May 2024]", (False, True)),
        ("a Monday", "a Friday", (True, True)),
    ],
)
def test_the_cover_explains_only_the_date_style_in_use(
    site: MailSite, server, in_review, in_annex, explained
):
    """The styles are read from the Panel's copies of the review and of the annexes."""
    for document, day in (("doc-r", in_review), ("doc-h", in_annex)):
        edition = f"ed-{document}"
        proof = site.room.edition(edition, document, edition_of("Visits", f"Seen on {day}."))
        site.room.hear("edition.proved", **proof)
        site.room.hear(
            "document.proved", document=document, version=1, audience="PANEL", editions=[edition]
        )
    site.announce()
    site.turn()
    cover = pages(attachments(to_panel(server.received)[0])[PDF])[0]
    assert ("Day 0" in cover, "leaves out the exact day" in cover) == explained


def test_a_correction_heads_the_cover_and_stays_out_of_the_email(site: MailSite, server):
    """The subject says that it is one."""
    site.sign(correction="There were two visits.")
    [message] = to_panel(server.received)
    assert message["Subject"].startswith("Correction to rapid review CSPR-2026-0001")
    assert "two visits" not in message.get_body().get_content()
    assert "What is corrected There were two visits." in pages(attachments(message)[PDF])[0]


def test_a_pack_whose_signature_lapsed_leaves_only_with_the_new_signatures(room: Room):
    """It was sealed already. The old completion, heard again, changes nothing."""
    site = MailSite(room, room.mail).people()
    room.mail.trouble = Unavailable("mail-unavailable", "Busy.")
    site.sign()
    old = room.pack()
    room.hear("signatures.lapsed", signatures=old.signatures)
    room.mail.trouble = None
    site.announce()
    site.turn(3, 600)
    assert (room.pack().state, room.pack().reason) == ("held", "signature-lapsed")
    place, actor = ObjectContext(CASE, "dec-1", 1, "receipt"), Actor("intake", "sign")
    anew = room.vault.read(old.signatures, place, actor).replace(b"too soon", b"too late")
    room.vault.seal("signed-anew", place, [anew], actor)
    room.hear(
        "decision.completed", decision="dec-1", version=1, object=old.content,
        signatures="signed-anew", content_hash=old.content_hash, sin_reference="SIN-2026-1",
        annexes=list(old.annexes),
    )  # fmt: skip
    site.announce()
    site.turn()
    [mail] = [mail for mail in room.mail.sent if mail.to == ADDRESS]
    text = " ".join(pages(next(file.data for file in mail.attachments if file.name == PDF)))
    assert "too late" in text
    assert "too soon" not in text
