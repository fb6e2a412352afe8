"""Names that everybody knows and that single nobody out, written for this project.

``PUBLIC`` are whole phrases: programmes and books, parenting courses, campaigns, tests that carry a
town or a surname, national bodies and charities, reviews named after a child, shops. ``THINKERS``
are surnames of writers on practice: public only beside a theory, a report or one another.
"""

from services.redaction.detectors.wordlist import WordFile

_FILE = WordFile("public_names")

PUBLIC = _FILE.phrases(
    "culture", "sayings", "shops", "programmes", "tests", "bodies", "inquiries", "clubs"
)

THINKERS = _FILE.words("thinkers")
