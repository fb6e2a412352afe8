"""What a freedom of information letter must say when it keeps something back (section 17)."""

import pytest

from tests.builders.intake.information_requests import HER, Answering

REASONS = "It would tell a suspect what is known."
BALANCE = "Openness matters, but a fair trial matters more."


@pytest.fixture
def at(tmp_path):
    """A request, and a document that is approved for the public."""
    made = Answering(tmp_path)
    made.on(2027, 3, 24)
    made.document = made.hand_in()
    made.edition = made.prove(made.document)
    made.receive()
    yield made
    made.close()


@pytest.mark.parametrize("extent", ["partly_withheld", "wholly_withheld"])
def test_a_partial_refusal_gives_the_exemption_its_reasons_and_the_balance(at, extent):
    """The letter cannot be sent without each; only a qualified exemption needs the balance."""
    at.send_schedule(at.edition, **{extent: [at.document]})
    for given, wanted in (
        ({}, "name the exemptions"),
        ({"exemptions": ["s40"]}, "say why"),
        ({"exemptions": ["s31", "s40"], "reasons": REASONS}, "public interest"),
    ):
        at.write_answer(**given)
        assert at.press().status_code == 422
        assert wanted in at.read_step()
    at.write_answer(exemptions=["s40"], reasons=REASONS)
    assert "Read the letter" in at.read_step()
    at.write_answer(exemptions=["s31", "s40"], reasons=REASONS, balance=BALANCE)
    letter = at.read_page().split("The letter")[-1]
    for words in ("Section 31", REASONS, BALANCE, "internal review", "section 50"):
        assert words in letter
    at.approve_letter()
    assert at.press(file="answer.pdf").status_code == 200


def test_a_whole_refusal_under_a_qualified_exemption_gives_the_balance(at):
    """Its reasons may be in the letter's own words."""
    at.write_answer("refused", exemptions=["s30"], words=REASONS)
    assert at.press().status_code == 422
    at.write_answer("refused", exemptions=["s30"], words=REASONS, balance=BALANCE)
    at.approve_letter()


def test_an_answer_can_say_that_the_partnership_is_not_a_public_authority(at):
    """It needs no schedule, claims no exemption, and is no answer to subject access."""
    answer = {"to": at.to, "answer": "not-a-public-authority"}
    assert "Untick" in at.refused("information-answer", answer | {"exemptions": ["s40"]})
    at.adds("information-answer", answer)
    assert "is not a public authority" in at.read_page().split("The letter")[-1]
    at.approve_letter()
    assert at.press(file="answer.pdf").status_code == 200
    at.receive(HER)
    assert "only for freedom" in at.refused("information-answer", answer | {"to": at.to})


def test_the_letter_says_in_which_ways_each_copy_differs(at):
    """A copy from which nothing was taken says so."""
    at.send_schedule(at.edition, taken_out=[])
    at.write_answer()
    assert "nothing is withheld" in at.read_page()
    ways = [f"{at.document}.words", f"{at.document}.passages"]
    at.send_schedule(at.edition, partly_withheld=[at.document], taken_out=ways)
    assert "part of it is withheld: passages withheld; words removed" in at.read_page()
