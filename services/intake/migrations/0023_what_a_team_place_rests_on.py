"""What a place on the standing team rests on: agreements to its days, and its holder's roles."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0023"
down_revision = "0022"


def upgrade() -> None:
    with op.batch_alter_table("team_member", schema=None) as batch_op:
        batch_op.add_column(sa.Column("days_agreed_by", TEXT, nullable=False, server_default="[]"))
        batch_op.add_column(sa.Column("account_roles", TEXT, nullable=False, server_default="[]"))
        batch_op.add_column(sa.Column("added_at", sa.DateTime(timezone=True), nullable=True))

    # Entering a deputy again left a former place behind, and passed its agreements to other days.
    op.execute(
        "UPDATE team_member SET days_agreed_by = agreed_by "
        "WHERE person NOT IN (SELECT person FROM former_member)"
    )
    op.execute(
        "UPDATE team_member SET account_roles = "
        "COALESCE((SELECT roles FROM person WHERE person.id = team_member.person), '[]')"
    )
    # Only the secretariat and partnership managers open or take on a case: others lost the role.
    op.execute(
        """UPDATE team_member SET account_roles = '["partnership-manager"]'
        WHERE account_roles NOT LIKE '%"partnership-manager"%'
        AND account_roles NOT LIKE '%"panel-secretariat"%' AND person IN (
            SELECT person FROM membership
            WHERE role = 'partnership-manager' AND granted_by = person
        )"""
    )


def downgrade() -> None:
    with op.batch_alter_table("team_member", schema=None) as batch_op:
        batch_op.drop_column("added_at")
        batch_op.drop_column("account_roles")
        batch_op.drop_column("days_agreed_by")
