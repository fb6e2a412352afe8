"""The first fifteen working days."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0007"
down_revision = "0006"


def upgrade() -> None:
    op.create_table(
        "case_record",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("record_kind", TEXT, nullable=False),
        sa.Column("about", TEXT, nullable=False),
        sa.Column("outcome", TEXT, nullable=False),
        sa.Column("due_on", sa.Date(), nullable=True),
        sa.Column("sealed", sa.LargeBinary(), nullable=False),
        sa.Column("recorded_at", sa.DateTime(timezone=True), nullable=False),
        sa.Column("recorded_by", TEXT, nullable=False),
        sa.Column("replaces", TEXT, nullable=False),
        sa.Column("holds", sa.Boolean(), nullable=False),
        sa.Column("reminded", sa.Boolean(), nullable=False),
        sa.Column("revision", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_case_record")),
    )
    with op.batch_alter_table("case_record", schema=None) as batch_op:
        batch_op.create_index(
            batch_op.f("ix_case_record_case_record_kind"), ["case", "record_kind"], unique=False
        )
        batch_op.create_index(
            batch_op.f("ix_case_record_record_kind_reminded"),
            ["record_kind", "reminded"],
            unique=False,
        )

    op.create_table(
        "document_name",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("letter", TEXT, nullable=False),
        sa.Column("number", sa.BigInteger(), nullable=False),
        sa.Column("purpose", TEXT, nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_document_name")),
    )
    with op.batch_alter_table("document_name", schema=None) as batch_op:
        batch_op.create_index(
            batch_op.f("ix_document_name_case_letter"), ["case", "letter"], unique=False
        )

    op.create_table(
        "own_document",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("purpose", TEXT, nullable=False),
        sa.Column("audience", TEXT, nullable=False),
        sa.Column("upload", TEXT, nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_own_document")),
    )
    with op.batch_alter_table("own_document", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_own_document_case"), ["case"], unique=False)


def downgrade() -> None:
    with op.batch_alter_table("own_document", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_own_document_case"))

    op.drop_table("own_document")
    with op.batch_alter_table("document_name", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_document_name_case_letter"))

    op.drop_table("document_name")
    with op.batch_alter_table("case_record", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_case_record_record_kind_reminded"))
        batch_op.drop_index(batch_op.f("ix_case_record_case_record_kind"))

    op.drop_table("case_record")
