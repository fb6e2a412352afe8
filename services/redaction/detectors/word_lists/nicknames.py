"""Forms of the same given name: short forms, pet names, and spellings across languages.

One line is one group; every name in a group may stand for every other. A name may be in several.
"""

from services.redaction.detectors.wordlist import WordFile


def _index() -> dict[str, frozenset[str]]:
    joined: dict[str, set[str]] = {}
    for line in WordFile("nicknames").lines("groups"):
        group = line.split()
        head = group[0]
        # The head of a line is the full name; only it reaches every form, and every form reaches it
        # and its own line, so that two unrelated full names are not joined through a short form.
        joined.setdefault(head, set()).update(group)
        for name in group[1:]:
            joined.setdefault(name, set()).update((head, *group))
    return {name: frozenset(forms - {name}) for name, forms in joined.items()}


NICKNAMES = _index()
