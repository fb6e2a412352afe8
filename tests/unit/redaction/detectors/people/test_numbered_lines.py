"""A value that runs over the number of a transcript's line is read as it would be on one line."""

import pytest

from tests.builders.detectors.labelled_copies import write_copies

pytestmark = pytest.mark.rules_alone

ENTRIES = [
    {"label": "Child A", "kind": "person", "role": "child", "names": ["Kayden Hartley"]},
    {"label": "Father", "kind": "person", "role": "parent", "names": ["Darren Hartley"]},
]


@pytest.mark.parametrize(
    "value", ["Aaliyah Rahman", "Darren Hartley", "Mr Hartley", "07700 900654"]
)
@pytest.mark.parametrize("gap", [" ", "  ", "   ", "\t"])
def test_each_piece_has_the_label_of_the_whole_and_the_numbers_stay(value, gap):
    """People cite a transcript by its line numbers."""
    lines = "11|Q: What then?\n12|A: Then I rang {}\n13|{}.\n14|Q: Why?".replace("|", gap)
    [in_one_line] = write_copies(f"Then I rang {value}.", entries=ENTRIES)
    label = in_one_line.removeprefix("Then I rang ").removesuffix(".")

    [copy] = write_copies(lines.format(*value.split()), entries=ENTRIES)

    assert copy == lines.format(label, label)


@pytest.mark.parametrize(
    ("text", "copy"),
    [
        ("1 Speak to Darren\n2 Kayden to rest", "1 Speak to [Father]\n2 [Child A] to rest"),
        (
            "1 Q: Who?\n2 A: It was Darren\n3 KAYDEN: No.",
            "1 Q: Who?\n2 A: It was [Father]\n3 [Child A]: No.",
        ),
        (
            "1 Q: Who?\n2 A: I rang Darren\n3 Kayden was asleep.",
            "1 Q: Who?\n2 A: I rang [Father]\n3 [Child A] was asleep.",
        ),
        (
            "1 Q: Who?\n2 A: I rang Darren Hartley\n3 Kayden was asleep.",
            "1 Q: Who?\n2 A: I rang [Father]\n3 [Child A] was asleep.",
        ),
        ("12 Mill Lane: no reply\n13 Mill Lane: empty", "[address]: no reply\n[address]: empty"),
    ],
)
def test_a_list_or_a_new_speaker_goes_on_with_no_name(text, copy):
    """Nor are the numbers of neighbouring houses left readable."""
    assert write_copies(text, entries=ENTRIES) == [copy]
