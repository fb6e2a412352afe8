"""Words that say what somebody or something is, and name nobody."""

GENERIC = frozenset(
    """a an and the of to child children sibling brother sister twin baby mother mum father dad
    parent carer partner step half foster adoptive adopter guardian grandmother grandfather
    grandparent gran nan maternal paternal aunt uncle cousin niece nephew relative friend
    neighbour lodger adult person subject victim witness applicant young man woman boy girl male
    female worker social police officer doctor nurse midwife teacher head professional staff
    school nursery college gp surgery practice hospital place home house address town village
    street organisation club charity church team other unknown ex husband wife son daughter mgm
    mgf pgm pgf lead manager judge solicitor advocate reviewer key support family health visitor
    consultant registered landlord tenant driver named
    """.split()
)
