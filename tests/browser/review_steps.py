"""Redaction by hand, and approval by somebody else."""

import re
from collections.abc import Iterable

from tests.browser import approval_steps, paper_steps, passage_steps, workbench_steps
from tests.browser.visitor import Visitor

PROFESSIONALS = ("REVIEWER", "PANEL")
RECIPIENTS = (*PROFESSIONALS, "FAMILY:Father A", "FAMILY:Father B")
EXTRA = "health visitor"
"""Words of the police report that no rule proposes."""


def open_board(person: Visitor) -> None:
    """Go to the board of the case that is most urgent for somebody."""
    person.navigate("Redaction")
    person.follow(": documents", "board")


def give_all(person: Visitor, recipients: Iterable[str]) -> None:
    """On a board, choose these recipients for every document that it lists."""
    person.page.locator("[name=which][value=shown]").check()
    for recipient in recipients:
        person.page.locator(f"[name=audience][value='{recipient}']").check()
    person.press("Add recipients")
    person.reads("chosen for")


def _open_next(person: Visitor, state: str, look: str) -> bool:
    """Open the first document of the queue in this state; False when there is none."""
    open_board(person)
    row = person.page.locator("main tr", has=person.page.get_by_text(state, exact=True))
    if not row.count():
        return False
    with person.page.expect_navigation():
        row.first.get_by_role("link").click()
    person.look(look)
    return True


def _open(person: Visitor, place: str | None) -> None:
    with person.page.expect_navigation():
        person.page.locator(f"main td a[href='{place}']").click()


def wait_for_queue(officer: Visitor, count: int) -> None:
    """Until this many documents wait for decisions."""
    open_board(officer)
    waiting = officer.page.get_by_text("Waiting for decisions", exact=True)
    for _ in range(600):
        if waiting.count() >= count:
            break
        officer.page.wait_for_timeout(500)
        officer.page.reload()
    assert waiting.count() == count, officer.page.locator("main").inner_text()
    officer.look("queue")


def decide_first(officer: Visitor) -> str:
    """The police report: page image beside the proposals, every kind of decision once.

    The answer is where the document's page is.
    """
    assert _open_next(officer, "Waiting for decisions", "a document with proposals")
    workbench_steps.settle(officer.page)
    officer.follow("Decide in a list instead")
    officer.page.locator("img.lockgate-page").scroll_into_view_if_needed()
    officer.page.wait_for_function("() => document.images[0].naturalWidth > 500")
    officer.press("Redact everywhere")
    officer.reads("saved")
    officer.press("Keep")
    if officer.page.get_by_role("button", name="Leave it readable").count():
        officer.press("Leave it readable")
    officer.reads("1 decision saved")
    there = officer.page.evaluate("document.activeElement.className")
    assert there == "lockgate-proposal", "the focus stays at what was decided"
    officer.press("Undo")
    officer.reads("1 decision saved")
    officer.press("Send to the second reader")
    officer.page.locator(".govuk-error-summary").wait_for()
    officer.look("sent too early")
    officer.page.get_by_text("Redact words that Lockgate did not suggest").click()
    officer.press("Redact these words")
    officer.refuses("words", says="Enter the words")
    officer.fill(words=EXTRA, label="Professional 9")
    officer.page.locator("#category").select_option(index=1)
    officer.page.locator("#reason").select_option(index=1)
    officer.press("Redact these words")
    officer.reads("Redacted in 1 place")
    officer.follow("Preview as a recipient")
    officer.follow("Father B", "preview as a father")
    officer.back()
    officer.follow("Use the workbench")
    _finish(officer)
    return officer.page.url


def _finish(officer: Visitor, keep: Iterable[str] = ()) -> None:
    workbench_steps.settle(officer.page)
    for words in keep:
        workbench_steps.keep_all(officer.page, words)
    workbench_steps.decide_all(officer.page)
    workbench_steps.send_on(officer.page)
    officer.look("sent on")
    workbench_steps.go_to_board(officer)


def decide_rest(officer: Visitor) -> None:
    """Every other document: take out what is proposed, and send it on."""
    number = 1
    while _open_next(
        officer, "Waiting for decisions", f"document in turn {(number := number + 1)}"
    ):
        _finish(officer)
    officer.look("queue decided")


def _open_called(person: Visitor, reference: str, state: str) -> None:
    """Open a document of the queue, as soon as it is in this state."""
    open_board(person)
    person.reload_until(re.compile(rf"{reference}.*{state}", re.DOTALL))
    person.follow(reference, f"{reference} {state}")


def redact(officer: Visitor, reference: str, keep: Iterable[str] = ()) -> None:
    """Keep these words where they are proposed, take out all else, and send the document on."""
    _open_called(officer, reference, "Waiting for decisions")
    if paper_steps.is_open(officer):
        paper_steps.check(officer, keep)
    else:
        _finish(officer, keep)


def approve(approver: Visitor, reference: str, recipient: str) -> None:
    """Approve a document for this recipient, and for those that its page has ticked."""
    _open_called(approver, reference, "Waiting for approval")
    if paper_steps.is_open(approver):
        paper_steps.agree(approver, recipient)
        return
    approval_steps.tick(approver.page, [recipient])
    _answer_risks(approver)
    approver.reads("was approved. ")


def try_own_approval(officer: Visitor) -> None:
    """Whoever decided sees in words that somebody else must approve."""
    assert _open_next(officer, "Waiting for approval", "own work")
    officer.reads("somebody else must approve it")
    assert not officer.page.get_by_role("button", name="Approve", exact=True).count()


def approve_all(approver: Visitor, count: int) -> None:
    """Approve each document for the professionals; one leads to the next, the last to the queue."""
    open_board(approver)
    give_all(approver, RECIPIENTS)
    links = approver.page.locator("main tr", has_text="Waiting for approval").get_by_role("link")
    assert links.count() == count
    _open(approver, links.first.get_attribute("href"))
    approver.look("a document to approve")
    approver.page.evaluate("document.querySelector('details:has([name=audience])').open = true")
    for box in approver.page.locator("[name=audience]").all():
        box.uncheck()
        approval_steps.settle(approver.page)
    approval_steps.press(approver.page, "Approve")
    approver.refuses("audience", says="Choose at least one recipient")
    approval_steps.tick(approver.page, PROFESSIONALS)
    for _ in range(count):
        _answer_risks(approver)
        approver.reads(f"was approved. {len(PROFESSIONALS)}")
    approver.look("approved and being built")
    assert not approver.page.get_by_text("Waiting for approval", exact=True).count()


def give_first_page(officer: Visitor, approver: Visitor, relative: str) -> None:
    """Both readers give a relative the first page of the first record that waits for them."""
    open_board(officer)
    officer.follow(f"Choose passages for {relative}", f"choosing for {relative}")
    address = officer.page.url.replace("/passages?", "/passages/check?")
    passage_steps.show_all(officer.page)
    approver.page.goto(address)
    approver.look(f"checking for {relative}")
    passage_steps.confirm_all(approver.page)
    approver.reads(f"was approved for {relative}")


def _answer_risks(approver: Visitor) -> None:
    """Say of everything that remains visible why it may stand, and approve."""
    if "question" in approver.page.inner_text("#left"):
        approval_steps.press(approver.page, "Approve")
        approver.reads("There is a problem")
        approval_steps.go_to_question(approver.page)
        approver.look("what remains visible")
    approval_steps.answer_and_approve(approver.page)
