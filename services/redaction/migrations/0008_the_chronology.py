"""The chronology."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0008"
down_revision = "0007"


def upgrade() -> None:
    op.create_table(
        "asked_services",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("codes", TEXT, nullable=False),
        sa.Column("sequence", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_asked_services")),
    )
    op.create_table(
        "chronology_copy",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("object", TEXT, nullable=False),
        sa.Column("reason", TEXT, nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_chronology_copy")),
    )
    with op.batch_alter_table("chronology_copy", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_chronology_copy_case"), ["case"], unique=False)

    op.create_table(
        "chronology_file",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("document", TEXT, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("version", sa.BigInteger(), nullable=False),
        sa.Column("agency", TEXT, nullable=False),
        sa.Column("request", TEXT, nullable=False),
        sa.Column("object", TEXT, nullable=False),
        sa.Column("sealed_rows", sa.LargeBinary(), nullable=False),
        sa.Column("rows", sa.BigInteger(), nullable=False),
        sa.Column("flagged", sa.BigInteger(), nullable=False),
        sa.Column("confirmed", sa.Boolean(), nullable=False),
        sa.Column("revision", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_chronology_file")),
    )
    with op.batch_alter_table("chronology_file", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_chronology_file_case"), ["case"], unique=False)
        batch_op.create_index(batch_op.f("ix_chronology_file_document"), ["document"], unique=False)

    op.create_table(
        "column_mapping",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("columns", TEXT, nullable=False),
        sa.Column("confirmed_by", TEXT, nullable=False),
        sa.Column("confirmed_at", sa.DateTime(timezone=True), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_column_mapping")),
    )
    with op.batch_alter_table("column_mapping", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_column_mapping_case"), ["case"], unique=False)

    op.create_table(
        "row_mark",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("episode", sa.BigInteger(), nullable=False),
        sa.Column("marked_by", TEXT, nullable=False),
        sa.Column("marked_at", sa.DateTime(timezone=True), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_row_mark")),
    )
    with op.batch_alter_table("row_mark", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_row_mark_case"), ["case"], unique=False)

    op.create_table(
        "row_note",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("person", TEXT, nullable=False),
        sa.Column("row", TEXT, nullable=False),
        sa.Column("sealed_text", sa.LargeBinary(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_row_note")),
    )
    with op.batch_alter_table("row_note", schema=None) as batch_op:
        batch_op.create_index(
            batch_op.f("ix_row_note_case_person"), ["case", "person"], unique=False
        )


def downgrade() -> None:
    with op.batch_alter_table("row_note", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_row_note_case_person"))

    op.drop_table("row_note")
    with op.batch_alter_table("row_mark", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_row_mark_case"))

    op.drop_table("row_mark")
    with op.batch_alter_table("column_mapping", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_column_mapping_case"))

    op.drop_table("column_mapping")
    with op.batch_alter_table("chronology_file", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_chronology_file_document"))
        batch_op.drop_index(batch_op.f("ix_chronology_file_case"))

    op.drop_table("chronology_file")
    with op.batch_alter_table("chronology_copy", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_chronology_copy_case"))

    op.drop_table("chronology_copy")
    op.drop_table("asked_services")
