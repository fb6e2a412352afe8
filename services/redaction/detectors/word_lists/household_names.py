"""What is eaten, drunk, driven, worn, kept, watched, played, sung and read in any home.

Written for this project from general knowledge. A name that somebody in a case may well bear
("Stella", "Matilda", "Jordan") stands here only in a phrase. Two words or more count in small
letters too, as people type them ("sara lee gateau").
"""

from services.redaction.detectors.wordlist import WordFile

HOUSEHOLD = WordFile("household_names").phrases()
