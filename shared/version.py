"""The version of Lockgate: the one place where it is written."""

__version__ = "0.8.0"
