"""What a case hides from whom, and bringing its marks and copies into line with that."""
