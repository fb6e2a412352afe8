"""The rules' proposals weighed against what a named-entity model says of each word."""
