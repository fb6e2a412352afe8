"""Has LibreOffice convert older, RTF and OpenDocument files, without changing what they show.

Start with ``libreoffice.py``.
"""
