"""Further given names met in this country, of many origins; written down for this project.

Lower case, without accents. Names that are ordinary words stand in ``word_names`` alone.
"""

from services.redaction.detectors.wordlist import WordFile

MORE_GIVEN_NAMES = WordFile("more_given_names").words("more_given_names")
