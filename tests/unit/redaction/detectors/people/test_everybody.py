"""Leaving out the people who have nothing to do with a name never changes whom it may mean."""

from hypothesis import given
from hypothesis import strategies as st

from services.redaction.detectors.people.everybody import Everybody, Strangers
from services.redaction.detectors.registered.name_fit import Person

FIRST_NAMES = st.sampled_from(["helen", "h", "roger", "robert", "rob", "keith", "mary-ann", "ann"])
SURNAMES = st.sampled_from(["ashford", "a", "langley", "ashford-lee", "lee", "keith", "dunn"])
FULL_NAMES = st.tuples(FIRST_NAMES, SURNAMES) | st.tuples(FIRST_NAMES, FIRST_NAMES, SURNAMES)
NAMES = FULL_NAMES | st.tuples(FIRST_NAMES | SURNAMES) | st.just(("h", "a"))


def make_stranger(*names: tuple[str, ...], title: str = "dr") -> Person:
    """An unregistered person with these forms of their name."""
    return Person("", " ".join(names[0]), tuple(sorted(set(names))), (title,), "")


STRANGERS = st.builds(
    lambda names, title: make_stranger(*names, title=title),
    st.lists(FULL_NAMES, min_size=1, max_size=2),
    st.sampled_from(["dr", "mr", "mrs"]),
)


def list_fitting(strangers: list[Person], name: tuple[str, ...]) -> list[Person]:
    """Return whom the resolver would consider for a name."""
    bearers = Everybody((), strangers).list_bearers(name)
    return [person for person in bearers if person.judge_name(name, "")]


@given(st.lists(STRANGERS, max_size=6), NAMES)
def test_a_name_fits_the_same_people_among_the_selected_as_among_all(strangers, name):
    """Also where initials, nicknames or double names make one person of several descriptions."""
    connected = Strangers(strangers).select_connected([name])
    selected = [stranger for stranger in strangers if stranger in connected]
    assert list_fitting(selected, name) == list_fitting(strangers, name)


def test_somebody_who_only_shares_a_surname_with_a_bearer_is_left_out():
    """Helen Ashford is connected with "Jane", because she may be Helen Jane Ashford."""
    helen_jane = make_stranger(("helen", "jane", "ashford"))
    helen = make_stranger(("helen", "ashford"))
    roger = make_stranger(("roger", "ashford"))
    connected = Strangers([roger, helen, helen_jane]).select_connected([("jane",)])
    assert connected == {helen, helen_jane}
