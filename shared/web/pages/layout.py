"""The one layout: navigation by role, banners, error summary, ways out."""

import json
from collections.abc import Mapping, MutableMapping
from dataclasses import dataclass
from datetime import date, datetime
from functools import lru_cache
from typing import Any
from zoneinfo import ZoneInfo

from flask import Flask, current_app, get_flashed_messages, request
from flask.templating import Environment
from jinja2 import BytecodeCache, ChoiceLoader, PackageLoader, PrefixLoader
from jinja2.bccache import Bucket
from jinja2.runtime import Macro

from shared.domain.access.policy import Action, Role
from shared.web.access.guard import identity, may
from shared.web.pages.assets import asset
from shared.web.pages.case_tabs import list_case_tabs
from shared.web.pages.forms import error_list, form_query, form_token

_R = Role
_LONDON = ZoneInfo("Europe/London")
_ROW, _LETTER, _GAP, _MORE = 960, 11, 30, 75
"""Pixels of the navigation: its width, and at most a letter on average, a gap and "More"."""


@dataclass(frozen=True, slots=True)
class Item:
    """One entry of the navigation and who sees it. ``href`` is a path of the site."""

    text: str
    href: str
    roles: frozenset[Role]
    action: Action = Action.OWN_ACCOUNT


NAVIGATION: tuple[Item, ...] = (
    Item(
        "Today",
        "/today",
        frozenset(
            {
                _R.MANAGER,
                _R.SIGNATORY,
                _R.REDACTION_APPROVER,
                _R.AGENCY_OFFICER,
                _R.REVIEWER,
                _R.PANEL,
            }
        ),
    ),
    Item("Decisions", "/decisions", frozenset({_R.SIGNATORY})),
    Item("Cases", "/cases", frozenset({_R.MANAGER, _R.SIGNATORY, _R.AUDITOR})),
    Item(
        "Dashboard",
        "/dashboard",
        frozenset({_R.MANAGER, _R.SIGNATORY, _R.AUDITOR}),
        Action.BOARD_SEE,
    ),
    Item("Requests", "/requests", frozenset({_R.AGENCY_OFFICER})),
    Item("Refer a case", "/refer", frozenset({_R.AGENCY_OFFICER})),
    Item("Redaction", "/redaction/", frozenset({_R.REDACTION_OFFICER, _R.REDACTION_APPROVER})),
    Item("Your documents", "/library/", frozenset({_R.REVIEWER})),
    Item("Your reviews", "/reviews", frozenset({_R.REVIEWER})),
    Item("Your documents", "/library/", frozenset({_R.FAMILY}), Action.OWN_BUNDLES),
    Item("Your choices", "/taking-part", frozenset({_R.FAMILY}), Action.OWN_BUNDLES),
    Item("Retention", "/library/retention", frozenset({_R.MANAGER, _R.SIGNATORY, _R.AUDITOR})),
    Item("People", "/people", frozenset({_R.ADMINISTRATOR})),
    Item(
        "Agencies", "/agencies", frozenset({_R.ADMINISTRATOR, _R.MANAGER}), Action.AGENCIES_MANAGE
    ),
    Item("API tokens", "/api-tokens", frozenset({_R.ADMINISTRATOR, _R.AGENCY_OFFICER})),
    Item("Correspondence", "/deliveries/", frozenset({_R.MANAGER, _R.ADMINISTRATOR})),
    Item("Dead letters", "/deliveries/dead-letters", frozenset({_R.ADMINISTRATOR})),
    Item("Packs", "/deliveries/packs", frozenset({_R.PANEL})),
    Item("Rapid reviews", "/panel/cases", frozenset({_R.PANEL})),
    Item("National reviews", "/national-reviews", frozenset({_R.PANEL}), Action.NATIONAL_OPEN),
    Item("Reviewer pool", "/reviewer-pool", frozenset({_R.PANEL}), Action.NATIONAL_OPEN),
    Item(
        "Messages", "/messages", frozenset({_R.FAMILY, _R.REVIEWER, _R.PANEL}), Action.OWN_BUNDLES
    ),
    Item("Documents", "/library/", frozenset({_R.SIGNATORY, _R.PANEL})),
    Item(
        "Recommendations",
        "/recommendations",
        frozenset({_R.AGENCY_OFFICER, _R.SIGNATORY, _R.MANAGER}),
    ),
    Item("Log", "/library/log", frozenset({_R.AUDITOR})),
    Item("Keys", "/library/keys", frozenset({_R.ADMINISTRATOR})),
    Item("Store", "/library/store", frozenset({_R.ADMINISTRATOR, _R.AUDITOR})),
)


_OCCASIONAL = frozenset({"Dashboard", "Retention", "Correspondence", "API tokens"})
"""These stand under "More" wherever the row is too short for all."""


class Templates(Environment):
    """Flask's templates, each with globals of its own in one plain mapping.

    Every import of a macro compares the globals of two templates; a chain of mappings, as they are
    otherwise, takes longer over that than most macros over their work.
    """

    def make_globals(self, d: MutableMapping[str, Any] | None) -> MutableMapping[str, Any]:
        """What stands in every template as of now, and what is given for this one."""
        return {**self.globals, **(d or {})}


