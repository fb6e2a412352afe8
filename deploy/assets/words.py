"""Spells out the British dictionary of its npm package (SCOWL), for ``build.py``."""

import re
import shutil
from collections.abc import Iterator
from pathlib import Path

_AFFIX = re.compile(r"^(PFX|SFX) (\w) +(\S+) +(\S+) +(\S+)$", re.MULTILINE)
_Affixes = dict[str, list[tuple[str, str, str, str]]]


def collect_words(modules: Path, folder: Path) -> None:
    """Write ``words.txt`` and its licence: each word that no name of the dictionary spells."""
    package = modules / "dictionary-en-gb"
    affixes: _Affixes = {}
    for kind, flag, cut, added, fits in _AFFIX.findall((package / "index.aff").read_text("utf-8")):
        affixes.setdefault(flag, []).append((kind, cut.strip("0"), added, fits))
    entries = (package / "index.dic").read_text("utf-8").splitlines()[1:]
    forms = {form for entry in entries for form in _spell_out(entry, affixes) if form.isalpha()}
    names = {form.lower() for form in forms if form[0].isupper() and not form.isupper()}
    words = sorted(form for form in forms - names if form.islower())
    (folder / "words.txt").write_text("\n".join(words) + "\n", "utf-8")
    shutil.copy(package / "license", folder / "LICENSE")


def _spell_out(entry: str, affixes: _Affixes) -> Iterator[str]:
    """Every form of an entry in Hunspell's format: ``stem/FLAGS``."""
    stem, _, flags = entry.partition("/")
    rules = [rule for flag in flags for rule in affixes.get(flag, ())]
    ended = [
        stem.removesuffix(cut) + added
        for kind, cut, added, fits in rules
        if kind == "SFX" and re.search(f"{fits}$", stem)
    ]
    for prefix in ("", *(added for kind, _, added, _ in rules if kind == "PFX")):
        yield from (prefix + form for form in (stem, *ended))
