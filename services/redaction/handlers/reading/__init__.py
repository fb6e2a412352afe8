"""From an accepted document to its proposals: registers, readings, copies and found names."""
