"""An address that a template spells out leads to a route of the site.

One service cannot ask ``url_for`` for another's page, so such addresses are many.
"""

import re

from services.hosting.composition import compose_site, read_panel, system_clock
from services.hosting.embedded import panel_receiver
from shared.settings import load_settings
from tests.installations import PROJECT

_ATTRIBUTE = re.compile(r'\b(?:href|src|action|formaction)="(/[^"]*)"')
_EXPRESSION = re.compile(r"\{\{.*?\}\}")
_VARIABLE = re.compile(r"<[^>]+>")
_ANY = "*"
_ONLY_ON_SOME_SITES = ("/trial", "/sign-in/work")
"""The routes of a trial, and those of a site that has an identity provider."""


def split_address(written: str) -> list[str]:
    """Return the steps of a template's address, with a star for each that it works out."""
    path = re.split(r"[?#]|\{%|\{\{", _EXPRESSION.sub(_ANY, written))[0]
    return path.rstrip("/").split("/")


def fits(address: list[str], rule: list[str]) -> bool:
    """Return whether an address may be one of a route."""
    return len(address) == len(rule) and all(
        step == wanted or _ANY in step or _ANY in wanted
        for step, wanted in zip(address, rule, strict=True)
    )


def test_every_address_in_a_template_has_a_route(tmp_path, monkeypatch):
    """A link or a picture with any other is broken for everybody."""
    monkeypatch.setenv("LOCKGATE_DATA_DIR", str(tmp_path / "data"))
    with panel_receiver(load_settings()) as settings:
        site = compose_site(settings, read_panel(settings), system_clock())
    rules = [
        _VARIABLE.sub(_ANY, service.mount + rule.rule).rstrip("/").split("/")
        for service in site.services
        for rule in service.web.url_map.iter_rules()
    ]
    templates = [*PROJECT.glob("services/**/*.html"), *PROJECT.glob("shared/web/**/*.html")]
    addresses = [
        (template.name, written)
        for template in templates
        for written in _ATTRIBUTE.findall(template.read_text())
        if not written.startswith(_ONLY_ON_SOME_SITES)
    ]
    assert len(addresses) > 200
    lost = [
        (name, written)
        for name, written in addresses
        if not any(fits(split_address(written), rule) for rule in rules)
    ]
    assert not lost, "\n".join(map(str, lost))
