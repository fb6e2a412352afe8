"""People, places and numbers are decided once, for every document of a case."""

from dataclasses import replace

import pytest
from lxml import html

from services.redaction.domain.marks.term_records import FileTerms
from services.redaction.domain.records import EditionState, Proposal, ProposalState
from shared.domain.access.policy import Role
from tests.builders.redaction.case_table import (
    COLLEAGUE,
    PAGE,
    THIRD,
    read_first_page,
    table,
)
from tests.builders.redaction.room import APPROVER, CASE, OFFICER
from tests.builders.redaction.site import HERE
from tests.builders.redaction.workbench import Bench

__all__ = ["table"]


def test_a_row_has_its_forms_its_counts_and_three_sentences(table):
    """One for a person, one for a place, one for all phone numbers; none for a date."""
    row = table.row("Edith Crabtree")
    assert [(one["text"], one["places"]) for one in row["forms"]] == [
        ("Edith Crabtree", 2), ("Mrs Crabtree", 1),
    ]  # fmt: skip
    assert (row["places"], row["documents"], row["state"]) == (3, 2, "open")
    said = table.ask("GET", f"/rows/{row['id']}")["sentences"]
    assert sorted(one["before"] + one["words"] + one["after"] for one in said) == [
        "Amelia was seen on 3 March 2025 by Edith Crabtree, a neighbour.",
        "Edith Crabtree rang 07700 900123.",
        "Mrs Crabtree called again from 07700 900456.",
    ]
    assert table.row("07700 900123") == table.row("07700 900456")
    assert [one["section"] for one in table.ask("GET")] == ["people", "people", "places", "numbers"]
    assert table.states("one", "3 March 2025") == ["accepted"]


def test_taking_out_holds_for_earlier_and_later_documents_and_one_undo_takes_it_back(table):
    """Also for a form of the name, or a number, that nobody had seen."""
    made = table.do("take-out", "Edith Crabtree")
    table.do("take-out", "07700 900123")
    table.upload(three=THIRD)
    assert made["changed"] == 3
    assert table.states("two", "Mrs Crabtree") == ["accepted"]
    [later] = Bench(table.site, "three").marks("Mrs E Crabtree")
    assert (later["state"], later["by_case"]) == ("accepted", True)
    assert table.states("three", "07700 900789") == ["accepted"]
    assert table.states("three", "Dewsbury") == ["open"]
    table.undo(made)
    assert table.row("Edith Crabtree")["undecided"] == 4
    assert table.row("07700 900123")["undecided"] == 0


def test_a_decision_on_a_page_or_through_the_older_api_holds_for_the_case(table):
    """One mention of two is an exception, unless it is said to be for the case."""
    bench = Bench(table.site, "one")
    first, _ = bench.marks("Edith Crabtree")
    bench.undo(bench.decide([first], "accepted"))
    bench.decide(bench.marks("Dewsbury"), "accepted", scope="here")
    assert table.states("two", "Mrs Crabtree") + table.states("two", "Dewsbury") == ["open"] * 2
    made = bench.decide([first], "accepted", scope="case")
    assert (made["changed"], table.states("two", "Mrs Crabtree")) == (3, ["accepted"])
    bench.undo(made)
    assert table.row("Edith Crabtree")["undecided"] == 3
    bench.ask("POST", "/decisions/rest")
    assert table.states("two", "Mrs Crabtree") == ["accepted"]
    assert table.states("two", "07700 900456") == ["open"]


def test_one_place_can_be_an_exception_for_any_officer(table):
    """It stays when the row is decided again, and asks for no Keep in the case."""
    table.do("take-out", "Dewsbury")
    bench = Bench(table.site, "two", COLLEAGUE)
    assert bench.decide(bench.marks("Dewsbury"), "rejected")["conflicts"] == []
    table.do("label", "Dewsbury", role="the family's town")
    table.upload(three=THIRD)
    row = table.row("Dewsbury")
    assert (row["state"], row["kept"], row["taken_out"]) == ("taken-out", 1, 2)


def test_a_keep_spreads_only_once_both_readers_have_agreed(table):
    """Not on the officer's word, nor after a disagreement, nor without a reason."""
    bench = Bench(table.site, "one")
    bench.decide(bench.marks("Dewsbury"), "rejected", scope="case")
    [waits] = Bench(table.site, "two").marks("Dewsbury")
    assert (waits["state"], waits["keep_waits"]) == ("open", True)
    table.second.do("disagree", "Dewsbury")
    assert table.row("Dewsbury")["second_reader"] == "disagreed"
    table.second.do("agree", "Dewsbury", 422, reason="known-to-recipient")
    assert table.states("two", "Dewsbury") == ["accepted"]
    agreed = table.second.do("agree", "Dewsbury", reason="already-public")
    table.upload(three=THIRD)
    assert table.states("two", "Dewsbury") + table.states("three", "Dewsbury") == ["rejected"] * 2
    table.second.undo(agreed)
    assert table.states("three", "Dewsbury") == ["accepted"]  # the disagreement holds again


