"""Trying a file in a trial: the form, and the wait until the file can be previewed."""

import json
from collections.abc import Callable, Mapping
from typing import Any

from flask import Blueprint, Response, render_template, request

from services.commands.demo.stories import cast
from services.commands.demo.trial.examples import try_file
from services.commands.demo.trial.installation import Trial
from services.intake.domain.documents.accepted import DocumentProgress, WorkStage
from services.intake.domain.documents.uploads import Upload, UploadState
from services.intake.pages.multipart import file_parts
from services.intake.people.pages.session import go
from services.intake.words import refusal_help
from services.redaction.domain.register.entries import load_register
from shared.domain.access.policy import Action
from shared.domain.errors import Invalid
from shared.web.access.guard import guarded
from shared.web.pages.forms import Form

_LARGEST = 100 << 20  # the file is held in memory, so that it reaches no disk unsealed
_EXAMPLE = b"""Home visit, 3 November 2026

Rebecca Ashworth was at 14 Larch Grove, Huddersfield HD1 2TA with her daughter Tilly Doyle \
(born 14/03/2021, NHS number 999 000 0026). Tilly had a bruise on her left arm.

Tilly's father, Liam Doyle, can be reached on 07700 900155. Her brother Kofi is 11 years old and \
has missed six days at Thornley Bank Primary School.

The health visitor, Priya Nair, will come again on 10 November 2026.
"""
_PEOPLE = {"child": ("Child A", "child"), "parent": ("Parent", "parent")}


def add(pages: Blueprint, trial: Trial, sign_in: Callable[[str, str], Response]) -> None:
    """Put the routes on the blueprint; ``sign_in`` takes a person's key and where to go."""

    @pages.post("/trial/file")
    @guarded(Action.PUBLIC, max_body=_LARGEST, streamed=True)
    def take_file() -> Any:
        typed: dict[str, str] = {}
        boundary, name, content = request.mimetype_params.get("boundary", ""), "", b""
        for part in file_parts(request.stream, boundary, typed.__setitem__):
            name, content = part.file_name, b"".join(part.chunks)
        register = _build_register(typed)
        if "example" in typed:
            name, content, register = "example.txt", _EXAMPLE, cast.REGISTER
        elif errors := _check_form(name, typed):
            return render_template(
                "demo/trial.html", form=Form({}, typed, errors), errors=errors
            ), 422
        return sign_in(
            "redaction-officer", f"/trial/files/{try_file(trial, name, content, register)}"
        )

    @pages.get("/trial/files/<upload>")
    @guarded(Action.PUBLIC)
    def await_file(upload: str) -> Any:
        with trial.desk.uow_factory() as uow:
            found = uow.get(Upload, upload)
            progress = next(iter(uow.find(DocumentProgress, id=found.document)), None)
        stage, refusal = progress.stage if progress else WorkStage.WAITING, ""
        if found.state is UploadState.LOCKED:
            refusal = "The file has a password. Try one without."
        elif found.state is UploadState.REFUSED or stage is WorkStage.QUARANTINED:
            refusal = refusal_help(progress.reason if progress else found.reason)
        elif stage not in {WorkStage.WAITING, WorkStage.READING}:
            return go(f"/redaction/documents/{found.document}/preview")
        return render_template("demo/reading.html", progress=progress, refusal=refusal)


def _build_register(typed: Mapping[str, str]) -> dict[str, Any]:
    entries = [
        {"label": label, "kind": "person", "role": role, "names": [name]}
        | ({"keep_for": [f"FAMILY:{label}"]} if role == "parent" else {})
        for field, (label, role) in _PEOPLE.items()
        if (name := typed.get(field, "").strip())
    ]
    return {"case": "trial", "entries": entries}


def _check_form(name: str, typed: Mapping[str, str]) -> dict[str, str]:
    errors = {} if name else {"file": "Choose a file, or take the example"}
    if not typed.get("child", "").strip():
        return errors | {"child": "Enter the child's name, and choose the file again"}
    try:
        load_register(json.dumps(_build_register(typed)))
    except Invalid as error:
        errors["child"] = error.message
    return errors
