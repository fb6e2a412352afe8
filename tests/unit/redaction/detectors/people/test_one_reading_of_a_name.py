"""Order, capitals and hyphens do not change whom a name means."""

import random
import re

import pytest

from services.redaction.detectors.registered.name_fit import split_name
from services.redaction.domain.names.name_forms import name_form
from tests.builders.detectors.labelled_copies import FAMILY, write_copies


@pytest.mark.parametrize(
    ("text", "copy"),
    [
        (
            "Victim: BRANNIGAN, Jayden Thomas\nJayden has a broken rib.",
            "Victim: [Person 1 or Sibling 1?]\n[Person 1 or Sibling 1?] has a broken rib.",
        ),
        ("Suspect: BRANNIGAN Darren Paul", "Suspect: [Father or Person 1?]"),
        ("It names Ellie-Mae Louise Brannigan.", "It names [Child A or Person 1?]."),
        ("Ellie May was quiet.", "[Child A or Person 1?] was quiet."),
        ("Darren Jayden Brannigan came.", "[Father or Person 1?] came."),
        ("Mrs Haigh Wood left.", "[Mother] left."),
        ("Witness: HAIGH WOOD, Stacey Marie", "Witness: [Mother or Person 1?]"),
        ("Mr Haigh Wood left.", "[Person 1] left."),
        ("Jayden Brannigan Smith rang.", "[Person 1] rang."),
    ],
)
def test_a_registered_name_is_read_with_the_parts_that_the_register_lacks(text, copy):
    """A middle name may be theirs. Another surname, or another sex, is somebody else."""
    assert write_copies(text) == [copy]


@pytest.mark.parametrize(
    ("full", "short"),
    [
        ("Mrs Joanne Firth-Naylor", "Mrs Firth-Naylor"),
        ("Mrs Joanne Firth Naylor", "Mrs Firth-Naylor"),
        ("Mrs Joanne Firth-Naylor", "Mrs Firth Naylor"),
        ("Mrs Joanne Firth-Naylor", "Mrs Naylor"),
        ("Mr Piet van der Berg", "Mr van der Berg"),
        ("Mrs Siobhan O'Rourke", "Mrs O'Rourke"),
        ("Insp Jane Hallworth", "Inspector Hallworth"),
    ],
)
def test_an_unregistered_person_has_one_label_in_a_file_and_across_files(full, short):
    """A surname of several words is one surname."""
    first, second = f"{full} rang at nine.", f"{short} rang at nine."

    [together] = write_copies(f"{first}\n{second}")
    apart = write_copies(first, second)

    for copies in (together.splitlines(), apart):
        assert copies[0] == copies[1]
        assert copies[0].endswith(" 1] rang at nine.")


def test_a_double_barrelled_surname_comes_first_without_its_hyphen():
    """The rules find its first half by itself."""
    [copy] = write_copies("Mr Owen Tapley-Brook drove. TAPLEY BROOK, Owen was thanked.")

    assert set(re.findall(r"\[.*?\]", copy)) == {"[Person 1]"}


def test_an_unregistered_name_with_its_surname_first_keeps_its_label():
    """As a table prints it."""
    [copy] = write_copies("Chantelle Riggs rang.\nRIGGS Chantelle\tseen")

    assert copy == "[Person 1] rang.\n[Person 1]\tseen"


@pytest.mark.parametrize(
    ("first", "second"),
    [
        ("Mr Omar Hussein Ali", "Mr Hussein Ali"),
        ("Mr John D Pickersgill", "Mr Dennis Pickersgill"),
        ("Mr Tom Ben Pickersgill", "Mr Ben Pickersgill"),
        ("Mr James Thomas", "Mr Thomas James"),
        ("Jade Smith-Rourke", "Jade Rourke-Smith"),
        ("Anna Marie Pickersgill", "Marie Anna Pickersgill"),
        ("Mrs Joanne Firth-Naylor", "Mr Firth-Naylor"),
    ],
)
def test_two_people_who_share_some_words_keep_two_labels(first, second):
    """The last two of three names are no surname unless a hyphen says so."""
    [copy] = write_copies(f"{first} rang. {second} came.")

    assert copy == "[Person 1] rang. [Person 2] came."


