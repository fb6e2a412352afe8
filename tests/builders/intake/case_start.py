"""What the tests of the start of a case send, and how they read the answers."""

import re

from services.intake.domain.cases import Case
from shared.domain.access.policy import Role
from tests.builders.intake.room import CHILD, MANAGER

REFERRAL = {
    "children": CHILD,
    "what": "Brought to hospital with a head injury.",
    "why": "The account does not explain it.",
    "agreed_by": "The named nurse",
    "contact": "Ward 4, 0113 496 0123",
}
THRESHOLD = dict.fromkeys(
    ("abuse_or_neglect", "death_or_harm", "partners_views", "reasons"), "As known today"
)


def boxes(name, at):
    """What the boxes of a day send, and those of a time if it has one."""
    sent = {f"{name}-{part}": str(getattr(at, part)) for part in ("day", "month", "year")}
    return sent | ({f"{name}-time": f"{at:%H:%M}"} if hasattr(at, "hour") else {})


def summary(page):
    """The errors on top of a page, by the field that each leads to."""
    return dict(re.findall(r'<a href="#([^"]+)">([^<]+)</a>', page.text))


def told(site, notice):
    """For each notice of this name, the people and roles that it is for."""
    sent = [one.body for one in site.events("case.notice")]
    return [{*one["people"], *one["roles"]} for one in sent if one["notice"] == notice]


class Manager:
    """The manager at the pages of one case. A minute passes before each form."""

    def __init__(self, site, case):
        self.site, self.case = site, case
        self.browser = site.browser(MANAGER, Role.MANAGER)

    def reads(self, page=""):
        """The text of a page of the case."""
        answer = self.browser.get(f"/cases/{self.case}/{page}".rstrip("/"))
        assert answer.status_code == 200
        return answer.text

    def tries(self, page, form):
        """The answer to a form."""
        self.site.clock.move(minutes=1)
        return self.browser.send(f"/cases/{self.case}/{page}", form)

    def sends(self, page, form):
        """A form that is taken."""
        answer = self.tries(page, form)
        assert answer.status_code == 303, summary(answer)

    def notifies(self, reference="SIN-1"):
        """Records that the notification was sent now."""
        self.sends("facts/sin-sent", {"reference": reference, **boxes("happened", self.now)})

    @property
    def now(self):
        """The present, which in winter is London's."""
        return self.site.clock.now()

    def clocks(self):
        """The clocks that apply, by their codes."""
        found = self.browser.api("GET", f"/cases/{self.case}/clocks?all=true").json
        return {one["code"]: one for one in found}

    def pack(self):
        """The sections of the notification pack by their titles."""
        found = self.browser.api("GET", f"/cases/{self.case}/notification-pack").json
        return {one["title"]: one for one in found}


def referred(site):
    """The manager of a case that the first agency referred."""
    made = site.officer().api("POST", "/referrals", json=REFERRAL).json
    manager = Manager(site, site.find(Case, reference=made["reference"])[0].id)
    manager.browser.send(f"/cases/{manager.case}/take-on", {}, of="/cases")
    return manager
