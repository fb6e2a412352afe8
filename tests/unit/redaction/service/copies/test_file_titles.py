"""Titles for recipients: standard ones, and typed ones from the form to their withdrawal."""

import json
from dataclasses import replace
from functools import partial

import pytest

from services.redaction.domain.copies.file_titles import make_standard_titles
from services.redaction.domain.records import EditionState
from services.redaction.handlers.approving import approvals
from services.redaction.handlers.deciding.copies import file_titles
from shared.domain.errors import Refused
from shared.ports.vault import Actor
from shared.sealed.edition_titles import read_title, seal_title
from tests.builders.redaction.room import CASE, FOUND, Room
from tests.builders.redaction.second_reading import seen_on
from tests.builders.redaction.site import APPROVER, OFFICER, Site
from tests.builders.redaction.titles import APPROVAL, PAGE, TITLE, site, type_title

__all__ = ["site"]

STANDARD, ATTACHED = "H-02 Email from the health service", "Attachment to H-02"
SECRET = "He hides in the airing cupboard whenever the shouting starts"
MOTHER, TESTER = "FAMILY:Mother", Actor("test", "test")


def list_titles(site: Site, audience: str = "REVIEWER") -> list[str]:
    """The titles of an audience's editions, in the order of the files."""
    return [
        read_title(CASE, one.object, partial(site.vault.open, actor=TESTER))
        for one in sorted(site.editions("doc-1", EditionState.PROVED), key=lambda one: one.item)
        if one.audience == audience
    ]


def withhold(site: Site, document: str, **what: object) -> None:
    """Withhold something from the mother."""
    site.withhold("passage-1", document, audiences=[MOTHER], reason="third-party", **what)


def withhold_secret(site: Site) -> None:
    """Withhold a passage of another document from the mother."""
    site.accept("doc-2", SECRET.encode())
    withhold(site, "doc-2", item=site.items("doc-2")[0].id, end=len(SECRET))


def test_standard_titles_say_what_a_file_is_and_tell_like_files_apart(room: Room):
    """The files of a ZIP are documents in their own right."""
    room.accept("doc-1", b"text")
    [item] = room.items("doc-1")
    types = {"0.1": "eml", "0.1.1": "png", "0.1.2": "pdf", "0.10": "pdf", "0.2": "docx"}
    items = [replace(item, id=key, path=key, file_type=one) for key, one in types.items()]
    assert make_standard_titles([replace(item, state="container"), *items], "P-01", "police") == {
        "0.1": "P-01 Email 1 from the police",
        "0.1.1": "Picture 1.1 in P-01",
        "0.1.2": "Attachment 1.2 to P-01",
        "0.2": "P-01 Document 2 from the police",
        "0.10": "P-01 Document 10 from the police",
    }
    assert make_standard_titles([item], "F-01", "family-letter") == {
        item.id: "Letter to the family"
    }


def test_a_title_reaches_recipients_only_once_the_second_reader_was_shown_it(site: Site):
    """A page opened before the change approves nothing, and no event holds the words."""
    site.through("doc-1")
    approver = site.browser(APPROVER)
    before = seen_on(approver.get(APPROVAL))
    assert "spring 2025" in type_title(site, TITLE, 409)
    site.do(approvals.send_back, "doc-1")
    type_title(site, TITLE, 409, version=0)
    assert PAGE in type_title(site, f" {TITLE}\n")
    site.submit("doc-1")
    approve = partial(approver.post, APPROVAL, "/documents/doc-1/approve", audience="REVIEWER")
    page = approve(409, seen=before)
    assert "spring 2025" in page
    assert "A title was added" in page
    site.work()
    assert list_titles(site) == [STANDARD, ATTACHED]
    site.see_pages("doc-1")
    approve(seen=seen_on(page))
    site.work()
    assert list_titles(site) == [STANDARD, f"H-02 {TITLE}"]
    assert "spring" not in json.dumps(site._outbox())


