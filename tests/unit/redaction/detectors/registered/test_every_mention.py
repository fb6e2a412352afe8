"""Any registered name, of any origin, in any form it is written in, is covered; its words are not.

Names, forms and surroundings are drawn independently, so no rule can be fitted to one sentence.
"""

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from tests.builders.detectors.detecting import detect
from tests.builders.detectors.mentions import (
    AROUND,
    FORMS,
    register,
    uncovered,
    words,
)

NAMES = [
    "Oluwaseun Adeyemi", "Chukwuemeka Nwosu", "Ngozi Okonjo", "Folasade Balogun", "Kwabena Mensah",
    "Tendai Chigumbura", "Abdirahman Warsame", "Piotr Wiśniewski", "Agnieszka Zielińska",
    "Zbigniew Łukaszewicz", "Siobhán Ní Bhriain", "Niamh O'Sullivan", "Conor McLoughlin",
    "Rhys Llewellyn", "Angharad ap Gwilym", "Bronwen Prydderch", "Priya Raghunathan",
    "Harpreet Kaur Dhaliwal", "Mohammed Imran Chaudhry", "Fatema Begum", "Tanvir Rahman",
    "Thanushan Sivakumar", "Xiaoming Zhang", "Wing Yan Cheung", "Thị Minh Nguyễn", "Yusuf Al-Hassan",
    "Layla bint Khalid", "Omar El Sayed", "Mehmet Yıldırım", "Ayşe Çelik", "Gheorghe Ionescu",
    "Ștefan Brânză", "José Luís Gonçalves", "María Fernández Ruiz", "Jürgen Großmann",
    "Søren Kjærgaard", "Björn Sigurðsson", "Jan van der Berg", "Ludwig von Hohenfels",
    "Mary-Anne Smith-Jones", "Zachary Featherstone-Haugh", "D'Arcy Beaumont", "Kyle Barraclough",
    "Chantelle Entwistle", "Darren Postlethwaite", "Joshua Okafor", "Kateryna Shevchenko",
    "Dmitri Volkov", "Giorgos Papadopoulos", "Nomvula Dlamini", "Tāne Wiremu", "Ioana-Maria Pop",
    "Kiran Ali", "Li Wei", "Jo Li", "Ana Sá", "Fatima binti Osman", "Angharad ferch Gwilym",
    "Mairead Mac an Bhaird", "Ka Ho Lam", "Duc Tran", "Maria de la Cruz", "Bo Cook", "Dylan Thackray",
]  # fmt: skip
WORD_NAMES = [
    "Grace King", "Will Banks", "Mark Young", "May Leeds", "Hope Rose", "Rose Dean", "Dean Summers",
    "Summer Hill", "Faith Carter", "Joy Moon", "Frank Best", "Art Wood", "Chase Winter", "Bill Price",
]  # fmt: skip


@settings(max_examples=300, deadline=None)
@given(st.sampled_from(NAMES), st.sampled_from(sorted(FORMS)), st.sampled_from(AROUND))
def test_every_form_of_every_name_is_covered(name: str, shape: str, around: str) -> None:
    """Nothing of a registered name stays readable, however it is written."""
    form = FORMS[shape](name)
    assert uncovered(around, form, name) == ""


@settings(max_examples=300, deadline=None)
@given(st.sampled_from(WORD_NAMES), st.sampled_from(sorted(FORMS)), st.sampled_from(AROUND))
def test_every_form_of_a_name_made_of_words_is_covered(name: str, shape: str, around: str) -> None:
    """A first name and surname that are both words are still covered in every form."""
    form = FORMS[shape](name)
    assert uncovered(around, form, name) == ""


ALONE = [
    "It was noted that {} came home.", "{} was seen at home.", "Seen: {}", "We met {}, who wept.",
    "({})", "On 3 March {} rang the duty desk.", "spoke to {} today", "Re: {}\n", "she said {} had left",
    "mum told {} to stop", "{}: im sad\n", "{}'s coat was wet", "his sister {} cried",
    "{}, her mother and the SW", "10:42 {} arrived", "and {} hit him", "dad, {} and baby",
]  # fmt: skip
IN_SMALL = [
    "spoke to {} today", "his sister {} cried", "we asked {} about it", "home visit, lives with {} now",
    "and {} said no", "mum told {} off",
]  # fmt: skip


@settings(max_examples=300, deadline=None)
@given(st.sampled_from(NAMES + WORD_NAMES), st.sampled_from((0, 1)), st.sampled_from(ALONE))
def test_one_part_of_a_name_is_covered(name: str, part: int, around: str) -> None:
    """First name or surname alone, with a capital, is covered in a person's place."""
    form = words(name)[part]
    assert uncovered(around, form, name) == ""


