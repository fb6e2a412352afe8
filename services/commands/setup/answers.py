"""The questions of ``lockgate setup``, and the settings that their answers make."""

import re
from collections.abc import Callable, Mapping
from dataclasses import fields
from pathlib import Path
from typing import NamedTuple
from urllib.parse import urlsplit

from services.commands.setup.mirror import ask_for_mirror
from shared.adapters.mail.none import NO_MAIL
from shared.domain.email_addresses import is_persons_address, straighten
from shared.domain.errors import Invalid
from shared.settings import _HIGHEST_PORT, PREFIX, Settings, variable

LIVE, PILOT = "lockgate", "lockgate-pilot"
"""What a site's folders are called. A pilot's can therefore never become the live site's."""
_SETTINGS = frozenset(one.name for one in fields(Settings))
_FIXED = frozenset({"data_dir", "root_passphrase_file"})
_OF_THE_NETWORK = ("https_proxy", "no_proxy", "ssl_cert_file")
_LINE = re.compile(r"""(?m)^(\w+)=(["']?)(.*)\2$""")


class _Question(NamedTuple):
    words: str
    is_good: Callable[[str], object] = bool
    in_pilot: bool = True


def _is_file(path: str) -> bool:
    return bool(re.fullmatch(r"/[\w./@+-]+", path)) and Path(path).is_file()


def _is_site_address(url: str) -> bool:
    found = re.fullmatch(r"https://[A-Za-z0-9.-]+(?::(\d{1,5}))?/?", url)
    return found is not None and 0 < int(found[1] or 443) <= _HIGHEST_PORT


def _is_email(address: str) -> bool:
    return is_persons_address(straighten(address))


def _names_relay(url: str) -> bool:
    return url.startswith("smtp") and bool(urlsplit(url).hostname)


_QUESTIONS = {
    "base_url": _Question(
        "The site's address, such as https://reviews.council.example",
        _is_site_address,
    ),
    "certificate": _Question("The full path of its TLS certificate", _is_file),
    "certificate_key": _Question("The full path of that certificate's key", _is_file),
    "partnership_name": _Question("The partnership's name"),
    "partnership_area": _Question("Its area", in_pilot=False),
    "partnership_contact": _Question("How the Panel reaches it", in_pilot=False),
    "contact": _Question("Whom relatives and the public can ask", in_pilot=False),
    "mail_url": _Question(
        "The mail relay, by the name on its certificate: smtp+starttls://NAME:25",
        _names_relay,
        in_pilot=False,
    ),
    "mail_from": _Question("The address that mail comes from", _is_email, in_pilot=False),
    "panel_mailbox": _Question("The Panel's mailbox", _is_email, in_pilot=False),
    "administrator_name": _Question("The first administrator's name"),
    "administrator_email": _Question("Their email address", _is_email),
}


def parse_variables(text: str) -> dict[str, str]:
    """The variables in a file of settings, without the quotes around their values."""
    return {name: value for name, _, value in _LINE.findall(text)}


def has_settings(variables: Mapping[str, str]) -> bool:
    """Return whether these are a site's variables, and not just the proxy of root's shell."""
    return any(name.startswith(PREFIX) for name in variables)


def gather_variables(
    site: str,
    given: Mapping[str, str],
    earlier: Mapping[str, str],
    ask: Callable[[str], str] | None,
) -> dict[str, str]:
    """The site's variables: the ``given`` answers over the ``earlier`` variables, over defaults.

    Whatever was not given is asked for, and an empty reply keeps the earlier answer. Without
    ``ask``, one that is missing or wrong raises Invalid ``setup-answer``.
    """
    if unknown := given.keys() - {*_QUESTIONS, *(_SETTINGS - _FIXED), *_OF_THE_NETWORK}:
        raise Invalid("setup-answer", f"Setup does not take: {', '.join(sorted(unknown))}.")
    found = _name_all(_list_defaults(site)) | dict(earlier) | _name_all(given)
    for name, question in _QUESTIONS.items():
        if site == PILOT and not question.in_pilot:
            continue
        has_gateway = name == "panel_mailbox" and found.get(variable("panel_key_file"))
        if not (has_gateway or (name == "certificate_key" and not found["CERTIFICATE"])):
            optional = site == PILOT and name == "certificate"
            answer = found.get(_name(name))
            if ask and answer is not None and name not in given:
                answer = _offer(question.words, answer, ask)
            found[_name(name)] = _settle(name, answer, ask, optional=optional)
    if ask and site == LIVE and "keyring_mirrors" not in given:
        found |= ask_for_mirror(found, ask)
    if site == PILOT:
        found |= _list_pilot_variables(found[variable("keyring_mirrors")])
    for name, value in found.items():
        if re.search(r'["\\]', value) or not value.isprintable():
            raise Invalid("setup-answer", f'Write {name} on one line, without " or \\.')
    return found


def _list_pilot_variables(mirrors: str) -> dict[str, str]:
    """A pilot sends nothing, and keeps its keys out of the live site's mirror."""
    if mirrors == _list_defaults(LIVE)["keyring_mirrors"]:
        mirrors = _list_defaults(PILOT)["keyring_mirrors"]
    return _name_all(
        {
            "mail_url": NO_MAIL,
            "panel_mailbox": "panel@rehearsal.invalid",
            "rehearsal": "true",
            "panel_url": "",
            "panel_key_file": "",
            "keyring_mirrors": mirrors,
        }
    )


def _offer(words: str, earlier: str, ask: Callable[[str], str]) -> str:
    return ask(f"{words} [{earlier or 'none'}]").strip() or earlier


def _settle(
    name: str, answer: str | None, ask: Callable[[str], str] | None, *, optional: bool
) -> str:
    words, is_good, _ = _QUESTIONS[name]
    while not is_good(answer or ""):
        if optional and (answer == "" or (answer is None and not ask)):
            return ""
        if ask is None:
            raise Invalid("setup-answer", f"The answer {name} is missing or wrong. {words}")
        hint = " (or nothing, to make one)" if optional else ""
        answer = ask(f"{'That cannot be used. ' if answer else ''}{words}{hint}").strip()
    return answer or ""


def _list_defaults(site: str) -> dict[str, str]:
    return {
        "site": site,
        "port": "8080",
        "manage_port": "8081",
        "proxies": "1",
        "log_json": "true",
        "clamd_url": "unix:///run/clamav/clamd.ctl",
        "keyring_mirrors": f"file:///srv/{site}-mirror",
        "backup_recovery_key_file": f"/etc/{site}/recovery.key.public",
    }


def _name(answer: str) -> str:
    return variable(answer) if answer in _SETTINGS else answer.upper()


def _name_all(answers: Mapping[str, str]) -> dict[str, str]:
    return {_name(name): value for name, value in answers.items()}
