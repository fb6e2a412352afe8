"""A number's label takes only the number and says only what is known. Secrets go like numbers."""

import pytest

from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.recipients.policy import replacements
from shared.domain.copies.audience import Audience
from tests.builders.detectors.case_register import EMPTY
from tests.builders.detectors.detecting import detect

SECRET = "[password or code]"


def write_copy(text, audience="REVIEWER"):
    """The text as a recipient reads it when every proposal is taken."""
    spans = detect(text, EMPTY)
    for change in reversed(replacements(text, spans, Audience.parse(audience), EMPTY, Labeller())):
        text = text[: change.start] + change.text + text[change.end :]
    return text


def table(*rows):
    """Rows whose cells are parted by commas, as lines with tabs."""
    return "\n".join(row.replace(",", "\t") for row in rows)


WEEKS = ",".join(map(str, range(1, 17)))
COUNTS = ",".join("4201366520143524")  # They pass the check of a card's number.


@pytest.mark.parametrize(
    "text",
    [
        table(f"Week number,{WEEKS}", f"Missed,{COUNTS}"),
        table("Date,Work,Cost", "03/02/2025,Front door repair,185", "17/03/2025,Repair,12400"),
        table("Date,Activity,Minutes", "03/02/2025,Boiler repair,185", "17/03/2025,Visit,40"),
        "Waited in for the repair      185",
        "Spoke to the police\t1430",
        "Examination: BP 104/62 P 96 reg.",
        "Obs 104/62 P 96, settled.",
        "Weights 3450 3610 3820 g.",
        "D7 Weights 3450 3610 3820 g. EPDS scores 07 12 15 09 11.",
        "EPDS scores 07 12 15 09 11 over five visits.",
        "C7 NFA. Obs stable.",
        "Saved 2023-06-12T09:15:42.318Z by the system.",
        "He did not know the password, so we kept her with us.",
        "The password is held by the office. A new password was agreed.",
        "The file is password protected. Password: not known",
        "The key safe was checked at 1430 and a padlock was fitted in 2024.",
        "The wifi is slow.",
        "Password:",
        "They called on 250000 people.",
    ],
)
def test_ordinary_figures_and_words_stay(text):
    """No cue reaches them from a cell of prose, and no neighbour joins them into a number."""
    assert write_copy(text) == text


@pytest.mark.parametrize(
    ("text", "value"),
    [
        (table("Field,Value", "Officer collar,4417", "Local police log,412"), "4417"),
        (table("Date,Kind,Details", "03/02/2025,Local police log,412", "04/02/2025,Visit,"), "412"),
        (table("Date,Work,Job no", "03/02/2025,Door repair,185", "04/02/2025,Visit,"), "185"),
        (table("Work,Cost", "Door repair ref,48213", "Visit,20"), "48213"),
        ("Number of the police log\t412", "412"),
        ("Rang her on the mobile\t555965", "555965"),
        ("Passed to the police\t13250412", "13250412"),
        (table(f"Box,{WEEKS}", f"Details,{COUNTS}"), "6\t6\t5"),
        (table(f"Week,{WEEKS}", f"Card number,{COUNTS}"), "6\t6\t5"),
        (table("Case number,1,2,3,4,5,6", "Seen,yes"), "3\t4"),
        ("Rang 07700 900123 12/03/2025", "900123"),
        ("Rang 01/03/2025 07700 900123", "900123"),
        ("CRO 104/62 P 96", "104/62"),
        ("BP taken, PNC 04/123456P", "123456"),
        ("See CAD 4471/30AUG25 for it.", "30AUG25"),
    ],
)
def test_a_field_or_a_heading_still_governs_its_value(text, value):
    """Each looks like the ordinary figures above, and is somebody's number."""
    assert value not in write_copy(text)