@settings(max_examples=200, deadline=None)
@given(st.sampled_from(NAMES + WORD_NAMES), st.sampled_from(IN_SMALL))
def test_a_first_name_in_small_letters_is_covered_in_a_persons_place(
    name: str, around: str
) -> None:
    """Typed without a capital, even a name that is a word is proposed where a person is meant."""
    form = words(name)[0].lower()
    assert uncovered(around, form, name) == ""


INITIALS = [
    ("{} said he was cold.", "JO"), ("spoke to {} today", "JO"), ("We saw {}'s bruise", "JO"),
    ("{}: i dont know\n", "JO"), ("concerns about {}.", "JO"), ("- {} to be seen", "JO"),
    ("{} (7) was seen", "JO"), ("{} and baby were home", "JO"), ("met {} today", "J.O."),
    ("({})", "J. O."), ("met {} today", "J.Okafor"), ("by {}", "JOkafor"), ("met {} today", "Okafor J"),
    ("met {} today", "Okafor, J."), ("met {} today", "Josh O"), ("met {} today", "Joshua O."),
    ("met {} today", "Master J Okafor"), ("met {}", "OKAFOR (Joshua)"), ("met {}", "Joshua (Josh) Okafor"),
    ("tag {}", "#joshokafor"), ("mail {}", "okaforj@example.org"), ("x {} y", "Joshua | Okafor"),
    ("x {} y", "JoshuaOKAFOR"), ("met {} today", "Joshie"), ("met {} today", "Josh Okafor"),
]  # fmt: skip


@pytest.mark.parametrize(("around", "form"), INITIALS)
def test_initials_short_forms_and_pet_names_are_covered(around: str, form: str) -> None:
    """Initials alone, beside a name part, and nicknames lead back to the person."""
    text, start = around.format(form), around.index("{}")
    hidden = {i for s in detect(text, register("Joshua Okafor")) for i in range(s.start, s.end)}
    assert [c for i, c in enumerate(form, start) if c.isalnum() and i not in hidden] == []


def test_a_firm_rule_lends_its_certainty_to_a_doubtful_register_match() -> None:
    """Initials that a rule takes for a person keep the label of the person they stand for."""
    text = "We saw JO's bruise"
    assert [s.label for s in detect(text, register("Joshua Okafor"))] == ["Child A"]


@pytest.mark.parametrize("text", ["The JO form was used.", "JO SERVICES LTD", "an JO test"])
def test_initials_in_another_use_are_no_mention(text: str) -> None:
    """After an article, or in a heading, letters are an abbreviation."""
    found = detect(text, register("Joshua Okafor"))
    assert [s for s in found if s.detector == "register"] == []


KEPT = [
    "in the hope that things improve", "She may attend the clinic", "Dad will attend on Monday",
    "a young person", "marks of injury were seen", "a mark of injury", "rose to leave",
    "The young person's views were heard", "Young people were asked", "It may be that she left",
    "I hope to see you", "We hope he will come", "He rose from his chair", "by the grace of God",
    "the Dean of the faculty", "the summer term", "over the summer holidays", "Summer term starts",
    "the banks of the river", "food banks are used", "pass the bill to parents", "an art lesson",
    "to be frank with you", "a frank discussion", "in good faith", "Faith groups attended",
    "joy and sadness", "gave chase", "the best interests of the child", "Best wishes", "last winter",
    "the price of food", "the hill behind school", "a full moon", "a wood burner", "will need support",
    "may have been hit", "please mark this", "a bruise mark on the arm", "willing to engage",
    "Staff hope that it helps", "the rose garden", "prices rose in May", "in May 2021", "on 4 May",
    "since May", "from May to June", "Grace period", "with good grace", "young carers group",
    "mum will call", "the child may be at risk", "no marks were seen", "the young mother",
]  # fmt: skip


@settings(max_examples=300, deadline=None)
@given(
    st.sampled_from(WORD_NAMES),
    st.sampled_from(KEPT),
    st.sampled_from(["{}", "{}, and so on.", "Last week: {}.", "\n{}\n", "We noted {} then."]),
)
def test_the_words_of_a_name_stay_words(name: str, phrase: str, around: str) -> None:
    """A registered Hope Rose does not take hope and roses out of ordinary sentences."""
    text = around.format(phrase)
    assert [s for s in detect(text, register(name)) if s.detector == "register"] == []