class _Compiled(BytecodeCache):
    """Compiled templates, in memory: the applications of one process share most of theirs."""

    def __init__(self) -> None:
        self._kept: dict[str, bytes] = {}

    def load_bytecode(self, bucket: Bucket) -> None:
        """Fill the bucket, which drops what was compiled from another source."""
        if bucket.key in self._kept:
            bucket.bytecode_from_string(self._kept[bucket.key])

    def dump_bytecode(self, bucket: Bucket) -> None:
        """Keep what was compiled."""
        self._kept[bucket.key] = bucket.bytecode_to_string()


_COMPILED = _Compiled()


def first_page(roles: frozenset[Role]) -> str:
    """Where a person with these roles starts."""
    return next((item.href for item in NAVIGATION if item.roles & roles), "/account")


def navigation() -> list[dict[str, Any]]:
    """The present person's navigation, the current place marked."""
    who = identity()
    if not who.subject.person:
        return []
    here = request.script_root + request.path
    items = [item for item in NAVIGATION if item.roles & who.all_roles]
    own = (
        Item("Your account", "/account", frozenset()),
        Item("Sign out", "/sign-out", frozenset(), Action.OWN_SESSION),
    )
    shown = [item for item in (*items, *own) if may(item.action)]
    present = max((i.href for i in shown if _within(here, i.href)), key=len, default="")
    more = _find_overflow(shown, own)
    shown.sort(key=lambda one: (one in own, one in more))
    return [
        {"text": i.text, "href": i.href, "active": i.href == present, "more": i in more}
        for i in shown
    ]


def _find_overflow(shown: list[Item], always: tuple[Item, ...]) -> list[Item]:
    """The occasional and the last items go under "More" so that the others fit in one row."""
    widths = {item: len(item.text) * _LETTER + _GAP for item in shown}
    width, more = sum(widths.values()), list[Item]()
    is_full = width - _GAP > _ROW
    for item in sorted(shown, key=lambda one: one.text in _OCCASIONAL)[::-1]:
        if is_full and item not in always and (item.text in _OCCASIONAL or width + _MORE > _ROW):
            more.append(item)
            width -= widths[item]
    return more


def _within(here: str, href: str) -> bool:
    place = href.rstrip("/")
    return here.rstrip("/") == place or here.startswith(f"{place}/")


def once(macro: Macro, *params: Mapping[str, Any], **named: Any) -> str:
    """A component of the design system, drawn once in the process for the same parameters.

    For what is on every page alike; nothing that a person typed or reads may be among them.
    """
    return _drawn(macro, json.dumps([params, named]))


@lru_cache(maxsize=1024)
def _drawn(macro: Macro, given: str) -> str:
    params, named = json.loads(given)
    return macro(*params, **named)


def uk_date(value: date | datetime | None) -> str:
    """``22 November 2026``; an instant is shown as the day it was in England."""
    if value is None:
        return ""
    day = value.astimezone(_LONDON).date() if isinstance(value, datetime) else value
    return f"{day.day} {day:%B %Y}"


def uk_time(value: datetime | None) -> str:
    """``22 November 2026 at 2:05pm``, in English time."""
    if value is None:
        return ""
    local = value.astimezone(_LONDON)
    hour = local.hour % 12 or 12
    return f"{uk_date(local)} at {hour}:{local:%M}{'am' if local.hour < 12 else 'pm'}"  # noqa: PLR2004


def named(value: str, names: Mapping[str, str]) -> str:
    """The words for a code; the code itself when there are none."""
    return names.get(value, value)


def format_count(number: int, singular: str, plural: str = "") -> str:
    """``1 person`` or ``2 people``; without ``plural``, an s is added."""
    return f"{number} {singular if number == 1 else plural or singular + 's'}"


def install(app: Flask) -> None:
    """Give every template the macros, helpers and filters of the layout."""
    own = app.jinja_loader
    govuk = PrefixLoader({"govuk_frontend_jinja": PackageLoader("govuk_frontend_jinja")})
    shared_templates = PackageLoader("shared.web")
    app.jinja_env.bytecode_cache = _COMPILED
    app.jinja_env.trim_blocks = True
    app.jinja_env.lstrip_blocks = True
    app.jinja_loader = ChoiceLoader(
        [loader for loader in (own, shared_templates, govuk) if loader is not None]
    )
    app.jinja_env.globals.update(
        asset=asset,
        navigation=navigation,
        list_case_tabs=list_case_tabs,
        once=once,
        identity=identity,
        may=may,
        form_token=form_token,
        form_query=form_query,
        error_list=error_list,
        banners=lambda: get_flashed_messages(with_categories=True),
        service_name=lambda: str(current_app.config["LOCKGATE_SERVICE"]),
    )
    app.jinja_env.filters.update(
        uk_date=uk_date, uk_time=uk_time, named=named, count_of=format_count
    )
    app.context_processor(lambda: {"family": Role.FAMILY in identity().all_roles})
