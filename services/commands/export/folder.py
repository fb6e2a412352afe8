"""The folder that an export is written to, in clear or as encrypted archives.

Each run builds the export anew in ``unfinished/<run>`` and takes over from earlier runs the
documents that it still wants, so nothing withdrawn or destroyed in between stays. A file gets its
name only when it is whole and synchronised.
"""

import hashlib
import os
import shutil
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

from services.storage.sealing.streams import Measured
from shared.crypto.age import encrypt_stream, parse_recipient
from shared.crypto.keys import public_key_to_pem
from shared.files.durable import sync_folder
from shared.files.zip_stream import stream_zip

MANIFEST, UNFINISHED = "SHA256SUMS", "unfinished"
Digests = dict[str, str]
"""SHA-256 in hexadecimal, by path."""

_README = b"""An encrypted export from Lockgate. It needs age (age-encryption.org) and unzip.
In this folder, on an encrypted disk, with your private key in the file KEY:

umask 077
sha256sum --check --quiet SHA256SUMS
for part in parts/*.age; do age -d -i KEY "$part" > part.zip && unzip -q part.zip -d opened; done
rm part.zip

Then open opened/index.html, which says how to check the signature.
"""


@dataclass(frozen=True, slots=True)
class File:
    """A path in the export and its bytes, read only if needed; a document knows its ``sha256``."""

    path: str
    pieces: Iterable[bytes]
    sha256: str = ""


class ClearFolder:
    """One run's files. Every method may raise OSError."""

    def __init__(self, out: Path) -> None:
        _make_folder(out / UNFINISHED)
        self._earlier = _list_runs(out)
        self._root = out / UNFINISHED / str(int(self._earlier[-1].name) + 1 if self._earlier else 1)
        self._partial = out / UNFINISHED / "partial"
        self._partial.unlink(missing_ok=True)

    def write_files(self, files: Iterable[File]) -> Digests:
        """Write files afresh."""
        return {file.path: self._write_file(file) for file in files}

    def write_documents(self, files: Sequence[File]) -> None:
        """Write those that no run has left intact."""
        for file in files:
            copies = (run / file.path for run in (self._root, *self._earlier))
            intact = [one for one in copies if one.is_file() and _hash_file(one) == file.sha256]
            if intact:
                self._move_file(intact[0], file.path)
            else:
                self._write_file(file)

    def close(self, digests: Digests, key: Ed25519PrivateKey) -> str:
        """Write the signed manifest and delete earlier runs; gives the manifest's SHA-256."""
        written = {file.path: self._write_file(file) for file in _sign_manifest(digests, key)}
        for run in self._earlier:
            shutil.rmtree(run)
        return written[MANIFEST]

    def _write_file(self, file: File) -> str:
        digest = self._write_partial(file.pieces)
        self._move_file(self._partial, file.path)
        return digest

    def _write_partial(self, pieces: Iterable[bytes]) -> str:
        measured = Measured(pieces)
        try:
            self._partial.touch(0o600, exist_ok=False)
            with self._partial.open("wb") as file:
                file.writelines(measured)
                file.flush()
                os.fsync(file.fileno())
        except BaseException:
            self._partial.unlink(missing_ok=True)
            raise
        return measured.digest

    def _move_file(self, source: Path, path: str) -> None:
        target = self._root / path
        _make_folder(target.parent)
        source.replace(target)
        sync_folder(target.parent)


class EncryptedFolder(ClearFolder):
    """Each call's files become one ZIP archive, encrypted in memory and named by hashes."""

    def __init__(self, out: Path, recipient: str) -> None:
        super().__init__(out)
        self._recipient = parse_recipient(recipient)
        self._parts = Digests()

    def write_files(self, files: Iterable[File]) -> Digests:
        """Write files afresh; gives the digests of their clear bytes."""
        return self._write_part(files, os.urandom(16).hex())

    def write_documents(self, files: Sequence[File]) -> None:
        """Write them unless an earlier run has left an intact archive of exactly these."""
        listed = format_manifest({file.path: file.sha256 for file in files})
        name = hashlib.sha256(self._recipient.public_bytes_raw() + listed).hexdigest()[:32]
        for part in [one for run in self._earlier for one in run.glob(f"parts/{name}-*")]:
            digest = _hash_file(part)
            if part.name.startswith(f"{name}-{digest[:16]}"):
                self._keep_part(part, name, digest)
                return
        self._write_part(files, name)

    def close(self, digests: Digests, key: Ed25519PrivateKey) -> str:
        """Sign one manifest inside the archives and one of them; gives the latter's SHA-256."""
        self.write_files(_sign_manifest(digests, key))
        readme = super().write_files([File("README.txt", [_README])])
        return super().close(self._parts | readme, key)

    def _write_part(self, files: Iterable[File], name: str) -> Digests:
        digests = Digests()

        def measure_files() -> Iterator[tuple[str, Measured]]:
            for file in files:
                measured = Measured(file.pieces)
                yield file.path, measured
                digests[file.path] = measured.digest

        digest = self._write_partial(encrypt_stream(self._recipient, stream_zip(measure_files())))
        self._keep_part(self._partial, name, digest)
        return digests

    def _keep_part(self, source: Path, name: str, digest: str) -> None:
        path = f"parts/{name}-{digest[:16]}.zip.age"
        self._move_file(source, path)
        self._parts[path] = digest


def format_manifest(digests: Mapping[str, str]) -> bytes:
    """Lines that ``sha256sum --check`` reads."""
    return "".join(f"{digests[path]}  {path}\n" for path in sorted(digests)).encode()


def move_into_place(out: Path) -> None:
    """Move a closed run to ``out``, its manifest last. May be repeated after an interruption."""
    for run in _list_runs(out)[-1:]:
        for path in sorted(run.iterdir(), key=lambda one: one.name == MANIFEST):
            path.replace(out / path.name)
            sync_folder(out)
    shutil.rmtree(out / UNFINISHED)
    sync_folder(out)


def _sign_manifest(digests: Digests, key: Ed25519PrivateKey) -> list[File]:
    manifest = format_manifest(digests)
    return [
        File("signer.pem", [public_key_to_pem(key.public_key())]),
        File(f"{MANIFEST}.sig", [key.sign(manifest)]),
        File(MANIFEST, [manifest]),
    ]


def _list_runs(out: Path) -> list[Path]:
    runs = (one for one in (out / UNFINISHED).iterdir() if one.name.isdecimal())
    return sorted(runs, key=lambda one: int(one.name))


def _make_folder(folder: Path) -> None:
    if not folder.is_dir():
        _make_folder(folder.parent)
        folder.mkdir(mode=0o700)
        sync_folder(folder.parent)


def _hash_file(path: Path) -> str:
    with path.open("rb") as file:
        return hashlib.file_digest(file, "sha256").hexdigest()
