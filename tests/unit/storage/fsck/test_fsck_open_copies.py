"""fsck names a copy that is open and should not be, and then does not say whole."""

import pytest

from services.storage.fsck import layout
from tests.builders.storage.fsck import World, world  # noqa: F401 - a fixture

pytestmark = pytest.mark.slow


@pytest.fixture
def decided(world: World):  # noqa: F811
    """The two released documents, with redaction's tables of decisions."""
    for column in ("agency", "submitted_at"):
        world.sql("redaction", f"ALTER TABLE review ADD COLUMN {column} DEFAULT '2026-03-02'")
    for table in {*layout.DECISIONS, layout.PROPOSAL} - {layout.SUBMISSION, layout.SHOWN_PICTURES}:
        columns = ", ".join(f'"{one}"' for one in table.columns)
        world.sql("redaction", f'CREATE TABLE "{table.name}" ({columns})')
    for name in ("doc-1", "doc-2"):
        world.put(layout.ITEM, f"item-{name}", name, 1, "0", f"orig-{name}")
    assert world.found() == set()
    return world


@pytest.mark.parametrize("running", [False, True])
def test_a_copy_of_a_replaced_document_is_not_whole(world: World, running):  # noqa: F811
    """It is only waiting while an event of its case is on its way."""
    world.sql("intake", "UPDATE document SET state='replaced' WHERE id='doc-1'")
    assert world.found(running=running) == {("unexpected", "item-of-withdrawn-document")}
    assert not world.account(running=running).whole
    world.sql("intake", "INSERT INTO event_outbox VALUES ('evt-x', 'document.replaced', 'case-1')")
    assert world.account(running=True).whole


def test_a_copy_of_a_file_that_is_withheld_elsewhere_is_found(decided: World):
    """Unless two people showed it."""
    withheld = ("case-1", "item-doc-1", "doc-1", 1, 0, 0, True, '["REVIEWER"]', False, False)
    decided.put(layout.PASSAGE, "passage-1", *withheld)
    assert decided.found() == set()
    decided.sql("redaction", "UPDATE item SET object='orig-doc-1'")
    assert decided.found() == {("unexpected", "copy-of-withheld-file")}
    assert not decided.account().whole
    decided.put(layout.RISK_ANSWER, "answer-1", "doc-2", "REVIEWER", "secret-shown")
    assert decided.found() == set()


def test_a_copy_that_shows_a_picture_whose_copy_is_gone_is_found(decided: World):
    """A picture's copy is open while it is proved for the same recipient."""
    decided.sql("redaction", "ALTER TABLE edition ADD COLUMN pictures")
    shows = "UPDATE edition SET pictures=? WHERE id='ed-doc-1'"
    decided.sql("redaction", shows, '["ed-doc-2"]')
    assert decided.found() == set()
    decided.sql("redaction", shows, '["ed-doc-2", "ed-gone"]')
    assert decided.found() == {("unexpected", "copy-shows-withdrawn-picture")}


def test_a_copy_that_shows_what_was_since_taken_out_of_its_twin_is_found(decided: World):
    """Before the upgrade has placed the page, it can only be doubted."""
    decided.put(layout.PAGE_COPY, "copy-1", "item-doc-2", "doc-1", "item-doc-1", 0, 1, None)
    decided.put(
        layout.PROPOSAL, "mark-1", "item-doc-1", 110, 120, "accepted", "per-9", "2026-03-03"
    )
    assert decided.found() == {("waiting", "copy-not-checked")}
    decided.sql("redaction", "UPDATE page_copy SET stretches='[0, 100, 50]'")
    assert decided.found() == {("unexpected", "copy-shows-more-than-twin")}
    decided.put(layout.PROPOSAL, "mark-2", "item-doc-2", 10, 20, "accepted", "per-9", "2026-03-01")
    assert decided.found() == set()
