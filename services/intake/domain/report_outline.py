"""The outline of a review's report: headings, and what the reviewer answers under each."""

OUTLINE: tuple[tuple[str, str], ...] = (
    (
        "The child's experience",
        (
            "Who was the child, and what was an ordinary day like for them?\n"
            "What did they say or show, and who noticed?\n"
            "How did their identity, and any disability, racism or poverty, shape their life?"
        ),
    ),
    (
        "The family's views",
        (
            "Who was invited to take part, and what did they want the review to know?\n"
            "If they did not take part, say so without giving away anything private."
        ),
    ),
    (
        "Summary of recommended improvements",
        (
            "The regulations require this summary.\n"
            "Which improvements should be made to safeguard and promote the welfare of children?"
        ),
    ),
    (
        "Scope and method",
        (
            "Which period and questions did the terms of reference set?\n"
            "Who reviewed, how are they independent, and whom did they hear from?"
        ),
    ),
    (
        "What happened",
        (
            "Which episodes of practice mattered most? Leave out the full chronology.\n"
            "What was known at the time, and by which service? Use roles, and labels like Child A."
        ),
    ),
    (
        "Why it happened",
        (
            "The regulations require an analysis of the systemic or underlying reasons why actions "
            "were or were not taken.\n"
            "Why did each action make sense to people at the time?\n"
            "What part did workload, supervision, tools, procedures and joint working play?\n"
            "Is this particular to the case, or usual? Write to learn, and blame no one."
        ),
    ),
    ("What worked well", "Which practice helped the child, and what made it possible?"),
    (
        "Recommendations",
        (
            "For each: what should change, who should lead, and what will be better for children?\n"
            "What has changed already, and what did earlier reviews find?"
        ),
    ),
)
