"""The integrated chronology: its rows, the timeline, duplicates, gaps, episodes and downloads."""

import base64
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from functools import cached_property
from typing import Any

from flask import Blueprint, flash, redirect, render_template, request, url_for
from werkzeug.wrappers import Response

from services.redaction.chronology import analysis
from services.redaction.chronology.columns import Column
from services.redaction.chronology.dating import Days
from services.redaction.chronology.export import TYPES, when_said
from services.redaction.chronology.merged import Event, Filter
from services.redaction.chronology.timeline import timeline
from services.redaction.domain.chronology_records import AskedServices
from services.redaction.handlers.building.editions import Workshop
from services.redaction.handlers.chronology import marks, views
from services.redaction.handlers.chronology.filters import FIELDS, LONGEST, filter_of
from services.redaction.web.chronology import files as chronology_files
from services.redaction.web.recipients.read import VIEWS
from shared.domain.access.policy import Action
from shared.domain.errors import Conflict, Corrupt, Invalid
from shared.ports.releases import Releases
from shared.reader.screens import label_pieces, number_in, screen_of
from shared.system.heap import collector_paused
from shared.web.access.guard import get_case_target, guarded, subject
from shared.web.downloads import download
from shared.web.pages.forms import Form

ROWS_AT_ONCE = 50
GAP_DAYS = (14, 28, 56, 91, 182)
_WORDS = "chronology-filter"
LEFT_OUT = {
    "not-confirmed": "it has dated entries, which have not been added yet",
    "not-approved": "this copy has not been approved yet",
    "being-made": "its rows are being checked. Try again in a minute",
    "withheld": "something in it is withheld from the partners, so it cannot be read with names",
    "decisions-changed": "its redaction has changed, and must be approved again",
    "verifier-found": "the final check found something in its rows that could identify somebody",
    "destroyed": "it was destroyed",
}

Page = tuple[str, int]


@dataclass(frozen=True)
class Asked:
    """The chronology as a request asks for it. ``kept`` is what its links carry on."""

    chronology: views.Chronology
    episodes: Mapping[str, int]
    typed: Mapping[str, str]
    kept: Mapping[str, str]
    filter: Filter
    errors: Mapping[str, str]
    at: datetime

    @cached_property
    def events(self) -> Sequence[Event]:
        """Those that the filter lets through."""
        return self.filter.applied(self.chronology.events, self.chronology.dating)

    def address(self, page: str = "rows", **other: Any) -> str:
        """Another page of it, with the same filter but for ``other``."""
        given: dict[str, Any] = {key: one for key, one in {**self.kept, **other}.items() if one}
        return url_for(f"chronology.{page}", case=self.chronology.viewer.case, **given)

    def unfiltered(self, page: str = "rows", **other: Any) -> str:
        """The same without the filter."""
        return self.address(page, **dict.fromkeys(FIELDS, "") | other)

    def period(self, days: Days) -> dict[str, str]:
        """The filter's fields for these days."""
        return dict(zip(("from", "to"), map(self.chronology.dating.called, days), strict=True))

    def when(self, event: Event) -> str:
        """Its date and time in words."""
        return when_said(event, self.chronology.dating)

    def pieces(self, text: str) -> list[str]:
        """A text cut at its labels: every second piece is one."""
        return [text] if self.chronology.viewer.view == "names" else label_pieces(text)


def blueprint(workshop: Workshop, releases: Releases) -> Blueprint:
    """Every page of the chronology."""
    pages = Blueprint("chronology", __name__, template_folder="../../templates")

    def asked(case: str) -> Asked:
        sent = request.args
        viewer = views.viewer_of(case, subject(), sent.get("as", ""), workshop, releases)
        chronology, episodes = views.opened(viewer, workshop), marks.episodes_of(viewer, workshop)
        kept = {name: sent[name] for name in ("as", *FIELDS) if sent.get(name)}
        typed = kept | {"words": _opened_words(case, kept.get("words", ""), workshop)}
        wanted, errors = filter_of(typed, chronology, episodes)
        return Asked(chronology, episodes, typed, kept, wanted, errors, workshop.clock.now())

    _add_reading(pages, workshop, asked)
    _add_review(pages, workshop, asked)
    chronology_files.add(pages, workshop)
    return pages


def _opened_words(case: str, sealed: str, workshop: Workshop) -> str:
    """Words may be names, and addresses stay in a browser's history, so they stand there sealed."""
    if not sealed:
        return ""
    try:
        return workshop.vault.open_value(case, _WORDS, base64.urlsafe_b64decode(sealed)).decode()
    except (ValueError, Corrupt) as error:
        said = "This link is incomplete. Open the chronology again."
        raise Invalid("filter-unreadable", said) from error


def _render(name: str, asked: Asked, errors: Mapping[str, str] | None = None, **more: Any) -> Page:
    chronology, wrong = asked.chronology, {**asked.errors, **(errors or {})}
    page = render_template(
        f"chronology/{name}.html",
        asked=asked,
        chronology=chronology,
        viewer=chronology.viewer,
        child=chronology.child(asked.typed.get("person", "")),
        errors=wrong,
        form=Form(typed={**asked.typed, **more.pop("typed", {})}, errors=wrong),
        agencies=sorted({one.source.agency for one in chronology.events}),
        confirms=chronology_files.may_confirm(chronology.viewer.case),
        views=VIEWS,
        left_out=LEFT_OUT,
        Column=Column,
        **more,
    )
    return page, 422 if wrong else 200


def _part(things: Sequence[Any], at_once: int = ROWS_AT_ONCE) -> dict[str, Any]:
    number, count, shown = screen_of(number_in(request.args.get("part", "")), len(things), at_once)
    return {
        "shown": things[shown.start : shown.stop],
        "part": (number, count),
        "total": len(things),
    }


