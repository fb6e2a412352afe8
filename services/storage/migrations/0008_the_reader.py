"""The reader."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0008"
down_revision = "0007"


def upgrade() -> None:
    op.create_table(
        "download_rule",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("allowed", sa.Boolean(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_download_rule")),
    )
    op.create_table(
        "index_segment",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("edition", TEXT, nullable=False),
        sa.Column("first", sa.BigInteger(), nullable=False),
        sa.Column("sealed_text", sa.LargeBinary(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_index_segment")),
    )
    with op.batch_alter_table("index_segment", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_index_segment_edition"), ["edition"], unique=False)

    op.create_table(
        "pack_fact",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("documents", TEXT, nullable=False),
        sa.Column("sequence", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_pack_fact")),
    )
    with op.batch_alter_table("pack_fact", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_pack_fact_case"), ["case"], unique=False)

    op.create_table(
        "reader_note",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("release", TEXT, nullable=False),
        sa.Column("item", TEXT, nullable=False),
        sa.Column("document", TEXT, nullable=False),
        sa.Column("page", sa.BigInteger(), nullable=False),
        sa.Column("sealed_text", sa.LargeBinary(), nullable=False),
        sa.Column("saved_at", sa.DateTime(timezone=True), nullable=False),
        sa.Column("revision", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_reader_note")),
    )
    with op.batch_alter_table("reader_note", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_reader_note_release"), ["release"], unique=False)

    op.create_table(
        "reading_place",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("release", TEXT, nullable=False),
        sa.Column("page", sa.BigInteger(), nullable=False),
        sa.Column("passage", sa.BigInteger(), nullable=False),
        sa.Column("kept_at", sa.DateTime(timezone=True), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_reading_place")),
    )
    with op.batch_alter_table("reading_place", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_reading_place_release"), ["release"], unique=False)

    op.create_table(
        "search_index",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("state", TEXT, nullable=False),
        sa.Column("pages", sa.BigInteger(), nullable=False),
        sa.Column("done", sa.BigInteger(), nullable=False),
        sa.Column("revision", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_search_index")),
    )
    with op.batch_alter_table("search_index", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_search_index_state"), ["state"], unique=False)


def downgrade() -> None:
    with op.batch_alter_table("search_index", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_search_index_state"))

    op.drop_table("search_index")
    with op.batch_alter_table("reading_place", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_reading_place_release"))

    op.drop_table("reading_place")
    with op.batch_alter_table("reader_note", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_reader_note_release"))

    op.drop_table("reader_note")
    with op.batch_alter_table("pack_fact", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_pack_fact_case"))

    op.drop_table("pack_fact")
    with op.batch_alter_table("index_segment", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_index_segment_edition"))

    op.drop_table("index_segment")
    op.drop_table("download_rule")
