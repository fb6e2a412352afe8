"""The messages between the verifier's fork server and its caller; see ``server``."""

import struct

FORK, FORK_FOR_PDF, FORK_FOR_PAGES, END = b"F", b"P", b"G", b"E"
HANDLE, REQUEST = b"H", b"R"
NUMBER = struct.Struct(">i")
