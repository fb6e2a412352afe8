"""A relative chooses whether and how to take part, and who helps them."""

from services.intake.domain.documents.accepted import OwnDocument
from services.intake.people.handlers import directory
from shared.contracts.envelope import Event
from tests.builders.intake.room import LA
from tests.builders.intake.taking_part import ANN, family
from tests.builders.intake.writers import logged, standing, word_of
from tests.plain_words import jargon_in, said

__all__ = ["family"]

AGAIN = {"who": "family", "reason": "The police ask for time", "again": "2027-06-01"}


def test_a_relative_is_invited_declines_and_changes_their_mind(family):
    """Before the invitation their page speaks of no review; a refusal stops the emails."""
    assert "review" not in said(family.mother.get("/taking-part").text)
    assert family.choose("choice", part="yes").status_code == 422
    assert family.record("family-invitation", email="yes").status_code == 201
    assert "It is fine to say no" in family.mother.get(family.here).text
    family.choose("choice", part="no")
    assert "Declined" in family.manager.get(family.all).text
    family.record("family-invitation", email="yes")
    assert family.notices().count("family-invited") == 1
    family.choose("choice", part="yes")
    page = family.mother.get(family.here).text
    assert "You are taking part" in page
    assert jargon_in(page) == jargon_in(family.manager.get(family.all).text) == []
    assert (family.emails(), family.notices().count("family-chose")) == ([False, True], 2)


def test_a_change_to_how_a_relative_is_contacted_begins_with_what_they_said(family):
    """A blank form would drop their safe times."""
    made = family.record("family-way", way="phone", safe_time="Mornings").json["id"]
    link = f"/cases/{family.case}/family-way?change={made}"
    assert link in family.manager.get(family.all).text
    assert 'value="Mornings"' in family.manager.get(link).text


def test_nobody_is_invited_who_is_not_to_be_told_yet(family):
    """The reason on record for the whole family covers each of them."""
    assert family.record("family-not-told", **AGAIN).status_code == 201
    assert family.record("family-invitation", email="yes").status_code == 422


def test_emails_go_only_where_they_cannot_contradict_a_choice(family):
    """Another way, a safe time and a new address each stop them, on the page of the link too."""
    family.choose("way", way="email")
    family.choose("way", way="email", safe_time="When he is at work")
    family.choose("way", way="email", where="new@example.org")
    family.record("family-way", way="phone", safe_time="Not while Kofi is there")
    assert family.emails() == [True, False, False, False]
    assert "Not while Kofi is there" in family.manager.get(family.all).text
    assert "Kofi" not in family.mother.get(family.here).text
    assert b"Kofi" not in family.site.database()
    refused = family.choose("way", safe_time="Mornings")
    assert (refused.status_code, 'value="Mornings"' in refused.text) == (422, True)
    assert "They get no emails" in family.press("renew").text


def test_an_advocate_comes_in_once_confirmed_and_is_out_at_once_when_removed(family):
    """They choose nothing for the relative, and are no relative in letters or lists."""
    ann = family.advocate()
    assert "You are here as an advocate" in ann.get(family.here).text
    for step, body in (
        ("choice", {"part": "no"}),
        ("advocate", ANN),
        ("contribution", {"words": "x"}),
    ):
        assert ann.api("POST", f"{family.here}/{step}", json=body).status_code == 409
    assert "Ann Reed" not in family.manager.get(f"/cases/{family.case}/family").text
    assert "They can read your documents" in family.mother.get(family.here).text
    assert family.choose("advocate", **ANN).status_code == 422
    assert ann.is_in
    family.choose("advocate", wish="remove")
    assert (ann.is_in, family.mother.is_in) == (False, True)
    assert len(family.site.events("membership.revoked")) == 1


def test_an_advocate_leaves_with_the_relative(family):
    """One whose link the manager stopped can be chosen again, and must be confirmed again."""
    hers, first = family.page, family.advocate()
    family.press("revoke")
    assert "Add an advocate" in family.mother.get(family.here).text
    second = family.advocate()
    assert (first.is_in, second.is_in) == (False, True)
    family.page = hers
    family.press("revoke")
    assert not second.is_in


def test_only_the_advocate_whom_the_relative_still_wants_is_let_in(family):
    """A wrong address is kept as typed, and makes no link."""
    family.record("family-advocate", **ANN)
    chosen = family.chosen()
    wrong = family.confirm(chosen, "ann at home")
    assert (wrong.status_code, "ann at home" in wrong.text) == (422, True)
    family.choose("advocate", wish="remove")
    assert family.confirm(chosen).status_code == 422
    assert len(logged(family.site, "guest-link-made")) == 1


def test_a_contribution_is_a_document_for_the_reviewer_alone(family):
    """Sent twice it is kept once; the manager can take one down by telephone."""
    assert family.choose("contribution", words="She sang.").status_code == 422
    family.record("family-invitation", email="no")
    assert [family.choose("contribution", words="She sang.").status_code for _ in "12"] == [
        303,
        303,
    ]
    document = standing(family.site, family.case, "family-contribution", "REVIEWER")
    assert "She sang." in [one.text for one in word_of(family.site, document).paragraphs]
    assert family.record("family-part/contribution", words="She danced.").status_code == 201
    assert [one.audience for one in family.site.find(OwnDocument)] == ["REVIEWER"] * 2
    assert "We got your last words" in family.mother.get(family.here).text


def test_one_relative_learns_nothing_of_another(family):
    """The father's page and answer are the same, whatever the mother does; he cannot act as her."""

    def his():
        return said(family.father.get(family.here).text), family.father.api("GET", family.here).json

    family.record("family-invitation", who="per-father", email="no")
    before = his()
    family.record("family-invitation", email="no")
    family.choose("way", way="letter", where="The refuge")
    family.choose("contribution", words="She sang.")
    family.advocate()
    assert his() == before
    family.father.send(f"{family.here}/choice", {"who": family.her, "part": "no"}, of=family.here)
    assert family.mother.api("GET", family.here).json["part"] == ""
    for page in ("family-part", "family-way", "family-advocate"):
        assert family.father.get(f"/cases/{family.case}/{page}").status_code in {403, 404}


def test_a_recall_of_the_relatives_bundle_shuts_their_advocate_out(family):
    """Nor can another be let in while it lasts."""
    ann, site = family.advocate(), family.site
    body = {
        "release": "rel-1",
        "audience": "FAMILY:Mother",
        "person": family.her,
        "reason": "safety",
    }
    event = Event(
        "evt-1", "release.recalled", 1, "storage", site.clock.now(), family.case, "rel-1", 1, body
    )
    with site.unit() as uow:
        site.service.consumers[event.type](event, uow)
    assert not ann.is_in
    family.record("family-advocate", **ANN)
    assert "access was removed" in family.confirm(family.chosen()).text


def test_an_advocate_is_refused_if_the_relative_gave_a_professionals_address(family):
    """The manager leaves the address box empty."""
    site = family.site
    site.appoint_all(family.case)
    with site.units() as uow:
        (signatory,) = directory.see_some([LA], uow=uow, vault=site.vault)
    family.choose("advocate", **ANN | {"reach": f"01632 960002 or {signatory.email.upper()}."})

    answer = family.confirm(family.chosen(), email="")
    assert (answer.status_code, "cannot be both" in answer.text) == (422, True)
    assert logged(site, "advocate-confirmed") == []