def test_nobody_agrees_with_their_own_keep(table):
    """Even where one person is officer and second reader."""
    table.site.hear(
        "membership.granted", membership="mem-3", person=OFFICER,
        role=Role.REDACTION_APPROVER.value, agency="", audience="",
    )  # fmt: skip
    table.do("keep", "Dewsbury")
    row = table.row("Dewsbury")
    body = {"key": "k" * 8, "op": "agree", "row": row["id"], "version": row["version"]}
    answer = table.ask("POST", "/confirmations", 403, json=body | {"reason": "already-public"})
    assert "own-work" in str(answer)
    assert table.states("two", "Dewsbury") == ["open"]


def test_a_keep_holds_only_for_the_forms_that_were_seen_and_never_for_the_register(table):
    """A later form is asked about."""
    table.keep("Edith Crabtree")
    table.upload(three=THIRD)
    assert table.states("two", "Mrs Crabtree") == ["rejected"]
    assert table.states("three", "Mrs E Crabtree") == ["open"]
    assert table.row("Edith Crabtree")["state"] == "open"
    assert "register" in table.do("keep", "Amelia", 422)["detail"]


def test_one_number_is_kept_apart_from_its_kind(table):
    """It stays taken out until the second reader agrees."""
    table.do("take-out", "07700 900123")
    row = table.row("07700 900123")
    table.do("keep", row, 422)
    table.do("keep", row, forms=[one["id"] for one in row["forms"] if one["text"][-1] == "6"])
    assert table.states("two", "07700 900456") == ["accepted"]
    table.second.do("agree", "07700 900456", reason="already-public")
    assert table.states("two", "07700 900456") == ["rejected"]
    assert table.states("one", "07700 900123") == ["accepted"]


@pytest.mark.parametrize("way", ["table", "undo", "page"])
def test_a_keep_that_ends_withdraws_the_copies_that_show_it(table, way):
    """The document goes back to the second reader, with the words taken out."""
    site = table.site
    made = table.do("keep", "Dewsbury")
    table.second.do("agree", "Dewsbury", reason="already-public")
    site.through("two")
    [copy] = site.editions("two", EditionState.PROVED)
    assert "Dewsbury" in read_first_page(site, copy)
    if way == "page":
        bench = Bench(site, "one")
        bench.decide(bench.marks("Dewsbury"), "accepted", scope="case")
    else:
        table.undo(made) if way == "undo" else table.do("take-out", "Dewsbury")
    assert not site.editions("two", EditionState.PROVED)
    site.approve("two")
    site.work()
    [copy] = site.editions("two", EditionState.PROVED)
    assert "moved to [Place 1]" in read_first_page(site, copy)


def test_two_officers_who_decide_one_row_at_once_lose_nothing(table):
    """The first decision stands and the second officer is told; one that agrees is no conflict."""
    other, row = replace(table, person=COLLEAGUE), table.row("Edith Crabtree")
    table.do("label", row, role="a neighbour")
    assert "colleague" in other.do("keep", row, 409)["detail"]
    other.do("label", row, 409, role="an aunt")
    other.do("take-out", row)
    now = table.row("Edith Crabtree")
    assert (now["state"], now["role"], now["taken_out"]) == ("taken-out", "a neighbour", 3)


def test_a_row_is_confirmed_once_and_again_only_when_an_officer_changes_it(table):
    """A later form asks nobody; a new label or role does."""
    table.second.do("agree", "Edith Crabtree", 409)
    table.do("take-out", "Edith Crabtree")
    stale = table.row("Edith Crabtree")
    table.second.do("agree", stale)
    table.upload(three=THIRD)
    assert table.row("Edith Crabtree")["second_reader"] == "agreed"
    table.do("label", "Edith Crabtree", label="Neighbour 1", role="a neighbour")
    row = table.row("Edith Crabtree")
    assert (row["label"], row["role"], row["second_reader"]) == ("Neighbour 1", "a neighbour", "")
    table.second.do("agree", row | {"version": stale["version"]}, 409)
    assert Bench(table.site, "two").marks("Mrs Crabtree")[0]["label"] == "Neighbour 1"


