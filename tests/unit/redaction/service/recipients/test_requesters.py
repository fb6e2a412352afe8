"""What redaction knows of subject access requesters."""

from dataclasses import replace

from tests.builders.redaction.site import APPROVER, reading_site, submitted


def test_a_requester_is_offered_as_a_recipient_while_her_request_is_open(make_database, clock):
    """She is no relative and is not invited; a late event and an unknown label change nothing."""
    site = reading_site(make_database, clock)
    submitted(site, "doc-1", b"Amelia lives with Becky.")
    approver, box = site.browser(APPROVER), 'value="FAMILY:Child A"'

    def read_page() -> str:
        return approver.get("/documents/doc-1/approval")

    assert box not in read_page()
    asked = {"request": "ask-1", "audience": "FAMILY:Child A"}
    first = site.hear("requester.changed", **asked, open=True)
    site.hear("requester.changed", request="ask-2", audience="FAMILY:Nobody", open=True)
    assert box in read_page()
    assert "Nobody" not in read_page()
    site.again(replace(first, sequence=2, body={**asked, "open": False}))
    site.again(first)
    assert box not in read_page()
