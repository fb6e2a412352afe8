"""Older and OpenDocument files made into docx, xlsx or pptx by LibreOffice; in the sandbox only.

LibreOffice is loaded as a library (LibreOfficeKit) in a child of the sandboxed process: unlike
``soffice`` that needs no socket, so the only right it has beyond other parsers is the scratch
folder. Macros are never run and links never followed. What it writes is as untrusted as the file.
"""

import ctypes
import io
import os
import signal
from collections.abc import Sequence
from html import escape
from pathlib import Path
from typing import Any, Never, cast

from services.redaction.readers.office.controls.lost_controls import (
    Control,
    count_lost_in_doc,
    list_sheet_controls,
)
from services.redaction.readers.office.conversion.stored_fields import with_stored_fields
from shared.domain.file_types.office_files import fault_of, has_password_record
from shared.pdf.fonts import FONT_FILES
from shared.ports.program import (
    SCRATCH,
    ProgramRefusal,
    ProgramSource,
    ProgramStopped,
)

_LIBRARIES = ("libsofficeapp.so", "libmergedlo.so")
_TARGETS = ("docx", "xlsx", "pptx")
"""By LibreOfficeKit's number for the kind of document that it has loaded."""
_LOAD, _SAVE_AS, _DOCUMENT_TYPE = 4, 2, 3
"""Places in the tables of functions of LibreOfficeKit.h, which only ever grow at their end."""
_DONE, _NOT_STARTED, _NOT_LOADED, _NOT_SAVED = 0, 70, 71, 72
_FROM_OUTSIDE = frozenset({-signal.SIGKILL, -signal.SIGTERM})
_M_ARENA_MAX = -8
_MOST_BYTES = 200 << 20

_FACES = {"Calibri": "Carlito", "Times New Roman": "Tinos", "Courier New": "Cousine"}
_SETTINGS = (
    ("Office.Common/Security/Scripting", "DisableMacrosExecution", "true"),
    ("Office.Common/Security/Scripting", "DisableActiveContent", "true"),
    ("Office.Common/Security/Scripting", "BlockUntrustedRefererLinks", "true"),
    ("Office.Common/Misc", "UseLocking", "false"),
    ("Office.Common/Save/Document", "GenerateThumbnail", "false"),
    ("Office.Writer/Content/Update", "Link", "0"),  # never, by sw/inc/linkenum.hxx
    ("Office.Calc/Content/Update", "Link", "1"),  # never
    ("Office.Calc/Formula/Load", "OOXMLRecalcMode", "1"),  # never: the stored results count
    ("Office.Calc/Formula/Load", "ODFRecalcMode", "1"),
    ("Setup/L10N", "ooSetupSystemLocale", "en-GB"),  # "the computer's short date" has the day first
    ("Setup/Product", "ooSetupLastVersion", "999.0"),  # no tests of drawing as at a first start
)


class Converted:
    """What LibreOffice wrote, as a source for a reader.

    ``controls`` are the original's form controls that it may lack.
    """

    def __init__(self, file_type: str, data: bytes, controls: Sequence[Control] = ()) -> None:
        self.controls = controls
        self.file_type = file_type
        self.size = len(data)
        self.holds_files = b"/media/" in data or b"/embeddings/" in data
        self._data = data

    def read_at(self, offset: int, length: int) -> bytes:
        """The bytes of ``[offset, offset+length)`` cut at the end."""
        return self._data[offset : offset + length]

    def file(self) -> io.RawIOBase:
        """A fresh file object over the same bytes."""
        return cast("io.RawIOBase", io.BytesIO(self._data))


def convert(source: ProgramSource, file_type: str, soffice: str) -> Converted:
    """The file in today's format. ``soffice`` is the program's real path, or empty.

    Raises ProgramRefusal, and ProgramStopped when something outside ended LibreOffice.
    """
    if fault := fault_of(file_type, source.size, source.read_at, source.file()):
        raise ProgramRefusal(fault)
    if not soffice:
        raise ProgramRefusal("libreoffice-unavailable")
    if SCRATCH not in os.environ:
        raise ProgramRefusal("libreoffice-unconfined")
    folder = Path(os.environ[SCRATCH])
    given = folder / f"in.{file_type}"
    if source.size > _MOST_BYTES:
        raise ProgramRefusal("file-too-large")
    data = with_stored_fields(source, file_type)
    if file_type == "rtf":
        # The library for pictures takes long to load, and every reading loads this module.
        from services.redaction.readers.office.conversion import rtf_pictures  # noqa: PLC0415

        data = rtf_pictures.crop_rtf_pictures(data)
    _write_file(given, data)
    del data
    if (status := _run_office(soffice, given)) != _DONE:
        raise ProgramRefusal(_refusal(status, source, file_type))
    (made,) = folder.glob("out.*")
    converted = made.read_bytes()
    original = source.read_at(0, source.size)
    if file_type == "doc":
        controls = [Control()] * count_lost_in_doc(original, converted)
    else:
        controls = list_sheet_controls(original, file_type)
    return Converted(made.suffix[1:], converted, controls)


