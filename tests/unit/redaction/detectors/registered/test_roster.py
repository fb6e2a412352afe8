"""Every written form of a registered person, place or number is found and given its label."""

import json
import re

import pytest

from services.redaction.domain.register.entries import Register, load_register
from services.redaction.domain.spans import Category, Reason
from tests.builders.detectors.case_register import CASE, at, covered, found
from tests.builders.detectors.detecting import detect
from tests.builders.detectors.model_guesses import drop_known_guesses

FORMS = [
    "Amelia Rose Okafor", "Amelia Okafor", "AMELIA OKAFOR", "amelia okafor", "Amelia", "Millie",
    "OKAFOR, Amelia", "Okafor Amelia", "OKAFOR Amelia Rose", "Amelia R. Okafor", "Amelia R Okafor",
    "A. Okafor", "A.R. Okafor", "AR Okafor", "A Okafor", "Miss Okafor", "Miss A Okafor",
    "Amelia  Okafor", "Amelia\nOkafor", "Amelia\tOkafor", "Amelia-Okafor", "Ame-\nlia Okafor",
    "Ame\nlia", "A m e l i a", "A m e l i a  O k a f o r", "A-m-e-l-i-a", "Amélia Ókafor",
    "Ame\u00adlia", "Ame\u200blia", "Amelia\u00a0Okafor", "Ａｍｅｌｉａ", "Аmelia", "Оkafor",
    "Amelia’s", "Amelia's", "Okafors", "Okafor's", "the Okafors'", "Ameliaa", "Amela", "Amelai",
    "Arnelia", "Amel1a", "Ame1ia", "0kafor", "Okaf0r", "Emelia", "Amelia_Okafor_GP.pdf",
    "AmeliaOkafor", "ameliaokafor", "amelia.okafor", "okafor_amelia", "/pupils/amelia-okafor/notes",
    "aokafor", "a.okafor", "ameliaokafor2019", "Milly", "Millie Okafor", "AMELIA'S",
    "(Amelia)", '"Amelia"', "Amelia/Millie", "amelia", "Rose Okafor", "Amelia Rose",
]  # fmt: skip


AROUND = re.compile(r"^(?:the |/pupils/)|(?:['’]s?|_GP\.pdf|/notes)$", re.IGNORECASE)


@pytest.mark.parametrize("form", FORMS)
def test_register_finds_every_form_of_a_name(form: str) -> None:
    """A person's name is covered in each form it is written in, with the person's label."""
    text = f"It was noted that {form} came home."
    assert covered(text, AROUND.sub("", form))
    assert any(label in {"Child A", "Family member"} for _, label in found(text))


@pytest.mark.parametrize(
    "form",
    ["14 Larch Grove", "14, Larch Grove", "Larch Grove", "LARCH GROVE", "14 Larch Gr", "14 larch grv",
     "HD1 2TA", "HD12TA", "hd1 2ta", "hd12ta", "14 Larch Grove, Huddersfield HD1 2TA", "14 Larch\nGrove",
     "07700 900123", "07700900123", "+44 7700 900123", "+447700900123", "0044 7700 900 123",
     "(07700) 900123", "07700-900-123", "07700.900.123", "O7700 900l23", "millie@example.org",
     "MILLIE@EXAMPLE.ORG", "@millie_ok", "millie_ok", "999 000 0018", "9990000018", "999-000-0018",
     "999.000.0018", "999 000 OO18", "９９９ ０００ ００１８", "R999999926001", "R 9999 9992 6001",
     "r999999926001", "St Mary's Moorend Academy", "Saint Marys Moorend Academy",
     "St. Mary's Moorend", "Lindley Medical Practice", "Lindley surgery", "Lindley practice"],
)  # fmt: skip
def test_register_finds_addresses_contacts_numbers_and_bodies(form: str) -> None:
    """What is registered beside the name is covered however it is spaced or shortened."""
    assert covered(f"We know that {form} is on file.", form)


