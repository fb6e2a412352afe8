"""Knows the printer's settings that Acrobat Distiller attaches to a PDF. They are no record."""

import re

_ENDING = ".joboptions"
_LONGEST = 1 << 20  # bytes; Adobe's own files have a few tens of thousands
_TOKEN = re.compile(
    rb"""\s*+(?:
        (?P<open> << | \[ )
      | (?P<close> >> | \] )
      | (?P<operator> setdistillerparams | setpagedevice )
      | /[^\s()<>\[\]{}/%]*+                                      # a name
      | <[0-9A-Fa-f\s]*+>                                         # a string in hexadecimal
      | \( (?> [^()\\] | \\. | \( (?> [^()\\] | \\. )*+ \) )*+ \) # a string, which may nest once
      | [-+]?[0-9.]++ | true | false | null
    )""",
    re.VERBOSE | re.DOTALL,
)


def is_print_settings(untrusted_name: str, content: bytes) -> bool:
    """Return whether an attached file is named as such settings, and holds nothing else.

    The settings are PostScript dictionaries, each followed by the operator that applies it. A
    file with anything more, even a comment, is read like any other attachment.
    """
    if not untrusted_name.casefold().endswith(_ENDING) or len(content) > _LONGEST:
        return False
    content = content.rstrip()
    position, depth, last_kind = 0, 0, None
    while position < len(content):
        token = _TOKEN.match(content, position)
        if token is None:
            return False
        position, last_kind = token.end(), token.lastgroup
        if last_kind == "open":
            depth += 1
        elif depth == 0 and last_kind != "operator":
            return False
        elif last_kind == "close":
            depth -= 1
    return depth == 0 and last_kind == "operator"
