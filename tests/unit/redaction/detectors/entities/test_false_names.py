"""What names nobody stays: placeholders, acronyms, form words and the words of other languages."""

import json

import pytest

from services.redaction.detectors.scoring.language import language_warnings
from services.redaction.domain.register.entries import load_register
from services.redaction.readers.base.warnings import WARNINGS
from tests.builders.detectors.detecting import detection

PEOPLE = {"Mother": "Sarah Okafor", "Father": "Edward Marsh", "Aunt": "Clare Flynn"}
REGISTER = load_register(
    json.dumps(
        {
            "entries": [
                {"label": label, "kind": "person", "names": [name], "dob": f"199{n}-02-17"}
                for n, (label, name) in enumerate(PEOPLE.items())
            ]
        }
    )
)


def found(text):
    """What is proposed, as words and label."""
    return {text[span.start : span.end]: span.label for span in detection()(text, REGISTER)}


@pytest.mark.parametrize(
    "text",
    [
        "Date of birth\nDD MM YYYY",
        "Date signed (dd/mm/yyyy)",
        "Reason for recall\n{{recall_type_details}}\nlast_recorded_address",
        "The visit was made by Her Majesty’s Inspectors.",
        "Textphone available on request.",
        "The team handles SARs under the Act.",
        "She was taken to the ED by ambulance.",
    ],
)
def test_what_names_nobody_stays(text):
    """Placeholders, forms of address and acronyms are not proposed."""
    assert found(text) == {}


@pytest.mark.parametrize(
    ("text", "name"),
    [
        ("See notes_on_sarah for more.", "sarah"),
        ("His Majesty met Tendai Moyo.", "Tendai Moyo"),
        ("Sidebottom said that he was out.", "Sidebottom"),
    ],
)
def test_a_name_of_the_same_shape_goes(text, name):
    """A field, a form of address or a compound does not shelter a name."""
    assert any(name in value for value in found(text))


@pytest.mark.parametrize("text", ["She attended ED last night.", "He was tested for CF today."])
def test_an_acronym_that_is_a_name_too_gets_no_relatives_label(text):
    """It may be the person, so it goes, under a label that does not say what they are called."""
    assert list(found(text).values()) == ["Word"]


def test_capitals_that_act_are_the_person():
    """Where the sentence makes the letters somebody, they keep the label."""
    assert found("Later ED said so. CF was out.") == {"ED": "Father", "CF": "Aunt"}


@pytest.mark.parametrize(
    "text",
    [
        "Annwyl rieni,\n\nBydd yr ysgol ar gau yfory oherwydd y tywydd. Diolch am eich amynedd.",
        "Dziecko nie przyszło dzisiaj do szkoły, bo było chore. Proszę o kontakt.",
        "Copilul nu a venit astăzi la școală pentru că este bolnav.",
        "Ребёнок сегодня не пришёл в школу из-за болезни.",
    ],
    ids=["welsh", "polish", "romanian", "russian"],
)
def test_another_language_keeps_its_words_and_is_flagged(text):
    """A letter that names nobody has no proposal, and a warning that has a sentence."""
    assert found(text) == {}
    (warning,) = language_warnings(text)
    assert "not in English" in WARNINGS[warning]


def test_welsh_loses_register_values_identifiers_and_names():
    """Those go, and no word beside them."""
    text = (
        "Ganwyd Sarah ar 17 Chwefror 1990 ac mae hi'n byw gyda Rhys ap Pritchard ers hynny. "
        "Mae ei rhif wedi newid i 01248 712345 erbyn hyn.\nmae bethan probert wedi symud hefyd"
    )
    assert set(found(text)) == {
        "Sarah", "17 Chwefror 1990", "Rhys ap Pritchard", "01248 712345", "bethan probert",
    }  # fmt: skip


def test_english_beside_welsh_is_read_as_english():
    """A sentence's language is its own: a Welsh word is a name in the English one."""
    assert "Mae" in found("Mae eich plentyn yn absennol heddiw. The school rang Mae about it.")


@pytest.mark.parametrize(
    "text",
    [
        "The child was seen at home and appeared well.",
        "Attendees zofia nowak li wei bilal hussain tendai moyo",
        "Families okonkwo, adeyemi, ng, kowalski, dhaliwal, pickersgill",
        "hi mae okonkwo",
        "So he's mum's new fella, he's nan's lodger",
        "wot u doin 2nite cba goin skool tmoz lol",
        "Given paracetamol, salbutamol and amoxicillin as prescribed.",
    ],
)
def test_names_and_hurried_english_are_no_other_language(text):
    """Unknown words alone do not switch the search for names off."""
    assert language_warnings(text) == ()


def test_a_script_without_capitals_is_flagged():
    """Nothing tells a name from a word there, so a person must look."""
    assert language_warnings("لم يحضر الطفل إلى المدرسة اليوم بسبب المرض") == ("not-english",)


@pytest.mark.parametrize(
    "text",
    [
        "{{paragraph_1}}\n{{ section_12 }}",
        "{{has_waited_18_weeks_or_more}}",
        "Signed: {{approving_wdo_email}}",
        "Hearing attendance\t<<hearingAttendance>>",
        "Apply at https://www.gov.uk/check-legal-aid.",
        "See www.gov.uk/guidance/school-attendance or www.nhs.uk",
        "Gostaria de sugerir que a escola fale com quem trabalha\nessas semanas sobre nossas faltas.",
        "Сегодня мы отправили Вам письмо, потому что Ваш ребёнок пропустил занятия.",
    ],
)
def test_fields_guidance_and_wrapped_foreign_lines_stay(text):
    """None of them is of a case."""
    assert found(text) == {}


@pytest.mark.parametrize(
    ("text", "name"),
    [
        ("{{tendai_12}}", "tendai_12"),
        ("{{born_12_03_15}}", "12_03_15"),
        ("{{morolake_home_address}}", "morolake"),
        ("{{oti_address}}", "oti"),
        ("{{oti_king_address}}", "oti"),
        ("{{mrs_xu_address}}", "xu"),
        ("She posts as approving_wdo_email.", "wdo"),
        ("<<Tendai Moyo>>", "Tendai Moyo"),
        ("https://www.gov.uk/government/news/teacher-banned", "teacher-banned"),
        ("https://www.gov.uk/tendai-moyo", "tendai-moyo"),
        ("https://www.gov.uk/check?ref=4471", "4471"),
        ("https://www.leeds.gov.uk/schools", "leeds"),
        ("https://www.gov.uk.example.org/help", "example"),
        ("Dziecko nie przyszło dzisiaj do szkoły, bo było chore\ntendai moyo", "tendai moyo"),
        ("Сегодня мы отправили Вам письмо, потому что Иван пропустил занятия.", "Иван"),
        ("Name: Jane Doe\nLater Jane Doe rang.", "Jane Doe"),
        ("To\tMoyo, Tendai; Crow, Vernon L; Hart, Michelle", "Crow"),
        ("To\tMoyo, Tendai; Crow, Vernon L; Hart, Michelle", "Hart"),
    ],
)
def test_what_stands_in_their_place_and_may_name_somebody_goes(text, name):
    """Marks, a public host, a foreign line, a saying or a surname that is a word shelter nobody."""
    assert any(name in value for value in found(text))


def test_a_cyrillic_name_goes_whole():
    """Its first letters look Latin, and the rest must not stay beside the label."""
    assert "Tendai Ващенко" in found("The school rang Tendai Ващенко about it.")
