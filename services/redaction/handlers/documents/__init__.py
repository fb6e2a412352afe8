"""What is stored of a case's documents and their copies, for every step above to use."""
