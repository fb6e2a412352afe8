"""Each service's application, built for the security suites."""

import logging

import pytest
import structlog

from tests.security.matrix import Keyring, Tested
from tests.security.route_objects import BUILDERS, World


@pytest.fixture(autouse=True)
def quiet():
    """Thousands of requests leave no thousands of lines."""
    before = structlog.get_config()
    structlog.configure(wrapper_class=structlog.make_filtering_bound_logger(logging.CRITICAL))
    yield
    structlog.configure(**before)


@pytest.fixture
def world(tmp_path, make_database, clock) -> World:
    """What builders are given: a folder, databases, a clock, and every service's key."""
    return World(tmp_path, make_database, clock, Keyring())


@pytest.fixture(params=sorted(BUILDERS))
def service(request, world) -> Tested:
    """One service after the other."""
    return BUILDERS[request.param](world)
