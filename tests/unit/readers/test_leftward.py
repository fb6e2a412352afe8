"""Arabic and Hebrew are read in their own order, so that a name in them is found."""

import pytest

from services.redaction.readers.base.right_to_left import spelled
from tests.builders.typeset import typeset


@pytest.mark.parametrize(
    ("language", "line"),
    [
        ("en", "The child محمد عبد الله was seen."),
        ("en", "Mother is ליאור כהן today"),
        ("ar", "زارت الأخصائية الطفل يوم 12 مارس"),
        ("ar", "علاء صلاح Amelia Okafor بلال"),
        ("ar", "ولد يوم ١٢/٠٣/٢٠١٥ في المنزل"),
    ],
)
def test_a_line_that_runs_both_ways_reads_as_it_was_written(read, language, line):
    """Its words, its numbers and its joined letters."""
    data = typeset(f'#set text(font: "DejaVu Sans", lang: "{language}")\n{line}')
    assert read(data).reading.text == line


@pytest.mark.parametrize(
    ("given", "middles"),
    [
        ("بلال", (40, 30, 20, 10)),
        ("لالب", (10, 20, 30, 40)),
        ("بالل", (40, 25, 25, 10)),
        ("بلال", (40, 25, 25, 10)),
        ("للاب", (10, 25, 25, 40)),
    ],
)
def test_a_word_is_spelled_by_where_its_letters_stand(given, middles):
    """Of a browser's page the extractor gives some words backwards and some not."""
    assert spelled(given, middles) == "بلال"
