"""Background jobs: key rotation, resealing and scrubbing."""
