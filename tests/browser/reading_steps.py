"""Reading what was released, signing the decision, and looking at the record."""

from pathlib import Path

from tests.browser.task_steps import clocks_are, open_tab
from tests.browser.visitor import Visitor


def read_bundle(reader: Visitor, reference: str, count: int) -> bytes:
    """Wait for the whole bundle, read one document of it, and download everything."""
    reader.navigate("Your documents")
    reader.reload_until("1 document." if count == 1 else f"{count} documents.")
    reader.look("bundles")
    reader.follow(f"Case {reference}", "a bundle")
    reader.follow(" from ", "a document in the browser")
    reader.back()
    if reader.key.startswith("family-"):
        reader.page.get_by_text("If you need a copy to keep").click()
    assert reader.download("(PDF)" if reader.key.startswith("family-") else "PDF")
    return reader.download("Download all documents")


def let_relatives_download(manager: Visitor) -> None:
    """Relatives only read on the site until the manager allows more."""
    before = manager.page.url
    open_tab(manager, "Documents")
    manager.follow("Choose who can download")
    manager.page.get_by_label("Relatives", exact=True).check()
    manager.press("Save")
    manager.reads("Your choice of who can download is saved.")
    manager.page.goto(before)


def has_nothing_yet(reader: Visitor) -> None:
    """Before approval there is nothing to read."""
    reader.navigate("Your documents")
    reader.reads("Nothing has been shared with you yet")


def sign(partner: Visitor, reference: str) -> None:
    """Read the decision on a phone, and sign it with a code."""
    partner.navigate("Decisions")
    partner.follow(reference, "decision to sign")
    partner.fill(code="000000")
    partner.press("Sign")
    partner.refuses("choice", says="Choose agree or dissent")
    partner.page.locator("[name=choice][value=agree]").check()
    partner.fill(code=partner.code())
    partner.press("Sign")
    partner.reads("Your signature has been recorded")
    partner.look("decision signed")


def see_clock_stopped(manager: Visitor, reference: str) -> None:
    """The board and the case say that the Panel has the pack."""
    manager.navigate("Cases")
    manager.follow(reference, "case at the end")
    open_tab(manager, "History")
    manager.reload_until("Pack acknowledged")
    clocks_are(manager, C5="done")
    manager.look("case with the clock stopped")
    manager.navigate("Cases")
    manager.look("board at the end")
    manager.navigate("Correspondence")
    manager.navigate("Cases")
    manager.follow(reference)
    open_tab(manager, "Documents")
    manager.follow("Change or remove access", "a release")
    manager.press("Remove access now")
    manager.refuses("reason", says="")


def collect_pack(secretariat: Visitor) -> bytes:
    """The secretariat sees the pack that arrived, and can fetch it again."""
    secretariat.navigate("Packs")
    secretariat.reads("Practice only: nothing was sent")
    return secretariat.download("Download the package")


def read_log(auditor: Visitor, reference: str) -> None:
    """Who opened what in this case, on the page and as a file."""
    auditor.navigate("Log")
    auditor.fill(since="yesterday")
    auditor.press("Show")
    auditor.refuses("since", says="")
    auditor.fill(since="")
    auditor.page.select_option("#case", label=reference)
    auditor.page.select_option("#kind", label="Opened")
    auditor.press("Show")
    auditor.look("log of the case")
    assert auditor.page.locator("main tbody tr").count() > 0
    with auditor.page.expect_download() as waiting:
        auditor.page.get_by_role("button", name="Download these as CSV").click()
    assert Path(waiting.value.path()).stat().st_size > 0
    auditor.navigate("Cases")
    auditor.follow(reference, "case as the auditor sees it")