def test_nobody_approves_their_own_title(site: Site):
    """Typing one makes a person an author of the document."""
    titles = {site.items("doc-1")[0].id: TITLE}
    site.do(file_titles.save_titles, "doc-1", 1, titles, person=APPROVER, vault=site.vault)
    with pytest.raises(Refused) as refusal:
        site.through("doc-1")
    assert refusal.value.code == "own-work"


def test_a_title_that_somebody_may_not_read_is_refused_with_the_reason(site: Site):
    """What was typed stays in the form, and an emptied field brings back the standard title."""
    type_title(site, "Notes about Child A")
    type_title(site, "")
    withhold_secret(site)
    for title, reason in {
        "Notes about Amelia": "it matches the register",
        "Letter from Dr Okonkwo": "could identify somebody",
        "Visit of 14 March 2025": "too exact",
        SECRET: "withheld in this case",
        "long " * 30: "Shorten the title",
        "Notes \u202eailemA": "invisible characters",
    }.items():
        page = type_title(site, title, 422)
        assert reason in page, title
        assert f'value="{title}"' in page
    site.prove.finds = [FOUND, FOUND]
    assert "Use other words" in type_title(site, "What only the verifier finds", 422)
    site.through("doc-1")
    assert list_titles(site) == [STANDARD, ATTACHED]


def test_a_later_register_entry_takes_a_title_back(site: Site):
    """Another entry leaves it alone; approved again, the file has its standard title."""
    type_title(site, "Notes on the zorbly visit")
    site.through("doc-1")
    site.add_name("Uncle", "Quentin")
    site.work()
    assert list_titles(site) == [STANDARD, "H-02 Notes on the zorbly visit"]
    site.add_name("Uncle", "Zorbly")
    site.work()
    assert list_titles(site) == []
    assert "Change “zorbly”" in site.browser(OFFICER).get(PAGE)
    site.approve("doc-1")
    site.work()
    assert list_titles(site) == [STANDARD, ATTACHED]


def test_a_later_secret_takes_a_title_back_from_those_it_is_kept_from(site: Site):
    """The reviewer keeps it."""
    type_title(site, SECRET)
    site.through("doc-1", "REVIEWER", MOTHER)
    assert list_titles(site, MOTHER) == [STANDARD, f"H-02 {SECRET}"]
    withhold_secret(site)
    site.work()
    assert (list_titles(site, MOTHER), list_titles(site)) == ([], [STANDARD, f"H-02 {SECRET}"])


def test_a_withheld_file_has_no_title(site: Site):
    """Not even the kind of file is told."""
    type_title(site, TITLE)
    withhold(site, "doc-1", whole=True)
    site.through("doc-1", "REVIEWER", MOTHER)
    assert (list_titles(site, MOTHER), list_titles(site)) == (["", ""], [STANDARD, f"H-02 {TITLE}"])


def test_a_sealed_title_cannot_be_guessed_from_the_log_or_swapped_by_a_retry(room: Room):
    """Sizes are all the same and digests all differ."""
    seal = partial(seal_title, CASE, vault=room.vault, actor=TESTER)
    assert all([seal("a", TITLE), seal("b", TITLE), seal("c", ""), seal("a", TITLE)])
    assert not seal("a", STANDARD)
    sealed = [room.vault.describe(f"{one}.title") for one in "abc"]
    assert (len({one.size for one in sealed}), len({one.sha256 for one in sealed})) == (1, 3)


def test_a_typed_title_is_not_for_a_reader_from_whom_a_passage_of_its_file_is_withheld(site: Site):
    """It may say in other words what the passage is about."""
    type_title(site, "Complaint by the woman next door")
    withhold(site, "doc-1", item=site.items("doc-1")[1].id, start=4, end=9)
    site.through("doc-1", "REVIEWER", MOTHER)
    assert list_titles(site, MOTHER) == [STANDARD, ATTACHED]
    assert list_titles(site)[1] == "H-02 Complaint by the woman next door"
