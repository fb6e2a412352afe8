"""`lockgate setup` finds what is wrong before it changes a site, and restores one.

Nothing is started here. `tests/runbooks/test_site_life.py` runs the same commands under systemd.
"""

import shlex
import sys

import pytest

from services.commands.setup import checks
from services.commands.setup import command as set_up
from services.commands.setup.answers import LIVE, gather_variables
from services.commands.setup.mirror import ask_for_snapshot_days
from shared.domain.errors import Invalid
from tests.builders.deploy.layers import REAL_SETUP, SETUP, make_certificate, run

STATE = "find /etc/lockgate /etc/nginx /etc/systemd/system -type f | sort | xargs sha256sum"
SHELL = "deploy/systemd/shell.sh lockgate -c"
ADD_CASE = """
from services.commands.key_operations import open_vault
from shared.settings import load_settings
with open_vault(load_settings()) as (vault, _jobs):
    vault.create_case("case-1")
"""
REKEY = (
    "-m services.cli backup rekey --recovery /etc/lockgate/recovery.key "
    "--passphrase-file /etc/lockgate/recovery.passphrase /srv/lockgate-backups"
)
ANSWERS = {
    "base_url": "https://reviews.wharfe.example",
    "certificate": __file__,
    "certificate_key": __file__,
    "partnership_name": "Wharfe",
    "partnership_area": "Wharfedale",
    "partnership_contact": "office@wharfe.internal",
    "contact": "help@wharfe.internal",
    "mail_url": "smtp+starttls://relay.wharfe.internal:25",
    "mail_from": "lockgate@wharfe.internal",
    "panel_mailbox": "reviews@panel.internal",
    "administrator_name": "Pat Example",
    "administrator_email": "pat@example.org",
}


def as_lockgate(words: str) -> str:
    """Return the command that runs this Python with these words, as the site's user."""
    return f"{SHELL} {shlex.quote(f'{sys.executable} {words}')}"


@pytest.mark.long
def test_a_wrong_answer_changes_nothing(made, root):
    """Each is named, and the files of the site that works are as they were."""
    wrong = {
        'certificate = "/etc/ssl/site.der"': "not in PEM form",
        'certificate_key = "/etc/ssl/other.key"': "is not the key of",
        'mail_password_file = "/etc/ssl/site.key"': "cannot read /etc/ssl/site.key",
    }
    attempts = "\n".join(
        f"echo '{line}' > /etc/answers.toml; {SETUP} 2>&1 || echo refused; echo ---"
        for line in wrong
    )
    before, *said, after = root(f"""{made}
        {make_certificate("/etc/ssl/other")}
        openssl x509 -in /etc/ssl/site.pem -outform DER -out /etc/ssl/site.der
        {STATE}; echo ---
        {attempts}
        {STATE}
    """).split("---\n")
    for words, answer in zip(wrong.values(), said, strict=True):
        assert words in answer
        assert answer.endswith("refused\n")
    assert after == before


@pytest.mark.parametrize(
    ("folder", "advice"),
    [("/root/.pyenv/versions/3.14", "in /opt or /usr/local"), ("closed", "every user can read")],
)
def test_a_python_that_the_site_could_not_run_is_refused(tmp_path, monkeypatch, folder, advice):
    """The units hide home folders, and their user has no rights of its own."""
    (tmp_path / "closed/lib").mkdir(parents=True)
    (tmp_path / "closed").chmod(0o750)
    monkeypatch.setattr(checks, "_HIDDEN_FROM_UNITS", ("/root/.pyenv",))  # tmp_path is hidden too
    monkeypatch.setattr(sys, "base_prefix", str(tmp_path / folder))
    with pytest.raises(Invalid) as refused:
        checks.check_python(tmp_path / ".venv")
    assert advice in refused.value.message


def test_earlier_answers_are_offered_and_can_be_changed():
    """Enter keeps one. What a file of answers gives is not asked again."""
    earlier, asked = gather_variables(LIVE, ANSWERS, {}, None), []

    def reply(question):
        asked.append(question)
        return "Airedale" if question.startswith("Its area") else ""

    now = gather_variables(LIVE, {"partnership_name": "Aire"}, earlier, reply)
    assert "Its area [Wharfedale]" in asked
    assert not any(question.startswith("The partnership's name") for question in asked)
    assert len(asked) == len(ANSWERS)  # with the question of the mirror
    changed = {"LOCKGATE_PARTNERSHIP_AREA": "Airedale", "LOCKGATE_PARTNERSHIP_NAME": "Aire"}
    assert now == earlier | changed


