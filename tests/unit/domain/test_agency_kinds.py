"""An agency is called by what its recorded kind says."""

from services.intake.people.records import AgencyKind
from shared.domain.organisations.agency_kinds import describe_agencies, word_agencies


def test_the_only_agency_of_a_kind_has_no_number():
    """A kind that this release does not know is an organisation."""
    assert describe_agencies(["police", "health", "education", "coastguard"]) == [
        "the police",
        "a health service",
        "an education provider",
        "an organisation",
    ]


def test_agencies_of_one_kind_are_counted_in_their_order():
    """The first needs its number only once there is a second to confuse it with."""
    first, _, second = word_agencies(["health", "police", "health"])

    assert (first.at_first, first.noun) == ("a health service", "first health service")
    assert (second.at_first, second.noun) == ("a second health service", "second health service")


def test_no_two_agencies_share_their_words():
    """That holds for every kind that intake records, however many there are of it."""
    words = word_agencies([kind.value for kind in AgencyKind] * 12)

    assert len({agency.at_first for agency in words}) == len(words)
    assert len({agency.noun for agency in words}) == len(words)
