"""The key server's token: how long it lasts, and whether renewing it goes on for ever."""

from functools import partial

from services.commands.doctor.check import ATTENTION, OK, Check
from shared.adapters.keys.transit import TOKEN_REFUSED, TransitKeys, TransitPlace
from shared.domain.errors import Unavailable
from shared.settings import Settings, read_secret

NAME = "key server token"
MEND = "give Lockgate a periodic token: docs/formats/root-keys.md"
_UNITS = (("days", 86_400), ("hours", 3_600), ("minutes", 60))


def is_used(settings: Settings) -> bool:
    """Whether the root key is in Vault or OpenBao."""
    return settings.keys_url.startswith("vault+")


def token(settings: Settings) -> Check:
    """The time that the token has left; one that will run out needs attention."""
    secret = partial(read_secret, settings.keys_secret_file)
    keys = TransitKeys(TransitPlace.parse(settings.keys_url), secret)
    try:
        life = keys.token_life()
    except Unavailable as error:
        if error.code != TOKEN_REFUSED:
            raise
        keys.check()  # raises unless the token is good, and lacks this right alone
        found = "the token may not look itself up, so its time left is unknown"
        do = "allow auth/token/lookup-self and renew-self: docs/formats/root-keys.md"
        return Check(NAME, ATTENTION, found, do)
    if life.seconds is None:
        return Check(NAME, OK, "the token does not expire")
    left = f"{_said(life.seconds)} left"
    if not life.renewable:
        return Check(NAME, ATTENTION, f"{left}; it is not renewable", MEND)
    if not life.periodic:
        return Check(NAME, ATTENTION, f"{left}; renewal ends at its maximum TTL", MEND)
    return Check(NAME, OK, f"{left}, renewed by Lockgate while it runs")


def _said(seconds: int) -> str:
    for unit, size in _UNITS:
        if seconds >= 2 * size:
            return f"{seconds // size} {unit}"
    return f"{seconds} seconds"