def test_going_live_asks_for_a_mirror_on_another_machine():
    """It says why, refuses a folder in which the units cannot write, and asks for a bucket's key."""
    given = {name: answer for name, answer in ANSWERS.items() if name != "contact"}
    bucket = "s3+https://store.wharfe.internal/keyring"
    replies, asked = iter(["help@wharfe.internal", "/mnt/keys", bucket, "pat", __file__]), []

    def reply(question):
        asked.append(question)
        return next(replies)

    found = gather_variables(LIVE, given, {}, reply)
    for words in ("another machine", "every case is lost", "backup and replication"):
        assert words in asked[1]
    assert asked[2].startswith("That cannot be used.")
    assert found["LOCKGATE_KEYRING_MIRRORS"] == bucket
    assert found["LOCKGATE_KEYRING_ACCESS_KEY"] == "pat"
    assert found["LOCKGATE_KEYRING_SECRET_KEY_FILE"] == __file__


@pytest.mark.parametrize("mirrors", ["", "file:///mnt/a,file:///mnt/b"])
def test_answers_that_name_the_mirror_bring_no_question(mirrors):
    """A script can give that file, and then say yes to the plan."""
    found = gather_variables(LIVE, ANSWERS | {"keyring_mirrors": mirrors}, {}, pytest.fail)
    assert found["LOCKGATE_KEYRING_MIRRORS"] == mirrors


def test_the_mirror_is_asked_for_even_if_every_other_answer_is_given():
    """An empty reply keeps the default."""
    asked = []
    found = gather_variables(LIVE, ANSWERS, {}, lambda question: asked.append(question) or "")
    [question] = asked
    assert "every case is lost" in question
    assert found["LOCKGATE_KEYRING_MIRRORS"] == "file:///srv/lockgate-mirror"


def test_the_days_of_snapshots_are_proposed_but_never_assumed():
    """Certificates will state them."""
    replies = iter(["a month", "9999", ""])
    assert ask_for_snapshot_days(lambda _question: next(replies), proposes=True) == "30"
    assert ask_for_snapshot_days(lambda _question: "0", proposes=True) == "0"
    with pytest.raises(Invalid, match="keyring_snapshot_days is missing"):
        ask_for_snapshot_days(None, proposes=True)


@pytest.mark.long
def test_only_a_new_live_site_is_refused_without_a_mirror_elsewhere(made, root):
    """Nothing is written for it. A site of 0.7.0 is set up again, and gets no snapshots."""
    refused, again = root(f"""{made.replace(SETUP, f"! {REAL_SETUP} 2>&1")}
        cat /etc/said; test ! -e /var/lib/lockgate; echo ---
        {SETUP} > /dev/null
        sed -i /snapshot_days/Id /etc/answers.toml /etc/lockgate/lockgate.env
        {REAL_SETUP} > /dev/null; cat /etc/lockgate/lockgate.env
    """).split("---\n")
    assert "A new live site needs a mirror" in refused
    assert "SNAPSHOT_DAYS" not in again


@pytest.mark.long
def test_setup_restores_an_older_snapshot_with_both_root_keys(made, root):
    """It asks for certificates, and has two people answer for a tombstone."""
    restore = f"{REAL_SETUP} --restore --root-key /etc/safe/root.key".replace(" --yes", "")
    said = root(f"""{made}
        {as_lockgate(f"-c {shlex.quote(ADD_CASE)}")}
        cp -a /srv/lockgate-mirror /etc/snapshot; touch /etc/snapshot/cases/case-1/erased=
        {as_lockgate("-m services.cli keys rotate-root")} 2>&1
        {as_lockgate("-m services.cli backup make /srv/lockgate-backups")}
        mkdir /etc/safe; cp /var/lib/lockgate/keys/root.key* /etc/safe
        rm -r /var/lib/lockgate /srv/lockgate-mirror; cp -a /etc/snapshot /srv/lockgate-mirror
        printf '\\ny\\nplanted\\nPat\\nSam\\n' | {restore}
        {as_lockgate("-m services.cli keys status")}
    """)
    assert "destruction certificate that is later than the backup" in said
    assert "Confirmed by Pat and Sam" in said
    assert "is kept for snapshots until" in said


@pytest.mark.long
def test_setup_warns_of_a_local_mirror_and_refuses_an_unmounted_share(made, root):
    """The warning comes before the question "Go on?", and again at the end."""
    warned, refused = root(f"""{made}
        cat /etc/said; echo ---
        echo 'files.wharfe.internal:/keys /srv/lockgate-mirror nfs nofail 0 0' >> /etc/fstab
        mount --bind /srv/lockgate-mirror /srv/lockgate-mirror
        {SETUP} 2>&1 || echo refused
    """).split("---\n")
    assert warned.count("The keyring has no mirror on another machine") == 2
    assert "/srv/lockgate-mirror is not mounted" in refused
    assert refused.endswith("refused\n")


