"""Two fathers, one mother, and a sibling who is placed for adoption: each reads only their own."""

import pytest

from services.commands.demo.stories import cast
from services.commands.demo.stories.client import wait_for
from services.commands.demo.stories.story import READERS, Story
from services.redaction.domain.records import EditionState
from services.redaction.engine.copies import pipeline
from tests.builders import files
from tests.builders.journeys.fathers import DISCLOSURE, OWN, B, read_by
from tests.builders.redaction.site import make_site
from tests.builders.redaction.withholding import found, proved, text_of, withhold, words_of
from tests.installations import Lockgate, fresh_settings

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("without_ocr")]

ADOPTER = {
    "label": "Adopter 1", "kind": "person", "role": "other", "names": ["Imogen Verrall"],
    "addresses": ["5 Tenter Croft, Skipton BD23 1ZZ"],
}  # fmt: skip
INFORMANT = "A neighbour reported shouting and breaking glass on most weekends."
REPORT = files.pdf_text([[
    "The school has known the household for three years.",
    "Rebecca Ashworth collects the children.",
    "Daniel Kwame Mensah lives at Flat 3, 27 Corporation Street, Dewsbury WF13 1QW.",
    "Liam Patrick Doyle lives at 9 Quarry Rise, Halifax HX1 5ZZ.",
    DISCLOSURE,
    "Attendance stayed good.",
    INFORMANT,
    "Kofi is now placed with Imogen Verrall at 5 Tenter Croft, Skipton BD23 1ZZ.",
]])  # fmt: skip
SPOKEN = {"teaching assistant", "locked door", "neighbour", "breaking glass"}
PLACEMENT = {"Verrall", "Tenter Croft", "BD23 1ZZ"}
PERSONAL = PLACEMENT.union(*OWN.values())


@pytest.mark.long
def test_a_disclosure_and_an_informant_are_withheld_from_one_father(tmp_path, monkeypatch):
    """They are not in his file, his reader or his search; the reviewer and the other have them."""
    monkeypatch.setitem(cast.REGISTER, "entries", [*cast.REGISTER["entries"], ADOPTER])
    running = Lockgate(fresh_settings(tmp_path / "data"))
    try:
        story = Story(running.players(), lambda _: None, audiences=tuple(READERS.values()))
        story.open_case()
        story.invite()
        story.fill_register()
        story.ask_agencies()
        story.documents.append(story._send("school", "report.pdf", REPORT))
        story.decide_redactions()

        approver = story.players["approver"]
        place = f"/redaction/api/v1/documents/{story.documents[0]}"
        early = approver.attempt("POST", f"{place}/approvals", json={"audiences": [B]})
        assert early.json()["code"] == "passages-not-submitted"
        asking = f"/redaction/documents/{story.documents[0]}/withhold"
        for said, why in ((DISCLOSURE, "disclosure"), (INFORMANT, "informant")):
            approver.submit(
                asking, f"{asking}/at-approval", what="words", first=said, audience=B, reason=why
            )
        story.approve()

        manager = story.players["manager"]
        for key, audience in READERS.items():
            reader = story.players[key]
            (release,) = wait_for(
                "a release", lambda r=reader: r.api("GET", "/library/api/v1/releases")
            )
            manager.api(
                "PUT", f"/library/api/v1/releases/{release['id']}/downloads", json={"allowed": True}
            )
            api, file, page = read_by(reader)
            wanted = {"Attendance"} | (set() if audience == B else SPOKEN)
            asked = SPOKEN | PLACEMENT | {"Attendance"}
            hit = {
                one
                for one in asked
                if reader.api("GET", f"{api}/search", params={"words": one})["total"]
            }
            assert found(file, asked) == {one for one in asked if one in page} == hit == wanted, key
            paper = page.partition('class="reader-sheets"')[2]
            assert ("[Withheld]" in paper) == ("[Withheld]" in words_of(file)) == (audience == B)
            assert not found(file, {"disclosure", "informant"})
    finally:
        running.stop()


def test_four_bundles_differ_by_their_own_and_a_broken_withholding_fails_the_proof(
    make_database, clock, monkeypatch
):
    """The placement is in none. A builder that forgets the passages releases nothing to him."""
    site = make_site(make_database, clock, really_prove=True)
    site.open_case({**cast.REGISTER, "entries": [*cast.REGISTER["entries"], ADOPTER]})
    site.accept("doc-1", REPORT)
    site.decide_all("doc-1")
    text = text_of(site, site.items("doc-1")[0])
    for said in (DISCLOSURE, INFORMANT):
        withhold(site, B, start=text.index(said), end=text.index(said) + len(said))
    with monkeypatch.context() as broken:
        broken.setattr(pipeline, "with_withheld", lambda _text, labels, _withheld: labels)
        broken.setattr(pipeline, "with_covers", lambda _reading, _withheld, boxes, *_rest: boxes)
        site.through("doc-1", B)
    (stopped,) = site.editions("doc-1", EditionState.BLOCKED)
    assert (stopped.reason, stopped.places) == ("verifier-found", ("withheld passage page 1",))
    assert not site.sent("edition.proved")

    site.through("doc-1", *OWN)
    for audience, own in OWN.items():
        spoken = set() if audience == B else SPOKEN
        assert found(*proved(site, audience), PERSONAL | SPOKEN) == own | spoken, audience