@pytest.mark.parametrize(
    "form",
    ["04/05/2019", "4/5/2019", "04/05/19", "4.5.19", "04-05-2019", "04.05.2019", "4 May 2019", "4th May 2019",
     "4th of May 2019", "04 May 19", "May 4, 2019", "May 4th 2019", "2019-05-04", "2019-05-04T10:15:00",
     "2019/05/04", "fourth of May two thousand and nineteen", "the fourth of May 2019", "4-May-2019",
     "04052019", "20190504", "43589", "4th of May", "04 / 05 / 2019", "4 May '19", "Saturday 4 May 2019"],
)  # fmt: skip
def test_register_finds_every_form_of_a_date_of_birth(form: str) -> None:
    """A registered date of birth is tied to its person in every form."""
    text = f"The file gives {form} for the child."
    value = form.removesuffix("T10:15:00")
    assert covered(text, value)
    assert any(
        s.category is Category.DATE_OF_BIRTH and s.entry == "Child A" for s in detect(text, CASE)
    )


def test_partial_date_of_birth_beside_a_word_of_birth_is_tied_to_the_person() -> None:
    """Month and year, or day and month, count as the birth date when the words say so."""
    for text in ("He was born in May 2019 in York.", "her 5th birthday on 4 May was spent alone"):
        assert any(
            s.category is Category.DATE_OF_BIRTH and s.entry == "Child A"
            for s in detect(text, CASE)
        )


def test_umlauts_hyphens_and_apostrophes_do_not_hide_a_surname() -> None:
    """Written out, dropped or swapped, a compound surname is found."""
    for form in (
        "O'Brien-Müller",
        "OBrien Mueller",
        "O’Brien",
        "O Brien",
        "Müller",
        "Mueller",
        "Muller",
    ):
        assert covered(f"I saw that {form} came.", form), form


@pytest.mark.parametrize(
    ("form", "taken"),
    [
        ("Tamsin-Rae", "Tamsin-Rae"), ("Tamsinrae", "Tamsinrae"), ("Tamsin", "Tamsin"),
        ("tamsinrae-young-body-map.pdf", "tamsinrae"), ("tamsin_rae", "tamsin_rae"),
    ],
)  # fmt: skip
def test_compound_middle_name_is_found_whole_joined_and_in_part(form: str, taken: str) -> None:
    """A middle name of two halves is found however it is run together, also in a file name."""
    entries = [{"label": "Father", "kind": "person", "names": ["Will Tamsin-Rae Da Silva"]}]
    register = load_register(json.dumps({"case": "1", "entries": entries}))
    text = f"The list says {form} here."
    spans = [s for s in detect(text, register) if s.label == "Father"]
    assert [text[s.start : s.end] for s in spans] == [taken]


def test_gendered_surname_is_found() -> None:
    """The other ending of a Slavonic surname is the same family."""
    assert at("We saw Zieliński there.", "Zieliński") is not None


def test_title_gives_a_shared_surname_to_one_person() -> None:
    """Mrs Okafor is the mother, not the child."""
    span = at("Then Mrs Okafor rang.", "Mrs Okafor")
    assert span is not None
    assert span.label == "Mother"


@pytest.mark.parametrize(
    ("said", "label"),
    [
        ("Mr Adeyemi", "Family member"), ("Mrs. Adeyemi", "Family member"),
        ("Mr Birch", "Family member"), ("Mrs Cole", "Family member"),
        ("Miss Adeyemi", "Child A"), ("Master Adeyemi", "Child A"), ("Mr T Adeyemi", "Child A"),
        ("Mr Tayo Adeyemi", "Child A"), ("Ms Birch", "Mother"), ("Mr Cole", "Father"),
        ("Ms Dunne", "Father's partner"), ("Mr Ewing", "Friend of Mother"),
    ],
)  # fmt: skip
def test_a_title_that_fits_nobody_of_the_surname_is_a_relative(said: str, label: str) -> None:
    """What the child's uncle did is not put down to the child, nor left in her father's bundle."""
    people = {
        "Child A": ("child", "Tayo Adeyemi"),
        "Mother": ("parent", "Nina Birch"),
        "Father": ("parent", "Ivan Cole"),
        "Father's partner": ("other", "Orla Dunne"),
        "Friend of Mother": ("other", "Piers Ewing"),
    }
    entries = [
        {"label": called, "kind": "person", "role": role, "names": [name]}
        for called, (role, name) in people.items()
    ]
    text = f"Then {said} shouted."
    [span] = detect(text, load_register(json.dumps({"entries": entries})))
    assert (text[span.start : span.end], span.label) == (said, label)
    assert span.entry == (label if label in people else "")


