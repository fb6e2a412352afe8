"""Paths of what services ask each other over HTTP. Layout: docs/formats/vault.md."""

NAMES = "/api/v1/inner/name"
MAILINGS = "/api/v1/inner/mailings"
VIEWINGS = "/api/v1/vault/viewings"
RELEASED = "/api/v1/vault/released"