@pytest.mark.parametrize(
    "typed", [{"role": "Amelia's neighbour"}, {"role": "Mrs Crabtree"}, {"label": "Edith 1"}]
)
def test_a_label_or_role_holds_no_name(table, typed):
    """Neither a registered one nor one that was found."""
    assert "recipients would read it" in table.do("label", "Dewsbury", 422, **typed)["detail"]


def test_rows_are_split_and_merged_and_each_is_undone(table):
    """The labels in the documents follow."""

    def label():
        return Bench(table.site, "two").marks("Mrs Crabtree")[0]["label"]

    row = table.row("Edith Crabtree")
    split = table.do("split", row, forms=[row["forms"][1]["id"]])
    assert table.row("Mrs Crabtree")["label"] == label() != row["label"]
    merged = table.do("merge", "Mrs Crabtree", into=row["id"])
    assert (table.row("Mrs Crabtree")["taken_out"], label()) == (3, row["label"])
    table.undo(merged)
    assert (table.row("Mrs Crabtree")["undecided"], table.row("Edith Crabtree")["undecided"]) == (
        1, 2,
    )  # fmt: skip
    table.undo(split)
    assert table.row("Mrs Crabtree") == row
    table.do("merge", "Dewsbury", 422, into=row["id"])


def test_a_case_of_an_earlier_release_gets_its_table_and_keeps_its_decisions(table):
    """Its words were never noted, and its dates waited for a decision."""
    site = table.site
    with site.units() as uow:
        for one in uow.find(FileTerms):
            uow.remove(FileTerms, one.id)
        for one in uow.find(Proposal, category="date"):
            uow.save(replace(one, state=ProposalState.OPEN))
        for one in uow.find(Proposal, category="place", document="one"):
            uow.save(replace(one, state=ProposalState.REJECTED, decided_by=COLLEAGUE))
        uow.commit()
    table.do("take-out", "Dewsbury")
    assert table.states("one", "Dewsbury") + table.states("two", "Dewsbury") == [
        "rejected", "accepted",
    ]  # fmt: skip
    assert table.states("one", "3 March 2025") == ["accepted"]


def test_the_table_opens_no_file_and_its_words_go_with_the_source_documents(table):
    """They are sealed under the same keys."""
    site = table.site
    with site.units() as uow:
        sealed = [one.sealed for one in uow.find(FileTerms)]
    assert b"Crabtree" in b"".join(
        site.vault.open_values(f"{CASE}-sources", "redaction-file-terms", sealed)
    )
    opened, read = [], site.vault.read
    site.vault.read = lambda key, context, *more: (
        opened.append(context.kind) or read(key, context, *more)
    )
    assert table.row("Dewsbury")["places"] == 2
    assert opened == ["register"]


def test_the_page_leads_each_reader_through_the_rows_without_javascript(table):
    """The first button of each card, until nothing waits."""

    def press(person, key):
        browser, pressed = table.site.browser(person), 0
        page = html.fromstring(browser.get(PAGE))
        while buttons := page.xpath(f"//button[@data-key='{key}']"):
            form = buttons[0].getparent()
            answer = browser.client.post(
                form.action.removeprefix("/redaction"), data=dict(form.fields),
                headers={"Origin": HERE},
            )  # fmt: skip
            page = html.fromstring(browser.get(answer.location.removeprefix("/redaction")))
            pressed += 1
        assert "You have nothing to do here" in page.text_content()
        return pressed

    assert (press(OFFICER, "t"), press(APPROVER, "c")) == (3, 4)
    assert all(one["second_reader"] == "agreed" for one in table.ask("GET"))
    assert ProposalState.OPEN not in table.site.states("one") + table.site.states("two")


def test_a_keep_that_both_agreed_is_not_asked_about_again_but_for_the_public(table):
    """One that only an officer wants is. An agreement that is taken back takes the words out."""

    def ask(audience):
        kinds = (str(one.risk.kind) for one in table.site.look("two", audience).risks)
        return [one for one in kinds if one.endswith("-kept")]

    bench = Bench(table.site, "two")
    bench.decide(bench.marks("Dewsbury"), "rejected", scope="case")
    table.site.decide_all("two")
    table.site.submit("two")
    assert ask("FAMILY:Mother") == ["place-kept"]
    table.second.do("agree", "Dewsbury", reason="identifies-nobody")
    assert (ask("FAMILY:Mother"), ask("PUBLIC")) == ([], ["place-kept"])
    table.second.do("disagree", "Dewsbury")
    assert table.states("two", "Dewsbury") == ["accepted"]
