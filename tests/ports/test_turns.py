"""Which of a service's processes runs a timer, on PostgreSQL."""

import pytest
from sqlalchemy import MetaData, text

from shared.adapters.database.engines import create_all, open_engine, reading, writing
from shared.adapters.database.turn import in_turn


@pytest.fixture
def engine(postgres_url):
    """Intake's room, empty."""
    opened = open_engine(postgres_url, "intake")
    create_all(opened, "intake", MetaData())
    yield opened
    opened.dispose()


def test_one_has_the_turn_until_it_gives_it_back(engine):
    """Another timer's turn is free meanwhile."""
    with in_turn(engine, "a") as first, in_turn(engine, "a") as second, in_turn(engine, "b") as b:
        assert (first, second, b) == (True, False, True)
    with in_turn(engine, "a") as again:
        assert again


def test_a_long_turn_does_not_exhaust_the_predicate_locks(engine):
    """PostgreSQL keeps what each transaction read until every older serializable one has ended."""
    with writing(engine) as connection:
        connection.execute(text("CREATE TABLE things (id int PRIMARY KEY, name text)"))
        connection.execute(text("INSERT INTO things SELECT n, '' FROM generate_series(1, 45000) n"))
    read = text("SELECT count(name) FROM things WHERE id = ANY(:ids)")

    with in_turn(engine, "a"):
        for first in range(1, 1501):
            with reading(engine) as connection:
                assert connection.scalar(read, {"ids": [*range(first, 45001, 1500)]}) == 30
