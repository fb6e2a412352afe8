"""The named-entity model: its files, its process, and what it says of each word."""
