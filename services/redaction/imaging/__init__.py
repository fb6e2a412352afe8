"""Operations on pixels that readers and editions share. Start with ``pixels.py``."""
