"""``lockgate run`` with eight agencies. It starts the last release too, so uses only its names."""

import sys

from services.commands.demo.stories.people import demo_people, sign_ins
from services.hosting.composition import Site
from services.hosting.embedded import serve
from services.intake.people.seed import SeedAgency, SeedPerson, seed_people
from services.redaction import bootstrap
from shared.domain.access.policy import Role
from shared.settings import load_settings

FURTHER = ("gp", "social-care", "probation", "nursery")
"""The agencies beside the demo's four."""
RELATIVE = "family-three"
LIKE = "police-officer"
"""Whose secrets the further people sign in with."""
UNBUILT = "--unbuilt"
"""With this argument, approved editions are never built."""


def add_people(site: Site) -> None:
    """Add the demo's people, an officer for each further agency, and a third relative."""
    demo_people(site.settings, site.people)
    known = sign_ins(site.settings)[LIKE]
    roles = (str(Role.AGENCY_OFFICER),)
    officers = [
        SeedPerson(
            f"{key}-officer", f"Records officer, {key}", f"{key}-officer@example.org",
            known["password"], known["totp"], roles, key,
        )
        for key in FURTHER
    ]  # fmt: skip
    relative = SeedPerson(
        RELATIVE, "Family member", f"{RELATIVE}@example.org", known["password"], known["totp"]
    )
    agencies = [SeedAgency(key, key, "other") for key in FURTHER]
    seed_people(agencies, [*officers, relative], site.people)


if __name__ == "__main__":
    if UNBUILT in sys.argv:  # the module has another path in each release
        vars(bootstrap)["editions"].on_edition_approved = lambda *_given, **_ports: None
    serve(load_settings(), add_people, lambda _site: None)