@pytest.mark.parametrize(
    ("number", "day", "label"),
    [
        ("Log 0412 of", "30/08/2025", "[reference]"),
        ("Log 0412", "30/08/2025", "[number]"),
        ("incident 412 of", "8 Jan", "[reference]"),
        ("log 44 of", "12th", "[reference]"),
        ("log 1013 of", "01JAN26", "[reference]"),
        ("CAD 4471", "30AUG25", "[crime reference]"),
    ],
)
def test_a_date_beside_a_reference_follows_the_recipients_rule(number, day, label):
    """The reviewer reads it, the public does not, and nobody reads the number."""
    text = f"See {number} {day}."
    figures = number.split()[1]
    assert write_copy(text) == text.replace(figures, label, 1)
    assert day not in write_copy(text, "PUBLIC")


@pytest.mark.parametrize(
    ("text", "value", "label"),
    [
        ("It was seen as {} there.", "999 000 0018", "number"),
        ("It was seen as {} there.", "B8612345", "reference"),
        ("It was seen as {} there.", "AB123456C", "reference"),
        ("It was seen as {} there.", "07700 900123", "telephone number"),
        ("It was seen as {} there.", "YP14 LRO", "vehicle registration"),
        ("NHS number {}", "999 000 0018", "NHS number"),
        ("NI number {}", "AB123456C", "National Insurance number"),
        ("Home Office ref {}", "B8612345", "Home Office reference"),
        ("Practice code: {}", "B8612345", "reference"),
        ("Mobile: {}", "7700900655", "telephone number"),
        ("The patient {} left.", "9990000018", "number"),
        (table("Priority,Mobile,Home", "1,{},", "2,,"), "7700900655", "telephone number"),
        (table("Priority,Mobile,Home", "1,,{}", "2,,"), "1134960231", "number"),
        (table("Priority,NHS number,Home", "1,{},", "2,,"), "9990000018", "NHS number"),
        ("Please ring her sister on {} tonight.", "555965", "telephone number"),
        ("Ring her on 555965 or {}.", "555 966", "telephone number"),
    ],
)
def test_a_label_names_a_kind_only_if_that_is_known(text, value, label):
    """A heading or a cue decides, or else a shape that leaves no doubt."""
    expected = text.format(f"[{label}]").replace("555965", "[telephone number]")
    assert write_copy(text.format(value)) == expected


@pytest.mark.parametrize("audience", ["REVIEWER", "PANEL", "PUBLIC"])
@pytest.mark.parametrize(
    ("text", "value"),
    [
        ("The key safe is left of the meter box, code {}.", "7391"),
        ("Back gate padlock {}. Do not give it out.", "0412"),
        ("The door code was changed to {} after he left.", "C1907Y"),
        ("The code for the back door is {}.", "1984"),
        ("Alarm code: {}", "7 3 9 1"),
        ("{} is the gate code.", "4471"),
        ("He has her card and knows the PIN ({}).", "2580"),
        ('Safe word with the worker if he is there is "{}".', "pineapple"),
        ("Her safe word is {} and staff know it.", "pineapple"),
        ("The password for collection is {}.", "purple monkey"),
        ("Password\t{}", "pudding"),
        ("Password:\n{}", "pudding"),
        ("Key safe no. {}", "7391"),
        ("She is let in by the key safe\n{} at the back.", "7391"),
        ("Her safe\nword is {}.", "pineapple"),
        ("Key safe code\t{}", "7391"),
        ("Use password {} to open it.", "Marmalade55!"),
        ("The wifi at the flat is {}, she said.", "BT-7KQA2X"),
        (table("Visit,Key safe,Notes", "1,{},Quiet", "2,None,Quiet"), "7391"),
        (table("Visit,Safe word", "1,{}", "2,None"), "pineapple"),
    ],
)
def test_a_secret_is_hidden_from_everybody(text, value, audience):
    """Its label says that it is one, and its sentence stays."""
    copy = write_copy(text.format(value), audience)
    assert SECRET in copy
    assert value not in copy
    if audience == "REVIEWER":
        assert copy == text.format(SECRET)


