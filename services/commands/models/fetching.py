"""Gets a model's published files from a hub or a folder, checks them, and installs the model."""

import fcntl
import os
import shutil
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from http import HTTPStatus
from pathlib import Path
from urllib.parse import urlsplit

import requests
import urllib3

from services.redaction.ner.installed import find_installed, hash_file, install_model
from services.redaction.ner.published import Published
from shared.adapters.http_client import advise_on, find_proxy_refusal, open_session, unreachable
from shared.domain.errors import Corrupt, Invalid, Unavailable
from shared.files.durable import advice

Progress = Callable[[int], None]
"""Hears how many bytes of the model's files are there."""

_WORK = ".fetching"
_PAUSES = (1.0, 3.0)  # seconds before each further attempt; one that gains bytes does not count
_TIMEOUTS = (6.0, 120.0)  # seconds to connect, and between two pieces
_LONGEST_WAIT = 600  # seconds; a hub that asks for more is asked again at the next run
_PIECE = 1 << 20
_PASSING = frozenset({408, 429, 500, 502, 503, 504})
_UNREACHABLE = "model-hub-unreachable"


def fetch_model(
    model: Published, source: Path | str, folder: Path, progress: Progress = lambda _count: None
) -> bool:
    """Install a model from a folder or a hub's address; False if it was there already.

    What is in ``folder`` stays until the new model is whole. Raises Invalid ``model-file-missing``
    and ``model-checksum``; Unavailable ``model-hub-unreachable``, ``model-hub-refused`` and
    ``models-folder-unavailable``.
    """
    if _is_installed(model, folder) and not (folder / _WORK).exists():
        return False
    try:
        with _hold_work_folder(folder, model.commit) as work:
            if _is_installed(model, folder):  # by whoever was waited for
                return False
            if isinstance(source, str):
                download_files(model, source, work / model.commit, progress)
                source = work / model.commit
            _check_files(model, source)
            install_model(model, source, work, folder)
    except OSError as error:
        said = (
            f"The model cannot be written to {folder}, where it needs 600 MB. {advice(error)} "
            "LOCKGATE_MODELS_DIR names another folder."
        )
        raise Unavailable("models-folder-unavailable", said) from error
    return True


def download_files(
    model: Published, hub: str, folder: Path, progress: Progress = lambda _count: None
) -> None:
    """Complete the model's files in a folder, unchecked; raises as ``fetch_model`` and OSError."""
    with open_session() as session:
        for name, file in model.files.items():
            (folder / name).touch()
            if (folder / name).stat().st_size >= file.size:
                continue
            url = f"{hub.rstrip('/')}/{model.name}/resolve/{model.commit}/{name}"
            try:
                _download_file(
                    session, url, folder / name, file.size, lambda: progress(_count(model, folder))
                )
            except requests.RequestException as error:
                raise _explain_failure(error, model, url) from error


def _count(model: Published, folder: Path) -> int:
    return sum(one.stat().st_size for name in model.files if (one := folder / name).exists())


def _download_file(
    session: requests.Session, url: str, target: Path, size: int, tell: Callable[[], None]
) -> None:
    pauses, furthest = list(_PAUSES), 0
    while True:
        try:
            return _download_rest(session, url, target, size, tell)
        except requests.RequestException as error:
            if (reached := target.stat().st_size) > furthest:
                pauses, furthest = list(_PAUSES), reached
            told = _read_retry_after(error)
            if not pauses or _find_refusal(error) or told > _LONGEST_WAIT:
                raise
        time.sleep(max(pauses.pop(0), told))


def _read_retry_after(error: requests.RequestException) -> float:
    said = "0" if error.response is None else error.response.headers.get("Retry-After", "0")
    try:
        return urllib3.Retry().parse_retry_after(said)
    except urllib3.exceptions.InvalidHeader:
        return 0


