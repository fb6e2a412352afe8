"""The word lists' data files: where each comes from, that each is used, and how one is read."""

import re
import runpy

import pytest

from services.redaction.detectors import wordlist
from services.redaction.detectors.wordlist import DATA, WordFile

pytestmark = pytest.mark.rules_alone("it runs no detection")

FILES = sorted(DATA.iterdir())


@pytest.mark.parametrize("path", FILES, ids=lambda path: path.name)
def test_a_data_file_opens_with_its_source_and_licence(path):
    """Whoever copies a list can tell where it came from and on what terms."""
    text = path.read_text(encoding="utf-8")
    assert re.match(r"# Source: \S.*\n(?:#   .*\n)*# Licence: \S", text)


@pytest.mark.parametrize("path", FILES, ids=lambda path: path.name)
def test_every_line_of_a_data_file_is_read_by_the_module_of_its_name(path, monkeypatch):
    """No file and no section is left unused."""
    read, lines = set(), WordFile.lines

    def noted(self, *sections):
        found = lines(self, *sections)
        read.update(found)
        return found

    held = set(WordFile(path.stem).lines())
    monkeypatch.setattr(WordFile, "lines", noted)
    runpy.run_path(str(DATA.parent / f"{path.stem}.py"))
    assert held
    assert held - read == set()


def test_sections_hold_words_phrases_or_keys(tmp_path, monkeypatch):
    """Comments are skipped, a line's end parts phrases, and a key may have several lines."""
    (tmp_path / "some.txt").write_text(
        "# A note\n[a]\nzoë b\n\n# Another\nc\n[p]\nx y | z\nw v\n[k]\nk: a b\nk: c\n", "utf-8"
    )
    monkeypatch.setattr(wordlist, "DATA", tmp_path)
    some = WordFile("some")
    assert some.words("a") == {"zoë", "b", "c"}
    assert some.phrases("p") == {"x y", "z", "w v"}
    assert some.words_by_key("k") == {"k": {"a", "b", "c"}}


def test_words_before_any_section_are_refused(tmp_path, monkeypatch):
    """They would otherwise be in no list, unnoticed."""
    (tmp_path / "some.txt").write_text("stray\n[a]\nb\n")
    monkeypatch.setattr(wordlist, "DATA", tmp_path)
    with pytest.raises(ValueError, match=r"some\.txt: put a \[section\]"):
        WordFile("some")
