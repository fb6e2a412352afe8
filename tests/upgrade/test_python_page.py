"""The examples of the manual's Python interface work as they are written."""

import re
import sys
from datetime import UTC, datetime
from hashlib import sha256
from types import SimpleNamespace

import pytest

from services.redaction.detectors.plugged import detecting, plug_in
from services.redaction.domain.register.entries import Register
from shared.crypto.keys import new_signing_key, public_key_to_pem
from shared.crypto.packages import seal_package
from shared.crypto.receipts import sign_receipt
from shared.crypto.recipient_keys import protect_with_passphrase
from shared.crypto.recipients import RecipientSecret, Suite
from shared.domain.errors import Corrupt
from tests.builders.project import PROJECT
from tests.upgrade.public_names import DECLARATION, read_declared

SIGNER = new_signing_key()


@pytest.fixture
def example():
    """The functions of the page's example."""
    names = {}
    for code in re.findall(r"```python\n(.*?)```", DECLARATION.read_text(), re.DOTALL):
        exec(code, names)
    return SimpleNamespace(**names)


@pytest.fixture
def save(tmp_path):
    """Write a file, and return its path."""

    def write(name, content):
        (tmp_path / name).write_bytes(content)
        return tmp_path / name

    return write


@pytest.fixture
def signer_pem(save):
    """The file of the signer's public key."""
    return save("signer.pem", public_key_to_pem(SIGNER.public_key()))


def test_the_manual_imports_only_declared_names():
    """No example on any page leads a reader to a name that may disappear."""
    declared = read_declared()
    manual = "\n".join(page.read_text() for page in (PROJECT / "docs").rglob("*.md"))
    imports = re.findall(r"from ((?:services|shared)[\w.]*) import (.+)", manual)
    assert imports
    for module, names in imports:
        assert set(names.split(", ")) <= set(declared.get(module, ())), module


def test_the_recogniser_takes_part(example, monkeypatch):
    """It is named as the page says, and its finding is in the original's place."""
    monkeypatch.setitem(sys.modules, "recognisers", example)
    text = "The cr\u00e8che has locker LK\u20134471."
    spans = detecting(["recognisers:LockerCodes"])(text, Register())
    found = [(text[span.start : span.end], span.label) for span in spans]
    assert ("LK\u20134471", "locker code") in found


def test_the_wrapped_recogniser_finds_its_numbers(example, monkeypatch):
    """Both factories load, and the second gives its entity the label that the example chose."""
    monkeypatch.setitem(sys.modules, "recognisers", example)
    text = "The family was known as EH-123456."
    _nhs, early_help = plug_in(["recognisers:nhs", "recognisers:early_help"])
    found = [
        (text[span.start : span.end], span.label) for span in early_help.find(text, Register())
    ]
    assert found == [("EH-123456", "case number")]


def test_a_certificate_is_checked(example, save, signer_pem):
    """Another file does not pass, and nor does a changed certificate."""
    signed = sign_receipt(SIGNER, {"output_sha256": sha256(b"the copy").hexdigest()})
    copy, certificate = save("copy", b"the copy"), save("certificate", signed)
    assert example.is_certified(copy, certificate, signer_pem)
    assert not example.is_certified(save("other", b"another copy"), certificate, signer_pem)
    changed = save("changed", signed.replace(b"output", b"source"))
    with pytest.raises(Corrupt):
        example.is_certified(copy, changed, signer_pem)


def test_a_manifest_is_checked(example, save, signer_pem):
    """A changed manifest does not pass."""
    signature = save("manifest.sig", SIGNER.sign(b"{}"))
    assert example.is_manifest_signed(save("manifest", b"{}"), signature, signer_pem)
    assert not example.is_manifest_signed(save("manifest", b"[]"), signature, signer_pem)


def test_a_package_is_opened(example, save, signer_pem):
    """It gives what was sealed."""
    secret, passphrase = RecipientSecret.generate(Suite.X25519), "a long enough passphrase"
    private_key = save("private.key", protect_with_passphrase(secret, passphrase))
    sealed = seal_package("pack-1", datetime.now(UTC), secret.public, SIGNER, [b"the pack"])
    package = save("package", b"".join(sealed))
    assert example.open_package(package, private_key, passphrase, signer_pem) == b"the pack"
