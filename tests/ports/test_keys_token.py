"""The key server's token: renewed without anybody's help, shown by the doctor, named if refused."""

import gc
import threading
import time
from collections.abc import Callable
from dataclasses import replace
from pathlib import Path

import pytest
from structlog.testing import capture_logs

from services.commands.doctor.check import ATTENTION, BROKEN, OK, Check
from services.commands.doctor.examination import examine
from shared.domain.errors import Unavailable
from shared.runtime import compose
from shared.settings import Settings, load_settings
from tests.simulators.transit import Transit, transit_server

KEY, PLACE = bytes(range(32)), b"a case and a key id"
RENEWAL = "POST /v1/auth/token/renew-self"
DAY = 86_400


class Clock:
    """The server's time, which passes when it is told to."""

    seconds = 0.0

    def __call__(self) -> float:
        """Now."""
        return self.seconds


def settings_for(server: Transit, folder: Path) -> Settings:
    """An installation whose root key is in this server."""
    (folder / "token").write_text(server.token)
    return replace(
        load_settings(), data_dir=folder, keys_url=server.url, keys_secret_file=folder / "token"
    )


def until(true: Callable[[], object]) -> None:
    """Wait for another thread."""
    end = time.monotonic() + 20
    while not true():
        assert time.monotonic() < end, "it did not happen"
        time.sleep(0.01)


def await_renewal(server: Transit) -> None:
    """Wait until a renewal that began after now was answered: the one after it is asked for."""
    before = server.asked.count(RENEWAL)
    until(lambda: server.asked.count(RENEWAL) >= before + 2)


def test_the_token_outlives_its_period_while_nothing_is_asked(tmp_path):
    """Also when the server was away at the time of a renewal, which is logged without the token."""
    clock = Clock()
    with transit_server("lockgate", ttl=1, periodic=True, now=clock) as server:
        keys = compose.open_keys(settings_for(server, tmp_path))
        record = keys.wrap(KEY, PLACE)
        with capture_logs() as logs:
            server.sealed = True
            until(lambda: logs)
            server.sealed = False
        clock.seconds = 0.9
        await_renewal(server)
        clock.seconds = 1.8
        assert keys.unwrap(record, PLACE) == KEY
    assert (logs[0]["event"], logs[0]["code"]) == ("keys-token-not-renewed", "keys-unavailable")
    assert server.token not in str(logs)


def test_renewal_ends_with_the_keys(tmp_path):
    """Opening the keys leaves no thread behind."""
    with transit_server("lockgate", ttl=DAY, periodic=True) as server:
        before = set(threading.enumerate())
        keys = compose.open_keys(settings_for(server, tmp_path))
        [renewal] = [one for one in set(threading.enumerate()) - before if one.name == "keys-token"]
        del keys
        gc.collect()
        until(lambda: not renewal.is_alive())


def test_a_token_that_has_expired_is_said_to_be_refused(tmp_path):
    """It is not the server that is away; what was asked may be tried again with a new token."""
    clock = Clock()
    with transit_server("lockgate", ttl=DAY, renewable=False, now=clock) as server:
        settings = settings_for(server, tmp_path)
        keys = compose.open_keys(settings)
        clock.seconds = DAY
        with pytest.raises(Unavailable, match=r"keys-token-refused.*LOCKGATE_KEYS_SECRET_FILE"):
            keys.wrap(KEY, PLACE)
        said = token_line(settings)
    assert said.verdict == BROKEN
    assert "keys-token-refused" in said.finding


def token_line(settings: Settings) -> Check:
    """What the doctor says of the token."""
    [line] = [one for one in examine(settings, "storage") if one.name == "key server token"]
    return line


@pytest.mark.parametrize(
    ("token", "verdict", "finding"),
    [
        ({"ttl": 32 * DAY, "periodic": True}, OK, "32 days left, renewed by Lockgate"),
        ({}, OK, "does not expire"),
        ({"ttl": 32 * DAY}, ATTENTION, "32 days left; renewal ends at its maximum TTL"),
        ({"ttl": 7200, "periodic": True, "explicit_max_ttl": DAY}, ATTENTION, "2 hours left; renewal ends"),
        ({"ttl": 600, "renewable": False}, ATTENTION, "10 minutes left; it is not renewable"),
        ({"ttl": DAY, "default_policy": False}, ATTENTION, "may not look itself up"),
    ],
)  # fmt: skip
def test_the_doctor_shows_the_time_left(tmp_path, token, verdict, finding):
    """Only a token that will not run out is well."""
    with transit_server("lockgate", now=Clock(), **token) as server:
        said = token_line(settings_for(server, tmp_path))
    assert said.verdict == verdict
    assert finding in said.finding
    assert bool(said.do) == (verdict != OK)
