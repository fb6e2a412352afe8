"""PostgreSQL as others run it for you: without a superuser, and behind a connection pooler."""

from collections.abc import Iterator
from pathlib import Path

import psycopg
import pytest
from sqlalchemy import URL, make_url

from services.commands.prepare import database
from services.commands.prepare.database import OPERATOR
from shared.adapters.database.engines import open_engine
from shared.adapters.migrate import migrate
from shared.contracts.events import SERVICES
from shared.domain.errors import Unavailable
from tests.server_processes.pgbouncer import PgBouncer
from tests.servers import started

USERS = (*SERVICES, OPERATOR)
WORDS = {name: f"secret-of-{name}" for name in USERS}


def run(url: URL, sql: str) -> list[tuple[object, ...]]:
    """What the server answers."""
    plain = url.set(drivername="postgresql").render_as_string(hide_password=False)
    with psycopg.connect(plain, autocommit=True) as connection:
        cursor = connection.execute(sql)
        return cursor.fetchall() if cursor.description else []


@pytest.fixture
def owner(postgres_url: str) -> Iterator[URL]:
    """How the database's owner enters, who may make roles and is no superuser."""
    url = make_url(postgres_url)
    name = f"{url.database}_owner"
    run(url, f"CREATE ROLE {name} LOGIN CREATEROLE PASSWORD 'secret-of-owner'")
    run(url, f"ALTER DATABASE {url.database} OWNER TO {name}")
    yield url.set(username=name, password="secret-of-owner")
    run(url, f"ALTER DATABASE {url.database} OWNER TO CURRENT_USER")
    made = run(url, f"SELECT rolname FROM pg_roles WHERE starts_with(rolname, '{url.database}_')")
    roles = ", ".join(str(role) for (role,) in made)
    run(url, f"DROP OWNED BY {roles} CASCADE; DROP ROLE {roles}")


def test_an_owner_who_is_no_superuser_sets_the_roles_up(owner):
    """Twice. Each service has its schema alone, the operator all, and the owner keeps no way in."""
    prefix = f"{owner.database}_"
    for _ in range(2):
        run(owner, database.roles(WORDS, owner.database, prefix=prefix))
    enter = {name: owner.set(username=prefix + name, password=WORDS[name]) for name in USERS}
    for name in SERVICES:
        run(enter[name], f"CREATE TABLE {prefix}{name}.record (id text)")
        run(enter[OPERATOR], f"SET ROLE {prefix}{name}; CREATE TABLE {prefix}{name}.more (id text)")
        assert run(enter[OPERATOR], f"TABLE {prefix}{name}.record") == []
        for other in (owner, *(enter[one] for one in SERVICES if one != name)):
            with pytest.raises(psycopg.errors.InsufficientPrivilege):
                run(other, f"TABLE {prefix}{name}.record")


def test_a_role_that_may_too_much_is_never_left_so_in_silence(owner, postgres_url):
    """A superuser takes it away; an owner who cannot is stopped."""
    superuser, prefix = make_url(postgres_url), f"{owner.database}_"
    sql = database.roles(WORDS, owner.database, prefix=prefix)
    run(owner, sql)
    run(superuser, f"ALTER ROLE {prefix}intake BYPASSRLS CREATEDB")
    with pytest.raises(psycopg.errors.InsufficientPrivilege):
        run(owner, sql)
    run(superuser, sql)
    asked = f"SELECT rolbypassrls, rolcreatedb FROM pg_roles WHERE rolname = '{prefix}intake'"
    assert run(superuser, asked) == [(False, False)]


@pytest.mark.parametrize("ignored", ["", "options"], ids=["refusing", "ignoring"])
def test_a_pooler_is_named_before_any_table_is_made(postgres_url, ignored):
    """Whether it refuses the connection's options or drops them."""

    def pgbouncer(folder: Path) -> PgBouncer:
        return PgBouncer(folder, postgres_url, ignored)

    with started(pgbouncer) as pooler:
        assert run(make_url(pooler.url), "SELECT 1") == [(1,)]
        engine = open_engine(pooler.url, "intake")
        try:
            with pytest.raises(Unavailable, match=r"database-pooler.*directly"):
                migrate("intake", engine)
        finally:
            engine.dispose()
    tables = "SELECT tablename FROM pg_tables WHERE schemaname IN ('public', 'intake')"
    assert run(make_url(postgres_url), tables) == []
