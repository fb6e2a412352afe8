"""A label names the right person, or says that it is not sure."""

import pytest

from tests.builders.detectors.labelled_copies import write_copies

ENTRIES = [
    {"label": label, "kind": "person", "role": role, "names": names}
    for label, role, *names in [
        ("Child A", "child", "Imogen Rudkin"),
        ("Father", "parent", "Colin Rudkin"),
        ("Father B", "parent", "Gareth Cartwright", "Gaz Holroyd"),
        ("Aunt", "relative", "Lucy Carr-Webb"),
        ("Chair", "professional", "Philippa Oakshott"),
        ("Officer 1", "professional", "Tunde Amadi"),
    ]
]
DOUBT = "[Father or Person 1?]"


def test_a_name_with_a_word_that_the_register_lacks_is_in_doubt_in_every_file():
    """The grandfather's first name is in doubt too, and the father's own name is not."""
    assert write_copies(
        "Her grandfather, Colin John Rudkin, has a conviction. Colin drinks.\n\n"
        "Colin Rudkin was at work. Colin rang.",
        "Colin John Rudkin must not be left with her.",
        entries=ENTRIES,
    ) == [
        (
            f"Her grandfather, {DOUBT}, has a conviction. {DOUBT} drinks.\n\n"
            "[Father] was at work. [Father] rang."
        ),
        f"{DOUBT} must not be left with her.",
    ]


@pytest.mark.parametrize(
    ("text", "copy"),
    [
        ("Colin J Rudkin rang.", f"{DOUBT} rang."),
        ("Lucy Webb rang.", "[Aunt or Person 1?] rang."),
        ("Lucy Carr Webb rang.", "[Aunt] rang."),
        ("Her mother, Imogen Rudkin, rang.", "Her mother, [Child A or Person 1?], rang."),
        ("Her nan, Lucy Carr-Webb, rang.", "Her nan, [Aunt or Person 1?], rang."),
        ("PGF Colin Rudkin rang.", f"PGF {DOUBT} rang."),
        ("Lucy Carr-Webb (MGM) rang.", "[Aunt or Person 1?] (MGM) rang."),
        ("The father's father, Colin Rudkin, rang.", f"The father's father, {DOUBT}, rang."),
        ("Colin Rudkin, her mum's brother, rang.", f"{DOUBT}, her mum's brother, rang."),
        ("The child's father, Colin Rudkin, rang.", "The child's father, [Father], rang."),
        ("Her uncle, Colin Rudkin has rung.", f"Her uncle, {DOUBT} has rung."),
        ("With her uncle, Colin Rudkin left.", "With her uncle, [Father] left."),
        ("Colin Rudkin, 71, is Imogen's grandad.", f"{DOUBT}, 71, is [Child A]'s grandad."),
        ("Colin Rudkin, Imogen's grandad, rang.", f"{DOUBT}, [Child A]'s grandad, rang."),
        ("Colin Rudkin is her aunt's partner.", "[Father] is her aunt's partner."),
        (
            "Her grandad, Colin Rudkin, is 67.\n\nColin Rudkin's mother rang.",
            f"Her grandad, {DOUBT}, is 67.\n\n{DOUBT}'s mother rang.",
        ),
        (
            "Her grandad, Colin Rudkin, is 67. Colin Rudkin's mother hit him.",
            f"Her grandad, {DOUBT}, is 67. {DOUBT}'s mother hit him.",
        ),
        ("Her grandfather is Colin Rudkin.", f"Her grandfather is {DOUBT}."),
        ("Paternal grandfather: Colin Rudkin", f"Paternal grandfather: {DOUBT}"),
        ("Colin Rudkin - grandfather", f"{DOUBT} - grandfather"),
        ("Colin Rudkin, grandfather, rang.", f"{DOUBT}, grandfather, rang."),
        ("She drew Mummy, Imogen, Grandad.", "She drew Mummy, [Child A], Grandad."),
        ("I met her Grandad, Colin, there.", f"I met her Grandad, {DOUBT}, there."),
        ("I told mum Imogen was well.", "I told mum [Child A] was well."),
        ("I rang my brother Colin Rudkin.", "I rang my brother [Father]."),
        (
            "Her grandad, Colin Rudkin, is 67. Colin Rudkin drinks. Her dad, Colin Rudkin, rang.",
            f"Her grandad, {DOUBT}, is 67. {DOUBT} drinks. Her dad, [Father], rang.",
        ),
    ],
)
def test_a_name_or_a_kinship_that_does_not_fit_its_entry_is_in_doubt(text, copy):
    """A father may be somebody's brother, but he is seldom the grandfather."""
    assert write_copies(text, entries=ENTRIES) == [copy]


@pytest.mark.parametrize(
    ("name", "label"),
    [
        ("Cllr Philippa Oakshott", "Chair"),
        ("Councillor Oakshott", "Chair"),
        ("DC Tunde Amadi", "Officer 1"),
        ("DCI AMADI", "Officer 1"),
        ("Detective Sergeant Amadi", "Officer 1"),
        ("Nurse Philippa Oakshott", "Chair"),
        ("Doctor Oakshott", "Chair"),
        ("Sgt Colin Rudkin", "Father"),
    ],
)
def test_a_title_or_rank_makes_no_second_person(name, label):
    """The register need not have the title."""
    assert write_copies(f"Then {name} rang.", entries=ENTRIES) == [f"Then [{label}] rang."]


@pytest.mark.parametrize("word", ["is", "as", "or"])
def test_a_word_between_two_names_of_one_person_stays(word):
    """Its two letters are no initials."""
    copies = write_copies(f"Gaz Holroyd {word} Gareth Cartwright.", entries=ENTRIES)
    assert copies == [f"[Father B] {word} [Father B]."]


@pytest.mark.parametrize(
    ("text", "copy"),
    [
        (
            "Mrs Winter-\nbottom heard it. Mrs Winterbottom rang.",
            "[Person 1] heard it. [Person 1] rang.",
        ),
        ("Name: Colin Rudkin\nPrice\nSchool: none", f"Name: {DOUBT}\nSchool: none"),
        ("It was a Rudkin-\nled plan.", "It was a [Child A or Father?]-\nled plan."),
        (
            "He is Declan O'Mahony.\n\nthe lodger is here and so is o'mahony",
            "He is [Person 1].\n\nthe lodger is here and so is [Person 1]",
        ),
        (
            "9   Then I rang my brother Colin\n10  Rudkin and he came.",
            "9   Then I rang my brother [Father]\n10  [Father] and he came.",
        ),
        (
            "3   It was me and my mate Dacre\n4   Tolhurst. He came at nine.",
            "3   It was me and my mate [Person 1]\n4   [Person 1]. He came at nine.",
        ),
    ],
)
def test_a_broken_name_has_one_label_and_leaves_no_piece(text, copy):
    """A hyphen, an apostrophe and a line number each break a name."""
    assert write_copies(text, entries=ENTRIES) == [copy]