@pytest.mark.parametrize(
    "written",
    ["Dr Banerjee-Cole", "BANERJEE-COLE, Sunita", "Insp Jane Hall", "Jo Smith OBE", "J.R. Hartley"],
)
def test_labels_and_matching_read_the_same_parts(written):
    """Both start from one parser."""
    assert name_form(written).words == split_name(written)[1]


def test_two_labels_that_an_earlier_release_gave_stay_two():
    """Copies that went out have both."""
    stored = {"@|joanne firth naylor|f": "Person 1", "@|firth naylor|f": "Person 2"}
    text = "Mrs Joanne Firth-Naylor rang. Mrs Firth-Naylor came."

    assert write_copies(text, stored=stored) == ["[Person 1] rang. [Person 2] came."]


def test_a_name_that_an_earlier_release_labelled_keeps_its_label():
    """Its key has the rank as a first name."""
    stored = {"@|insp jane hallworth|": "Officer 4", "@|tom hallworth|": "Person 2"}
    text = "Insp Jane Hallworth rang Tom Hallworth."

    assert write_copies(text, stored=stored) == ["[Officer 4] rang [Person 2]."]


def test_an_earlier_label_holds_after_the_case_meets_the_new_reading_of_the_name():
    """The first text stores the name without its rank."""
    stored = {"@|insp jane hallworth|": "Officer 1"}
    texts = ["Jane Hallworth rang.", "Insp Jane Hallworth came. Insp Hallworth left."]

    assert write_copies(*texts, stored=stored)[1] == "[Officer 1] came. [Officer 1] left."


@pytest.mark.parametrize(
    ("name", "key"),
    [
        ("BRANNIGAN, Darren John", "darren john brannigan"),
        ("BRANNIGAN Darren John", "brannigan darren john"),
        ("Darren Jayden Brannigan", "darren jayden brannigan"),
        ("Ellie May", "ellie may"),
    ],
)
def test_an_earlier_stranger_does_not_become_somebody_on_the_register(name, key):
    """An officer may have found that he is the grandfather. The father would read the name."""
    copies = write_copies(f"Seen: {name}.", stored={f"@|{key}|": "Grandfather"})

    assert copies == ["Seen: [Grandfather]."]


def test_two_orders_that_an_earlier_release_told_apart_stay_two():
    """Only an officer joins them."""
    stored = {"@|chantelle riggs|": "Person 1", "@|riggs chantelle|": "Person 2"}

    [copy] = write_copies("Chantelle Riggs rang.\nRIGGS Chantelle\tseen", stored=stored)

    assert copy == "[Person 1] rang.\n[Person 2]\tseen"


@pytest.mark.parametrize("title", ["Lady", "Lord", "Sir", "Dr"])
def test_a_school_has_no_title(title):
    """So its last word is no surname."""
    name = f"{title} Jane Grey Primary School"
    entries = [*FAMILY, {"label": "School 1", "kind": "school", "names": [name]}]

    [copy] = write_copies(f"She attends {name}. Emailed school nurse.", entries=entries)

    assert copy == "She attends [School 1]. Emailed school nurse."


def test_a_surgery_that_is_registered_by_its_doctor_is_found_by_the_surname():
    """The entry gives a person's name, although its kind is another."""
    entries = [{"label": "GP 1", "kind": "gp", "names": ["Dr Anil Patankar"]}]

    assert write_copies("Patankar saw her.", entries=entries) == ["[GP 1] saw her."]


