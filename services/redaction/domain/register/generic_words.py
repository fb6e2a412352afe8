"""Words that say what somebody or something is, and name nobody."""

from services.redaction.domain.register.kinship import select_kin

GENERIC = select_kin("label") | frozenset(
    """a an and the of to child children parent carer step half foster adoptive adopter guardian
    maternal paternal relative friend neighbour lodger adult person subject victim witness applicant
    young man woman boy girl male female worker social police officer doctor nurse midwife teacher
    head professional staff school nursery college gp surgery practice hospital place home house
    address town village street organisation club charity church team other unknown ex mgm mgf pgm
    pgf lead manager judge solicitor advocate reviewer key support family health visitor consultant
    registered landlord tenant driver named
    """.split()
)
