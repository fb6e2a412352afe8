"""Leaving out the people who have nothing to do with a name never changes whom it may mean."""

from hypothesis import given
from hypothesis import strategies as st

from services.redaction.detectors.people.everybody import Everybody, select_connected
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


@given(st.lists(STRANGERS, max_size=6), NAMES)
def test_the_selected_people_give_a_name_the_same_bearers_as_all_do(strangers, name):
    """Also where initials, nicknames or double names make one person of several descriptions."""
    selected = select_connected(strangers, [name])
    bearers = Everybody((), strangers).list_bearers(name)
    assert Everybody((), selected).list_bearers(name) == bearers


def test_somebody_who_shares_no_word_with_a_bearer_is_left_out():
    """Roger Ashford is connected with "Helen" by her surname."""
    helen = make_stranger(("helen", "ashford"))
    keith = make_stranger(("keith", "langley"))
    roger = make_stranger(("roger", "ashford"))
    assert select_connected([roger, keith, helen], [("helen",)]) == [roger, helen]
