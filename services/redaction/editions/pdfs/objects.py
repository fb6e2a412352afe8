"""Numbered objects written one after the other, and the table that makes a PDF of them."""

from typing import BinaryIO


class PdfObjects:
    """One file being written; of an object that is written nothing is kept but its place."""

    def __init__(self, out: BinaryIO) -> None:
        self._out = out
        self._at = 0
        self._offsets: dict[int, int] = {}
        self._next = 1
        self._write(b"%PDF-1.7\n%\xe2\xe3\xcf\xd3\n")

    def reserve(self, count: int = 1) -> int:
        """The first of so many unused numbers in a row; each must be written before the end."""
        self._next += count
        return self._next - count

    def write(self, number: int, body: bytes, stream: bytes | None = None) -> None:
        """Writes an object; the body of one with a stream says how long that is."""
        self._offsets[number] = self._at
        self._write(b"%d 0 obj\n%b\n" % (number, body))
        if stream is not None:
            self._write(b"stream\n%b\nendstream\n" % stream)
        self._write(b"endobj\n")

    def finish(self, trailer: str) -> None:
        """Writes the table, and a trailer with these entries; nothing may follow."""
        start = self._at
        rows = [f"{self._offsets[n]:010d} 00000 n \n" for n in range(1, self._next)]
        self._write(f"xref\n0 {self._next}\n0000000000 65535 f \n{''.join(rows)}".encode())
        self._write(
            f"trailer\n<< /Size {self._next} {trailer} >>\nstartxref\n{start}\n%%EOF\n".encode()
        )

    def _write(self, data: bytes) -> None:
        self._out.write(data)
        self._at += len(data)
