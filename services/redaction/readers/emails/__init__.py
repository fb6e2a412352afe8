"""Readers of e-mail and its containers: EML, Outlook's MSG, winmail.dat and S/MIME.

Start with ``mail.py``.
"""
