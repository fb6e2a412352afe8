"""Builds the services from settings and runs them, in one process or each alone."""
