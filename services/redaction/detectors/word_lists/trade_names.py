"""Names of makes, medicines, methods, systems and charities that single nobody out.

Written for this project from general knowledge; ``public_names`` holds what everybody knows, this
what a ward, a school office, a police station or a high street knows. A word that is also
somebody's name stands here only in a phrase ("pandora bracelet").
"""

from services.redaction.detectors.wordlist import WordFile

_FILE = WordFile("trade_names")

# On prescriptions, in cupboards and on drug charts.
MEDICINES = _FILE.words("medicines")

TRADE = _FILE.words("medicines", "systems", "charities", "makes") | _FILE.phrases(
    "cupboard", "signs", "methods", "office", "causes", "goods", "posts"
)
