"""One letter as two scans read it, and another on the same form. The texts are model-written."""

OPENING = (
    "Thank you for asking us about this pupil. The school keeps a record of every concern that is "
    "raised by a member of staff, and this letter gives what that record holds."
)
LETTER = f"""{OPENING}

The pupil had chickenpox in the autumn and was away for three weeks. On her return she was often
late, and twice she came without a coat. The class teacher spoke to the family at the gate, and was
told that the boiler had broken. A neighbour called zabrowski brought her in on most mornings after
that, and her reading soon improved. We have had no further concerns since the spring term."""
SCANNED_AGAIN = (
    LETTER.replace("asking", "askinq")
    .replace("raised", "ralsed")
    .replace("autumn", "auturnn")
    .replace("teacher", "teacber")
    .replace("zabrowski", "zabrovvski")
    .replace("further", "furthcr")
)
SAME_FORM = f"""{OPENING}

The pupil joined us in the summer and has never missed a day. He enjoys swimming, and his father
comes to every meeting. We have had no further concerns since the spring term."""