def _download_rest(
    session: requests.Session, url: str, target: Path, size: int, tell: Callable[[], None]
) -> None:
    """Add what the file lacks; a hub that sends more than ``size`` cannot fill the disk."""
    have = target.stat().st_size
    headers = {"Accept-Encoding": "identity"} | ({"Range": f"bytes={have}-"} if have else {})
    with session.get(url, headers=headers, stream=True, timeout=_TIMEOUTS) as answer:
        answer.raise_for_status()
        if answer.headers.get("Content-Type", "").startswith("text/html"):
            raise requests.HTTPError(response=answer)
        with target.open("ab" if answer.status_code == HTTPStatus.PARTIAL_CONTENT else "wb") as out:
            for piece in answer.iter_content(_PIECE):
                out.write(piece)
                out.flush()
                if out.tell() > size:
                    return
                tell()


def _find_refusal(error: requests.RequestException) -> int | None:
    """The hub's status, if asking again would change nothing."""
    status = find_proxy_refusal(error) if error.response is None else error.response.status_code
    return None if status in _PASSING else status


def _explain_failure(error: requests.RequestException, model: Published, url: str) -> Unavailable:
    do = (
        "Check the network, HTTPS_PROXY and HF_ENDPOINT, and run 'lockgate models fetch' again. "
        f"Or download {', '.join(model.files)} from https://huggingface.co/{model.name}/tree/"
        f"{model.commit} elsewhere, and run 'lockgate models fetch FOLDER'."
    )
    host = urlsplit(getattr(error.request, "url", url)).hostname or "HF_ENDPOINT"
    if error.response is None:
        said = unreachable(error, _UNREACHABLE, host).message
        if isinstance(error, requests.exceptions.ProxyError) and not find_proxy_refusal(error):
            said = f"The proxy on the way to {host} does not answer."
    elif (status := error.response.status_code) in _PASSING:
        said = f"{host} is busy or down (HTTP {status}). What has arrived is kept."
    elif status == HTTPStatus.NOT_FOUND:
        said = f"{host} does not serve {model.name} (HTTP {status})."
    else:
        what = "A web page came in place of the file from" if error.response.ok else "Refused at"
        said = f"{what} {host} (HTTP {status}). {advise_on(status)}"
    return Unavailable(
        "model-hub-refused" if _find_refusal(error) else _UNREACHABLE, f"{said} {do}"
    )


def _check_files(model: Published, source: Path) -> None:
    origin = f"https://huggingface.co/{model.name}/tree/{model.commit}"
    for name, file in model.files.items():
        try:
            found = hash_file(source / name)
        except OSError as error:
            said = f"{source / name} is missing or cannot be read. Download it from {origin}"
            raise Invalid("model-file-missing", said) from error
        if found != file.sha256:
            said = f"{name} has the wrong checksum, so nothing was installed. Get it from {origin}"
            raise Invalid("model-checksum", said, expected=file.sha256, found=found)


def _is_installed(model: Published, folder: Path) -> bool:
    try:
        found = find_installed(folder)
    except Corrupt:  # it is replaced
        return False
    return found is not None and found.model == model


@contextmanager
def _hold_work_folder(folder: Path, downloads: str) -> Iterator[Path]:
    """A folder for one process at a time; removed unless its ``downloads`` can be resumed."""
    for missing in [one for one in (*reversed(folder.parents), folder) if not one.exists()]:
        missing.mkdir(exist_ok=True)
        missing.chmod(0o755)  # whatever the umask: the service's user reads it
    lock, work = os.open(folder, os.O_RDONLY | os.O_DIRECTORY | os.O_CLOEXEC), folder / _WORK
    try:
        fcntl.flock(lock, fcntl.LOCK_EX)
        (work / downloads).mkdir(0o700, parents=True, exist_ok=True)
        for left in filter(Path.is_file, work.iterdir()):  # by a process that was killed
            left.unlink()
        is_kept = False
        try:
            yield work
        except Unavailable, KeyboardInterrupt:
            is_kept = any(one.stat().st_size >= _PIECE for one in (work / downloads).iterdir())
            raise
        finally:
            if not is_kept:
                shutil.rmtree(work)
    finally:
        os.close(lock)
