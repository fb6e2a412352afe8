"""Decisions for the whole case."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0023"
down_revision = "0022"


def upgrade() -> None:
    op.create_table(
        "file_terms",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("item", TEXT, nullable=False),
        sa.Column("piece", sa.BigInteger(), nullable=False),
        sa.Column("sealed", sa.LargeBinary(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_file_terms")),
    )
    with op.batch_alter_table("file_terms", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_file_terms_case"), ["case"], unique=False)
        batch_op.create_index(batch_op.f("ix_file_terms_item"), ["item"], unique=False)

    op.create_table(
        "term_confirmation",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("saw", TEXT, nullable=False),
        sa.Column("agreed", sa.Boolean(), nullable=False),
        sa.Column("reason", TEXT, nullable=False),
        sa.Column("said_by", TEXT, nullable=False),
        sa.Column("said_at", sa.DateTime(timezone=True), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_term_confirmation")),
    )
    with op.batch_alter_table("term_confirmation", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_term_confirmation_case"), ["case"], unique=False)

    op.create_table(
        "term_decision",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("take_out", sa.Boolean(), nullable=False),
        sa.Column("change", TEXT, nullable=False),
        sa.Column("decided_by", TEXT, nullable=False),
        sa.Column("decided_at", sa.DateTime(timezone=True), nullable=False),
        sa.Column("sealed_role", sa.LargeBinary(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_term_decision")),
    )
    with op.batch_alter_table("term_decision", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_term_decision_case"), ["case"], unique=False)


def downgrade() -> None:
    with op.batch_alter_table("term_decision", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_term_decision_case"))

    op.drop_table("term_decision")
    with op.batch_alter_table("term_confirmation", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_term_confirmation_case"))

    op.drop_table("term_confirmation")
    with op.batch_alter_table("file_terms", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_file_terms_item"))
        batch_op.drop_index(batch_op.f("ix_file_terms_case"))

    op.drop_table("file_terms")
