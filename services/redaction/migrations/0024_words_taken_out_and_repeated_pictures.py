"""Words taken out and repeated pictures."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0024"
down_revision = "0023"


def upgrade() -> None:
    op.create_table(
        "word_decision",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("take_out", sa.Boolean(), nullable=False),
        sa.Column("decided_by", TEXT, nullable=False),
        sa.Column("decided_at", sa.DateTime(timezone=True), nullable=False),
        sa.Column("fingerprint", TEXT, nullable=False),
        sa.Column("label", TEXT, nullable=False),
        sa.Column("sealed_word", sa.LargeBinary(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_word_decision")),
    )
    with op.batch_alter_table("word_decision", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_word_decision_case"), ["case"], unique=False)

    op.execute("DELETE FROM file_findings")  # they are made again from the files and their marks
    with op.batch_alter_table("file_findings", schema=None) as batch_op:
        batch_op.add_column(sa.Column("word_index", sa.LargeBinary(), nullable=False))
        batch_op.add_column(sa.Column("taken", TEXT, nullable=False))

    with op.batch_alter_table("spot", schema=None) as batch_op:
        batch_op.add_column(sa.Column("picture", TEXT, nullable=True))
        batch_op.create_index(batch_op.f("ix_spot_case"), ["case"], unique=False)


def downgrade() -> None:
    with op.batch_alter_table("spot", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_spot_case"))
        batch_op.drop_column("picture")

    with op.batch_alter_table("file_findings", schema=None) as batch_op:
        batch_op.drop_column("taken")
        batch_op.drop_column("word_index")

    with op.batch_alter_table("word_decision", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_word_decision_case"))

    op.drop_table("word_decision")
