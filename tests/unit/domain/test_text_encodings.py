"""Bytes become text in UTF-8, UTF-16 or Windows-1252, and in nothing else."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from shared.domain.file_types.text_encodings import decode_text

WESTERN = [
    "Seán Ó Briain",
    "ÁINE NÍ DHÓNAILL",
    "Siobhán O’Neill",
    "Zoë",
    "Jo",
    "£4",
    "£20, £35, £1,200",
    "€5 at 37°C",
    "“no”",
    "½ ¼ ¾ ± § ©",
]
OTHERS = ["Łukasz Wałęsa", "Siân Llŷr Ŵyn", "محمد عبد الله", "王小明 and Иван", "☐☑☐☑ ✓✗", "😀"]
SETTINGS = [
    "{}",
    "{}\n",
    "Name,Role\r\n{},child\r\n",
    "|--|--|\n|{}|£|\n" + "_" * 300,
    "The encoding: windows-1252 was wrong. {}",
    "Visit made and all was well. " * 300 + "{}",
]
UNICODE = ["utf-8", "utf-8-sig", "utf-16"]


@pytest.mark.parametrize(
    ("words", "encodings"),
    [(words, [*UNICODE, "cp1252"]) for words in WESTERN] + [(words, UNICODE) for words in OTHERS],
)
def test_ordinary_text_is_read_as_it_was_written(words, encodings):
    """Short texts and rows of signs mislead a guess from what the text looks like."""
    for setting in SETTINGS:
        text = setting.format(words)
        for encoding in encodings:
            assert decode_text(text.encode(encoding)) == text


@given(st.text(st.characters(codec="utf-8", exclude_characters="\0\ufeffÿþï")))
def test_unicode_is_never_misread(text):
    """No text is too untidy to be read."""
    for encoding in UNICODE:
        assert decode_text(text.encode(encoding)) == text


@pytest.mark.parametrize("encoding", [*UNICODE, "cp1252"])
@pytest.mark.parametrize("megabytes", [5, 11])
def test_one_accent_at_the_end_of_a_long_file_is_read(encoding, megabytes):
    """The library reads over 10 MB in another way."""
    text = "All was well today.\n" * (megabytes * 50_000) + "Zoë"
    is_read_right = decode_text(text.encode(encoding)) == text  # pytest would compare for minutes
    assert is_read_right


@pytest.mark.parametrize(
    "data",
    [
        "Chloé and François".encode("mac-roman"),
        "Jürgen".encode("cp850"),
        "Łukasz".encode() + b"\xc3",
        "Siân".encode("utf-8-sig") + b"\xc3",
        "Wałęsa".encode("utf-16")[:-1],
        "Wałęsa 😀".encode("utf-16")[:-2],
    ],
)
def test_what_is_in_none_of_the_encodings_is_not_read(data):
    """Nor is a damaged file whose byte order mark says that it is not in Windows-1252."""
    assert decode_text(data) is None


@pytest.mark.parametrize("words", ["Siân", "Chloé Bé", "O’Neill", "£4", "Wąs", "Иван", "李明"])
def test_utf8_with_a_damaged_byte_is_not_read_as_windows_text(words):
    """Every name in it would be garbled, and scraps of one could stay readable."""
    assert decode_text(f"{words} rang".encode() + b"\xe9.") is None


@pytest.mark.parametrize("words", ["JOSÉ’S £4", "“the café’” ", "“CAFÉ” – Zoë", "Seán Ó\xa0Briain"])
def test_windows_text_that_is_partly_valid_utf8_is_read(words):
    """An accented letter before a quotation mark happens to make a character of UTF-8."""
    assert decode_text(words.encode("cp1252")) == words


@pytest.mark.parametrize(
    ("words", "encoding"),
    [
        ("Éabha", "mac-roman"),
        ("Siân", "mac-roman"),
        ("Chloé was asleep", "mac-roman"),
        ("Renée", "cp850"),
        ("Michał Wałęsa i Pawła", "cp1250"),
    ],
)
def test_a_name_in_another_encoding_is_not_read_with_a_sign_inside_it(words, encoding):
    """A registered name would not be found."""
    assert decode_text(words.encode(encoding)) is None
