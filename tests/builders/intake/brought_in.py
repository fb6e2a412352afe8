"""Cases that began outside Lockgate, at each stage, and referrals that may repeat one."""

from services.intake.domain.cases import Case
from services.intake.domain.register_people import RegisterNote
from services.redaction import bootstrap
from services.redaction.domain.records import CaseRegister
from services.redaction.handlers.reading.register import registers
from shared.ports.vault import Actor
from tests.builders.intake.case_start import REFERRAL
from tests.builders.intake.room import MANAGER

NOTIFIED = {
    "guidance": "WT2023",
    "stage": "rapid-review",
    "aware_on": "2024-11-04",
    "notified_on": "2024-11-06",
    "reference": "SIN-1",
    "child_name": "Zoë Anne O'Hara",
}
REVIEWING = NOTIFIED | {
    "stage": "local-review",
    "sent_on": "2024-11-25",
    "decided_on": "2024-11-22",
}
FINISHED = REVIEWING | {
    "stage": "finished",
    "published_on": "2025-05-01",
    "closed_on": "2025-06-02",
}


def bring_in(manager, values, key="one"):
    """Return the answer to bringing a case in."""
    return manager.api("POST", "/existing-cases", json=values, headers={"Idempotency-Key": key})


def refer(site, **more):
    """Have an agency refer a case, and return the case's id."""
    made = site.officer().api("POST", "/referrals", json=REFERRAL | more).json
    return site.find(Case, reference=made["reference"])[0].id


class Registers:
    """Redaction's registers, which hear what intake sends them and tell intake what they hold."""

    def __init__(self, site, make_database):
        self.site, self.heard = site, set()
        self.units = make_database("redaction", bootstrap.RECORDS)

    def read(self, case):
        """Return the case's register once everything that was sent has arrived."""
        site = self.site
        with self.units() as uow:
            for event in site.events("case.details-entered"):
                if event.body["object"] not in self.heard:
                    self.heard.add(event.body["object"])
                    registers.on_details_entered(event, uow, vault=site.vault, clock=site.clock)
            record = uow.get(CaseRegister, case)
            uow.commit()
        register = registers.open_register(record, site.vault, Actor(MANAGER, "test")).register
        labels = tuple(entry.label for entry in register.entries)
        note = RegisterNote(case, record.version, record.object, labels, site.clock.now())
        with site.units() as uow:
            (uow.save if uow.count(RegisterNote, id=case) else uow.add)(note)
            uow.commit()
        return register
