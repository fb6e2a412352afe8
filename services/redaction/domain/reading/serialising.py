"""A reading as bytes and back, for keeping it sealed. Canonical: equal readings, equal bytes."""

import json
import re
from dataclasses import asdict, replace
from typing import Any

from services.redaction.domain.reading.formatting import (
    UNFORMATTED,
    dump_formatting,
    load_formatting,
)
from services.redaction.domain.reading.model import (
    Block,
    BlockKind,
    EditionKind,
    LongAnswer,
    Page,
    PageSource,
    Reading,
    Spot,
    SpotKind,
    Stamp,
    Words,
)
from services.redaction.domain.reading.sheets import Sheet

_OPTIONAL = (
    "bold page_starts blacked_out page_breaks handwritten doubtful engine recognised picture_sizes "
    "spot_hashes comment_anchors stamps backdrops long_answers"
).split()
_SENTENCE_RULES = 2  # those of `shared.text`; releases up to 0.5.0 wrote no number


def to_bytes(reading: Reading) -> bytes:
    """The reading as canonical JSON; words as arrays, since a long scan holds many."""
    pages = tuple(replace(page, words=()) for page in reading.pages)
    raw: dict[str, Any] = asdict(replace(reading, pages=pages, formatting=UNFORMATTED))
    del raw["formatting"]
    if reading.formatting != UNFORMATTED:
        raw["formatting"] = dump_formatting(reading.formatting)
    for page, its_raw in zip(reading.pages, raw["pages"], strict=True):
        its_raw["words"] = list(page.words)
        if not page.tilt:  # the version before reads such a page; a levelled one it must not
            del its_raw["tilt"]
        if page.sheet is None:
            del its_raw["sheet"]
    for name in _OPTIONAL:
        if not raw[name]:
            del raw[name]
    if reading.notes is None:
        del raw["notes"]
    if not raw.pop("has_earlier_sentences"):
        raw["sentences"] = _SENTENCE_RULES
    return json.dumps(raw, sort_keys=True, separators=(",", ":"), ensure_ascii=False).encode()


def from_bytes(data: bytes) -> Reading:
    """The reading that ``to_bytes`` was given."""
    raw = json.loads(data)
    return Reading(
        file_type=raw["file_type"],
        text=raw["text"],
        blocks=tuple(_block(block) for block in raw["blocks"]),
        pages=tuple(_page(page) for page in raw["pages"]),
        edition=EditionKind(raw["edition"]),
        warnings=tuple(raw["warnings"]),
        attachments=raw["attachments"],
        spots=tuple(
            Spot(**{**spot, "kind": SpotKind(spot["kind"])}) for spot in raw.get("spots", ())
        ),
        bold=tuple((start, end) for start, end in raw.get("bold", ())),
        page_starts=tuple(raw.get("page_starts", ())),
        page_breaks=tuple(raw.get("page_breaks", ())),
        blacked_out=tuple((start, end) for start, end in raw.get("blacked_out", ())),
        handwritten=tuple((start, end) for start, end in raw.get("handwritten", ())),
        doubtful=tuple((start, end) for start, end in raw.get("doubtful", ())),
        recognised=tuple((start, end) for start, end in raw.get("recognised", ())),
        engine=raw.get("engine", ""),
        formatting=load_formatting(raw["formatting"]) if "formatting" in raw else UNFORMATTED,
        picture_sizes=tuple(map(tuple, raw.get("picture_sizes", ()))),
        comment_anchors=tuple(map(tuple, raw.get("comment_anchors", ()))),
        spot_hashes=tuple(raw.get("spot_hashes", ())),
        stamps=tuple(Stamp(*_read_place(row)) for row in raw.get("stamps", ())),
        long_answers=tuple(LongAnswer(*_read_place(row)) for row in raw.get("long_answers", ())),
        backdrops=tuple(raw.get("backdrops", ())),
        notes=tuple((start, end) for start, end in raw["notes"]) if "notes" in raw else None,
        has_earlier_sentences="sentences" not in raw,
    )


def extract_text(data: bytes) -> str:
    """Only the text of what ``to_bytes`` made, without parsing the boxes of its words."""
    return str(json.loads(b"{" + data[data.rindex(b',"text":"') + 1 :])["text"])


def extract_notes(data: bytes) -> list[tuple[int, int]]:
    """Only its ``notes``; none where they are not recorded."""
    found = re.search(rb',"notes":(\[[\d,\[\]]*\])', data)
    return [(start, end) for start, end in json.loads(found[1])] if found else []


def _read_place(raw: dict[str, Any]) -> tuple[int, int, int, tuple[Any, ...]]:
    return raw["page"], raw["start"], raw["end"], tuple(map(tuple, raw["boxes"]))


def _block(raw: dict[str, Any]) -> Block:
    cells = tuple((start, end) for start, end in raw["cells"])
    return Block(**{**raw, "kind": BlockKind(raw["kind"]), "cells": cells})


def _page(raw: dict[str, Any]) -> Page:
    words = Words.of_columns(zip(*raw["words"], strict=True))
    sheet = _sheet(raw["sheet"]) if "sheet" in raw else None
    return Page(**{**raw, "source": PageSource(raw["source"]), "words": words, "sheet": sheet})


def _sheet(raw: dict[str, Any]) -> Sheet:
    return Sheet(tuple((x, y) for x, y in raw["corners"]), tuple(raw["light"]))
