"""Words of reports and letters that everyday lists lack, written down for this project.

Offices, science, the body, the mind, argument. With a capital they begin a sentence or dress a
heading and name nobody.
"""

from services.redaction.detectors.wordlist import WordFile

FORMAL_WORDS = WordFile("formal_words").words("formal_words")
