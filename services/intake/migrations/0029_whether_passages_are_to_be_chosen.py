"""Whether a document waits for an officer to choose a relative's passages."""

import sqlalchemy as sa
from alembic import op

revision = "0029"
down_revision = "0028"


def upgrade() -> None:
    with op.batch_alter_table("document_progress", schema=None) as batch_op:
        batch_op.add_column(sa.Column("to_choose", sa.Boolean(), nullable=True))
        batch_op.drop_index(batch_op.f("ix_document_progress_case_stage_wanted"))
        batch_op.create_index(
            batch_op.f("ix_document_progress_case_stage_wanted_to_choose"),
            ["case", "stage", "wanted", "to_choose"],
            unique=False,
        )


def downgrade() -> None:
    with op.batch_alter_table("document_progress", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_document_progress_case_stage_wanted_to_choose"))
        batch_op.create_index(
            batch_op.f("ix_document_progress_case_stage_wanted"),
            ["case", "stage", "wanted"],
            unique=False,
        )
        batch_op.drop_column("to_choose")
