"""The words of every email, one file to a subject. Start with ``words.py``.

No email holds a name, a date of birth, a place or a case's nickname.

A message says what is to be done and where to sign in. The only variable parts are the address of
the site, a path in it, dates, and the case's reference in an email about a request or a due date.
Lockgate makes that reference from the year and a counter, so it cannot hold a name.
"""
