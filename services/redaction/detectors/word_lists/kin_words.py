"""What families from elsewhere call their own: "Appamma", "babcia", "hooyo". Titles, not names.

Written for this project from general knowledge. Those that somebody may be called as well ("Nani",
"Hala", "Tia", "Abi") are left out.
"""

from services.redaction.detectors.wordlist import WordFile

KIN_WORDS = WordFile("kin_words").words("kin_words")
