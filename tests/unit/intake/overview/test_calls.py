"""A guest who asks to be rung is on the manager's Today."""

from shared.domain.access.policy import Role
from tests.builders.intake.taking_part import family  # noqa: F401
from tests.builders.intake.tasks import list_duties
from tests.builders.intake.writers import logged
from tests.plain_words import said

RING = "Ring Mother with a code"


def ask_for_call(scene):
    """The mother, who is signed out, presses "Ask them to ring me"."""
    scene.site.clock.move(days=1)
    assert scene.mother.send(scene.mother.link).status_code == 303


def test_a_call_is_on_today_until_the_manager_says_that_they_rang(family):  # noqa: F811
    """Showing a code is no call, and nor is a new link. Nobody else sees the task."""
    assert RING not in list_duties(family.manager)
    ask_for_call(family)
    family.read_out()
    family.press("renew")
    assert RING in list_duties(family.manager)
    family.site.add_person("per-other", roles=(Role.MANAGER.value,))
    other = family.site.browser("per-other", Role.MANAGER)
    assert RING not in list_duties(other)
    assert other.send(f"{family.page}/rung", {}, of="/cases").status_code == 404
    assert "I have spoken to them" in family.manager.get(family.page).text
    for _ in range(2):
        assert family.press("rung").location == "/today"
    assert RING not in list_duties(family.manager)
    assert [one["person"] for one in logged(family.site, "guest-call-made")] == [family.her]


def test_a_safe_time_stands_beside_the_call_and_nothing_hurries_the_manager(family):  # noqa: F811
    """A stopped link leaves nobody to ring."""
    ask_for_call(family)
    assert f"{RING} Needs attention" in said(family.manager.get("/today").text)
    family.record("family-way", way="phone", safe_time="<b>After</b> 3", where="01632 960555")
    today, page = (said(family.manager.get(one).text) for one in ("/today", family.page))
    assert f"{RING} Only at their safe times: <b>After</b> 3" in today
    assert "Ring only at their safe times: <b>After</b> 3" in page
    assert "01632 960555" in page
    family.press("revoke")
    assert RING not in list_duties(family.manager)
