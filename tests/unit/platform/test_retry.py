"""Retrying a transaction that lost a race."""

import time

import pytest

from services.storage.sealing import transactions
from shared.domain.errors import Conflict, Unavailable
from shared.ports.retry import COMMIT_RACES, commit_with_retry


class Unit:
    """Loses so many races, then commits."""

    def __init__(self, losses, code="database-busy"):
        self.losses, self.code, self.rolled_back, self.commits = losses, code, 0, 0

    def __enter__(self):
        return self

    def __exit__(self, kind, _error, _trace):
        self.rolled_back += kind is not None

    def commit(self):
        """Lose a race, or end well."""
        if self.losses:
            self.losses -= 1
            raise (Unavailable if "database" in self.code else Conflict)(self.code, "Try again.")
        self.commits += 1


@pytest.fixture(autouse=True)
def no_pause(monkeypatch):
    """Nobody waits."""
    monkeypatch.setattr(time, "sleep", lambda _seconds: None)


def test_a_lost_race_is_run_again_from_its_beginning():
    """Each attempt is rolled back and looks anew; one is committed."""
    seen, unit = [], Unit(3)
    assert commit_with_retry(lambda: seen.append(1) or len(seen), unit) == 4
    assert (unit.rolled_back, unit.commits) == (3, 1)


def test_what_is_lost_each_time_is_said():
    """After the last attempt the error is raised."""
    with pytest.raises(Unavailable):
        commit_with_retry(lambda: None, Unit(COMMIT_RACES + 1))


def test_a_database_that_is_away_is_not_asked_again():
    """It may have committed: whether it did is for the caller to find out."""
    unit = Unit(1, "database-unavailable")
    with pytest.raises(Unavailable):
        commit_with_retry(lambda: None, unit)
    assert unit.commits == 0


@pytest.mark.parametrize("code", ["database-busy", "leaf-exists", "head-stale"])
def test_storage_retries_conflicts_too_until_its_patience_ends(code, monkeypatch):
    """However many races that are, with a pause that stops growing."""
    pauses, unit = [], Unit(2000, code)
    monkeypatch.setattr(time, "sleep", pauses.append)
    assert transactions.Turns(lambda: unit).write(lambda _: "done") == "done"
    assert (unit.commits, max(pauses) <= 0.128) == (1, True)
    monkeypatch.setattr(transactions, "PATIENCE_SECONDS", -1)
    with pytest.raises(Unavailable, match="vault-busy"):
        transactions.Turns(lambda: Unit(1, code)).write(lambda _: None)


def test_a_conflict_is_no_race_unless_the_caller_says_so():
    """A stale form is the person's to hear of; storage passes on what no writer caused."""
    with pytest.raises(Conflict):
        commit_with_retry(lambda: None, Unit(1, "case-stale"))
    with pytest.raises(Conflict):
        transactions.Turns(lambda: Unit(1, "case-closed")).write(lambda _: None)