def _add_reading(pages: Blueprint, workshop: Workshop, asked: Callable[[str], Asked]) -> None:
    reads = guarded(Action.CHRONOLOGY_READ, get_case_target)

    def listed(now: Asked, errors: Mapping[str, str] | None = None) -> Page:
        notes = marks.notes_of(now.chronology.viewer, workshop)
        return _render("rows", now, errors, notes=notes, **_part(now.events))

    @pages.get("/cases/<case>/chronology")
    @reads
    @collector_paused()
    def rows(case: str) -> Page:
        return listed(asked(case))

    @pages.post("/cases/<case>/chronology")
    @reads
    def apply_filter(case: str) -> Response:
        sent: dict[str, Any] = {
            name: value[: LONGEST + 1]
            for name in ("as", *FIELDS)
            if (value := request.form.get(name, "").strip())
        }
        if "words" in sent:
            sealed = workshop.vault.seal_value(case, _WORDS, sent["words"].encode())
            sent["words"] = base64.urlsafe_b64encode(sealed).decode()
        page = "picture" if request.form.get("page") == "picture" else "rows"
        return redirect(url_for(f"chronology.{page}", case=case, **sent), 303)

    @pages.get("/cases/<case>/chronology/timeline")
    @reads
    @collector_paused()
    def picture(case: str) -> Page:
        now = asked(case)
        period = (now.filter.first, now.filter.last)
        drawn = timeline(now.events, now.chronology.dating, period, now.episodes)
        return _render("timeline", now, drawn=drawn)

    @pages.get("/cases/<case>/chronology/download")
    @guarded(Action.CHRONOLOGY_READ, get_case_target, file=True)
    def export(case: str) -> Response | Page:
        now, file_type = asked(case), request.args.get("type", "")
        if now.errors or file_type not in TYPES:
            return listed(now, {} if now.errors else {"": "Choose a type of file to download"})
        try:
            made = views.exported(now.chronology, now.events, file_type, now.episodes, workshop)
        except (Invalid, Conflict) as refusal:
            return listed(now, {"": refusal.message})
        return download([made], f"chronology.{file_type}", len(made))


def _add_review(pages: Blueprint, workshop: Workshop, asked: Callable[[str], Asked]) -> None:
    reviews = guarded(Action.CHRONOLOGY_MARK, get_case_target)

    @pages.get("/cases/<case>/chronology/duplicates")
    @reviews
    @collector_paused()
    def duplicates(case: str) -> Page:
        now = asked(case)
        pairs = list(analysis.duplicates(now.chronology.events, now.chronology.dating))
        return _render("duplicates", now, **_part(pairs, ROWS_AT_ONCE // 2))

    @pages.get("/cases/<case>/chronology/gaps")
    @reviews
    @collector_paused()
    def gaps(case: str) -> Page:
        now, wanted = asked(case), number_in(request.args.get("days", ""))
        least, events = wanted if wanted in GAP_DAYS else GAP_DAYS[1], now.chronology.events
        with workshop.units() as uow:
            known = uow.find(AskedServices, id=case)
        return _render(
            "gaps",
            now,
            least=least,
            lengths=GAP_DAYS,
            answers=analysis.count_answers(events, now.chronology.dating),
            mentions=analysis.never_asked(events, known[0].codes) if known else None,
            **_part(list(analysis.gaps(events, now.chronology.dating, least))),
        )

    @pages.get("/cases/<case>/chronology/episodes")
    @reviews
    @collector_paused()
    def episodes(case: str) -> Page:
        now = asked(case)
        notes = marks.notes_of(now.chronology.viewer, workshop)
        grouped: dict[int, list[Event]] = {}
        gone = dict(notes)
        for event in now.chronology.events:
            if event.row.key in now.episodes or event.row.key in notes:
                grouped.setdefault(now.episodes.get(event.row.key, 0), []).append(event)
                gone.pop(event.row.key, None)
        return _render("episodes", now, grouped=grouped, notes=notes, gone=gone.values())

    @pages.route("/cases/<case>/chronology/row", methods=["GET", "POST"])
    @reviews
    def row(case: str) -> Response | Page:
        now, key = asked(case), request.args.get("key", "")
        back = now.address(part=request.args.get("part", ""))
        event = next((one for one in now.chronology.events if one.row.key == key), None)
        if event is None:
            gone = {"": "That row is no longer in the chronology. Choose it from the list."}
            typed = request.form.get("note", "")
            return _render("rows", now, gone, notes={}, unsaved=typed, **_part(now.events))
        sent = {name: request.form.get(name, "").strip() for name in ("number", "note")}
        errors = _wrong_with(sent) if request.method == "POST" else {}
        if request.method == "POST" and not errors:
            marks.mark(now.chronology, key, int(sent["number"]), sent["note"], workshop)
            flash(f"{event.reference} is saved.", "success")
            return redirect(back, 303)
        note = marks.notes_of(now.chronology.viewer, workshop).get(key, "")
        stored = {"number": str(now.episodes.get(key, 0)), "note": note}
        return _render("row", now, errors, event=event, back=back, typed=sent if errors else stored)


def _wrong_with(sent: Mapping[str, str]) -> dict[str, str]:
    errors = {}
    if sent["number"] not in map(str, range(marks.MOST_EPISODES + 1)):
        errors["number"] = "Choose an episode, or none"
    if len(sent["note"]) > marks.LONGEST_NOTE:
        errors["note"] = f"Your note must be {marks.LONGEST_NOTE:,} characters or fewer"
    return errors
