"""The people of the case benchmark mend a document that comes back, and leave none out."""

import pytest

from benchmarks.case.measure import serve_folder
from benchmarks.case.mending import name_place
from benchmarks.case.papers import Family, Paper
from benchmarks.case.review import Review
from benchmarks.page import PROJECT


@pytest.mark.long
def test_a_copy_that_shows_what_its_original_hides_is_mended_and_delivered(tmp_path):
    """No detector proposes the word again, so the officer has to find it by the other copy."""
    family = Family()
    text = "\n\n".join(["They met Edith Crabtree at the door.", *family.write_pages(1)[0]])
    papers = [Paper("notes.txt", f"{text}{end}".encode(), 1, b"") for end in ("", " She left.")]
    with serve_folder(PROJECT, tmp_path) as settings:
        review = Review.open(settings, family.register)
        documents = review.submit(papers)
        officer, place = review.story.players["redaction-officer"], name_place(documents[1])

        def list_marks():
            marks = officer.api("GET", f"{place}/workbench")["marks"]
            return [one for one in marks if one["end"] <= len("They met Edith Crabtree")]

        officer.api("DELETE", f"{place}/submission")
        kept = {"op": "decide", "state": "rejected", "scope": "here", "key": "k" * 32}
        kept["marks"] = {one["id"]: one["state"] for one in list_marks()}
        officer.api("POST", f"{place}/changes", json={"changes": [kept]})
        assert [one["state"] for one in list_marks()] == ["rejected"]
        officer.api("POST", f"{place}/submission")
        review.deliver(documents)
        assert review.counts.sent_back == 1
        assert "accepted" in [one["state"] for one in list_marks()]