@pytest.mark.parametrize(
    ("text", "named"),
    [
        ("Dear Mrs Okafor,\nAmelia was seen", ["Mrs Okafor", "Amelia"]),
        ("Amelia Okafor\nAmelia is five", ["Amelia Okafor", "Amelia"]),
        ("A Okafor\tAmelia Okafor fell", ["A Okafor", "Amelia Okafor"]),
        ("Okafor,\nAmelia", ["Okafor,\nAmelia"]),
        ("Was Amelia seen? Saw Amelia at home.", ["Amelia", "Amelia"]),
    ],
)
def test_a_name_said_anew_is_a_mention_of_its_own(text: str, named: list[str]) -> None:
    """A cell or line keeps who it begins with; a letter's greeting names the reader alone."""
    spans = [span for span in detect(text, CASE) if span.detector == "register"]
    assert [text[span.start : span.end] for span in spans] == named


def test_shared_surname_without_a_title_names_no_single_person() -> None:
    """A surname two people share is covered but given to neither."""
    span = at("The name Okafor was heard.", "Okafor")
    assert span is not None
    assert (span.label, span.entry) == ("Family member", "")


def test_registered_professional_is_staff() -> None:
    """Somebody registered in a professional role is labelled by that label, as staff."""
    span = at("Call Sian Zielinska today.", "Sian Zielinska")
    assert span is not None
    assert (span.label, span.category, span.reason) == (
        "Social Worker 1",
        Category.STAFF,
        Reason.STAFF,
    )


@pytest.mark.parametrize(
    "text",
    ["in the hope that it ends", "We hope that all is well", "He will attend", "Will the panel agree?",
     "Young people were seen", "A young person's plan", "Please mark the date", "Mark the register daily",
     "May I come in?", "It may rain", "Hope this helps", "She rose to her feet", "a period of grace",
     "by the grace of God", "Grace period ends", "Rose to the challenge", "in May 2021 we met"],
)  # fmt: skip
def test_names_that_are_words_are_left_as_words(text: str) -> None:
    """Where the sentence plainly uses the word, nothing of the register is found."""
    assert not [s for s in detect(text, CASE) if s.detector == "register"]


@pytest.mark.parametrize(
    ("text", "name"),
    [("I spoke to Hope today", "Hope"), ("Hope was tearful", "Hope"), ("Hope's coat was wet", "Hope"),
     ("then Mark said no", "Mark"), ("Mark has left", "Mark"), ("Mr Young was angry", "Mr Young"),
     ("Her mother Grace cried", "Grace"), ("Hope: I am sad", "Hope"), ("told Grace, who wept", "Grace")],
)  # fmt: skip
def test_names_that_are_words_are_found_as_names(text: str, name: str) -> None:
    """A title, a verb, a possessive or the middle of a sentence make the word a name."""
    assert covered(text, name)


def test_doubt_is_a_proposal_with_low_confidence() -> None:
    """Where neither reading is sure, the span is proposed, and says so."""
    span = at("Hope again.", "Hope")
    assert span is not None
    assert span.confidence < 0.6


@pytest.mark.parametrize(
    "word", ["The ameliorated plan", "a milliner", "millimetres", "okay for her", "lindy hop"]
)
def test_a_name_inside_another_word_is_not_a_mention(word: str) -> None:
    """Names are words of their own."""
    assert not [s for s in detect(word, CASE) if s.detector == "register"]


def test_initials_count_only_in_a_persons_place() -> None:
    """Bare initials are proposed before a verb, and dotted ones anywhere."""
    assert covered("Later AO said that she was cold.", "AO")
    assert covered("A plan for A.R.O. was made.", "A.R.O")
    assert not covered("The AO form was used.", "AO")


def test_phone_that_holds_a_registered_number_is_taken_whole() -> None:
    """A longer number is not left with digits showing."""
    assert covered("ring 09990000018 now", "09990000018")


def test_found_spans_name_their_entry_and_detector() -> None:
    """A span of the register says whose it is."""
    span = at("Amelia came.", "Amelia")
    assert span is not None
    assert (span.entry, span.detector, span.category) == ("Child A", "register", Category.PERSON)


def test_longer_name_with_both_ends_registered_is_the_registered_person() -> None:
    """An unforeseen middle part does not make another person of somebody registered."""
    span = at("We saw Amelia-Jane Okafor there.", "Amelia-Jane Okafor")
    assert span is not None
    assert span.label == "Child A"


def test_registered_surname_with_another_given_name_is_somebody_else() -> None:
    """James Okafor is nobody registered, and is covered whole."""
    span = at("We saw James Okafor there.", "James Okafor")
    assert span is not None
    assert (span.label, span.entry) == ("Person", "")


