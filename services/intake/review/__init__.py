"""The review process: cases, their clocks and records, the decision and its signing, the board."""
