"""Pages shown, case decisions and applied changes."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0004"
down_revision = "0003"


def upgrade() -> None:
    op.create_table(
        "applied_change",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("document", TEXT, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("person", TEXT, nullable=False),
        sa.Column("applied_at", sa.DateTime(timezone=True), nullable=False),
        sa.Column("changed", sa.BigInteger(), nullable=False),
        sa.Column("conflicts", TEXT, nullable=False),
        sa.Column("rows", TEXT, nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_applied_change")),
    )
    with op.batch_alter_table("applied_change", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_applied_change_document"), ["document"], unique=False)

    op.create_table(
        "case_decision",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("fingerprint", TEXT, nullable=False),
        sa.Column("take_out", sa.Boolean(), nullable=False),
        sa.Column("decided_by", TEXT, nullable=False),
        sa.Column("decided_at", sa.DateTime(timezone=True), nullable=False),
        sa.Column("sealed_words", sa.LargeBinary(), nullable=False),
        sa.Column("category", TEXT, nullable=False),
        sa.Column("label", TEXT, nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_case_decision")),
    )
    with op.batch_alter_table("case_decision", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_case_decision_case"), ["case"], unique=False)

    op.create_table(
        "page_views",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("document", TEXT, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("pages", sa.BigInteger(), nullable=False),
        sa.Column("seen", TEXT, nullable=False),
        sa.Column("revision", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_page_views")),
    )
    with op.batch_alter_table("page_views", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_page_views_document"), ["document"], unique=False)


def downgrade() -> None:
    with op.batch_alter_table("page_views", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_page_views_document"))

    op.drop_table("page_views")
    with op.batch_alter_table("case_decision", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_case_decision_case"))

    op.drop_table("case_decision")
    with op.batch_alter_table("applied_change", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_applied_change_document"))

    op.drop_table("applied_change")
