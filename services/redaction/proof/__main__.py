"""The verifier as a process: a JSON request on standard input, a JSON report on standard output.

Request: ``register`` (the register's JSON text), ``files`` (each ``name`` and ``path`` or ``fd``,
perhaps with ``evidence``: ``fd`` of packed pixels, ``pages`` and ``changes``, ``grounds`` of typed
pages, or ``pictures``: see the module of that name), and optionally ``audience``, ``kept``,
``edition``, ``ocr``, ``show``, ``quote``, ``withheld``. Evidence of pages may have a ``memo``; the
answer has its new entries, by file.
Exit status: 0 clean, 1 something was found, 2 the request or the register cannot be used, 3 the
positive control failed.

A request that is only ``read``, with evidence, is answered with ``readings`` by page number.
"""

import gc
import json
import mmap
import os
import sys
from collections.abc import Hashable, Sequence
from pathlib import Path
from typing import Any, BinaryIO, TextIO

from services.redaction.proof.pages.evidence import (
    Evidence,
    _read_typed,
    read_evidence,
    read_pictures,
)
from services.redaction.proof.papers.paper_text import PaperText
from services.redaction.proof.registered.kept import read_kept
from services.redaction.proof.verify import verify_files
from services.redaction.proof.withholding.case_secrets import Secrets
from services.redaction.proof.withholding.withheld import Withheld
from shared.domain.errors import Corrupt, Invalid, LockgateError

_OPTIONS = frozenset({"audience", "kept", "edition", "ocr", "show", "quote", "withheld"})
_CLEAN, _FOUND, _UNUSABLE, _BROKEN = range(4)
NEW_OBJECTS = 50_000  # between two searches for rubbish


def main(
    requests: TextIO,
    answers: TextIO,
    *,
    handles: Sequence[int] | None = None,
    known: frozenset[Hashable] = frozenset(),
) -> int:
    """Answers one request and returns the exit status.

    With ``handles``, an ``fd`` is a position among them. ``known`` is for ``verify_files``.
    """
    try:
        request = json.load(requests)
        if handles is not None:
            _put_in_handles(request, handles)
        if isinstance(request, dict) and set(request) == {"read"}:
            json.dump({"readings": _read_pages(request["read"])}, answers)
            return _CLEAN
        register, files, options = _request(request)
        report = verify_files(register, files, known=known, **options)
    except LockgateError as error:
        failure = {"family": error.family, "code": error.code, "facts": error.facts}
        json.dump({"error": failure}, answers)
        return _BROKEN if isinstance(error, Corrupt) else _UNUSABLE
    except ValueError, OSError:
        # The parser's own message may quote the request, which holds the register.
        json.dump({"error": {"family": "invalid", "code": "request-unreadable"}}, answers)
        return _UNUSABLE
    memo = {at: one.memo.new for at, one in options["evidence"].items() if one.memo.new}
    json.dump(report.as_dict() | ({"memo": memo} if memo else {}), answers)
    return _CLEAN if report.clean else _FOUND


def _put_in_handles(holder: Any, handles: Sequence[int]) -> None:
    """Replace each ``fd`` of a request, or of a part of one, with the descriptor at that position.

    Only the parts that can have a descriptor are visited. Others have a document's words as their
    keys, and "fd" may be one of those.
    """
    if isinstance(holder, list):
        for item in holder:
            _put_in_handles(item, handles)
    elif isinstance(holder, dict):
        if "fd" in holder:
            holder["fd"] = handles[holder["fd"]]
        for key in ("read", "files", "evidence", "grounds"):
            _put_in_handles(holder.get(key), handles)


def _read_pages(given: Any) -> dict[int, str]:
    from services.redaction.proof.source_reading import read_source  # noqa: PLC0415 - loads numpy

    return {number: one.dump() for number, one in read_source(_evidence(given)).items()}