def test_a_password_needs_no_verb_at_the_end_of_a_note():
    """A nursery notes it so. The name model may take the word before it for the aunt's name."""
    assert write_copy("Collected by aunt, password sunshine.").endswith(f" {SECRET}.")


def test_a_nurses_pin_is_her_registration():
    """It opens nothing."""
    assert write_copy("NMC PIN 04I2217W") == "NMC PIN [professional registration]"


@pytest.mark.parametrize(
    ("text", "copy"),
    [
        ("UPN H801200001001 DOB 09/04/2018", "UPN [UPN] DOB [date of birth: April 2018]"),
        ("UPN H801200001001 09/04/2026", "UPN [UPN] 09/04/2026"),
        ("Pupil number 4471234", "Pupil number [pupil number]"),
        ("It was unit 44712.", "It was unit [number]."),
        ("Unit no. 44712", "Unit no. [hospital number]"),
        ("It reads MORGA657054SM9IJ.", "It reads [driving licence number]."),
    ],
)
def test_a_kind_is_said_only_where_a_heading_or_a_shape_leaves_no_doubt(text, copy):
    """A pupil number with the word after it is no driving licence."""
    assert write_copy(text) == copy


def test_a_login_goes_under_its_heading():
    """Even one that is a word. Whether a login failed is evidence."""
    rows = ("SRC,WKR_LOGIN,Last login", "portal,oamadi,failed", "portal,kdoyle,failed")
    copy = write_copy(table(*rows, "manual,swing,failed"))
    assert [row.split("\t")[1:] for row in copy.splitlines()[1:]] == [["[user name]", "failed"]] * 3


@pytest.mark.parametrize(
    "text",
    [
        "Student report (Year 4, Kestrel class)",
        "He moved to Kestrel Class in May.",
        "Class: Kestrel",
        table("Year,Class,Attendance", "4,Kestrel,61%", "5,Kestrel,80%"),
    ],
)
def test_the_name_of_a_class_goes(text):
    """With the year, it points to one school and thirty children."""
    assert "Kestrel" not in write_copy(text)


@pytest.mark.parametrize(
    ("text", "copy"),
    [
        ("Her class is Kingfishers.", "Her class is [School Class 1]."),
        ("She is in Year 3 (Oak).", "She is in Year 3 ([School Class 1])."),
        (
            "She moved from class 2B to 4HT. Now in 4HT.",
            "She moved from class [School Class 1] to [School Class 2]. Now in [School Class 2].",
        ),
        (table("Form group,7KL"), table("Form group,[School Class 1]")),
        (
            table("Year,Class,Reg group", "3,3RW,Oak", "2,2B,Y2B"),
            table(
                "Year,Class,Reg group",
                "3,[School Class 1],[School Class 2]",
                "2,[School Class 3],[School Class 4]",
            ),
        ),
    ],
)
def test_a_class_reads_as_a_class(text, copy):
    """Whether it has a name or a code."""
    assert write_copy(text) == copy


@pytest.mark.parametrize(
    ("text", "hidden"),
    [
        ("For the scores 07700 900417 is the line.", "900417"),
        ("Ring 07 70 09 00 41 7 g", "70 09"),
        ("He drove off in C7 NFA.", "NFA"),
        ("C7 XKP was parked outside.", "XKP"),
    ],
)
def test_a_number_that_only_resembles_evidence_goes(text, hidden):
    """A telephone number is no row of scores, and a number plate no numbered paragraph."""
    assert hidden not in write_copy(text)


def test_a_lesson_is_no_name_of_a_class():
    """Nor is a stage or a kind of drug."""
    text = "She missed Maths class, an English class and her Reception class. Class A was found."
    text += " She left class 10AM. His class was Maths."
    assert write_copy(text) == text
    assert "School Class" not in write_copy("Her class is Year 3 (Autumn).")
