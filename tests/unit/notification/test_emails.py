"""The files of emails, taken together."""

import importlib
import pkgutil

from services.notification.domain import emails
from services.notification.domain.templates import names


def test_each_email_is_in_one_file_and_can_be_sent():
    """A name in two subjects' files would silently get the words of only one of them."""
    written = []
    for file in pkgutil.iter_modules(emails.__path__):
        module = importlib.import_module(f"{emails.__name__}.{file.name}")
        written.extend(getattr(module, "EMAILS", {}))
    assert sorted(written) == sorted(names())
