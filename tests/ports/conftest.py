"""Every SQL adapter is tried on both databases."""

import pytest


@pytest.fixture(params=["sqlite", "postgresql"])
def database_url(request, tmp_path) -> str:
    """A fresh database of each kind."""
    if request.param == "sqlite":
        return f"sqlite:///{tmp_path / 'databases'}"
    return request.getfixturevalue("postgres_url")
