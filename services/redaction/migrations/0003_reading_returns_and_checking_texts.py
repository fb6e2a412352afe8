"""Reading returns and checking texts."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0003"
down_revision = "0002"


def upgrade() -> None:
    op.create_table(
        "authorship",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("people", TEXT, nullable=False),
        sa.Column("audience", TEXT, nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_authorship")),
    )
    with op.batch_alter_table("authorship", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_authorship_case"), ["case"], unique=False)

    op.create_table(
        "case_reading",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("names", sa.Boolean(), nullable=False),
        sa.Column("number", sa.BigInteger(), nullable=False),
        sa.Column("revision", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_case_reading")),
    )
    op.create_table(
        "document_title",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("reference", TEXT, nullable=False),
        sa.Column("purpose", TEXT, nullable=False),
        sa.Column("audience", TEXT, nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_document_title")),
    )
    with op.batch_alter_table("document_title", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_document_title_case"), ["case"], unique=False)

    op.create_table(
        "passed_words",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("person", TEXT, nullable=False),
        sa.Column("sealed", sa.LargeBinary(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_passed_words")),
    )
    with op.batch_alter_table("passed_words", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_passed_words_case"), ["case"], unique=False)

    with op.batch_alter_table("case_register", schema=None) as batch_op:
        batch_op.add_column(sa.Column("listed", sa.Boolean(), nullable=True))


def downgrade() -> None:
    with op.batch_alter_table("case_register", schema=None) as batch_op:
        batch_op.drop_column("listed")

    with op.batch_alter_table("passed_words", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_passed_words_case"))

    op.drop_table("passed_words")
    with op.batch_alter_table("document_title", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_document_title_case"))

    op.drop_table("document_title")
    op.drop_table("case_reading")
    with op.batch_alter_table("authorship", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_authorship_case"))

    op.drop_table("authorship")
