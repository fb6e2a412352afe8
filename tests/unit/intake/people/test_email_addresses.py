"""What is taken as somebody's email address."""

import pytest

from services.intake.people.domain import clean_email
from shared.domain.errors import Invalid


def test_a_pasted_link_is_no_address():
    """No mail would ever arrive there."""
    assert clean_email(" lee.o'neill+cspr@example.org ") == "lee.o'neill+cspr@example.org"
    with pytest.raises(Invalid):
        clean_email("mailto:lee@example.org")
