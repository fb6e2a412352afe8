"""What the story's reviewer writes, by heading. She uses real names, as she may.

The fathers and the public read a report, so it retells none of ``passages.SECRETS``.
"""

LOCAL = {
    "Why this review was held": (
        "Tilly Doyle was taken to hospital with a serious head injury. Her school and her health "
        "visitor had each been worried about her in the months before. This review asks why those "
        "worries were not brought together. It does not ask who caused the injury."
    ),
    "How it was done": (
        "I read the records of the police, the hospital and the school, and met the people who "
        "worked with the family, from these and other services. The family were invited to take "
        "part."
    ),
    "The child's experience": (
        "Her teacher told me that Tilly Doyle was often hungry. She once came to school without a "
        "coat. No record gives her own words, even when a bruise was seen."
    ),
    "Why things happened": (
        "The school and the health visitor each spoke to Rebecca Ashworth, but neither compared "
        "what it knew with the other. A missed health appointment led only to a letter. Each worry "
        "seemed too small for a referral, and both told me that they had passed none to children's "
        "social care."
    ),
    "What worked well": (
        "The school wrote down what it saw and heard. On the night, the police made both children "
        "safe, and the agencies met the next morning."
    ),
    "Improvements": (
        "Schools and health should agree one way to share worries. When a child has a bruise, "
        "somebody should speak to her alone, and write down what she says."
    ),
}

NATIONAL = {
    "Why this review was held": (
        "The Panel heard of two cases in which a young child was seriously harmed after months of "
        "neglect. This review asks what they have in common."
    ),
    "The children's experience": (
        "The first case's local review found that Tilly Doyle was often hungry. In the second "
        "case, a nursery had noticed that a boy was losing weight. Nobody asked either child about "
        "home."
    ),
    "Why things happened": (
        "In both cases, several agencies each knew of one worry. Each judged its own worry alone, "
        "and found it too small for a referral."
    ),
    "Improvements": (
        "Every safeguarding partnership should agree one way for its agencies to share worries "
        "about neglect, and check each year that it is used."
    ),
}
