"""Running the verifier in its own process, and what it is told of a source and its copy.

The verifier itself is ``services.redaction.proof``. Start with ``verifier_requests.py``.
"""
