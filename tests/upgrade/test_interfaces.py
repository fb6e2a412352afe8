"""Nothing that the last release offered to programs disappears without an entry in the changelog."""

import json
from collections.abc import Iterable
from typing import Any

import pytest

from services.cli import cli
from tests.builders.project import PROJECT
from tests.upgrade.interfaces import (
    Break,
    compare_commands,
    compare_names,
    compare_routes,
    compare_settings,
    describe_commands,
    find_unannounced,
    list_settings,
)
from tests.upgrade.public_names import describe_declared, still_takes
from tests.upgrade.record import RELEASED, descriptions, find_last_release

LAST = find_last_release()
RISKS = "/api/v1/documents/{document}/risks"


def read_record(name: str, release=LAST) -> Any:
    """Return what a release wrote down."""
    return json.loads((release / f"{name}.json").read_text())


def list_words(breaks: Iterable[Break]) -> list[str]:
    """Return the breaks as a failure shows them."""
    return [str(broken) for broken in breaks]


@pytest.mark.parametrize(
    ("record", "describe_today", "compare"),
    [
        ("names", describe_declared, compare_names),
        ("commands", describe_commands, compare_commands),
        ("settings", list_settings, compare_settings),
        ("api", descriptions, compare_routes),
    ],
    ids=["names", "commands", "settings", "routes"],
)
def test_the_changelog_names_whatever_has_gone(record, describe_today, compare):
    """Each loss needs a line that has the same words between backticks as the failure shows."""
    breaks = compare(read_record(record), describe_today())
    unannounced = find_unannounced(breaks, (PROJECT / "CHANGELOG.md").read_text(), LAST.name)
    assert not unannounced, "\n".join(["Name these in CHANGELOG.md:", *list_words(unannounced)])


# --- the controls of the test above ---------------------------------------------------------------
@pytest.mark.parametrize(
    ("above", "unreleased", "released", "is_announced"),
    [
        ("", "| use `--deep` with `lockgate fsck` | Leave it out. |", "", True),
        ("", "", "", False),
        ("", "- `lockgate fsck` is faster.", "", False),
        ("", "- `lockgate fsck` is faster.\n- `lockgate scrub` has no `--deep`.", "", False),
        ("", "- `lockgate fsck` has no `--deeper`.", "", False),
        ("", "", "- `lockgate fsck` takes `--deep`.", False),
        ("Run `lockgate fsck` with `--deep`.", "", "", False),
    ],
)
def test_only_a_new_entry_that_names_the_loss_counts(above, unreleased, released, is_announced):
    """Older entries, and entries about something else, excuse nothing."""
    changelog = f"# Changelog\n{above}\n## [2.0.0]\n{unreleased}\n## [1.0.0]\n{released}\n"
    lost = Break(("lockgate fsck", "--deep"))
    assert find_unannounced([lost], changelog, "1.0.0") == ([] if is_announced else [lost])


def test_a_lost_name_member_or_parameter_is_noticed(monkeypatch):
    """A name that the manual still declares cannot even be described once the code lacks it."""
    before = describe_declared()
    monkeypatch.delattr("shared.crypto.shares.Share.parse")

    def verify_receipt(key, receipt): ...

    verify_receipt.__module__ = "shared.crypto.receipts"
    monkeypatch.setattr("shared.crypto.receipts.verify_receipt", verify_receipt)
    now = describe_declared()
    del now["shared.crypto.recipients"]
    assert list_words(compare_names(before, now)) == [
        "`shared.crypto.receipts` `verify_receipt` took (public receipt), and takes (key receipt)",
        "`shared.crypto.shares` `Share.parse` is gone",
        "`shared.crypto.recipients` `RecipientSecret` is gone",
    ]

    monkeypatch.delattr("services.redaction.detectors.plugged.Brought")
    with pytest.raises(AttributeError, match="Brought"):
        describe_declared()


@pytest.mark.parametrize(
    ("then", "now", "fits"),
    [
        ("a :b", "a c= :b :d=", True),
        ("a :b", "a b", True),
        ("a b", "b a", False),
        ("a b", "a :b", False),
        ("a b=", "a b", False),
        ("a", "a :b", False),
        ("a :b=", "a", False),
    ],
)
def test_a_changed_signature_is_told_from_an_extended_one(then, now, fits):
    """A new parameter is no break if it has a default, and comes after the old ones."""
    assert still_takes(then, now) is fits


def test_a_lost_command_option_or_setting_is_noticed(monkeypatch):
    """Also a command inside a group."""
    before = describe_commands()
    fsck = cli.commands["fsck"]
    monkeypatch.setattr(fsck, "params", [param for param in fsck.params if param.name != "deep"])
    monkeypatch.delitem(cli.commands["log"].commands, "verify")
    assert sorted(list_words(compare_commands(before, describe_commands()))) == [
        "`lockgate fsck` `--deep` is gone",
        "`lockgate log verify` is gone",
    ]
    without_port = [setting for setting in list_settings() if setting != "LOCKGATE_PORT"]
    assert list_words(compare_settings(list_settings(), without_port)) == [
        "`LOCKGATE_PORT` is gone"
    ]


def test_a_lost_route_or_field_is_noticed():
    """So are a lost status and a field that is newly required, but no addition."""
    before, now = read_record("api", RELEASED / "0.7.0"), read_record("api", RELEASED / "0.7.0")
    # Only this route is compared, because others share its schemas.
    before["redaction"]["paths"] = {RISKS: before["redaction"]["paths"][RISKS]}
    route, schemas = now["redaction"]["paths"][RISKS], now["redaction"]["components"]["schemas"]
    schemas["Answers"]["properties"]["added"] = {"properties": {"id": {}}, "required": ["id"]}
    assert list(compare_routes(before, now)) == []

    del route["get"]["parameters"]
    del schemas["Risk"]["properties"]["kind"]
    del route["post"]["responses"]["200"]
    schemas["Answers"]["required"].append("added")
    assert list_words(compare_routes(before, now)) == [
        f"`GET /redaction{RISKS}` `audience` is no longer taken",
        f"`GET /redaction{RISKS}` `risks.kind` is no longer answered",
        f"`POST /redaction{RISKS}` `added` is now required",
        f"`POST /redaction{RISKS}` `200` is no longer answered",
    ]

    route.clear()
    assert list_words(compare_routes(before, now)) == [
        f"`GET /redaction{RISKS}` is gone",
        f"`POST /redaction{RISKS}` is gone",
    ]
