"""The languages in which a letter can be marked as written, by their BCP 47 codes."""

ENGLISH = "en"
LANGUAGES = dict(
    one.split(":")
    for one in """
    en:English sq:Albanian am:Amharic ar:Arabic bn:Bengali bg:Bulgarian zh:Chinese cs:Czech
    fr:French el:Greek gu:Gujarati hi:Hindi hu:Hungarian it:Italian ku:Kurdish lv:Latvian
    lt:Lithuanian ne:Nepali ps:Pashto fa:Persian pl:Polish pt:Portuguese pa:Punjabi ro:Romanian
    ru:Russian sk:Slovak so:Somali es:Spanish ta:Tamil ti:Tigrinya tr:Turkish uk:Ukrainian ur:Urdu
    vi:Vietnamese cy:Welsh und:Another""".split()
)
