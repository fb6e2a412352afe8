"""Words that say what a capitalised phrase is: schools, surgeries, courts, streets, roles, kin."""

from services.redaction.detectors.wordlist import WordFile

_FILE = WordFile("heads")

SCHOOLS = _FILE.words("schools")
HEALTH = _FILE.words("health")
HOMES = _FILE.words("homes")
TRADES = _FILE.words("trades")
"""Trades that end the name of one firm, whatever everyday words stand before them."""
BODIES = _FILE.words("bodies") | TRADES
STREETS = _FILE.words("streets")
SURE_STREETS = _FILE.words("sure_streets")
# Words that say what kind of place or body it is but not which one.
PLAIN = _FILE.words("plain")

RELATIONS = _FILE.words("relations")

# A phrase before (or after) a name, and the role it stands for.
ROLES = dict(_FILE.pairs("roles"))
STAFF_TITLES = dict(_FILE.pairs("staff_titles"))
FIELDS = _FILE.words("fields")
OCCUPATIONS = _FILE.words("occupations")

ROLE_NOUNS = frozenset(role.rpartition(" ")[2] for role in ROLES)

# What ends the name of a post: "Civilian Investigator", "Intelligence Analyst".
WORKERS = _FILE.words("workers")

# The rarer the work, the fewer it can be: these tell of somebody wherever they stand.
CRAFTS = _FILE.phrases("crafts")

# Heads that are everyday words for a service: only a distinctive name makes them one place.
NEEDS_NAME = _FILE.words("needs_name")
COMMON_KINDS = _FILE.words("common_kinds")