def test_register_without_names_still_finds_its_dates_and_numbers() -> None:
    """An entry may hold a date of birth or a number and nothing else."""
    bare = load_register(
        '{"entries":[{"label":"Child A","kind":"person","dob":"2019-05-04",'
        '"identifiers":[{"type":"case","value":"AB-77"}]}]}'
    )
    assert covered("born 4 May 2019, file AB77", "4 May 2019", bare)
    assert covered("born 4 May 2019, file AB77", "AB77", bare)


@pytest.mark.parametrize("cut", range(1, 5))
def test_a_hyphen_anywhere_in_a_name_does_not_hide_it(cut: int) -> None:
    """Also after its first letter, at the head of a quoted line with everyday words below."""
    entries = [{"label": "Child A", "kind": "person", "names": ["Amelia Okafor"]}]
    register = load_register(json.dumps({"case": "1", "entries": entries}))
    form = f"{'Amelia'[:cut]}-{'Amelia'[cut:]}"
    text = f"> {form}\nThe review considered how agencies worked. Call by e-mail or phone."
    spans = [s for s in detect(text, register) if s.label == "Child A"]
    assert [text[s.start : s.end] for s in spans] == [form]


@pytest.mark.parametrize(
    ("text", "taken"),
    [
        ("spoke to ayeshaokafor at the gate", "ayeshaokafor"),
        ("ameliasutcliffe is how it is spelt", "ameliasutcliffe"),
        ("a williamson came, and ameliorated it", ""),
        ("out with Mark. 12/03/2026 20:10 He rang.", "Mark"),
        ("out with Mark 12/03/2026", "Mark"),
        ("he gave it Mark 12 of 20", ""),
        ("Violet m. Mark 2011, div. 2016", "Mark"),
    ],
)
def test_names_run_together_or_before_a_date(text: str, taken: str) -> None:
    """What is joined to another name is a name; a date is no number of a mark or a page."""
    entries = [
        {"label": "Child A", "kind": "person", "names": ["Amelia Okafor", "Mark Lewis"]},
    ]
    register = load_register(json.dumps({"case": "1", "entries": entries}))
    spans = [s for s in detect(text, register) if s.label == "Child A"]
    assert " ".join(text[s.start : s.end] for s in spans) == taken


@pytest.mark.parametrize(
    ("text", "taken"),
    [
        ("the okafor\u00adfamily plan", "okafor"),
        ("an Okafor\u00adled plan", "Okafor"),
        ("a sam\u00adple was taken", ""),
    ],
)
def test_a_name_joined_to_the_next_word_by_a_soft_hyphen(text: str, taken: str) -> None:
    """A reader took its own hyphen for one of a torn word; everyday words stay whole."""
    entries = [{"label": "X", "kind": "person", "names": ["Sam Okafor"]}]
    register = load_register(json.dumps({"case": "1", "entries": entries}))
    spans = [s for s in detect(text, register) if s.detector == "register"]
    assert " ".join(text[s.start : s.end] for s in spans) == taken


def test_a_day_and_a_time_are_no_telephone_number() -> None:
    """The digits of "03/03/2026 20:10" are as many as those of one."""
    text = "Seen 03/03/2026 20:10 at home. Ring 0113 496 0123."
    spans = drop_known_guesses(text, detect(text, CASE))
    assert [str(s.category) for s in spans] == ["date", "phone"]


RECORDS = load_register(
    json.dumps(
        {
            "case": "K-2",
            "entries": [
                {
                    "label": "Child A", "kind": "person", "names": ["Kacey-Leigh Marchbank"], "dob": "2013-06-03",
                    "addresses": ["The Old Smithy, 58 Old Heath Road, Shrewsbury"], "phones": ["01473 960118"],
                    "emails": ["sammyjo.n@example.org"],
                },
                {"label": "Mother", "kind": "person", "names": ["Grace Marchbank"], "dob": "1990-12-25"},
                {"label": "Father A", "kind": "person", "names": ["Will Al-Rashidi"]},
                {"label": "Uncle", "kind": "person", "names": ["Declan Rush"]},
                {"label": "School 1", "kind": "school", "names": ["Our Lady of Lourdes Catholic Primary School"]},
                {"label": "School 2", "kind": "school", "names": ["Heartlands Mead Academy"]},
                {"label": "School 3", "kind": "school", "names": ["Erewash Park School"]},
                {"label": "Refuge", "kind": "organisation", "names": ["The Haven Women's Refuge"]},
            ],
        }
    )
)  # fmt: skip


