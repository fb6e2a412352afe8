"""The messages between the verifier's fork server and its caller; see ``fork_server``."""

from __future__ import annotations

import struct

FORK, FORK_FOR_PDF, END = b"F", b"P", b"E"
HANDLE, REQUEST = b"H", b"R"
NUMBER = struct.Struct(">i")
