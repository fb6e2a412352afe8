"""One set of rules for a case."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0028"
down_revision = "0027"


def upgrade() -> None:
    op.create_table(
        "lifted_passage",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("item", TEXT, nullable=False),
        sa.Column("document", TEXT, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("version", sa.BigInteger(), nullable=False),
        sa.Column("start", sa.BigInteger(), nullable=False),
        sa.Column("end", sa.BigInteger(), nullable=False),
        sa.Column("whole", sa.Boolean(), nullable=False),
        sa.Column("audiences", TEXT, nullable=False),
        sa.Column("reason", TEXT, nullable=False),
        sa.Column("withheld_by", TEXT, nullable=False),
        sa.Column("withheld_at", sa.DateTime(timezone=True), nullable=False),
        sa.Column("at_approval", sa.Boolean(), nullable=False),
        sa.Column("lost", sa.Boolean(), nullable=False),
        sa.Column("secret", TEXT, nullable=False),
        sa.Column("repeat", sa.Boolean(), nullable=False),
        sa.Column("implied", sa.Boolean(), nullable=False),
        sa.Column("shown_to", TEXT, nullable=True),
        sa.Column("lifted", TEXT, nullable=True),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_lifted_passage")),
    )
    with op.batch_alter_table("lifted_passage", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_lifted_passage_case"), ["case"], unique=False)

    op.create_table(
        "likeness",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("secret", TEXT, nullable=False),
        sa.Column("withheld", TEXT, nullable=False),
        sa.Column("files", TEXT, nullable=False),
        sa.Column("counts", TEXT, nullable=False),
        sa.Column("sentences", TEXT, nullable=False),
        sa.Column("pictures", TEXT, nullable=False),
        sa.Column("revision", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_likeness")),
    )
    with op.batch_alter_table("likeness", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_likeness_case"), ["case"], unique=False)

    op.create_table(
        "sealed_words",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("document", TEXT, nullable=False),
        sa.Column("item", TEXT, nullable=False),
        sa.Column("piece", sa.BigInteger(), nullable=False),
        sa.Column("sealed", sa.LargeBinary(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_sealed_words")),
    )
    with op.batch_alter_table("sealed_words", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_sealed_words_document"), ["document"], unique=False)

    with op.batch_alter_table("applied_change", schema=None) as batch_op:
        batch_op.add_column(sa.Column("closed", TEXT, nullable=True))

    with op.batch_alter_table("case_register", schema=None) as batch_op:
        batch_op.add_column(sa.Column("rules_checked", sa.Boolean(), nullable=True))

    with op.batch_alter_table("edition", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_edition_case_state"), ["case", "state"], unique=False)

    with op.batch_alter_table("proposal", schema=None) as batch_op:
        batch_op.add_column(sa.Column("from_all", sa.Boolean(), nullable=True))
        batch_op.create_index(
            batch_op.f("ix_proposal_case_state_document"),
            ["case", "state", "document"],
            unique=False,
        )

    with op.batch_alter_table("secrets_version", schema=None) as batch_op:
        batch_op.add_column(sa.Column("digest", TEXT, nullable=True))

    with op.batch_alter_table("term_confirmation", schema=None) as batch_op:
        batch_op.add_column(sa.Column("sentences", TEXT, nullable=True))

    with op.batch_alter_table("term_decision", schema=None) as batch_op:
        batch_op.add_column(sa.Column("binds_since", sa.DateTime(timezone=True), nullable=True))
        batch_op.add_column(sa.Column("from_all", sa.Boolean(), nullable=True))
        batch_op.add_column(sa.Column("confirmed", TEXT, nullable=True))


def downgrade() -> None:
    with op.batch_alter_table("term_decision", schema=None) as batch_op:
        batch_op.drop_column("confirmed")
        batch_op.drop_column("from_all")
        batch_op.drop_column("binds_since")

    with op.batch_alter_table("term_confirmation", schema=None) as batch_op:
        batch_op.drop_column("sentences")

    with op.batch_alter_table("secrets_version", schema=None) as batch_op:
        batch_op.drop_column("digest")

    with op.batch_alter_table("proposal", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_proposal_case_state_document"))
        batch_op.drop_column("from_all")

    with op.batch_alter_table("edition", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_edition_case_state"))

    with op.batch_alter_table("case_register", schema=None) as batch_op:
        batch_op.drop_column("rules_checked")

    with op.batch_alter_table("applied_change", schema=None) as batch_op:
        batch_op.drop_column("closed")

    with op.batch_alter_table("sealed_words", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_sealed_words_document"))

    op.drop_table("sealed_words")
    with op.batch_alter_table("likeness", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_likeness_case"))

    op.drop_table("likeness")
    with op.batch_alter_table("lifted_passage", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_lifted_passage_case"))

    op.drop_table("lifted_passage")
