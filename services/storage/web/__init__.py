"""Storage's pages and API."""
