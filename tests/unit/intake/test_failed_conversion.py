"""Administrators hear of a case that redaction could not convert."""

from services.notification.domain.templates import render
from shared.contracts.envelope import Event
from shared.domain.access.policy import Role


def test_every_administrator_and_the_cases_managers_are_emailed(site):
    """The email says what has stopped and what to run, and does not name the case."""
    site.add_person("per-admin", (Role.ADMINISTRATOR.value,))
    site.add_person("per-other", (Role.MANAGER.value,))
    now = site.clock.now()
    failed = Event(
        "evt-1", "conversion.failed", 1, "redaction", now, "case-1", "case-1.conversion", 1, {}
    )
    with site.units() as uow:
        site.service.consumers[failed.type](failed, uow)
        uow.commit()

    to_managers = site.events("case.notice")[-1].body
    assert list(to_managers["roles"]) == [Role.MANAGER.value]
    assert "paused" in render(to_managers["notice"], site="https://lockgate.example")[0]
    sent = site.events("account.changed")[-1].body
    assert list(sent["people"]) == ["per-admin"]
    _, email = render(sent["notice"], site="https://lockgate.example")
    assert "lockgate doctor" in email
    assert "deadlines still run" in email
