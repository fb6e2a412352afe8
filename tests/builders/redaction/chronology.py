"""A case with agencies' chronologies."""

import re

from services.redaction.domain.records import Edition, EditionState
from services.redaction.handlers.documents import reviews
from shared.ports.releases import Released
from shared.ports.vault import Actor
from tests.builders.chronologies import REGISTER, as_docx
from tests.builders.redaction.room import CASE
from tests.builders.redaction.site import MANAGER

REVIEWER, MOTHER, FAMILY = "per-reviewer", "per-mother", "FAMILY:Mother"
HERE, API = f"/cases/{CASE}/chronology", f"/api/v1/cases/{CASE}/chronology"
HEADINGS = ["Date", "Source", "Event"]
SECRET = "A neighbour reported shouting in the night"
HEALTH = [
    ["22.05/16", "Clinic notes", "Amelia Okafor was weighed at the clinic"],
    ["01/02/2016", "Clinic notes", "Home visit, and the ambulance was called"],
    ["23/05/2016", "Call log", SECRET],
    ["same day", "Call log", "The call was passed on"],
]


class Case:
    """A case whose manager reads with names, with a reviewer and a mother."""

    def __init__(self, site):
        self.site = site
        site.open_case(REGISTER)
        site.hear("reading.chosen", names=True, number=1)
        for person, role, audience in (
            (REVIEWER, "reviewer", "REVIEWER"),
            (MOTHER, "family", FAMILY),
        ):
            site.hear("person.access-changed", person=person, revision=1, active=True)
            site.hear(
                "membership.granted", membership=f"mem-{person}", person=person, role=role,
                agency="", audience=audience,
            )  # fmt: skip

    def send(self, document, rows, agency="health", saved=as_docx, replaces="", headings=HEADINGS):
        """An agency's chronology arrives and is read."""
        event = self.site.accepted(document, saved([[headings, *rows]]), replaces=replaces)
        event.body["agency"] = agency
        reference = f"{agency[0].upper()}-01"
        self.site.hear(
            "document.named", document=document, reference=reference, purpose=agency, audience=""
        )
        self.site.again(event)
        self.site.work()

    def confirm(self, document, status=303, **changed):
        """The manager sends the form as it is filled in, but for some fields."""
        place, manager = f"/documents/{document}/chronology/columns", self.site.browser(MANAGER)
        chosen = r'<select[^>]* name="([^"]+)">.*?value="([^"]+)" selected'
        fields = {"table-1": "yes", **dict(re.findall(chosen, manager.get(place)))}
        said = manager.post(place, place, status, **fields | changed)
        self.site.work()
        return said

    def share(self, *documents, downloads=True):
        """They are approved for the reviewer and the mother, and storage says they are released."""
        for document in documents:
            self.site.through(document, "REVIEWER", FAMILY)
        for person, audience in ((REVIEWER, "REVIEWER"), (MOTHER, FAMILY)):
            with self.site.units() as uow:
                proved = uow.find(Edition, audience=audience, state=EditionState.PROVED)
            items = {one.id: (f"item-{one.document}", one.document) for one in proved}
            self.site.released[person] = Released("rel-1", downloads, items, "A Reader")

    def ask(self, person, method="GET", path=API, **given):
        """The API's answer."""
        bearer = {"Authorization": f"Bearer {self.site.token(person)}"}
        return self.site.app.test_client().open(path, method=method, headers=bearer, **given)

    def rows(self, person, /, **asked):
        """What a person has of the chronology."""
        answer = self.ask(person, query_string=asked)
        assert answer.status_code == 200, answer.text
        return answer.json["rows"]

    def withhold(self, document, words, audience="FAMILY"):
        """The officer withholds some words from all relatives, or from another audience."""
        [item] = self.site.items(document)
        start = reviews.open_reading(item, self.site.vault, Actor("t", "t")).text.index(words)
        self.site.withhold(
            f"pas-{start}",
            document,
            item=item.id,
            start=start,
            end=start + len(words),
            audiences=[audience],
            reason="informant",
        )
