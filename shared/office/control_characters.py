"""Characters that no text of a file keeps."""

import re

_UNWANTED = re.compile(
    r"\x1b\[[0-9;:?]*[@-~]|"  # a terminal's colour code, whole: its rest would stick to a name
    "[\x00-\x08\x0b-\x1f\x7f\x80-\x84\x86-\x9f\ud800-\udfff\ufffe\uffff]"
)
_BREAKS = re.compile("\r\n|[\r\x0b\x0c\x85\u2028\u2029]")


def clean(untrusted_text: str) -> str:
    r"""Text without control characters and lone surrogates; every line break as ``\n``."""
    if untrusted_text.isprintable():  # nothing that has to go, said in a moment
        return untrusted_text
    return _UNWANTED.sub("", _BREAKS.sub("\n", untrusted_text))