@pytest.mark.parametrize(
    ("text", "taken"),
    [
        ("K-L became tearful when asked.", "K-L"),
        ("W A-R declined to speak.", "W A-R"),
        ("Subject: FW: G M - urgent", "G M"),
        ("did grace m get off ok", "grace m"),
        ("mon: grace + will here 7.40", "will"),
        ("taxi came. will carried everything in", "will"),
        ("hi its graces mum", "graces"),
        ("ten mins in grace let herself in", "grace"),
        ("14:20 K upset, wants to go", "K"),
        ("prop: 58b, tnt: mrs g marchbank", "g marchbank"),
        ("here: me, Decl. Rush, the nurse", "Decl. Rush"),
        ("seen after a fall; A Rush with her", "A Rush"),
        ("Our Lady's rang to ask.", "Our Lady"),
        ("HMA attendance 81%", "HMA"),
        ("erewash pk cant keep him safe", "erewash pk"),
        ("She is safe at the Haven.", "the Haven"),
        ("address old smithy, down the lane", "old smithy"),
        ("58 Old Heath, top bell", "58 Old Heath"),
        ("ring 960118 after six", "960118"),
        ("her log-in is sammyjo.n now", "sammyjo.n"),
        ("Age 11 (June 2013)", "June 2013"),
        ("25 Decmber 1990 on the form", "25 Decmber 1990"),
        ("seen on 03:06:2013", "03:06:2013"),
        ("Kacey (3l6/13) had a cough", "3l6/13"),
        ("Her birthday is Christmas Day.", "Christmas Day"),
    ],
)
def test_mentions_as_records_make_them(text: str, taken: str) -> None:
    """Initials, halves, nicknames of schools and partial numbers are mentions as well."""
    assert covered(text, taken, RECORDS)


@pytest.mark.parametrize(
    "text",
    ["she hopes mum will come", "it will need doing", "the will u made", "by the grace of god", "no rush to answer",
     "he may hurt himself", "full of grace by herself"],
)  # fmt: skip
def test_words_beside_such_mentions_stay(text: str) -> None:
    """The same words as words are kept."""
    assert not [s for s in detect(text, RECORDS) if s.detector == "register"]


def test_a_date_after_the_number_of_a_list_is_whole() -> None:
    """The number with its full stop is no day of its own."""
    assert covered("3. 12 March 2019: seen at home", "12 March 2019", RECORDS)


def _one(name: str, **more: object) -> Register:
    return load_register(
        json.dumps({"entries": [{"label": "A", "kind": "person", "names": [name], **more}]})
    )


@pytest.mark.parametrize(
    ("name", "text", "taken"),
    [
        ("Tom Tickle", "Mr Tickle reported as instructed.", "Tickle"),
        ("Ann Darcy", "She watched him leave with Mr Darcy.", "Darcy"),
        ("Tuesday Amari", "He was brought in by Tuesday, with no adult.", "Tuesday"),
        ("Tuesday Amari", "23:25 - tuesday asked if we had seen it", "tuesday"),
        ("Sunday Amari", "It ended after Sunday and Bishal came to blows.", "Sunday"),
        ("Adwoa Reading", "It was signed ___A READING___ in pencil.", "A READING"),
        ("Anne Sophie Marie Salt", "Enc. annesophiesalt_consent.jpg", "annesophiesalt"),
    ],
)
def test_a_name_that_is_a_day_or_in_a_book_is_found(name: str, text: str, taken: str) -> None:
    """That everybody knows the word does not excuse it where the register holds it."""
    assert covered(text, taken, _one(name))


def test_the_next_line_is_no_first_name_cut_short() -> None:
    """With the article gone the sentence would begin with her."""
    text = "Theresa Griffiths\nThe assessment was late."
    assert found(text, _one("Theresa Griffiths")) == [("Theresa Griffiths", "A")]


def test_a_day_stays_for_somebody_called_after_it() -> None:
    """Where it says when, it is nobody."""
    assert not found("It is due by Tuesday and we meet every Tuesday.", _one("Tuesday Amari"))


def test_a_number_is_found_as_a_spreadsheet_keeps_it() -> None:
    """A cell of numbers drops the noughts at the head."""
    register = _one("Ada Amari", identifiers=[{"type": "hospital", "value": "0482913"}])
    assert found("x\t482913\ty", register) == [("482913", "hospital number")]