@pytest.mark.long
def test_going_live_is_refused_while_the_pilot_holds_a_case(made, root):
    """The pilot stays as it is, so that the case can still be destroyed through its pages."""
    said = root(f"""{made} --pilot
        {as_lockgate(f"-c {shlex.quote(ADD_CASE)}")}
        {SETUP} 2>&1 || echo refused
        grep ^SITE= /etc/lockgate/lockgate.env
    """)
    assert "The pilot still holds 1 case" in said
    assert "Retention" in said
    assert said.endswith('refused\nSITE="lockgate-pilot"\n')


@pytest.mark.long
def test_the_proxy_reaches_freshclam_and_http_is_redirected(made, root):
    """A proxy's password is for root alone. clamd is started when its signatures change."""
    said = root(f"""export HTTPS_PROXY=http://pat:secret@proxy.wharfe.example:3128
        {made}
        cat /etc/systemd/system/clamav-freshclam.service.d/lockgate.conf /etc/lockgate/freshclam.env
        stat --format=mode=%a /etc/lockgate/freshclam.env
        cat /etc/systemd/system/lockgate-antivirus.path /etc/nginx/conf.d/lockgate.conf
        grep --count secret /etc/said || true
    """)
    assert "EnvironmentFile=/etc/lockgate/freshclam.env\n" in said
    assert 'https_proxy="http://pat:secret@proxy.wharfe.example:3128"\n' in said
    assert "mode=600\n" in said
    assert "Unit=clamav-daemon.service\n" in said
    assert "return 301 https://reviews.wharfe.example$request_uri;" in said
    assert said.endswith("\n0\n")


@pytest.mark.long
def test_a_lost_data_folder_is_restored_and_never_replaced(made, root):
    """Backups and mirror come back as root copied them, and the key as a memory stick shows it."""
    restore = f"{SETUP} --restore --root-key /etc/copy.key"
    plain, wrong, restored, again, account = root(f"""{made}
        {as_lockgate(f"-c {shlex.quote(ADD_CASE)}")}
        {as_lockgate("-m services.cli backup make /srv/lockgate-backups")} > /dev/null
        install -m 0755 /var/lib/lockgate/keys/root.key /etc/copy.key
        mv /etc/lockgate/root.passphrase /etc/copy.passphrase; echo wrong words > /etc/wrong
        rm -r /var/lib/lockgate /etc/lockgate; chown -R root: /srv/lockgate-*
        {SETUP} 2>&1 || echo refused; echo ---
        {restore} --passphrase-file /etc/wrong 2>&1 || echo refused
        test ! -e /var/lib/lockgate; test ! -e /etc/lockgate; echo ---
        {restore} --passphrase-file /etc/copy.passphrase; echo ---
        {restore} 2>&1 || echo refused; echo ---
        find /var/lib/lockgate /srv/lockgate-* ! -user lockgate
        {as_lockgate("-m services.cli fsck --running")} > /dev/null
        ls /var/lib/lockgate/keyring/cases
    """).split("---\n")
    assert "setup --restore" in plain
    assert "root-key-passphrase" in wrong
    assert "Restored the backup" in restored
    assert "never overwrites" in again
    assert all(answer.endswith("refused\n") for answer in (plain, wrong, again))
    assert account.split() == ["case-1", "directory"]


@pytest.mark.long
def test_a_restore_with_the_recovery_key_keeps_that_key(made, root):
    """The one in the safe must open later backups too. One that was replaced does not come back."""
    restore = f"{SETUP} --restore"
    kept, from_backup, replaced = root(f"""{made}
        {as_lockgate("-m services.cli backup make /srv/lockgate-backups")} > /dev/null
        mv /etc/lockgate /etc/safe; cp /var/lib/lockgate/keys/root.key /etc/safe
        rm -r /var/lib/lockgate
        setsid --wait {restore} --recovery /etc/safe/recovery.key < /etc/safe/recovery.passphrase
        cmp /etc/safe/recovery.key.public /etc/lockgate/recovery.key.public
        test ! -e /etc/lockgate/recovery.key; echo ---
        rm -r /var/lib/lockgate /etc/lockgate
        {restore} --root-key /etc/safe/root.key --passphrase-file /etc/safe/root.passphrase
        cmp /etc/safe/recovery.key.public /etc/lockgate/recovery.key.public; echo ---
        {sys.executable} -m services.cli recipient-key make \\
            --passphrase-file /etc/safe/root.passphrase --out /etc/safe/next.key > /dev/null
        install -o lockgate -m 0600 /etc/safe/recovery.* /etc/lockgate
        install -m 0644 /etc/safe/next.key.public /etc/lockgate/recovery.key.public
        {as_lockgate(REKEY)}
        rm -r /var/lib/lockgate /etc/lockgate
        {restore} --root-key /etc/safe/root.key --passphrase-file /etc/safe/root.passphrase
        ! cmp /etc/safe/recovery.key.public /etc/lockgate/recovery.key.public
    """).split("---\n")
    assert "new recovery key" not in kept + from_backup
    assert "new recovery key" in replaced


