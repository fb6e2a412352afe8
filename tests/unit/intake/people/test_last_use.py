"""Noting when a session or a token was last used, on PostgreSQL, among many others who do so."""

from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace

import pytest
from sqlalchemy import event

from services.intake.people.handlers.signing_in import sessions
from services.intake.people.records import ApiToken, Person, Session
from shared.adapters.database.engines import create_all, open_engine
from shared.adapters.database.unit_of_work import sql_unit_of_work
from shared.domain.errors import Refused
from tests.builders.intake.accounts import make
from tests.builders.intake.people import Site
from tests.platform_kit import fake_sign

CROWD = 200
"""Enough rows to fill several pages, so that an update moves its row and writes to the indexes."""


@pytest.fixture
def site(postgres_url, clock):
    """A front desk on PostgreSQL."""
    engine = open_engine(postgres_url, "intake")
    units = sql_unit_of_work("intake", engine, Site.RECORDS, fake_sign("intake"), clock)
    create_all(engine, "intake", units.tables.metadata)
    yield Site(units, clock)
    engine.dispose()


def begin_sessions(site: Site, count: int) -> list[str]:
    """Return the cookies of so many new sessions."""
    desk = site.desk
    with site.units() as uow:
        person = uow.get(Person, site.ids["manager"])
        begun = [
            sessions.begin(person, uow=uow, key=desk.key, clock=desk.clock, sign=desk.sign)
            for _ in range(count)
        ]
        uow.commit()
    return [signed_in.session_cookie for signed_in in begun]


def renew(site: Site, cookie: str, before_commit=lambda: None) -> None:
    """Renew a session's token, with no second attempt."""
    desk = site.desk
    with site.units() as uow:
        sessions.renew(cookie, uow=uow, key=desk.key, clock=desk.clock, sign=desk.sign)
        before_commit()
        uow.commit()


def list_database_errors(site: Site, work, secrets: list[str]) -> list[str]:
    """Do the work for every secret, fifteen at a time, and return what PostgreSQL refused."""
    errors = []
    event.listen(
        site.units.engine, "handle_error", lambda seen: errors.append(str(seen.original_exception))
    )
    with ThreadPoolExecutor(15) as threads:
        for secret in secrets:
            threads.submit(work, secret)
    return errors


def test_sessions_that_are_renewed_together_do_not_conflict(site):
    """No transaction is undone, even where two tabs renew one session, and every use is noted."""
    cookies = begin_sessions(site, CROWD)
    site.clock.forward(301)

    errors = list_database_errors(site, lambda cookie: renew(site, cookie), sorted(cookies * 2))

    assert len(errors) == 0
    with site.units() as uow:
        assert uow.count(Session, seen_at=site.clock.now()) == CROWD


def test_tokens_of_agencies_that_are_used_together_do_not_conflict(site):
    """No transaction is undone, even where a system calls twice at once, and every use is noted."""
    make(site)
    secrets = [f"lgt_{number}" for number in range(CROWD)]
    with site.units() as uow:
        (first,) = uow.find(ApiToken)
        for secret in secrets:
            digest = site.desk.key.digest("api-token", secret)
            uow.add(replace(first, id=f"tok-{secret}", digest=digest, idempotency_key=None))
        uow.commit()

    errors = list_database_errors(site, site.front.api_tokens.resolve, sorted(secrets * 2))

    assert len(errors) == 0
    with site.units() as uow:
        assert uow.count(ApiToken, used_at=site.clock.now()) == CROWD


def test_a_session_that_ends_during_its_renewal_stays_ended(site):
    """Signing out does not wait for the renewal, whose late write brings nothing back."""
    (cookie,) = begin_sessions(site, 1)

    def sign_out() -> None:
        with site.units() as uow:
            sessions.end(cookie, uow=uow, key=site.desk.key, clock=site.clock)
            uow.commit()

    with ThreadPoolExecutor(1) as elsewhere:
        renew(site, cookie, before_commit=lambda: elsewhere.submit(sign_out).result())

    with pytest.raises(Refused, match="signed out"):
        renew(site, cookie)
