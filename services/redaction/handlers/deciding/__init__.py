"""What officers decide: marks, labels, withheld passages, and the secrets that follow."""