def _request(request: Any) -> tuple[str, list[tuple[str, bytes | Path]], dict[str, Any]]:
    if not isinstance(request, dict) or not set(request) <= _OPTIONS | {"register", "files"}:
        raise _unreadable()
    register, files = request.get("register"), request.get("files")
    if not isinstance(register, str) or not isinstance(files, list) or not files:
        raise _unreadable()
    options = {key: request[key] for key in _OPTIONS & set(request)}
    if "kept" in options:
        options["kept"] = read_kept(options["kept"])
    if "withheld" in options:
        options["withheld"] = _withheld(options["withheld"])
    options["evidence"] = {
        at: _evidence(item["evidence"]) for at, item in enumerate(files) if "evidence" in item
    }
    options["words"] = {
        at: _read_counts(item["words"]) for at, item in enumerate(files) if "words" in item
    }
    return register, [_file(item) for item in files], options


def _read_counts(given: Any) -> dict[str, int]:
    if not isinstance(given, dict) or not all(isinstance(one, int) for one in given.values()):
        raise _unreadable()
    return given


def _file(item: Any) -> tuple[str, bytes | Path]:
    if not isinstance(item, dict) or not isinstance(item.get("name"), str):
        raise _unreadable()
    if isinstance(item.get("path"), str):
        return item["name"], Path(item["path"])
    if isinstance(item.get("fd"), int):
        return item["name"], _whole(os.fdopen(item["fd"], "rb"))
    raise _unreadable()


def _withheld(given: Any) -> Withheld:
    optional = {"secrets", "paper"}
    if not isinstance(given, dict) or {*given, *optional} != set(Withheld.__slots__):
        raise _unreadable()
    paper = given.pop("paper", None)
    secrets = given.pop("secrets", None)
    if not all(isinstance(text, str) for text in given.values()):
        raise _unreadable()
    return Withheld(
        **given,
        secrets=None if secrets is None else _read_secrets(secrets),
        paper=None if paper is None else _read_paper(paper),
    )


def _read_paper(given: Any) -> PaperText:
    if not isinstance(given, dict) or set(given) != set(PaperText.__slots__):
        raise _unreadable()
    wordings = [given["paragraphs"], given["footnotes"]]
    texts = [given["footer"], given["language"]]
    if not _holds_texts(texts, depth=1) or not _holds_texts(wordings, depth=4):
        raise _unreadable()
    return PaperText(**given)


def _holds_texts(given: Any, depth: int) -> bool:
    """Whether it is lists inside lists, so deep, with texts in the innermost."""
    if depth == 0:
        return isinstance(given, str)
    return isinstance(given, list) and all(_holds_texts(item, depth - 1) for item in given)


def _read_secrets(given: Any) -> Secrets:
    if not isinstance(given, dict) or {*given, "labels", "hashed"} != set(Secrets.__slots__):
        raise _unreadable()
    for texts in given.values():
        if not isinstance(texts, list) or not all(isinstance(text, str) for text in texts):
            raise _unreadable()
    return Secrets(**given)


def _evidence(given: Any) -> Evidence:
    """What is known of a source; none at all where it has another form than expected."""
    if not isinstance(given, dict) or not isinstance(given.get("fd"), int):
        return Evidence()
    with os.fdopen(given["fd"], "rb") as stream:
        size = os.fstat(stream.fileno()).st_size
        held = mmap.mmap(stream.fileno(), size, access=mmap.ACCESS_READ) if size else b""
    evidence = read_evidence(given.get("pages"), held, given.get("changes"))
    evidence.models = given.get("models") is not False
    evidence.are_grounds = given.get("are_grounds") is True
    evidence.sample_key = str(given.get("sample_key", ""))
    evidence.pictures = read_pictures(given["pictures"]) if "pictures" in given else None
    if isinstance(grounds := given.get("grounds"), dict):
        evidence.grounds, evidence.typed = _evidence(grounds), _read_typed(grounds.get("typed"))
    evidence.memo.earlier = given["memo"] if isinstance(given.get("memo"), dict) else {}
    return evidence


def _whole(stream: BinaryIO) -> bytes:
    with stream:
        return stream.read()


def _unreadable() -> Invalid:
    return Invalid("request-unreadable", "The request is not in the form the verifier knows.")


if __name__ == "__main__":
    # Modules stay to the end, and a page leaves thousands of objects without a cycle among them.
    gc.freeze()
    gc.set_threshold(NEW_OBJECTS)
    sys.exit(main(sys.stdin, sys.stdout))
