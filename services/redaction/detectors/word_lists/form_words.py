"""Labels of forms and the shorthand of notes, in English and Welsh: what stands before a colon."""

from services.redaction.detectors.wordlist import WordFile

FORM_WORDS = WordFile("form_words").words("form_words")
