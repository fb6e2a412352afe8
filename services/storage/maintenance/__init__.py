"""Background jobs: key rotation, resealing and scrubbing. Start with ``key_jobs.py``."""
