"""The cells that a spreadsheet program writes into a pivot table, in the language of its menus."""

_BY_LANGUAGE = (
    ("Row Labels", "Column Labels", "Grand Total", "(Multiple Items)"),
    ("Zeilenbeschriftungen", "Spaltenbeschriftungen", "Gesamtergebnis", "(Mehrere Elemente)"),
    ("Étiquettes de lignes", "Étiquettes de colonnes", "Total général", "(Plusieurs éléments)"),
    ("Etiquetas de fila", "Etiquetas de columna", "Total general", "(Varios elementos)"),
    ("Rijlabels", "Kolomlabels", "Eindtotaal", "(Meerdere items)"),
    ("Etichette di riga", "Etichette di colonna", "Totale complessivo", "(più elementi)"),
    ("Etykiety wierszy", "Etykiety kolumn", "Suma końcowa", "(Wiele elementów)"),
)
PIVOT_CAPTIONS = frozenset(caption for language in _BY_LANGUAGE for caption in language)
