"""The narrow channel between a sandboxed program and its caller: one socket, tagged messages.

Every message from the child is ``tag (1 byte) | length (4 bytes, big endian) | payload``:

    H  hello: the child is confined (JSON report); nothing untrusted was touched before
    J  a JSON object             B  a byte string
    R  read request: offset (8 bytes) and length (4 bytes) of the source
    Q  a question for the source, which may be as large as a frame
    X  refusal code (ASCII)      D  done
    U  isolation failed: the step's name (ASCII); after H: something outside stopped the program

The caller sends one start message and then answers to R and Q, as ``length (4 bytes) | payload``.
"""

import struct

HEADER = struct.Struct(">cI")
LENGTH = struct.Struct(">I")
READ = struct.Struct(">QI")

HELLO, JSON, BYTES, READ_AT = b"H", b"J", b"B", b"R"
REFUSE, DONE, UNAVAILABLE, QUESTION = b"X", b"D", b"U", b"Q"

PEAK = "peak_kib"
"""Key in the hello report: the process's memory peak so far, which it inherits from its caller."""

CHANNEL_FAILED = 75
"""Exit status of a child that could not use the channel, and so could not say why (EX_TEMPFAIL)."""

MAX_READ = 1 << 20
"""Largest piece of the source one request may ask for."""

MAX_CONTROL = 1 << 16
"""Largest payload of every message that is not a frame."""
