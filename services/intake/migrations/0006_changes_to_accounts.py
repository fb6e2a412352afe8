"""Changes to accounts, and who agreed to a link for which case.

Links that are there have no agreement: one to an account with roles on a case waits for it.
"""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0006"
down_revision = "0005"


def upgrade() -> None:
    op.create_table(
        "account_change",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("person", TEXT, nullable=False),
        sa.Column("change", TEXT, nullable=False),
        sa.Column("made_by", TEXT, nullable=False),
        sa.Column("at", sa.DateTime(timezone=True), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_account_change")),
    )
    op.create_index(op.f("ix_account_change_person"), "account_change", ["person"])
    op.create_table(
        "link_agreement",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("link", TEXT, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("agreed_by", TEXT, nullable=False),
        sa.Column("agreed_at", sa.DateTime(timezone=True), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_link_agreement")),
    )
    op.create_index(op.f("ix_link_agreement_link"), "link_agreement", ["link"])


def downgrade() -> None:
    op.drop_table("link_agreement")
    op.drop_table("account_change")