def print_slides(source: ProgramSource, soffice: str) -> bytes:
    """A pptx file's slides as a PDF. Raises what ``convert`` does."""
    if SCRATCH not in os.environ:
        raise ProgramRefusal("libreoffice-unconfined")
    if source.size > _MOST_BYTES:
        raise ProgramRefusal("file-too-large")
    given = Path(os.environ[SCRATCH], "pages", "in.pptx")
    given.parent.mkdir()
    _write_file(given, source.read_at(0, source.size))
    if (status := _run_office(soffice, given, "pdf")) != _DONE:
        raise ProgramRefusal(_refusal(status, source, "pptx"))
    return given.with_name("out.pdf").read_bytes()


def _write_file(given: Path, data: bytes) -> None:
    try:
        with os.fdopen(os.open(given, os.O_WRONLY | os.O_CREAT, 0o600), "wb") as copy:
            copy.write(data)
    except OSError as error:  # the folder is full
        raise ProgramRefusal("file-too-large") from error


def _run_office(soffice: str, given: Path, target: str = "") -> int:
    child = os.fork()
    if not child:
        _in_child(Path(soffice).parent, given, target)
    status = os.waitstatus_to_exitcode(os.waitpid(child, 0)[1])
    if status in _FROM_OUTSIDE:
        raise ProgramStopped
    return status


def _refusal(status: int, source: ProgramSource, file_type: str) -> str:
    if status == _NOT_LOADED and file_type == "xls" and has_password_record(source.file()):
        return "file-encrypted"
    return {
        _NOT_STARTED: "libreoffice-unavailable",
        -signal.SIGXCPU: "sandbox-timeout",
    }.get(status, "file-not-converted")


def _in_child(programs: Path, given: Path, target: str) -> Never:
    status = _NOT_STARTED
    try:
        os.closerange(3, os.sysconf("SC_OPEN_MAX"))  # the way to the caller above all
        if target:
            _offer_fonts(given.parent)
        office = _start(programs, given.parent)
        status = _NOT_SAVED
        status = _convert(office, given, target)
    finally:
        os._exit(status)


def _offer_fonts(folder: Path) -> None:
    """Give fontconfig Lockgate's typefaces, which are as wide as Office's; a server has few."""
    aliases = "".join(
        f"<alias binding='same'><family>{name}</family>"
        f"<accept><family>{own}</family></accept></alias>"
        for name, own in _FACES.items()
    )
    settings = (
        f"<fontconfig><dir>{escape(str(FONT_FILES))}</dir><cachedir>{escape(str(folder))}"
        f"</cachedir>{aliases}<match><edit name='family' mode='append_last' binding='strong'>"
        "<string>Arimo</string></edit></match></fontconfig>"
    )
    _write_file(folder / "fonts.conf", settings.encode())
    os.environ["FONTCONFIG_FILE"] = str(folder / "fonts.conf")


def _start(programs: Path, folder: Path) -> int:
    """LibreOfficeKit with a new profile. Raises OSError when it does not start."""
    profile = folder / "profile"
    (profile / "user").mkdir(parents=True)
    items = "".join(
        f'<item oor:path="/org.openoffice.{path}"><prop oor:name="{name}" oor:op="fuse">'
        f"<value>{value}</value></prop></item>"
        for path, name, value in _SETTINGS
    )
    settings = f'<oor:items xmlns:oor="http://openoffice.org/2001/registry">{items}</oor:items>'
    file = os.open(profile / "user/registrymodifications.xcu", os.O_WRONLY | os.O_CREAT, 0o600)
    os.write(file, settings.encode())
    os.close(file)
    os.environ.update(
        HOME=str(folder), TMPDIR=str(folder), MAX_CONCURRENCY="1", SAL_DISABLE_OPENCL="1"
    )
    ctypes.CDLL(None).mallopt(_M_ARENA_MAX, 1)  # each thread's own would count against the limit
    library = next(programs / name for name in _LIBRARIES if (programs / name).exists())
    hook = ctypes.CDLL(str(library)).libreofficekit_hook_2
    hook.restype = ctypes.c_void_p
    office: int | None = hook(bytes(programs), profile.as_uri().encode())
    if not office:
        raise OSError("LibreOfficeKit")
    return office


def _convert(office: int, given: Path, target: str) -> int:
    document = _call(office, _LOAD, ctypes.c_void_p, given.as_uri(), "Batch=true")
    if not document:
        return _NOT_LOADED
    target = target or _TARGETS[_call(document, _DOCUMENT_TYPE, ctypes.c_int)]
    made = given.with_name(f"out.{target}").as_uri()
    return _DONE if _call(document, _SAVE_AS, ctypes.c_int, made, target, "") else _NOT_SAVED


def _call(this: int, place: int, result: Any, *texts: str) -> Any:
    """Call a function of one of LibreOfficeKit's objects, each of which begins with its table."""
    table = ctypes.cast(this, ctypes.POINTER(ctypes.POINTER(ctypes.c_void_p)))[0]
    function = ctypes.CFUNCTYPE(result, ctypes.c_void_p, *[ctypes.c_char_p] * len(texts))
    return function(table[place])(this, *(text.encode() for text in texts))