@pytest.mark.parametrize(
    ("text", "copy"),
    [
        ("Harvey John Tolland came.", "[Person 1 or Sibling 1?] came."),
        ("Suspect: TOLLAND, Harvey John", "Suspect: [Person 1 or Sibling 1?]"),
        ("Maisie Rose Tolland died.", "[Child A or Person 1?] died."),
        ("Harvey J Tolland came.", "[Sibling 1] came."),
        ("Harvey Jim Tolland came.", "[Sibling 1] came."),
        ("Harvey Jmaes Tolland came.", "[Sibling 1] came."),
        ("Harvey James Lee Tolland came.", "[Person 1 or Sibling 1?] came."),
        ("Maisie Tolland came.", "[Child A] came."),
        (
            "James Harvey Tolland is the cousin of Harvey James Tolland.",
            "[Person 1 or Sibling 1?] is the cousin of [Sibling 1].",
        ),
    ],
)
def test_a_name_that_disagrees_with_the_register_is_a_question(text, copy):
    """An uncle with another middle name must not be read as the baby."""
    entries = [
        {"label": "Child A", "kind": "person", "role": "child", "names": ["Maisie-Jo Tolland"]},
        {
            "label": "Sibling 1",
            "kind": "person",
            "role": "sibling",
            "names": ["Harvey James Tolland"],
        },
    ]

    assert write_copies(text, entries=entries) == [copy]


@pytest.mark.parametrize(
    ("text", "copy"),
    [
        ("DarrenBranniganAndDonnaSpeight.jpg", "[Father]And[Person 1].jpg"),
        ("Caller: S T A... C E Y.\nHandler: Thanks", "Caller: [Mother].\nHandler: Thanks"),
    ],
)
def test_a_joined_or_spelt_name_goes_whole_and_takes_nothing_else(text, copy):
    """A second person in a file's name goes too, and the next speaker stays."""
    assert write_copies(text) == [copy]


def test_a_password_that_is_a_registered_name_does_not_say_whose():
    """Whoever knows the family would read the password from the label."""
    [copy] = write_copies("The collection password is Jayden.")

    assert copy == "The collection password is [password or code]."


GIVEN = ["Jayden", "Aisha", "Ellie Mae", "Mary Anne", "Tariq", "Niamh", "Kwame", "Sophie"]
MIDDLE = ["", "", "Thomas", "Louise", "Imran"]
SURNAMES = ["Brannigan", "Haigh Wood", "Okafor", "Firth Naylor", "Kowalczyk", "Begum"]


def join_somehow(draw, part):
    """Return a double-barrelled part with a hyphen or a space."""
    return part.replace(" ", draw.choice(" -"))


def write_somehow(draw, given, middle, surname):
    """Return a name in any order and capitals."""
    first = f"{join_somehow(draw, given)} {middle}".strip()
    last = join_somehow(draw, surname)
    first_case, last_case = draw.choice(
        [(str, str), (str, str.upper), (str.upper, str.upper), (str.lower, str.lower)]
    )
    first, last = first_case(first), last_case(last)
    shuffled = [*first.split(), last]
    draw.shuffle(shuffled)
    return draw.choice(
        [f"{first} {last}", f"{last}, {first}", f"{last} {first}", " ".join(shuffled)]
    )


@pytest.mark.parametrize("seed", range(12))
def test_a_registered_name_gets_its_label_however_it_is_written(seed):
    """In a family whose members share surnames and middle names."""
    draw = random.Random(seed)
    surnames = draw.sample(SURNAMES, 2)
    people = {
        f"Sibling {number}": (given, draw.choice(MIDDLE), draw.choice(surnames))
        for number, given in enumerate(draw.sample(GIVEN, 4), 1)
    }
    entries = [
        {
            "label": label,
            "kind": "person",
            "role": "sibling",
            "names": [" ".join(join_somehow(draw, part) for part in parts if part)],
        }
        for label, parts in people.items()
    ]
    labels = [label for label in people for _ in range(8)]
    texts = [f"Seen today: {write_somehow(draw, *people[label])}." for label in labels]

    copies = write_copies(*texts, entries=entries)

    expected = [f"Seen today: [{label}]." for label in labels]
    assert dict(zip(texts, copies, strict=True)) == dict(zip(texts, expected, strict=True))


def test_two_registered_people_with_the_same_parts_are_never_taken_for_each_other():
    """The written order decides."""
    entries = [
        {"label": "Father", "kind": "person", "role": "parent", "names": ["Hussein Ali Omar"]},
        {"label": "Uncle", "kind": "person", "role": "relative", "names": ["Omar Ali Hussein"]},
    ]

    [copy] = write_copies("Hussein Ali Omar rang. Omar Ali Hussein came.", entries=entries)

    assert copy == "[Father] rang. [Uncle] came."
