"""Passwords and the codes of locks go, and what is said about them stays."""

import re

import pytest

from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.recipients.policy import replacements
from shared.domain.copies.audience import Audience
from tests.builders.detectors.case_register import EMPTY
from tests.builders.detectors.detecting import detect


def assert_copy(marked):
    """The reviewer loses what stands in angle brackets, and nothing else. A bar parts cells."""
    marked = marked.replace("|", "\t")
    copy = text = re.sub("[<>]", "", marked)
    audience = Audience.parse("REVIEWER")
    for change in reversed(replacements(text, detect(text, EMPTY), audience, EMPTY, Labeller())):
        copy = copy[: change.start] + change.text + copy[change.end :]
    assert copy == re.sub("<.*?>", "[password or code]", marked)


@pytest.mark.parametrize(
    "marked",
    [
        "Visit|Password|BP|Injury\n1|<otter>|120/80|Burn",
        "Visit|Safe word|Risk\n1|<otter>|High",
        "Password|Not known|Allergy|Nuts\nSafe word||Risk|High\nDoor code||Year|2024",
        "Safe word||<pineapple>",
        "Password|<Kettle>|Agreed\nNone|Nuts|Yes",
        "Safe word||<pineapple>|Risk|High",
        "Door code||<5582>|Upstairs",
        "Password|<Otter>|Allergy|Nuts\nDiet|None|Risk|High",
        "Password|<Otter>|Checked\nDoor code|<5582>|Checked",
    ],
)
def test_a_heading_or_the_next_field_is_no_password(marked):
    """A value in the same place still is one. The name model's guesses are not judged here."""
    text = re.sub("[<>]", "", marked).replace("|", "\t")
    secrets = [span for span in detect(text, EMPTY) if span.label == "password or code"]
    assert [text[span.start : span.end] for span in secrets] == re.findall("<(.*?)>", marked)


@pytest.mark.parametrize(
    "text",
    [
        "The safe word was used twice and nobody came.",
        "Password: Mother refused to give it.",
        "The password was overheard.",
        "The safe word is ineffective.",
        "He put the padlock on in 2019 and took it off in 2021.",
        "The padlock was there from 2019 to 2021.",
        "The key safe was fitted March 2023 and cost £1200.",
        "Officers tried the key safe at 2315 but it was empty.",
        "Key safe checked 1430, pulse 110, BP 142/91.",
        "Padlock 1800 mm from floor.",
        "The door code was changed on 12/09/2025.",
        "Q: Did you try the key safe?\nA: Yes, at 2315.",
        "Q: Who knew the password?\nA: Teachers.",
        "Q: Is there a password?\nA: No, nothing.",
        "Password agreed?\nAllergies: nuts",
        "Visit|Key safe|Safe word\n1|No|n/a\n2|By the door|not set\n3|Fitted in 2023|Refused",
    ],
)
def test_what_is_said_about_a_secret_stays(text):
    """It is evidence."""
    assert_copy(text)


@pytest.mark.parametrize(
    "marked",
    [
        "Q: And the key safe?\nA: <8163>.",
        "What's the door code?\nIt's <2706>.",
        "Q: Is there a password on the account?\nA: Yeah, <marmalade>.",
        "Q: Is there a code for the door?\nA: Yes it's <four seven two nine>.",
        "The key safe code is <two seven one eight>.",
        "The password is:\n\n<Otter55!>",
        "The door code has changed from <1357> to <2044>.",
        "Codes: front door <2244>, back gate <9090>.",
        "Key safe (left of porch) <5027>.",
        "The key safe code is <4471> or <4417> if that fails.",
        "The code to get in is <19 45> then press the bell.",
        "The password, which nan also knows, is <dinosaur>.",
        "Their secret word was <waffles>.",
        "The password is <purple monkey 77>.",
        "The safe word is <beehive>.",
        "The safe word is <help>.",
        "The password is <grandma>.",
        "Password: <mummy loves cake>",
    ],
)
def test_every_secret_in_a_sentence_or_an_answer_goes(marked):
    """The rest of the sentence stays."""
    assert_copy(marked)


@pytest.mark.parametrize(
    ("title", "cell"),
    [
        *(("Key safe", cell) for cell in ("4821 (side)", "9921 / 9922", "Yes - 3377")),
        *(("Key safe", cell) for cell in ("back 6644", "C 4821 X")),
        *(("Safe word", cell) for cell in ("Yes Chef", "Ask for Angela", "not now dear")),
    ],
)
def test_the_whole_cell_under_a_secrets_heading_goes(title, cell):
    """Any part of it may be needed to get in."""
    assert_copy(f"Visit|Risk|{title}\n1|High|<{cell}>\n2|Low|None")


@pytest.mark.parametrize(
    "marked",
    [
        "The password (<marmalade>) was given to nan.",
        "The password for collection (<sunshine>) was agreed.",
        "The password that mum and the school agreed on Monday for collecting him is <sunshine>.",
        "Mum set a password with the school office, which is <marmalade>.",
        "Mum gave the password as <marmalade>.",
        "He used the password <marmalade> to collect her.",
        'She said "<otter>" was the safe word.',
        "A password was set up on the ward: <pineapple>.",
        "The password was changed by mother on Monday to <pineapple>.",
        (
            "We agreed a password for the ward so that father cannot get any information about her "
            "by telephone or at the desk, and it is <Otter55>."
        ),
        "The password (see above) was shared, and the password (unknown) was changed.",
        "The password that he used was wrong.",
        "He knew the password and the house was empty.",
        "He gave the password to a man who was drunk.",
        "She used the password twice and was let in.",
        "Password sent by: email",
    ],
)
def test_a_password_goes_wherever_its_sentence_puts_it(marked):
    """In brackets, before its cue or far after it. What is only said about it stays."""
    assert_copy(marked)


@pytest.mark.parametrize(
    "marked",
    [
        "Mum changed the password to <bluebell22> last week.",
        "Mum changed the password to <Bluebell> last week.",
        "Mum changed her password to <sunshine> last week.",
        "She uses <Rocket99> as her password for email.",
        "She uses <zibblewump> as her password for email.",
        "16 Q: And the password for the tablet?\n17 A: It's <kaykay19>.",
        "Q: What is the password?\nA: I think she made it <kaykay19> in the end.",
        "The password for his number is <445566>.",
        "She uses <sunny.day22> as her password, and took 50mcg.",
        "Mum changed the password to stop him at 10am, for the 2nd time in 48hrs.",
        "Mum changed the password to keep him out of her iphone and facebook.",
    ],
)
def test_a_made_up_word_in_a_sentence_about_a_password_is_that_password(marked):
    """So is what it was changed to, but not why or when."""
    assert_copy(marked)


def test_a_password_does_not_reach_the_number_on_the_next_line():
    """A line that is ended on purpose needs no full stop."""
    text = "Contact centre password - butterfly\nMum's work number is 960552."
    labels = {text[span.start : span.end]: span.label for span in detect(text, EMPTY)}
    assert labels["960552"] == "number"


def test_a_password_goes_at_the_end_of_a_line_that_seems_to_run_on():
    """It ends like an adverb, but the capital after it begins another sentence."""
    text = "Contact centre password - butterfly Mum rang later."
    found = [text[span.start : span.end] for span in detect(text, EMPTY)]
    assert "butterfly" in found