@pytest.mark.long
def test_a_new_machine_gets_the_settings_from_the_backup(made, root):
    """With no answers. A file from outside /etc/lockgate moves there, and nginx's key is asked for."""
    restore = f"{SETUP.partition(' --answers')[0]} --restore --root-key /etc/copy.key"
    restore += " --passphrase-file /etc/copy.passphrase"
    before, refused, after, secret = root(f"""{made}
        echo hush > /etc/lockgate/mail.secret; chown lockgate /etc/lockgate/mail.secret
        echo 'Our own words.' > /etc/privacy.txt
        echo 'LOCKGATE_MAIL_PASSWORD_FILE="/etc/lockgate/mail.secret"
LOCKGATE_PRIVACY_NOTICE="file:///etc/privacy.txt"' >> /etc/lockgate/lockgate.env
        {as_lockgate("-m services.cli backup nightly /srv/lockgate-backups")} > /dev/null
        sort /etc/lockgate/lockgate.env; echo ---
        cp /var/lib/lockgate/keys/root.key /etc/copy.key
        mv /etc/lockgate/root.passphrase /etc/copy.passphrase; mv /etc/ssl/site.key /etc/copy.tls
        rm -r /var/lib/lockgate /etc/lockgate /etc/privacy.txt /etc/ssl/site.pem; userdel lockgate
        {restore} 2>&1 || echo refused; test ! -e /etc/lockgate; echo ---
        mv /etc/copy.tls /etc/ssl/site.key; {restore} > /dev/null
        sort /etc/lockgate/lockgate.env; echo ---
        {SHELL} 'cat $LOCKGATE_MAIL_PASSWORD_FILE ${{LOCKGATE_PRIVACY_NOTICE#file://}}'
    """).split("---\n")
    assert "/etc/ssl/site.key, which the backup does not hold" in refused
    moved = before.replace("/etc/ssl/", "/etc/lockgate/restored-certificate-", 1).replace(
        "/etc/privacy", "/etc/lockgate/restored-lockgate_privacy_notice-privacy"
    )
    assert after == moved
    assert secret == "hush\nOur own words.\n"


@pytest.mark.long
def test_only_a_new_site_prunes_unasked(made, root):
    """Running setup again on a site that has not chosen does not choose for it."""
    said = root(f"""{made}
        grep BACKUP_DAYS /etc/lockgate/lockgate.env; sed -i /BACKUP_DAYS/d /etc/lockgate/lockgate.env
        {SETUP} > /dev/null; grep --count BACKUP_DAYS /etc/lockgate/lockgate.env || true
    """)
    assert said == 'LOCKGATE_BACKUP_DAYS="30"\n0\n'


@pytest.mark.parametrize(
    ("changes", "words"),
    [
        ({"base_url": "https://reviews.wharfe.example:99999"}, "base_url is missing or wrong"),
        ({"port": "443"}, "must differ"),
        ({"certificate": "{key}", "certificate_key": "{pem}"}, "swapped"),
        ({"certificate_key": "{locked}"}, "has a passphrase"),
        ({"base_url": "https://other.wharfe.example"}, "is not for other.wharfe.example"),
        ({"port": "eighty"}, "LOCKGATE_PORT cannot be used"),
        ({"dfe_mailbox": "nobody"}, "LOCKGATE_DFE_MAILBOX must be"),
    ],
)
def test_each_wrong_answer_is_named(changes, words, tmp_path):
    """These checks only read, so they are tried without a machine."""
    lock = "openssl pkey -in site.key -aes256 -passout pass:secret -out site.locked"
    run(f"{make_certificate('site')}; {lock}", tmp_path)
    files = {kind: tmp_path / f"site.{kind}" for kind in ("pem", "key", "locked")}
    given = ANSWERS | {"certificate": "{pem}", "certificate_key": "{key}"} | changes
    given = {name: answer.format(**files) for name, answer in given.items()}
    with pytest.raises(Invalid, match=words):
        set_up._settle_answers(LIVE, given, {}, asks=False)
